//! Committed offsets, also those of transactions that are still open (Kafka: `OffsetMetadataManager`).
//!
//! A group's coordinator keeps what a transaction commits aside until its marker comes. Readers that want to be sure
//! wait for that (`require_stable`): they would begin before what the transaction has dealt with, or after it.

use crate::ids::{GroupId, Offset, PartitionId, ProducerId, Tick};
use litemap::LiteMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommittedOffset {
    /// The next one to be read.
    pub offset: Offset,
    /// Where the commit stands in the group's partition of `__consumer_offsets`.
    pub written_at: Offset,
    pub time: Tick,
}

type Offsets = LiteMap<(GroupId, PartitionId), CommittedOffset>;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupOffsets {
    committed: Offsets,
    /// By the producer in whose transaction they are.
    pending: LiteMap<ProducerId, Offsets>,
}

impl GroupOffsets {
    /// `OffsetCommit`, or with a producer `TxnOffsetCommit`.
    pub fn commit(
        &mut self,
        producer: Option<ProducerId>,
        group: GroupId,
        partition: PartitionId,
        commit: CommittedOffset,
    ) {
        let into = producer.map_or(&mut self.committed, |producer| self.pending.entry(producer).or_default());
        into.insert((group, partition), commit);
    }

    /// A marker has come: what the producer has committed counts, or never will. A commit that was written later stays.
    pub fn end_transaction(&mut self, producer: ProducerId, aborts: bool) {
        for (whose, commit) in self.pending.remove(&producer).filter(|_| !aborts).unwrap_or_default() {
            let is_older = |known: &CommittedOffset| known.written_at > commit.written_at;
            if !self.committed.get(&whose).is_some_and(is_older) {
                self.committed.insert(whose, commit);
            }
        }
    }

    /// A tombstone has come. It also takes the offset out of open transactions.
    pub fn forget(&mut self, group: GroupId, partition: PartitionId) {
        self.committed.remove(&(group, partition));
        self.pending.iter_mut().for_each(|(_, pending)| _ = pending.remove(&(group, partition)));
    }

    /// The groups that have committed something in this partition.
    pub fn groups(&self, partition: PartitionId) -> impl Iterator<Item = GroupId> {
        self.committed.keys().filter(move |(_, of)| *of == partition).map(|(group, _)| *group)
    }

    #[must_use]
    pub fn committed(&self, group: GroupId, partition: PartitionId) -> Option<CommittedOffset> {
        self.committed.get(&(group, partition)).copied()
    }

    /// `UNSTABLE_OFFSET_COMMIT`: an open transaction may change it.
    #[must_use]
    pub fn is_unstable(&self, group: GroupId, partition: PartitionId) -> bool {
        self.pending.values().any(|pending| pending.contains_key(&(group, partition)))
    }
}
