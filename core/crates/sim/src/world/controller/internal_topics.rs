//! Creates the internal topics once there are enough brokers, and reports why a coordinator is unavailable.

use crate::command::Command;
use crate::event::{ClusterEvent, EventKind, GroupEvent};
use crate::ids::{BrokerId, ControllerId, TopicName};
use crate::world::{Acting, World};

impl World {
    /// Whether clients can expect this internal topic, even if it doesn't exist yet.
    pub(in crate::world) fn expects_topic(&self, topic: TopicName) -> bool {
        self.topic.config.internal_topic(topic).is_some() || self.has_topic(topic)
    }
}

impl Acting<'_> {
    /// In Kafka, every `FindCoordinator` request retries the creation (`AutoTopicCreationManager`). Here it is retried
    /// when the outcome can have changed: a broker is unfenced, or another controller takes over.
    pub(super) fn create_internal_topics(&mut self, id: ControllerId) {
        let Some(controller) = self.world.controllers.get(&id) else { return };
        let mut records = Vec::new();
        for topic in self.world.topic.config.internal_topics_for(controller.image.brokers.len()) {
            let (factor, config) = (Some(topic.replication_factor), vec![topic.config.clone()]);
            let created = self.world.creation_records(controller, topic.name, topic.partitions, factor, config);
            records.extend(created.unwrap_or_default());
        }
        if !records.is_empty() {
            self.write_records(id, records);
        }
    }

    /// Says so if this command makes a client depend on an internal topic that can't be created.
    pub(in crate::world) fn report_missing_topics(&mut self, command: &Command) {
        let topic = match command {
            Command::On { command, .. } => {
                return self.report_missing_topics(command);
            }
            Command::Producer { settings, .. } if settings.transactional_id.is_some() => TopicName::TRANSACTIONS,
            Command::Consumer { settings, .. } if settings.member.is_some() || settings.auto_commit_ms.is_some() => {
                TopicName::OFFSETS
            }
            Command::Commit { .. } | Command::SendOffsets { .. } => TopicName::OFFSETS,
            _ => return,
        };
        let Some(internal) = self.world.topic.config.internal_topic(topic) else { return };
        let (replication_factor, brokers) = (internal.replication_factor, self.world.brokers.len());
        if !internal.reported_missing && brokers < replication_factor.into() && !self.world.has_topic(topic) {
            self.emit(EventKind::Cluster(ClusterEvent::InternalTopicMissing { topic, replication_factor, brokers }));
        }
    }

    /// Called when a write to this partition is refused. A coordinator's clients never see the real error.
    pub(in crate::world) fn report_if_below_min_isr(&mut self, broker: BrokerId) {
        let (view, topic) = (self.view(), self.partition.topic);
        let Some((leader, leading)) = view.leading(broker).filter(|_| topic.is_internal()) else { return };
        let (isr, min_isr) = (leading.isr.committed.len(), leader.known.min_in_sync());
        if isr < min_isr && view.state.reported_below_min_isr != Some(leading.partition_epoch) {
            self.emit(EventKind::Group(GroupEvent::CoordinatorBelowMinIsr { broker, topic, isr, min_isr }));
        }
    }
}
