//! One group's progress through one partition, and the state of each record that follows from it.

use std::ops::Range;
use std::sync::Arc;

use litemap::LiteMap;
use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

use super::Cause;
use super::account::ReadState;
use super::finding::{Reason, Stamp};
use super::log::{Cleanup, Entry, EntryId, EntryKind, Log, OFFSET_MAX, ids};
use crate::ids::{ConsumerIndex, Offset, RecordId, Tick};
use crate::rules::fold::Program;
use crate::world::StoredBatch;

/// What a group has done with one record.
#[derive(Clone, Debug, Default)]
pub(super) struct Delivery {
    /// The last poll that returned it.
    pub polled: Option<(ConsumerIndex, Stamp)>,
    pub in_progress: u32,
    pub processed: Repeats,
    /// When it was first processed.
    pub done_at: Option<Tick>,
    /// A handler repeated its effect, so it already counts as a duplicate.
    pub has_repeated_effect: bool,
    /// A call for it had its effect, but timed out.
    pub has_timed_out: bool,
    /// It only counts as processed because an external client committed its offset.
    pub is_assumed: bool,
    /// By transactions that committed its offset.
    pub committed: Repeats,
    /// A transaction had committed its result before its last poll.
    pub has_earlier_result: bool,
    /// Since its last poll, when it was last part of a commit.
    pub claimed: Option<Stamp>,
    /// Since its last poll, when the group's offset first moved past it.
    pub first_commit: Option<Stamp>,
    /// The group's offset had moved past it before its last poll.
    pub was_committed: bool,
    /// The consumer that last polled it has `enable.auto.commit`.
    pub auto_commits: bool,
    /// The application went back on purpose, so its next poll is a replay.
    pub expects_replay: bool,
    pub is_replay: bool,
    /// The group passed it by a seek, or after compaction had removed it. A failover can bring such a record back.
    pub is_excused: bool,
    /// Why the group moved past it without processing it.
    pub passed: Option<Arc<Reason>>,
    /// Why it was polled again.
    pub redelivered: Option<Arc<Reason>>,
    /// The records that handlers have sent for it.
    pub outputs: Vec<RecordId>,
}

/// How often something was done to a record, not counting replays.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Repeats {
    #[default]
    Never,
    Once,
    Several,
}

impl Repeats {
    /// Returns whether this is the first duplicate.
    pub(super) fn add(&mut self, is_replay: bool) -> bool {
        let is_duplicate = *self == Repeats::Once && !is_replay;
        *self = if is_duplicate || *self == Repeats::Several { Repeats::Several } else { Repeats::Once };
        is_duplicate
    }
}

/// What a group keeps of its records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Table {
    /// Rows, or each key's last value.
    Values,
    /// Sums or counts, which need every record.
    Totals,
}

impl From<Program> for Table {
    fn from(program: Program) -> Self {
        if program == Program::Latest { Table::Values } else { Table::Totals }
    }
}

/// A consumer that has a position in the partition.
#[derive(Clone, Debug)]
pub(super) struct Reader {
    pub position: Offset,
    pub buffer: Vec<Arc<StoredBatch>>,
    /// When its position was last set, and the first offset since then that no transaction has committed.
    pub positioned: Stamp,
    pub uncommitted_from: Offset,
    /// What set its position, if that can bring back records that it has polled.
    pub rewind: Option<Reason>,
}

#[derive(Clone, Debug)]
pub(super) struct Progress {
    pub deliveries: RedBlackTreeMapSync<EntryId, Delivery>,
    pub readers: LiteMap<ConsumerIndex, Reader>,
    /// The group should read what was written since it subscribed, and everything from `first_position` on.
    pub subscribed: Stamp,
    first_position: Offset,
    /// Every record before this has been polled or passed.
    pub frontier: Offset,
    /// When it last finished a record.
    pub worked_until: Tick,
    /// When it last got records, or else subscribed.
    pub advanced: Stamp,
    /// The last commit that changed the offset.
    pub commit: Option<(Offset, Stamp)>,
    /// The last time that the group lost its committed offset or its position, and the offset that it had.
    pub setback: Option<(Offset, Reason)>,
    /// The last time that offsets which the group had passed became free again, and how far it had got.
    pub rewritten: Option<(Offset, Reason)>,
    /// Why it keeps getting the same records, if it has neither reached a new one nor committed since.
    pub livelock: Option<Reason>,
    /// Where its last poll began, if a missed poll had brought it back there.
    pub repeated_poll: Option<(Offset, Reason)>,
    /// A cache for the running count, and the offsets for which it may be out of date.
    pub skipped: RedBlackTreeSetSync<EntryId>,
    pub unchecked: Option<Range<Offset>>,
    /// The consumer that was last assigned the partition.
    pub owner: Option<ConsumerIndex>,
    /// Where the group began, if it had no committed offset.
    pub initial_reset: Option<(Offset, Reason)>,
    /// Why there was still no committed offset when the partition was next assigned.
    pub missed_commit: Option<Reason>,
    /// In a compacted topic: the keys whose last polled record was a value, with its offset.
    live_keys: RedBlackTreeMapSync<u64, Offset>,
}

