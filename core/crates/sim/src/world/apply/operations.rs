//! Adds brokers, changes their addresses, and deletes topics.

use crate::host::Address;
use crate::ids::{BrokerId, ControllerId, GroupId, Offset, PartitionId, Rack, RecordId, Tick, TopicName};
use crate::state::{Asking, Broker, Image, Known, Process, Replica, Role, TopicId};
use crate::world::World;

impl World {
    pub(super) fn store_committed_offset(&mut self, partition: PartitionId, group: GroupId, offset: Offset) {
        let time = self.has_offsets_topic().then_some(self.tick);
        let state = self.partition_mut(partition);
        state.committed.insert(group, offset);
        if let Some(time) = time {
            state.committed_at.insert(group, time);
        }
    }

    /// The brokers start at time 0, so until then this is their initial configuration.
    pub(super) fn configure_address(&mut self, id: BrokerId, address: Address) {
        let is_initial = self.tick == Tick::ZERO;
        self.at_broker(id, |broker| {
            broker.host.configured = Some(address);
            if is_initial {
                broker.host.advertised = Some(address);
            }
        });
    }

    pub(super) fn insert_broker(&mut self, id: BrokerId, rack: Option<Rack>, starts: u32) {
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
    pub(super) fn retire_topic(&mut self, controller: ControllerId, topic: TopicName, next_id: TopicId) {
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

    pub(super) fn delete_log(&mut self, partition: PartitionId, id: BrokerId) {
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
