//! Judges `handle_write`.

use super::replay::Observation;
use super::situations::PendingWrite;
use super::{ReplicationJudge, stories};
use crate::attack::{Probes, Violation};
use kafka_lab_checker::checker::durability::Bounds;
use kafka_lab_model::ids::{BrokerId, Endpoint, ProducerIndex};
use kafka_lab_model::seam::{Part, Value};
use kafka_lab_sim::event::{EventKind, LogEvent, NetworkEvent};
use kafka_lab_sim::world::{Body, Decision, ErrorCode, Message, Wants};
use std::sync::LazyLock;

pub(super) const REJECTS: usize = 1;
pub(super) const ACKS_ALL: usize = 2;
pub(super) const ACKS_1: usize = 3;

pub(crate) static JUDGE: ReplicationJudge = ReplicationJudge {
    part: Part::HandleWrite,
    promises: &[
        "No record acknowledged with `acks=all` is lost",
        "With too few replicas in sync, an `acks=all` write is rejected before it is appended",
        "With enough replicas in sync, an `acks=all` write is acknowledged once it is committed",
        "An `acks=1` write only needs the leader",
    ],
    stories: LazyLock::new(stories::commit_stories),
    stories_cover: stories::COVER,
    check,
    difference,
    probes: Probes::new::<PendingWrite>,
    bounds: Bounds { records: 2, epochs: 3, faults: 1 },
};

fn check(now: &Observation<'_>) -> Option<Violation> {
    match now.event {
        EventKind::Log(LogEvent::BatchAppended { broker, batch }) => {
            check_append(now, *broker, batch.names.first()?.producer)
        }
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) => check_rejection(now, message),
        _ => None,
    }
    .or_else(|| check_waiting(now))
}

/// The size of a leader's ISR, and its minimum.
fn isr_size(now: &Observation<'_>, broker: BrokerId) -> Option<(usize, usize)> {
    let (leader, leading) = now.partition.leading(broker)?;
    Some((leading.isr.committed.len(), leader.known.min_in_sync()))
}

fn check_append(now: &Observation<'_>, broker: BrokerId, producer: ProducerIndex) -> Option<Violation> {
    let (size, min) = isr_size(now, broker).filter(|(size, min)| size < min && now.uses_acks_all(producer))?;
    let harm = format!(
        "Broker {broker} appended {producer}'s `acks=all` write with an ISR of {size} and `min.insync.replicas={min}`. \
         The write can't be committed now, but it stays in the log and may reach consumers after {producer} gives up."
    );
    Some(now.violation_by(broker, REJECTS, harm).marked(broker, "stored with too few in sync"))
}

fn check_rejection(now: &Observation<'_>, message: &Message) -> Option<Violation> {
    let (Endpoint::Broker(broker), Endpoint::Producer(producer)) = (message.id.from, message.id.to) else {
        return None;
    };
    let Body::ProduceResponse {
        answer: Err(ErrorCode::NotEnoughReplicas | ErrorCode::NotEnoughReplicasAfterAppend),
        ..
    } = message.body
    else {
        return None;
    };
    let (promise, reason) = if now.uses_acks_all(producer) {
        let (size, min) = isr_size(now, broker).filter(|(size, min)| size >= min)?;
        (ACKS_ALL, format!("an ISR of {size} is enough for `min.insync.replicas={min}`"))
    } else {
        (ACKS_1, "`acks=1` only asks for the leader's copy".to_owned())
    };
    let harm = format!("Broker {broker} rejected {producer}'s write, although {reason}.");
    Some(now.violation_by(broker, promise, harm).marked(broker, "refused without need"))
}

fn check_waiting(now: &Observation<'_>) -> Option<Violation> {
    let (leader, leading) = now.partition.leader().filter(|_| now.is_settled)?;
    leading.waiting.iter().find_map(|waiting| {
        let (Endpoint::Producer(producer), Wants::HighWatermark { mark, .. }) = (waiting.request.from, waiting.wants)
        else {
            return None;
        };
        let (promise, reason) = match now.uses_acks_all(producer) {
            true if leader.high_watermark < mark => return None,
            true => (ACKS_ALL, "its write is committed"),
            false => (ACKS_1, "it uses `acks=1` and the leader has its write"),
        };
        let harm = format!("Producer {producer} is still waiting for a reply, although {reason}.");
        Some(now.violation_by(leader.id, promise, harm).marked(producer, "kept waiting without need"))
    })
}

fn difference(example: &Decision) -> &'static str {
    match example.answer.as_ref().ok().and_then(Value::as_str) {
        Some("reject") => "Your rule sometimes rejects a write at a point where Kafka doesn't.",
        Some("ack") => "Your rule sometimes answers `ack` at a point where Kafka doesn't.",
        _ => "Your rule sometimes answers `wait` at a point where Kafka doesn't.",
    }
}
