//! Applies the events of producers.

use crate::command::{Acks, ProducerSettings};
use crate::event::EventKind;
use crate::ids::{Offset, PartitionId, ProducerIdAndEpoch, ProducerIndex, RecordId, Tick};
use crate::state::{Again, Asked, LeaderKnown, Producer, Queue, Sent, StoredBatch};
use crate::world::{Premise, World};
use litemap::LiteMap;
use std::sync::Arc;

impl World {
    pub(super) fn apply_to_producer(&mut self, partition: PartitionId, kind: &EventKind) {
        match kind {
            EventKind::StuckTo { producer, sticky } => {
                let topic = partition.topic;
                self.at_producer(*producer, |at| {
                    at.sticky.insert(topic, *sticky);
                });
            }
            EventKind::ProducerAdded { producer, settings } => self.add_producer(*producer, *settings),
            EventKind::ProducerIdAssigned { producer, identity } => {
                self.assign_producer_id(partition, *producer, *identity)
            }
            EventKind::ProducerTurned { producer, transacting, .. } => {
                self.at_producer(*producer, |at| at.transacting = Some(Arc::clone(transacting)));
            }
            EventKind::ProducerEnded { producer, .. } => {
                self.at_producer(*producer, Producer::start_anew);
                self.for_each_partition(|world, partition| {
                    world.at_queue(partition, *producer, |at| *at = Queue::new(at.settings, at.leader))
                });
            }
            EventKind::RecordAccumulated { producer, record } => {
                self.at_queue(partition, *producer, |at| at.open.push(record.clone()));
                self.at_producer(*producer, |at| {
                    at.given = record.name.count;
                    at.ended = false;
                    at.failed = None;
                });
            }
            EventKind::FlushAsked { producer } => self.for_each_partition(|world, partition| {
                world.at_queue(partition, *producer, |at| at.flushing = !at.open.is_empty());
            }),
            EventKind::Acknowledged { producer, records, base } => {
                self.acknowledge(partition, *producer, records, *base)
            }
            EventKind::SendFailed { producer, records, error } => {
                let now = self.tick;
                self.at_queue(partition, *producer, |at| at.give_up(records, now));
                self.at_producer(*producer, |at| {
                    at.failed = Some(*error);
                    at.given_up += records.len();
                });
            }
            EventKind::SentWithoutAnswer { producer, records } => {
                self.at_queue(partition, *producer, |at| at.forget(records));
            }
            EventKind::SendWillBeRetried { producer, again, .. } => {
                self.at_queue(partition, *producer, |at| at.send_again(again));
            }
            _ => {}
        }
    }

    pub(in crate::world) fn at_producer(&mut self, id: ProducerIndex, change: impl FnOnce(&mut Producer)) {
        if let Some(producer) = self.producers.get_mut(&id) {
            change(producer);
        }
    }

    pub(in crate::world) fn at_queue(
        &mut self,
        partition: PartitionId,
        id: ProducerIndex,
        change: impl FnOnce(&mut Queue),
    ) {
        if let Some(queue) = self.partition_mut(partition).queues.get_mut(&id) {
            change(queue);
        }
    }

    #[cfg_attr(test, expect(deprecated, reason = "placeholders, until `copy_shown` fills them in"))]
    pub(super) fn add_producer(&mut self, id: ProducerIndex, settings: ProducerSettings) {
        if settings.acks != Acks::All {
            self.give_up_premise(Premise::AcksAll);
        }
        let queue = Queue::new(settings, LeaderKnown::UNKNOWN);
        // Names of records are never used again.
        let given = self.producers.get(&id).map_or(0, |ended| ended.given);
        let had = self.producers.get(&id).map_or(ProducerIdAndEpoch::NONE, |ended| ended.had);
        let given_up = self.producers.get(&id).map_or(0, |ended| ended.given_up);
        let (sticky, ended, failed) = (LiteMap::new(), false, None);
        let transacting = None;
        self.producers.insert(id, Producer { id, given, queue, sticky, ended, failed, given_up, had, transacting });
        self.for_each_partition(|world, partition| {
            world.partition_mut(partition).queues.insert(id, Queue::new(settings, LeaderKnown::UNKNOWN));
            world.reset_leader(partition, id.into());
        });
    }

    pub(super) fn acknowledge(
        &mut self,
        partition: PartitionId,
        producer: ProducerIndex,
        records: &[RecordId],
        base: Offset,
    ) {
        for (offset, record) in (base.0..).zip(records) {
            self.partition_mut(partition).ledger.acknowledged.insert_mut(*record, Offset(offset));
        }
        self.at_queue(partition, producer, |at| at.confirm(records));
        self.at_producer(producer, |at| at.failed = None);
    }
}

impl Producer {
    /// Its program ended: all that was in its memory is gone.
    pub(in crate::world) fn start_anew(&mut self) {
        self.sticky = LiteMap::new();
        self.ended = true;
        self.failed = None;
        self.transacting = None;
    }
}

impl Queue {
    /// The batch was sent: the open one, or one that had failed.
    pub(in crate::world) fn ask(&mut self, asked: Asked, batch: &Arc<StoredBatch>) {
        let failed = self.again.iter().position(|again| again.batch.names == batch.names);
        let attempts = match failed {
            Some(at) => self.again.remove(at).attempts,
            None => {
                self.take_out(&batch.names);
                if self.sequences.is_idempotent() {
                    self.sequences.sent(batch.batch.last_sequence());
                }
                0
            }
        };
        self.asked.insert(asked.request, Sent { give_up: asked.give_up, batch: Arc::clone(batch), attempts });
    }

    /// It failed, and goes before all that was not sent yet; of an idempotent producer in the order of the numbers.
    pub(in crate::world) fn send_again(&mut self, again: &Again) {
        self.forget(&again.batch.names);
        let number = |again: &Again| again.batch.batch.base_sequence;
        let place = self.again.partition_point(|other| number(other) < number(again));
        self.again.insert(place, again.clone());
    }

    /// These records are in the log.
    pub(in crate::world) fn confirm(&mut self, records: &[RecordId]) {
        if let Some((last, _)) = self.under_way(records) {
            self.sequences.confirm(last);
        }
        self.forget(records);
    }

    /// The producer has told its program that they failed. If their time ran out while they were sent again, they may
    /// be in the log.
    pub(in crate::world) fn give_up(&mut self, records: &[RecordId], now: Tick) {
        if let Some((last, true)) = self.under_way(records).filter(|_| self.delivery_over_at() <= Some(now)) {
            self.sequences.give_up(last);
        }
        self.forget(records);
    }

    /// The last number of a batch that was sent by an idempotent producer, and whether it had failed before.
    fn under_way(&self, records: &[RecordId]) -> Option<(i32, bool)> {
        let sent = self.asked.values().map(|sent| (&sent.batch, sent.attempts > 0));
        let mut all = sent.chain(self.again.iter().map(|again| (&again.batch, true)));
        let (batch, has_failed) = all.find(|(batch, _)| batch.names == records)?;
        self.sequences.is_idempotent().then(|| (batch.batch.last_sequence(), has_failed))
    }

    /// Nothing is waited for any more about these records.
    pub(in crate::world) fn forget(&mut self, records: &[RecordId]) {
        self.asked.retain(|_, sent| sent.batch.names != records);
        self.again.retain(|again| again.batch.names != records);
        self.take_out(records);
    }

    /// These records are in no open batch any more. What was flushed is gone once none is left.
    fn take_out(&mut self, records: &[RecordId]) {
        self.open.retain(|send| !records.contains(&send.name));
        self.flushing &= !self.open.is_empty();
    }
}
