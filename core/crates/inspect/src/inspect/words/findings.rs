//! What is wrong with a partition's files, and what a broker or a reader makes of it.
//!
//! What recovery does is `LogSegment.recover`: after an unclean stop a broker goes through the batches of its last
//! segments, looks at lengths and CRCs alone, and truncates the log at the first that is not right. After a clean stop
//! it looks at nothing. What else is said of brokers was seen with 4.3.1.

use super::beside::{then_beside, what_beside};
use super::relations::{at_stake, related, then_related};
use crate::inspect::{Finding, Recovery, Told, Wrong};
use kafka_lab_analysis::words::{count, counted};

const BOOTSTRAP: &str = "A node reads this snapshot at every startup, and can't start while it is damaged.";
const KEEPS: &str = "The CRC is valid, so recovery keeps the batch. A consumer that reaches it stops with an error.";

/// A finding of this file in words, on the first side and without a place in a log.
pub(crate) fn told_in(file: &str, finding: &Finding, names: &[String], recovery: Recovery) -> Told {
    let (what, then) = finding_words(finding, names, recovery);
    Told {
        is_wrong: finding.wrong.is_wrong(),
        is_unchecked: finding.wrong.is_unchecked(),
        harm: finding.wrong.harm(recovery),
        kind: finding.wrong.name().to_owned(),
        what,
        then,
        side: 0,
        file: file.to_owned(),
        position: finding.position,
        offset: finding.offset,
        place: None,
        has_salvage: false,
    }
}

/// Two pieces of text: what was found, and what was expected; what is made of it. `names` are those of the folders,
/// where two are compared; `recovery`: what becomes of the segment that it is about.
#[must_use]
pub fn finding_words(finding: &Finding, names: &[String], recovery: Recovery) -> (String, String) {
    match &finding.wrong {
        Wrong::Related(relation) => return (related(relation, names), then_related(relation, names)),
        Wrong::AtStake { sides } => return (at_stake(sides, names), String::new()),
        _ => {}
    }
    let then = match recovery {
        Recovery::Snapshot { is_latest } if finding.wrong.is_wrong() => then_snapshot(&finding.wrong, is_latest),
        Recovery::Bootstrap => BOOTSTRAP.to_owned(),
        _ if finding.wrong.is_cut() => then_cut(&finding.wrong, recovery),
        _ => then(&finding.wrong, recovery),
    };
    (what(finding), then + &effect_on_cleaner(&finding.wrong, recovery))
}

/// A sentence to append, for damage in a closed segment (Kafka: `LogCleaner.CleanerThread.tryCleanFilthiestLog`). It is
/// conditional because a partition's files don't include its `cleanup.policy`.
fn effect_on_cleaner(wrong: &Wrong, recovery: Recovery) -> String {
    let is_closed = matches!(recovery, Recovery::Closed | Recovery::Unflushed { .. } | Recovery::Flushed { .. });
    let condition = match wrong {
        Wrong::Crc { .. } if is_closed => " and the records can no longer be parsed",
        _ if is_closed && wrong.stops_cleaner() => "",
        _ => return String::new(),
    };
    format!(" If the topic is compacted{condition}, the log cleaner gives up on the partition, so it keeps growing.")
}

/// Of a place where recovery truncates the log.
fn then_cut(wrong: &Wrong, recovery: Recovery) -> String {
    let words = match recovery {
        Recovery::Last => {
            return format!("{}A broker that starts after an unclean shutdown truncates the log here.", why(wrong));
        }
        Recovery::Closed => {
            "The damage is in a closed segment. A broker only rechecks such a segment if an unclean shutdown left it \
            partly unflushed. In that case, the broker truncates the log here and deletes the segments that follow. \
            Otherwise, consumers that reach this point get an error."
        }
        Recovery::Unflushed { point } => {
            return format!(
                "The damage is in a closed segment that extends past the recovery point (offset {point}) and may not \
                be fully flushed. A broker that starts after an unclean shutdown truncates the log here and deletes \
                the segments that follow."
            );
        }
        Recovery::Flushed { point } => {
            return format!(
                "The damage is in a closed, fully flushed segment before the recovery point (offset {point}). A broker \
                never rechecks that segment, even after an unclean shutdown. Consumers that reach the damage get an \
                error."
            );
        }
        Recovery::NoIndex => {
            "The segment has no .index file, so a broker scans the segment at every startup and truncates it here."
        }
        Recovery::Metadata => {
            "A node scans the whole metadata log at every startup. It truncates the log here, and forgets \
            everything after this point unless another controller still has a copy. The folders of topics that were \
            created later are then renamed to …-stray."
        }
        Recovery::Snapshot { is_latest } => return then_snapshot(wrong, is_latest),
        Recovery::Bootstrap => BOOTSTRAP,
    };
    words.to_owned()
}

/// How it may have come about.
fn why(wrong: &Wrong) -> &'static str {
    match wrong {
        Wrong::CutInHeader { .. } => "This is what a write looks like when the power fails or the disk is full. ",
        Wrong::CutInBatch { .. } => "Either the write was interrupted or the length is wrong. ",
        Wrong::Zeros { to_end: true, .. } => {
            "This is preallocated space that was never used, or a write that never reached the disk. "
        }
        Wrong::UnknownMagic { .. } => {
            "A negative magic byte is read as the old format, which stores the CRC elsewhere, so the check fails. "
        }
        _ => "",
    }
}

fn then_snapshot(wrong: &Wrong, is_latest: bool) -> String {
    let words = match (is_latest, wrong) {
        (false, _) => "At startup, a node reads only its latest snapshot, so this one does no harm.",
        (true, Wrong::SnapshotLacks(crate::inspect::SnapshotPart::Footer)) => {
            "A node assumes that the snapshot is complete. Anything that was cut off is missing from the node's \
             metadata."
        }
        (true, _) => {
            "A node reads its latest snapshot when it starts, and can't start because of this one. Without the file, \
            the node can only start if the log still begins at offset 0."
        }
    };
    words.to_owned()
}

