//! What a cleaning did, in plain words.

use super::plan::Plan;
use super::settings::Settings;
use crate::inspect::time_words;
use crate::log::cleaner::{Cleaned, Counts};
use crate::rules::cleanable_offsets::{FirstDirty, FirstUncleanable};
use crate::rules::dirtiest_log::{Cleaning, judge_log};
use kafka_lab_analysis::words::counted;

/// Tells what went and why, what stays for now, and where the next cleaning begins: a line each.
pub(super) fn tell(name: &str, plan: &Plan, settings: &Settings, cleaned: &Cleaned) -> Vec<String> {
    let Counts { read_bytes, written_bytes, .. } = cleaned.counts;
    let (before, after) = cleaned.segments;
    let mut lines = vec![format!(
        "{name}, cleaned at {}: {} became {}",
        time_words(plan.cleaning.now_ms),
        amount(read_bytes, "byte", "bytes"),
        counted(written_bytes),
    )];
    if let FirstDirty::InvalidCheckpoint(start) = plan.first_dirty {
        lines.push(format!(
            "The cleaner's checkpoint is outside the log, so everything from offset {start} counts as dirty."
        ));
    }
    lines.extend(list("Removed:", removed(&cleaned.counts)));
    lines.extend(list("Kept for now:", kept(&cleaned.counts)));
    if after < before {
        let (before, after) = (counted(before as u64), counted(after as u64));
        lines.push(format!("{before} segments were merged into {after}, since they fit into segment.bytes together."));
    }
    if cleaned.map_was_full {
        lines.push(format!(
            "The offset map was full after {}. The next pass does the rest; with a larger \
             log.cleaner.dedupe.buffer.size, one pass would be enough.",
            amount(cleaned.keys as u64, "key", "keys")
        ));
    }
    lines.push(format!("The next pass starts at offset {}.", cleaned.next_dirty));
    lines.extend(end(plan));
    lines.extend(worth(plan, settings));
    lines
}

/// Tells why there is nothing to clean.
pub(super) fn tell_nothing(name: &str, plan: &Plan) -> Vec<String> {
    let nothing = match plan.first_dirty {
        FirstDirty::Checkpoint(end) => format!("{name}: nothing to clean. Everything before offset {end} is clean."),
        _ => format!("{name}: nothing to clean."),
    };
    [nothing].into_iter().chain(end(plan)).collect()
}

fn removed(counts: &Counts) -> Vec<String> {
    let lines = [
        (
            counts.replaced_records,
            "record, replaced by a later one with the same key",
            "records, replaced by later ones with the same key",
        ),
        (counts.aborted_records, "record of an aborted transaction", "records of aborted transactions"),
        (
            counts.expired_tombstones,
            "tombstone whose delete.retention.ms has passed",
            "tombstones whose delete.retention.ms has passed",
        ),
        (
            counts.expired_markers,
            "transaction marker whose delete.retention.ms has passed",
            "transaction markers whose delete.retention.ms has passed",
        ),
        (counts.records_without_key, "record without a key", "records without a key"),
        (counts.gone_batches, "batch that ended up empty", "batches that ended up empty"),
    ];
    said(&lines)
}

fn kept(counts: &Counts) -> Vec<String> {
    let lines = [
        (
            counts.waiting_tombstones,
            "tombstone, until delete.retention.ms has passed",
            "tombstones, until delete.retention.ms has passed",
        ),
        (
            counts.waiting_markers,
            "marker of a transaction with no records left, until delete.retention.ms has passed",
            "markers of transactions with no records left, until delete.retention.ms has passed",
        ),
        (
            counts.empty_batches,
            "empty batch, because it is its producer's last, or the last in the cleaned part",
            "empty batches, because each is its producer's last, or the last in the cleaned part",
        ),
    ];
    said(&lines)
}

fn said(lines: &[(u64, &str, &str)]) -> Vec<String> {
    lines.iter().filter(|(count, ..)| *count > 0).map(|(count, one, many)| amount(*count, one, many)).collect()
}

fn amount(count: u64, one: &str, many: &str) -> String {
    format!("{} {}", counted(count), if count == 1 { one } else { many })
}

fn list(title: &str, lines: Vec<String>) -> Vec<String> {
    let title = (!lines.is_empty()).then(|| title.to_owned());
    title.into_iter().chain(lines.into_iter().map(|line| format!("  {line}"))).collect()
}

/// What the cleaner does not get past.
fn end(plan: &Plan) -> Option<String> {
    let end = plan.cleaning.upper_bound;
    match plan.first_uncleanable {
        FirstUncleanable::ActiveSegment(_) => {
            Some(format!("The active segment, which starts at offset {end}, is never cleaned."))
        }
        FirstUncleanable::TooYoung(_) => {
            Some(format!("The segment at offset {end} has records that are younger than min.compaction.lag.ms."))
        }
        FirstUncleanable::LastStableOffset(first) => Some(format!(
            "The segment at offset {end} can't be cleaned yet. At offset {first}, a transaction is still open or \
             records haven't been replicated."
        )),
        FirstUncleanable::NothingDirty(_) => None,
    }
}

/// Whether a broker would have begun by itself.
fn worth(plan: &Plan, settings: &Settings) -> Option<String> {
    if judge_log(plan.log) != Cleaning::Waits {
        return None;
    }
    let total = plan.log.clean_bytes.saturating_add(plan.log.cleanable_bytes);
    let percent = plan.log.cleanable_bytes.saturating_mul(100).checked_div(total).unwrap_or(0);
    let least = f64::from(settings.min_dirty_millionths) / 1e6;
    Some(format!(
        "A broker would not have started cleaning yet: {percent}% of the log was dirty, but \
         min.cleanable.dirty.ratio requires a ratio above {least}."
    ))
}
