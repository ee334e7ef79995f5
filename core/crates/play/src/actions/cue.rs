//! The action with which a story goes on, read from its script.

use std::ops::Range;

use super::{Action, Target};
use crate::command::{Command, Link, TransactionStep};
use crate::ids::Endpoint;
use crate::timeline::Run;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cue {
    /// `None` if it is done to the cluster as a whole, or to something that doesn't exist yet.
    pub target: Option<Target>,
    /// It names its target, so it can stand alone.
    pub label: String,
    command: Command,
}

impl Cue {
    /// The first thing that a person does between two moments. A fault or a repair goes before everyday work.
    #[must_use]
    pub fn between(run: &Run, moments: Range<usize>) -> Option<Self> {
        let lines = run.executed().iter().filter(|line| moments.contains(&line.from));
        let commands: Vec<_> = lines.map(|line| line.line.command.unscoped()).collect();
        let mut cue = [fault, delay, work].into_iter().find_map(|describe| {
            commands.iter().find_map(|command| {
                describe(command).map(|(target, label)| Cue { target, label, command: (*command).clone() })
            })
        })?;
        if let Command::Send { producer: sender, .. } | Command::SendMany { producer: sender, .. } = cue.command {
            let count: u32 = commands
                .iter()
                .map(|command| match **command {
                    Command::Send { producer, .. } if producer == sender => 1,
                    Command::SendMany { producer, count, .. } if producer == sender => count,
                    _ => 0,
                })
                .sum();
            if count > 1 {
                cue.label = format!("Send {count} records");
            }
        }
        // The same fault, done to several machines in a row.
        let is_alike = |command: &&&Command| command.word() == cue.command.word();
        let others = commands.iter().skip_while(|command| !is_alike(command)).take_while(is_alike).skip(1);
        let others: Vec<_> = others.filter_map(|command| fault(command)?.0?.node()).collect();
        for (index, node) in others.iter().enumerate() {
            cue.label += &format!("{} {node}", if index + 1 == others.len() { " and" } else { "," });
        }
        if !others.is_empty() {
            cue.label = cue.label.replace("broker ", "brokers ");
        }
        let mut later = commands.iter().skip_while(|command| !is_alike(command));
        if fault(&cue.command).is_some() && later.any(|command| matches!(command, Command::Send { .. })) {
            cue.label += ", then send";
        }
        run.end().names().resolve_in(&mut cue.label);
        Some(cue)
    }

    /// A consumer that has yet to start has no box for the button.
    #[must_use]
    pub fn starts_consumer(&self) -> bool {
        matches!(self.command, Command::Consumer { .. })
    }

    /// Whether this action is the story's own, and so no experiment.
    #[must_use]
    pub fn is(&self, action: &Action) -> bool {
        action.command() == Some(&self.command)
    }
}

type Description = Option<(Option<Target>, String)>;

fn short_name(node: Endpoint) -> String {
    if let Endpoint::Broker(id) = node { format!("broker {id}") } else { node.to_string() }
}

fn fault(command: &Command) -> Description {
    let on = |verb, node: Endpoint| Some((Some(node.into()), format!("{verb} {}", short_name(node))));
    let on_wire = |verb, link: Link| {
        if let (Endpoint::Broker(id), Endpoint::Controller(_)) = (link.from, link.to) {
            return Some((Some(Target::Uplink(id)), format!("{verb} broker {id}'s link")));
        }
        let link = link.min(link.back());
        Some((Some(Target::Link(link)), format!("{verb} link {}\u{2013}{}", link.from, link.to)))
    };
    match *command {
        Command::Crash { at, .. } => on("Crash", at),
        Command::Restart { consumer } => on("Restart", consumer.into()),
        Command::Stop { broker } => on("Stop", broker.into()),
        Command::Close { consumer } => on("Stop", consumer.into()),
        Command::Start { at } => on("Start", at),
        Command::Freeze { at } => on("Freeze", at),
        Command::Thaw { at } => on("Unfreeze", at),
        Command::Cut { link, .. } => on_wire("Cut", link),
        Command::Heal { link, .. } => on_wire("Restore", link),
        Command::Release { link: Link { from: from @ Endpoint::Producer(_), .. } } => {
            on("Deliver the request of", from)
        }
        _ => None,
    }
}

