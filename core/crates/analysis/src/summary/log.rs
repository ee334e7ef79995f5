//! Which records each replica of a partition has, and how the latest leader's log changes.
//!
//! This alone decides what a leader lacks. Lessons, the sandbox and drills read it record by record, and a served
//! cluster batch by batch.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::ops::Range;
use std::sync::Arc;

use litemap::LiteMap;
use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

use super::Cause;
use super::finding::{Reason, Stamp};
use super::overdue::GRACE_MS;
use crate::ids::{BrokerId, LeaderEpoch, Offset, ProducerId, ProducerIndex, RecordId, Tick};
use crate::queries::is_abort_marker;
use crate::world::StoredBatch;

/// An offset alone is ambiguous, because a truncation or a new topic uses it again.
pub(super) type EntryId = (Offset, RecordId);

/// What one entry stands for.
#[derive(Clone, Copy, Debug, Default)]
pub(super) enum Granularity {
    #[default]
    Record,
    /// For heavy traffic. Keys and transactions aren't followed.
    Batch,
}

impl Granularity {
    pub(super) fn entries(self, batch: &StoredBatch, written: Stamp) -> impl Iterator<Item = (EntryId, Entry)> {
        let whole = Entry { written, timestamp: written.tick, key: None, kind: EntryKind::Value, transaction: None };
        let (records, whole) = match self {
            Granularity::Record => (Some(entries_of(batch, written)), None),
            Granularity::Batch => (None, (!batch.batch.attributes.is_control()).then(|| (batch_id(batch), whole))),
        };
        records.into_iter().flatten().chain(whole)
    }
}

/// A batch's last offset and epoch, neither of which compaction changes.
pub(super) fn batch_id(batch: &StoredBatch) -> EntryId {
    (batch.last_offset(), epoch_name(batch))
}

/// A name that tells the entries of diverged logs apart.
fn epoch_name(batch: &StoredBatch) -> RecordId {
    RecordId { producer: ProducerIndex(0), count: batch.leader_epoch().0.unsigned_abs() }
}

pub(super) const OFFSET_MAX: Offset = Offset(i64::MAX);

/// The ids at these offsets.
pub(super) fn ids(offsets: Range<Offset>) -> Range<EntryId> {
    let first = RecordId { producer: ProducerIndex(0), count: 0 };
    (offsets.start, first)..(offsets.end.max(offsets.start), first)
}

/// Stands in for a key or a value. It is only ever compared for equality.
pub(super) fn fingerprint(content: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    content.hash(&mut hasher);
    hasher.finish()
}

#[derive(Debug)]
pub(super) struct Entry {
    pub written: Stamp,
    pub timestamp: Tick,
    pub key: Option<u64>,
    pub kind: EntryKind,
    pub transaction: Option<ProducerId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EntryKind {
    Value,
    Tombstone,
    Marker { aborts: bool },
}

/// How a record left a log without being lost.
#[derive(Clone, Debug)]
pub(super) enum Cleanup {
    Deleted(Arc<Reason>),
    Compacted,
    TombstoneExpired(Arc<Reason>),
}

/// How a replica lost a record that it once had.
#[derive(Clone, Copy, Debug)]
pub(super) enum Removal {
    PowerLoss,
    Erased,
    Truncated,
}

type Entries = RedBlackTreeMapSync<EntryId, Arc<Entry>>;

#[derive(Clone, Debug, Default)]
pub(super) struct Replica {
    pub entries: Entries,
    /// A crash event doesn't say how much of each log survived. The replica's next event does.
    pub power_loss: Option<Stamp>,
    pub removed: RedBlackTreeMapSync<EntryId, (Removal, Stamp)>,
}

impl Replica {
    pub(super) fn truncate(&mut self, end: Offset, removal: Removal, at: Stamp) {
        while let Some(id) = self.entries.last().map(|(id, _)| *id).filter(|(offset, _)| *offset >= end) {
            self.entries.remove_mut(&id);
            self.removed.insert_mut(id, (removal, at));
        }
    }

