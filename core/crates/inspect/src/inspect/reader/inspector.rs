//! Reads a log file once, from its beginning to its end, and says what is wrong with it. What it finds does not depend
//! on how many bytes it is fed at a time.

use std::collections::BTreeMap;
use std::ops::Range;

use super::alone::{Alone, crc_fault, pass, records};
use super::batch::{Batch, FileRecord};
use super::finding::{Finding, SnapshotPart, Why, Wrong};
use super::folder::name::{Kind, kind_of, offset_in};
use super::framer::{Entry, Framed, Framer, Halt};
use super::index::Index;
use super::latest::Latest;
use super::piece::Fed;
use super::rebuild::Rebuild;
use super::resync::{Found, Resync};
use super::snapshot_ends::Ends;
use crate::bytes::Fault;
use crate::ids::Offset;
use crate::inspect::answer::Totals;

/// How many bytes it asks for at a time, at most.
const RANGE_BYTES: u64 = 1 << 20;
/// Findings of one kind that are told; the others are counted.
const OF_A_KIND_MAX: u64 = 50;
/// A base offset further than this above the last one is no segment's: its index could not say it.
pub(super) const SEGMENT_OFFSETS: i64 = i32::MAX as i64;

/// Who is told of every batch that could be read: first of its records, one by one, then of the batch.
pub(super) trait Witness {
    /// Whether it wants to see this batch's records. It is told of markers in any case.
    fn wants(&self, batch: &Batch) -> bool;
    fn record(&mut self, batch: &Batch, record: &FileRecord);
    /// How many records there were. `is_sure` if the CRC is right and the offsets ascend.
    fn batch(&mut self, batch: &Batch, records: u32, is_sure: bool);
    /// A place was passed where a broker would truncate the log.
    fn damage(&mut self) {}
}

/// Nobody.
impl Witness for () {
    fn wants(&self, _: &Batch) -> bool {
        false
    }
    fn record(&mut self, _: &Batch, _: &FileRecord) {}
    fn batch(&mut self, _: &Batch, _: u32, _: bool) {}
}

/// The inspection of one file.
#[derive(Clone, Debug)]
pub struct Inspector {
    file_bytes: u64,
    framer: Framer,
    stage: Stage,
    is_over: bool,
    index: Index,
    totals: Totals,
    /// The offset in the file's name, where it has one and nothing was read yet.
    name: Option<Offset>,
    reached: Reached,
    rebuild: Rebuild,
    latest: Option<Latest>,
    /// None if it is no snapshot of the metadata.
    ends: Option<Ends>,
    behind: Option<Behind>,
    told: BTreeMap<&'static str, u64>,
    findings: Vec<Finding>,
    new_from: usize,
}

/// What is being read.
#[derive(Clone, Debug)]
enum Stage {
    Batches,
    /// What is no batch: it is looked at how far it is zeros.
    Tail(Tail),
    /// What comes behind that.
    Search(Resync),
}

/// What can be read behind a damage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Behind {
    /// Where the first such batch begins.
    pub(super) position: u64,
    pub(super) first: Offset,
    pub(super) last: Offset,
    pub(super) records: u64,
}

/// How far a log has been read. The file that follows goes on from there.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Reached {
    /// The offset that should come next, where that is sure, and the last base offset.
    expected: Option<Offset>,
    last_base: Option<Offset>,
    /// A place has been passed where a broker would cut the log.
    pub(super) is_damaged: bool,
}

impl Reached {
    /// A first file without batches has begun all the same, at the offset in its name.
    pub(super) fn or_begun(self, name: Option<Offset>) -> Reached {
        let begun = name.filter(|_| self.last_base.is_none());
        Reached { expected: self.expected.or(begun), ..self }
    }
}

/// What stands behind the last batch.
#[derive(Clone, Copy, Debug)]
struct Tail {
    position: u64,
    base: Option<Offset>,
    magic: Option<i8>,
    halt: Halt,
    /// Zeros as far as this.
    at: u64,
}

impl Inspector {
    /// A file of `file_bytes`. A name as Kafka gives it, `00000000000000000042.log`, says the first offset.
    #[must_use]
    pub fn new(name: &str, file_bytes: u64) -> Inspector {
        Inspector::with_room(name, file_bytes, usize::MAX)
    }

