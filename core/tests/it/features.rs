//! Share groups (KIP-932), tiered storage (KIP-405) and fetching from followers (KIP-392). The comparisons with a real
//! cluster are in `tests/interop/`.

use kafka_lab::command::Script;
use kafka_lab::event::{ConsumerEvent, EventKind};
use kafka_lab::ids::{BrokerId, ConsumerIndex, Offset, PartitionId};
use kafka_lab::timeline::Run;
use kafka_lab::world::{Process, World};
use kafka_lab_analysis::words::story;
use kafka_lab_sim::soak::features::{Reached, script, soak};

const CLUSTER: &str = "version 4
cluster brokers=3 racks=a,b,c offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 \
 replica.selector.class=RackAwareReplicaSelector remote.log.storage.system.enable=true
topic t1 replication.factor=3 internal.segment.bytes=200
wait 200
producer p1 zone=b
";
const TIERED: &str = "config remote.storage.enable=true local.retention.ms=1m retention.ms=5d";
const EARLIEST: &str = "share-group g1 share.auto.offset.reset=earliest";

fn parse(text: &str) -> Script {
    let parsed = Script::parse(&format!("version 1\n{text}"));
    assert_eq!(parsed.problems, [], "{text}");
    parsed.script
}

fn on_cluster(lines: &str) -> Script {
    parse(&format!("{CLUSTER}{}", lines.replace("; ", "\n")))
}

fn play(lines: &str) -> Run {
    let run = Run::play_at_most(&on_cluster(lines), 100_000);
    let refused = run.events().iter().find(|event| matches!(event.kind, EventKind::Refused(_)));
    assert_eq!((refused.map(|event| story(event).to_string()), run.is_cut()), (None, false), "{lines}");
    run
}

/// The three features' part of the story.
fn told(run: &Run) -> Vec<String> {
    let events = run.events().iter().filter(|event| event.kind.is_of_features() && !event.kind.is_bookkeeping());
    events.map(|event| format!("{} {}", event.tick, story(event))).collect()
}

fn read(run: &Run, consumer: u8) -> u64 {
    run.end().consumers[&ConsumerIndex(consumer)].read
}

/// A broker's log start offset and local start offset.
fn starts(run: &Run, broker: u8) -> (i64, i64) {
    let replica = run.end().partition(PartitionId::FIRST).broker(BrokerId(broker)).expect("a broker");
    (replica.log.log_start.0, replica.log.local_start().0)
}

#[test]
fn random_runs_keep_the_invariants() {
    let mut reached = Reached::new();
    // In seed 9781, both workers are still closing when the script ends.
    (0..60).chain([9781]).for_each(|seed| assert_eq!(soak(seed, &mut reached), Ok(()), "{}", script(seed)));
    assert_eq!(reached.len(), 14, "something that is checked never happened: {reached:?}");
}

#[test]
fn random_scripts_print_and_replay() {
    for seed in 0..6 {
        let script = parse(&script(seed));
        assert!(parse(&script.to_string()).commands().eq(script.commands()), "{script}");
        let (run, mut replayed) = (Run::play(&script), World::new(seed));
        for event in run.events() {
            replayed.apply_event(event);
            assert!(!story(event).is_empty());
        }
        assert!(replayed.has_same_state(run.end()), "seed {seed}");
    }
}

#[test]
fn skipping_idle_time_changes_nothing() {
    let script = on_cluster(&format!(
        "{TIERED}; {EARLIEST}; consumer c1 client.rack=b; share-consumer c2 group=g1 slow.on=k slow.ms=100s; \
         send p1 key=k; wait 11m; send p1; wait 1s"
    ));
    let (skipped, played) = (Run::play(&script), Run::play_in(World::new(0).without_skipping(), &script, usize::MAX));
    assert_eq!(told(&skipped), told(&played));
    assert!(skipped.events().len() < played.events().len() / 2);
}

#[test]
fn a_slow_record_holds_up_one_member_and_then_fills_the_window() {
    let worker = "group=g1 max.poll.records=1 share.acquire.mode=record_limit slow.on=video slow.ms=20s";
    let run = play(&format!(
        "{EARLIEST} share.partition.max.record.locks=100; share-consumer c1 {worker}; share-consumer c2 {worker}; \
         send p1 value=video; wait 100; traffic p1 rate=10; wait 15s"
    ));
    assert_eq!((read(&run, 1), read(&run, 2)), (1, 99));
}

