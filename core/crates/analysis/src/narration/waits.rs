//! What a client is waiting for, and what is at risk, in words.

use kafka_lab_sim::features::FaultAction;

use super::{count, duration, endpoint_name};
use crate::ids::{BrokerId, Endpoint};
use crate::waits::{Blocker, Elections, Wait};
use crate::world::Process;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wording {
    Exact,
    /// For a learner who hasn't met controllers or the ISR.
    Plain,
}

impl Wording {
    fn choose(self, exact: String, plain: impl Into<String>) -> String {
        if self == Wording::Exact { exact } else { plain.into() }
    }
}

pub const NO_SPARE_CONTROLLER: &str = "No spare controller is left";
pub const NO_SPARE_COPY: &str = "No spare copy is left";

pub fn process_state(process: Process) -> &'static str {
    if process == Process::Frozen { "frozen" } else { "down" }
}

/// It calls the client "it".
pub fn wait_clause(wait: &Wait, wording: Wording) -> String {
    match wait {
        Wait::Blocked(blocker) => blocker_clause(blocker, wording),
        Wait::CutOff(_) => "it can't reach any broker".to_owned(),
        Wait::NoReplicaRunning(replicas) => match replicas[..] {
            [(only, process)] => format!("broker {only} has the only copy, and is {}", process_state(process)),
            _ => "none of the brokers with a copy is running".to_owned(),
        },
        Wait::NoEligibleReplica { running, awaited, looks_complete } => {
            let why = match looks_complete {
                true => "as Kafka can't know that nothing is missing there",
                false => "having fallen out of sync",
            };
            format!("{} may not lead, {why}. Kafka waits for {}", broker_list(running), broker_list(awaited))
        }
        Wait::NotAppointed(id) => format!("broker {id} hasn't been told to lead"),
        Wait::LeaderNotReplaced { leader, process, elections } => {
            let outlook = outlook(*elections, "replace", wording);
            format!("the leader, broker {leader}, is {}{outlook}", process_state(*process))
        }
        Wait::DeposedLeader(id) => {
            format!("broker {id} has been replaced as the leader, and neither of them has heard")
        }
        Wait::BelowMinInSync { in_sync, min_in_sync } => wording.choose(
            format!("the ISR has {}, and min.insync.replicas={min_in_sync}", count(*in_sync, "broker")),
            format!("this topic needs {min_in_sync} brokers in sync (min.insync.replicas), and has {in_sync}"),
        ),
        Wait::Follower { follower, blocker, elections } => {
            let trouble = match *blocker {
                Blocker::NotRunning(_, process) => format!("which is {}", process_state(process)),
                Blocker::SlowDisk { ms, .. } => format!("whose disk takes {} for a write", duration(ms.into())),
                Blocker::SlowLink { ms, .. } => format!("whose link takes {}", duration(ms.into())),
                _ => "which can't fetch from it".to_owned(),
            };
            let outlook = if wait.is_delay() { String::new() } else { outlook(*elections, "drop", wording) };
            format!("the leader waits for broker {follower}, {trouble}{outlook}")
        }
        Wait::NoMajority { running, voters } => {
            let exact = match (*running, *voters) {
                (_, 1) => "the only controller isn't running".to_owned(),
                _ if 2 * running > *voters => "no majority of the controllers can reach each other".to_owned(),
                _ => format!("with {running} of {voters} running, the controllers have no majority"),
            };
            wording.choose(exact, "the server that appoints leaders is out of action")
        }
        Wait::OpenTransaction(Some(id)) => format!("it waits for producer {id}'s open transaction"),
        Wait::OpenTransaction(None) => "it waits for an open transaction".to_owned(),
        Wait::NoPosition => "its position isn't in the log, and auto.offset.reset=none".to_owned(),
        Wait::Paused => "it has paused the partition".into(),
        Wait::Retrying { offset, failed_attempts } => {
            format!("its handler is retrying offset {offset}, after {}", count(*failed_attempts, "failure"))
        }
        Wait::Coordinator(partition, wait) => match **wait {
            Wait::NoReplicaRunning(ref replicas) if let [(only, process)] = replicas[..] => {
                format!("broker {only} does that job, and is {}", process_state(process))
            }
            Wait::Blocked(_) => wait_clause(wait, wording),
            _ => format!("in {partition}, {}", wait_clause(wait, wording)),
        },
    }
}

fn blocker_clause(blocker: &Blocker, wording: Wording) -> String {
    match blocker {
        Blocker::NotRunning(node, process) => format!("{} is {}", endpoint_name(*node), process_state(*process)),
        Blocker::LinkDown { link, is_cut } => {
            let fate = if *is_cut { "dropped" } else { "held up" };
            let exact = format!("messages from {} to {} are {fate}", endpoint_name(link.from), endpoint_name(link.to));
            match (link.from, link.to) {
                (Endpoint::Controller(_), other) | (other, Endpoint::Controller(_)) => wording.choose(
                    exact,
                    format!("{} is out of touch with the server that appoints leaders", endpoint_name(other)),
                ),
                _ => exact,
            }
        }
        Blocker::Listener { broker, address } => {
            format!("it can't connect to {address}, which broker {broker} advertises")
        }
        Blocker::Rule(rule) => match rule.action {
            FaultAction::Hold => format!("fault rule {} is holding its request", rule.name),
            FaultAction::Delay { .. } => format!("fault rule {} is delaying its request", rule.name),
            _ => format!("fault rule {} fails its requests", rule.name),
        },
        Blocker::SlowLink { link, ms } => {
            let (from, to) = (endpoint_name(link.from), endpoint_name(link.to));
            format!("messages from {from} to {to} take {}", duration((*ms).into()))
        }
        Blocker::SlowDisk { broker, ms } => {
            format!("broker {broker}'s disk takes {} for a write", duration((*ms).into()))
        }
    }
}

fn outlook(elections: Elections, verb: &str, wording: Wording) -> String {
    let exact = match elections {
        Elections::Work => return String::new(),
        Elections::NoMajority => format!(". Without a majority of the controllers, nobody can {verb} it"),
        Elections::NotModelled => format!(". This small cluster has no controller to {verb} it"),
    };
    wording.choose(exact, format!(". Nothing in this cluster can {verb} it now"))
}

/// "broker 2", or "brokers 2 and 3".
pub fn broker_list(ids: &[BrokerId]) -> String {
    let names: Vec<_> = ids.iter().map(ToString::to_string).collect();
    match &names[..] {
        [] => "no broker".to_owned(),
        [only] => format!("broker {only}"),
        [rest @ .., last] => format!("brokers {} and {last}", rest.join(", ")),
    }
}