    /// Applies a pending power loss, now that the log is known to end here.
    pub(super) fn recover(&mut self, end: Offset) {
        if let Some(at) = self.power_loss.take() {
            self.truncate(end, Removal::PowerLoss, at);
        }
    }

    pub(super) fn entries_before(&self, end: Offset) -> Vec<EntryId> {
        self.entries.range(ids(Offset::ZERO..end)).map(|(id, _)| *id).collect()
    }
}

/// What an event did to the leader's log. Each list is in ascending order.
#[derive(Debug, Default)]
pub(super) struct LogChange {
    pub lost: Vec<EntryId>,
    pub added: Vec<EntryId>,
    /// The records whose transaction ended, and whether it was aborted.
    pub decided: Vec<(RecordId, bool)>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Log {
    /// The leader's records, and those that were cleaned up but haven't settled. It has no markers.
    pub entries: Entries,
    pub replicas: LiteMap<BrokerId, Replica>,
    pub end: Offset,
    pub leader: Option<(LeaderEpoch, BrokerId)>,
    /// The entries that some replica has cleaned up.
    cleanups: RedBlackTreeMapSync<EntryId, Cleanup>,
    /// Those of them that the leader has cleaned up too.
    unreadable: RedBlackTreeSetSync<EntryId>,
    undecided: RedBlackTreeSetSync<(ProducerId, EntryId)>,
    /// For each record whose transaction has ended, whether it was aborted.
    outcomes: RedBlackTreeMapSync<EntryId, bool>,
    /// How many entries have become counts, and the offset after the last one.
    pub settled: usize,
    settled_end: Offset,
    pub has_tombstones: bool,
    /// The keys of the values that retention has deleted, each with its last deletion.
    pub expired_keys: RedBlackTreeMapSync<u64, Arc<Reason>>,
    /// When each key's oldest value that compaction has removed was written, unless a tombstone followed it.
    pub compacted_keys: RedBlackTreeMapSync<u64, Stamp>,
    /// The first record and the end of the last transaction that was open for long.
    pub long_transaction: Option<(Stamp, Tick)>,
}

impl Log {
    fn leader_entries(&self) -> Option<&Entries> {
        Some(&self.replicas.get(&self.leader?.1)?.entries)
    }

    /// The first offset that can be read.
    pub(super) fn start(&self) -> Offset {
        self.entries.keys().find(|id| self.cleanup(id).is_none()).map_or(self.end, |(offset, _)| *offset)
    }

    pub(super) fn ends_with_marker(&self) -> bool {
        let last = self.leader_entries().and_then(Entries::last);
        last.is_some_and(|(_, entry)| matches!(entry.kind, EntryKind::Marker { .. }))
    }

    /// When the leader's first entry at or after this offset was written.
    pub(super) fn written_at(&self, offset: Offset) -> Option<Stamp> {
        self.leader_entries()?.range(ids(offset..OFFSET_MAX)).next().map(|(_, entry)| entry.written)
    }

    /// Why the leader no longer has this entry.
    pub(super) fn cleanup(&self, id: &EntryId) -> Option<&Cleanup> {
        self.cleanups.get(id).filter(|_| self.unreadable.contains(id))
    }

    pub(super) fn has_stored(&self, id: &EntryId) -> bool {
        id.0 < self.settled_end || self.entries.contains_key(id)
    }

    pub(super) fn is_aborted(&self, id: &EntryId) -> bool {
        self.outcomes.get(id) == Some(&true)
    }

    pub(super) fn replica(&mut self, broker: BrokerId) -> &mut Replica {
        self.replicas.entry(broker).or_default()
    }

