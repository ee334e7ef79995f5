//! How a consumer polls, fetches and commits, and handles the responses.

use crate::event::EventKind;
use crate::format::readable;
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, LeaderEpoch, MessageId, Offset, PartitionId, RecordId};
use crate::rules::fold::{Fold, Program, fold};
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::world::partition_view::ConsumerView;
use crate::world::{Acting, Body, ErrorCode, Fetched, NoOffset, Part, PartitionView, StoredBatch};
use std::sync::Arc;

/// The most records that a fetch of a consumer asks for in one go: its limits in bytes, in effect.
const FETCH_RECORDS_MOST: u32 = 10_000;

impl Acting<'_> {
    /// Returns what is there, or asks the leader for more.
    pub(in crate::world) fn poll(&mut self, id: ConsumerIndex) {
        self.auto_commit(id);
        let Some(consumer) = self.view().consumer(id) else { return };
        if !consumer.next_records().is_empty() {
            return self.return_records(id);
        }
        let Some(leader) = self.connected_leader(Endpoint::Consumer(id)) else { return };
        let Some(consumer) = self.view().consumer(id) else { return };
        let (from, to) = (Endpoint::Consumer(id), Endpoint::Broker(leader));
        if let Some(asked) = consumer.position_epoch.filter(|_| consumer.validates) {
            let fences = self.world.topic.truncation_rule.fetch_names_epochs();
            let leader_epoch = fences.then_some(consumer.leader.epoch);
            return self.send(from, to, Body::OffsetForLeaderEpoch { leader_epoch, asked }, false);
        }
        let parts = self.view().polls_of(id, leader);
        self.send_parts(from, to, parts);
    }

    /// The same of a partition that has not been asked for yet.
    pub(in crate::world) fn fetch_if_idle(&mut self, id: ConsumerIndex) {
        if self.view().consumer(id).is_some_and(|consumer| consumer.fetch.is_none()) {
            self.poll(id);
        }
    }

    /// `poll()` returns: the position moves behind the last record, whatever the program does with them.
    fn return_records(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.view().consumer(id) else { return };
        let records = consumer.next_records();
        let Some((last, _)) = records.last() else { return };
        let position = last.plus(1);
        let holds = |batch: &&Arc<StoredBatch>| batch.base_offset() <= *last && *last <= batch.last_offset();
        let epoch = consumer.buffer.iter().find(holds).map_or(LeaderEpoch(-1), |batch| batch.leader_epoch());
        let work_ms =
            i64::from(consumer.node.settings.work_ms).saturating_mul(i64::try_from(records.len()).unwrap_or(0));
        let busy_until = self.world.tick.plus_ms(work_ms);
        let program = consumer.node.settings.program;
        let texts = if program.is_some() { consumer.texts_of(&records) } else { Vec::new() };
        self.emit_then(EventKind::RecordsRead { consumer: id, records, position, epoch, busy_until });
        if let Some(program) = program {
            for (offset, key, value) in texts {
                self.fold_record(id, program, offset, key, value.as_deref());
            }
        }
    }

    /// The program takes one record into its table.
    fn fold_record(&mut self, id: ConsumerIndex, program: Program, offset: Offset, key: String, value: Option<&str>) {
        let from = self.view().consumer(id).and_then(|consumer| consumer.node.table.get(&key).copied());
        let changed = |key, to| EventKind::RowChanged { consumer: id, offset, key, from, to };
        let kind = match fold(program, from, value) {
            Fold::Set(to) => changed(key, Some(to)),
            Fold::Remove => changed(key, None),
            why @ (Fold::DropRefund | Fold::NotAnAmount) => EventKind::RowLeft { consumer: id, offset, key, why },
        };
        self.emit(kind);
    }

    /// The answer to a consumer's fetch. Says whether it returned records: while the program works on them (`is_free`
    /// is false), those of another partition wait in memory.
    pub(in crate::world) fn fetched_by_consumer(
        &mut self,
        id: ConsumerIndex,
        request: MessageId,
        answer: &Result<Fetched, ErrorCode>,
        is_free: bool,
    ) -> bool {
        let Some(consumer) = self.view().consumer(id) else { return false };
        match answer {
            Ok(fetched) => {
                let position = consumer.position;
                let useful = fetched.batches.iter().filter(|batch| batch.next_offset() > position);
                let (batches, hidden): (Vec<Arc<StoredBatch>>, Vec<_>) =
                    useful.cloned().partition(|batch| batch.is_for_reader(&fetched.aborted));
                let end = fetched.batches.last().filter(|last| hidden.contains(last)).map(|last| last.next_offset());
                let returns = is_free && !batches.is_empty();
                if !batches.is_empty() {
                    self.emit(EventKind::RecordsFetched { consumer: id, batches });
                    if is_free {
                        self.return_records(id);
                    }
                }
                // What is left of it is not for the program.
                if let (Some(to), Some(consumer)) = (end, self.view().consumer(id))
                    && !consumer.has_records()
                {
                    self.emit(EventKind::RecordsSkipped { consumer: id, from: consumer.position, to });
                }
                return returns;
            }
            Err(ErrorCode::OffsetOutOfRange) => {
                self.reset_position(id);
            }
            // The broker is behind, not the consumer: it just asks again (`FetchCollector.handleInitializeErrors`).
            Err(ErrorCode::UnknownLeaderEpoch) => {
                let until = Some(self.world.tick.plus_ms(1));
                self.emit(EventKind::AskLater { request, until });
            }
            Err(_) => self.doubt_leader(Endpoint::Consumer(id)),
        }
        false
    }

    /// The new leader has said where the epoch of the last record that was read ended (KIP-320).
    pub(in crate::world) fn position_judged(&mut self, id: ConsumerIndex, answer: Result<LeaderAnswer, ErrorCode>) {
        let Some(consumer) = self.view().consumer(id) else { return };
        let from = consumer.position;
        match answer {
            Ok(LeaderAnswer::Ends { end, .. } | LeaderAnswer::EndsAt(end)) if end < from => {
                self.emit(EventKind::TruncationDetected { consumer: id, from, to: end });
            }
            Ok(LeaderAnswer::Ends { .. } | LeaderAnswer::EndsAt(_)) => {
                self.emit(EventKind::PositionValidated { consumer: id });
            }
            Ok(LeaderAnswer::Undefined) => self.reset_position(id),
            Err(_) => self.doubt_leader(Endpoint::Consumer(id)),
        }
    }

    /// What the log doesn't have at its position, a consumer looks for elsewhere, or it stops.
    fn reset_position(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.view().consumer(id) else { return };
        let (from, reset) = (consumer.position, consumer.node.settings.auto_offset_reset);
        self.emit(match self.view().reset_offset(reset) {
            Some(to) => EventKind::PositionReset { consumer: id, from, to, reset },
            None => EventKind::ConsumerStopped { consumer: id, why: NoOffset::OutOfRange },
        });
    }

    /// What earlier polls have returned is committed before this one does anything (`maybeAutoCommitOffsetsAsync`).
    fn auto_commit(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.view().consumer(id) else { return };
        let due = consumer.node.settings.auto_commit_ms.map(|ms| consumer.node.auto_committed.plus_ms(ms.into()));
        let may = consumer.commit.is_none() && self.world.refuses_to_commit(id).is_none();
        if due.is_some_and(|due| due <= self.world.tick) && may {
            let trigger = self.trigger;
            self.emit_then(EventKind::AutoCommitted { consumer: id });
            self.commit(id);
            self.trigger = trigger;
        }
    }

    /// Commits the position: the next offset to be read, not the last one that was.
    pub(in crate::world) fn commit(&mut self, id: ConsumerIndex) {
        let coordinator = match self.world.group_partition(id) {
            Some(partition) => self.world.coordinator(partition),
            None => self.connected_leader(Endpoint::Consumer(id)),
        };
        let Some(leader) = coordinator else { return };
        let who = self.world.who_commits(id);
        let places = self.world.partitions().into_iter().filter_map(|partition| {
            let place = self.world.place(id, partition).filter(|place| place.assigned)?;
            Some((Part { partition, body: Body::OffsetCommit { offset: place.position, who: who.clone() } }, false))
        });
        let parts = places.collect();
        self.send_parts(Endpoint::Consumer(id), Endpoint::Broker(leader), parts);
    }
}

