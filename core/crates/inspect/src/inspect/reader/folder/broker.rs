//! What the files of a data folder say that lie beside its partitions: read once, and held by each of them.

use std::collections::BTreeMap;

use super::name::Kind;
use crate::files::{FileProblem, MetaProperties, OffsetCheckpoint, Properties};
use crate::ids::Offset;
use crate::inspect::folder::partition_name::partition_in;

/// An offset for each partition; none if the file is not there or can't be read.
type Points = Option<BTreeMap<(String, i32), Offset>>;

/// A broker's own files.
#[derive(Clone, Debug, Default)]
pub(in crate::inspect) struct Broker {
    pub(in crate::inspect) high_watermarks: Points,
    pub(in crate::inspect) recovery_points: Points,
    pub(in crate::inspect) log_starts: Points,
    pub(in crate::inspect) cleaned: Points,
    pub(in crate::inspect) meta: Option<MetaProperties>,
    /// It stopped cleanly, and has not started since.
    pub(in crate::inspect) has_stopped: bool,
}

impl Broker {
    /// Whether a file is one of these.
    pub(in crate::inspect) fn has(kind: Kind) -> bool {
        matches!(
            kind,
            Kind::HighWatermarks
                | Kind::RecoveryPoints
                | Kind::LogStarts
                | Kind::Cleaned
                | Kind::Meta
                | Kind::CleanStop
        )
    }

    /// Takes a file.
    ///
    /// # Errors
    /// What is wrong with it.
    pub(in crate::inspect) fn take(&mut self, kind: Kind, bytes: &[u8]) -> Result<(), FileProblem> {
        match kind {
            Kind::HighWatermarks => self.high_watermarks = points(bytes)?,
            Kind::RecoveryPoints => self.recovery_points = points(bytes)?,
            Kind::LogStarts => self.log_starts = points(bytes)?,
            Kind::Cleaned => self.cleaned = points(bytes)?,
            Kind::Meta => self.meta = Some(MetaProperties::of(&Properties::decode(bytes)?)?),
            Kind::CleanStop => self.has_stopped = true,
            _ => {}
        }
        Ok(())
    }

    /// The broker belongs to a KRaft cluster: its folder says so.
    pub(in crate::inspect) fn is_kraft(&self) -> bool {
        self.meta.as_ref().is_some_and(|meta| meta.version > 0)
    }
}

fn points(bytes: &[u8]) -> Result<Points, FileProblem> {
    let checkpoint = OffsetCheckpoint::decode(bytes)?.unwrap_or_default();
    Ok(Some(checkpoint.entries.into_iter().map(|entry| ((entry.topic, entry.partition), entry.offset)).collect()))
}

/// What a checkpoint says of the partition that a folder is of.
pub(super) fn point_of(points: &Points, folder: &str) -> Option<Offset> {
    let (topic, partition) = partition_in(folder)?;
    points.as_ref()?.get(&(topic.to_owned(), partition)).copied()
}
