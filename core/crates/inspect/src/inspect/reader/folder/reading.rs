//! A folder as it is read: which bytes are wanted next, and what has been found.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use super::beside::Beside;
use super::broker::Broker;
use super::checks::Checks;
use super::history::History;
use super::keys::Keys;
use super::metadata::{FoundIn, MetadataSnapshots};
use super::name::{Kind, kind_of, offset_in};
use super::reaction::finding_in;
use crate::ids::Offset;
use crate::inspect::reader::batch::{Batch, FileRecord};
use crate::inspect::reader::finding::{Finding, Why, Wrong};
use crate::inspect::reader::inspector::{Inspector, Witness};
use crate::inspect::reader::piece::Fed;
use crate::inspect::{FileGiven, FolderGiven};
use crate::records::InternalTopic;

/// How much of a small file is asked for at a time, and the longest that is read.
const RANGE_BYTES: u64 = 1 << 20;
const SMALL_BYTES_MAX: u64 = 64 << 20;
/// Findings of one kind that are told.
const OF_A_KIND_MAX: u64 = 50;
/// Places that all segments of a folder remember, at most, and a segment at least.
const PLACES_MAX: usize = 1 << 19;
const PLACES_MIN: usize = 64;

/// What a finding is about, by which it is known what a broker makes of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::inspect) enum About {
    /// A segment, or its indexes.
    Segment(usize),
    /// A snapshot of the metadata log.
    Snapshot {
        is_latest: bool,
    },
    Folder,
}

/// A finding, and the file that it is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::inspect) struct Found {
    /// The file's place in the folder's list; none for what two folders say together.
    pub(in crate::inspect) file: Option<usize>,
    /// Of the log, where it is one.
    pub(in crate::inspect) segment: Option<usize>,
    pub(in crate::inspect) about: About,
    pub(in crate::inspect) finding: Finding,
}

/// One `.log` file of the folder.
#[derive(Clone, Debug)]
pub(in crate::inspect) struct Segment {
    pub(super) file: usize,
    pub(super) inspector: Inspector,
    pub(super) checks: Checks,
    /// The index files of the same base offset.
    pub(super) indexes: [Option<usize>; 2],
    pub(super) indexed: [BTreeSet<Offset>; 2],
}

/// How a folder is read.
#[derive(Clone, Debug, Default)]
pub(in crate::inspect) struct Manner {
    /// Of two that are compared, each keeps fingerprints of its records.
    pub(in crate::inspect) is_compared: bool,
    /// The broker's files, where they have been read already.
    pub(in crate::inspect) broker: Option<Arc<Broker>>,
    /// The time of the day, where it is known: it tells what lies in the future.
    pub(in crate::inspect) now_ms: Option<i64>,
}

/// The folder of one partition.
#[derive(Clone, Debug, Default)]
pub(in crate::inspect) struct Folder {
    pub(super) name: String,
    pub(super) files: Vec<FileGiven>,
    pub(super) manner: Manner,
    /// Files that are read whole, and how many of them have been.
    pub(super) small: Vec<usize>,
    pub(super) small_done: usize,
    pub(super) held: Vec<u8>,
    pub(super) broker: Arc<Broker>,
    pub(super) beside: Beside,
    pub(super) metadata: MetadataSnapshots,
    pub(super) has_begun: bool,
    pub(super) segments: Vec<Segment>,
    pub(super) at: usize,
    pub(super) history: History,
    pub(super) gaps: Vec<(usize, Finding)>,
    pub(super) found: Vec<Found>,
    pub(super) told: usize,
    /// How many there are of each kind, told or not.
    pub(super) of_kind: BTreeMap<&'static str, u64>,
    pub(super) untold: u64,
    pub(super) is_over: bool,
    pub(super) passed_over: Vec<String>,
}

