//! What the small files beside a log say: read whole, each by its own decoder.

use std::collections::BTreeMap;

use super::broker::{Broker, point_of};
use super::name::{Kind, kind_of, offset_in};
use super::snapshots::Snapshots;
use crate::files::{FileProblem, LeaderEpochCheckpoint, PartitionMetadata, ProducerSnapshot, TransactionIndex, Uuid};
use crate::ids::Offset;
use crate::inspect::FileGiven;
use crate::rules::epoch_cache::EpochEntry;
use crate::rules::last_stable_offset::AbortedTxn;

/// What was read of the small files. Files are named by their place in the folder's list.
#[derive(Clone, Debug, Default)]
pub(super) struct Beside {
    /// By base offset: the file and its bytes.
    pub(super) offset_indexes: BTreeMap<Offset, (usize, Vec<u8>)>,
    pub(super) time_indexes: BTreeMap<Offset, (usize, Vec<u8>)>,
    pub(super) aborted: BTreeMap<Offset, (usize, Vec<AbortedTxn>)>,
    pub(super) epochs: Option<(usize, Vec<EpochEntry>)>,
    pub(super) snapshots: Snapshots,
    pub(super) high_watermark: Option<(usize, Offset)>,
    /// Below it everything was flushed to disk.
    pub(super) recovery_point: Option<(usize, Offset)>,
    pub(super) topic_id: Option<Uuid>,
    pub(super) log_start: Option<Offset>,
    pub(super) cleaned_to: Option<Offset>,
}

impl Beside {
    /// Takes a file of the partition.
    ///
    /// # Errors
    /// What is wrong with the file by itself; of an index that is found later, when its log is read.
    pub(super) fn take(&mut self, (file, name): (usize, &str), bytes: &[u8]) -> Result<(), FileProblem> {
        let base = offset_in(name).unwrap_or_default();
        match kind_of(name) {
            Kind::OffsetIndex => _ = self.offset_indexes.insert(base, (file, bytes.to_vec())),
            Kind::TimeIndex => _ = self.time_indexes.insert(base, (file, bytes.to_vec())),
            Kind::TxnIndex => {
                let whole = TransactionIndex::whole_entries(bytes)?.entries;
                self.aborted.insert(base, (file, whole));
                TransactionIndex::decode(bytes)?;
            }
            Kind::Snapshot => self.snapshots.take(file, base, &ProducerSnapshot::decode(bytes)?),
            Kind::LeaderEpochs => {
                self.epochs = LeaderEpochCheckpoint::decode(bytes)?.map(|checkpoint| (file, checkpoint.entries));
            }
            Kind::Metadata => self.topic_id = Some(PartitionMetadata::decode(bytes)?.topic_id),
            Kind::QuorumState => _ = crate::files::QuorumState::decode(bytes)?,
            _ => {}
        }
        Ok(())
    }

    /// Takes what the broker's files say of the partition `folder`, as `orders-0`.
    pub(super) fn take_broker(&mut self, broker: &Broker, folder: &str, files: &[FileGiven]) {
        let place = |kind: Kind| files.iter().position(|file| kind_of(&file.name) == kind);
        let mark = point_of(&broker.high_watermarks, folder);
        self.high_watermark = place(Kind::HighWatermarks).zip(mark);
        // A partition that the file does not name was never flushed, for all the broker knows.
        let point = broker.recovery_points.as_ref().map(|_| point_of(&broker.recovery_points, folder));
        self.recovery_point = place(Kind::RecoveryPoints).zip(point.map(Option::unwrap_or_default));
        self.log_start = point_of(&broker.log_starts, folder);
        self.cleaned_to = point_of(&broker.cleaned, folder);
    }
}
