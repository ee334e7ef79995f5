//! The script language's commands, such as `stop 2`.

use super::advice::kafka_instead;
use super::receipt::Receipt;
use crate::failure::{Failure, Outcome, unsupported};
use crate::process::Process;
use crate::terminal::SessionMode;
use crate::tools;
use kafka_lab_analysis::words::refused;
use kafka_lab_model::ids::Endpoint;
use kafka_lab_sim::command::{Command, Expected, Script};
use kafka_lab_sim::gateway::ExecuteError;
use kafka_lab_sim::world::{self, World};

/// These only make sense in a script.
pub(super) const UNAVAILABLE: [&str; 3] = ["seed", "step", "version"];
const BROKER_WAIT_MS_MAX: i64 = 15_000;

pub(super) async fn execute(process: &Process, name: &str, args: &[&str], typed: &[String]) -> Outcome {
    // Scripts have double quotes of their own, which tell `"null"` from `null`.
    let needs_shell = typed.iter().any(|word| word.contains(['$', '\'']));
    let requote = |word: &str| match word.split_once('=') {
        Some((name, value)) if value.contains([' ', '"', '\\', '#']) => format!("{name}={value:?}"),
        _ => word.to_owned(),
    };
    let line =
        if needs_shell { tools::join([name].iter().chain(args).map(|it| requote(it)), " ") } else { typed.join(" ") };
    let parsed = process.host.gateway.borrow().parse(&line);
    if UNAVAILABLE.contains(&name) || line.contains(['\n', '\r']) || parsed.script.commands().any(Command::counts_steps)
    {
        return unsupported(format!("`{line}` in the shell"));
    }
    let advice = kafka_instead(process.host.gateway.borrow().world(), name, args);
    if let Some(advice) = advice {
        process.note(&advice);
        return Err(Failure::Exit(1));
    }
    for problem in &parsed.problems {
        if problem.expected == Expected::CommandWord {
            return Err(super::missing::not_found(process, name, "command not found. `help` lists the commands."));
        }
        process.note(problem.to_string().trim_start_matches("line 1, "));
    }
    if let Some(ms) = parsed.script.commands().find_map(Command::wait_ms) {
        return super::sleep(process, ms.into()).await;
    }
    check_policy(process, &parsed.script)?;
    let commands = || parsed.script.commands();
    commands().try_for_each(|command| check_stopped(process.host.gateway.borrow().world(), command))?;
    let receipt = Receipt::new(process.host.gateway.borrow().world(), &parsed.script);
    let result = process.host.gateway.borrow_mut().execute(&line);
    if let Err(ExecuteError::Refused(refusal)) = result {
        process.note(&format!("{name}: {}", process.host.gateway.borrow().world().names().resolve(refused(refusal))));
    }
    result.map_err(|_| Failure::Exit(1))?;
    if let Some(receipt) = receipt {
        return receipt.report(process).await;
    }
    let host = &process.host;
    if process.terminal.mode == SessionMode::Live {
        commands().for_each(|command| report_progress(process, command));
        return Ok(());
    }
    let deadline = host.after(BROKER_WAIT_MS_MAX);
    while host.now() < deadline && commands().any(|command| is_pending(host.gateway.borrow().world(), command)) {
        host.sleep(50).await;
    }
    Ok(())
}

pub(super) fn check_policy(process: &Process, lines: &Script) -> Outcome {
    let (policy, gateway) = (process.host.policy.borrow(), process.host.gateway.borrow());
    let reason = lines.commands().find_map(|command| policy.as_ref()?(gateway.world(), command));
    reason.map_or(Ok(()), |reason| Err(Failure::Lab(reason.to_owned())))
}

/// Whether a broker is still stopping or starting.
fn is_pending(world: &World, command: &Command) -> bool {
    let running = |id| world.brokers.get(id).filter(|broker| broker.process == world::Process::Up);
    match command {
        Command::Stop { broker } => running(broker).is_some(),
        Command::Start { at: Endpoint::Broker(id) } => {
            running(id).is_some_and(|it| !it.duties.caught_up || it.image.brokers.get(id).is_none_or(|own| own.fenced))
        }
        _ => false,
    }
}

fn check_stopped(world: &World, command: &Command) -> Outcome {
    let Command::Start { at: Endpoint::Broker(id) } = command else { return Ok(()) };
    if world.brokers.get(id).is_some_and(|it| it.process == world::Process::Up && it.duties.stopping) {
        return Err(Failure::Lab(format!("Broker {id} is still shutting down. Wait a few seconds, and try again.")));
    }
    Ok(())
}

fn report_progress(process: &Process, command: &Command) {
    let is_pending = is_pending(process.host.gateway.borrow().world(), command);
    match command {
        Command::Stop { broker } if is_pending => {
            outln!(process, "Broker {broker} is shutting down. It hands over its partitions first.");
        }
        Command::Stop { broker } => outln!(process, "Broker {broker} has stopped."),
        Command::Start { at: Endpoint::Broker(id) } => {
            outln!(process, "Broker {id} is starting. Its replicas rejoin the ISR once they have caught up.");
        }
        _ => {}
    }
}
