//! The partitions in which a share group or the remote store may have a task, so that planning can skip the rest.
//!
//! Debug builds compare this list with a scan.

use crate::event::{ControllerEvent, EventKind};
use crate::features::{HeartbeatNote, Note, SessionNote, ShareEvent, TierEvent};
use crate::ids::{PartitionId, Tick};
use crate::world::{PartitionView, World};
use std::borrow::Cow;

const PRUNE_INTERVAL_MS: i64 = 100;

/// A cache, which snapshots and comparisons leave out.
#[derive(Debug, Default)]
pub(in crate::world) struct ActivePartitions {
    /// In ascending order. `None` stands for all.
    ids: Option<Vec<PartitionId>>,
    pruned_at: Tick,
}

impl ActivePartitions {
    pub(in crate::world) fn insert(&mut self, id: PartitionId) {
        if let Some(ids) = &mut self.ids
            && let Err(index) = ids.binary_search(&id)
        {
            ids.insert(index, id);
        }
    }

    /// Follows changes to the features' state. A partition's own changes come from [`World::partition_mut`].
    pub(super) fn observe(&mut self, partition: PartitionId, kind: &EventKind) {
        if affects_all_partitions(kind) {
            self.ids = None;
        } else if kind.is_of_features() {
            self.insert(partition);
        }
    }
}

fn affects_all_partitions(kind: &EventKind) -> bool {
    use ShareEvent::{Assigned, Joined, Left};
    match kind {
        EventKind::Share(_, event) => matches!(event, Joined { .. } | Assigned { .. } | Left { .. }),
        EventKind::Tier(event) => matches!(event, TierEvent::Configured { .. }),
        EventKind::Noted(note) => matches!(
            note,
            Note::Rebalanced(_)
                | Note::Session(_, SessionNote::Closed)
                | Note::Heartbeat(.., HeartbeatNote::Resubscribed { .. })
        ),
        _ => matches!(kind, EventKind::Controller(ControllerEvent::TopicDeleted { .. })),
    }
}

impl World {
    /// In ascending order. It may include inactive ones.
    pub(super) fn active_partitions(&self) -> Cow<'_, [PartitionId]> {
        self.active_partitions.ids.as_deref().map_or_else(|| self.partitions().into(), Cow::Borrowed)
    }

    pub(in crate::world) fn prune_active_partitions(&mut self) {
        let ActivePartitions { ids, pruned_at } = &self.active_partitions;
        if self.features().is_none() || ids.is_some() && self.tick < pruned_at.plus_ms(PRUNE_INTERVAL_MS) {
            return;
        }
        let is_active = |id: &PartitionId| self.partition(*id).is_active();
        let ids = Vec::from_iter(self.active_partitions().iter().copied().filter(is_active));
        debug_assert_eq!(ids, Vec::from_iter(self.partitions().into_iter().filter(is_active)), "a change was missed");
        self.active_partitions = ActivePartitions { ids: Some(ids), pruned_at: self.tick };
    }
}

impl PartitionView<'_> {
    /// This mustn't depend on the clock, the network or a process, whose changes aren't observed.
    fn is_active(self) -> bool {
        let mut groups = self.world.feature_state().share_groups.iter();
        self.has_unscheduled_tier_task()
            || groups.any(|(name, group)| self.has_resized_topic_of(group) || !self.is_drained_by(name, group))
    }
}

impl Clone for ActivePartitions {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl PartialEq for ActivePartitions {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for ActivePartitions {}