impl Progress {
    pub(super) fn new(subscribed: Stamp, first_position: Offset) -> Self {
        Progress {
            deliveries: RedBlackTreeMapSync::default(),
            readers: LiteMap::new(),
            subscribed,
            first_position,
            frontier: Offset::ZERO,
            advanced: subscribed,
            commit: None,
            setback: None,
            rewritten: None,
            livelock: None,
            repeated_poll: None,
            skipped: RedBlackTreeSetSync::default(),
            unchecked: None,
            worked_until: subscribed.tick,
            owner: None,
            initial_reset: None,
            missed_commit: None,
            live_keys: RedBlackTreeMapSync::default(),
        }
    }

    /// The one rule for a record's state. `aborted_output` finds an abort that discarded a delivery's result.
    pub(super) fn state(
        &self,
        log: &Log,
        id: &EntryId,
        aborted_output: &dyn Fn(&Delivery) -> Option<Reason>,
    ) -> ReadState {
        let (untouched, offset) = (Delivery::default(), id.0);
        let (entry, delivery) = (&log.entries[id], self.deliveries.get(id).unwrap_or(&untouched));
        if delivery.processed != Repeats::Never {
            return match aborted_output(delivery) {
                Some(reason) if self.commit.is_some_and(|(committed, _)| offset < committed) => {
                    ReadState::Skipped(reason)
                }
                Some(_) => ReadState::InProgress,
                None => ReadState::Processed,
            };
        }
        let (cleanup, resumes_at) = (log.cleanup(id), self.resumes_at());
        let is_behind = cleanup.is_some() || resumes_at.is_none_or(|next| offset < next);
        let is_buffered = |reader: &Reader| {
            reader.position <= offset && reader.buffer.iter().any(|batch| batch.name_at(offset) == Some(id.1))
        };
        match (cleanup, delivery.passed.as_deref().filter(|_| is_behind)) {
            _ if delivery.in_progress > 0 => ReadState::InProgress,
            _ if !self.should_read(id, entry) || log.is_aborted(id) => ReadState::Exempt,
            (Some(_), _) if self.readers.values().any(is_buffered) => ReadState::Waiting,
            _ if delivery.is_excused && is_behind => ReadState::Exempt,
            (_, Some(reason)) => ReadState::Skipped(*reason),
            (Some(Cleanup::Deleted(reason)), _) => ReadState::Skipped(self.committed_early(id).unwrap_or(**reason)),
            (Some(Cleanup::TombstoneExpired(reason)), _) if self.has_stale_value(id, entry) => {
                ReadState::Skipped(**reason)
            }
            (Some(_), _) => ReadState::Exempt,
            (None, None) => {
                self.committed_early(id).filter(|_| is_behind).map_or(ReadState::Waiting, ReadState::Skipped)
            }
        }
    }

    /// Why a record that counts as processed or exempt has made a table wrong, if it has.
    pub(super) fn table_damage(&self, log: &Log, id: &EntryId, table: Table) -> Option<Reason> {
        let (entry, delivery) = (&log.entries[id], self.deliveries.get(id));
        let polled = delivery.filter(|it| it.processed != Repeats::Never).and_then(|it| it.polled);
        match (polled, log.cleanup(id)) {
            (Some((consumer, at)), _) => log.is_aborted(id).then(|| Cause::AbortedRecordKept { consumer }.at(at)),
            (None, Some(Cleanup::Compacted)) if table == Table::Totals && self.should_read(id, entry) => {
                let is_due = !log.is_aborted(id) && delivery.is_none_or(|it| it.in_progress == 0);
                is_due.then(|| Cause::ChangeCompacted.at(entry.written))
            }
            (None, _) => None,
        }
    }

    /// `None` until it is known.
    pub(super) fn first_position(&self) -> Option<Offset> {
        Some(self.first_position).filter(|offset| *offset < OFFSET_MAX)
    }

