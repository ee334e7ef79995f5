//! What can be done where programs write in transactions: they begin and end them, crash, and are started again.

use crate::frame::Frame;
use kafka_lab_model::ids::{Endpoint, MessageKind, ProducerIndex};
use kafka_lab_sim::command::{Command, Link, TransactionStep};
use kafka_lab_sim::transactions::ProducerStep;
use kafka_lab_sim::world::World;

use super::Action;
use super::everyday::write;
use super::words;

/// Whether it is about producers and what brokers know of them.
pub(super) fn has_numbered_batches(world: &World) -> bool {
    world
        .producers
        .values()
        .any(|producer| producer.settings.idempotence || producer.settings.transactional_id.is_some())
}

pub(super) fn acts(frame: &Frame, world: &World) -> Vec<Action> {
    let producers = world.producers.keys().copied();
    let mut acts: Vec<Action> = producers.flat_map(|producer| program(frame, producer, world)).collect();
    super::everyday::with_what_comes(&mut acts, world);
    acts
}

pub(super) fn program(frame: &Frame, producer: ProducerIndex, world: &World) -> Vec<Action> {
    let act = |does: &str, commands| Action::by(producer.into(), does, commands);
    let Some(at) = world.producers.get(&producer) else { return Vec::new() };
    let again = Command::Producer { id: producer, settings: at.settings };
    if at.ended {
        return vec![act(words::START, vec![again])];
    }
    let step = |step| Command::Transaction { producer, step };
    let mut acts = match at.transacting.as_deref().map(|at| at.step()) {
        Some(ProducerStep::Ready) => vec![act(words::BEGIN, vec![step(TransactionStep::Begin)])],
        Some(ProducerStep::InTransaction) => {
            let mut acts = write(frame, producer, world);
            acts.push(act(words::COMMIT, vec![step(TransactionStep::Commit)]));
            acts.push(act(words::ABORT, vec![step(TransactionStep::Abort)]));
            acts
        }
        Some(ProducerStep::AbortableError(_)) => vec![act(words::ABORT, vec![step(TransactionStep::Abort)])],
        Some(_) => Vec::new(),
        None => write(frame, producer, world),
    };
    // Who sends it is what matters here.
    acts.iter_mut().for_each(|act| act.name = format!("{producer}: {}", act.label));
    if at.settings.transactional_id.is_none() {
        acts.extend(again_of(frame, producer).map(|(does, send)| act(&does, vec![send, Command::Flush { producer }])));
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
fn again_of(frame: &Frame, producer: ProducerIndex) -> Option<(String, Command)> {
    let last = frame
        .tapes
        .first()?
        .cells
        .iter()
        .rev()
        .find(|cell| cell.record.is_some_and(|record| record.producer == producer))?;
    let send = Command::Send { producer, key: last.key.clone(), value: last.value.clone() };
    let said = [last.key.as_deref(), last.value.as_deref()].into_iter().flatten().collect::<Vec<_>>().join(" ");
    Some((format!("{} {said} {}", words::SEND.1, words::ONCE_MORE), send))
}
