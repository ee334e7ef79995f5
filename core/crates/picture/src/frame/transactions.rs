//! Transactions on a tape: markers, and what was aborted.

use super::{Cell, CellKind};
use crate::queries::is_abort_marker;
use crate::transactions::TransactionMetadata;
use crate::world::{ReplicaLog, StoredBatch};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum RecordKind {
    Plain,
    InOpenTransaction,
    InCommittedTransaction,
    Aborted,
    CommitMarker,
    AbortMarker,
}

impl RecordKind {
    pub(crate) fn of(log: &ReplicaLog, stored: &StoredBatch) -> Self {
        let (attributes, producer) = (stored.batch.attributes, stored.batch.producer_id);
        if !attributes.is_transactional() {
            return RecordKind::Plain;
        }
        let mut later = log.batches_from(stored.base_offset());
        let marker = later.find(|it| it.batch.attributes.is_control() && it.batch.producer_id == producer);
        match (marker.map(|marker| is_abort_marker(marker)), attributes.is_control()) {
            (None, _) => RecordKind::InOpenTransaction,
            (Some(false), false) => RecordKind::InCommittedTransaction,
            (Some(true), false) => RecordKind::Aborted,
            (Some(false), true) => RecordKind::CommitMarker,
            (Some(true), true) => RecordKind::AbortMarker,
        }
    }
}

/// A batch's cells, with markers and aborted records told apart.
pub(super) fn mark(log: &ReplicaLog, batch: &StoredBatch, cells: impl Iterator<Item = Cell>) -> Vec<Cell> {
    let kind = RecordKind::of(log, batch);
    let marker = |kind, cell| Cell {
        kind,
        record: None,
        key: None,
        value: Some(batch.batch.producer_epoch.to_string()),
        ..cell
    };
    let marked = |cell: Cell| match kind {
        RecordKind::Plain | RecordKind::InOpenTransaction | RecordKind::InCommittedTransaction => cell,
        RecordKind::Aborted => Cell { kind: CellKind::Aborted, ..cell },
        RecordKind::CommitMarker => marker(CellKind::CommitMarker, cell),
        RecordKind::AbortMarker => marker(CellKind::AbortMarker, cell),
    };
    cells.map(marked).collect()
}

/// A record of `__transaction_state`: the transactional id, and where its transaction is.
pub(super) fn texts(key: Option<&[u8]>, value: Option<&[u8]>) -> Option<(Option<String>, Option<String>)> {
    let id = key.and_then(TransactionMetadata::read_key)?;
    let state = value.and_then(TransactionMetadata::read).map(|metadata| metadata.state.name().to_owned());
    Some((Some(id), state))
}
