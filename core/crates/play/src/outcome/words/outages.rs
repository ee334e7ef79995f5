//! What doesn't work or soon may not, and why.

use super::Writer;
use crate::ids::{BrokerId, Endpoint, PartitionId, ProducerIndex};
use crate::narration::sentence_case;
use crate::narration::waits::{NO_SPARE_CONTROLLER, NO_SPARE_COPY, Wording, process_state, wait_clause};
use crate::outcome::{Outage, Service};
use crate::queries::{Health, metadata};
use crate::waits::{Blocker, Risk, Wait};
use crate::words::endpoint_name;
use crate::world::Process;

impl Writer<'_> {
    pub(super) fn outage(&self, Outage { service, partitions, wait }: &Outage, still: &str) -> String {
        let what = match (service, wait) {
            (
                _,
                Wait::Blocked(Blocker::NotRunning(client @ (Endpoint::Producer(_) | Endpoint::Consumer(_)), process)),
            ) => return self.stopped_client(*client, *process),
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
            (Service::Writing(id), _) if let Some(call) = self.blocking_call(*id) => {
                format!("Producer {id} is{still} waiting in {call}")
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

    /// A handler's consumer and producer are one program, which gets one sentence.
    fn stopped_client(&self, client: Endpoint, process: Process) -> String {
        let (world, state) = (self.run.end(), process_state(process));
        let id = match client {
            Endpoint::Consumer(id) => id,
            Endpoint::Producer(id)
                if world.handler_with(id).is_some_and(|reader| world.process(reader.into()) != Process::Up) =>
            {
                return format!("Producer {id} is {state}, and neither reads nor sends.");
            }
            _ => return sentence_case(format!("{} is {state}, and sends nothing.", endpoint_name(client))),
        };
        match world.consumers.get(&id).and_then(|consumer| consumer.handler()).map(|handler| &handler.settings) {
            Some(handler) if handler.operator.has_changelog() && process != Process::Frozen => {
                format!("Consumer {id} is down. Its totals in memory are gone, so it will need its changelog.")
            }
            Some(handler)
                if !handler.operator.has_changelog()
                    && let Some(writer) =
                        handler.producer.filter(|writer| Health::of(world, (*writer).into()) != Health::Up) =>
            {
                self.stopped_client(writer.into(), process)
            }
            _ => format!("Consumer {id} is {state}, and reads nothing."),
        }
    }

    /// The call that a producer's program is stuck in, if it has no record to deliver.
    fn blocking_call(&self, id: ProducerIndex) -> Option<&'static str> {
        let world = self.run.end();
        let has_records = world.producer_views(id).any(|queue| queue.incomplete_since().is_some());
        world.blocking_call(world.handler_with(id)?).filter(|_| !has_records)
    }

    pub(super) fn recovery(&self, outage @ Outage { service, partitions, .. }: &Outage) -> String {
        match service {
            Service::Partition => format!("Kafka takes writes and serves reads again{}.", self.place("in", partitions)),
            Service::Committing => format!("New records{} can become readable again.", self.place("in", partitions)),
            Service::Electing => "Leaders can be elected again.".to_owned(),
            Service::Writing(id) if outage.is_stopped_client() => format!("Producer {id} is running again."),
            Service::Reading(id) if outage.is_stopped_client() => format!("Consumer {id} is running again."),
            Service::Writing(id) => format!("Producer {id} can reach the leader again."),
            Service::Reading(id) => format!("Consumer {id} can reach its broker again."),
            Service::Coordinating(client) => sentence_case(format!("{} can commit again.", endpoint_name(*client))),
        }
    }

    pub(super) fn risk(&self, risk: &Risk) -> String {
        match risk {
            Risk::NoSpareCopy { partitions, in_sync } => {
                let result = match in_sync {
                    1 if partitions.iter().all(|id| self.in_sync(*id) == 1) => "only one broker is in sync".to_owned(),
                    1 => "no follower in sync can fetch from the leader".to_owned(),
                    _ => format!("writes need {in_sync} brokers in sync, so one more failure stops them"),
                };
                format!("{NO_SPARE_COPY}{}: {result}.", self.place("of", partitions))
            }
            Risk::IsolatedLeader(id) if !self.has_followers(*id) => self.choose(
                format!("Broker {id} can't reach the controller."),
                format!("Broker {id} can't reach the server that appoints leaders."),
            ),
            Risk::IsolatedLeader(id) => self.choose(
                format!("Broker {id} can't reach the controller, so it can't drop a follower that fails."),
                format!("Broker {id} can't reach the server that appoints leaders, so it can't drop a follower."),
            ),
            Risk::NoSpareController => self.choose(
                format!("{NO_SPARE_CONTROLLER}: after one more failure, no leader could be replaced."),
                "After one more failure, no leader could be replaced.",
            ),
        }
    }

    fn in_sync(&self, partition: PartitionId) -> usize {
        metadata(self.run.end().partition(partition)).map_or(0, |known| known.partition.isr.len())
    }

    fn has_followers(&self, leader: BrokerId) -> bool {
        let mut led = self.run.end().partition_views().filter_map(|view| view.leading(leader));
        led.any(|(_, leading)| leading.isr.committed.len() > 1)
    }

    pub(super) fn clause(&self, wait: &Wait) -> String {
        self.choose(wait_clause(wait, Wording::Exact), wait_clause(wait, Wording::Plain))
    }
}
