//! Transactions on a tape: markers, and what was aborted.

use super::{Cell, CellKind};
use crate::cluster::RecordKind;
use crate::transactions::TransactionMetadata;
use crate::world::{ReplicaLog, StoredBatch};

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
