//! What a reader takes away: the overview, the findings and the records that were in view, as text or as JSON.

use std::fmt::Write;

use super::answer::{Told, Totals};
use super::folder::{CleanerStop, Compaction, Heavy, LatestRow, Outcome, Overview, SegmentRow, Sequence, SideView};
use super::records::RecordRow;
use super::time::{iso_time, time_words};
use crate::ids::Offset;
use kafka_lab_analysis::words::{count, counted};

/// Everything that is exported.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct Report<'a> {
    pub sides: &'a [SideView],
    pub findings: &'a [Told],
    pub records: &'a [RecordRow],
}

impl<'a> Report<'a> {
    #[must_use]
    pub fn new(overview: &'a Overview, findings: &'a [Told], records: &'a [RecordRow]) -> Report<'a> {
        Report { sides: &overview.sides, findings, records }
    }

    /// As JSON, indented.
    #[cfg(feature = "json")]
    #[must_use]
    pub fn json(&self) -> String {
        // Names are texts and numbers are finite: it always can be written.
        serde_json::to_string_pretty(self).unwrap_or_default()
    }

    /// As text, a fact a line.
    #[must_use]
    pub fn text(&self) -> String {
        let mut out = String::new();
        for side in self.sides {
            self.side(side, &mut out);
        }
        let _ = writeln!(out, "findings: {}", self.findings.len());
        for told in self.findings {
            let _ = writeln!(out, "  {}", self.finding(told));
        }
        let _ = writeln!(out, "{}", self.verdict());
        if !self.records.is_empty() {
            let _ = writeln!(out, "records in view: {}", self.records.len());
        }
        for row in self.records {
            let null = || "null".to_owned();
            let (key, value) = (row.key.clone().unwrap_or_else(null), row.value.clone().unwrap_or_else(null));
            let _ = writeln!(out, "  {}\t{}\t{key}\t{value}", row.place.offset, iso_time(row.timestamp_ms));
        }
        out
    }

    /// Whether anything is wrong. That nothing is wrong is only said if everything was read.
    #[must_use]
    pub fn verdict(&self) -> String {
        let wrong = self.findings.iter().filter(|told| told.is_wrong).count() as u64;
        if wrong > 0 {
            return format!("problems: {}", counted(wrong));
        }
        let passed_over = self.sides.iter().flat_map(|side| side.passed_over.clone());
        let unread: Vec<String> = passed_over.chain(skipped_parts(self.findings)).collect();
        if unread.is_empty() {
            return "nothing is wrong".to_owned();
        }
        format!("nothing is wrong in what was read; not read: {}", listed(&unread))
    }

    /// "B/00000000000000000000.index: byte 8, offset 75: index out of order: …"
    #[must_use]
    pub fn finding(&self, told: &Told) -> String {
        let Told { kind, what, then, side, file, position, offset, .. } = told;
        let letter = super::side_name(*side);
        let place = match (file.as_str(), self.sides.len() > 1) {
            ("", _) => String::new(),
            (file, true) => format!("{letter}/{file}: byte {position}{}: ", at(*offset)),
            (file, false) => format!("{file}: byte {position}{}: ", at(*offset)),
        };
        format!("{place}{kind}: {what} {then}").trim_end().to_owned()
    }

    fn side(&self, side: &SideView, out: &mut String) {
        let Totals { batches, records, offsets, .. } = side.totals;
        let range = offsets.map_or_else(String::new, |(low, high)| format!(", offsets {low} to {high}"));
        let _ = writeln!(
            out,
            "{}: {}, {}, {}, {}{range}",
            side.name,
            count(side.segment_count, "segment"),
            count(side.size_bytes, "byte"),
            count(batches, "batch"),
            count(records, "record")
        );
        let marks = [
            ("log start", side.log_start),
            ("recovery point", side.recovery_point),
            ("high watermark", side.high_watermark),
            ("last stable offset", side.last_stable),
            ("log end", side.log_end),
        ];
        for (name, offset) in marks {
            if let Some(offset) = offset {
                let _ = writeln!(out, "  {name}: {offset}");
            }
        }
        for row in &side.segments {
            let _ = writeln!(out, "  {}", segment(row));
        }
        for line in side.compaction.iter().flat_map(Compaction::lines) {
            let _ = writeln!(out, "  {line}");
        }
        for row in &side.epochs {
            let offsets = row.offsets.map_or_else(|| ", no batch".to_owned(), |(a, b)| format!(", offsets {a} to {b}"));
            let checkpoint = row.checkpoint.map_or_else(String::new, |start| format!(", checkpoint {start}"));
            let _ = writeln!(out, "  leader epoch {}{offsets}{checkpoint}", row.epoch);
        }
        for row in &side.transactions {
            let (ended, last) = match row.outcome {
                Outcome::Committed => ("committed", row.last),
                Outcome::Aborted => ("aborted", row.last),
                Outcome::Open => ("open", None),
            };
            let last = last.map_or_else(String::new, |last| format!(" at {last}"));
            let _ = writeln!(out, "  producer {}'s transaction from offset {}: {ended}{last}", row.producer, row.first);
        }
        for row in &side.producers {
            let log = row.log.map_or_else(|| "not in this log".to_owned(), sequence);
            let snapshot = row.snapshot.map(|snapshot| format!("; snapshot: {}", sequence(snapshot)));
            let _ = writeln!(out, "  producer {}: {log}{}", row.producer, snapshot.unwrap_or_default());
        }
        if side.left_out > 0 {
            let _ = writeln!(out, "  {} more rows not shown", counted(side.left_out));
        }
        for name in &side.passed_over {
            let _ = writeln!(out, "  not read: {name}");
        }
    }
}

/// "a, b, c and 12 more".
pub(super) fn listed(names: &[impl AsRef<str>]) -> String {
    const SHOWN: usize = 5;
    let all: Vec<&str> = names.iter().take(SHOWN).map(AsRef::as_ref).collect();
    let more = names.len().saturating_sub(SHOWN) as u64;
    if more == 0 { all.join(", ") } else { format!("{} and {} more", all.join(", "), counted(more)) }
}

/// "00000000000000000000.log: 207 bytes, offsets 0 to 2; latest record: 2026-01-01T00:00:00.000Z at offset 2, key k2".
fn segment(row: &SegmentRow) -> String {
    let offsets = row.offsets.map_or_else(String::new, |(first, last)| format!(", offsets {first} to {last}"));
    let latest = row.latest.as_ref().map_or_else(String::new, |latest| format!("; {}", latest.words()));
    format!("{}: {}{offsets}{latest}", row.name, count(row.size_bytes, "byte"))
}

impl LatestRow {
    /// "latest record: 2026-01-01T00:00:00.000Z at offset 2, key k2".
    #[must_use]
    pub fn words(&self) -> String {
        let key = self.key.as_ref().map_or_else(String::new, |key| format!(", key {key}"));
        let producer = self.producer.map_or_else(String::new, |producer| format!(", by producer {producer}"));
        let what = if self.is_marker { "transaction marker" } else { "record" };
        format!("latest {what}: {} at offset {}{key}{producer}", time_words(self.time_ms), self.offset)
    }
}

impl Compaction {
    /// How far it was cleaned, what the cleaner does not get past, what is written most.
    #[must_use]
    pub fn lines(&self) -> Vec<String> {
        let Compaction { cleaned_to, clean_bytes, dirty_bytes, later_bytes, stop, keys, groups } = self;
        let cleaned = cleaned_to.map_or_else(|| "never cleaned".to_owned(), |to| format!("cleaned up to offset {to}"));
        let share = dirty_bytes.saturating_mul(100).checked_div(clean_bytes + dirty_bytes).unwrap_or(0);
        let stop = match stop {
            CleanerStop::ActiveSegment { base } => format!("the active segment, which begins at offset {base}"),
            CleanerStop::OpenTransaction { producer, first } => {
                format!("offset {first}, where producer {producer} has a transaction open")
            }
            CleanerStop::Broken { file, position } => {
                format!(
                    "{file}, byte {position}, which it can't read. It gives up on the partition, so the \
                     log keeps growing"
                )
            }
        };
        let mut lines = vec![
            format!(
                "compaction: {cleaned}; {} can be cleaned next, {share}% of what the cleaner considers (it runs \
                when that share exceeds min.cleanable.dirty.ratio, 50% by default)",
                count(*dirty_bytes, "byte")
            ),
            format!("the cleaner stops at {stop}; {} remain after that point", count(*later_bytes, "byte")),
        ];
        for (what, heavy) in [("group", groups), ("key", keys)] {
            lines.extend(heavy.iter().map(|Heavy { name, records, bytes }| {
                format!("most-written {what}: {name}, {}, {}", count(*records, "record"), count(*bytes, "byte"))
            }));
        }
        lines
    }
}

/// What the findings say was skipped.
pub(crate) fn skipped_parts(findings: &[Told]) -> Vec<String> {
    let mut parts = Vec::new();
    for told in findings.iter().filter(|told| told.is_unchecked) {
        if told.file.is_empty() {
            parts.push("the records after the comparison's limit".to_owned());
        } else {
            parts.push(format!("part of {}", told.file));
        }
    }
    parts.dedup();
    parts
}

fn at(offset: Option<Offset>) -> String {
    offset.map_or_else(String::new, |offset| format!(", offset {offset}"))
}

fn sequence(Sequence { epoch, last_sequence, last_offset }: Sequence) -> String {
    format!("epoch {epoch}, last sequence {last_sequence} at offset {last_offset}")
}