    /// The same, remembering the places of so many batches, at most.
    pub(super) fn with_room(name: &str, file_bytes: u64, places: usize) -> Inspector {
        let mut inspector = Inspector {
            file_bytes,
            framer: Framer::new(0, file_bytes),
            stage: Stage::Batches,
            is_over: false,
            index: Index::new(places),
            totals: Totals::default(),
            name: offset_in(name).filter(|_| kind_of(name) == Kind::Log),
            reached: Reached::default(),
            rebuild: Rebuild::default(),
            latest: None,
            ends: Ends::of(name),
            behind: None,
            told: BTreeMap::new(),
            findings: Vec::new(),
            new_from: 0,
        };
        if file_bytes == 0 {
            if inspector.ends.is_none() {
                inspector.find(0, None, Wrong::Empty);
            }
            inspector.end();
        }
        inspector
    }

    /// The bytes that must be fed next; none once it is over.
    #[must_use]
    pub fn wants(&self) -> Option<Range<u64>> {
        if self.is_over {
            return None;
        }
        match &self.stage {
            Stage::Batches => self.framer.wants(RANGE_BYTES),
            Stage::Tail(tail) => Some(tail.at..tail.at.saturating_add(RANGE_BYTES).min(self.file_bytes)),
            Stage::Search(search) => Some(search.wants(RANGE_BYTES)),
        }
    }

    /// Takes bytes from where [`Inspector::wants`] begins; fewer are fine.
    pub fn feed(&mut self, bytes: &[u8]) {
        self.take(Fed::Bytes(bytes), &mut ());
    }

    /// The same, with somebody who is told of the batches.
    pub(super) fn take(&mut self, fed: Fed<'_>, witness: &mut dyn Witness) {
        match fed {
            Fed::Bytes(bytes) => self.feed_to(bytes, witness),
            Fed::Batches(piece) if matches!(self.stage, Stage::Batches) && self.framer.is_between() => {
                for (entry, alone) in piece.batches {
                    self.framer.pass(&entry);
                    self.entry(&entry, alone, witness);
                }
                self.read_on(witness);
            }
            Fed::Batches(piece) => self.feed_to(&piece.bytes, witness),
        }
    }

    fn feed_to(&mut self, bytes: &[u8], witness: &mut dyn Witness) {
        match &mut self.stage {
            Stage::Batches => {
                self.framer.feed(bytes);
                self.read_on(witness);
            }
            Stage::Tail(tail) => {
                let tail = *tail;
                self.read_tail(tail, bytes);
            }
            Stage::Search(search) => match search.feed(bytes) {
                Found::Hungry => {}
                Found::Batch(framer) => {
                    (self.framer, self.stage) = (framer, Stage::Batches);
                    self.read_on(witness);
                }
                Found::Nothing => self.end(),
            },
        }
    }

    pub(super) fn reached(&self) -> Reached {
        self.reached
    }

    /// Another file of the same log ended there.
    pub(super) fn follow_on(&mut self, reached: Reached) {
        self.reached = reached;
    }

    /// The largest timestamp, and whose record that is.
    pub(super) fn latest(&self) -> Option<&Latest> {
        self.latest.as_ref()
    }

    pub(super) fn behind(&self) -> Option<Behind> {
        self.behind
    }

    /// What can be read behind a damage, as a finding: of one file by itself, once it has been read.
    #[must_use]
    pub fn readable_behind(&self) -> Option<Finding> {
        self.behind.map(Behind::finding)
    }

    /// Reads no further. What has been found stays.
    pub fn stop(&mut self) {
        self.is_over = true;
    }

    #[must_use]
    pub fn is_over(&self) -> bool {
        self.is_over
    }

    /// How much of the file has been read.
    #[must_use]
    pub fn read_bytes(&self) -> u64 {
        match &self.stage {
            Stage::Tail(_) | Stage::Search(_) if self.is_over => self.file_bytes,
            Stage::Tail(tail) => tail.at,
            Stage::Search(search) => search.at(),
            Stage::Batches => self.framer.at(),
        }
    }

    #[must_use]
    pub fn totals(&self) -> Totals {
        self.totals
    }

    /// What was found, by position.
    #[must_use]
    pub fn findings(&self) -> &[Finding] {
        &self.findings
    }

    /// What was found since this was last asked.
    pub(super) fn take_new(&mut self) -> &[Finding] {
        let from = std::mem::replace(&mut self.new_from, self.findings.len());
        self.findings.get(from..).unwrap_or_default()
    }

    pub(super) fn index(&self) -> &Index {
        &self.index
    }