    pub(super) fn copy(&mut self, follower: BrokerId, batch: &StoredBatch, at: Stamp, unit: Granularity) {
        self.replica(follower).recover(batch.base_offset());
        for (id, entry) in unit.entries(batch, at) {
            let known = self.replicas.values().find_map(|replica| replica.entries.get(&id)).or(self.entries.get(&id));
            // A delayed fetch response mustn't bring back a record that has been counted.
            if let Some(entry) = known.cloned().or_else(|| (id.0 >= self.settled_end).then(|| Arc::new(entry))) {
                self.replica(follower).entries.insert_mut(id, entry);
                self.replica(follower).removed.remove_mut(&id);
            }
        }
    }

    /// A follower starts again at `end`, and can serve the leader's earlier records from the remote store.
    pub(super) fn adopt(&mut self, follower: BrokerId, leader: BrokerId, end: Offset) {
        let entries = self.replica(leader).entries.clone();
        let replica = self.replica(follower);
        (replica.entries, replica.power_loss) = Default::default();
        for (id, entry) in entries.range(ids(Offset::ZERO..end)) {
            replica.entries.insert_mut(*id, Arc::clone(entry));
            replica.removed.remove_mut(id);
        }
    }

    /// A deposed leader's append changes only its own replica.
    pub(super) fn append(
        &mut self,
        leader: BrokerId,
        batch: &StoredBatch,
        at: Stamp,
        unit: Granularity,
    ) -> Option<LogChange> {
        // A cluster's first leaders start without an event.
        let is_current = *self.leader.get_or_insert((batch.leader_epoch(), leader)) == (batch.leader_epoch(), leader);
        let mut change = LogChange::default();
        for (id, entry) in unit.entries(batch, at) {
            let entry = Arc::new(entry);
            if is_current {
                self.add(id, &entry, &mut change);
                self.end = batch.next_offset();
            }
            self.replica(leader).entries.insert_mut(id, entry);
        }
        is_current.then_some(change)
    }

    /// Makes this broker's log the leader's, unless a later epoch has begun.
    pub(super) fn elect(&mut self, leader: BrokerId, epoch: LeaderEpoch, end: Offset) -> Option<LogChange> {
        self.replica(leader).recover(end);
        if self.leader.is_some_and(|(current, _)| epoch < current) {
            return None;
        }
        (self.leader, self.end) = (Some((epoch, leader)), end);
        let (kept, mut change) = (self.replica(leader).entries.clone(), LogChange::default());
        for (id, entry) in &self.entries.clone() {
            if !kept.contains_key(id) && !self.cleanups.contains_key(id) {
                self.entries.remove_mut(id);
                entry.transaction.into_iter().for_each(|producer| _ = self.undecided.remove_mut(&(producer, *id)));
                change.lost.push(*id);
            }
        }
        self.unreadable = self.cleanups.keys().copied().filter(|id| !kept.contains_key(id)).collect();
        kept.iter().for_each(|(id, entry)| self.add(*id, entry, &mut change));
        Some(change)
    }

    fn add(&mut self, id: EntryId, entry: &Arc<Entry>, change: &mut LogChange) {
        if let (EntryKind::Marker { aborts }, Some(producer)) = (entry.kind, entry.transaction) {
            let before = ids(Offset::ZERO..id.0);
            for open @ (_, id) in self.undecided.clone().range((producer, before.start)..(producer, before.end)) {
                let is_first = self.long_transaction.is_none_or(|(_, ended)| ended < entry.written.tick);
                let opened = self.entries.get(id).map_or(entry.written, |first| first.written);
                if is_first && opened.tick.plus_ms(GRACE_MS) <= entry.written.tick {
                    self.long_transaction = Some((opened, entry.written.tick));
                }
                self.undecided.remove_mut(open);
                self.outcomes.insert_mut(*id, aborts);
                change.decided.push((id.1, aborts));
            }
        } else if !self.entries.contains_key(&id) {
            self.entries.insert_mut(id, Arc::clone(entry));
            change.added.push(id);
            self.has_tombstones |= entry.kind == EntryKind::Tombstone;
            if let Some(producer) = entry.transaction.filter(|_| !self.outcomes.contains_key(&id)) {
                self.undecided.insert_mut((producer, id));
            }
        }
    }

