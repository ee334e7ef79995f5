//! Checks that code behaves exactly like the built-in rules in random runs.

use crate::{Code, Part};
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::soak::soak_in;
use kafka_lab_sim::timeline::{EVENTS_MOST, Run};
use kafka_lab_sim::world::World;

/// A soak has no tables, tombstones or idempotent producers, and rarely lasts until a rebalance or a cleaning.
const EXTRA_CLIENTS: &str = "
    schedule auto
    network latency.ms=10 jitter.ms=0
    start 1
    start 2
    start 3
    producer p8 acks=all enable.idempotence=true request.timeout.ms=1000
    consumer c8 poll=loop auto.offset.reset=earliest program=balances-v2";
const MEMBER_OPTIONS: &str = "group=g8 poll=loop partition.assignment.strategy=cooperative-sticky";

/// This seed's soak, followed by a random workload that reaches the remaining parts.
#[must_use]
pub fn script(seed: u64, steps: u32) -> Script {
    let (soaked, world) = soak_in(World::without_causes(seed), steps);
    let mut script = soaked.script;
    world.network.cut.keys().for_each(|link| script.push(Command::Heal { link: *link, both_ways: false }));
    let mut lines = vec![EXTRA_CLIENTS.to_owned()];
    for step in 0..30 {
        let below = |bound| draw(seed, 1, Purpose::Script, step * 1_000 + bound, bound);
        let (key, broker) = (below(4), 1 + below(3));
        lines.push(match below(12) {
            0 | 1 => format!("send p8 key=k{key}"),
            2 => format!("drop-next produce-response {broker}-p8"),
            3 => format!("consumer c1{key} {MEMBER_OPTIONS}"),
            4 => format!("check-retention {broker}"),
            _ => format!("send p8 key=k{key} value={}", below(100).cast_signed() - 30),
        });
        lines.push(format!("wait {}", below(2) * 2_000));
    }
    let workload = Script::parse(&format!("version 1\n{}", lines.join("\n")));
    debug_assert_eq!(workload.problems, []);
    workload.script.commands().for_each(|command| script.push(command.clone()));
    script
}

/// Plays a script with and without the code. Returns how often each of [`Part::ALL`] was called.
///
/// # Errors
/// Describes the first decision or event that differs.
pub fn compare(script: &Script, code: &Code) -> Result<[u64; Part::ALL.len()], String> {
    let world = World::without_causes(script.seed);
    let [kafka, custom] =
        [world.clone(), world.with_rules(code.rules())].map(|it| Run::play_in(it, script, EVENTS_MOST));
    if let Some(decision) = custom.end().decisions().iter().find(|decision| decision.differs()) {
        let answer = decision.answer.as_ref().map_or_else(ToString::to_string, ToString::to_string);
        let question = &decision.question;
        return Err(format!("{question:?} was answered with {answer}, but Kafka answers {}", question.kafka_answer()));
    }
    match (0..kafka.len().max(custom.len())).find(|index| kafka.event(*index) != custom.event(*index)) {
        Some(index) => Err(format!("event {index} differs")),
        None => Ok(Part::ALL.map(|part| custom.end().decision_count(part))),
    }
}