impl Folder {
    pub(in crate::inspect) fn new(given: FolderGiven, manner: Manner) -> Folder {
        let FolderGiven { name, files } = given;
        let is_metadata = InternalTopic::of_folder(name.rsplit('/').next().unwrap_or_default())
            == Some(InternalTopic::ClusterMetadata);
        let kind = |file: &FileGiven| match kind_of(&file.name) {
            // A single file is a log, whatever it is called.
            Kind::Log | Kind::Other | Kind::MetadataSnapshot if files.len() == 1 => Kind::Log,
            // A broker's own logs are called so too.
            Kind::Log if offset_in(&file.name).is_none() => Kind::Other,
            Kind::MetadataSnapshot if !is_metadata => Kind::Other,
            kind => kind,
        };
        let (mut small, mut logs, mut passed_over) = (Vec::new(), Vec::new(), Vec::new());
        for (place, file) in files.iter().enumerate() {
            match kind(file) {
                Kind::Log => logs.push(place),
                Kind::Other => passed_over.push(file.name.clone()),
                Kind::MetadataSnapshot => {}
                kind if manner.broker.is_some() && Broker::has(kind) => {}
                _ if file.size_bytes > SMALL_BYTES_MAX => passed_over.push(file.name.clone()),
                _ => small.push(place),
            }
        }
        logs.sort_by_key(|place| files.get(*place).map(|file| (offset_in(&file.name), file.name.clone())));
        let room = (PLACES_MAX / logs.len().max(1)).max(PLACES_MIN);
        let segments = logs.into_iter().filter_map(|file| {
            let FileGiven { name, size_bytes, .. } = files.get(file)?;
            let inspector = Inspector::with_room(name, *size_bytes, room);
            let checks = Checks::default();
            Some(Segment { file, inspector, checks, indexes: [None; 2], indexed: Default::default() })
        });
        let segments = segments.collect();
        let metadata = if is_metadata && files.len() > 1 { MetadataSnapshots::new(&files) } else { Default::default() };
        let mut history = History::new(manner.is_compared);
        history.keys = Keys::of(&name);
        let broker = manner.broker.clone().unwrap_or_default();
        let mut folder = Folder {
            name,
            files,
            small,
            broker,
            manner,
            metadata,
            segments,
            history,
            passed_over,
            ..Folder::default()
        };
        folder.go_on();
        folder
    }

    /// The file and the bytes of it that must be fed next; none once it is over.
    pub(in crate::inspect) fn wants(&self) -> Option<(u32, Range<u64>)> {
        if self.is_over {
            return None;
        }
        if let Some(file) = self.small.get(self.small_done).and_then(|place| self.files.get(*place)) {
            let at = self.held.len() as u64;
            return Some((file.handle, at..at.saturating_add(RANGE_BYTES).min(file.size_bytes)));
        }
        if let Some((file, range)) = self.metadata.wants() {
            return Some((self.files.get(file)?.handle, range));
        }
        let segment = self.segments.get(self.at)?;
        Some((self.files.get(segment.file)?.handle, segment.inspector.wants()?))
    }

    /// Takes bytes from where [`Folder::wants`] begins; fewer are fine.
    pub(in crate::inspect) fn feed(&mut self, fed: Fed<'_>) {
        if self.small_done < self.small.len() {
            self.held.extend_from_slice(fed.bytes());
        } else if self.metadata.wants().is_some() {
            self.metadata.feed(fed.bytes());
        } else if let Some(segment) = self.segments.get_mut(self.at) {
            let mut witness = Both { history: &mut self.history, checks: &mut segment.checks };
            segment.inspector.take(fed, &mut witness);
            self.collect();
        }
        self.go_on();
    }

    /// Reads no further. What has not been read to its end is told as such.
    pub(in crate::inspect) fn stop(&mut self) {
        if std::mem::replace(&mut self.is_over, true) {
            return;
        }
        let small = self.small.iter().skip(self.small_done).copied();
        let logs = self.segments.iter().filter(|segment| !segment.inspector.is_over()).map(|segment| segment.file);
        let unread: Vec<String> = small.chain(logs).map(|file| self.file_name(Some(file)).to_owned()).collect();
        self.passed_over.extend(unread);
        for segment in &mut self.segments {
            segment.inspector.stop();
        }
        self.explain_gaps();
    }

