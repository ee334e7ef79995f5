//! The cluster's metadata: a log of named records, and what they come to when they are replayed.
//!
//! Controllers write it; each broker reads it at its own pace, so what two of them believe may differ for a while.
//! Source: `MetadataImage`, `ReplicationControlManager`, `ClusterControlManager`.

use super::ClusterConfig;
use crate::command::{ClusterSettings, LogSettings, TopicSettings};
use crate::ids::{BrokerId, ControllerId, Offset, PartitionId, Rack, TopicName};
use crate::rules::election::{Elected, Registration};
use crate::rules::replica_placement::{Placement, Shuffle, UsableBroker, place_replicas_with};
use litemap::LiteMap;
use std::sync::Arc;

/// One record of `__cluster_metadata`. Names are Kafka's.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MetadataRecord {
    /// A controller leads the quorum from here on. It has to be committed before anything else of this epoch is.
    LeaderChange {
        controller: ControllerId,
        epoch: i32,
    },
    /// A broker's start is registered, fenced at first (KIP-631).
    RegisterBroker {
        broker: BrokerId,
        start: u32,
        /// The broker epoch: where the log ended when the controller took the request. What it wrote before this
        /// record lies between.
        epoch: i64,
        rack: Option<Rack>,
    },
    BrokerRegistrationChange {
        broker: BrokerId,
        fenced: bool,
        shutting_down: bool,
    },
    /// The partition as it is created.
    Partition(Registration),
    /// The partition after a change. `elected`: how the leader was found, if the record names it; a new leader epoch
    /// begins then. Kafka's record has the name alone.
    PartitionChange {
        partition: Registration,
        elected: Option<Elected>,
    },
    /// The topic's settings from here on.
    Config(TopicSettings),
    /// How its logs age from here on.
    LogConfig(LogSettings),
    /// The settings that an internal topic is created with.
    InternalTopicConfig {
        topic: TopicSettings,
        log: LogSettings,
    },
    /// The topic's `max.message.bytes`.
    MaxMessageBytes(u32),
    /// Deletes a topic. A later topic with this name gets `next_id`.
    RemoveTopic {
        topic: TopicName,
        next_id: TopicId,
    },
    UnregisterBroker {
        broker: BrokerId,
    },
}

/// Tells apart successive topics with the same name. Kafka uses a UUID; this counts the deletions so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TopicId(pub(crate) u32);

impl TopicId {
    pub(crate) const FIRST: TopicId = TopicId(0);

    pub(crate) fn next(self) -> TopicId {
        TopicId(self.0 + 1)
    }
}

/// A record in the metadata log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Written {
    /// Of the controller that wrote it.
    pub epoch: i32,
    /// Whose partition it is about; the first, where it is about none.
    pub partition: PartitionId,
    pub record: Arc<MetadataRecord>,
}

impl Written {
    /// Whether it changes what is known of this partition, or of the brokers.
    pub(super) fn concerns(&self, partition: PartitionId) -> bool {
        match &*self.record {
            MetadataRecord::Partition(_) | MetadataRecord::PartitionChange { .. } => self.partition == partition,
            MetadataRecord::Config(_)
            | MetadataRecord::LogConfig(_)
            | MetadataRecord::InternalTopicConfig { .. }
            | MetadataRecord::MaxMessageBytes(_)
            | MetadataRecord::RemoveTopic { .. } => self.partition.topic == partition.topic,
            MetadataRecord::LeaderChange { .. }
            | MetadataRecord::RegisterBroker { .. }
            | MetadataRecord::UnregisterBroker { .. }
            | MetadataRecord::BrokerRegistrationChange { .. } => true,
        }
    }
}

/// A broker as it is registered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RegisteredBroker {
    /// The broker epoch of this start.
    pub epoch: i64,
    /// The offset of the record that registered it.
    pub registered_at: Offset,
    /// Which of its starts registered.
    pub start: u32,
    pub fenced: bool,
    pub shutting_down: bool,
    pub rack: Option<Rack>,
}

impl RegisteredBroker {
    /// May it lead, or be in an ISR?
    #[must_use]
    pub fn is_active(&self) -> bool {
        !self.fenced && !self.shutting_down
    }
}

/// The brokers according to the metadata log up to `end`. What it says about a partition is in a `Known`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Image {
    /// Records below this are replayed.
    pub end: Offset,
    pub brokers: LiteMap<BrokerId, RegisteredBroker>,
}

impl Image {
    #[must_use]
    pub fn empty() -> Self {
        Image { end: Offset::ZERO, brokers: LiteMap::new() }
    }

