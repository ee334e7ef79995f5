//! The records that a share group has in flight in one partition (KIP-932; Kafka: `SharePartition`).

use crate::ids::{Endpoint, Offset, Tick};
use rpds::RedBlackTreeMapSync;
use std::ops::Range;
use std::sync::Arc;

/// One run of a share consumer. A restart gets a new id.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MemberId {
    pub client: Endpoint,
    pub id: Arc<str>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RecordState {
    Available,
    Acquired { holder: MemberId, until: Tick },
    Acknowledged,
    Archived(ArchiveReason),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ArchiveReason {
    Rejected,
    DeliveryLimit,
    /// The log start offset has passed it.
    Deleted,
    /// There is nothing to deliver: a marker, an aborted record or a compacted one.
    Gap,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InFlightRecord {
    pub state: RecordState,
    pub delivery_count: u16,
    /// The offsets that entered the window with it. `None` if the leader has no trace of it.
    batch: Option<Range<Offset>>,
}

impl InFlightRecord {
    /// A record that was never delivered.
    pub const NEW: Self = InFlightRecord { state: RecordState::Available, delivery_count: 0, batch: None };

    #[must_use]
    pub fn is_finished(&self) -> bool {
        matches!(self.state, RecordState::Acknowledged | RecordState::Archived(_))
    }

    /// Who holds it, and until when.
    #[must_use]
    pub fn lock(&self) -> Option<(&MemberId, Tick)> {
        if let RecordState::Acquired { holder, until } = &self.state { Some((holder, *until)) } else { None }
    }
}

/// The discriminants are those on the wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AcknowledgeType {
    Gap = 0,
    Accept = 1,
    Release = 2,
    Reject = 3,
    Renew = 4,
}

impl AcknowledgeType {
    pub const ALL: [Self; 5] = [Self::Gap, Self::Accept, Self::Release, Self::Reject, Self::Renew];

    #[must_use]
    pub fn word(self) -> &'static str {
        ["gap", "accept", "release", "reject", "renew"][self as usize]
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AcknowledgeError {
    NotAcquired,
    OtherHolder,
    PastTheEnd,
    RenewalDisabled,
}

/// `share.acquire.mode`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum AcquireMode {
    /// The last batch is acquired whole, even if that exceeds the limit.
    #[default]
    BatchOptimized,
    RecordLimit,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ShareLimits {
    pub lock_duration_ms: u32,
    pub delivery_count_limit: u16,
    /// The widest that the window gets, give or take a batch.
    pub max_record_locks: u32,
    pub allows_renewal: bool,
}

/// A member's fetch, with what the leader has read for it.
#[derive(Clone, Copy, Debug)]
pub struct Acquisition<'a> {
    pub member: &'a MemberId,
    pub mode: AcquireMode,
    pub max_records: u32,
    /// The offsets of each batch, from the one with [`SharePartition::next_fetch_offset`].
    pub batches: &'a [Range<Offset>],
    /// The offsets in them that an application would see, in ascending order.
    pub visible: &'a [Offset],
    /// What the same request has released, in ascending order. It can't be acquired until that is saved.
    pub unsaved: &'a [Offset],
    pub now: Tick,
}

/// What the share coordinator was last told. Its start offset is the one from before that change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Checkpoint {
    pub start_offset: Offset,
    pub delivery_complete_count: i64,
}

/// The records that an operation changed, as they are afterwards.
pub type Changes = Vec<(Offset, InFlightRecord)>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SharePartition {
    start_offset: Offset,
    /// Invariant: consecutive offsets from `start_offset`.
    records: RedBlackTreeMapSync<Offset, InFlightRecord>,
    checkpoint: Option<Checkpoint>,
    /// After a load that left gaps, the loaded offsets that no fetch has reached yet. The start offset stays out of
    /// them until the window grows, even if they are finished.
    unvisited: Option<Range<Offset>>,
    next_fetch_offset: Offset,
    next_expiry: Option<Tick>,
}