fn what(finding: &Finding) -> String {
    match &finding.wrong {
        Wrong::Empty => "The file is empty.".to_owned(),
        Wrong::CutInHeader { left_bytes } => {
            format!("The file ends {} into a batch. The header alone takes 61 bytes.", count(*left_bytes, "byte"))
        }
        Wrong::CutInBatch { size_bytes, left_bytes } => format!(
            "According to its length field, this batch is {} long, but the file only has {} of those bytes.",
            count(*size_bytes, "byte"),
            counted(*left_bytes)
        ),
        Wrong::Length { found, least } => {
            format!("The batch's length field says {found}. The minimum is {least}.")
        }
        Wrong::Zeros { bytes: zeros, to_end: true } => {
            format!("The file ends with {} of zeros, where a batch should begin.", count(*zeros, "byte"))
        }
        Wrong::Zeros { bytes: zeros, to_end: false } => {
            format!("There are {} of zeros where a batch should begin, followed by other data.", count(*zeros, "byte"))
        }
        Wrong::Garbage { bytes: left } => {
            format!("The last {} don't look like the start of a batch.", count(*left, "byte"))
        }
        Wrong::UnknownMagic { found } => {
            format!("The batch's magic is {found} (byte {:02x}). Kafka writes 0, 1 or 2.", found.cast_unsigned())
        }
        Wrong::OldMagic { magic } => format!("Messages in a pre-0.11 format (magic {magic}) begin here."),
        Wrong::Crc { stored, computed } => {
            format!("The batch's stored CRC is {stored:08x}, but the computed CRC is {computed:08x}.")
        }
        Wrong::UnknownCodec { code } => {
            format!("The batch's compression type is {code}. Kafka supports 0 to 4: none, gzip, snappy, lz4, zstd.")
        }
        Wrong::Compressed(problem) => format!("The batch's records can't be decompressed: {problem}."),
        Wrong::RecordCount { stated, read } => {
            format!(
                "The batch's header says {}, but the batch has {}.",
                count(*stated, "record"),
                counted(u64::from(*read))
            )
        }
        Wrong::Records(problem) => format!("The batch's records can't all be read: {problem}."),
        Wrong::OffsetBack { found, after } => format!("Offset {found} comes after offset {after}."),
        Wrong::BelowName { name } => format!("The file is named for offset {name}, but its first offset is lower."),
        Wrong::Gap { first, last, .. } if first == last => format!("Offset {first} is missing."),
        Wrong::Gap { first, last, .. } => format!("Offsets {first} to {last} are missing."),
        Wrong::TooLong { size_bytes } => {
            format!("This batch is {}. The lab only reads batches up to 64 MiB.", count(*size_bytes, "byte"))
        }
        Wrong::Unindexable { found, after } => format!(
            "A broker can't build this segment's offset index. Entries must be in ascending order, but offset \
            {found} would have to follow offset {after}."
        ),
        Wrong::ReadableBehind { last, records: 1 } => {
            format!("Past the damage, 1 record can still be read, at offset {last}.")
        }
        Wrong::ReadableBehind { last, records } => format!(
            "Past the damage, {} records can still be read, at offsets {} to {last}.",
            counted(*records),
            finding.offset.unwrap_or(*last)
        ),
        _ => what_beside(finding),
    }
}

fn then(wrong: &Wrong, recovery: Recovery) -> String {
    let words = match wrong {
        Wrong::Empty => "That is normal for a new segment.",
        Wrong::UnknownMagic { .. } => {
            "The CRC does not cover this byte, so the rest may be intact, but no consumer can read the batch. A \
            broker keeps it and moves on to the next batch."
        }
        Wrong::OldMagic { .. } => "Kafka 4 still reads them from disk, but only writes magic 2.",
        Wrong::UnknownCodec { .. } | Wrong::Compressed(_) | Wrong::RecordCount { .. } | Wrong::Records(_) => KEEPS,
        Wrong::OffsetBack { .. } => {
            "The CRC does not cover a batch's base offset. Kafka expects offsets to increase, so a consumer may miss \
            records or get some twice."
        }
        Wrong::BelowName { .. } => {
            "The file was probably renamed. After an unclean shutdown, a broker can't start because of it. After a \
            clean shutdown, the broker treats the log as empty. Rename the file to match its first batch's offset."
        }
        Wrong::TooLong { .. } => "The lab skips it without checking its CRC.",
        Wrong::Unindexable { .. } => then_unindexable(recovery),
        Wrong::ReadableBehind { .. } => {
            "A consumer can't get past the damage, and a broker that truncates the log there deletes the rest. \
            `kafka-lab inspect FOLDER --export FILE` saves what can still be read."
        }
        _ => return then_beside(wrong, recovery),
    };
    words.to_owned()
}

fn then_unindexable(recovery: Recovery) -> &'static str {
    match recovery {
        Recovery::NoIndex => {
            "The .index file is missing, so a broker will try to build it at startup and fail to start."
        }
        Recovery::Metadata => "A node builds the index at every startup. If it can't, it empties this segment.",
        Recovery::Flushed { .. } => {
            "A broker trusts the existing .index file. Don't delete it, or the broker will try to build a new one \
            and fail to start."
        }
        _ => {
            "A broker that finds no .index file tries to build one and fails to start. If the file exists, the broker \
            trusts it after a clean shutdown. After an unclean shutdown, the broker empties this segment and deletes \
            all later ones."
        }
    }
}
