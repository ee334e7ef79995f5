//! Applies the events of producers.

use crate::command::{Acks, ProducerSettings};
use crate::event::ProducerEvent;
use crate::ids::{Offset, PartitionId, ProducerIdAndEpoch, ProducerIndex, RecordId, Tick};
use crate::state::{Application, Asking, ErrorCode, PendingSend, Producer, RecordAccumulator, Transacting};
use crate::world::{Premise, World};
use litemap::LiteMap;
use std::sync::Arc;

impl World {
    pub(super) fn apply_producer_event(
        &mut self,
        partition: PartitionId,
        producer: ProducerIndex,
        event: &ProducerEvent,
    ) {
        let now = self.tick;
        match event {
            ProducerEvent::ProducerAdded { settings } => self.add_producer(producer, *settings),
            ProducerEvent::ProducerEnded { .. } => {
                self.at_producer(producer, Producer::crash);
                self.at_client(partition, producer.into(), |known| known.asks = Asking::Idle);
            }
            ProducerEvent::ProducerIdAssigned { identity } => {
                if identity.id >= self.next_producer_id
                    && let Some(issuer) = self.producer_id_issuer()
                {
                    self.claim_producer_id(issuer, identity.id);
                }
                self.at_producer(producer, |it| it.had = *identity);
                self.at_accumulator(producer, |it| it.set_identity(partition, *identity));
            }
            ProducerEvent::ProducerTurned { transacting, .. } => {
                self.at_producer(producer, |it| it.set_transacting(transacting, now));
            }
            ProducerEvent::RecordAccumulated { record, .. } => self.accumulate(partition, producer, record),
            ProducerEvent::StuckTo { sticky } => {
                self.at_producer(producer, |it| _ = it.sticky.insert(partition.topic, *sticky));
            }
            ProducerEvent::FlushAsked => self.at_accumulator(producer, RecordAccumulator::begin_flush),
            ProducerEvent::Acknowledged { records, base } => {
                if let Some(ledger) = self.record_ledger(partition) {
                    for (offset, record) in (base.0..).zip(records) {
                        ledger.acknowledged.insert_mut(*record, Offset(offset));
                    }
                }
                self.at_accumulator(producer, |it| it.complete(partition, records));
                self.at_producer(producer, |it| it.failed = None);
            }
            ProducerEvent::SentWithoutAnswer { records } => {
                self.at_accumulator(producer, |it| it.complete(partition, records));
            }
            ProducerEvent::SendFailed { records, error } => {
                self.at_producer(producer, |it| it.fail(partition, records, *error));
            }
            ProducerEvent::SendWillBeRetried { again, .. } => {
                self.at_accumulator(producer, |it| it.reenqueue(partition, again));
            }
            ProducerEvent::External(event) => self.apply_to_connection(producer, event),
            ProducerEvent::Database(name, event) => self.apply_to_database(producer, *name, event),
            _ => {
                self.at_producer(producer, |it| it.apply(partition, event, now));
                if *event == ProducerEvent::Closed {
                    self.at_client(partition, producer.into(), |known| known.asks = Asking::Idle);
                }
            }
        }
    }

    pub(in crate::world) fn at_producer(&mut self, id: ProducerIndex, change: impl FnOnce(&mut Producer)) {
        if let Some(producer) = self.producers.get_mut(&id) {
            change(producer);
        }
    }

    pub(super) fn at_accumulator(&mut self, id: ProducerIndex, change: impl FnOnce(&mut RecordAccumulator)) {
        self.at_producer(id, |producer| change(Arc::make_mut(&mut producer.accumulator)));
    }

