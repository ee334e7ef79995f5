//! Snapshots of the metadata log (KIP-630): a node that starts reads the latest one from its beginning to its end, and
//! does not start if it can't.

use std::ops::Range;

use super::name::snapshot_in;
use crate::ids::Offset;
use crate::inspect::FileGiven;
use crate::inspect::reader::finding::Finding;
use crate::inspect::reader::inspector::Inspector;

/// One snapshot, which is read as a log is.
#[derive(Clone, Debug)]
struct Snapshot {
    file: usize,
    id: (Offset, i32),
    inspector: Inspector,
}

/// All snapshots of a folder, oldest first.
#[derive(Clone, Debug, Default)]
pub(super) struct MetadataSnapshots {
    all: Vec<Snapshot>,
    at: usize,
}

/// What was found in one of them.
pub(super) struct FoundIn {
    pub(super) file: usize,
    pub(super) is_latest: bool,
    pub(super) findings: Vec<Finding>,
}

impl MetadataSnapshots {
    pub(super) fn new(files: &[FileGiven]) -> MetadataSnapshots {
        let of = |(file, given): (usize, &FileGiven)| {
            let id = snapshot_in(&given.name)?;
            let inspector = Inspector::new(&given.name, given.size_bytes);
            Some(Snapshot { file, id, inspector })
        };
        let mut all: Vec<Snapshot> = files.iter().enumerate().filter_map(of).collect();
        all.sort_by_key(|snapshot| snapshot.id);
        MetadataSnapshots { all, at: 0 }
    }

    /// The end offset of the latest.
    pub(super) fn latest(&self) -> Option<Offset> {
        self.all.last().map(|snapshot| snapshot.id.0)
    }

    /// The file and the bytes of it that must be fed next.
    pub(super) fn wants(&self) -> Option<(usize, Range<u64>)> {
        let snapshot = self.all.get(self.at)?;
        Some((snapshot.file, snapshot.inspector.wants()?))
    }

    pub(super) fn feed(&mut self, bytes: &[u8]) {
        if let Some(snapshot) = self.all.get_mut(self.at) {
            snapshot.inspector.feed(bytes);
        }
    }

    /// What was found in the one that was read last; none while it is being read, or if all were told.
    pub(super) fn next_read(&mut self) -> Option<FoundIn> {
        let count = self.all.len();
        let snapshot = self.all.get(self.at).filter(|snapshot| snapshot.inspector.is_over())?;
        self.at += 1;
        let findings = snapshot.inspector.findings().to_vec();
        Some(FoundIn { file: snapshot.file, is_latest: self.at == count, findings })
    }

    pub(super) fn size_bytes(&self, files: &[FileGiven]) -> u64 {
        self.all.iter().filter_map(|snapshot| files.get(snapshot.file)).map(|file| file.size_bytes).sum()
    }

    pub(super) fn read_bytes(&self) -> u64 {
        self.all.iter().map(|snapshot| snapshot.inspector.read_bytes()).sum()
    }
}
