//! Transactions on a tape: markers, what was aborted, and how far committed reads go.

use super::{Cell, CellKind};
use crate::ids::Offset;
use crate::queries::is_abort_marker;
use crate::rules::last_stable_offset::AbortedTxn;
use crate::transactions::TransactionMetadata;
use crate::world::{BrokerView, StoredBatch, World};

/// What a log shows of transactions, in a cluster that has any.
pub(super) struct Seen {
    is_there: bool,
    aborted: Vec<AbortedTxn>,
}

impl Seen {
    pub(super) fn of(world: &World, broker: BrokerView<'_>) -> Seen {
        let is_there = world.has_transactions();
        let aborted = if is_there { broker.aborted(broker.log.log_start, broker.log.log_end()) } else { Vec::new() };
        Seen { is_there, aborted }
    }

    /// The same cells, with markers and aborted records told apart.
    pub(super) fn mark(&self, batch: &StoredBatch, cells: impl Iterator<Item = Cell>) -> Vec<Cell> {
        let attributes = batch.batch.attributes;
        let kind = match () {
            () if !self.is_there || batch.is_for_reader(&self.aborted) => None,
            () if !attributes.is_control() => Some(CellKind::Aborted),
            () if is_abort_marker(batch) => Some(CellKind::AbortMarker),
            () => Some(CellKind::CommitMarker),
        };
        let marked = |cell: Cell| match kind {
            None => cell,
            Some(CellKind::Aborted) => Cell { kind: CellKind::Aborted, ..cell },
            Some(kind) => {
                Cell { kind, record: None, key: None, value: Some(batch.batch.producer_epoch.to_string()), ..cell }
            }
        };
        cells.map(marked).collect()
    }

    pub(super) fn last_stable(&self, broker: BrokerView<'_>) -> Option<Offset> {
        self.is_there.then(|| broker.last_stable_offset())
    }
}

/// A record of `__transaction_state`: the transactional id, and where its transaction is.
pub(super) fn texts(key: Option<&[u8]>, value: Option<&[u8]>) -> Option<(Option<String>, Option<String>)> {
    let id = key.and_then(TransactionMetadata::read_key)?;
    let state = value.and_then(TransactionMetadata::read).map(|metadata| metadata.state.name().to_owned());
    Some((Some(id), state))
}
