//! Accessors that exist only for programs written against a release. Our own code uses [`World::partition`].
//!
//! Those that are fields hold copies, which are refreshed whenever the engine returns to its caller. All of them are
//! deprecated under `cfg(clippy)`. Cargo runs Clippy only on workspace members, so other programs see no warning.

#![cfg_attr(clippy, expect(deprecated, reason = "this module implements them"))]

mod queues;
mod shown;

pub(super) use shown::Shown;

use super::World;
use crate::ids::PartitionId;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Copies {
    is_paused: bool,
    /// The partitions whose `queues` aren't empty.
    with_queues: Vec<PartitionId>,
}

impl World {
    /// Stops refreshing the copies, while no caller can see this world.
    pub(crate) fn pause_copies(&mut self) {
        self.copies.is_paused = true;
    }

    pub(crate) fn resume_copies(&mut self) {
        self.copies.is_paused = false;
        self.refresh_copies();
    }

    pub(super) fn refresh_copies(&mut self) {
        if !self.copies.is_paused {
            self.copy_shown();
            // The supported API gives no access to a live world.
            if !self.history.is_live {
                self.copy_queues();
            }
        }
    }

    /// A clone whose copies are up to date.
    pub(super) fn snapshot(&self) -> World {
        self.showing(PartitionId::FIRST)
    }
}
