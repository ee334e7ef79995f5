//! Pauses, backoffs, services and workers (Kafka: `KafkaConsumer.pause`, and its Javadoc on multi-threaded processing).

mod commands;
mod pauses;
mod retries;
mod workers;

use crate::application::{DatabaseName, HandlerEvent, Row, ServiceState};
use crate::command::Script;
use crate::event::{ConsumerEvent, EventKind, Refusal};
use crate::groups::member::MemberTurn;
use crate::ids::{ConsumerIndex, Tick};
use crate::state::PauseReason;
use crate::timeline::Run;
use crate::world::World;

const C1: ConsumerIndex = ConsumerIndex(1);

const EAGER: &str = "partition.assignment.strategy=range";
const COOPERATIVE: &str = "partition.assignment.strategy=cooperative-sticky";
const CONSUMER: &str = "group.protocol=consumer";

pub(crate) fn parse(text: &str) -> Script {
    let parsed = Script::parse(text);
    assert_eq!(parsed.problems, [], "{text}");
    parsed.script
}

pub(crate) fn rows(world: &World, database: &str) -> Vec<Row> {
    let name = DatabaseName::read(database).expect("a name");
    world.databases().get(&name).into_iter().flat_map(|database| &database.rows).cloned().collect()
}

/// In `lines`, `; ` ends a line, and `member` starts a consumer in `g1` that commits by hand.
fn script(partitions: u32, lines: &str) -> Script {
    let mut text = format!(
        "version 4\ncluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1 \
         transaction.state.log.num.partitions=1 transaction.state.log.replication.factor=1 \
         transaction.state.log.min.isr=1 group.initial.rebalance.delay.ms=0\n\
         topic t partitions={partitions}\nwait 200\nproducer p1\n"
    );
    for line in lines.split(['\n', ';']).map(str::trim) {
        text += &match line.strip_prefix("member ") {
            Some(rest) => {
                format!("consumer {rest} group=g1 topic=t auto.offset.reset=earliest enable.auto.commit=false\n")
            }
            None => format!("{line}\n"),
        };
    }
    parse(&text)
}

fn refusals(run: &Run) -> Vec<&Refusal> {
    let refusals = run.events().iter().filter_map(|event| match &event.kind {
        EventKind::Refused(refusal) => Some(refusal),
        _ => None,
    });
    refusals.collect()
}

/// No line may be refused.
fn play(partitions: u32, lines: &str) -> Run {
    let run = Run::play(&script(partitions, lines));
    assert_eq!(refusals(&run), [] as [&Refusal; 0]);
    run
}

fn at_mark(run: &Run, mark: &str) -> World {
    run.world_at(run.moment_of_mark(mark).expect("a mark"))
}

/// The values in the database `d`, in the order in which they were written.
fn values(world: &World) -> String {
    rows(world, "d").into_iter().filter_map(|row| row.value).collect::<Vec<_>>().join(" ")
}

fn service(world: &World) -> &ServiceState {
    world.services().values().next().expect("a service")
}

fn pauses(world: &World) -> Vec<Option<PauseReason>> {
    world.places(C1).map(|(_, place)| place.paused).collect()
}

fn consumer_events(run: &Run) -> impl Iterator<Item = (Tick, &ConsumerEvent)> {
    run.events().iter().filter_map(|event| match &event.kind {
        EventKind::Consumer(C1, kind) => Some((event.tick, kind)),
        _ => None,
    })
}

/// When `c1` ended each attempt at a record.
fn attempt_times(run: &Run) -> Vec<i64> {
    let is_attempt =
        |event: &HandlerEvent| event.failure().is_some() || matches!(event, HandlerEvent::Processed { .. });
    let attempts =
        consumer_events(run).filter(|(_, event)| matches!(event, ConsumerEvent::Handler(it) if is_attempt(it)));
    attempts.map(|(tick, _)| tick.0).collect()
}

fn gaps(times: &[i64]) -> Vec<i64> {
    times.windows(2).map(|pair| pair[1] - pair[0]).collect()
}

fn has_missed_a_poll(run: &Run) -> bool {
    let turns = consumer_events(run).filter_map(|(_, event)| match event {
        ConsumerEvent::MemberTurned { turn, .. } => Some(*turn),
        _ => None,
    });
    turns.skip_while(|turn| *turn != MemberTurn::Settled).any(|turn| turn == MemberTurn::FellOut)
}

/// In the first partition.
fn committed(world: &World) -> Option<i64> {
    let partition = world.partitions_of_users()[0];
    world.partition(partition).committed(C1).map(|offset| offset.0)
}
