//! A member as the coordinator knows it.

use crate::pairs::InOrder;
use std::collections::{BTreeMap, BTreeSet};

use super::TopicPartition;
use crate::groups::ClassicSide;
use crate::ids::Tick;

/// A member epoch of a static member that has left for a while.
pub(super) const AWAY: i32 = -2;

/// How far a member is on its way to its target.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum Progress {
    #[default]
    Stable,
    /// It still has to let go of some partitions.
    Unrevoked,
    /// Others still have to let go of some.
    Unreleased,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ConsumerMember {
    /// `group.instance.id`.
    pub instance: Option<String>,
    /// `client.id`.
    pub(super) client: String,
    pub epoch: i32,
    /// The one before, which a member has that did not get its last answer.
    pub(super) previous: i32,
    pub(super) progress: Progress,
    /// Each with the epoch since which it is the member's.
    pub(super) assigned: BTreeMap<TopicPartition, i32>,
    /// What it was told to let go of.
    pub(super) revoking: BTreeMap<TopicPartition, i32>,
    pub(super) topics: BTreeSet<String>,
    pub(super) expression: Option<String>,
    pub(super) assignor: Option<String>,
    pub(super) rebalance_ms: i64,
    pub(super) session_until: Option<Tick>,
    /// What it says by the classic protocol, if it speaks that one still.
    pub(super) classic: Option<ClassicSide>,
    /// By then it must have joined again, or synced.
    pub(super) join_until: Option<Tick>,
    pub(super) sync_until: Option<Tick>,
    /// By then it must have let go, if it is still in this epoch.
    pub(super) revoke_until: Option<(Tick, i32)>,
}

impl ConsumerMember {
    /// What it has, also what it is letting go of.
    #[must_use]
    pub fn partitions(&self) -> BTreeSet<TopicPartition> {
        self.assigned.keys().chain(self.revoking.keys()).cloned().in_order()
    }

    pub(super) fn is_at(&self, target_epoch: i32) -> bool {
        self.progress == Progress::Stable && self.epoch == target_epoch
    }

    pub(super) fn has(&self, partition: &TopicPartition) -> bool {
        self.assigned.contains_key(partition) || self.revoking.contains_key(partition)
    }

    pub(super) fn deadlines(&self) -> impl Iterator<Item = Tick> + use<> {
        let revoke_until = self.revoke_until.filter(|(_, epoch)| *epoch == self.epoch).map(|(until, _)| until);
        [self.session_until, revoke_until, self.join_until, self.sync_until].into_iter().flatten()
    }
}