    fn should_read(&self, id: &EntryId, entry: &Entry) -> bool {
        entry.written > self.subscribed || id.0 >= self.first_position
    }

    fn resumes_at(&self) -> Option<Offset> {
        self.readers.values().map(|reader| reader.position).min().or(self.commit.map(|(offset, _)| offset))
    }

    /// Whether an unprocessed tombstone had a value to delete. Polling it has already removed its key from `live_keys`.
    fn has_stale_value(&self, id: &EntryId, tombstone: &Entry) -> bool {
        self.deliveries.get(id).is_some_and(|it| it.polled.is_some())
            || tombstone.key.and_then(|key| self.live_keys.get(&key)).is_some_and(|value| *value < id.0)
    }

    fn committed_early(&self, id: &EntryId) -> Option<Reason> {
        let (consumer, _) = self.deliveries.get(id)?.polled?;
        let (_, at) = self.commit.filter(|(committed, _)| id.0 < *committed)?;
        Some(Cause::CommittedBeforeProcessing { consumer }.at(at))
    }

    /// Whether a record behind this consumer's position only went into the table of another process.
    pub(super) fn is_table_incomplete(&self, log: &Log, id: ConsumerIndex, started: Stamp) -> bool {
        let behind = ids(Offset::ZERO..self.readers.get(&id).map_or(Offset::ZERO, |reader| reader.uncommitted_from));
        let mut kept =
            self.deliveries.range(behind).filter(|(id, _)| log.entries.contains_key(id) && log.cleanup(id).is_none());
        kept.any(|(_, delivery)| delivery.polled.is_some_and(|(by, at)| by != id || at < started))
    }

    /// These records may have become skipped, or stopped being so.
    pub(super) fn touch(&mut self, offsets: Range<Offset>) {
        let earlier = self.unchecked.take().unwrap_or(offsets.clone());
        self.unchecked = Some(earlier.start.min(offsets.start)..earlier.end.max(offsets.end));
    }

    /// Looks for a livelock in a record that has just been polled.
    pub(super) fn note_poll(&mut self, id: &EntryId, is_first: bool) {
        let delivery = &self.deliveries[id];
        let redelivered = delivery.redelivered.as_deref().copied().filter(|_| !delivery.is_replay);
        let missed_poll = redelivered.filter(|reason| reason.cause.is_missed_poll());
        let is_third = missed_poll.is_some() && self.repeated_poll.is_some_and(|(offset, _)| offset == id.0);
        match delivery.processed {
            _ if is_third => self.livelock = self.livelock.or(missed_poll),
            _ if delivery.is_replay => self.livelock = None,
            Repeats::Never if missed_poll.is_none() => self.livelock = None,
            Repeats::Several => self.livelock = self.livelock.or(redelivered),
            _ => {}
        }
        if is_first {
            self.repeated_poll = missed_poll.map(|reason| (id.0, reason));
        }
        if !self.skipped.is_empty() {
            self.skipped.remove_mut(id);
        }
    }

    pub(super) fn update<T>(&mut self, id: EntryId, change: impl FnOnce(&mut Delivery) -> T) -> T {
        let mut delivery = self.deliveries.get(&id).cloned().unwrap_or_default();
        let result = change(&mut delivery);
        self.deliveries.insert_mut(id, delivery);
        result
    }

    pub(super) fn update_polled(&mut self, offsets: Range<Offset>, change: &mut dyn FnMut(&mut Delivery)) {
        for (id, _) in self.deliveries.clone().range(ids(offsets)).filter(|(_, it)| it.polled.is_some()) {
            self.deliveries.get_mut(id).into_iter().for_each(&mut *change);
        }
    }

    /// Sets a consumer's position. `reason` explains any gap that nothing else does.
    pub(super) fn set_position(&mut self, log: &Log, id: ConsumerIndex, to: Offset, at: Stamp, reason: Reason) {
        self.readers.insert(
            id,
            Reader { position: to, buffer: Vec::new(), positioned: at, uncommitted_from: to, rewind: None },
        );
        self.owner = Some(id);
        if let Some(&(last, _)) = self.skipped.last() {
            self.touch(to..last.plus(1));
        }
        self.first_position = self.first_position.min(to.max(log.start()));
        self.frontier = self.frontier.min(to);
        // A position beyond the log is reset before anything is read.
        if to <= log.end {
            self.pass(log, to, reason);
        }
    }

    /// Follows [`Progress::set_position`].
    pub(super) fn explain_rewind(&mut self, id: ConsumerIndex, reason: Reason) {
        self.readers.get_mut(&id).into_iter().for_each(|reader| reader.rewind = Some(reason));
    }

