//! Topic deletion (`ReplicationControlManager.deleteTopic`, `ReplicaManager.applyDelta`).
//!
//! Each broker deletes its replicas when it replays the record. So a topic that is created again can coexist with its
//! predecessor for a while, and topic ids keep the two apart.

use crate::event::{ControllerEvent, EventKind, LogEvent, Refusal};
use crate::ids::{BrokerId, ControllerId, Offset, PartitionId, TopicName};
use crate::state::TopicId;
use crate::world::{Acting, MetadataRecord, PartitionView, Role};
use std::ops::Range;

impl Acting<'_> {
    pub(in crate::world) fn delete_topic(&mut self, topic: TopicName) -> Result<(), Refusal> {
        if topic.is_internal() {
            return Err(Refusal::InternalTopic(topic));
        }
        let first = PartitionId { topic, index: 0 };
        let controller = self.world.partition(first).managing_controller()?;
        let record = MetadataRecord::RemoveTopic { topic, next_id: controller.known.topic_id.next() };
        self.write_records(controller.id, vec![(first, record)]);
        Ok(())
    }

    /// Reports the deletions among newly committed records, unless an earlier controller already has.
    pub(super) fn commit_deletions(&mut self, controller: ControllerId, committed: Range<Offset>) {
        let Some(log) = self.world.controllers.get(&controller).map(|at| at.log.clone()) else { return };
        for (_, written) in log.range(committed) {
            if let MetadataRecord::RemoveTopic { topic, next_id } = *written.record
                && self.world.partition(written.partition).state.topic_id < next_id
            {
                let deleted = EventKind::Controller(ControllerEvent::TopicDeleted { controller, topic, next_id });
                self.on(written.partition, |acting| acting.emit(deleted));
            }
        }
    }

    /// Called just before a broker replays the deletion.
    pub(in crate::world) fn delete_replicas(&mut self, broker: BrokerId, topic: TopicName) {
        for partition in self.world.partitions_of(topic).collect::<Vec<_>>() {
            let Some(replica) = self.world.replica(broker, partition) else { continue };
            if replica.role != Role::None || replica.log.log_end() > Offset::ZERO || replica.latest_epoch().is_some() {
                self.on(partition, |acting| {
                    acting.turn_away(broker);
                    acting.emit(EventKind::Log(LogEvent::LogDeleted { broker }));
                });
            }
        }
        self.delete_offsets(broker, topic);
    }
}

impl PartitionView<'_> {
    /// Whether the partition's topic was deleted, and hasn't been created again with this partition.
    #[must_use]
    pub fn is_deleted(self) -> bool {
        self.state.is_deleted
    }

    /// Whether a broker has yet to replay the topic's last deletion.
    pub(in crate::world) fn has_deleted_topic(self, broker: BrokerId) -> bool {
        self.state.topic_id != TopicId::FIRST
            && self.state.known.get(&broker.into()).is_some_and(|known| known.topic_id < self.state.topic_id)
    }
}
