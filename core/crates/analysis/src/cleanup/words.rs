//! The answers to "Why is this still here?" and "Where did it go?".

use std::fmt;

use super::removals::{Removal, Remover};
use super::{Hold, Removals, ReplicaCleanup};
use crate::ids::{BrokerId, Offset};
use crate::narration::{clock, duration, size};
use crate::rules::record_retention::RecordRetention;
use crate::rules::retention::Verdict;
use crate::rules::storage::StorageRule;
use crate::seam::Part;
use crate::world::{PartitionView, Process};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub question: &'static str,
    pub text: String,
}

/// `None` if this replica has never had the offset.
#[must_use]
pub fn about_record(view: PartitionView<'_>, broker: BrokerId, offset: Offset, removals: &Removals) -> Option<Answer> {
    let log = &view.broker(broker)?.replica.log;
    let is_present = log.batches_from(offset).next().is_some_and(|batch| batch.name_at(offset).is_some());
    let text = match removals.cleanup(view.id, offset) {
        _ if offset >= log.log_end() => removal(removals.truncation(view.id, broker, offset)?),
        _ if is_present && offset >= log.log_start => return Some(still_here(view, broker, offset, compaction)),
        _ if has_custom_rule(view) => CUSTOM_RULE.into(),
        Some(known) => removal(known),
        None if offset < log.log_start => "It was deleted before this part of the run.".into(),
        None => "Compaction removed it. Its offset is never used again.".into(),
    };
    Some(Answer { question: "Where did it go?", text: view.world.names().resolve(text) })
}

#[must_use]
pub fn about_segment(view: PartitionView<'_>, broker: BrokerId, base: Offset) -> Answer {
    still_here(view, broker, base, |replica, base| {
        let end = replica.broker.log.segments.iter().map(|segment| segment.base).find(|next| *next > base);
        match replica.superseded().find(|old| old.offset >= base && end.is_none_or(|end| old.offset < end)) {
            Some(old) => format!("Offset {} supersedes its offset {}. {}", old.by, old.offset, replica.cleaner(old.by)),
            None => "None of its values has been superseded, so compaction keeps them.".into(),
        }
    })
}

const CUSTOM_RULE: &str = "Custom code decides what this cluster removes.";

fn has_custom_rule(view: PartitionView<'_>) -> bool {
    view.world.replaces(Part::SegmentsToDelete) || view.world.replaces(Part::KeepRecord)
}

