//! What is wrong with a partition's files, and what a broker or a reader makes of it.
//!
//! What recovery does is `LogSegment.recover`: after an unclean stop a broker goes through the batches of its last
//! segments, looks at lengths and CRCs alone, and truncates the log at the first that is not right. After a clean stop
//! it looks at nothing. What else is said of brokers was seen with 4.3.1.

use super::beside::{then_beside, what_beside};
use super::names::counted;
use super::relations::{at_stake, related, then_related};
use crate::inspect::{Finding, Recovery, Wrong};

const BOOTSTRAP: &str = "A node reads this snapshot at every start, and can't start because of it.";
const KEEPS: &str = "Recovery keeps it, because the CRC is right. A consumer that reaches it stops with an error.";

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
    (what(finding), then)
}

/// Of a place where recovery truncates the log.
fn then_cut(wrong: &Wrong, recovery: Recovery) -> String {
    let words = match recovery {
        Recovery::Last => {
            return format!("{}A broker that starts after an unclean stop truncates the log here.", why(wrong));
        }
        Recovery::Closed => {
            "It is in a closed segment. A broker only looks at one again if it stopped uncleanly before all of it was \
            flushed. Then it truncates the log here and deletes the segments that follow. Otherwise consumers that \
            reach this place get an error."
        }
        Recovery::Unflushed { point } => {
            return format!(
                "It is in a closed segment that goes past the recovery point, {point}, so not all of it is known to be \
                flushed. A broker that starts after an unclean stop truncates the log here and deletes the segments \
                that follow."
            );
        }
        Recovery::Flushed { point } => {
            return format!(
                "It is in a closed segment before the recovery point, {point}, so all of it was flushed. A broker does \
                not look at it again, not even after an unclean stop. Consumers that reach this place get an error."
            );
        }
        Recovery::NoIndex => {
            "The segment has no .index file, so a broker goes through it at every start, and truncates it here."
        }
        Recovery::Metadata => {
            "A node goes through the whole metadata log at every start. It truncates the log here, and forgets \
            everything after it unless another controller still has it. The folders of topics that were created later \
            are then renamed to …-stray."
        }
        Recovery::Snapshot { is_latest } => return then_snapshot(wrong, is_latest),
        Recovery::Bootstrap => BOOTSTRAP,
    };
    words.to_owned()
}

/// How it may have come about.
fn why(wrong: &Wrong) -> &'static str {
    match wrong {
        Wrong::CutInHeader { .. } => "This is how a write ends when the power fails or the disk is full. ",
        Wrong::CutInBatch { .. } => "Either the write was interrupted or the length is wrong. ",
        Wrong::Zeros { to_end: true, .. } => {
            "This is room that was set aside and never used, or a write that never reached the disk. "
        }
        Wrong::UnknownMagic { .. } => {
            "A negative magic is read as the old format, whose CRC is elsewhere and so looks wrong. "
        }
        _ => "",
    }
}

fn then_snapshot(wrong: &Wrong, is_latest: bool) -> String {
    let words = match (is_latest, wrong) {
        (false, _) => "A node only reads its latest snapshot when it starts, so this one does no harm.",
        (true, Wrong::SnapshotLacks(crate::inspect::SnapshotPart::Footer)) => {
            "A node assumes that what is there is the whole snapshot. Whatever came after it is missing from its \
             metadata."
        }
        (true, _) => {
            "A node reads its latest snapshot when it starts, and can't start because of this one. Without the file it \
            only starts if the log still begins at offset 0."
        }
    };
    words.to_owned()
}

