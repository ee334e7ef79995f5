//! What counts as a move of the reader's.

use kafka_lab::command::{Command, Script};
use kafka_lab::ids::Endpoint;

/// How many moves a script has. To let time pass is none, nor is to end the batch of what was sent. A program that ends
/// and starts again at once is restarted, in one move.
pub(crate) fn moves(script: &Script) -> usize {
    let mut ended = None;
    let mut is_move = |command: &Command| {
        let before = ended.take();
        match command {
            Command::Wait { .. }
            | Command::WaitSteps { .. }
            | Command::Step { .. }
            | Command::Mark { .. }
            | Command::Name { .. }
            | Command::Flush { .. } => false,
            Command::Producer { id, .. } => before != Some(*id),
            Command::Crash { at: Endpoint::Producer(id), .. } => {
                ended = Some(*id);
                true
            }
            _ => true,
        }
    };
    script.commands().filter(|command| is_move(command)).count()
}
