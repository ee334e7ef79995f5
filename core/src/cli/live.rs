//! Starts the cluster of `kafka-lab shell` or `kafka-lab serve`.

use super::{Exit, Streams, read_text};
use kafka_lab_analysis::words::refused;
use kafka_lab_shell::DEFAULT_CLUSTER;
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::gateway::Gateway;
use std::io;
use std::path::Path;

/// Prints the script's problems. Without a path, it is the default cluster's.
pub(super) fn read_script(path: Option<&Path>, streams: &mut Streams<'_>) -> io::Result<Result<Script, Exit>> {
    let name = path.unwrap_or(Path::new("")).display();
    let script = match path.map(read_text).transpose() {
        Ok(script) => script,
        Err(error) => return writeln!(streams.err, "kafka-lab: {name}: {error}").map(|()| Err(Exit::Usage)),
    };
    let parsed = Script::parse(script.as_deref().unwrap_or(DEFAULT_CLUSTER));
    parsed.problems.iter().try_for_each(|problem| writeln!(streams.err, "{name}: {problem}"))?;
    Ok(parsed.problems.iter().all(|problem| problem.is_warning()).then_some(parsed.script).ok_or(Exit::Problems))
}

/// Checks that `play` leaves a cluster that clients can use.
pub(super) fn start(script: &Script, play: impl FnOnce() -> Gateway) -> Result<Gateway, String> {
    if script.commands().any(Command::counts_steps) {
        return Err("a live cluster can't play `step`; use `wait` with a time".into());
    }
    let mut gateway = play();
    gateway.stop_reason().map_or(Ok(()), Err)?;
    match gateway.take_refusal() {
        Some(refusal) => Err(format!("a command was refused: {}", gateway.world().names().resolve(refused(refusal)))),
        None if gateway.nodes().count() == 0 => Err("the script has no `cluster` line".into()),
        None => Ok(gateway),
    }
}
