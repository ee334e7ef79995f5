//! Skipping idle time gives the same outcome as playing every heartbeat.

use super::play;
use kafka_lab_analysis::words::story;
use kafka_lab_model::ids::TopicName;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::{ClientEvent, ConsumerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent};
use kafka_lab_sim::timeline::{EVENTS_MOST, Run};
use kafka_lab_sim::world::World;
use std::sync::Arc;

/// `{a|b}` is a random choice. Most faults leave a deadline that falls inside the long wait.
const TEMPLATE: &str = "version 2
cluster brokers={2|3|4} controllers={1|3|5} partitions={1|2|9} offsets.topic.num.partitions={1|3} \
  transaction.state.log.num.partitions=1 {|retention.ms=100000|cleanup.policy=compact segment.ms=1000} \
  {|replica.lag.time.max.ms=77777} {|offsets.retention.minutes=1 offsets.retention.check.interval.ms=70000} \
  {||offsets.topic.segment.bytes=1048576} {|min.insync.replicas=2}
network latency.ms={0|3|10|37}
{|link 2-1 latency.ms=81|link k1-1 latency.ms=44|link k2-k1 latency.ms=20|clock 1 ahead.ms=5000}
producer p1 {|metadata.max.age.ms=9000|linger.ms=90000|acks=1}
producer p2 transactional.id=x1
consumer c1 auto.offset.reset=earliest {|group=g1|group=g1 group.protocol=consumer} {|enable.auto.commit=true}
wait {100|1234}
consumer c2 group={g1|g2} {|enable.auto.commit=true|enable.auto.commit=true auto.commit.interval.ms=2000} \
  {||work.ms=70000|poll=hand max.poll.interval.ms=100000|work.ms=150000 max.poll.interval.ms=100000}
wait {9000|12345}
send p1 key=ada value=1
{|transaction p2 begin\nsend p2 key=bob value=2}
wait {0|15|2000}
{||crash 1|stop 2|crash k1|crash k3|crash c2|close c2|freeze c1|freeze 2|cut 2-1|slow-disk 2 ms=50000|hold 1-p1}
{|send p1 key=ada value=3|topic t1 partitions=10|traffic p1 rate=0.01}
mark idle
wait {150000|200001|345678}
mark awake
{crash 2|crash 1|crash k1|crash c1|start 1|close c1}
send p1 key=cy value=4
wait 15000";

/// Whether the event is neither routine nor part of an offset commit.
fn is_news(event: &Event) -> bool {
    match &event.kind {
        EventKind::Group(GroupEvent::OffsetExpired { .. } | GroupEvent::GroupTurned { .. }) => {
            !event.kind.is_bookkeeping()
        }
        EventKind::Network(NetworkEvent::MessageSent { .. } | NetworkEvent::MessageDelivered { .. })
        | EventKind::Group(GroupEvent::OffsetCommitted { .. })
        | EventKind::Consumer(_, ConsumerEvent::CommitConfirmed { .. })
        | EventKind::Client(ClientEvent::LeaderDoubted { .. })
        | EventKind::Routine(_) => false,
        kind if kind.is_of_features() => false,
        kind => !kind.is_bookkeeping() && event.partition.is_none_or(|partition| partition.topic != TopicName::OFFSETS),
    }
}

fn news(events: &[Arc<Event>]) -> Vec<String> {
    events.iter().filter(|event| is_news(event)).map(|event| format!("{} {}", event.tick, story(event))).collect()
}

fn assert_same(skipped: &[String], played: &[String], context: &str) {
    let index = skipped.iter().zip(played).take_while(|(skipped, played)| skipped == played).count();
    let before = &skipped[index.saturating_sub(8)..index];
    assert_eq!(skipped.get(index), played.get(index), "after {before:#?}\n{context}");
}

/// `IDLE_SEEDS=1000` tries more.
#[test]
fn skipped_and_played_idle_time_have_the_same_outcome() {
    let seeds = std::env::var("IDLE_SEEDS").map_or(12, |seeds| seeds.parse().expect("a number"));
    let mut shortened = 0;
    for seed in 0..seeds {
        // Later gaps in sparse traffic reuse the periods that earlier ones found.
        let traffic = ["", "", "traffic p1 rate={0.01|0.021} keys=5\n"][seed as usize % 3];
        let template = TEMPLATE.replace("mark idle", &format!("{traffic}mark idle"));
        let text = format!("{}\n# seed {seed}", super::choose(&template, seed));
        let skipped = play(&text);
        let played = Run::play_in(World::new(skipped.seed()).without_skipping(), &skipped.script(), EVENTS_MOST);
        shortened += u64::from(skipped.len() < played.len() * 3 / 4);
        assert_same(&news(skipped.events()), &news(played.events()), &text);

        let runs = [&*skipped, &played].map(|run| (run, run.moment_of_mark("awake").expect("marked")));
        let [skipped_world, played_world] = runs.map(|(run, awake)| run.world_at(awake));
        if !text.contains("auto.commit") {
            assert!(skipped_world.has_same_state(&played_world), "{text}");
        }
        // A replica that catches up on `__consumer_offsets` has fewer batches to copy.
        if text.contains("auto.commit") && (text.contains("start 1") || text.contains("slow-disk")) {
            continue;
        }
        let exact = |event: &Arc<Event>| format!("{} {:?} {:?}", event.tick, event.partition, event.kind);
        let [skipped, played] = runs.map(|(run, awake)| run.events()[awake..].iter().map(exact).collect::<Vec<_>>());
        assert_same(&skipped, &played, &text);
    }
    assert!(shortened * 2 > seeds, "only {shortened} of {seeds} runs were shortened");
}

#[test]
fn skipped_commits_roll_segments_on_time() {
    let skipped = play(
        "version 2
         cluster brokers=1 partitions=100 offsets.topic.num.partitions=1 offsets.topic.segment.bytes=1048576
         consumer c1 group=g1 enable.auto.commit=true auto.commit.interval.ms=1000
         wait 7m",
    );
    let played = Run::play_in(World::new(skipped.seed()).without_skipping(), &skipped.script(), EVENTS_MOST);
    let rolls = |run: &Run| -> Vec<_> {
        let rolls =
            run.events().iter().filter(|event| matches!(event.kind, EventKind::Log(LogEvent::SegmentRolled { .. })));
        rolls.map(|event| format!("{} {:?}", event.tick, event.kind)).collect()
    };
    assert_eq!(rolls(&skipped), rolls(&played));
    assert!(rolls(&played).len() >= 2 && skipped.len() * 2 < played.len());
}

#[test]
fn a_week_with_kafkas_defaults_needs_few_events() {
    let run = play("version 3\ncluster brokers=3 controllers=3\nproducer p1\nconsumer c1 group=g1\nsend p1\nwait 7d");
    assert!(run.len() < 20_000, "{} events", run.len());
    assert_eq!(run.end().check(), None);
}

#[test]
fn a_fork_after_skipped_time_keeps_the_events_before_it() {
    let run = play("version 1\ncluster brokers=2 controllers=1 retention.ms=3600000\nproducer p1\nsend p1\nwait 2h");
    let deleted =
        run.events().iter().position(|event| matches!(event.kind, EventKind::Log(LogEvent::SegmentsDeleted { .. })));
    for moment in [deleted.expect("retention deletes the record") + 1, run.len() / 3] {
        let (script, parted) = run.forked_script(moment, &[]);
        let fork = Run::play(&Script::parse(&script.to_string()).script);
        assert!(fork.world_at(parted).has_same_state(&run.world_at(parted)), "{script}");
        assert!(fork.end().has_same_state(run.end()), "{script}");
    }
}