fn delay(command: &Command) -> Description {
    let Command::Hold { link: Link { from: from @ Endpoint::Producer(_), .. } } = *command else { return None };
    Some((Some(from.into()), format!("Delay {from}'s request")))
}

fn work(command: &Command) -> Description {
    let by = |node: Endpoint, label: String| Some((Some(node.into()), label));
    let lets = |node: Endpoint, verb: &str| by(node, format!("Let {} {verb}", short_name(node)));
    let anywhere = |label: &str| Some((None, label.to_owned()));
    match *command {
        Command::Send { producer, key: Some(ref key), ref value } if key.len() <= 12 => match value {
            Some(value) if value.len() <= 8 => by(producer.into(), format!("Send {key} {value}")),
            Some(_) => by(producer.into(), format!("Send {key}")),
            None => by(producer.into(), format!("Send {key} null")),
        },
        Command::Send { producer, .. } | Command::SendMany { producer, .. } => {
            by(producer.into(), "Send a record".into())
        }
        Command::Traffic { producer, rate, .. } if rate.thousandths > 0 => lets(producer.into(), "send"),
        Command::Work { consumer, ms: 1_000.. } => by(consumer.into(), format!("Give {consumer} a slow order")),
        Command::Flush { producer } => lets(producer.into(), "flush"),
        Command::Transaction { producer, step: TransactionStep::Commit } => lets(producer.into(), "commit"),
        Command::Transaction { producer, step: TransactionStep::Abort } => lets(producer.into(), "abort"),
        Command::Fetch { broker } => lets(broker.into(), "fetch"),
        Command::Poll { consumer } => lets(consumer.into(), "poll"),
        Command::Commit { consumer } => lets(consumer.into(), "commit"),
        Command::Deploy { consumer, program } => lets(consumer.into(), &format!("run {}", program.word())),
        Command::Seek { consumer, offset } => by(consumer.into(), format!("Move {consumer} to offset {offset}")),
        Command::Consumer { id, .. } => by(id.into(), format!("Start {id}")),
        Command::Producer { id, .. } => by(id.into(), format!("Start {id}")),
        Command::AddBroker { .. } => anywhere("Add a broker"),
        Command::Topic { partitions, .. } if partitions > 1 => anywhere(&format!("Make it {partitions} partitions")),
        Command::Reassign { .. } => anywhere("Reassign the replicas"),
        Command::Config(_) => anywhere("Change the setting"),
        Command::Storage(_) | Command::TruncationRule(_) => anywhere("Switch the rule"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Script;

    fn label(lines: &str) -> Option<String> {
        let script = format!("version 1\ncluster brokers=3\nproducer shop\nmark here\n{}", lines.replace("; ", "\n"));
        let run = Run::play(&Script::parse(&script).script);
        Cue::between(&run, run.moment_of_mark("here")?..run.len()).map(|cue| cue.label)
    }

    #[test]
    fn a_cue_names_what_a_person_does() {
        assert_eq!(label("hold 2-1; send shop key=ada value=+5").unwrap(), "Send ada +5");
        assert_eq!(label("send shop; wait 5; send shop count=2").unwrap(), "Send 3 records");
        assert_eq!(label("send shop; freeze 2; freeze 3; wait 5; freeze 1").unwrap(), "Freeze brokers 2 and 3");
        assert_eq!(label("crash 2; wait 5; send shop").unwrap(), "Crash broker 2, then send");
        assert_eq!(label("crash shop").unwrap(), "Crash shop");
        assert_eq!(label("wait 100; checkpoint 1"), None);
    }
}
