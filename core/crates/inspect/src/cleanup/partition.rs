//! What is in a partition's folder, before any log is read, and what the broker's files beside it say of it.

use super::stop::{Outcome, Stop};
use crate::files::OffsetCheckpoint;
use crate::ids::Offset;
use crate::inspect::{Kind, kind_of, offset_in};

/// Beside the folder: how far the cleaner got in each partition.
pub const CLEANER_CHECKPOINT: &str = "cleaner-offset-checkpoint";

const METADATA_TOPIC: &str = "__cluster_metadata";

/// A partition's folder.
#[derive(Debug)]
pub struct Partition {
    pub topic: String,
    pub number: i32,
    /// The base offsets of the segments, ascending; there is one at least.
    pub(super) bases: Vec<Offset>,
    /// The log ends at which snapshots of the producers were taken, ascending.
    pub(super) snapshots: Vec<Offset>,
    /// The names of all files that belong to a partition.
    pub(super) names: Vec<String>,
    pub(super) cleaned: OffsetCheckpoint,
    pub(super) log_start: Offset,
    /// None if the broker has not written it down.
    pub(super) high_watermark: Option<Offset>,
}

impl Partition {
    /// Reads the names of the files, and with `checkpoint` the broker's files beside them; one that is not there is an
    /// empty one.
    ///
    /// # Errors
    /// What a broker's cleaner would not clean, or not like this.
    pub fn read(
        topic: &str,
        number: i32,
        mut names: Vec<String>,
        mut checkpoint: impl FnMut(&str) -> Outcome<OffsetCheckpoint>,
    ) -> Outcome<Partition> {
        names.sort();
        if let Some(swap) = names.iter().find(|name| name.ends_with(".swap")) {
            return Err(Stop::usage(format!(
                "found {swap}, left by an unfinished cleaner run; start a broker on this folder to finish it"
            )));
        }
        let offsets = |kind| {
            let of_kind = names.iter().filter(move |name| kind_of(name) == kind);
            of_kind.filter_map(|name| offset_in(name)).collect::<Vec<_>>()
        };
        let (bases, snapshots) = (offsets(Kind::Log), offsets(Kind::Snapshot));
        if bases.is_empty() {
            return Err(Stop::usage("found no segment, expected a partition's folder, such as orders-0"));
        }
        if topic == METADATA_TOPIC {
            return Err(Stop::usage(
                "found the metadata log, expected a compacted topic; Kafka snapshots the metadata log instead",
            ));
        }
        if let Some(base) = bases.iter().find(|base| !names.contains(&segment_file(**base, "index"))) {
            return Err(Stop::usage(format!(
                "found no {}, expected a complete folder. Without that file, you can't tell which transactions were \
                 aborted. Copy the whole folder, or start a broker on it, which rebuilds the missing files",
                segment_file(*base, "index")
            )));
        }
        let mut offset = |name: &str| Ok(checkpoint(name)?.offset_of(topic, number));
        let log_start = offset("log-start-offset-checkpoint")?.or(bases.first().copied()).unwrap_or_default();
        let high_watermark = offset("replication-offset-checkpoint")?;
        Ok(Partition {
            topic: topic.to_owned(),
            number,
            cleaned: checkpoint(CLEANER_CHECKPOINT)?,
            log_start,
            high_watermark,
            names: names.into_iter().filter(|name| belongs(name)).collect(),
            bases,
            snapshots,
        })
    }

    /// As a broker names the folder.
    #[must_use]
    pub fn name(&self) -> String {
        format!("{}-{}", self.topic, self.number)
    }
}

/// A segment's file: its base offset in 20 digits.
pub(super) fn segment_file(base: Offset, ending: &str) -> String {
    format!("{:020}.{ending}", base.0)
}

/// Whether a broker would miss the file.
fn belongs(name: &str) -> bool {
    match kind_of(name) {
        Kind::Log | Kind::OffsetIndex | Kind::TimeIndex | Kind::TxnIndex | Kind::Snapshot => offset_in(name).is_some(),
        Kind::LeaderEpochs | Kind::Metadata => true,
        _ => false,
    }
}