#[test]
fn renewing_keeps_a_record_that_outlasts_its_lock() {
    for (option, deliveries) in [("", 2), ("renew.ms=10s", 1)] {
        let run = play(&format!(
            "{EARLIEST}; share-consumer c1 group=g1 share.acknowledgement.mode=explicit work.ms=35s {option}; \
             send p1; wait 36s"
        ));
        let progress = run.end().share_progress("g1", PartitionId::FIRST).expect("a share partition");
        assert_eq!(progress.record(Offset::ZERO).map(|record| record.delivery_count), Some(deliveries));
    }
}

#[test]
fn records_leave_the_disk_and_then_the_store() {
    let after = |lines: &str| play(&format!("{TIERED}; send p1 count=4; {lines}"));
    assert_eq!(starts(&after("wait 4d"), 2), (0, 4));
    assert_eq!(starts(&after("wait 6d"), 2), (4, 4));
    assert_eq!(starts(&after("remote-store down; wait 6d"), 2), (0, 0));
    assert_eq!(
        starts(&after("wait 1h; config remote.storage.enable=false remote.log.delete.on.disable=true"), 2),
        (4, 4)
    );
    assert_eq!(read(&after("wait 1h; remote-store down; consumer c1 auto.offset.reset=earliest; wait 1d"), 1), 0);
    assert_eq!(read(&after(&format!("wait 1h; {EARLIEST}; share-consumer c1 group=g1; wait 1s")), 1), 4);
}

#[test]
fn a_disk_fills_while_the_store_is_down() {
    for (store, is_up) in [("up", true), ("down", false)] {
        let writes = "send p1 bytes=400; wait 15m; ".repeat(4);
        let run = play(&format!("{TIERED}; resize-disk 2 bytes=1000; remote-store {store}; {writes}"));
        assert_eq!(run.end().process(BrokerId(2).into()) == Process::Up, is_up);
    }
}

#[test]
fn disk_usage_follows_appends_retention_and_deletion() {
    let lines = "send p1 count=3; wait 1s; resize-disk 1 bytes=1000000; send p1 count=3; wait 1s
        topic b partitions=3 replication.factor=3 retention.ms=1000; wait 1s; send p1 topic=b count=6 keys=6; wait 1s
        resize-disk 2 bytes=1000000; crash 1; send p1 topic=t1 count=3
        wait 15s; start 1; wait 11m; delete-topic t1; wait 5s";
    let (lines, mut sizes) = (Vec::from_iter(lines.split([';', '\n']).map(str::trim)), Vec::new());
    for count in 1..=lines.len() {
        let run = play(&lines[..count].join("\n"));
        let Some(usage) = run.end().disk_usage(BrokerId(1)) else { continue };
        let replicas = run.end().partition_views().filter_map(|view| view.state.replicas.get(&BrokerId(1)));
        let bytes: u64 = replicas.flat_map(|it| it.log.segments.iter()).map(|it| it.size_bytes).sum();
        assert_eq!(usage.used_bytes, bytes, "after {count} lines");
        sizes.push(bytes);
    }
    assert!(sizes.iter().max() > sizes.first() && sizes.last() < sizes.first(), "{sizes:?}");
}

#[test]
fn a_follower_saves_bytes_across_zones_and_serves_records_later() {
    let outcome = |option| {
        let run = play(&format!("consumer c1 {option}; wait 1s; send p1; wait 1s"));
        let read = run
            .events()
            .iter()
            .find(|event| matches!(event.kind, EventKind::Consumer(_, ConsumerEvent::RecordsRead { .. })));
        let bytes = run.end().features().expect("zones are in use").cross_zone;
        (read.expect("a read").tick.0, [bytes.produce, bytes.replication, bytes.consume])
    };
    let ((at_leader, far), (at_follower, near)) = (outcome("zone=c"), outcome("client.rack=c"));
    assert_eq!((far, near), ([68, 136, 68], [68, 136, 0]));
    assert!((480..=520).contains(&(at_follower - at_leader)), "about replica.fetch.wait.max.ms");
}

