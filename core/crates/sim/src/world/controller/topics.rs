//! Topics as an operator creates and changes them, through the controller.

use super::ControllerView;
use crate::command::topic::partition::NewPartition;
use crate::command::{LogChange, TopicChange};
use crate::event::{EventKind, Refusal, ReplicaEvent};
use crate::ids::{BrokerId, ControllerId, PartitionId, TopicName};
use crate::rules::election::Registration;
use crate::rules::replica_placement::{Placement, Shuffle, UsableBroker, place_replicas_with};
use crate::world::{Acting, Controller, MetadataRecord, World};

impl Controller {
    pub(super) fn usable_brokers(&self) -> Vec<UsableBroker> {
        let brokers = self.image.brokers.iter();
        brokers.map(|(id, broker)| UsableBroker { id: *id, rack: broker.rack, fenced: !broker.is_active() }).collect()
    }
}

impl World {
    /// `auto.create.topics.enable`, in a script version that has it.
    #[must_use]
    pub fn auto_creates_topics(&self) -> bool {
        self.topic.config.auto_creates_topics
    }

    pub(in crate::world) fn can_auto_create_topics(&self, broker: BrokerId) -> bool {
        self.auto_creates_topics() && self.reachable_controller(broker).is_some()
    }

    /// A new topic's settings, on top of the cluster's defaults.
    fn config_records(&self, settings: TopicChange) -> Vec<MetadataRecord> {
        let cluster = &self.topic.config;
        let mut config = vec![MetadataRecord::Config(settings.of(cluster.topic_defaults))];
        config.extend(settings.log.of(cluster.log_defaults).map(MetadataRecord::LogConfig));
        config.extend(settings.max_message_bytes.map(MetadataRecord::MaxMessageBytes));
        config
    }

    pub(super) fn replica_shuffle(&self, topic: TopicName, draws_start: bool) -> Option<Shuffle> {
        let seed = u64::from_be_bytes(*self.topic_id(topic).first_chunk()?);
        self.topic.config.shuffles_replicas.then_some(Shuffle { seed, draws_start })
    }

    /// A topic's partitions according to this controller.
    pub(super) fn registered_partitions(
        &self,
        id: ControllerId,
        topic: TopicName,
    ) -> Vec<(PartitionId, ControllerView<'_>)> {
        let all = self.partitions_of(topic).filter_map(|at| Some((at, self.partition(at).controller(id)?)));
        all.filter(|(_, controller)| controller.known.partition.is_known()).collect()
    }

    /// The records that bring a topic up to this many partitions. An existing topic keeps its replication factor and
    /// configuration. Fenced replicas start outside the ISR.
    pub(in crate::world) fn creation_records(
        &self,
        controller: &Controller,
        topic: TopicName,
        partitions: u16,
        replication_factor: Option<u8>,
        config: Vec<MetadataRecord>,
    ) -> Result<Vec<(PartitionId, MetadataRecord)>, Refusal> {
        let brokers = controller.usable_brokers();
        let existing = self.registered_partitions(controller.id, topic);
        let existing: Vec<_> = existing.iter().map(|(_, view)| view.known.partition.replicas.clone()).collect();
        let now = u16::try_from(existing.len()).unwrap_or(u16::MAX);
        if partitions <= now {
            return Err(Refusal::NoFewerPartitions(now));
        }
        let all = u8::try_from(brokers.len()).unwrap_or(u8::MAX);
        let as_first = existing.first().and_then(|replicas| u8::try_from(replicas.len()).ok());
        let factor = as_first.or(replication_factor).unwrap_or(all);
        // The first topic starts on the first broker, so that a short script can name its leader.
        let shuffle = self.replica_shuffle(topic, now == 0 && !self.user_topics().is_empty());
        let placed = match place_replicas_with(&brokers, &existing, factor, partitions - now, shuffle) {
            Placement::On(placed) => placed,
            Placement::TooFewBrokers => return Err(Refusal::TooFewBrokers(all)),
            Placement::AllFenced => return Err(Refusal::AllFenced),
        };
        let is_fenced = |id: BrokerId| brokers.iter().any(|broker| broker.id == id && broker.fenced);
        let created = (now..partitions).zip(placed).map(|(index, replicas)| {
            let isr: Vec<BrokerId> = replicas.iter().copied().filter(|id| !is_fenced(*id)).collect();
            let leader = isr.first().copied();
            let created = Registration { isr, leader, ..Registration::created(replicas) };
            (PartitionId { topic, index }, MetadataRecord::Partition(created))
        });
        let config = config.into_iter().filter(|_| now == 0).map(|record| (PartitionId { topic, index: 0 }, record));
        Ok(config.chain(created).collect())
    }
}

