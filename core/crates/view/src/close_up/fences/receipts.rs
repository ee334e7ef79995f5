//! A story's script plays its programs by hand. This plays them for a record that the learner sends.

use super::{EntryState, Ledger, programs};
use crate::actions::Action;
use crate::command::{Command, TransactionStep};
use crate::ids::{Endpoint, PartitionId};
use crate::queries::Health;
use crate::transactions::ProducerStep;
use crate::world::{Recording, World};

/// Long enough for a fetch that is waiting to return.
const FETCH_MS: u32 = 600;

/// If the action writes to the input, the program that reads it then writes every output that is due, and commits.
/// `None` for other actions, and while no program can work.
#[must_use]
pub fn with_receipts(action: &Action, now: &World, output: PartitionId) -> Option<Action> {
    let Command::Send { producer: sender, key, value } = action.command()? else { return None };
    // What is on its way will have arrived by the time the program acts.
    let mut later = now.clone();
    later.perform(&Command::Wait { ms: FETCH_MS }, &mut Recording::at_most(usize::MAX));
    let world = &later;
    let is_working = |node: Endpoint| {
        let mut blocked = world.network.held.keys().chain(world.network.cut.keys());
        Health::of(world, node) == Health::Up && !blocked.any(|link| link.from == node || link.to == node)
    };
    let (reader, writer) = programs(world).find(|(reader, writer)| {
        is_working(reader.id.into()) && is_working(writer.id.into()) && world.places(reader.id).next().is_some()
    })?;
    let (consumer, producer) = (reader.id, writer.id);
    let input = Ledger::of(world, world.places(consumer).next()?.0, None);
    if programs(world).any(|(_, it)| it.id == *sender) || !is_working((*sender).into()) || input.leader.is_none() {
        return None;
    }
    let mut done = Ledger::of(world, output, Some(&input)).entries;
    done.retain(|it| it.state == EntryState::Counts || it.state == EntryState::Open && it.writer == producer);
    let due = input.entries.into_iter().filter(|it| {
        let receipt = done.iter().position(|other| other.key == it.key && other.value == it.value);
        receipt.map(|index| done.remove(index)).is_none()
    });
    let due = Vec::from_iter(due.map(|it| (Some(it.key), Some(it.value))).chain([(key.clone(), value.clone())]));
    let call = |step| Command::Transaction { producer, step };
    let commit = vec![Command::SendOffsets { producer, consumer }, call(TransactionStep::Commit)];
    let (begin, commit) = match writer.transacting.as_deref().map(|it| it.step()) {
        None => (None, vec![Command::Commit { consumer }]),
        Some(ProducerStep::Ready) => (Some(call(TransactionStep::Begin)), commit),
        Some(ProducerStep::InTransaction) => (None, commit),
        Some(_) => return None,
    };
    let mut commands = vec![Command::Wait { ms: FETCH_MS + reader.settings.work_ms * due.len() as u32 }];
    commands.extend(begin);
    for (key, value) in due {
        let command = Box::new(Command::Send { producer, key, value });
        commands.extend([Command::OnTopic { topic: output.topic, command }, Command::Wait { ms: FETCH_MS }]);
    }
    let mut action = action.clone();
    action.statements.extend(commands.into_iter().chain(commit).map(Into::into));
    action.is_possible(now).then_some(action)
}
