//! The records that a producer has not sent yet, the batches that they go in, and which of them may go (Kafka:
//! `RecordAccumulator`).

use crate::bytes::{HEADER_BYTES, varint::varint_len};
use crate::ids::{RecordId, Tick};
use crate::rules::in_flight::{Room, room_in_flight};
use crate::rules::linger::{OpenBatch, Ready, batch_is_ready, write_limit};
use crate::state::PendingSend;
use crate::world::{Again, Queue, StoredBatch};
use std::sync::Arc;

/// The batch that the next record is added to, if it fits.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct LastBatch {
    pub(in crate::world) first: RecordId,
    pub(in crate::world) size_bytes: u32,
    pub(in crate::world) is_full: bool,
}

/// What a record takes at most beside its key, value and headers (`DefaultRecord.MAX_RECORD_OVERHEAD`).
const RECORD_OVERHEAD_MOST: usize = 21;

/// How many bytes a batch that begins with this record may have.
fn limit_after(first: &PendingSend, batch_size_bytes: u32) -> usize {
    let len = |text: &Option<String>| {
        text.as_ref().map_or(1, |text| varint_len(i32::try_from(text.len()).unwrap_or(i32::MAX)) + text.len())
    };
    let no_headers = 1;
    let needs = HEADER_BYTES + RECORD_OVERHEAD_MOST + len(&first.key) + len(&first.value) + no_headers;
    let limit = write_limit(batch_size_bytes, u32::try_from(needs).unwrap_or(u32::MAX));
    usize::try_from(limit).unwrap_or(usize::MAX)
}

/// How many of these records go in one batch: the first, and all behind it that still fit.
fn fitting(open: &[PendingSend], batch_size_bytes: u32) -> usize {
    let Some(first) = open.first() else { return 0 };
    let limit = limit_after(first, batch_size_bytes);
    let fits =
        |count: usize| open.get(..count).is_some_and(|sends| StoredBatch::of_sends(sends).encoded_len() <= limit);
    if fits(open.len()) {
        return open.len();
    }
    let (mut fit, mut too_many) = (1, open.len());
    while fit + 1 < too_many {
        let middle = fit.midpoint(too_many);
        if fits(middle) { fit = middle } else { too_many = middle }
    }
    fit
}

impl Queue {
    /// The batches that wait to be sent, the oldest first. What does not fit in one begins the next.
    pub fn open_batches(&self) -> impl Iterator<Item = &[PendingSend]> {
        let mut left = self.open.as_slice();
        std::iter::from_fn(move || {
            let (batch, rest) = left.split_at_checked(fitting(left, self.settings.batch_size_bytes))?;
            left = rest;
            (!batch.is_empty()).then_some(batch)
        })
    }

    /// The newest of them.
    pub(in crate::world) fn last_batch(&self) -> Option<LastBatch> {
        let batch = self.open_batches().last()?;
        let first = batch.first()?;
        let encoded_len = StoredBatch::of_sends(batch).encoded_len();
        let is_full = encoded_len >= limit_after(first, self.settings.batch_size_bytes);
        let size_bytes = u32::try_from(encoded_len).unwrap_or(u32::MAX);
        Some(LastBatch { first: first.name, size_bytes, is_full })
    }

    /// Whether a record still fits in the newest of them.
    pub(in crate::world) fn has_room_for(&self, record: &PendingSend) -> bool {
        let Some(last) = self.open_batches().last() else { return false };
        let with: Vec<PendingSend> = last.iter().chain([record]).cloned().collect();
        fitting(&with, self.settings.batch_size_bytes) == with.len()
    }

    /// The oldest of them, if it goes now.
    pub(in crate::world) fn ready_batch(&self, now: Tick) -> Option<StoredBatch> {
        match self.open_batch_is_ready(now)? {
            Ready::Full | Ready::Flushed | Ready::Lingered => self.open_batches().next().map(StoredBatch::of_sends),
            Ready::NotFor(_) => None,
        }
    }

    /// Whether the oldest of them goes now, and why; none if nothing is open.
    #[doc(hidden)]
    pub fn open_batch_is_ready(&self, now: Tick) -> Option<Ready> {
        let batch = self.open_batches().next()?;
        let first = batch.first()?;
        let open = OpenBatch {
            size_bytes: u32::try_from(StoredBatch::of_sends(batch).encoded_len()).unwrap_or(u32::MAX),
            is_closed: batch.len() < self.open.len(),
            waited_ms: now.0 - first.timestamp.0,
            flushing: self.flushing,
        };
        let limit = u32::try_from(limit_after(first, self.settings.batch_size_bytes)).unwrap_or(u32::MAX);
        Some(batch_is_ready(open, limit, self.settings.linger_ms))
    }
}

impl Queue {
    /// Whether another batch of the partition may be under way, whatever waits at its broker.
    pub(in crate::world) fn has_room(&self) -> bool {
        room_in_flight(self.settings.max_in_flight, 0, self.asked.len()) == Room::Free && !self.waits_its_turn()
    }

    /// When this batch goes again: after its pause, or at once if another leads than when it was tried (KIP-951).
    #[doc(hidden)]
    pub fn may_send_again_at(&self, again: &Again) -> Tick {
        if self.leader.epoch > again.tried { Tick::ZERO } else { again.not_before }
    }

    fn closed(&self) -> impl Iterator<Item = &StoredBatch> {
        let (sent, failed) = (self.asked.values().map(|at| &at.batch), self.again.iter().map(|at| &at.batch));
        sent.chain(failed).map(Arc::as_ref)
    }

    /// When `delivery.timeout.ms` is over for the oldest of its batches.
    pub(in crate::world) fn delivery_over_at(&self) -> Option<Tick> {
        let oldest =
            self.closed().map(StoredBatch::created).chain(self.open.first().map(|first| first.timestamp)).min();
        oldest.map(|created| created.plus_ms(i64::from(self.settings.delivery_timeout_ms)))
    }

    /// The records for which it is over.
    pub(in crate::world) fn overdue(&self, now: Tick) -> Vec<Vec<RecordId>> {
        let is_over = |created: Tick| created.plus_ms(i64::from(self.settings.delivery_timeout_ms)) <= now;
        let closed = self.closed().filter(|batch| is_over(batch.created())).map(|batch| batch.names.clone());
        let open = self.open_batches().filter(|batch| batch.first().is_some_and(|first| is_over(first.timestamp)));
        closed.chain(open.map(|batch| batch.iter().map(|send| send.name).collect())).collect()
    }
}

impl StoredBatch {
    fn encoded_len(&self) -> usize {
        self.batch.encoded_len()
    }
}