    pub(super) fn clean_up(&mut self, broker: BrokerId, id: EntryId, cleanup: &Cleanup) {
        self.replica(broker).entries.remove_mut(&id);
        self.note_cleanup(id, cleanup, self.leader.is_some_and(|(_, leader)| leader == broker));
    }

    fn note_cleanup(&mut self, id: EntryId, cleanup: &Cleanup, at_leader: bool) {
        if !self.entries.contains_key(&id) {
            return;
        }
        if at_leader {
            self.unreadable.insert_mut(id);
        }
        if !self.cleanups.contains_key(&id) {
            if let (Cleanup::Deleted(reason), Entry { key: Some(key), kind, .. }) = (cleanup, &*self.entries[&id]) {
                match (reason.cause, kind) {
                    (
                        Cause::RetentionTime { .. } | Cause::RetentionSize { .. } | Cause::OldTimestamps { .. },
                        EntryKind::Value,
                    ) => self.expired_keys.insert_mut(*key, Arc::clone(reason)),
                    _ => _ = self.expired_keys.remove_mut(key),
                }
            }
            if let (Cleanup::Compacted, &Entry { key: Some(key), kind, written, .. }) = (cleanup, &*self.entries[&id]) {
                if kind != EntryKind::Value {
                    self.compacted_keys.remove_mut(&key);
                } else if !self.compacted_keys.contains_key(&key) {
                    self.compacted_keys.insert_mut(key, written);
                }
            }
            self.cleanups.insert_mut(id, cleanup.clone());
        }
    }

    /// The topic is deleted. A successor starts with no leader and no offsets.
    pub(super) fn delete(&mut self, cleanup: &Cleanup) {
        self.entries.clone().keys().for_each(|id| self.note_cleanup(*id, cleanup, true));
        (self.replicas, self.undecided, self.leader, self.expired_keys, self.compacted_keys) = Default::default();
        (self.end, self.settled_end) = (Offset::ZERO, Offset::ZERO);
    }

    /// The entries before `end` that no replica has any more, so that no election can bring them back.
    pub(super) fn gone_everywhere(&self, end: Offset) -> Vec<EntryId> {
        let is_open = |id: &EntryId| {
            self.entries[id].transaction.is_some_and(|producer| self.undecided.contains(&(producer, *id)))
        };
        self.unreadable.range(ids(Offset::ZERO..end)).copied().filter(|id| !self.is_held(id) && !is_open(id)).collect()
    }

    pub(super) fn is_held(&self, id: &EntryId) -> bool {
        self.replicas.values().any(|replica| replica.entries.contains_key(id))
    }

    pub(super) fn settle(&mut self, id: &EntryId) {
        self.entries.remove_mut(id);
        self.cleanups.remove_mut(id);
        self.unreadable.remove_mut(id);
        self.outcomes.remove_mut(id);
        self.settled += 1;
        self.settled_end = self.settled_end.max(id.0.plus(1)).min(self.end);
    }
}

fn entries_of(batch: &StoredBatch, written: Stamp) -> impl Iterator<Item = (EntryId, Entry)> {
    let attributes = batch.batch.attributes;
    let transaction = (attributes.is_transactional() || attributes.is_control()).then_some(batch.batch.producer_id);
    batch.batch.records.iter().zip(&batch.names).map(move |(record, name)| {
        let (kind, name) = match record.value {
            // All markers have the same name.
            _ if attributes.is_control() => (EntryKind::Marker { aborts: is_abort_marker(batch) }, epoch_name(batch)),
            Some(_) => (EntryKind::Value, *name),
            None => (EntryKind::Tombstone, *name),
        };
        let (timestamp, key) = (Tick(record.timestamp_ms), record.key.as_deref().map(fingerprint));
        ((record.offset, name), Entry { written, timestamp, key, kind, transaction })
    })
}
