//! What doesn't work, and what stands in its way.

use super::{Writer, brokers};
use crate::ids::Endpoint;
use crate::narration::{count, sentence_case};
use crate::outcome::outages::{Elections, Obstacle, Outage, Service};
use crate::words::endpoint_name;
use crate::world::Process;

fn state(process: Process) -> &'static str {
    if process == Process::Frozen { "frozen" } else { "down" }
}

impl Writer<'_> {
    pub(super) fn outage(&self, Outage { service, partitions, obstacle }: &Outage, still: &str) -> String {
        let what = match (service, obstacle) {
            (_, Obstacle::NotRunning(client @ (Endpoint::Producer(_) | Endpoint::Consumer(_)), process)) => {
                if let (Endpoint::Consumer(id), Process::Down { .. }) = (client, process)
                    && self
                        .run
                        .end()
                        .consumers
                        .get(id)
                        .and_then(|it| it.handler())
                        .is_some_and(|it| it.settings.operator.has_changelog())
                {
                    return format!(
                        "Consumer {id} is down. Its totals in memory are gone, so it will need its changelog."
                    );
                }
                let verb = if matches!(client, Endpoint::Producer(_)) { "sends" } else { "reads" };
                return sentence_case(format!(
                    "{} is {}, and {verb} nothing.",
                    endpoint_name(*client),
                    state(*process)
                ));
            }
            (Service::Partition, _) => {
                format!("Records{still} can't be written or read{}", self.place("in", partitions))
            }
            (Service::Committing, Obstacle::BelowMinInSync { .. }) => self.choose(
                format!("Writes{} with acks=all are{still} refused", self.place("to", partitions)),
                format!("Writes{} that wait for copies are{still} refused", self.place("to", partitions)),
            ),
            (Service::Committing, _) => {
                format!("New records{}{still} can't become readable", self.place("in", partitions))
            }
            (Service::Electing, _) => format!("A failed leader{still} can't be replaced"),
            (Service::Writing(id), Obstacle::DeposedLeader(_)) => {
                format!("Producer {id}{still} writes to the wrong broker")
            }
            (Service::Writing(id), _) => {
                format!("Producer {id}{still} can't get a write{} confirmed", self.place("to", partitions))
            }
            (Service::Reading(id), _) => {
                format!("Consumer {id}{still} can't get new records{}", self.place("from", partitions))
            }
        };
        format!("{what}: {}.", self.obstacle(obstacle))
    }

    pub(super) fn recovery(&self, outage @ Outage { service, partitions, .. }: &Outage) -> String {
        match service {
            Service::Partition => format!("Records can be written and read again{}.", self.place("in", partitions)),
            Service::Committing => format!("New records{} become readable again.", self.place("in", partitions)),
            Service::Electing => "Leaders can be elected again.".to_owned(),
            Service::Writing(id) if outage.is_stopped_client() => format!("Producer {id} is running again."),
            Service::Reading(id) if outage.is_stopped_client() => format!("Consumer {id} is running again."),
            Service::Writing(id) => format!("Producer {id} gets through to the leader again."),
            Service::Reading(id) => format!("Consumer {id} can read on."),
        }
    }

    /// A clause.
    pub(super) fn obstacle(&self, obstacle: &Obstacle) -> String {
        match obstacle {
            Obstacle::CutOff => "it can't reach any broker".to_owned(),
            Obstacle::NotRunning(node, process) => format!("{} is {}", endpoint_name(*node), state(*process)),
            Obstacle::LinkDown { link, is_cut } => {
                let fate = if *is_cut { "dropped" } else { "held up" };
                let exact =
                    format!("messages from {} to {} are {fate}", endpoint_name(link.from), endpoint_name(link.to));
                self.choose(exact, "the broker is cut off from the rest of the cluster")
            }
            Obstacle::NoReplicaRunning(replicas) => match replicas[..] {
                [(only, process)] => format!("broker {only} has the only copy, and is {}", state(process)),
                _ => "none of the brokers with a copy is running".to_owned(),
            },
            Obstacle::NoEligibleReplica { running, awaited, looks_complete } => format!(
                "{} may not lead, {}. Kafka waits for {}",
                brokers(running),
                if *looks_complete {
                    "as Kafka can't know that nothing is missing there"
                } else {
                    "having missed the latest records"
                },
                brokers(awaited)
            ),
            Obstacle::NotAppointed(id) => format!("broker {id} hasn't been told to lead"),
            Obstacle::LeaderNotReplaced { leader, process, elections } => {
                format!("the leader, broker {leader}, is {}{}", state(*process), self.lasts(*elections, "replace"))
            }
            Obstacle::DeposedLeader(id) => {
                format!("broker {id} has been replaced as the leader, and neither of them has heard")
            }
            Obstacle::BelowMinInSync { in_sync, min_in_sync } => self.choose(
                format!("the ISR has {}, and min.insync.replicas={min_in_sync}", count(*in_sync, "broker")),
                format!("this topic needs {min_in_sync} brokers in sync (min.insync.replicas), and has {in_sync}"),
            ),
            Obstacle::AwaitedFollower { follower, fault, elections } => {
                let fault = if let Obstacle::NotRunning(_, process) = **fault {
                    format!("is {}", state(process))
                } else {
                    "can't fetch from it".into()
                };
                format!("the leader waits for broker {follower}, which {fault}{}", self.lasts(*elections, "drop"))
            }
            Obstacle::NoMajority { running, voters } => {
                let exact = match (*running, *voters) {
                    (_, 1) => "the only controller isn't running".to_owned(),
                    _ if 2 * running > *voters => "no majority of the controllers can reach each other".to_owned(),
                    _ => format!("with {running} of {voters} running, the controllers have no majority"),
                };
                self.choose(exact, "the server that appoints leaders is out of action")
            }
            Obstacle::OpenTransaction(Some(id)) => format!("it waits for producer {id}'s open transaction"),
            Obstacle::OpenTransaction(None) => "it waits for an open transaction".to_owned(),
            Obstacle::NoPosition => "its position isn't in the log, and auto.offset.reset=none".to_owned(),
        }
    }

    fn lasts(&self, elections: Elections, verb: &str) -> String {
        let exact = match elections {
            Elections::Work => return String::new(),
            Elections::NoMajority => format!(". Without a majority of the controllers, nobody can {verb} it"),
            Elections::NotModelled => format!(". This small cluster has no controller to {verb} it"),
        };
        self.choose(exact, format!(". Nothing in this cluster can {verb} it now"))
    }
}
