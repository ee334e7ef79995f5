//! The calls that an application makes, in order (Kafka: `KafkaProducer`).

use crate::application::ApplicationRefusal;
use crate::command::{Command, Keys, ProducerSettings, Rate, RecordTemplate, Values};
use crate::event::{EventKind, ProcessEvent, ProducerEvent, Refusal};
use crate::ids::{ProducerIndex, Tick, TopicName};
use crate::state::{BlockedOn, Call, Destination, SendCall, Traffic};
use crate::transactions::ProducerStep;
use crate::world::{Acting, ErrorCode, Producer, TIMESTAMP_AFTER_MAX_MS, World};
use std::sync::Arc;

impl World {
    /// When the application next calls its producer, or returns from a blocked `send()`.
    pub(in crate::world) fn application_due(&self, producer: &Producer) -> Option<Tick> {
        if let Some(blocked) = producer.blocked_send() {
            let can_continue = match blocked.on {
                BlockedOn::Metadata(to) => self.partition_count_for(producer.id, to).is_some(),
                BlockedOn::Memory { bytes } => producer.accumulator.pool.can_allocate(bytes),
            };
            Some(if can_continue { self.tick } else { blocked.until })
        } else if producer.is_closing() {
            producer.accumulator.next_expiry().is_none().then_some(self.tick)
        } else if producer.application.calls.is_empty() {
            producer
                .traffic()
                .filter(|_| producer.check_can_send().is_ok())
                .map(|traffic| traffic.next_send_at(self.tick))
        } else {
            Some(self.tick)
        }
    }
}

