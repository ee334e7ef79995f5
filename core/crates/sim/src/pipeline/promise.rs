//! What exactly-once promises, read off a moment.

use super::program::results_of;
use super::state::PipelineState;
use crate::ids::Offset;
use crate::transactions::TransactionState;

/// What must hold for somebody who reads committed results.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Promise {
    /// No order has two results.
    NoDuplicate,
    /// An order that the group has committed has its result.
    NoLoss,
    /// A result counts only with the offset of its transaction.
    NoTornTransaction,
    /// What its program has aborted is not read.
    NoDirtyRead,
}

impl Promise {
    pub const ALL: [Promise; 4] =
        [Promise::NoDuplicate, Promise::NoLoss, Promise::NoTornTransaction, Promise::NoDirtyRead];
}

/// Nothing is under way, and no transaction is open: what is there is all that comes of it.
pub(super) fn is_quiet(state: &PipelineState) -> bool {
    let world = &state.world;
    let known = world.brokers.values().flat_map(|broker| broker.transactions.values());
    let is_over = |state: TransactionState| state.is_complete() || state == TransactionState::Empty;
    state.under_way().next().is_none() && known.into_iter().all(|at| is_over(at.transaction.metadata().state))
}

/// The promises that do not hold.
pub(super) fn broken(state: &PipelineState) -> Vec<Promise> {
    let seen = results_of(&state.world);
    let committed =
        state.programs.iter().find_map(|program| state.world.default_partition().committed(program.consumer));
    let committed = committed.unwrap_or(Offset::ZERO).0;
    let has_result = |order: i64| seen.iter().any(|(of, _)| *of == order);
    let does_break = |promise: &Promise| match promise {
        Promise::NoDuplicate => {
            let is_again = |(place, (order, _)): (usize, &(i64, _))| seen.iter().take(place).any(|(of, _)| of == order);
            seen.iter().enumerate().any(is_again)
        }
        Promise::NoDirtyRead => seen.iter().any(|(_, name)| state.aborted.contains(name)),
        Promise::NoLoss => is_quiet(state) && (0..committed).any(|order| !has_result(order)),
        Promise::NoTornTransaction => is_quiet(state) && seen.iter().any(|(order, _)| *order >= committed),
    };
    Promise::ALL.into_iter().filter(does_break).collect()
}