impl ConsumerView<'_> {
    /// What a poll would return now: fetched records from the position on, at most max.poll.records.
    #[must_use]
    pub(in crate::world) fn next_records(&self) -> Vec<(Offset, RecordId)> {
        let most = usize::try_from(self.node.settings.max_poll_records).unwrap_or(usize::MAX);
        let records = self.buffer.iter().flat_map(|batch| batch.offsets_and_names());
        records.filter(|(offset, _)| *offset >= self.position).take(most).collect()
    }

    /// Offset, key and value of these records, which must be in the buffer. A null key is the text "null".
    fn texts_of(&self, records: &[(Offset, RecordId)]) -> Vec<(Offset, String, Option<String>)> {
        let asked = |offset: Offset| records.iter().any(|(wanted, _)| *wanted == offset);
        let buffered = self.buffer.iter().flat_map(|batch| &batch.batch.records);
        let text = |bytes: &crate::bytes::Bytes| readable(bytes);
        buffered
            .filter(|record| asked(record.offset))
            .map(|record| {
                let key = record.key.as_ref().map_or_else(|| String::from("null"), text);
                (record.offset, key, record.value.as_ref().map(text))
            })
            .collect()
    }
}

impl PartitionView<'_> {
    /// What a consumer asks a leader for: the records from its position on, in each partition that it reads there.
    fn polls_of(&self, id: ConsumerIndex, leader: BrokerId) -> Vec<(Part, bool)> {
        let fences = self.world.topic.truncation_rule.fetch_names_epochs();
        let of_place = |partition: PartitionId| {
            let place = self.world.place(id, partition)?;
            let is_ready = place.assigned && place.fetch.is_none() && !place.validates && !place.has_records();
            if place.leader.usable() != Some(leader) || !(is_ready || partition == self.id) {
                return None;
            }
            let body = Body::Fetch {
                offset: place.position,
                leader_epoch: fences.then_some(place.leader.epoch),
                last_fetched: None,
                broker_epoch: -1,
                most_records: FETCH_RECORDS_MOST,
            };
            Some((Part { partition, body }, place.last_asked == Some(place.position)))
        };
        self.world.partitions().into_iter().filter_map(of_place).collect()
    }
}
