//! What counts as a move of the reader's.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_sim::command::{Command, Script};

/// How many moves a script has. To let time pass is none, nor is to end the batch of what was sent. A program that ends
/// and starts again at once is restarted, in one move.
pub fn moves(script: &Script) -> usize {
    let mut ended: Option<Endpoint> = None;
    let mut is_move = |command: &Command| {
        let before = ended.take();
        match command {
            Command::Wait { .. }
            | Command::WaitSteps { .. }
            | Command::Step { .. }
            | Command::Mark { .. }
            | Command::Name { .. }
            | Command::Flush { .. } => false,
            Command::Producer { id, .. } => before != Some(Endpoint::Producer(*id)),
            _ if let Command::Consumer { id, .. } = command.unscoped() => before != Some(Endpoint::Consumer(*id)),
            Command::Crash { at: Endpoint::Producer(id), .. } => {
                ended = Some(Endpoint::Producer(*id));
                true
            }
            Command::Close { consumer } => {
                ended = Some(Endpoint::Consumer(*consumer));
                true
            }
            _ => true,
        }
    };
    script.commands().filter(|command| is_move(command)).count()
}