impl Acting<'_> {
    /// `kafka-topics --create` and `--alter --partitions`.
    pub(in crate::world) fn create_partitions(
        &mut self,
        topic: TopicName,
        partitions: u16,
        replication_factor: Option<u8>,
        settings: TopicChange,
    ) -> Result<(), Refusal> {
        let controller = self.world.active_controller().ok_or(Refusal::NoController)?;
        let cluster = &self.world.topic.config;
        let partitions = if partitions == 0 { cluster.broker.num_partitions } else { partitions };
        let replication_factor = replication_factor.or(cluster.broker.default_replication_factor);
        let config = self.world.config_records(settings);
        let records = self.world.creation_records(controller, topic, partitions, replication_factor, config)?;
        self.write_records(controller.id, records);
        Ok(())
    }

    /// Creates those that don't exist, with the brokers' defaults (Kafka: `AutoTopicCreationManager`).
    pub(in crate::world) fn create_missing_topics(&mut self, topics: Vec<TopicName>) {
        for topic in topics.into_iter().filter(|topic| !topic.is_internal()) {
            if self.world.partition(PartitionId { topic, index: 0 }).managing_controller().is_err() {
                // With too few brokers, the client just keeps waiting.
                _ = self.create_partitions(topic, 0, None, TopicChange::default());
            }
        }
    }

    pub(in crate::world) fn add_partition(&mut self, new: &NewPartition) -> Result<(), Refusal> {
        let NewPartition { id, ref state, settings } = *new;
        let controller = self.world.active_controller().ok_or(Refusal::NoController)?;
        self.world.check_registered(controller, &state.replicas)?;
        let count = u16::try_from(self.world.registered_partitions(controller.id, id.topic).len()).unwrap_or(u16::MAX);
        let is_active = |id: &&BrokerId| controller.image.brokers.get(*id).is_some_and(|it| it.is_active());
        if id.index < count {
            return Err(Refusal::NoFewerPartitions(count));
        } else if id.index > count {
            return Err(Refusal::NoSuchPartition(PartitionId { index: count, ..id }));
        } else if let Some(fenced) = state.isr.iter().find(|id| state.leader.is_some() && !is_active(id)) {
            return Err(Refusal::IsFenced(*fenced));
        }
        let stalled = Vec::from_iter(state.replicas.iter().filter(|id| is_active(id) && !state.isr.contains(id)));
        let config = self.world.config_records(settings).into_iter().filter(|_| count == 0);
        let (controller, records) = (controller.id, config.chain([MetadataRecord::Partition(state.clone())]));
        self.on(id, |acting| {
            acting.write_metadata(controller, records.collect());
            for &broker in stalled.into_iter().filter(|_| state.leader.is_some()) {
                acting.emit(EventKind::Replica(ReplicaEvent::ReplicaStalled { broker }));
            }
        });
        Ok(())
    }

    /// `kafka-configs --alter`. Another `min.insync.replicas` makes the ELR void, be it lower or higher.
    pub(in crate::world) fn configure(&mut self, change: TopicChange) -> Result<(), Refusal> {
        let controller = self.view().managing_controller()?;
        let (id, topic, current) = (controller.id, change.of(controller.known.topic), self.partition);
        let aging = change.log.of(controller.known.log).filter(|_| change.log != LogChange::default());
        let changes_min = controller.known.topic.min_in_sync != topic.min_in_sync;
        let voids = self.of_partitions(id, |other, controller| {
            let partition = &controller.known.partition;
            let is_void = partition.elr.is_empty() && partition.last_known_elr.is_empty();
            (changes_min && !is_void && other.topic == current.topic).then(|| {
                let partition_epoch = partition.partition_epoch.saturating_add(1);
                let (elr, last_known_elr) = (Vec::new(), Vec::new());
                let partition = Registration { elr, last_known_elr, partition_epoch, ..partition.clone() };
                MetadataRecord::PartitionChange { partition, elected: None }
            })
        });
        let changes_replication = change.min_in_sync.is_some() || change.unclean_elections.is_some();
        let settings = [
            changes_replication.then_some(MetadataRecord::Config(topic)),
            aging.map(MetadataRecord::LogConfig),
            change.max_message_bytes.map(MetadataRecord::MaxMessageBytes),
        ];
        self.write_records(id, settings.into_iter().flatten().map(|record| (current, record)).chain(voids).collect());
        Ok(())
    }
}