fn each(offsets: Range<Offset>) -> impl Iterator<Item = Offset> {
    (offsets.start.0..offsets.end.0).map(Offset)
}

impl SharePartition {
    /// Where `share.auto.offset.reset` says. Nothing is persisted until a delivery ends.
    #[must_use]
    pub fn new(start_offset: Offset) -> Self {
        let records = RedBlackTreeMapSync::new_sync();
        SharePartition {
            start_offset,
            records,
            checkpoint: None,
            unvisited: None,
            next_fetch_offset: start_offset,
            next_expiry: None,
        }
    }

    /// Where an operator says.
    #[must_use]
    pub fn reset_to(start_offset: Offset) -> Self {
        let checkpoint = Some(Checkpoint { start_offset, delivery_complete_count: 0 });
        SharePartition { checkpoint, ..Self::new(start_offset) }
    }

    #[must_use]
    pub fn start_offset(&self) -> Offset {
        self.start_offset
    }

    /// The first offset after the window.
    #[must_use]
    pub fn end_offset(&self) -> Offset {
        self.records.last().map_or(self.start_offset, |(last, _)| last.plus(1))
    }

    pub fn records(&self) -> impl Iterator<Item = (Offset, &InFlightRecord)> {
        self.records.iter().map(|(offset, record)| (*offset, record))
    }

    #[must_use]
    pub fn record(&self, offset: Offset) -> Option<&InFlightRecord> {
        self.records.get(&offset)
    }

    #[must_use]
    pub fn checkpoint(&self) -> Option<Checkpoint> {
        self.checkpoint
    }

    #[must_use]
    pub fn next_fetch_offset(&self) -> Offset {
        self.next_fetch_offset
    }

    #[must_use]
    pub fn next_expiry(&self) -> Option<Tick> {
        self.next_expiry
    }

    fn room(&self, limits: ShareLimits) -> i64 {
        i64::from(limits.max_record_locks) - (self.end_offset().0 - self.start_offset.0)
    }

    /// Whether nothing more is delivered until a delivery ends.
    #[must_use]
    pub fn is_full(&self, limits: ShareLimits) -> bool {
        self.room(limits) <= 0 && self.next_fetch_offset == self.end_offset()
    }

    /// Locks available records, oldest first. This is never persisted.
    pub fn acquire(&mut self, fetch: Acquisition<'_>, limits: ShareLimits) -> Changes {
        let Some((first, last)) = fetch.batches.first().zip(fetch.batches.last()) else { return Vec::new() };
        if self.records.is_empty() {
            self.start_offset = self.start_offset.max(first.start);
        }
        let mut next = self.next_fetch_offset.max(self.start_offset);
        let (room, end) = match self.room(limits) {
            room @ 1.. => (room, last.end),
            _ => (self.end_offset().0 - next.0, last.end.min(self.end_offset())),
        };
        let (wanted, mut chosen) = (room.min(fetch.max_records.into()), Vec::new());
        while next < end && (chosen.len() as i64) < wanted {
            let remaining = wanted - chosen.len() as i64;
            let known = self.record(next).and_then(|record| record.batch.clone());
            let batch = known.unwrap_or_else(|| self.admit(next..end, remaining, fetch.batches));
            let available = self.records.range(next..batch.end.min(end));
            let available = available.filter(|(_, record)| record.state == RecordState::Available);
            let available = available.filter(|(offset, _)| fetch.unsaved.binary_search(offset).is_err());
            let (offsets, counts): (Vec<Offset>, Vec<u16>) = available.map(|(at, it)| (*at, it.delivery_count)).unzip();
            let throttled = throttle(&counts, each(batch.clone()).count(), limits.delivery_count_limit);
            if throttled.is_none() || chosen.is_empty() {
                let limit = if fetch.mode == AcquireMode::RecordLimit { remaining as usize } else { usize::MAX };
                chosen.extend(offsets.into_iter().take(limit.min(throttled.unwrap_or(limit))));
            }
            next = if throttled.is_some() { end } else { batch.end };
        }
        if let Some(next) = chosen.last().map(|last| last.plus(1)) {
            let end = self.end_offset();
            self.unvisited = self.unvisited.take().filter(|it| it.end == end && next < end).map(|_| next..end);
        }
        let until = fetch.now.plus_ms(limits.lock_duration_ms.into());
        let changes = self.change(chosen, |offset, record| {
            if fetch.visible.binary_search(&offset).is_ok() {
                record.state = RecordState::Acquired { holder: fetch.member.clone(), until };
                record.delivery_count += 1;
            } else {
                record.state = RecordState::Archived(ArchiveReason::Gap);
            }
        });
        self.settle();
        changes
    }

