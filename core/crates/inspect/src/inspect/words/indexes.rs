//! What is wrong with a segment's indexes, and whether a broker builds them again.

use crate::inspect::{Finding, Recovery, Wrong, iso_time};
use kafka_lab_analysis::words::{count, counted};

/// Of an index, held against its log.
pub(super) fn what_index(finding: &Finding, at: &str) -> String {
    match &finding.wrong {
        Wrong::IndexSize { bytes: size, entry_bytes } => {
            let size = count(*size, "byte");
            format!("The index is {size}, which isn't a multiple of {entry_bytes}, the size of an entry.")
        }
        Wrong::IndexOrder { offset, position, after, after_position } => format!(
            "The entry says offset {offset} at byte {position}. The one before it says offset {after} at byte \
            {after_position}, but both offset and position must increase."
        ),
        Wrong::IndexPoints { offset, position, found: Some(found) } => format!(
            "The entry says that the batch at byte {position} ends with offset {offset}, but it ends with \
            offset {found}."
        ),
        Wrong::IndexPoints { offset, position, found: None } => {
            format!("The entry says that offset {offset} is in the batch at byte {position}. No batch begins there.")
        }
        Wrong::IndexBeyond { entries: 1, last } => {
            format!("The last entry says offset {last}. The log ends before that.")
        }
        Wrong::IndexBeyond { entries, last } => {
            format!(
                "The last {} entries are for offsets after the end of the log, up to offset {last}.",
                counted(*entries)
            )
        }
        Wrong::IndexLeftOver { entries: 1 } => format!("The last entry, for offset {at}, doesn't match the log."),
        Wrong::IndexLeftOver { entries } => {
            format!("The last {} entries, starting at offset {at}, don't match the log.", counted(*entries))
        }
        Wrong::IndexLeadsNowhere { .. } => {
            format!("The last entry in the active segment's index doesn't lead to offset {at}.")
        }
        Wrong::TimeIndexOrder { offset, time_ms, after, after_ms } => format!(
            "The entry says {} for offset {offset}. The previous one says {} for offset {after}, but both \
            time and offset must increase.",
            iso_time(*time_ms),
            iso_time(*after_ms)
        ),
        Wrong::TimeIndexPoints { offset, time_ms, found_ms: Some(found) } => format!(
            "The entry says {} for offset {offset}. That batch's largest timestamp is {}.",
            iso_time(*time_ms),
            iso_time(*found)
        ),
        Wrong::TimeIndexPoints { offset, time_ms, found_ms: None } => {
            format!("The entry says {} for offset {offset}. The log has no such offset.", iso_time(*time_ms))
        }
        _ => String::new(),
    }
}

/// What is made of it.
pub(super) fn then_index(wrong: &Wrong, recovery: Recovery) -> String {
    let again = index_again(recovery);
    match wrong {
        Wrong::IndexSize { .. } => format!("The log itself is fine. {again}"),
        Wrong::IndexOrder { .. } | Wrong::IndexPoints { .. } => format!(
            "The log itself is fine, but a lookup that uses this entry starts in the wrong place and may miss records. \
            {again}"
        ),
        Wrong::TimeIndexOrder { .. } | Wrong::TimeIndexPoints { .. } => format!(
            "The log itself is fine, but a lookup by time may miss records, and time-based retention uses the index's \
            last entry. {again}"
        ),
        Wrong::IndexBeyond { .. } => {
            format!("The log was longer when the index was written, so its last records are lost. {again}")
        }
        Wrong::IndexLeadsNowhere { base, log_end } => format!(
            "After a clean shutdown, a broker uses that entry to find the log end. It either fails to start, or thinks \
            the log ends at offset {base} instead of {log_end} and reuses the offsets in between. Delete the .index \
            file before starting the broker, and it will rebuild the index."
        ),
        _ => String::new(),
    }
}

/// Whether a broker builds a segment's indexes again by itself, and how to have it do so.
fn index_again(recovery: Recovery) -> String {
    const DELETE: &str = "Stop the broker and delete the .index file. Both indexes are rebuilt at startup.";
    match recovery {
        Recovery::Metadata => "A node rebuilds the metadata log's indexes at every startup.".to_owned(),
        Recovery::Flushed { point } => format!(
            "The segment is closed and ends before the recovery point (offset {point}), so a broker keeps the index as \
            it is, even after an unclean shutdown. {DELETE}"
        ),
        Recovery::Closed => format!(
            "The segment is closed, so a broker only rebuilds the index if an unclean shutdown left the \
            segment partly unflushed. {DELETE}"
        ),
        Recovery::NoIndex => {
            "The .index file is missing, so a broker rebuilds both indexes the next time it starts.".to_owned()
        }
        _ => format!("A broker rebuilds the index after an unclean shutdown. {DELETE}"),
    }
}