fn still_here(
    view: PartitionView<'_>,
    broker: BrokerId,
    offset: Offset,
    compaction: fn(ReplicaCleanup<'_>, Offset) -> String,
) -> Answer {
    let text = match ReplicaCleanup::new(view, broker) {
        None if view.world.topic.storage == StorageRule::DeleteOnAcknowledge => {
            "This queue deletes a record once a consumer has acknowledged it.".into()
        }
        None => "Reading a record doesn't remove it, and this topic is set to keep everything.".into(),
        Some(_) if has_custom_rule(view) => CUSTOM_RULE.into(),
        Some(replica) => {
            let is_down = view.world.process(broker.into()) != Process::Up;
            let sentences = [
                replica.settings.cleanup.compacts().then(|| compaction(replica, offset)),
                replica.retention(offset).map(|hold| hold.to_string()),
                (offset >= replica.broker.log.log_end()).then(|| "A log always has a segment to write to.".into()),
                is_down.then(|| format!("Nothing is removed here until broker {broker} is running.")),
            ];
            Vec::from_iter(sentences.into_iter().flatten()).join(" ")
        }
    };
    Answer { question: "Why is this still here?", text: view.world.names().resolve(text) }
}

fn compaction(replica: ReplicaCleanup<'_>, offset: Offset) -> String {
    let mut records = replica.records(offset);
    let Some(record) = records.next().filter(|record| record.offset == offset && record.key.is_some()) else {
        let batch = replica.broker.log.batches_from(offset).next();
        return match batch.is_some_and(|stored| stored.batch.attributes.is_control()) {
            true => "A marker stays until its transaction's records are gone, and for delete.retention.ms more.".into(),
            false => format!("Compaction drops records that are aborted or have no key. {}", replica.cleaner(offset)),
        };
    };
    match records.find(|later| later.key == record.key) {
        Some(later) => {
            let verb = if later.value.is_some() { "replaces" } else { "deletes" };
            format!("Offset {} {verb} it. {}", later.offset, replica.cleaner(later.offset))
        }
        None if record.value.is_some() => Hold::Latest.to_string(),
        None => {
            format!("One cleaning dates a tombstone, and a later one removes it. {}", replica.delete_horizon(offset))
        }
    }
}

fn removal(&Removal { broker, by, at, .. }: &Removal) -> String {
    let what = match by {
        Remover::Cleaner(RecordRetention::Replaced) => "compaction removed it, because a later record had its key",
        Remover::Cleaner(RecordRetention::Expired) => "compaction removed it: a tombstone past delete.retention.ms",
        Remover::Cleaner(RecordRetention::NoKey) => "compaction removed it, because it had no key",
        Remover::Cleaner(_) => "compaction removed it, because its transaction was aborted",
        Remover::Retention(Verdict::TooOld) => "its segment was deleted, because all of it was older than retention.ms",
        Remover::Retention(Verdict::TooLarge) => "its segment was deleted, because the log was over retention.bytes",
        Remover::Retention(_) | Remover::LogStartMoved => "the log start was moved past it, which deletes it",
        Remover::Truncation => &format!("broker {broker} truncated its log, and cut it off"),
    };
    format!("At {}, {what}.", clock(at))
}

/// "until its newest record is 7 days old (retention.ms)". `prefix` goes before the settings' names.
fn limits(prefix: &str, ms: i64, bytes: i64) -> String {
    let time = (ms >= 0).then(|| format!("its newest record is {} old ({prefix}retention.ms)", duration(ms)));
    let bytes = u64::try_from(bytes).ok().map(|bytes| format!("{} follow it ({prefix}retention.bytes)", size(bytes)));
    match Vec::from_iter(time.into_iter().chain(bytes)).join(", or ") {
        none if none.is_empty() => format!("forever, because {prefix}retention.ms and {prefix}retention.bytes are -1"),
        limits => format!("until {limits}"),
    }
}

impl fmt::Display for Hold {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match *self {
            Hold::NotCompacted => "The topic isn't compacted, so a tombstone removes nothing.".into(),
            Hold::Latest => "Compaction keeps the latest value of each key.".into(),
            Hold::ActiveSegment { offset, rolls_at_next_write, .. } => format!(
                "The cleaner never touches the active segment, where offset {offset} is. That segment {}.",
                match rolls_at_next_write {
                    true => "is old enough, but only rolls on a write",
                    false => "only rolls on a write that finds it old enough (segment.ms) or full",
                }
            ),
            Hold::MinCompactionLag { lag_ms } => format!(
                "The cleaner stops at the first segment with a record less than {} old (min.compaction.lag.ms).",
                duration(lag_ms)
            ),
            Hold::LastStableOffset(offset) => {
                format!("The cleaner stops at the segment with offset {offset}, which is in an open transaction.")
            }
            Hold::HighWatermark(offset) => {
                format!("The cleaner stops at the segment with offset {offset}, where the high watermark is.")
            }
            Hold::DirtyRatio { percent, min_millionths } => format!(
                "Only {percent}% of the closed segments is dirty, and the cleaner waits for more than {}% \
                 (min.cleanable.dirty.ratio).",
                min_millionths / 10_000
            ),
            Hold::DeleteHorizon { until, .. } => {
                format!("It stays until at least {}, so that readers see it (delete.retention.ms).", clock(until))
            }
            Hold::NextCleaning => "Nothing holds the cleaner back, so its next pass gets there.".into(),
            Hold::WithinRetention { retention_ms, retention_bytes, .. } => {
                format!("Read or not, a segment stays {}.", limits("", retention_ms, retention_bytes))
            }
            Hold::NewerInSegment { retention_ms, until, .. } => format!(
                "Retention only deletes whole segments, once their newest record is {} old. This segment kept getting \
                 newer records, so it stays until at least {}.",
                duration(retention_ms),
                clock(until)
            ),
            Hold::FutureTimestamp { until } => {
                format!("A timestamp in the future keeps the segment, and all later ones, until {}.", clock(until))
            }
            Hold::LargeSegment { retention_bytes, .. } => format!(
                "Retention only deletes whole segments, and only if that leaves {} (retention.bytes).",
                size(retention_bytes.unsigned_abs())
            ),
            Hold::OlderSegment => "Segments are deleted in order, and an earlier one isn't due yet.".into(),
            Hold::AboveHighWatermark => "The segment has records that aren't replicated yet.".into(),
            Hold::NextCheck { interval_ms: Some(ms), .. } => format!(
                "The segment is due for deletion, but a broker only checks every {} (log.retention.check.interval.ms).",
                duration(ms)
            ),
            Hold::NextCheck { .. } => "The segment is due for deletion, at the cleaner's next pass.".into(),
            Hold::NotUploaded => "A segment stays on disk until it is closed and the remote store has it.".into(),
            Hold::LocalRetention { ms, bytes } => format!("A segment stays on disk {}.", limits("local.", ms, bytes)),
            Hold::RemoteRetention { ms, bytes } => {
                format!("The remote store keeps a segment {}.", limits("", ms, bytes))
            }
        })
    }
}