    /// Takes `count` new offsets into the window, and the rest of the last one's batch.
    fn admit(&mut self, within: Range<Offset>, count: i64, batches: &[Range<Offset>]) -> Range<Offset> {
        let known = self.records.range(within.clone()).find(|(_, record)| record.batch.is_some());
        let limit = known.map_or(within.end, |(offset, _)| *offset);
        let end = batches.iter().map(|batch| batch.end).find(|end| *end >= within.start.plus(count));
        let batch = within.start..end.map_or(limit, |end| end.min(limit));
        for offset in each(batch.clone()) {
            self.records.insert_mut(offset, InFlightRecord { batch: Some(batch.clone()), ..InFlightRecord::NEW });
        }
        batch
    }

    /// Offsets before the window are ignored.
    ///
    /// # Errors
    /// If the member doesn't hold one of the others. Then none of them changes.
    pub fn acknowledge(
        &mut self,
        member: &MemberId,
        acknowledgements: &[(Offset, AcknowledgeType)],
        limits: ShareLimits,
        now: Tick,
    ) -> Result<Changes, AcknowledgeError> {
        let (mut after, mut changes) = (self.clone(), Vec::new());
        for &(offset, kind) in acknowledgements.iter().filter(|(offset, _)| *offset >= self.start_offset) {
            let record = match after.record(offset) {
                None if self.records.is_empty() => return Err(AcknowledgeError::NotAcquired),
                record => record.ok_or(AcknowledgeError::PastTheEnd)?,
            };
            if record.lock().ok_or(AcknowledgeError::NotAcquired)?.0 != member {
                return Err(AcknowledgeError::OtherHolder);
            }
            let state = match kind {
                AcknowledgeType::Gap => RecordState::Archived(ArchiveReason::Gap),
                AcknowledgeType::Accept => RecordState::Acknowledged,
                AcknowledgeType::Release => released(record, limits),
                AcknowledgeType::Reject => RecordState::Archived(ArchiveReason::Rejected),
                AcknowledgeType::Renew if !limits.allows_renewal => return Err(AcknowledgeError::RenewalDisabled),
                AcknowledgeType::Renew => {
                    RecordState::Acquired { holder: member.clone(), until: now.plus_ms(limits.lock_duration_ms.into()) }
                }
            };
            changes.extend(after.change(vec![offset], |_, record| record.state = state.clone()));
        }
        *self = after;
        Ok(self.persist(changes))
    }

    /// Ends the locks that `ends` picks by holder and deadline.
    pub fn release(&mut self, limits: ShareLimits, ends: impl Fn(&MemberId, Tick) -> bool) -> Changes {
        let offsets = self.offsets(|_, record| record.lock().is_some_and(|(holder, until)| ends(holder, until)));
        let changes = self.change(offsets, |_, record| record.state = released(record, limits));
        self.persist(changes)
    }

    /// Gives up on everything before the log start offset.
    pub fn skip_to(&mut self, log_start: Offset) -> Changes {
        self.unvisited = None;
        let offsets = self.offsets(|offset, record| offset < log_start && !record.is_finished());
        let changes = self.change(offsets, |_, record| record.state = RecordState::Archived(ArchiveReason::Deleted));
        self.settle();
        self.start_offset = self.start_offset.max(log_start);
        self.next_fetch_offset = self.next_fetch_offset.max(log_start);
        changes
    }

