//! Whether the engine would refuse commands, and why.

use crate::command::Command;
use crate::event::{EventKind, Refusal};
use crate::narration::refused;
use crate::world::{Recording, World};

/// Plays commands on a throwaway world, and returns the first refusal.
pub fn try_commands(mut world: World, commands: &[Command]) -> Result<(), Refusal> {
    let mut recording = Recording::at_most(usize::MAX);
    commands.iter().for_each(|command| world.execute(command, &mut recording));
    recording.events.iter().try_for_each(|event| match event.kind {
        EventKind::Refused(refusal) => Err(refusal),
        _ => Ok(()),
    })
}

/// Tries the commands before the first wait. What happens to later ones depends on what else is done by then.
pub fn try_first_step(world: &World, commands: &[Command]) -> Result<(), Refusal> {
    try_commands(world.clone(), commands.split(|it| it.wait_ms().is_some()).next().unwrap_or_default())
}

/// The refusal in words, including any names that the commands would have introduced.
pub fn describe_refusal(world: &World, commands: &[Command], refusal: Refusal) -> String {
    let mut names = world.names().clone();
    for command in commands {
        if let Command::Name { id, name } = command {
            names.insert(*id, name);
        }
    }
    names.resolve(refused(refusal))
}
