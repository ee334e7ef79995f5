//! One cleaning of a compacted partition's folder, as a broker's log cleaner would do it at that time. Where the files
//! lie is for a [`Folder`] to know: the command line has them on a disk, the page in the browser.

mod batches;
mod folder;
mod partition;
mod plan;
mod settings;
mod stop;
mod store;
mod told;

pub use folder::Folder;
pub use partition::{CLEANER_CHECKPOINT, Partition};
pub use settings::Settings;
pub use stop::Stop;

use crate::files::{OffsetCheckpoint, PartitionOffset};
use crate::ids::Offset;
use crate::inspect::{Kind, kind_of, offset_in};
use crate::log::SegmentConfig;
use crate::log::cleaner::{Cleaned, clean};
use crate::rules::cleanable_offsets::FirstDirty;
use plan::Plan;
use stop::Outcome;
use store::Files;

/// What a cleaning came to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cleanup {
    /// What went and why, what stays for now, and where the next cleaning begins.
    pub told: Vec<String>,
    /// Where the next cleaning begins; none if there never was one.
    pub next_dirty: Option<Offset>,
}

/// Cleans the partition; with `writes`, into the new folder.
///
/// # Errors
/// The first thing that can't be read or written. Then what was written is not to be used.
pub fn clean_folder(
    partition: &Partition,
    settings: &Settings,
    now_ms: i64,
    folder: &mut impl Folder,
    writes: bool,
) -> Outcome<Cleanup> {
    let mut files = Files::new(folder, writes, SegmentConfig { index_interval_bytes: settings.index_interval_bytes });
    let plan = Plan::make(partition, settings, now_ms, &mut files)?;
    let by = &plan.cleaning;
    let size = |from: Offset| {
        let below = plan.segments.iter().filter(|segment| segment.sizes.base < by.upper_bound);
        below.filter(|segment| segment.sizes.base >= from).map(|segment| segment.sizes.log_bytes).sum::<u64>()
    };
    files.all_bytes = files.read_bytes + size(by.first_dirty) + size(Offset(i64::MIN));
    let cleaned = match plan.log.cleanable_bytes {
        0 => None,
        _ => Some(clean(&mut files, &plan.segments, &plan.last_records, by)?),
    };
    let written = files.bases;
    if writes {
        copy_rest(partition, &plan, cleaned.as_ref(), &written, folder)?;
    }
    let next_dirty = match (&cleaned, plan.first_dirty) {
        (Some(cleaned), _) => Some(cleaned.next_dirty),
        (None, FirstDirty::Checkpoint(offset) | FirstDirty::InvalidCheckpoint(offset)) => Some(offset),
        (None, FirstDirty::LogStart(_)) => None,
    };
    let told = match &cleaned {
        Some(cleaned) => told::tell(&partition.name(), &plan, settings, cleaned),
        None => told::tell_nothing(&partition.name(), &plan),
    };
    Ok(Cleanup { told, next_dirty })
}

/// Copies what the cleaning did not write: the segments behind it, and what belongs to the partition as a whole.
/// Snapshots of producers go with the segments that began there.
fn copy_rest(
    partition: &Partition,
    plan: &Plan,
    cleaned: Option<&Cleaned>,
    written: &[Offset],
    folder: &mut impl Folder,
) -> Outcome<()> {
    let copied = cleaned.map_or(0, |cleaned| cleaned.segments.0);
    let (replaced, kept) = partition.bases.split_at(copied.min(partition.bases.len()));
    let first_kept = kept.first().copied().unwrap_or(plan.cleaning.upper_bound);
    for name in &partition.names {
        let goes = match (kind_of(name), offset_in(name)) {
            (Kind::Snapshot, Some(offset)) => replaced.contains(&offset) && !written.contains(&offset),
            (_, Some(offset)) => offset < first_kept,
            _ => false,
        };
        if !goes {
            folder.copy(name)?;
        }
    }
    Ok(())
}

impl Partition {
    /// The cleaner's checkpoint after this cleaning. `known` is what stands where it will be written, if anything does;
    /// other partitions keep their offsets.
    #[must_use]
    pub fn checkpoint_after(&self, cleanup: &Cleanup, known: Option<OffsetCheckpoint>) -> OffsetCheckpoint {
        let mut checkpoint = known.unwrap_or_else(|| self.cleaned.clone());
        let Some(offset) = cleanup.next_dirty else { return checkpoint };
        let is_ours = |entry: &&mut PartitionOffset| entry.topic == self.topic && entry.partition == self.number;
        match checkpoint.entries.iter_mut().find(is_ours) {
            Some(entry) => entry.offset = offset,
            None => {
                let (topic, partition) = (self.topic.clone(), self.number);
                checkpoint.entries.push(PartitionOffset { topic, partition, offset });
            }
        }
        checkpoint
    }
}