    pub(in crate::inspect) fn is_over(&self) -> bool {
        self.is_over
    }

    /// Ends what has been read to its end, and begins what comes next.
    fn go_on(&mut self) {
        while let Some(place) = self.small.get(self.small_done).copied() {
            if self.files.get(place).is_none_or(|file| (self.held.len() as u64) < file.size_bytes) {
                return;
            }
            let bytes = std::mem::take(&mut self.held);
            self.take_small(place, &bytes);
            self.small_done += 1;
        }
        if !self.has_begun {
            self.has_begun = true;
            self.begin_logs();
        }
        while let Some(FoundIn { file, is_latest, findings }) = self.metadata.next_read() {
            let about = About::Snapshot { is_latest };
            findings.into_iter().for_each(|f| self.tell(Found { file: Some(file), segment: None, about, finding: f }));
        }
        while self.metadata.wants().is_none()
            && self.segments.get(self.at).is_some_and(|segment| segment.inspector.is_over())
        {
            self.end_segment();
        }
        if self.at >= self.segments.len() && self.metadata.wants().is_none() && !self.is_over {
            self.finish();
        }
    }

    fn take_small(&mut self, place: usize, bytes: &[u8]) {
        let Some(name) = self.files.get(place).map(|file| file.name.clone()) else { return };
        let kind = kind_of(&name);
        let taken = match Broker::has(kind) {
            true => Arc::make_mut(&mut self.broker).take(kind, bytes),
            false => self.beside.take((place, &name), bytes),
        };
        if let Some(finding) = finding_in(kind, bytes, taken.err()) {
            self.find_in_file(Some(place), finding);
        }
    }

    /// All small files are there: the indexes go to their segments.
    fn begin_logs(&mut self) {
        self.beside.take_broker(&self.broker, &self.name, &self.files);
        if self.beside.cleaned_to.is_some() {
            self.history.keys.get_or_insert_with(Keys::default);
        }
        self.history.snapshots = std::mem::take(&mut self.beside.snapshots);
        self.history.snapshots.begin();
        self.history.signs.cleaned_to = self.beside.cleaned_to;
        self.history.signs.aborted = self.beside.aborted.values().flat_map(|(_, all)| all.iter().copied()).collect();
        let mut all_found = Vec::new();
        for segment in &mut self.segments {
            let Some(base) = self.files.get(segment.file).and_then(|file| offset_in(&file.name)) else { continue };
            let indexes = [self.beside.offset_indexes.remove(&base), self.beside.time_indexes.remove(&base)];
            segment.indexes = indexes.each_ref().map(|index| Some(index.as_ref()?.0));
            let [offsets, times] = indexes.map(|index| index.unwrap_or_default().1);
            let (checks, found) = Checks::new(base, &offsets, &times);
            segment.indexed = checks.indexed();
            segment.checks = checks;
            all_found.push((segment.indexes, found));
        }
        for (segment, (indexes, found)) in all_found.into_iter().enumerate() {
            self.find_in_indexes(segment, indexes, found);
        }
        self.collect();
    }

    fn end_segment(&mut self) {
        let (base, at) = (self.base(self.at), self.at);
        let is_last = at + 1 >= self.segments.len();
        let Some(segment) = self.segments.get_mut(at) else { return };
        let last = segment.inspector.totals().offsets.map(|(_, last)| last);
        let (indexes, found) = (segment.indexes, segment.checks.end(last, is_last.then_some(base).flatten()));
        let reached = segment.inspector.reached().or_begun(base);
        self.find_in_indexes(at, indexes, found);
        self.collect();
        self.at += 1;
        if let Some(next) = self.segments.get_mut(self.at) {
            next.inspector.follow_on(reached);
        }
    }

    fn find_in_indexes(&mut self, segment: usize, indexes: [Option<usize>; 2], found: [Vec<Finding>; 2]) {
        let about = About::Segment(segment);
        for (file, found) in indexes.into_iter().zip(found) {
            found.into_iter().for_each(|finding| self.tell(Found { file, segment: None, about, finding }));
        }
    }

