//! A segment's indexes, held against its batches as they go by.
//!
//! An entry of the offset index names a batch's beginning, and an offset that is not before it. Which one differs from
//! version to version: that batch's last, its first, or the last of all batches that were appended at once; a look-up
//! finds its record with each of them. An entry of the time index names an offset of a batch, and that batch's largest
//! timestamp. Both ascend.

use std::collections::BTreeSet;

use crate::ids::Offset;
use crate::inspect::reader::batch::Summary;
use crate::inspect::reader::finding::{Finding, Wrong};
use crate::log::{TimeEntry, absolute, raw_entry};

/// An entry as it stands in the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Entry {
    /// Of the entry in the index file.
    byte: u64,
    offset: Offset,
    /// A position in the log, or a timestamp.
    points_to: i64,
}

/// One index: its entries, and those that the log does not bear out.
#[derive(Clone, Debug, Default)]
struct Index {
    entries: Vec<Entry>,
    /// The first entry that no batch has come to yet.
    next: usize,
    /// Behind the entries is room for more, as in the file of a running broker.
    has_room: bool,
    wrong: Vec<Finding>,
    /// Of the last entry that was right, the byte behind it.
    right_up_to: u64,
    /// As it stands in the file, in order or not.
    last: Option<Entry>,
}

/// The indexes of a segment that is being read.
#[derive(Clone, Debug, Default)]
pub(super) struct Checks {
    positions: Index,
    times: Index,
    /// The last offset of the batch before.
    before: Option<Offset>,
    /// A batch begins where the last entry of the offset index says.
    leads_to_batch: bool,
}

impl Checks {
    /// Takes the index files of a segment that begins at `base`; a missing one is empty. What is wrong with the files
    /// by themselves is found at once.
    pub(super) fn new(base: Offset, offset_index: &[u8], time_index: &[u8]) -> (Checks, [Vec<Finding>; 2]) {
        let position = |bytes: &_| {
            let (above_base, position) = raw_entry(bytes);
            (absolute(above_base, base), position.into())
        };
        let time = |bytes: &_| {
            let TimeEntry { timestamp_ms, offset } = TimeEntry::read(bytes, base);
            (offset, timestamp_ms)
        };
        let (positions, in_offsets) = Index::read(offset_index, position, |offset, position, after| {
            Wrong::IndexOrder { offset, position, after: after.offset, after_position: after.points_to }
        });
        let (times, in_times) = Index::read(time_index, time, |offset, time_ms, after| Wrong::TimeIndexOrder {
            offset,
            time_ms,
            after: after.offset,
            after_ms: after.points_to,
        });
        (Checks { positions, times, ..Checks::default() }, [in_offsets, in_times])
    }

    /// How many entries there are, of the offset index and of the time index.
    pub(super) fn entries(&self) -> [u64; 2] {
        [&self.positions, &self.times].map(|index| index.entries.len() as u64)
    }

    /// The offsets that have entries.
    pub(super) fn indexed(&self) -> [BTreeSet<Offset>; 2] {
        [&self.positions, &self.times].map(|index| index.entries.iter().map(|entry| entry.offset).collect())
    }

    /// Holds the entries that are due against the next batch of the log.
    pub(super) fn batch(&mut self, batch: &Summary) {
        let at = i64::try_from(batch.position).unwrap_or(i64::MAX);
        self.leads_to_batch |= self.positions.last.is_some_and(|last| last.points_to == at);
        let before = self.before.replace(batch.last);
        while let Some(entry) = self.positions.due(|entry| entry.points_to <= at) {
            let is_here = entry.points_to == at;
            let wrong = match is_here {
                true if before.is_none_or(|before| entry.offset > before) => None,
                _ => Some(points_wrong(&entry, is_here.then_some(batch.last))),
            };
            self.positions.judge(&entry, wrong);
        }
        while let Some(entry) = self.times.due(|entry| entry.offset <= batch.last) {
            let found = (entry.offset >= batch.base).then_some(batch.timestamp_ms);
            let wrong = (found != Some(entry.points_to)).then(|| time_wrong(&entry, found));
            self.times.judge(&entry, wrong);
        }
    }

