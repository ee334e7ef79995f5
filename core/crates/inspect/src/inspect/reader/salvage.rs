//! The records of a partition that can be read after a damage, one by one.

use std::collections::VecDeque;
use std::ops::Range;

use crate::bytes::Bytes;

use super::batch::{Batch, FileRecord};
use super::inspector::{Inspector, Reached, Witness};
use super::piece::Fed;
use crate::bytes::Header;
use crate::frame::CellKind;
use crate::ids::Offset;
use crate::inspect::folder::{FileGiven, FolderGiven, is_segment};

/// A record of whatever magic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SalvagedRecord {
    pub offset: Offset,
    /// As a consumer is told it.
    pub timestamp_ms: i64,
    pub key: Option<Bytes>,
    pub value: Option<Bytes>,
    pub headers: Vec<Header>,
}

/// The segments of a log, read in order.
#[derive(Clone, Debug)]
pub struct Salvage {
    /// The first of them is being read.
    segments: VecDeque<FileGiven>,
    inspector: Option<Inspector>,
    reached: Reached,
    kept: Kept,
    /// Of the segments that were read to their end.
    read_bytes: u64,
    size_bytes: u64,
}

#[derive(Clone, Debug, Default)]
struct Kept {
    is_damaged: bool,
    /// Of the batch that goes by.
    batch: Vec<SalvagedRecord>,
    all: Vec<SalvagedRecord>,
}

impl Salvage {
    #[must_use]
    pub fn new(partition: &FolderGiven) -> Salvage {
        let is_alone = partition.files.len() == 1;
        let mut segments: Vec<FileGiven> =
            partition.files.iter().filter(|file| is_alone || is_segment(&file.name)).cloned().collect();
        segments.sort_by(|a, b| a.name.cmp(&b.name));
        let size_bytes = segments.iter().map(|file| file.size_bytes).sum();
        let mut salvage = Salvage {
            segments: segments.into(),
            inspector: None,
            reached: Reached::default(),
            kept: Kept::default(),
            read_bytes: 0,
            size_bytes,
        };
        salvage.go_on();
        salvage
    }

    /// The file and the bytes of it that must be fed next; none once it is over.
    #[must_use]
    pub fn wants(&self) -> Option<(u32, Range<u64>)> {
        Some((self.segments.front()?.handle, self.inspector.as_ref()?.wants()?))
    }

    /// Takes bytes from where [`Salvage::wants`] begins; gives the records after a damage.
    pub fn feed(&mut self, bytes: &[u8]) -> Vec<SalvagedRecord> {
        if let Some(inspector) = &mut self.inspector {
            inspector.take(Fed::Bytes(bytes), &mut self.kept);
        }
        self.go_on();
        std::mem::take(&mut self.kept.all)
    }

    /// The file that is being read.
    #[must_use]
    pub fn file(&self) -> &str {
        self.segments.front().map_or("", |file| &file.name)
    }

    /// How many bytes have been read, and how many there are.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        let within = self.wants().map_or(0, |(_, range)| range.start);
        (self.read_bytes + within, self.size_bytes)
    }

    /// Whether there was a place where a broker would truncate the log.
    #[must_use]
    pub fn is_damaged(&self) -> bool {
        self.reached.is_damaged
    }

    /// Begins the next segment once the last one is over.
    fn go_on(&mut self) {
        loop {
            if let Some(inspector) = &self.inspector {
                self.reached = inspector.reached();
                if !inspector.is_over() {
                    return;
                }
                self.read_bytes += self.segments.pop_front().map_or(0, |file| file.size_bytes);
            }
            let next = self.segments.front().map(|file| Inspector::new(&file.name, file.size_bytes));
            let Some(mut next) = next else { return self.inspector = None };
            next.follow_on(self.reached);
            self.inspector = Some(next);
        }
    }
}

impl SalvagedRecord {
    /// As a line of JSON; keys and values are in base64.
    #[must_use]
    pub fn json_line(&self) -> String {
        use data_encoding::BASE64;
        use serde_json::json;

        let base64 = |bytes: &Option<Bytes>| bytes.as_ref().map(|bytes| BASE64.encode(bytes));
        let headers: Vec<_> = (self.headers.iter())
            .map(|header| json!({"key": String::from_utf8_lossy(&header.key), "value": base64(&header.value)}))
            .collect();
        let line = json!({
            "offset": self.offset.0,
            "timestamp": self.timestamp_ms,
            "key": base64(&self.key),
            "value": base64(&self.value),
            "headers": headers,
        });
        format!("{line}\n")
    }
}

impl Witness for Kept {
    fn wants(&self, _: &Batch) -> bool {
        self.is_damaged
    }

    fn record(&mut self, _: &Batch, record: &FileRecord) {
        if self.is_damaged && matches!(record.kind, CellKind::Record | CellKind::Tombstone) {
            let FileRecord { offset, timestamp_ms, key, value, headers, .. } = record.clone();
            self.batch.push(SalvagedRecord { offset, timestamp_ms, key, value, headers });
        }
    }

    fn batch(&mut self, _: &Batch, _: u32, is_sure: bool) {
        let mut batch = std::mem::take(&mut self.batch);
        if is_sure {
            self.all.append(&mut batch);
        }
    }

    fn damage(&mut self) {
        self.is_damaged = true;
    }
}
