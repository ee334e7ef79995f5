//! The lines of Kafka's dump tool for a `.timeindex`: its entries, and what the log says else.

use std::io::{self, Read};

use super::beside::{Beside, problem};
use super::log_beside::{
    IndexStops, LogBeside, first_offset, last_offset, max_timestamp_ms, open, stated_max_timestamp_ms,
};
use super::problems::Report;
use crate::ids::Offset;
use crate::log::{OFFSET_ENTRY_BYTES, TIME_ENTRY_BYTES, TimeEntry, absolute, raw_entry};

/// So many entries at the end of an index are looked at first (Kafka: `AbstractIndex.warmEntries`).
const WARM_ENTRIES: usize = 8192 / OFFSET_ENTRY_BYTES;

/// Prints an index.
pub(super) fn dump(base_offset: Offset, file: Beside<'_>, report: &mut Report<'_>) -> io::Result<()> {
    let mut check = match Check::new(base_offset, file) {
        Ok(check) => check,
        Err(stops) => return report.tell(stops),
    };
    let mut before_ms = -1;
    let (entries, _) = file.bytes.as_chunks::<TIME_ENTRY_BYTES>();
    for (number, bytes) in entries.iter().enumerate() {
        let entry = TimeEntry::read(bytes, base_offset);
        // The first zero is taken for an entry, though it may be room; a later one ends the index.
        if entry.offset == base_offset && number > 0 {
            break;
        }
        let at = number * TIME_ENTRY_BYTES;
        let complaint = match check.entry(at, entry, before_ms) {
            Ok(complaint) => complaint,
            Err(stops) => return report.tell(stops),
        };
        if let Some(complaint) = complaint.filter(|_| *bytes != [0; TIME_ENTRY_BYTES]) {
            report.tell(complaint)?;
        }
        writeln!(report.out, "timestamp: {} offset: {}", entry.timestamp_ms, entry.offset)?;
        before_ms = entry.timestamp_ms;
    }
    report.list("Found timestamp mismatch in :", check.mismatches)?;
    report.list("Found out of order timestamp in :", check.out_of_order)?;
    report.list("The following indexed offsets are not found in :", check.not_found)?;
    problem(file).map_or(Ok(()), |problem| report.tell(problem))
}

/// The other files of the segment, and the lines that Kafka's tool lists behind the entries.
struct Check {
    base_offset: Offset,
    log: LogBeside,
    offset_index: Vec<u8>,
    mismatches: Vec<String>,
    out_of_order: Vec<String>,
    not_found: Vec<String>,
}

impl Check {
    fn new(base_offset: Offset, file: Beside<'_>) -> Result<Check, IndexStops> {
        let log = LogBeside::open(file.path)?;
        let mut offset_index = Vec::new();
        let read = open(file.path, ".index")?.read_to_end(&mut offset_index);
        read.map_err(|_| IndexStops::NoFile { suffix: ".index" })?;
        Ok(Check { base_offset, log, offset_index, mismatches: vec![], out_of_order: vec![], not_found: vec![] })
    }

    /// Compares an entry with the log. Says what is wrong with it.
    fn entry(&mut self, at: usize, entry: TimeEntry, before_ms: i64) -> Result<Option<String>, IndexStops> {
        let position = lookup(&self.offset_index, self.base_offset, entry.offset);
        let batch = self.log.find(at + 8, position, entry.offset)?;
        let found = batch.as_ref().map_or(Ok(Offset(-1)), last_offset)?;
        if found != entry.offset {
            self.not_found.push(format!("Indexed offset: {}, found log offset: {found}", entry.offset));
        }
        let Some(batch) = batch.filter(|batch| first_offset(batch) <= entry.offset) else {
            let place = at + 8;
            return Ok(Some(format!("byte {place}: offset: found {}, expected an offset in a batch", entry.offset)));
        };
        if found != entry.offset {
            // Kafka 3 can index the record with the largest timestamp. The tool lists that entry, but look-ups work.
            return Ok(stated_max_timestamp_ms(&batch).and_then(|max_ms| wrong_timestamp(at, entry, max_ms)));
        }
        let (index_ms, max_ms) = (entry.timestamp_ms, max_timestamp_ms(&batch)?);
        if before_ms >= index_ms {
            self.out_of_order.push(format!("  Index timestamp: {index_ms}, Previously indexed timestamp: {before_ms}"));
        }
        if max_ms == index_ms {
            return Ok(None);
        }
        self.mismatches.push(format!("  Index timestamp: {index_ms}, log timestamp: {max_ms}"));
        // Compaction takes records and leaves the header as it was: an index may be right where the tool complains.
        Ok(wrong_timestamp(at, entry, stated_max_timestamp_ms(&batch).unwrap_or(max_ms)))
    }
}

fn wrong_timestamp(at: usize, entry: TimeEntry, expected: i64) -> Option<String> {
    let found = entry.timestamp_ms;
    (found != expected)
        .then(|| format!("byte {at}: timestamp: found {found}, expected {expected}, the batch's largest"))
}

/// The position that the offset index has for an offset (Kafka: `AbstractIndex.largestLowerBoundSlotFor`). With room
/// behind the entries, or in a wrong order, another search would find another one: so it is done step by step.
fn lookup(offset_index: &[u8], base_offset: Offset, target: Offset) -> i32 {
    let (entries, _) = offset_index.as_chunks::<OFFSET_ENTRY_BYTES>();
    let entry = |slot: usize| {
        let (above_base, position) = entries.get(slot).map_or((0, 0), raw_entry);
        (absolute(above_base, base_offset), position)
    };
    let Some(last) = entries.len().checked_sub(1) else { return 0 };
    let first_warm = last.saturating_sub(WARM_ENTRIES);
    let (mut low, mut high) = if entry(first_warm).0 < target {
        (first_warm, last)
    } else if entry(0).0 > target {
        return 0;
    } else {
        (0, first_warm)
    };
    while low < high {
        let middle = (low + high).div_ceil(2);
        let (found, position) = entry(middle);
        match found.cmp(&target) {
            std::cmp::Ordering::Greater => high = middle - 1,
            std::cmp::Ordering::Less => low = middle,
            std::cmp::Ordering::Equal => return position,
        }
    }
    entry(low).1
}
