//! The poll loop, and how a poll takes records from the fetch buffer (Kafka: `KafkaConsumer.poll`, `FetchCollector`).
//!
//! A poll rebalances if it has to, auto-commits if that is due, and returns buffered records. If there are none, it
//! sends fetches and waits for them. Positions only advance here.

use crate::application::ApplicationRefusal;
use crate::command::Polls;
use crate::event::{ConsumerEvent, EventKind, Refusal};
use crate::format::readable;
use crate::ids::{ConsumerIndex, Offset};
use crate::rules::fold::{Fold, Program, fold};
use crate::state::{Consumer, StoredBatch};
use crate::world::{Acting, Message, World};

impl World {
    /// How many records the application would take right now: none unless it is waiting inside `poll()`.
    pub(super) fn poll_capacity(&self, consumer: &Consumer) -> u32 {
        let is_idle = consumer.next_poll_at().is_some_and(|at| at <= self.tick);
        if !consumer.can_consume() {
            0
        } else if is_idle {
            consumer.settings.max_poll_records
        } else {
            consumer.fetcher.poll_capacity
        }
    }
}

impl Acting<'_> {
    /// One step of the poll loop. Each broker's request takes a step of its own.
    pub(in crate::world) fn poll(&mut self, id: ConsumerIndex) {
        self.maybe_auto_commit(id);
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        if self.world.next_input(consumer).is_some() {
            self.collect_fetch(id, consumer.settings.max_poll_records);
        } else if let Some((partition, _)) = consumer.next_idle_leader()
            && consumer.fetcher.backoff_until.is_none_or(|until| until <= self.world.tick)
        {
            self.on(partition, |acting| acting.send_to_leader(id));
        }
    }

    /// The `poll` command. It runs even while the application is busy, and its records are processed afterwards.
    pub(in crate::world) fn poll_now(&mut self, id: ConsumerIndex) -> Result<(), Refusal> {
        self.world.running(id.into())?;
        let (now, consumer) = (self.world.tick, self.world.consumer(id)?);
        if let Some(why) = consumer.stopped {
            return Err(Refusal::ConsumerStopped(id, why));
        }
        if consumer.is_handling() {
            return Err(ApplicationRefusal::Busy(id).into());
        }
        let is_manual = consumer.settings.polls == Polls::ByHand;
        let first_event = self.world.history.next_event;
        self.run_member(id, now);
        self.init_stable_positions(id);
        if self.world.consumer(id)?.can_consume() {
            self.maybe_auto_commit(id);
            self.poll_for_fetches(id);
        }
        if is_manual {
            self.update_member(id, |member| member.polled = now);
        }
        let did_nothing = self.world.history.next_event == first_event;
        match self.world.consumer(id)?.fetcher.in_flight.values().next() {
            Some(fetch) if did_nothing => Err(Refusal::AlreadyAsked(fetch.request.request)),
            _ => Ok(()),
        }
    }

    /// A manual poll that had to validate its positions first goes on to fetch. A truncation or an error ends it.
    pub(super) fn resume_manual_poll(&mut self, id: ConsumerIndex, validation: &Message) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        // Once it has returned records from another broker, the poll is over.
        let is_waiting = consumer.fetcher.poll_capacity == consumer.settings.max_poll_records;
        let mut places = validation.parts().filter_map(|(partition, _)| self.world.place(id, partition));
        let is_valid = places.all(|place| !place.validates && place.position_epoch.is_some());
        if consumer.settings.polls == Polls::ByHand && is_waiting && is_valid && self.world.runs_by_itself() {
            self.send_to_leader(id);
        }
    }

    fn poll_for_fetches(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        if self.collect_fetch(id, consumer.settings.max_poll_records) == 0 {
            let changelogs = self.world.handler(id).into_iter().flat_map(|handler| {
                handler.restoring.iter().filter_map(|store| handler.settings.operator.changelog_of(*store))
            });
            let partitions = Vec::from_iter(self.world.assignment(id).into_iter().chain(changelogs));
            self.for_partitions(partitions, |acting| acting.send_to_leader(id));
        }
    }

    /// Gives the application up to `max_records` from all buffered partitions, oldest response first. Returns how many.
    pub(super) fn collect_fetch(&mut self, id: ConsumerIndex, max_records: u32) -> u32 {
        let (trigger, mut collected) = (self.trigger, 0);
        while collected < max_records
            && let Some(input) = self.world.consumers.get(&id).and_then(|at| self.world.next_input(at))
        {
            self.trigger = trigger;
            collected += self.on(input.partition, |acting| {
                let count = acting.return_records(id, (max_records - collected).min(input.limit.unwrap_or(u32::MAX)));
                // A full poll stops right after its last record.
                if collected + count < max_records && input.limit.is_none() {
                    acting.skip_hidden_records(id);
                }
                count
            });
        }
        collected
    }

    fn return_records(&mut self, id: ConsumerIndex, max_records: u32) -> u32 {
        let Some(consumer) = self.view().consumer(id) else { return 0 };
        let records = consumer.buffered_records(max_records);
        let Some(&(last, _)) = records.last() else { return 0 };
        let batches: Vec<_> = consumer.buffer.iter().take_while(|batch| batch.base_offset() <= last).cloned().collect();
        let Some(epoch) = batches.last().map(|batch| batch.leader_epoch()) else { return 0 };
        let (settings, returned) = (consumer.node.settings, consumer.position..=last);
        let count = u32::try_from(records.len()).unwrap_or(max_records);
        let mut work_ms = Vec::new();
        if settings.work_ms > 0 || self.world.client_options(id.into()).is_some() {
            let polled = batches.iter().flat_map(|it| &it.batch.records).filter(|it| returned.contains(&it.offset));
            work_ms.extend(polled.map(|it| self.world.work_ms(id, [it.key.as_deref(), it.value.as_deref()])));
        }
        let total_ms = work_ms.iter().copied().map(i64::from).sum();
        if total_ms == 0 {
            work_ms = Vec::new();
        }
        let busy_until = consumer.node.busy_until.max(self.world.tick).plus_ms(total_ms);
        self.emit_then(EventKind::Consumer(
            id,
            ConsumerEvent::RecordsRead { records, position: last.plus(1), epoch, work_ms, busy_until },
        ));
        if let Some(program) = settings.program {
            batches.iter().for_each(|batch| self.run_program(id, program, batch, &returned));
        }
        count
    }

    /// Moves the position past the markers and aborted records at the end of a response.
    fn skip_hidden_records(&mut self, id: ConsumerIndex) {
        if let Some(place) = self.view().place(id).filter(|at| at.is_buffered()) {
            self.emit(EventKind::Consumer(
                id,
                ConsumerEvent::RecordsSkipped { from: place.position, to: place.buffer_end },
            ));
        }
    }

    /// Applies the returned records of a batch to the program's table. A null key is the text "null".
    fn run_program(
        &mut self,
        id: ConsumerIndex,
        program: Program,
        batch: &StoredBatch,
        returned: &std::ops::RangeInclusive<Offset>,
    ) {
        for record in batch.batch.records.iter().filter(|record| returned.contains(&record.offset)) {
            let key = record.key.as_deref().map_or_else(|| String::from("null"), readable);
            let (offset, value) = (record.offset, record.value.as_deref().map(readable));
            let from = self.world.consumers.get(&id).and_then(|consumer| consumer.table.get(&key).copied());
            let custom = self.view().custom_fold(id, program, from, value.as_deref());
            self.emit(match custom.unwrap_or_else(|| fold(program, from, value.as_deref())) {
                Fold::Set(to) => EventKind::Consumer(id, ConsumerEvent::RowChanged { offset, key, from, to: Some(to) }),
                Fold::Remove => EventKind::Consumer(id, ConsumerEvent::RowChanged { offset, key, from, to: None }),
                why @ (Fold::DropRefund | Fold::NotAnAmount) => {
                    EventKind::Consumer(id, ConsumerEvent::RowLeft { offset, key, why })
                }
            });
        }
    }
}
