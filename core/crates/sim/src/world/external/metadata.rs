//! What a broker's own metadata says about topics and coordinators (Kafka: `KRaftMetadataCache`).

use crate::client::admin::ClusterDescription;
use crate::client::{
    ApiResult, ClusterMetadata, CoordinatorType, ErrorCode, FindCoordinatorRequest, MetadataRequest, NodeId,
    PartitionMetadata, Response, TopicMetadata, TopicPartition, TopicRef, Uuid,
};
use crate::ids::{BrokerId, PartitionId, TopicName};
use crate::rules::election::Registration;
use crate::state::Known;
use crate::state::RegisteredBroker;
use crate::world::World;

pub(super) struct MetadataCache<'a> {
    world: &'a World,
    broker: BrokerId,
}

impl World {
    pub(super) fn metadata_cache(&self, broker: BrokerId) -> MetadataCache<'_> {
        MetadataCache { world: self, broker }
    }
}

impl<'a> MetadataCache<'a> {
    fn known(&self, partition: PartitionId) -> Option<&'a Known> {
        self.world.partition(partition).state.known.get(&self.broker.into()).filter(|it| it.partition.is_known())
    }

    pub(super) fn topics(&self) -> impl Iterator<Item = TopicName> {
        self.world.partitions.keys().filter(|id| id.index == 0 && self.known(**id).is_some()).map(|id| id.topic)
    }

    pub(super) fn topic_id(&self, topic: TopicName) -> Option<Uuid> {
        Some(self.world.topic_uuid(topic, self.known(PartitionId { topic, index: 0 })?.topic_id))
    }

    pub(super) fn topic(&self, topic: &TopicRef) -> ApiResult<TopicName> {
        match topic {
            TopicRef::Id(id) => {
                self.topics().find(|topic| self.topic_id(*topic) == Some(*id)).ok_or(ErrorCode::UnknownTopicId.into())
            }
            TopicRef::Name(name) => {
                let topic = TopicName::handle(name).filter(|topic| self.world.names.resolve(topic) == *name);
                topic.ok_or(ErrorCode::UnknownTopicOrPartition.into())
            }
        }
    }

    pub(super) fn partition(&self, name: &TopicPartition) -> ApiResult<(PartitionId, &'a Known)> {
        let topic = self.topic(&name.topic)?;
        let id = u16::try_from(name.partition).ok().map(|index| PartitionId { topic, index });
        id.and_then(|id| Some((id, self.known(id)?))).ok_or(ErrorCode::UnknownTopicOrPartition.into())
    }

    fn alive_brokers(&self) -> impl Iterator<Item = (&BrokerId, &RegisteredBroker)> {
        self.world.brokers.get(&self.broker).into_iter().flat_map(|it| &it.image.brokers).filter(|(_, it)| !it.fenced)
    }

    pub(super) fn is_alive(&self, broker: BrokerId) -> bool {
        self.alive_brokers().any(|(id, _)| *id == broker)
    }

    fn leader(&self, known: &Known) -> Option<NodeId> {
        known.partition.leader.filter(|id| self.is_alive(*id)).map(|id| self.world.node_id(id))
    }

    pub(super) fn metadata(&self, request: &MetadataRequest) -> Response {
        let describe = |topic: &TopicRef| match topic {
            TopicRef::Name(name) if TopicName::handle(name).is_none() => Err(ErrorCode::InvalidTopicException.into()),
            _ => self.describe(self.topic(topic)?),
        };
        let topics = match &request.topics {
            Some(topics) => topics.iter().map(describe).collect(),
            None => self.topics().filter(|it| self.world.is_listed(*it)).map(|topic| self.describe(topic)).collect(),
        };
        let ClusterDescription { cluster_id, controller_id, brokers, .. } = self.world.describe_cluster(self.broker);
        Response::Metadata(Ok(ClusterMetadata { cluster_id, controller_id, brokers, topics }))
    }

    pub(super) fn describe(&self, topic: TopicName) -> ApiResult<TopicMetadata> {
        let node_id = |id: &BrokerId| self.world.node_id(*id);
        let partitions = self.world.partitions_of(topic).map_while(|id| self.known(id)).map(|known| {
            let Registration { replicas, isr, elr, last_known_elr, leader_epoch, .. } = &known.partition;
            PartitionMetadata {
                leader: self.leader(known).ok_or(ErrorCode::LeaderNotAvailable.into()),
                leader_epoch: *leader_epoch,
                replicas: replicas.iter().map(node_id).collect(),
                isr: isr.iter().map(node_id).collect(),
                elr: elr.iter().map(node_id).collect(),
                last_known_elr: last_known_elr.iter().map(node_id).collect(),
                offline_replicas: replicas.iter().filter(|id| !self.is_alive(**id)).map(node_id).collect(),
            }
        });
        Ok(TopicMetadata {
            name: self.world.names.resolve(topic),
            id: self.topic_id(topic).ok_or(ErrorCode::UnknownTopicOrPartition)?,
            is_internal: topic.is_internal(),
            partitions: partitions.collect(),
        })
    }

    pub(super) fn coordinator(&self, key_type: CoordinatorType, key: &str) -> Option<NodeId> {
        let topic = match key_type {
            CoordinatorType::Group => TopicName::OFFSETS,
            CoordinatorType::Transaction => TopicName::TRANSACTIONS,
        };
        self.leader(self.known(self.world.partition_for(topic, || key.to_owned())?)?)
    }

    pub(super) fn find_coordinator(&self, request: &FindCoordinatorRequest) -> Response {
        let find =
            |key: &String| self.coordinator(request.key_type, key).ok_or(ErrorCode::CoordinatorNotAvailable.into());
        Response::FindCoordinator(request.keys.iter().map(find).collect())
    }
}
