//! Creating and changing partitions. Every change goes through [`World::partition_mut`].

use crate::ids::{BrokerId, Endpoint, PartitionId};
use crate::pairs::map_of;
use crate::state::{Disk, Known, LeaderKnown, Ledger, MetadataRecord, PartitionState, Place, Replica};
use crate::world::{Premise, World};

impl World {
    /// Creates the partition if it is new, and copies it if a snapshot shares it.
    pub(in crate::world) fn partition_mut(&mut self, id: PartitionId) -> &mut PartitionState {
        let index = self.partitions.search(&id).unwrap_or_else(|index| {
            let topic_id = self.partition(PartitionId { index: 0, ..id }).state.topic_id;
            self.partitions.insert(index, id, PartitionState { topic_id, ..self.new_partition(&Known::nothing()) });
            self.due_queue.insert(index);
            index
        });
        if !self.fetch_sessions.is_routine {
            let sessions = &mut self.partitions.at_mut(index).sessions;
            sessions.changed_at = self.tick;
            if !sessions.is_empty() {
                self.leave_sessions(id);
            }
        }
        self.active_partitions.insert(id);
        self.due_queue.invalidate(index);
        self.partitions.at_mut(index)
    }

    pub(in crate::world) fn for_each_partition(&mut self, mut change: impl FnMut(&mut World, PartitionId)) {
        for partition in self.partitions() {
            change(self, partition);
        }
    }

    /// An empty partition. Disk speeds and broken premises come from the first partition.
    pub(super) fn new_partition(&self, known: &Known) -> PartitionState {
        let first = self.partition(PartitionId::FIRST).state;
        let nodes = self.brokers.keys().copied().map(Endpoint::Broker);
        let nodes = nodes.chain(self.controllers.keys().copied().map(Endpoint::Controller));
        let replica = |id: &BrokerId| {
            let slow_ms = first.replicas.get(id).map_or(0, |replica| replica.disk.slow_ms);
            Replica { disk: Disk { slow_ms, ..Disk::default() }, ..Replica::default() }
        };
        PartitionState {
            replicas: map_of(self.brokers.keys().map(|id| (*id, replica(id)))),
            known: map_of(nodes.map(|node| (node, known.clone()))),
            places: map_of(self.consumers.keys().map(|id| (*id, Place::new(LeaderKnown::UNKNOWN)))),
            ledger: Ledger { given_up: first.ledger.given_up, ..Ledger::default() },
            ..PartitionState::default()
        }
    }

    /// Replays a record at a broker or controller. A topic's settings apply to all its partitions, including new ones.
    pub(super) fn replay_metadata(&mut self, partition: PartitionId, node: Endpoint, record: &MetadataRecord) {
        self.at_known(partition, node, |known| known.replay(record));
        let siblings = || self.partitions_of(partition.topic).filter(|id| *id != partition);
        match record {
            MetadataRecord::Config(_)
            | MetadataRecord::LogConfig(_)
            | MetadataRecord::InternalTopicConfig { .. }
            | MetadataRecord::MaxMessageBytes(_)
            | MetadataRecord::RemoveTopic { .. } => {
                let siblings: Vec<_> = siblings().collect();
                for sibling in siblings {
                    self.at_known(sibling, node, |known| known.replay(record));
                }
            }
            MetadataRecord::Partition(created) => {
                let sibling = siblings()
                    .filter_map(|id| self.partition(id).state.known.get(&node))
                    .find(|known| known.partition.is_known());
                if let Some(sibling) = sibling {
                    let inherited = Known { partition: created.clone(), ..*sibling };
                    self.at_known(partition, node, |known| *known = inherited);
                }
                let state = self.partition_mut(partition);
                let Some(known) = state.known.get(&node) else { return };
                state.is_deleted &= known.topic_id < state.topic_id;
                if known.min_in_sync() < 2 && matches!(node, Endpoint::Controller(_)) {
                    state.ledger.given_up.insert(Premise::MinInSyncTwo);
                }
            }
            _ => {}
        }
    }
}
