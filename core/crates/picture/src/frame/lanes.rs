//! A topic of several partitions: a lane for each, with its leader's tape. The other replicas are folded away, and with
//! them what brokers tell each other.

use super::of_world::{self, Window, carried, tape};
use super::standing::{Current, Health};
use super::{FlyingMessage, ReaderMark, ReaderMarkKind, ReplicaRole, Tape, TapeId};
use crate::ids::{Endpoint, MessageId, Offset, PartitionId, TopicName};
use crate::narration;
use crate::pairs::insertion_sort_by_key;
use crate::queries::live_position;
use crate::world::{Body, OnTheWay, PartitionView, World};

pub(super) fn tapes(world: &World, window: Window) -> Vec<Tape> {
    // Kafka's own topics stand below those that it is all about.
    let mut partitions = world.partitions();
    partitions.retain(|partition| !world.partition(*partition).is_deleted());
    insertion_sort_by_key(&mut partitions, |partition| {
        (partition.topic.is_internal(), partition.topic != TopicName::FIRST)
    });
    let has_transactions = world.has_transactions();
    let has_room = world.partitions_of_users().len() == 1;
    let lanes = partitions.into_iter().filter_map(|partition| {
        let view = world.partition(partition);
        let is_used = || view.leader().is_some_and(|(leader, _)| leader.log.log_end() > Offset::ZERO);
        // Kafka notes much about transactions. That is shown beside one log; beside several, it would hide them.
        let is_shown = !has_transactions || !partition.topic.is_internal() || has_room && is_used();
        if is_shown { lane(view, window) } else { None }
    });
    lanes.collect()
}

/// A partition's log.
pub(crate) fn lane(view: PartitionView<'_>, window: Window) -> Option<Tape> {
    let current = Current::of(view);
    let leader = current.reference()?;
    let tape = tape(view, leader, &current, window);
    // Of the replica itself, only what keeps it from working.
    let standing = tape.standing.clone().filter(|standing| standing.health != Health::Running);
    let is_named = standing.is_some() || view.brokers().count() == 1;
    Some(Tape {
        id: TapeId::Partition(view.id),
        role: ReplicaRole::Leader,
        led_by: current.leader().or(is_named.then_some(leader.id)),
        standing,
        parts_at: None,
        // Shown with the replicas: each of them is cleaned by its own broker.
        compaction: None,
        in_sync: true,
        marks: marks(view),
        ..tape
    })
}

/// Where each consumer is that reads this partition.
fn marks(view: PartitionView<'_>) -> Vec<ReaderMark> {
    let mut marks = Vec::new();
    for consumer in view.consumers().filter(|consumer| consumer.assigned) {
        let mark = |kind, offset| ReaderMark { consumer: consumer.id, kind, offset };
        marks.extend(live_position(view, consumer.id).map(|offset| mark(ReaderMarkKind::Position, offset)));
        let committed = view.committed(consumer.id);
        marks.extend(committed.map(|offset| mark(ReaderMarkKind::Committed, offset)));
    }
    marks
}

/// What a client and a broker tell each other, a message for each lane that it is about.
pub(super) fn flying(view: PartitionView<'_>, tapes: &[Tape], travel: &OnTheWay) -> Vec<FlyingMessage> {
    let message = &travel.message;
    let is_client = |end| matches!(end, Endpoint::Producer(_) | Endpoint::Consumer(_));
    if !is_client(message.id.from) && !is_client(message.id.to) {
        return Vec::new();
    }
    let of = |(partition, body): (PartitionId, &Body)| FlyingMessage {
        lane: match body {
            Body::Transaction { .. } | Body::TransactionResponse { .. } => coordinators_lane(tapes, message.id),
            _ => Some(partition),
        },
        label: narration::label_for(message.id.to, body),
        routine: message.routine || narration::says_nothing_new(body),
        records: carried(body),
        ..of_world::flying(view, travel)
    };
    message.parts().map(of).collect()
}

/// Where a message to or from a transaction coordinator is drawn: at its own log, else at any that its broker leads.
fn coordinators_lane(tapes: &[Tape], message: MessageId) -> Option<PartitionId> {
    let is_its = |tape: &&Tape| tape.led_by.is_some_and(|id| [message.from, message.to].contains(&id.into()));
    let lanes = tapes.iter().filter(is_its).filter_map(|tape| match tape.id {
        TapeId::Partition(partition) => Some(partition),
        TapeId::Broker(_) | TapeId::File(_) => None,
    });
    lanes.min_by_key(|partition| partition.topic != TopicName::TRANSACTIONS)
}
