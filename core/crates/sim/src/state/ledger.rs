//! What the lab keeps to judge its promises by.

use super::premise::Premises;
use crate::ids::{Offset, RecordId};
use rpds::RedBlackTreeMapSync as Shared;

/// Kept beside the world for properties and stories: what was promised to whom, and what was given up.
#[derive(Clone, Debug, PartialEq, Eq, Default, Hash)]
pub struct Ledger {
    /// Acknowledged records and their offsets.
    pub acknowledged: Shared<RecordId, Offset>,
    /// What some consumer was the first to read at an offset.
    pub read: Shared<Offset, RecordId>,
    /// Records that a log cleaner has left out, by Kafka's rule: nobody was promised that they stay.
    pub cleaned: Shared<RecordId, ()>,
    /// Premises of the promises that do not hold any more in this run.
    pub given_up: Premises,
    /// Records that were deleted with their topic. They don't count as lost.
    pub deleted: Shared<RecordId, ()>,
}