    /// The log has no more batches, and `last` is its last offset. What is wrong with the offset index, and with the
    /// time index. `active` is the base offset of a segment that none follows.
    pub(super) fn end(&mut self, last: Option<Offset>, active: Option<Offset>) -> [Vec<Finding>; 2] {
        let mut positions = self.positions.end(last);
        let leads = |entry: Entry| self.leads_to_batch && last.is_some_and(|last| entry.offset <= last);
        if let (Some(base), Some(last)) = (active.filter(|_| !self.positions.has_room), last)
            && let Some(entry) = self.positions.last.filter(|entry| !leads(*entry))
        {
            positions.push(entry.finding(Wrong::IndexLeadsNowhere { base, log_end: last.plus(1) }));
        }
        [positions, self.times.end(last)]
    }
}

impl Index {
    /// Keeps the entries that lie above the one before them. The others are findings, as is a cut entry at the end.
    fn read<const BYTES: usize>(
        file: &[u8],
        decode: impl Fn(&[u8; BYTES]) -> (Offset, i64),
        out_of_order: impl Fn(Offset, i64, &Entry) -> Wrong,
    ) -> (Index, Vec<Finding>) {
        let (entries, rest) = file.as_chunks::<BYTES>();
        let (mut index, mut found) = (Index { has_room: file.ends_with(&[0; 4]), ..Index::default() }, Vec::new());
        if !rest.is_empty() {
            let wrong = Wrong::IndexSize { bytes: file.len() as u64, entry_bytes: BYTES as u64 };
            found.push(Finding { position: (file.len() - rest.len()) as u64, offset: None, wrong });
        }
        // Zeros at the end are room that a live broker has set aside.
        let used = entries.iter().rposition(|entry| *entry != [0; BYTES]).map_or(0, |last| last + 1);
        for (number, (offset, points_to)) in entries.iter().take(used).map(decode).enumerate() {
            let entry = Entry { byte: (number * BYTES) as u64, offset, points_to };
            index.last = Some(entry);
            match index.entries.last() {
                Some(last) if offset <= last.offset || points_to <= last.points_to => {
                    found.push(entry.finding(out_of_order(offset, points_to, last)));
                }
                _ => index.entries.push(entry),
            }
        }
        (index, found)
    }

    fn due(&mut self, is_due: impl Fn(&Entry) -> bool) -> Option<Entry> {
        let entry = self.entries.get(self.next).filter(|entry| is_due(entry)).copied()?;
        self.next += 1;
        Some(entry)
    }

    fn judge(&mut self, entry: &Entry, wrong: Option<Finding>) {
        match wrong {
            Some(finding) => self.wrong.push(finding),
            None => self.right_up_to = entry.byte + 1,
        }
    }

    /// Entries that no batch came to lie behind the log's end. A running broker keeps the count of its entries in
    /// memory: when the log is cut, those that no longer count stay in the file until others are written over them.
    fn end(&mut self, log_last: Option<Offset>) -> Vec<Finding> {
        let is_behind = |entry: &&Entry| log_last.is_none_or(|last| entry.offset > last);
        let no_batch = self.entries.get(self.next..).unwrap_or_default().iter().filter(|entry| !is_behind(entry));
        self.wrong.extend(no_batch.map(|entry| points_wrong(entry, None)));
        let behind: Vec<&Entry> = self.entries.iter().filter(is_behind).collect();
        if let (Some(first), Some(last)) = (behind.first(), behind.last()) {
            self.wrong.retain(|finding| finding.position < first.byte);
            self.wrong.push(first.finding(Wrong::IndexBeyond { entries: behind.len() as u64, last: last.offset }));
        }
        self.next = self.entries.len();
        let mut wrong = std::mem::take(&mut self.wrong);
        let from = wrong.iter().position(|finding| finding.position >= self.right_up_to).unwrap_or(wrong.len());
        if let Some(first) = wrong.get(from).filter(|_| self.has_room) {
            let entries = self.entries.iter().filter(|entry| entry.byte >= first.position).count() as u64;
            let old = Finding { wrong: Wrong::IndexLeftOver { entries }, ..first.clone() };
            wrong.truncate(from);
            wrong.push(old);
        }
        wrong
    }
}

impl Entry {
    fn finding(&self, wrong: Wrong) -> Finding {
        Finding { position: self.byte, offset: Some(self.offset), wrong }
    }
}

fn points_wrong(entry: &Entry, found: Option<Offset>) -> Finding {
    entry.finding(Wrong::IndexPoints { offset: entry.offset, position: entry.points_to, found })
}

fn time_wrong(entry: &Entry, found: Option<i64>) -> Finding {
    entry.finding(Wrong::TimeIndexPoints { offset: entry.offset, time_ms: entry.points_to, found_ms: found })
}
