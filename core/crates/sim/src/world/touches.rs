//! The event that last changed each subject. Snapshots share it, because it grows with the run.
//!
//! An event names its subjects and what its decision was based on, and its causes are derived from this table. The
//! table is history, which a world's hash ignores. Soak runs and pipeline searches skip it (`World::without_causes`).

use rpds::RedBlackTreeMapSync;

use crate::event::Subject;
use crate::ids::{EventId, MessageId, PartitionId, RecordId};

/// Records and messages are nearly all of the entries, so they have maps with small keys.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Touches {
    records: RedBlackTreeMapSync<RecordId, EventId>,
    messages: RedBlackTreeMapSync<MessageId, EventId>,
    others: RedBlackTreeMapSync<(Subject, PartitionId), EventId>,
}

impl Touches {
    pub(super) fn get(&self, subject: Subject, partition: PartitionId) -> Option<EventId> {
        match subject {
            Subject::Record(id) => self.records.get(&id),
            Subject::Message(id) => self.messages.get(&id),
            _ => self.others.get(&key(subject, partition)),
        }
        .copied()
    }

    pub(super) fn insert(&mut self, subject: Subject, partition: PartitionId, event: EventId) {
        match subject {
            Subject::Record(id) => self.records.insert_mut(id, event),
            Subject::Message(id) => self.messages.insert_mut(id, event),
            _ => self.others.insert_mut(key(subject, partition), event),
        }
    }
}

/// Where a subject is one of many, each partition has its own.
fn key(subject: Subject, partition: PartitionId) -> (Subject, PartitionId) {
    (subject, if subject.is_of_partition() { partition } else { PartitionId::FIRST })
}