    /// The file has been read.
    fn end(&mut self) {
        self.is_over = true;
        // Of one that is damaged that is said already.
        let is_whole = self.findings.iter().all(|finding| !finding.wrong.is_wrong());
        if let Some(part) = self.ends.filter(|_| is_whole).and_then(Ends::lacks) {
            let position = if part == SnapshotPart::Header { 0 } else { self.file_bytes };
            self.find(position, None, Wrong::SnapshotLacks(part));
        }
    }

    fn read_on(&mut self, witness: &mut dyn Witness) {
        loop {
            match self.framer.next() {
                Framed::Entry(entry) => self.entry(&entry, None, witness),
                Framed::Hungry => return,
                Framed::End => return self.end(),
                Framed::Halt { position, base, magic, halt } => {
                    self.stage = Stage::Tail(Tail { position, base, magic, halt, at: position });
                    return;
                }
            }
        }
    }

    fn entry(&mut self, entry: &Entry, alone: Option<Alone>, witness: &mut dyn Witness) {
        let (position, base) = (entry.position, entry.base);
        self.totals.batches += 1;
        if entry.bytes.is_none() {
            self.find(position, Some(base), Wrong::TooLong { size_bytes: entry.size_bytes });
        } else if !(0..=2).contains(&entry.magic) {
            self.find(position, Some(base), Wrong::UnknownMagic { found: entry.magic });
        } else if matches!(entry.magic, 0 | 1) && self.is_first_of(entry.magic) {
            self.find(position, Some(base), Wrong::OldMagic { magic: entry.magic });
        }
        match Batch::of(entry) {
            Some(batch) => self.batch(&batch, alone, witness),
            None => self.reached.expected = None,
        }
        self.reached.last_base = Some(base);
    }

    fn is_first_of(&self, magic: i8) -> bool {
        !self.findings.iter().any(|finding| finding.wrong == Wrong::OldMagic { magic })
    }

    fn batch(&mut self, batch: &Batch, alone: Option<Alone>, witness: &mut dyn Witness) {
        let summary = batch.summary;
        let (position, base, last) = (summary.position, summary.base, summary.last);
        self.index.note(&summary);
        if self.reached.is_damaged {
            witness.damage();
        }
        let is_back = self.follow(position, base);
        let is_passed = self.ends.is_none() && !batch.is_control() && !witness.wants(batch);
        let alone = alone.filter(|_| is_passed);
        let crc = alone.as_ref().map_or_else(|| crc_fault(batch), |alone| alone.crc);
        if let Some(Fault::Crc { stored, computed }) = crc {
            self.find(position, Some(base), Wrong::Crc { stored, computed });
        }
        if !self.reached.is_damaged
            && let Some(after) = self.rebuild.take(position, last)
        {
            self.find(position, Some(base), Wrong::Unindexable { found: last, after });
        }
        let mut latest = Latest::of(batch).filter(|batch| self.latest.as_ref().is_none_or(|seen| batch.is_after(seen)));
        let (records, wrong) = match alone {
            Some(alone) => {
                latest = latest.and(alone.latest);
                (alone.records, alone.wrong)
            }
            None if is_passed => pass(batch, &mut latest),
            None => self.read_records(batch, &mut latest, witness),
        };
        self.totals.records += u64::from(records);
        // What its CRC does not answer for says nothing sure.
        for wrong in wrong.into_iter().filter(|_| crc.is_none()) {
            self.find(position, Some(base), wrong);
        }
        let is_sure = crc.is_none() && last >= base && !is_back;
        witness.batch(batch, records, is_sure);
        self.reached.expected = is_sure.then_some(Offset(last.0.saturating_add(1)));
        if is_sure {
            if let Some(latest) = latest {
                self.latest = Some(latest);
            }
            if self.reached.is_damaged {
                let behind = self.behind.get_or_insert(Behind { position, first: base, last, records: 0 });
                (behind.last, behind.records) = (behind.last.max(last), behind.records + u64::from(records));
            }
            let (low, high) = self.totals.offsets.unwrap_or((base, last));
            self.totals.offsets = Some((low.min(base), high.max(last)));
            let time = summary.timestamp_ms;
            let (low, high) = self.totals.times_ms.unwrap_or((time, time));
            self.totals.times_ms = Some((low.min(time), high.max(time)));
        }
    }

