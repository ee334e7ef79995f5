//! The broker's `UniformAssignor` (KIP-848): balanced and sticky.

mod equal;
mod mixed;

use super::{DoesNotAddUp, Group, Partition};

pub(super) fn assign(group: &Group) -> Result<Vec<Vec<Partition>>, DoesNotAddUp> {
    if group.has_one_subscription() { equal::assign(group) } else { Ok(mixed::assign(group)) }
}
