//! The state of one partition, across all brokers, controllers and clients.

use super::broker::Replica;
use super::consumer::Place;
use super::ledger::Ledger;
use super::metadata::{MetadataRecord, TopicId, Written};
use crate::command::{LogSettings, TopicSettings};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupId, LeaderEpoch, MessageId, Offset, PartitionId, Tick};
use crate::rules::election::Registration;
use litemap::LiteMap;
use std::hash::{Hash, Hasher};

/// What everybody has of one partition.
#[derive(Clone, Debug, Default)]
pub struct PartitionState {
    pub replicas: LiteMap<BrokerId, Replica>,
    /// As each broker and each controller has it in its image.
    pub known: LiteMap<Endpoint, Known>,
    pub places: LiteMap<ConsumerIndex, Place>,
    pub committed: LiteMap<GroupId, Offset>,
    pub committed_at: LiteMap<GroupId, Tick>,
    /// Without `__consumer_offsets`: each group's last committed offset and leader epoch.
    pub(crate) committed_epochs: LiteMap<GroupId, (Offset, Option<LeaderEpoch>)>,
    pub deleted_below: Offset,
    pub ledger: Ledger,
    /// Its log has gaps where an idle group's commits were skipped.
    pub(crate) has_skipped_commits: bool,
    /// The topic's id according to the committed metadata. While it is deleted, the id of its successor.
    pub(crate) topic_id: TopicId,
    /// A deleted partition stays in the world, because brokers and clients only learn of the deletion later.
    pub(crate) is_deleted: bool,
    /// The partition epoch for which the story has said that a coordinator can't write here.
    pub(crate) reported_below_min_isr: Option<i32>,
    /// The topic id in each client's metadata. A client without an entry has the current one.
    pub(crate) client_topic_ids: LiteMap<Endpoint, TopicId>,
    pub(crate) sessions: super::fetch_session::SessionMembership,
}

/// A partition in somebody's image of the metadata.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Known {
    pub partition: Registration,
    pub topic: TopicSettings,
    pub log: Option<LogSettings>,
    pub(crate) max_message_bytes: Option<u32>,
    pub(crate) topic_id: TopicId,
}

impl Known {
    /// Before any record about the partition has been replayed.
    pub(crate) fn nothing() -> Self {
        Known {
            partition: Registration::unknown(),
            topic: TopicSettings::default(),
            log: None,
            max_message_bytes: None,
            topic_id: TopicId::FIRST,
        }
    }

    /// What a metadata log says about a partition.
    pub(crate) fn of<'a>(log: impl IntoIterator<Item = &'a Written>, partition: PartitionId) -> Self {
        let mut known = Known::nothing();
        log.into_iter().filter(|written| written.concerns(partition)).for_each(|written| known.replay(&written.record));
        known
    }

    /// Replays a record about this partition or its topic.
    pub(crate) fn replay(&mut self, record: &MetadataRecord) {
        match record {
            MetadataRecord::Partition(partition) | MetadataRecord::PartitionChange { partition, .. } => {
                self.partition = partition.clone();
            }
            MetadataRecord::Config(topic) => self.topic = *topic,
            MetadataRecord::LogConfig(log) => self.log = Some(*log),
            MetadataRecord::InternalTopicConfig { topic, log } => (self.topic, self.log) = (*topic, Some(*log)),
            MetadataRecord::MaxMessageBytes(bytes) => self.max_message_bytes = Some(*bytes),
            MetadataRecord::RemoveTopic { next_id, .. } => *self = Known { topic_id: *next_id, ..Known::nothing() },
            MetadataRecord::LeaderChange { .. }
            | MetadataRecord::UnregisterBroker { .. }
            | MetadataRecord::RegisterBroker { .. }
            | MetadataRecord::BrokerRegistrationChange { .. } => {}
        }
    }

    /// `min.insync.replicas`, capped at the number of replicas.
    #[must_use]
    pub fn min_in_sync(&self) -> usize {
        self.partition.min_in_sync(self.topic.min_in_sync)
    }
}

impl PartialEq for PartitionState {
    fn eq(&self, other: &Self) -> bool {
        self.without_sessions() == other.without_sessions()
    }
}

impl Eq for PartitionState {}

impl Hash for PartitionState {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.without_sessions().hash(state);
    }
}

impl PartitionState {
    /// Every field except `sessions`. The pattern is exhaustive, so a new field can't be forgotten.
    fn without_sessions(&self) -> impl Eq + Hash {
        let PartitionState {
            sessions: _,
            replicas,
            known,
            places,
            committed,
            committed_at,
            committed_epochs,
            deleted_below,
            ledger,
            has_skipped_commits,
            topic_id,
            is_deleted,
            reported_below_min_isr,
            client_topic_ids,
        } = self;
        (
            (replicas, known, places, committed, committed_at, committed_epochs, deleted_below, ledger),
            (has_skipped_commits, topic_id, is_deleted, reported_below_min_isr, client_topic_ids),
        )
    }

    /// Whether the sender of this request waits for its answer here.
    #[must_use]
    pub fn awaits(&self, request: MessageId) -> bool {
        match request.from {
            Endpoint::Broker(id) => self.replicas.get(&id).is_some_and(|replica| replica.awaits(request)),
            Endpoint::Producer(_) | Endpoint::Consumer(_) | Endpoint::Controller(_) => false,
        }
    }

    /// The requests of brokers that are about it and wait for an answer.
    pub fn asked(&self) -> impl Iterator<Item = MessageId> {
        self.replicas.values().flat_map(|replica| replica.asked().map(|asked| asked.request))
    }
}