    /// The group has moved on to this offset.
    pub(super) fn pass(&mut self, log: &Log, to: Offset, reason: Reason) {
        for (id, entry) in log.entries.range(ids(self.frontier..to)) {
            let is_handled =
                |it: &Delivery| it.processed != Repeats::Never || it.in_progress > 0 || it.passed.is_some();
            if self.deliveries.get(id).is_some_and(is_handled) || !self.should_read(id, entry) {
                continue;
            }
            let rewrite = self.rewritten.filter(|(passed, _)| id.0 < *passed).map(|(_, reason)| reason);
            let reason = match log.cleanup(id) {
                Some(Cleanup::Deleted(deletion)) => **deletion,
                Some(Cleanup::TombstoneExpired(expiry)) if self.has_stale_value(id, entry) => **expiry,
                Some(_) => {
                    self.update(*id, |delivery| delivery.is_excused = true);
                    continue;
                }
                None => rewrite.unwrap_or(reason),
            };
            let passed = Some(Arc::new(self.committed_early(id).unwrap_or(reason)));
            self.update(*id, |delivery| delivery.passed = passed);
            self.touch(id.0..id.0.plus(1));
        }
        self.frontier = self.frontier.max(to);
    }

    /// The application chose to go from one offset to another, so nothing that it repeats or passes is a mistake.
    pub(super) fn allow_jump(&mut self, log: &Log, from: Offset, to: Offset) {
        self.update_polled(to..OFFSET_MAX, &mut |delivery| delivery.expects_replay = true);
        for (id, _) in log.entries.range(ids(from..to)).filter(|(id, _)| log.cleanup(id).is_none()) {
            self.update(*id, |delivery| delivery.is_excused = true);
        }
    }

    /// Rewinding the committed offset is as deliberate as a seek. Committing too far is a common mistake.
    pub(super) fn commit_explicitly(&mut self, log: &Log, offset: Offset) {
        if self.commit.is_some_and(|(before, _)| offset < before) {
            self.allow_jump(log, offset, offset);
        }
    }

    pub(super) fn set_commit(&mut self, offset: Option<Offset>, at: Stamp, if_lower: Cause) {
        let before = self.commit.map(|(offset, _)| offset);
        if offset < before {
            self.setback = before.map(|before| (before, if_lower.at(at)));
        }
        if offset != before {
            self.commit = offset.map(|offset| (offset, at));
            let covered = before.unwrap_or_default()..offset.unwrap_or_default();
            self.update_polled(covered, &mut |delivery| {
                delivery.claimed.get_or_insert(at);
                delivery.first_commit.get_or_insert(at);
            });
            (self.livelock, self.repeated_poll) = (None, None);
        }
    }

    /// A commit is all that a broker learns about an external client's work.
    pub(super) fn assume_processed(&mut self, log: &Log, end: Offset, at: Stamp) {
        let start = self.commit.map_or(Offset::ZERO, |(offset, _)| offset);
        for (id, _) in
            log.entries.range(ids(start..end)).filter(|(id, _)| log.cleanup(id).is_none() && !log.is_aborted(id))
        {
            self.update(*id, |delivery| {
                delivery.is_assumed |= delivery.processed == Repeats::Never;
                delivery.processed.add(true);
            });
            self.advanced = at;
        }
        self.first_position = self.first_position.min(end);
    }

    pub(super) fn track_key(&mut self, offset: Offset, entry: &Entry) {
        match (entry.key, entry.kind) {
            (Some(key), EntryKind::Value) => self.live_keys.insert_mut(key, offset),
            (Some(key), _) => _ = self.live_keys.remove_mut(&key),
            (None, _) => {}
        }
    }

    /// Its consumer stopped before it had processed the record.
    pub(super) fn abandon(&mut self, id: EntryId) {
        self.update(id, |delivery| delivery.in_progress = delivery.in_progress.saturating_sub(1));
        self.frontier = self.frontier.min(id.0);
        self.touch(id.0..id.0.plus(1));
    }

    /// The log has different records from this offset on.
    pub(super) fn rewrite(&mut self, from: Offset, reason: Reason) {
        if self.frontier > from {
            (self.rewritten, self.frontier) = (Some((self.frontier, reason)), from);
        }
    }

    pub(super) fn topic_deleted(&mut self, at: Stamp) {
        self.rewrite(Offset::ZERO, Cause::TopicRecreated.at(at));
        (self.commit, self.setback) = (None, None);
    }
}