    /// How many records there are, and what is wrong with them.
    fn read_records(
        &mut self,
        batch: &Batch,
        latest: &mut Option<Latest>,
        witness: &mut dyn Witness,
    ) -> (u32, Vec<Wrong>) {
        records(batch, |record| {
            witness.record(batch, &record);
            if let Some(ends) = &mut self.ends {
                ends.see(&record);
            }
            if let Some(latest) = latest {
                latest.see(record);
            }
        })
    }

    /// Holds a batch's first offset against what was before; true if it is not above it.
    fn follow(&mut self, position: u64, base: Offset) -> bool {
        let name = self.name.take();
        let after = self.reached.expected.map(|expected| Offset(expected.0 - 1)).or(self.reached.last_base);
        if let Some(after) = after.filter(|after| base <= *after) {
            self.find(position, Some(base), Wrong::OffsetBack { found: base, after });
            return true;
        }
        if let Some(name) = name.filter(|name| base < *name) {
            self.find(position, Some(base), Wrong::BelowName { name });
            return false;
        }
        let expected = self.reached.expected.or(name.filter(|_| after.is_none()));
        if let Some(first) = expected.filter(|expected| *expected < base) {
            self.find(position, Some(base), Wrong::Gap { first, last: Offset(base.0 - 1), why: Why::OneFile });
        }
        false
    }

    /// Looks how far what is no batch is zeros, which tells it from what was cut off.
    fn read_tail(&mut self, mut tail: Tail, bytes: &[u8]) {
        let zeros = bytes.iter().take_while(|byte| **byte == 0).count();
        tail.at = tail.at.saturating_add(zeros as u64).min(self.file_bytes);
        let to_end = tail.at >= self.file_bytes;
        if zeros == bytes.len() && !to_end {
            self.stage = Stage::Tail(tail);
            return;
        }
        let (bytes, left) = (tail.at.saturating_sub(tail.position), self.file_bytes.saturating_sub(tail.position));
        let wrong = if to_end || bytes >= ZEROS_MIN {
            Wrong::Zeros { bytes, to_end }
        } else {
            match tail.halt {
                _ if !self.may_be_batch(tail) => Wrong::Garbage { bytes: left },
                Halt::CutInHeader { left_bytes } => Wrong::CutInHeader { left_bytes },
                Halt::CutInBatch { left_bytes, .. } if left_bytes < HEADER_BYTES => Wrong::CutInHeader { left_bytes },
                Halt::CutInBatch { size_bytes, left_bytes } => Wrong::CutInBatch { size_bytes, left_bytes },
                Halt::Length { found, least } => Wrong::Length { found, least },
            }
        };
        let base = tail.base.filter(|_| !matches!(wrong, Wrong::Zeros { .. } | Wrong::Garbage { .. }));
        self.find(tail.position, base, wrong);
        self.reached.expected = None;
        if to_end {
            self.stage = Stage::Tail(tail);
            return self.end();
        }
        // Zeros are passed over; a header may begin with some of them.
        let from = tail.at.saturating_sub(ZEROS_MIN).max(tail.position + 1);
        let least = self.reached.last_base.map_or_else(|| self.name.unwrap_or_default(), |base| base.plus(1));
        self.stage = Stage::Search(Resync::new(from, self.file_bytes, least));
    }

    /// Whether what stands there begins as the next batch of this file could.
    fn may_be_batch(&self, tail: Tail) -> bool {
        let Some(base) = tail.base else { return true };
        let from = self.reached.last_base.or(self.name).unwrap_or_default();
        let is_near = base >= from && base.0.saturating_sub(from.0) <= SEGMENT_OFFSETS;
        is_near && tail.magic.is_none_or(|magic| (0..=2).contains(&magic))
    }

    fn find(&mut self, position: u64, offset: Option<Offset>, wrong: Wrong) {
        self.reached.is_damaged |= wrong.is_cut();
        let told = self.told.entry(wrong.name()).or_default();
        *told += 1;
        if *told <= OF_A_KIND_MAX {
            self.findings.push(Finding { position, offset, wrong });
        } else {
            self.totals.untold += 1;
        }
    }
}

impl Behind {
    pub(super) fn finding(self) -> Finding {
        let Behind { position, first, last, records } = self;
        Finding { position, offset: Some(first), wrong: Wrong::ReadableBehind { last, records } }
    }
}

/// A batch's header can begin with this many zeros (a base offset of 0), not with more.
const ZEROS_MIN: u64 = 12;
const HEADER_BYTES: u64 = crate::bytes::HEADER_BYTES as u64;