    /// Takes what the segment's inspector has found. Gaps wait until the rest of the log has been seen.
    fn collect(&mut self) {
        let (at, count) = (self.at, self.segments.len());
        let Some(segment) = self.segments.get_mut(at) else { return };
        let is_last = at + 1 >= count;
        // An empty segment is how each one begins.
        let is_new = is_last && self.files.len() > 1;
        let new: Vec<Finding> = segment.inspector.take_new().to_vec();
        for finding in new {
            match finding.wrong {
                Wrong::Gap { .. } => self.gaps.push((at, finding)),
                Wrong::Empty if is_new => {}
                Wrong::Empty if !is_last => self.find_in_segment(at, Finding { wrong: Wrong::EmptyBetween, ..finding }),
                _ => self.find_in_segment(at, finding),
            }
        }
    }

    fn explain_gaps(&mut self) {
        for (at, mut finding) in std::mem::take(&mut self.gaps) {
            let is_alone = self.files.len() == 1 && !self.history.signs.is_thinned;
            if let Wrong::Gap { first, last, why } = &mut finding.wrong
                && !is_alone
            {
                *why = match self.topic() {
                    Some(InternalTopic::ClusterMetadata) => Why::NeverCompacted,
                    _ => self.history.signs.why(*first, *last),
                };
            }
            self.find_in_segment(at, finding);
        }
    }

    /// Everything was read: what only the whole can tell.
    fn finish(&mut self) {
        self.is_over = true;
        self.explain_gaps();
        self.history.settle();
        self.check_behind();
        self.check_missing();
        self.check_end();
        self.check_epochs();
        self.check_transactions();
        self.check_snapshots();
        let log_end = self.history.log_end.unwrap_or_default();
        let open = self.history.open().min_by_key(|(_, first)| *first);
        if let Some((producer, first)) = open {
            let wrong = Wrong::OpenTransaction { producer, log_end };
            self.find_in_log(first, wrong);
        }
        self.check_times();
    }

    /// The one way in for findings: of each kind the first are told, and the rest counted.
    fn tell(&mut self, found: Found) {
        let count = self.of_kind.entry(found.finding.wrong.name()).or_default();
        *count += 1;
        if *count <= OF_A_KIND_MAX { self.found.push(found) } else { self.untold += 1 }
    }

    /// A finding about an offset, wherever that stands.
    pub(super) fn find_in_log(&mut self, offset: Offset, wrong: Wrong) {
        let segment = self.segment_of(offset);
        let position = self.index(segment).map_or(0, |index| index.for_offset(offset));
        self.find_in_segment(segment, Finding { position, offset: Some(offset), wrong });
    }

    pub(super) fn find_in_segment(&mut self, at: usize, finding: Finding) {
        let file = self.segments.get(at).map(|segment| segment.file);
        self.tell(Found { file, segment: Some(at), about: About::Segment(at), finding });
    }

    /// A finding about a file beside the log, or about none. What two folders say together is told with the first.
    pub(in crate::inspect) fn find_in_file(&mut self, file: Option<usize>, finding: Finding) {
        self.tell(Found { file, segment: None, about: About::Folder, finding });
    }

    /// What was found since this was last asked.
    pub(in crate::inspect) fn take_new(&mut self) -> &[Found] {
        let from = std::mem::replace(&mut self.told, self.found.len());
        self.found.get(from..).unwrap_or_default()
    }
}

/// A batch goes to the history, and is held against the indexes.
struct Both<'a> {
    history: &'a mut History,
    checks: &'a mut Checks,
}

impl Witness for Both<'_> {
    fn wants(&self, batch: &Batch) -> bool {
        self.history.wants(batch)
    }

    fn record(&mut self, batch: &Batch, record: &FileRecord) {
        self.history.record(batch, record);
    }

    fn batch(&mut self, batch: &Batch, records: u32, is_sure: bool) {
        self.history.batch(batch, records, is_sure);
        self.checks.batch(&batch.summary);
    }
}