    fn add_producer(&mut self, id: ProducerIndex, settings: ProducerSettings) {
        if settings.acks != Acks::All {
            self.give_up_premise(Premise::AcksAll);
        }
        let accumulator = Arc::new(RecordAccumulator::new(settings));
        let producer = match self.producers.remove(&id) {
            Some(crashed) => Producer { settings, accumulator, ..crashed },
            None => Producer {
                id,
                settings,
                given: 0,
                sticky: LiteMap::new(),
                ended: false,
                failed: None,
                given_up: 0,
                had: ProducerIdAndEpoch::NONE,
                transacting: None,
                accumulator,
                application: Arc::default(),
                database_role: None,
            },
        };
        self.producers.insert(id, producer);
        self.start_producer(id);
    }

    pub(super) fn start_producer(&mut self, id: ProducerIndex) {
        self.at_producer(id, |producer| {
            producer.ended = false;
            producer.application_mut().close_called = false;
        });
        self.bootstrap_metadata(id);
    }

    fn accumulate(&mut self, partition: PartitionId, id: ProducerIndex, record: &PendingSend) {
        let metadata = self.client_metadata.entry(id.into()).or_default();
        let mut leader = metadata.leader(partition);
        leader.stale |= leader.leader.is_none();
        metadata.set_leader(partition, leader);
        let now = self.tick;
        metadata.mark_used(partition.topic, now);
        self.at_accumulator(id, |accumulator| accumulator.append(partition, leader, record, now));
        self.at_producer(id, |producer| {
            producer.finish_send();
            producer.failed = None;
        });
    }
}

impl Producer {
    fn application_mut(&mut self) -> &mut Application {
        Arc::make_mut(&mut self.application)
    }

    fn apply(&mut self, partition: PartitionId, event: &ProducerEvent, now: Tick) {
        match event {
            ProducerEvent::CallQueued(call) => self.application_mut().calls.enqueue_mut(call.clone()),
            ProducerEvent::CallDequeued => self.application_mut().pop_call(),
            ProducerEvent::SendBlocked(blocked) => {
                self.given = blocked.record.count;
                self.application_mut().blocked = Some(*blocked);
            }
            ProducerEvent::CallTimedOut { .. } => self.application_mut().call_deadline = None,
            ProducerEvent::TrafficSet(traffic) => self.application_mut().traffic.clone_from(traffic),
            ProducerEvent::Closing => self.application_mut().close(),
            ProducerEvent::Closed => {
                self.crash();
                self.application_mut().close();
            }
            ProducerEvent::TrafficDue => self.application_mut().queue_traffic(now),
            ProducerEvent::BatchSplit(parts) => Arc::make_mut(&mut self.accumulator).reenqueue_split(partition, parts),
            ProducerEvent::ProducerIdUnavailable
            | ProducerEvent::RejectedSilently { .. }
            | ProducerEvent::External(_)
            | ProducerEvent::Database(..) => {}
            _ => {}
        }
    }

    /// Everything in memory is lost. The traffic resumes after a restart.
    fn crash(&mut self) {
        (self.ended, self.failed, self.transacting) = (true, None, None);
        self.sticky.clear();
        self.relay_mut().into_iter().for_each(|relay| relay.batch = None);
        self.accumulator = Arc::new(RecordAccumulator::new(self.settings));
        self.application = Arc::new(Application { traffic: self.traffic().cloned(), ..Application::default() });
    }

    pub(super) fn finish_send(&mut self) {
        self.given = self.current_record().count;
        if !self.application.calls.is_empty() {
            self.application_mut().finish_send();
        }
    }

    fn fail(&mut self, partition: PartitionId, records: &[RecordId], error: ErrorCode) {
        if records == [self.current_record()] {
            self.finish_send();
        } else {
            Arc::make_mut(&mut self.accumulator).fail(partition, records, error);
        }
        self.failed = Some(error);
        self.given_up += records.len();
    }

    fn set_transacting(&mut self, transacting: &Arc<Transacting>, now: Tick) {
        let call = transacting.blocking_call();
        if call != self.transacting.as_ref().and_then(|old| old.blocking_call()) {
            self.application_mut().call_deadline = call.map(|_| now.plus_ms(self.settings.max_block_ms));
        }
        self.transacting = Some(Arc::clone(transacting));
    }
}
