//! What a frame needs to know about all partitions. An update only reads those that have changed.
//!
//! The world stamps each partition with the revision of its last change. A test compares these frames with ones that
//! read everything.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

use super::brokers::{PartitionHealth, has_misplaced_leader};
use super::metadata;
use super::offsets::{PartitionLag, total_lag};
use super::{PARTITIONS_MAX, ReplicaCounts, ReplicaRow, readable_replica};
use crate::ids::{BrokerId, ConsumerIndex, ControllerId, GroupId, GroupIndex, Offset, PartitionId, TopicName};
use crate::state::Known;
use crate::waits::spare_copies;
use crate::world::{PartitionView, Process, Role, World};

/// Clones share their contents.
#[derive(Clone, Debug, Default)]
pub struct Census {
    /// The [`World::revision`] that it describes.
    revision: u64,
    servers: Servers,
    entries: RedBlackTreeMapSync<PartitionId, Arc<Entry>>,
    /// The partitions in which a position or a committed offset is below the high watermark.
    pub(super) backlogged: RedBlackTreeSetSync<PartitionId>,
    pub(super) totals: Arc<Totals>,
}

/// What an entry depends on besides its partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Servers {
    active_controller: Option<ControllerId>,
    brokers: Vec<(BrokerId, Process)>,
}

#[derive(Debug)]
pub(super) struct Entry {
    placement: Placement,
    pub high_watermark: Offset,
    /// The broker that each assigned consumer fetches from.
    fetch_targets: Vec<(ConsumerIndex, BrokerId)>,
    /// Only present if every replica has all records and they are stable, so that time doesn't change the rows.
    pub rows: Option<OnceLock<Vec<(BrokerId, ReplicaRow)>>>,
}

/// What the totals depend on. Records don't change it.
#[derive(Debug, PartialEq, Eq)]
struct Placement {
    is_deleted: bool,
    leader: Option<BrokerId>,
    metadata: Option<Known>,
    /// For each broker: whether it acts as the leader, and its disk's delay in milliseconds.
    replicas: Vec<(BrokerId, bool, u32)>,
    owners: Vec<ConsumerIndex>,
    committed_by: Vec<GroupIndex>,
}

/// Internal and deleted topics only count in `holdings`.
#[derive(Debug, Default)]
pub(super) struct Totals {
    pub partitions: Vec<PartitionId>,
    pub holdings: BTreeMap<BrokerId, Holdings>,
    pub leaderless: Vec<PartitionId>,
    pub below_min_isr: Vec<PartitionId>,
    /// One more failure would stop their writes.
    pub without_spare: Vec<PartitionId>,
    pub under_replicated: i64,
    pub offline: i64,
    pub has_replica_out_of_sync: bool,
    pub has_misplaced_leader: bool,
    /// How many of a topic's partitions are assigned to exactly these consumers.
    pub ownership: BTreeMap<(TopicName, Vec<ConsumerIndex>), usize>,
    pub groups_with_offsets: BTreeSet<GroupIndex>,
}

/// What one broker holds.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Holdings {
    pub counts: ReplicaCounts,
    /// Replicas that aren't drawn.
    pub hidden: usize,
    pub leads: usize,
    pub leads_internal: usize,
    pub slow_ms: u32,
}

impl Census {
    pub(crate) fn new(world: &World) -> Census {
        Census::default().updated(world)
    }

    /// `world` must be a later state of the one that this census describes.
    pub(crate) fn updated(&self, world: &World) -> Census {
        let servers = Servers {
            active_controller: world.active_controller().map(|controller| controller.id),
            brokers: world.brokers.values().map(|broker| (broker.id, broker.process)).collect(),
        };
        let since = if servers == self.servers { self.revision } else { 0 };
        let (mut entries, mut backlogged, mut has_moved) = (self.entries.clone(), self.backlogged.clone(), false);
        for view in world.partitions_changed_since(since) {
            let entry = Entry::read(view);
            match (backlogged.contains(&view.id), is_backlogged(view, entry.high_watermark)) {
                (false, true) => backlogged.insert_mut(view.id),
                (true, false) => _ = backlogged.remove_mut(&view.id),
                _ => {}
            }
            has_moved |= entries.get(&view.id).is_none_or(|old| old.placement != entry.placement);
            entries.insert_mut(view.id, Arc::new(entry));
        }
        let totals = if has_moved { Arc::new(Totals::of(&entries)) } else { Arc::clone(&self.totals) };
        Census { revision: world.revision(), servers, entries, backlogged, totals }
    }

    pub(super) fn entry(&self, id: PartitionId) -> Option<&Entry> {
        self.entries.get(&id).map(Arc::as_ref)
    }

