//! Applies the events of cluster operations.

use crate::event::ClusterEvent;
use crate::host::Address;
use crate::ids::{BrokerId, ControllerId, GroupId, Offset, PartitionId, Rack, RecordId, Tick, TopicName};
use crate::state::{Asking, Broker, DiskSpace, Image, Known, Process, Replica, Role, TopicId};
use crate::world::{Premise, World};
use std::sync::Arc;

impl World {
    pub(super) fn apply_to_cluster(&mut self, partition: PartitionId, event: ClusterEvent) {
        match event {
            ClusterEvent::BrokerAdded { broker, rack, starts } => self.insert_broker(broker, rack, starts),
            ClusterEvent::BrokerRemoved { broker, replicas, .. } => {
                self.brokers.remove(&broker);
                self.for_each_partition(|world, partition| {
                    let state = world.partition_mut(partition);
                    state.replicas.remove(&broker);
                    state.known.remove(&broker.into());
                });
                if replicas > 0 {
                    self.give_up_premise(Premise::NoWipedDisk);
                }
            }
            ClusterEvent::DiskFilled { broker } => self.at_broker(broker, |at| at.disk_space = DiskSpace::Full),
            ClusterEvent::DiskFreed { broker } => self.at_broker(broker, |at| at.disk_space = DiskSpace::Available),
            ClusterEvent::LogDirFailed { broker } => self.at_broker(broker, |at| at.disk_space = DiskSpace::Failed),
            ClusterEvent::DiskResized { broker, bytes } => {
                self.partitions.track_log_sizes();
                self.at_broker(broker, |at| {
                    (at.host.0.capacity_bytes, at.disk_space) = (Some(bytes), DiskSpace::Available)
                });
            }
            ClusterEvent::AddressConfigured { broker, address } => self.configure_address(broker, address),
            ClusterEvent::StartFailed { .. } | ClusterEvent::AddressUnreachable { .. } => {}
            ClusterEvent::TopicDeleted { controller, topic, next_id } => {
                Arc::make_mut(&mut self.topic.config).stalled_replicas.0.retain(|(id, _)| id.topic != topic);
                self.retire_topic(controller, topic, next_id);
            }
            ClusterEvent::TopicIdLearned { client, topic_id, forgets_leader, needs_refresh } => {
                self.partition_mut(partition).client_topic_ids.insert(client, topic_id);
                self.at_client(partition, client, |cached| {
                    if forgets_leader {
                        *cached = cached.of_nobody();
                    }
                    cached.stale = needs_refresh;
                });
            }
            ClusterEvent::StatementStarted { .. } | ClusterEvent::ElectionNotNeeded { .. } => {}
            ClusterEvent::GroupOffsetCommitted { group, offset, .. } => {
                self.store_committed_offset(partition, group, offset)
            }
            ClusterEvent::NodeIdsSet(ids) => {
                Arc::make_mut(&mut self.topic.config).node_ids = ids;
                if self.brokers.is_empty() {
                    ids.declare_in(&mut self.names);
                }
            }
            ClusterEvent::ReplicaStalled { broker } => {
                Arc::make_mut(&mut self.topic.config).stalled_replicas.0.push((partition, broker));
            }
            ClusterEvent::LogDeleted { broker } => self.delete_log(partition, broker),
            ClusterEvent::InternalTopicMissing { topic, .. } => {
                for internal in &mut Arc::make_mut(&mut self.topic.config).internal_topics {
                    internal.reported_missing |= internal.name == topic;
                }
            }
            ClusterEvent::CoordinatorBelowMinIsr { broker, .. } => {
                let epoch = self.leads(broker, partition).map(|leading| leading.partition_epoch);
                self.partition_mut(partition).reported_below_min_isr = epoch;
            }
            ClusterEvent::TransactionalIdExpired { broker, id, .. } => {
                self.at_broker(broker, |at| _ = at.transactions.remove(&id));
            }
        }
    }

    pub(super) fn store_committed_offset(&mut self, partition: PartitionId, group: GroupId, offset: Offset) {
        let time = self.has_offsets_topic().then_some(self.tick);
        let state = self.partition_mut(partition);
        state.committed.insert(group, offset);
        if let Some(time) = time {
            state.committed_at.insert(group, time);
        }
    }

    /// The brokers start at time 0, so until then this is their initial configuration.
    fn configure_address(&mut self, id: BrokerId, address: Address) {
        let is_initial = self.tick == Tick::ZERO;
        self.at_broker(id, |broker| {
            broker.host.0.configured = Some(address);
            if is_initial {
                broker.host.0.advertised = Some(address);
            }
        });
    }

    fn insert_broker(&mut self, id: BrokerId, rack: Option<Rack>, starts: u32) {
        let mut broker = Broker::new(id, rack, Image::empty());
        // An empty disk has no clean-shutdown file.
        broker.process = Process::Down { clean: false };
        broker.duties.start = starts;
        self.brokers.insert(id, broker);
        self.for_each_partition(|world, partition| {
            let state = world.partition_mut(partition);
            state.replicas.insert(id, Replica::default());
            state.known.insert(id.into(), Known::nothing());
        });
    }

    /// Ends every promise about the topic's records. Brokers keep their replicas until they replay the deletion.
    fn retire_topic(&mut self, controller: ControllerId, topic: TopicName, next_id: TopicId) {
        let clients: Vec<_> = self.client_metadata.keys().copied().collect();
        let has_ledger = !self.is_served();
        for partition in self.partitions_of(topic).collect::<Vec<_>>() {
            let is_recreated = self.registered(controller, partition).is_some_and(|partition| partition.is_known());
            let state = self.partition_mut(partition);
            for client in &clients {
                state.client_topic_ids.entry(*client).or_insert(state.topic_id);
            }
            (state.topic_id, state.is_deleted, state.deleted_below) = (next_id, !is_recreated, Offset::ZERO);
            state.committed.clear();
            state.committed_at.clear();
            state.ledger.read = Default::default();
            let batches = state.replicas.values().filter(|_| has_ledger).flat_map(|replica| replica.log.batches());
            for record in batches.flat_map(|batch| &batch.names).chain(state.ledger.acknowledged.keys()) {
                state.ledger.deleted.insert_mut(*record, ());
            }
        }
    }

    fn delete_log(&mut self, partition: PartitionId, id: BrokerId) {
        self.at_replica(partition, id, |replica| {
            replica.delete();
            (replica.role, replica.alter_partition) = (Role::None, Asking::Idle);
        });
    }

    /// A leader that hasn't learned of a deletion still takes records, which go with the topic.
    pub(super) fn note_doomed_records(&mut self, partition: PartitionId, id: BrokerId, records: &[RecordId]) {
        if self.partition(partition).has_deleted_topic(id)
            && let Some(ledger) = self.record_ledger(partition)
        {
            records.iter().for_each(|record| ledger.deleted.insert_mut(*record, ()));
        }
    }
}