fn what(finding: &Finding) -> String {
    match &finding.wrong {
        Wrong::Empty => "The file has no bytes.".to_owned(),
        Wrong::CutInHeader { left_bytes } => {
            format!("The last {} are the beginning of a batch. Its header alone takes 61.", bytes(*left_bytes))
        }
        Wrong::CutInBatch { size_bytes, left_bytes } => format!(
            "According to its length field, the batch here has {}, but the file ends after {}.",
            bytes(*size_bytes),
            counted(*left_bytes)
        ),
        Wrong::Length { found, least } => {
            format!("The batch's length field says {found}. The minimum is {least}.")
        }
        Wrong::Zeros { bytes: zeros, to_end: true } => {
            format!("The last {} of the file are zeros, where a batch should begin.", bytes(*zeros))
        }
        Wrong::Zeros { bytes: zeros, to_end: false } => {
            format!("There are {} of zeros where a batch should begin, and other bytes after them.", bytes(*zeros))
        }
        Wrong::Garbage { bytes: left } => format!("The last {} don't start like a batch.", bytes(*left)),
        Wrong::UnknownMagic { found } => {
            format!("The batch's magic is {found} (byte {:02x}). Kafka writes 0, 1 or 2.", found.cast_unsigned())
        }
        Wrong::OldMagic { magic } => format!("Messages of magic {magic} begin here, from before Kafka 0.11."),
        Wrong::Crc { stored, computed } => {
            format!("The batch's stored CRC is {stored:08x}, but its bytes give {computed:08x}.")
        }
        Wrong::UnknownCodec { code } => {
            format!("The batch's compression is number {code}. Kafka knows 0 to 4: none, gzip, snappy, lz4, zstd.")
        }
        Wrong::Compressed(problem) => format!("The batch's records can't be decompressed: {problem}."),
        Wrong::RecordCount { stated, read } => {
            format!("The batch's header says {}, but there are {}.", records(*stated), counted(u64::from(*read)))
        }
        Wrong::Records(problem) => format!("The batch's records can't all be read: {problem}."),
        Wrong::OffsetBack { found, after } => format!("Offset {found} comes after offset {after}."),
        Wrong::BelowName { name } => format!("The first batch comes before {name}, the offset in the file's name."),
        Wrong::Gap { first, last, .. } if first == last => format!("Offset {first} is missing."),
        Wrong::Gap { first, last, .. } => format!("Offsets {first} to {last} are missing."),
        Wrong::TooLong { size_bytes } => {
            format!("This batch has {}. The lab only reads batches up to 64 MiB.", bytes(*size_bytes))
        }
        Wrong::Unindexable { found, after } => format!(
            "A broker can't build the offset index of this segment. Its entries must ascend, and after the one for \
            offset {after} it needs one for offset {found}."
        ),
        Wrong::ReadableBehind { last, records: 1 } => {
            format!("After the damage 1 record can still be read, at offset {last}.")
        }
        Wrong::ReadableBehind { last, records } => format!(
            "After the damage {} records can still be read, offsets {} to {last}.",
            counted(*records),
            finding.offset.unwrap_or(*last)
        ),
        _ => what_beside(finding),
    }
}

fn then(wrong: &Wrong, recovery: Recovery) -> String {
    let words = match wrong {
        Wrong::Empty => "That is how a new segment begins.",
        Wrong::UnknownMagic { .. } => {
            "The CRC does not cover this byte, so it may be all that is wrong. No consumer can read the batch. A \
            broker keeps it, and continues after it."
        }
        Wrong::OldMagic { .. } => "Kafka 4 still reads them from disk, and only writes magic 2.",
        Wrong::UnknownCodec { .. } | Wrong::Compressed(_) | Wrong::RecordCount { .. } | Wrong::Records(_) => KEEPS,
        Wrong::OffsetBack { .. } => {
            "The CRC does not cover a batch's base offset. Kafka expects offsets to ascend, so a consumer may miss \
            records or get some twice."
        }
        Wrong::BelowName { .. } => {
            "The file was probably renamed. After an unclean stop, a broker can't start because of it. After a clean \
            stop, it treats the log as empty. Rename it to the offset of its first batch."
        }
        Wrong::TooLong { .. } => "It is skipped, and its CRC is not checked.",
        Wrong::Unindexable { .. } => then_unindexable(recovery),
        Wrong::ReadableBehind { .. } => {
            "A consumer can't get past the damage, and a broker that truncates the log deletes these records. \
            `kafka-lab inspect FOLDER --export FILE` saves them."
        }
        _ => return then_beside(wrong, recovery),
    };
    words.to_owned()
}

fn then_unindexable(recovery: Recovery) -> &'static str {
    match recovery {
        Recovery::NoIndex => {
            "The .index file is missing, so a broker has to build it at its next start, and does not start."
        }
        Recovery::Metadata => "A node builds the index at every start. It empties this segment when it can't.",
        Recovery::Flushed { .. } => {
            "A broker trusts the .index file that is there. Don't delete it: without it the broker has to build one, \
            and does not start."
        }
        _ => {
            "A broker that finds no .index file has to build one, and does not start. If the file is there, the broker \
            trusts it after a clean stop. After an unclean stop it empties this segment and deletes those that follow."
        }
    }
}

pub(super) fn bytes(number: u64) -> String {
    if number == 1 { "1 byte".to_owned() } else { format!("{} bytes", counted(number)) }
}

fn records(number: u32) -> String {
    if number == 1 { "1 record".to_owned() } else { format!("{} records", counted(u64::from(number))) }
}