    /// Whether it exists, and isn't internal.
    pub(super) fn lists(&self, id: PartitionId) -> bool {
        self.totals.partitions.binary_search(&id).is_ok()
    }

    /// Equals [`super::committed_lag`].
    pub(super) fn committed_lag(&self, world: &World, group: GroupIndex) -> Option<i64> {
        let partitions = self.backlogged.iter().copied().filter(|id| self.lists(*id));
        let lag = || total_lag(&PartitionLag::in_partitions(world, group, partitions)).unwrap_or(0);
        self.totals.groups_with_offsets.contains(&group).then(lag)
    }
}

fn is_backlogged(view: PartitionView<'_>, high_watermark: Offset) -> bool {
    let positions = view.state.places.values().filter(|place| place.assigned).map(|place| &place.position);
    positions.chain(view.state.committed.values()).any(|offset| *offset < high_watermark)
}

impl Entry {
    fn read(view: PartitionView<'_>) -> Entry {
        let (state, metadata, readable) = (view.state, metadata(view), readable_replica(view));
        let high_watermark = readable.map_or(Offset::ZERO, |(_, replica)| replica.high_watermark);
        let mut replicas = metadata.iter().flat_map(|it| &it.partition.replicas).filter_map(|id| view.broker(*id));
        let is_settled =
            replicas.all(|replica| [replica.log.log_end(), replica.last_stable_offset()] == [high_watermark; 2]);
        let replicas = state.replicas.iter().map(|(id, it)| (*id, matches!(it.role, Role::Leader(_)), it.disk.slow_ms));
        let named = |group: &GroupId| if let GroupId::Named(id) = *group { readable.map(|_| id) } else { None };
        let placement = Placement {
            is_deleted: view.is_deleted(),
            leader: view.leader().map(|(leader, _)| leader.id),
            metadata: metadata.cloned(),
            replicas: replicas.collect(),
            owners: state.places.iter().filter(|(_, place)| place.assigned).map(|(id, _)| *id).collect(),
            committed_by: state.committed.keys().filter_map(named).collect(),
        };
        let assigned = state.places.iter().filter(|(_, place)| place.assigned);
        let fetch_targets = assigned.filter_map(|(id, place)| Some((*id, place.fetch_target()?))).collect();
        Entry { placement, high_watermark, fetch_targets, rows: is_settled.then(OnceLock::new) }
    }

    pub(super) fn leader(&self) -> Option<BrokerId> {
        self.placement.leader
    }

    pub(super) fn fetch_target(&self, consumer: ConsumerIndex) -> Option<BrokerId> {
        self.fetch_targets.iter().find(|(id, _)| *id == consumer).map(|(_, broker)| *broker)
    }
}

impl Totals {
    fn of(entries: &RedBlackTreeMapSync<PartitionId, Arc<Entry>>) -> Totals {
        let mut totals = Totals::default();
        for (&id, entry) in entries {
            for &(broker, leads, slow_ms) in &entry.placement.replicas {
                let own = totals.holdings.entry(broker).or_default();
                own.slow_ms = slow_ms.max(own.slow_ms);
                *if id.topic.is_internal() { &mut own.leads_internal } else { &mut own.leads } += usize::from(leads);
            }
            if !id.topic.is_internal() && !entry.placement.is_deleted {
                totals.add(id, &entry.placement);
            }
        }
        totals
    }

    fn add(&mut self, id: PartitionId, placement: &Placement) {
        self.partitions.push(id);
        self.leaderless.extend(placement.leader.is_none().then_some(id));
        *self.ownership.entry((id.topic, placement.owners.clone())).or_default() += 1;
        self.groups_with_offsets.extend(&placement.committed_by);
        let Some(known) = &placement.metadata else { return };
        match PartitionHealth::of(known) {
            PartitionHealth::Healthy => {}
            PartitionHealth::UnderReplicated => self.under_replicated += 1,
            PartitionHealth::Offline => self.offline += 1,
        }
        if known.partition.leader.is_some() && known.partition.isr.len() < known.min_in_sync() {
            self.below_min_isr.push(id);
        } else if spare_copies(known, |_| true) == Some(0) {
            self.without_spare.push(id);
        }
        self.has_replica_out_of_sync |= known.partition.isr.len() != known.partition.replicas.len();
        self.has_misplaced_leader |= has_misplaced_leader(known);
        for &broker in &known.partition.replicas {
            let own = self.holdings.entry(broker).or_default();
            own.counts.add(broker, known);
            own.hidden += usize::from(self.partitions.len() > PARTITIONS_MAX);
        }
    }
}

#[cfg(test)]
mod tests;
