//! What every snapshot of the metadata begins and ends with (KIP-630): a header and a footer.

use super::batch::FileRecord;
use super::finding::SnapshotPart;
use super::folder::name::snapshot_in;
use crate::frame::CellKind;

/// The snapshot that a KRaft node is formatted with.
pub(crate) const BOOTSTRAP: &str = "bootstrap.checkpoint";
/// Types of control records, as their keys say them (Kafka: `ControlRecordType`).
const HEADER: [u8; 2] = [0, 3];
const FOOTER: [u8; 2] = [0, 4];

/// Whether the first record was a header, and the last one a footer.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Ends {
    header: Option<bool>,
    footer: bool,
}

impl Ends {
    /// None if the file is no snapshot, by its name.
    pub(super) fn of(name: &str) -> Option<Ends> {
        (snapshot_in(name).is_some() || name == BOOTSTRAP).then(Ends::default)
    }

    pub(super) fn see(&mut self, record: &FileRecord) {
        let is_control = record.kind == CellKind::OtherControl;
        let kind = record.key.as_deref().filter(|_| is_control).and_then(|key| key.get(2..4));
        self.header.get_or_insert(kind == Some(&HEADER));
        self.footer = kind == Some(&FOOTER);
    }

    /// What is missing, all records seen.
    pub(super) fn lacks(self) -> Option<SnapshotPart> {
        match self {
            Ends { header: Some(true), footer } => (!footer).then_some(SnapshotPart::Footer),
            _ => Some(SnapshotPart::Header),
        }
    }
}
