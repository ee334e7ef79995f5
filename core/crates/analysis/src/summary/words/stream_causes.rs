//! The explanation of each cause in what an operator made of its records.

use super::client_name;
use crate::narration::{count, duration};
use crate::summary::{Client, StreamCause};

pub(super) fn explain(cause: StreamCause) -> String {
    use StreamCause::*;
    match cause {
        Recounted { consumer } => {
            format!("Consumer {consumer} went back in its input but kept its totals, so it counted a record again.")
        }
        OutputResent { consumer } => {
            format!("Consumer {consumer} went back in its input, and sent the same output again.")
        }
        ChangelogExpired { changelog, .. } => format!("Retention had deleted the latest total from {changelog}."),
        ChangelogDeleted { changelog } => format!("The latest total had been deleted from {changelog}."),
        ChangelogWriteMissing { changelog } => {
            format!("The latest total was sent, but {changelog} has no committed copy of it.")
        }
        ChangelogOverwritten { changelog, producer } => {
            format!("Producer {producer} had written an older total to {changelog} after the latest one.")
        }
        ChangelogReplaced { old, new } => format!("The latest total went to {old}, but its changelog is now {new}."),
        TotalRestarted { output, changelog, previous, from, to } => format!(
            "A key's total in {output} fell from {from} to {to}. The group had no total for that key in {changelog}, \
             and it lacks records that {} had counted.",
            client_name(Client::Group(previous))
        ),
        ClosedEarly { records } => format!(
            "It dropped {} as late, because stream time was ahead of the clock.",
            count(records, "punctual record")
        ),
        FutureTimestamp { producer, partition, offset, ahead_ms } => format!(
            "Producer {producer} dated offset {offset} of {partition} {} ahead, and stream time is the largest \
             timestamp so far.",
            rounded(ahead_ms)
        ),
        RowIsNewer { stream, offset, stored_ms, newer_ms, .. } => format!(
            "The row for offset {offset} of {stream} was stored {} before that record, but its timestamp is {} later. \
             A lookup takes its two inputs in timestamp order, so the row wasn't in the table yet.",
            rounded(stored_ms),
            rounded(newer_ms)
        ),
        RowCompactedAway { stream, offset, table } => format!(
            "The row for offset {offset} of {stream} was written first, but compaction of {table} left only a version \
             that is newer than that record. A lookup takes its two inputs in timestamp order, so it found no row."
        ),
        MixedByRepartition { topic, records } => format!(
            "Of those, {} in time in the input. Repartitioning through {topic} mixed partitions that had been read up \
             to different times, as happens with a backlog.",
            if records == 1 { "1 was".into() } else { format!("{records} were") }
        ),
        CountedAborted { records } => format!(
            "Its totals include {} from aborted transactions, because it reads uncommitted records.",
            count(records, "record")
        ),
        RowDeleted { table } => format!("A tombstone in {table} had deleted the row."),
        NoSuchRow { table } => format!("Topic {table} has no value with a matching key."),
        NullKeys { topic, records, is_table } => format!(
            "It ignored {} without a key in {topic}. {}",
            count(records, "record"),
            match is_table {
                true => "A table keeps its rows by key, so nothing can join with such a record.",
                false => "Counts and lookups go by a record's key.",
            }
        ),
        ResultPerRecord { results, windows, keys } => format!(
            "It sent {} for {} and {}, because each record sends its window's total so far.",
            count(results, "result"),
            count(windows, "window"),
            count(keys, "key")
        ),
    }
}

/// Leaves out the milliseconds that a record took to reach its broker.
fn rounded(ms: i64) -> String {
    duration(if ms < 5_000 { ms } else { ms.saturating_add(500) / 1_000 * 1_000 })
}
