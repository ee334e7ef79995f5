//! A data folder as it is read: which bytes are wanted next, and what has been said.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Range;
use std::sync::Arc;

use super::brokers_files::{check, owner, take};
use crate::inspect::answer::{Answer, Ask, Reply, Request, Told};
use crate::inspect::folder::partition_name::partition_in;
use crate::inspect::folder::{BROKER_FILES, FileGiven, FolderGiven, Overview};
use crate::inspect::reader::desk::{Desk, Want};
use crate::inspect::reader::folder::Manner;
use crate::inspect::reader::folder::broker::Broker;
use crate::inspect::reader::piece::Fed;
use crate::inspect::reader::snapshot_ends::BOOTSTRAP;
use crate::inspect::{DataFolder, PartitionTold};

/// How much of one of the broker's files is asked for at a time.
const RANGE_BYTES: u64 = 1 << 20;

/// The reading of one data folder.
#[derive(Clone, Debug)]
pub struct Survey {
    told: DataFolder,
    files: Vec<FileGiven>,
    folders: BTreeSet<String>,
    /// The broker's files that have not been read yet.
    beside: VecDeque<FileGiven>,
    held: Vec<u8>,
    broker: Arc<Broker>,
    has_begun: bool,
    waiting: VecDeque<FolderGiven>,
    partition: Option<Partition>,
    now_ms: Option<i64>,
    read_bytes: u64,
}

/// The partition that is being read.
#[derive(Clone, Debug)]
struct Partition {
    name: String,
    desk: Desk,
    want: Want,
    findings: Vec<Told>,
}

impl Survey {
    /// The files of `folder` are called by their paths in it, as `orders-0/00000000000000000000.log`. `folders` are
    /// those in it, as far as empty ones are known. `now_ms` is the time of the day, where it is known.
    #[must_use]
    pub fn new(folder: FolderGiven, folders: Vec<String>, now_ms: Option<i64>) -> Survey {
        let size_bytes = folder.files.iter().map(|file| file.size_bytes).sum();
        let mut own = Vec::new();
        let mut of_folders: BTreeMap<String, Vec<FileGiven>> =
            folders.into_iter().map(|folder| (folder, Vec::new())).collect();
        for file in folder.files {
            match file.name.rsplit_once('/') {
                None => own.push(file),
                Some((folder, name)) => {
                    let inside = FileGiven { name: name.to_owned(), ..file };
                    of_folders.entry(folder.to_owned()).or_default().push(inside);
                }
            }
        }
        let is_read = |file: &&FileGiven| BROKER_FILES.contains(&file.name.as_str()) || file.name == BOOTSTRAP;
        let beside: VecDeque<FileGiven> = own.iter().filter(is_read).cloned().collect();
        let marks = || own.iter().filter(|file| BROKER_FILES.contains(&file.name.as_str())).cloned();
        let folders: BTreeSet<String> = of_folders.keys().filter(|name| !name.contains('/')).cloned().collect();
        let partitions = of_folders.into_iter().filter(|(name, _)| partition_in(name).is_some() && !name.contains('/'));
        let waiting =
            partitions.map(|(name, own)| FolderGiven { name, files: own.into_iter().chain(marks()).collect() });
        let waiting: VecDeque<FolderGiven> = waiting.collect();
        let mut survey = Survey {
            told: DataFolder { name: folder.name, size_bytes, ..DataFolder::default() },
            files: own,
            folders,
            beside,
            held: Vec::new(),
            broker: Arc::default(),
            has_begun: false,
            waiting,
            partition: None,
            now_ms,
            read_bytes: 0,
        };
        survey.go_on();
        survey
    }

    /// The file and the bytes of it that must be fed next; none once it is over.
    #[must_use]
    pub fn wants(&self) -> Option<(u32, Range<u64>)> {
        if let Some(file) = self.beside.front() {
            let at = self.held.len() as u64;
            return Some((file.handle, at..at.saturating_add(RANGE_BYTES).min(file.size_bytes)));
        }
        let want = &self.partition.as_ref()?.want;
        Some((want.handle, want.range.clone()))
    }