    /// The brokers that a log registers, without any partition.
    pub(crate) fn of_cluster<'a>(log: impl IntoIterator<Item = &'a Written>) -> Self {
        let mut image = Image::empty();
        log.into_iter().for_each(|written| image.replay_cluster(&written.record));
        image
    }

    /// Replays what the next record says about brokers. `Known::replay` does the rest.
    pub(crate) fn replay_cluster(&mut self, record: &MetadataRecord) {
        match record {
            MetadataRecord::LeaderChange { .. }
            | MetadataRecord::Partition(_)
            | MetadataRecord::PartitionChange { .. }
            | MetadataRecord::Config(_)
            | MetadataRecord::LogConfig(_)
            | MetadataRecord::InternalTopicConfig { .. }
            | MetadataRecord::MaxMessageBytes(_)
            | MetadataRecord::RemoveTopic { .. } => {}
            MetadataRecord::UnregisterBroker { broker } => _ = self.brokers.remove(broker),
            MetadataRecord::RegisterBroker { broker, start, epoch, rack } => {
                let (epoch, start, rack, registered_at) = (*epoch, *start, *rack, self.end);
                let (fenced, shutting_down) = (true, false);
                let registered = RegisteredBroker { epoch, registered_at, start, fenced, shutting_down, rack };
                self.brokers.insert(*broker, registered);
            }
            MetadataRecord::BrokerRegistrationChange { broker, fenced, shutting_down } => {
                if let Some(registered) = self.brokers.get_mut(broker) {
                    registered.fenced = *fenced;
                    registered.shutting_down = *shutting_down;
                }
            }
        }
        self.end = self.end.plus(1);
    }
}

/// What the log begins with: every broker is registered and unfenced, and each partition is led by the first in its
/// list.
#[must_use]
pub(crate) fn bootstrap(settings: &ClusterSettings) -> Vec<Written> {
    let ids = || settings.broker_ids();
    let mut records = vec![MetadataRecord::LeaderChange { controller: ControllerId(1), epoch: 1 }];
    // Each stands at the offset that is its epoch.
    let registers = |broker: BrokerId| {
        let rack = settings.rack_of(broker);
        MetadataRecord::RegisterBroker { broker, start: 1, epoch: broker.ordinal().into(), rack }
    };
    records.extend(ids().map(registers));
    let unfenced = |broker| MetadataRecord::BrokerRegistrationChange { broker, fenced: false, shutting_down: false };
    records.extend(ids().map(unfenced));
    if settings.partitions > 0 {
        records.push(MetadataRecord::Config(settings.topic));
        records.extend(settings.log.map(MetadataRecord::LogConfig));
        records.extend(settings.max_message_bytes.map(MetadataRecord::MaxMessageBytes));
    }
    let written = |partition, record| Written { epoch: 1, partition, record: Arc::new(record) };
    let config = ClusterConfig::new(settings);
    let of_internal = config
        .internal_topics_for(settings.brokers.into())
        .map(|topic| written(PartitionId { topic: topic.name, index: 0 }, topic.config.clone()));
    let of_cluster = records.into_iter().map(|record| written(PartitionId::FIRST, record));
    let of_partitions = first_partitions(settings)
        .into_iter()
        .map(|(partition, replicas)| written(partition, MetadataRecord::Partition(Registration::created(replicas))));
    of_cluster.chain(of_internal).chain(of_partitions).collect()
}

/// The partitions that a cluster comes with, those of its first topic and of Kafka's own, and the replicas of each.
#[must_use]
pub fn first_partitions(settings: &ClusterSettings) -> Vec<(PartitionId, Vec<BrokerId>)> {
    let usable = |id| UsableBroker { id, rack: settings.rack_of(id), fenced: false };
    let brokers: Vec<UsableBroker> = settings.broker_ids().map(usable).collect();
    let internal = ClusterConfig::new(settings).internal_topics;
    let internal = internal.iter().map(|topic| (topic.name, topic.partitions, topic.replication_factor));
    let topics = [(TopicName::FIRST, settings.partitions, settings.replication_factor)].into_iter().chain(internal);
    let of_topic = |(topic, partitions, replication_factor): (TopicName, u16, u8)| {
        // The event that starts a cluster has no seed, so its internal topics are placed alike in every run.
        let seed = u64::from(topic == TopicName::TRANSACTIONS);
        let shuffle = settings.shuffles_replicas.then_some(Shuffle { seed, draws_start: false });
        let placed = match place_replicas_with(&brokers, &[], replication_factor, partitions, shuffle) {
            Placement::On(placed) => placed,
            Placement::TooFewBrokers | Placement::AllFenced => Vec::new(),
        };
        (0..partitions).map(move |index| PartitionId { topic, index }).zip(placed).collect::<Vec<_>>()
    };
    topics.flat_map(of_topic).collect()
}
