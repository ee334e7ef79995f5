//! What a broker does with a file that it can't read when it starts: each was tried with 4.3.1.

use super::broker::Broker;
use super::name::Kind;
use crate::files::{FileFault, FilePlace, FileProblem, MetaProperties, NUMBER, Properties};
use crate::inspect::reader::finding::{Finding, Reaction, Wrong};
use crate::text::{self, Saved};

/// The finding about a small file: the `problem` with reading it, or else with how it was saved.
pub(in crate::inspect) fn finding_in(kind: Kind, bytes: &[u8], problem: Option<FileProblem>) -> Option<Finding> {
    let mut problem = problem.or_else(|| saved_otherwise(kind, bytes))?;
    // Java takes any bytes for properties, so in UTF-16 without a mark it only misses the keys.
    if kind == Kind::Meta
        && bytes.contains(&0)
        && let Err(other) = text::decode(bytes)
    {
        problem = other.into();
    }
    let position = if let FilePlace::Byte(at) = problem.place { at } else { 0 };
    Some(Finding { position, offset: None, wrong: unread(kind, problem) })
}

/// What a broker stumbles over in a text that was saved otherwise than Kafka writes it. It is read here all the same.
fn saved_otherwise(kind: Kind, bytes: &[u8]) -> Option<FileProblem> {
    let is_text = Broker::has(kind) || matches!(kind, Kind::LeaderEpochs | Kind::Metadata);
    let saved = text::decode(bytes).ok().filter(|_| is_text)?.saved;
    let fault = match (saved, kind) {
        // It looks at nothing before the colon.
        (Saved::Utf8, _) | (Saved::Utf8WithMark, Kind::Metadata) => return None,
        (Saved::Utf8WithMark, Kind::Meta) if reads_with_mark(bytes) => return None,
        (Saved::Utf8WithMark, _) => FileFault::ByteOrderMark,
        (Saved::Utf16, _) => FileFault::Utf16,
    };
    Some(FileProblem::in_line(1, "text", fault))
}

/// The mark becomes a part of the first key, or makes one of a comment.
fn reads_with_mark(bytes: &[u8]) -> bool {
    const MARK_BYTES: usize = 3;
    let as_key = [b"x", bytes.get(MARK_BYTES..).unwrap_or_default()].concat();
    Properties::decode(&as_key).is_ok_and(|properties| MetaProperties::of(&properties).is_ok())
}

/// The finding about a file that can't be read.
fn unread(kind: Kind, problem: FileProblem) -> Wrong {
    let is_number = problem.subject == NUMBER;
    let is_missing = matches!(problem.fault, FileFault::Text { found: None, .. });
    let then = match kind {
        Kind::LeaderEpochs if is_number => Reaction::Stops,
        Kind::RecoveryPoints | Kind::LogStarts if is_number => Reaction::TakesZero,
        Kind::HighWatermarks if is_number => Reaction::ServesNothing,
        Kind::Cleaned if is_number => Reaction::StopsCleaning,
        Kind::LeaderEpochs | Kind::RecoveryPoints | Kind::LogStarts | Kind::HighWatermarks | Kind::Cleaned => {
            Reaction::LeavesFolder
        }
        // A line that is not there, and an id that is none, are errors of another kind than a line with a word too few.
        Kind::Metadata if is_missing || problem.subject == "topic id" => Reaction::Stops,
        Kind::Metadata => Reaction::LeavesFolder,
        Kind::QuorumState | Kind::Meta | Kind::MetadataSnapshot => Reaction::Stops,
        Kind::Snapshot => Reaction::ReadsLog,
        Kind::TxnIndex => Reaction::TakesWhole,
        Kind::Log | Kind::OffsetIndex | Kind::TimeIndex | Kind::CleanStop | Kind::Other => {
            return Wrong::Unread(problem);
        }
    };
    let starts_without = !matches!(kind, Kind::Metadata | Kind::Meta | Kind::MetadataSnapshot);
    Wrong::BadFile { problem, then, starts_without: starts_without && !matches!(then, Reaction::ReadsLog) }
}