    /// Takes bytes from where [`Survey::wants`] begins; fewer are fine, none means that they can't be had.
    pub fn feed(&mut self, bytes: &[u8]) {
        self.take(Fed::Bytes(bytes));
    }

    /// The same; batches may have been gone over already.
    pub fn take(&mut self, fed: Fed<'_>) {
        self.read_bytes = self.read_bytes.saturating_add(fed.bytes().len() as u64);
        if let Some(file) = self.beside.front_mut() {
            if fed.bytes().is_empty() {
                // What has come of it is judged: a file that broke off.
                file.size_bytes = self.held.len() as u64;
            }
            self.held.extend_from_slice(fed.bytes());
        } else if let Some(mut partition) = self.partition.take() {
            let replies = partition.desk.take(&partition.want, fed);
            self.hear(partition, replies);
        }
        self.go_on();
    }

    /// How many bytes have been read, and how many there are.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        (self.read_bytes.min(self.told.size_bytes), self.told.size_bytes)
    }

    /// All that has been said so far.
    #[must_use]
    pub fn told(&self) -> DataFolder {
        let mut told = self.told.clone();
        told.unread = (self.waiting.len() + usize::from(self.partition.is_some())) as u64;
        let number = |name: &str| partition_in(name).map(|(topic, partition)| (topic.to_owned(), partition));
        told.partitions.sort_by_cached_key(|told| (told.harm, number(&told.name), told.name.clone()));
        told
    }

    fn go_on(&mut self) {
        while let Some(file) = self.beside.front().cloned() {
            if (self.held.len() as u64) < file.size_bytes {
                return;
            }
            let bytes = std::mem::take(&mut self.held);
            self.told.findings.extend(take(Arc::make_mut(&mut self.broker), &file, &bytes));
            self.beside.pop_front();
        }
        if !self.has_begun {
            self.has_begun = true;
            self.told.findings.extend(check(&self.broker, &self.files, &self.folders));
            (self.told.owner, self.told.has_stopped) = (owner(&self.broker), self.broker.has_stopped);
        }
        while self.partition.is_none()
            && let Some(given) = self.waiting.pop_front()
        {
            let manner = Manner { broker: Some(Arc::clone(&self.broker)), now_ms: self.now_ms, ..Manner::default() };
            let mut desk = Desk::of_broker(manner);
            let name = given.name.clone();
            let replies = desk.ask(Request { id: 1, ask: Ask::Open(vec![given]) });
            self.hear(Partition { name, desk, want: Want::default(), findings: Vec::new() }, replies);
        }
    }

    /// Takes what the partition's desk has said, and keeps the partition if it wants more.
    fn hear(&mut self, mut partition: Partition, replies: Vec<Reply>) {
        let mut overview = None;
        for reply in replies {
            match reply.answer {
                Answer::Read(progress) => partition.findings.extend(progress.new),
                Answer::Overview(seen) => overview = Some(*seen),
                _ => {}
            }
        }
        match partition.desk.wants() {
            Some(want) => self.partition = Some(Partition { want, ..partition }),
            None => {
                let overview = overview.unwrap_or_default();
                self.told.partitions.push(line(partition, overview));
            }
        }
    }
}

fn line(partition: Partition, overview: Overview) -> PartitionTold {
    let Partition { name, findings, .. } = partition;
    let Some(side) = overview.sides.into_iter().next() else { return PartitionTold { name, ..Default::default() } };
    let wrong = findings.iter().filter(|told| told.is_wrong).count() as u64;
    let notes = findings.len() as u64 - wrong;
    let passed_over = [side.passed_over, crate::inspect::report::skipped_parts(&findings)].concat();
    let worst = findings.into_iter().min_by_key(|told| told.harm);
    PartitionTold {
        name,
        harm: worst.as_ref().map_or_else(Default::default, |told| told.harm),
        segments: side.segment_count,
        size_bytes: side.size_bytes,
        records: side.totals.records,
        offsets: side.totals.offsets,
        wrong,
        notes,
        worst,
        passed_over,
    }
}
