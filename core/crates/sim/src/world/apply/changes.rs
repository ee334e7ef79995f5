//! How the parts of a world change, each by itself: what `apply` calls.

use crate::command::Link;
use crate::ids::{MessageId, Offset, RecordId, Tick};
use crate::state::{Again, Asked, Consumer, Network, Place, Producer, Queue, Sent};
use crate::world::StoredBatch;
use litemap::LiteMap;
use std::sync::Arc;

impl Network {
    pub(in crate::world) fn set(&mut self, latency_ms: u32, jitter_ms: u32) {
        self.latency_ms = latency_ms;
        self.jitter_ms = jitter_ms;
    }

    pub(in crate::world) fn set_link(&mut self, link: Link, latency_ms: u32) {
        self.links.insert(link, latency_ms);
    }

    pub(in crate::world) fn hold(&mut self, link: Link) {
        self.held.insert(link, ());
    }

    pub(in crate::world) fn release(&mut self, link: Link) {
        self.held.remove(&link);
    }

    /// The message is no longer on its way.
    pub(in crate::world) fn forget(&mut self, message: MessageId) {
        self.on_the_way.remove(&message);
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

impl Consumer {
    /// A poll returns so many records, and the program works on them.
    pub(in crate::world) fn take(&mut self, records: usize, busy_until: Tick) {
        self.read += u64::try_from(records).unwrap_or(u64::MAX);
        self.busy_until = busy_until;
    }

    pub(in crate::world) fn set_row(&mut self, key: &str, to: Option<i64>) {
        match to {
            Some(to) => self.table.insert(key.to_owned(), to),
            None => self.table.remove(key),
        };
    }

    /// A new process: what was only in memory is gone.
    pub(in crate::world) fn start_anew(&mut self) {
        self.table.clear();
        self.folded = None;
        self.busy_until = Tick::ZERO;
        self.stopped = None;
    }
}

impl Place {
    /// Another place: what was fetched for the old one is of no use.
    pub(in crate::world) fn move_to(&mut self, to: Offset) {
        self.position = to;
        self.position_epoch = None;
        self.validates = false;
        self.buffer.clear();
    }
}