impl Acting<'_> {
    pub(in crate::world) fn emit_producer(&mut self, producer: ProducerIndex, event: ProducerEvent) {
        self.emit_then(EventKind::Producer(producer, event));
    }

    pub(in crate::world) fn add_producer(
        &mut self,
        id: ProducerIndex,
        settings: ProducerSettings,
    ) -> Result<(), Refusal> {
        if self.world.producers.get(&id).is_some_and(|existing| !existing.ended)
            || self.world.is_external_client(id.into())
        {
            return Err(Refusal::ProducerExists(id));
        }
        if settings.transactional_id.is_some() && self.world.producer(id).is_ok_and(|it| it.database_role().is_some()) {
            return Err(ApplicationRefusal::Transactional(id).into());
        }
        if settings.transactional_id.is_some() && !self.world.expects_topic(TopicName::TRANSACTIONS) {
            return Err(Refusal::NoTransactions);
        }
        self.emit(EventKind::Producer(id, ProducerEvent::ProducerAdded { settings }));
        self.init_producer_id(id);
        Ok(())
    }

    /// Requests that it has already sent still arrive.
    pub(in crate::world) fn crash_producer(&mut self, id: ProducerIndex) -> Result<(), Refusal> {
        let producer = self.world.producer(id)?;
        let unsent = producer.accumulator.deques().flat_map(|(_, deque)| deque.unsent.record_ids());
        let unsent = unsent.chain(producer.blocked_send().map(|blocked| blocked.record)).collect();
        self.emit(EventKind::Producer(id, ProducerEvent::ProducerEnded { unsent }));
        Ok(())
    }

    /// Sending restarts a crashed application, unless it is transactional.
    fn restart_if_crashed(&mut self, id: ProducerIndex) -> Result<(), Refusal> {
        let producer = self.world.producer(id)?;
        if producer.ended {
            producer.check_can_send()?;
            self.emit_then(EventKind::Process(ProcessEvent::Started { at: id.into() }));
            self.init_producer_id(id);
        }
        Ok(())
    }

    /// Carries out a command for which [`Command::sends_records`] holds.
    pub(in crate::world) fn send_command(&mut self, command: &Command, to: Destination) -> Result<(), Refusal> {
        if let Command::SendMany { records, .. } | Command::Traffic { records, .. } = command {
            let (now, timestamp) = (self.world.tick, records.timestamp(self.world.tick));
            if !(Tick::ZERO..=now.plus_ms(TIMESTAMP_AFTER_MAX_MS)).contains(&timestamp) {
                return Err(Refusal::InvalidTimestamp(timestamp));
            }
        }
        let (id, records, count) = match command {
            Command::Send { producer, key, value } => {
                let record = RecordTemplate {
                    keys: Keys::Fixed(key.clone()),
                    values: Values::Fixed(value.clone()),
                    timestamp: None,
                };
                (*producer, record, 1)
            }
            Command::SendMany { producer, count: count @ 1.., records } => (*producer, records.clone(), *count),
            Command::Traffic { producer, rate, records } => return self.set_traffic(*producer, to, *rate, records),
            _ => return Ok(()),
        };
        self.restart_if_crashed(id)?;
        if self.world.producer(id)?.check_can_send().is_ok() && self.send_as_handler(command, to.topic) {
            return Ok(());
        }
        self.call_producer(id, Call::Send(SendCall { to, records: Arc::new(records), count }))
    }

    fn set_traffic(
        &mut self,
        id: ProducerIndex,
        to: Destination,
        rate: Rate,
        records: &RecordTemplate,
    ) -> Result<(), Refusal> {
        if self.world.producer(id)?.is_closing() {
            return Err(Refusal::NotRunning(id.into()));
        }
        let (records, now) = (Arc::new(records.clone()), self.world.tick);
        let traffic = (rate.thousandths > 0).then_some(Traffic { to, records, rate, started: now, last_sent: now });
        if traffic.is_some() {
            self.restart_if_crashed(id)?;
        }
        self.emit_producer(id, ProducerEvent::TrafficSet(traffic));
        Ok(())
    }

    /// Makes the call now, or queues it behind a blocked `send()`.
    pub(in crate::world) fn call_producer(&mut self, id: ProducerIndex, call: Call) -> Result<(), Refusal> {
        if self.world.producer(id)?.application.calls.is_empty() {
            return self.make_call(id, call);
        }
        self.emit_producer(id, ProducerEvent::CallQueued(call));
        Ok(())
    }

    fn make_call(&mut self, id: ProducerIndex, call: Call) -> Result<(), Refusal> {
        match &call {
            Call::Send(send) => {
                self.world.producer(id)?.check_can_send()?;
                if send.count > 1 || self.try_send(id, send).is_err() {
                    self.emit_producer(id, ProducerEvent::CallQueued(call));
                    self.run_queued_calls(id);
                }
            }
            Call::Flush => {
                self.emit_then(EventKind::Producer(id, ProducerEvent::FlushAsked));
                self.on_each_deque(id, |acting| acting.send_new_batches(id));
            }
            Call::Close => self.close_producer(id)?,
            Call::Transaction(step) => self.take_transaction_step(id, *step)?,
            Call::SendOffsets(offsets) => self.enqueue_offsets(id, offsets)?,
        }
        Ok(())
    }

    fn close_producer(&mut self, id: ProducerIndex) -> Result<(), Refusal> {
        use ProducerStep::{AbortableError, Aborting, Committing, InTransaction};
        let producer = self.world.producer(id)?;
        match producer.transacting.as_ref().map(|manager| manager.step()) {
            _ if producer.application.close_called => Err(Refusal::NotRunning(id.into())),
            Some(step @ (InTransaction | Committing | Aborting | AbortableError(_))) => Err(Refusal::NotNow(id, step)),
            _ if producer.accumulator.next_expiry().is_none() => {
                self.emit_producer(id, ProducerEvent::Closed);
                Ok(())
            }
            _ => {
                self.emit_producer(id, ProducerEvent::Closing);
                self.make_call(id, Call::Flush)
            }
        }
    }

    /// Handles [`World::application_due`].
    pub(in crate::world) fn run_application(&mut self, id: ProducerIndex) {
        if self.world.producers.get(&id).is_some_and(Producer::is_closing) {
            return self.emit_producer(id, ProducerEvent::Closed);
        }
        if self.world.producers.get(&id).is_some_and(|producer| producer.application.calls.is_empty()) {
            self.emit_producer(id, ProducerEvent::TrafficDue);
        }
        self.run_queued_calls(id);
    }

    /// Works through the queued calls until one blocks.
    pub(super) fn run_queued_calls(&mut self, id: ProducerIndex) {
        let trigger = self.trigger;
        while let Some(producer) = self.world.producers.get(&id)
            && let Some(call) = producer.application.calls.peek().cloned()
            && !self.is_full()
        {
            self.trigger = trigger;
            match &call {
                Call::Send(send) if producer.check_can_send().is_ok() => {
                    if self.try_send(id, send).is_err_and(|on| self.block_send(id, send.to, on)) {
                        return;
                    }
                }
                // The transaction has failed in the meantime, which ends a series of sends.
                Call::Send(send) if producer.blocked_send().is_some() => {
                    self.reject_send(id, send.to, ErrorCode::TransactionAbortable)
                }
                Call::Send(_) if producer.application.sends_done > 0 => {
                    self.emit_producer(id, ProducerEvent::CallDequeued)
                }
                _ => {
                    self.emit_producer(id, ProducerEvent::CallDequeued);
                    if let Err(refusal) = self.make_call(id, call) {
                        self.emit(EventKind::Refused(refusal));
                    }
                }
            }
        }
    }
}