#[test]
fn what_kafka_rejects_is_refused() {
    for (lines, reason) in [
        ("config remote.storage.enable=true local.retention.ms=8d", "can't exceed"),
        ("config remote.storage.enable=true; config cleanup.policy=compact", "can't be compacted"),
        ("config remote.storage.enable=true; config remote.storage.enable=false", "delete.on.disable"),
        ("share-group g1 share.record.lock.duration.ms=2s", "must be between"),
        ("share-consumer c1 group=g1; consumer c2 group=g1", "is a share group"),
        ("consumer c1 group=g1; share-consumer c2 group=g1", "is a consumer group"),
        ("share-consumer c1 group=g1; acknowledge c1 accept", "explicit"),
        ("share-consumer c1 group=g1; seek c1 offset=0", "no position"),
        ("consumer c1; process c1 on.error=release", "isn't a share consumer"),
    ] {
        let last = story(Run::play(&on_cluster(lines)).events().last().expect("events")).to_string();
        assert!(last.contains("can't be done") && last.contains(reason), "{lines}: {last}");
    }
}

#[test]
fn a_released_script_still_skips_the_new_options_with_a_warning() {
    let parsed = Script::parse("version 1\ncluster brokers=1\nconsumer c1 client.rack=a\nconfig local.retention.ms=5");
    assert_eq!(parsed.script, Script::parse("version 1\ncluster brokers=1\nconsumer c1").script);
    assert!(parsed.problems.len() == 2 && parsed.problems.iter().all(|problem| problem.is_warning()));
}

#[test]
fn before_version_4_the_settings_of_a_disabled_feature_are_ignored() {
    for version in 1..=3 {
        let script = |topic, consumer| {
            format!(
                "version {version}\ncluster brokers=1 controllers=1\ntopic a partitions=1 {topic}\n\
                     consumer c1 {consumer}"
            )
        };
        let parsed = Script::parse(&script("remote.storage.enable=true", "client.rack=a metadata.max.age.ms=0"));
        assert_eq!(parsed.script, Script::parse(&script("", "")).script);
        assert!(parsed.problems.len() == 3 && parsed.problems.iter().all(|problem| problem.is_warning()));
        assert!(parsed.problems[0].to_string().contains("remote.log.storage.system.enable=true"));
    }
}

#[test]
fn a_follower_that_serves_a_consumer_isnt_coloured_as_the_leader() {
    use kafka_lab_analysis::words::{Noun, Span, story_in};
    let run = Run::play(&parse(
        "cluster brokers=2 racks=a,b replica.selector.class=RackAwareReplicaSelector\n\
         consumer c1 client.rack=b\nwait 2s",
    ));
    let stories = run.events().iter().map(|event| story_in(&run, event));
    let nouns: Vec<_> = stories
        .filter(|story| story.to_string().contains("c1"))
        .flat_map(|story| story.spans)
        .filter_map(|span| match span {
            Span::Noun(noun, text) if text.eq_ignore_ascii_case("broker 2") => Some(noun),
            _ => None,
        })
        .collect();
    assert!(!nouns.is_empty() && !nouns.contains(&Noun::Leader), "{nouns:?}");
}

#[test]
fn a_rack_or_selector_that_isnt_simulated_is_only_a_warning() {
    let parsed =
        Script::parse("version 1\ncluster brokers=1 replica.selector.class=my.Own\nconsumer c1 client.rack=us-east-1a");
    assert_eq!(parsed.script, parse("cluster brokers=1\nconsumer c1"));
    assert!(parsed.problems.len() == 2 && parsed.problems.iter().all(|problem| problem.is_warning()));
}

#[test]
fn a_share_consumer_that_is_added_again_keeps_its_handler() {
    let add = "share-consumer c1 group=g1";
    let run = play(&format!("{EARLIEST}; {add}; process c1 database=d; close c1; {add}; send p1; wait 1s"));
    assert_eq!(run.end().databases().values().map(|it| it.rows.len()).sum::<usize>(), 1);
}
