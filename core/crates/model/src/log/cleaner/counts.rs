//! How much a cleaning did, and why.

use crate::rules::record_retention::RecordRetention;

/// Records, batches and bytes of the segments that a cleaning wrote anew.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub read_bytes: u64,
    pub written_bytes: u64,
    /// As Kafka counts them: of a batch that goes as a whole, because of its transaction, none.
    pub read_records: u64,
    /// Markers count too.
    pub written_records: u64,
    /// They went because a later record has the same key.
    pub replaced_records: u64,
    /// They went because their delete horizon had passed.
    pub expired_tombstones: u64,
    /// They are the last of their key, and stay until their delete horizon.
    pub waiting_tombstones: u64,
    pub records_without_key: u64,
    /// Records of aborted transactions, which went.
    pub aborted_records: u64,
    /// They went with the last trace of their transactions.
    pub expired_markers: u64,
    /// Nothing of their transactions is left, but readers still have time to get past them.
    pub waiting_markers: u64,
    /// Batches that stay though they are empty.
    pub empty_batches: u64,
    /// Batches of which nothing stays.
    pub gone_batches: u64,
}

impl Counts {
    pub(super) fn note(&mut self, retention: RecordRetention) {
        match retention {
            RecordRetention::NotMapped | RecordRetention::Latest => {}
            RecordRetention::Tombstone => self.waiting_tombstones += 1,
            RecordRetention::Replaced => self.replaced_records += 1,
            RecordRetention::Expired => self.expired_tombstones += 1,
            RecordRetention::NoKey => self.records_without_key += 1,
        }
    }
}
