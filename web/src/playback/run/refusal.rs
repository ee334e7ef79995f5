//! Whether the engine would refuse commands, and why.

use kafka_lab::command::Command;
use kafka_lab::event::{EventKind, Refusal};
use kafka_lab::words::refused;
use kafka_lab::world::{Recording, World};

/// Plays commands on a throwaway world, and returns the first refusal.
pub(crate) fn try_commands(mut world: World, commands: &[Command]) -> Result<(), Refusal> {
    let mut recording = Recording::at_most(usize::MAX);
    commands.iter().for_each(|command| world.perform(command, &mut recording));
    recording.events.iter().try_for_each(|event| match event.kind {
        EventKind::Refused(refusal) => Err(refusal),
        _ => Ok(()),
    })
}

/// The refusal in words, including any names that the commands would have introduced.
pub(crate) fn describe_refusal(world: &World, commands: &[Command], refusal: Refusal) -> String {
    let mut names = world.names().clone();
    for command in commands {
        if let Command::Name { id, name } = command {
            names.insert(*id, name);
        }
    }
    names.resolve(refused(refusal))
}
