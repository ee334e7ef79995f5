//! The lines of Kafka's dump tool for an `.index`: its entries, and where the log's batches end at other offsets.

use std::collections::BTreeMap;
use std::io;

use super::beside::{Beside, problem};
use super::log_beside::{IndexStops, LogBeside, first_offset, last_offset};
use super::problems::Report;
use crate::ids::Offset;
use crate::log::{OFFSET_ENTRY_BYTES, absolute, raw_entry};

/// The tool's own limit, `--max-message-size`.
const BATCH_BYTES_MAX: u64 = 5 * 1024 * 1024;

/// Prints an index.
pub(super) fn dump(base_offset: Offset, file: Beside<'_>, report: &mut Report<'_>) -> io::Result<()> {
    let (entries, _) = file.bytes.as_chunks::<OFFSET_ENTRY_BYTES>();
    let mut log = match LogBeside::open(file.path) {
        Ok(log) => log,
        Err(stops) => return report.tell(stops),
    };
    let is_room = log.is_empty() && file.bytes.iter().all(|byte| *byte == 0);
    if entries.is_empty() || is_room {
        writeln!(report.out, "{} is empty.", report.name)?;
    }
    let mut mismatches = BTreeMap::new();
    for (number, entry) in entries.iter().enumerate().filter(|_| !is_room) {
        let at = number * OFFSET_ENTRY_BYTES;
        let (above_base, position) = raw_entry(entry);
        // The first zero is taken for an entry, though it may be room; a later one ends the index.
        if above_base == 0 && number > 0 {
            break;
        }
        let offset = absolute(above_base, base_offset);
        let (first, in_log) = match offsets_at(&mut log, at, position) {
            Ok(in_log) => in_log,
            Err(stops) => return report.tell(stops),
        };
        if in_log != offset {
            mismatches.insert(offset, in_log);
            // Older versions wrote another offset of the batch, or a later one. A look-up finds its record too.
            if offset < first && *entry != [0; OFFSET_ENTRY_BYTES] {
                let place = format!("the last offset in the batch at position {position}");
                report.tell(format_args!("byte {at}: offset: found {offset}, expected {in_log}, {place}"))?;
            }
        }
        writeln!(report.out, "offset: {offset} position: {position}")?;
    }
    let line = |(offset, in_log)| format!("  Index offset: {offset}, log offset: {in_log}");
    report.list("Mismatches in :", mismatches.into_iter().rev().map(line))?;
    problem(file).map_or(Ok(()), |problem| report.tell(problem))
}

/// The first and the last offset of the batch at a position.
fn offsets_at(log: &mut LogBeside, at: usize, position: i32) -> Result<(Offset, Offset), IndexStops> {
    let batch = log.batch_at(at + 4, position, BATCH_BYTES_MAX)?;
    Ok((first_offset(&batch), last_offset(&batch)?))
}
