//! What can be done where programs write in transactions: they begin and end them, crash, and are started again.

use crate::frame::Frame;
use kafka_lab_model::ids::{Endpoint, MessageKind, ProducerIndex};
use kafka_lab_sim::command::{Command, Link, TransactionStep};
use kafka_lab_sim::transactions::ProducerStep;
use kafka_lab_sim::world::World;

use super::Action;
use super::everyday::{record, write};
use super::words;

/// Whether it is about producers and what brokers know of them.
pub(super) fn has_numbered_batches(world: &World) -> bool {
    world
        .producers
        .values()
        .any(|producer| producer.settings.idempotence || producer.settings.transactional_id.is_some())
}

/// Begin, commit and abort.
pub(super) fn calls(producer: ProducerIndex) -> [Action; 3] {
    [
        (words::BEGIN, TransactionStep::Begin),
        (words::COMMIT, TransactionStep::Commit),
        (words::ABORT, TransactionStep::Abort),
    ]
    .map(|(label, step)| Action::by(producer.into(), label, vec![Command::Transaction { producer, step }]))
}

pub(super) fn program(frame: &Frame, producer: ProducerIndex, world: &World) -> Vec<Action> {
    let act = |does: &str, commands| Action::by(producer.into(), does, commands);
    let Some(at) = world.producers.get(&producer) else { return Vec::new() };
    let again = Command::producer(producer, at.settings);
    if at.ended {
        return vec![act(words::START, vec![again])];
    }
    let [begin, commit, abort] = calls(producer);
    let mut acts = match at.transacting.as_deref().map(|at| at.step()) {
        Some(ProducerStep::Ready) => vec![begin],
        Some(ProducerStep::InTransaction) => write(frame, producer, world).into_iter().chain([commit, abort]).collect(),
        Some(ProducerStep::AbortableError(_)) => vec![abort],
        Some(_) => Vec::new(),
        None => write(frame, producer, world),
    };
    if at.settings.transactional_id.is_none() {
        acts.extend(again_of(frame, producer, world));
    }
    if let Some((leader, _)) = world.default_partition().leader() {
        let link = Link { from: leader.id.into(), to: producer.into() };
        let lose = Command::DropNext { kind: MessageKind::ProduceResponse, link };
        acts.push(act(words::LOSE_REPLY, vec![lose]));
    }
    acts.push(act(words::CRASH, vec![Command::Crash { at: Endpoint::Producer(producer), keep: None }]));
    acts
}

/// What the log got last from this producer, to be sent once more.
fn again_of(frame: &Frame, producer: ProducerIndex, world: &World) -> Option<Action> {
    let last = frame
        .tapes
        .first()?
        .cells
        .iter()
        .rev()
        .find(|cell| cell.record.is_some_and(|record| record.producer == producer))?;
    let send = record(frame, world, producer, (last.key.as_deref()?, last.value.as_deref()));
    Some(Action { label: format!("{} {}", send.label, words::ONCE_MORE), ..send })
}
