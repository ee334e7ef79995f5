//! What counts as a move of the reader's.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_sim::command::Command;
use kafka_lab_sim::scenario::{Scenario, Statement};

/// How many moves a script has. To let time pass is none, nor is to end the batch of what was sent. A program that ends
/// and starts again at once is restarted, in one move.
pub fn moves(script: &Scenario) -> usize {
    let mut ended: Option<Endpoint> = None;
    let mut is_move = |statement: &Statement| {
        let before = ended.take();
        let Some(command) = statement.as_command() else {
            return match statement.unscoped() {
                Some(Command::Consumer { id, .. }) => before != Some((*id).into()),
                Some(Command::Producer { id, .. }) => before != Some((*id).into()),
                _ => true,
            };
        };
        match command {
            Command::Wait { .. }
            | Command::WaitSteps { .. }
            | Command::Step { .. }
            | Command::Mark { .. }
            | Command::Name { .. }
            | Command::Flush { .. } => false,
            Command::Producer { id, .. } => before != Some(Endpoint::Producer(*id)),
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
    script.statements().filter(|statement| is_move(statement)).count()
}
