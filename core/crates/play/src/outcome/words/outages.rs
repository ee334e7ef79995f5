//! What doesn't work or soon may not, and why.

use super::Writer;
use crate::ids::Endpoint;
use crate::narration::sentence_case;
use crate::narration::waits::{NO_SPARE_CONTROLLER, NO_SPARE_COPY, Wording, process_state, wait_clause};
use crate::outcome::{Outage, Service};
use crate::waits::{Blocker, Risk, Wait};
use crate::words::endpoint_name;
use crate::world::Process;

impl Writer<'_> {
    pub(super) fn outage(&self, Outage { service, partitions, wait }: &Outage, still: &str) -> String {
        let what = match (service, wait) {
            (
                _,
                Wait::Blocked(Blocker::NotRunning(client @ (Endpoint::Producer(_) | Endpoint::Consumer(_)), process)),
            ) => {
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
                    process_state(*process)
                ));
            }
            (Service::Partition, _) => {
                format!("Records{still} can't be written or read{}", self.place("in", partitions))
            }
            (Service::Committing, Wait::BelowMinInSync { .. }) => self.choose(
                format!("Writes{} with acks=all are{still} refused", self.place("to", partitions)),
                format!("Writes{} that wait for copies are{still} refused", self.place("to", partitions)),
            ),
            (Service::Committing, _) => {
                format!("New records{}{still} can't become readable", self.place("in", partitions))
            }
            (Service::Electing, _) => format!("A failed leader{still} can't be replaced"),
            (Service::Writing(id), Wait::DeposedLeader(_)) => {
                format!("Producer {id}{still} writes to the wrong broker")
            }
            (Service::Writing(id), _) => {
                format!("Producer {id}{still} can't get a write{} confirmed", self.place("to", partitions))
            }
            (Service::Reading(id), _) => {
                format!("Consumer {id}{still} can't get new records{}", self.place("from", partitions))
            }
            (Service::Coordinating(Endpoint::Producer(id)), _) => {
                format!("Producer {id}{still} can't commit a transaction")
            }
            (Service::Coordinating(client), _) => {
                sentence_case(format!("{}{still} can't save its position or change partitions", endpoint_name(*client)))
            }
        };
        format!("{what}: {}.", self.clause(wait))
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
            Service::Coordinating(client) => sentence_case(format!("{} can commit again.", endpoint_name(*client))),
        }
    }

    pub(super) fn risk(&self, risk: &Risk) -> String {
        match risk {
            Risk::NoSpareCopy { partitions, in_sync } => {
                let result = match in_sync {
                    1 => "only one broker is in sync".to_owned(),
                    _ => format!("writes need {in_sync} brokers in sync, so one more failure stops them"),
                };
                format!("{NO_SPARE_COPY}{}: {result}.", self.place("of", partitions))
            }
            Risk::IsolatedLeader(id) => self.choose(
                format!("Broker {id} can't reach the controller, so it can't drop a follower that fails."),
                format!("Broker {id} is out of touch with the cluster, so it can't drop a follower that fails."),
            ),
            Risk::NoSpareController => self.choose(
                format!("{NO_SPARE_CONTROLLER}: after one more failure, no leader could be replaced."),
                "After one more failure, no leader could be replaced.",
            ),
        }
    }

    pub(super) fn clause(&self, wait: &Wait) -> String {
        self.choose(wait_clause(wait, Wording::Exact), wait_clause(wait, Wording::Plain))
    }
}