    /// Keeps only what was persisted, so deliveries in progress are forgotten and don't count.
    pub fn unload(&mut self) -> Changes {
        let changes = self.change(self.offsets(|_, record| record.lock().is_some()), |_, record| {
            (record.state, record.delivery_count) = (RecordState::Available, record.delivery_count - 1);
        });
        // The coordinator merges neighbours that have the same state and count.
        let records: Changes = self.records().map(|(offset, record)| (offset, record.clone())).collect();
        for run in records.chunk_by(|(_, a), (_, b)| a.state == b.state && a.delivery_count == b.delivery_count) {
            let (first, record) = &run[0];
            let offsets = *first..first.plus(run.len() as i64);
            let batch = (record.delivery_count > 0 || record.is_finished()).then(|| offsets.clone());
            if batch.is_none() && offsets.end == self.end_offset() {
                each(offsets).for_each(|offset| _ = self.records.remove_mut(&offset));
            } else {
                self.change(each(offsets).collect(), |_, record| record.batch.clone_from(&batch));
            }
        }
        let gap = self.records().find(|(_, record)| record.batch.is_none());
        self.unvisited = gap.map(|(offset, _)| offset..self.end_offset());
        self.settle();
        changes
    }

    fn offsets(&self, is_wanted: impl Fn(Offset, &InFlightRecord) -> bool) -> Vec<Offset> {
        self.records().filter(|(offset, record)| is_wanted(*offset, record)).map(|(offset, _)| offset).collect()
    }

    fn change(&mut self, offsets: Vec<Offset>, change: impl Fn(Offset, &mut InFlightRecord)) -> Changes {
        let changed = offsets.into_iter().filter_map(|offset| {
            let record = self.records.get_mut(&offset)?;
            change(offset, record);
            Some((offset, record.clone()))
        });
        changed.collect()
    }

    fn persist(&mut self, changes: Changes) -> Changes {
        if changes.iter().any(|(_, record)| record.lock().is_none()) {
            let delivery_complete_count = self.records.values().filter(|it| it.is_finished()).count() as i64;
            self.checkpoint = Some(Checkpoint { start_offset: self.start_offset, delivery_complete_count });
        }
        self.settle();
        changes
    }

    /// Moves the start offset past finished records.
    fn settle(&mut self) {
        let limit = self.unvisited.as_ref().map_or(Offset(i64::MAX), |unvisited| unvisited.start);
        let can_leave = |it: &InFlightRecord| it.is_finished() && it.batch.as_ref().is_none_or(|it| it.end <= limit);
        while self.record(self.start_offset).is_some_and(can_leave) {
            self.records.remove_mut(&self.start_offset);
            self.start_offset = self.start_offset.plus(1);
        }
        let available = self.records().find(|(_, record)| record.state == RecordState::Available);
        self.next_fetch_offset = available.map_or(self.end_offset(), |(offset, _)| offset);
        self.next_expiry = self.records.values().filter_map(|record| Some(record.lock()?.1)).min();
    }
}

fn released(record: &InFlightRecord, limits: ShareLimits) -> RecordState {
    if record.delivery_count >= limits.delivery_count_limit {
        RecordState::Archived(ArchiveReason::DeliveryLimit)
    } else {
        RecordState::Available
    }
}

/// How many of a batch's available records, with these delivery counts, go out in a fetch of their own. Once one has
/// used half of its attempts, each failure halves the number, and a last attempt is made alone. `None` until then.
fn throttle(counts: &[u16], batch_size: usize, limit: u16) -> Option<usize> {
    let threshold = limit.div_ceil(2).max(2);
    let suspect = counts.iter().position(|count| *count >= threshold)?;
    let halved = (batch_size >> (counts[suspect] - threshold + 1)).max(1);
    let last_attempt = counts.iter().position(|count| limit > 2 && *count == limit - 1);
    let size = if halved > suspect { halved } else { counts.len() };
    Some(last_attempt.map_or(size, |position| size.min(position.max(1))))
}
