//! What can be done where consumers share partitions as a group.

use super::{Action, words};
use crate::command::Command;
use crate::ids::ConsumerIndex;
use crate::queries::has_left;
use crate::world::{Process, World};

/// What only a group's member can do.
pub(super) fn member(consumer: ConsumerIndex, world: &World) -> Vec<Action> {
    let all = [(words::STOP, Command::Close { consumer }), (words::COMMIT, Command::Commit { consumer })];
    let possible = all.into_iter().filter(|_| world.process(consumer.into()) == Process::Up);
    possible.map(|(label, command)| Action::by(consumer.into(), label, vec![command])).collect()
}

/// One more like the last one. It takes the name of one that has left.
pub(super) fn another(world: &World) -> Option<Action> {
    let members = || world.consumers.values().filter(|consumer| consumer.membership.is_some());
    let last = members().rfind(|it| !has_left(it)).or_else(|| members().next())?;
    let next = ConsumerIndex(super::knobs::last_numbered(world.consumers.keys().map(|id| id.0)).checked_add(1)?);
    let id = members().find(|it| has_left(it)).map_or(next, |it| it.id);
    let mut settings = last.settings;
    // With the same `group.instance.id`, it would replace the last member instead of joining it.
    settings.member.iter_mut().for_each(|member| member.instance_id = None);
    let start = Command::consumer(id, settings);
    let does = format!("{} {id}", words::START);
    Some(Action::on(words::GROUP, &does, vec![start]))
}
