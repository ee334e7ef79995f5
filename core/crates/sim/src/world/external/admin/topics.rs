//! Creating, growing, describing and deleting topics (Kafka: `ReplicationControlManager`).

use std::collections::BTreeMap;

use super::alter_configs::altered;
use super::{Channel, each};
use crate::client::admin::{
    AdminResult, ConfigOp, CreatedTopic, DescribeTopicPartitionsRequest, NewPartitions, NewTopic, TopicDeletion,
};
use crate::client::{ErrorCode, MetadataRequest, NodeId, TopicMetadata, TopicRef, Uuid};
use crate::event::{ConnectionEventKind, Refusal};
use crate::ids::{BrokerId, NameId, NameKind, PartitionId, TopicName};
use crate::rules::election::Registration;
use crate::settings::Scope;
use crate::state::admin::ConfigMap;
use crate::state::{Controller, Known, MetadataRecord, TopicId};
use crate::world::{Acting, World};

const PARTITIONS_PER_TOPIC_MAX: usize = 1_000;
pub(super) const PARTITIONS_MAX: usize = 5_000;

type Records = Vec<(PartitionId, MetadataRecord)>;

pub(super) fn validate_name(name: &str) -> AdminResult<TopicName> {
    let invalid = |why: &str| ErrorCode::InvalidTopicException.because(format!("Topic name is invalid: {why}"));
    match TopicName::handle(name) {
        Some(topic) => Ok(topic),
        None if name.is_empty() => Err(invalid("the empty string is not allowed")),
        None if name == "." || name == ".." => Err(invalid(&format!("'{name}' is not allowed"))),
        None if name.len() > 249 => {
            Err(invalid(&format!("the length of '{name}' is longer than the max allowed length 249")))
        }
        None => Err(invalid(&format!(
            "'{name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'"
        ))),
    }
}

impl World {
    pub(super) fn controller(&self) -> AdminResult<&Controller> {
        Ok(self.active_controller().ok_or(ErrorCode::NotController)?)
    }

    /// A partition that exists according to the active controller.
    pub(super) fn managed(&self, id: PartitionId) -> Option<&Known> {
        Some(self.partition(id).active_controller()?.known).filter(|known| known.partition.is_known())
    }

    pub(super) fn managed_topics(&self) -> impl Iterator<Item = (TopicName, &Known)> {
        self.partitions.keys().filter(|id| id.index == 0).filter_map(|id| Some((id.topic, self.managed(*id)?)))
    }

    pub(super) fn managed_topic(&self, name: &str) -> Option<(TopicName, &Known)> {
        let topic = TopicName::handle(name)?;
        Some((topic, self.managed(PartitionId { topic, index: 0 })?))
    }

    pub(super) fn describe_topics(
        &self,
        broker: BrokerId,
        request: &DescribeTopicPartitionsRequest,
    ) -> Vec<AdminResult<TopicMetadata>> {
        let cache = self.metadata_cache(broker);
        match &request.topics {
            Some(names) => each(names, |name| {
                validate_name(name)?;
                Ok(cache.describe(cache.topic(&TopicRef::Name(name.clone()))?)?)
            }),
            None => cache.topics().filter(|it| self.is_listed(*it)).map(|it| Ok(cache.describe(it)?)).collect(),
        }
    }

    pub(super) fn validate_replicas(&self, nodes: &[NodeId]) -> AdminResult<Vec<BrokerId>> {
        let invalid = |what: String| {
            ErrorCode::InvalidReplicaAssignment.because(format!("The manual partition assignment includes {what}."))
        };
        let mut replicas = Vec::new();
        for node in nodes {
            match self.controller()?.image.brokers.keys().find(|id| self.node_id(**id) == *node) {
                None => return Err(invalid(format!("broker {node}, but no such broker is registered"))),
                Some(id) if replicas.contains(id) => return Err(invalid(format!("the broker {node} more than once"))),
                Some(id) => replicas.push(*id),
            }
        }
        if replicas.is_empty() { Err(invalid("an empty replica list".into())) } else { Ok(replicas) }
    }

    /// Checks a topic's new size against the lab's limits.
    fn validate_count(&self, topic: TopicName, count: usize) -> AdminResult<u16> {
        let others = self.partitions.keys().filter(|id| id.topic != topic && self.managed(**id).is_some()).count();
        let fits = count <= PARTITIONS_PER_TOPIC_MAX && others + count <= PARTITIONS_MAX;
        u16::try_from(count).ok().filter(|_| fits).ok_or_else(|| {
            ErrorCode::PolicyViolation.because(format!(
                "The lab allows {PARTITIONS_PER_TOPIC_MAX} partitions in a topic, and {PARTITIONS_MAX} in all."
            ))
        })
    }

    fn assigned_records(&self, first: PartitionId, assignments: &[Vec<NodeId>], factor: usize) -> AdminResult<Records> {
        let brokers = &self.controller()?.image.brokers;
        let create = |(index, nodes): (u16, &Vec<NodeId>)| {
            let (replicas, count) = (self.validate_replicas(nodes)?, nodes.len());
            let mut isr = replicas.clone();
            isr.retain(|id| brokers.get(id).is_some_and(|broker| broker.is_active()));
            let problem = if count != factor {
                format!(
                    "The manual partition assignment includes a partition with {count} replica(s), but this is not \
                     consistent with previous partitions, which have {factor} replica(s)."
                )
            } else if isr.is_empty() {
                format!(
                    "All brokers specified in the manual partition assignment for partition {index} are fenced or in \
                     controlled shutdown."
                )
            } else {
                let created = Registration { leader: isr.first().copied(), isr, ..Registration::created(replicas) };
                return Ok((PartitionId { index, ..first }, MetadataRecord::Partition(created)));
            };
            Err(ErrorCode::InvalidReplicaAssignment.because(problem))
        };
        (first.index..).zip(assignments).map(create).collect()
    }

    fn placed_records(&self, topic: TopicName, count: u16, factor: usize) -> AdminResult<Records> {
        let capped = Some(u8::try_from(factor).unwrap_or(u8::MAX));
        self.creation_records(self.controller()?, topic, count, capped, Vec::new()).map_err(|refusal| {
            let why = match refusal {
                Refusal::TooFewBrokers(brokers) => format!(
                    "The target replication factor of {factor} cannot be reached because only {brokers} broker(s) are \
                     registered or some brokers have all their log directories cordoned."
                ),
                _ => "All brokers are currently fenced.".into(),
            };
            ErrorCode::InvalidReplicationFactor
                .because(format!("Unable to replicate the partition {factor} time(s): {why}"))
        })
    }

    /// A new topic's partitions, and its replication factor.
    fn first_records(&self, topic: TopicName, new: &NewTopic) -> AdminResult<(Records, usize)> {
        if let Some(assignments @ [first, ..]) = new.assignments.as_deref() {
            if new.num_partitions.is_some() || new.replication_factor.is_some() {
                return Err(ErrorCode::InvalidRequest.because("Give either a manual assignment or the two counts."));
            }
            self.validate_count(topic, assignments.len())?;
            return Ok((
                self.assigned_records(PartitionId { topic, index: 0 }, assignments, first.len())?,
                first.len(),
            ));
        }
        let defaults = self.topic.config.broker;
        let factor = match new.replication_factor.or(defaults.default_replication_factor.map(i16::from)) {
            None => self.controller()?.image.brokers.len(),
            Some(factor @ 1..) => factor as usize,
            Some(_) => {
                return Err(ErrorCode::InvalidReplicationFactor
                    .because("Replication factor must be larger than 0, or -1 to use the default value."));
            }
        };
        let count @ 1.. = new.num_partitions.unwrap_or(defaults.num_partitions.into()) else {
            return Err(
                ErrorCode::InvalidPartitions.because("Number of partitions was set to an invalid non-positive value.")
            );
        };
        Ok((self.placed_records(topic, self.validate_count(topic, count as usize)?, factor)?, factor))
    }
}

impl Acting<'_> {
    pub(super) fn create_topic(
        &mut self,
        channel: Channel,
        new: &NewTopic,
        validate_only: bool,
    ) -> AdminResult<CreatedTopic> {
        let (world, name) = (&*self.world, &new.name);
        if world.managed_topic(name).is_some() {
            return Err(ErrorCode::TopicAlreadyExists.because(format!("Topic '{name}' already exists.")));
        }
        let topic = validate_name(name)?;
        if topic.is_internal() || name == "__cluster_metadata" {
            return Err(ErrorCode::InvalidRequest.because(format!("Creation of internal topic {name} is prohibited.")));
        }
        let collides = |other: &String| other.replace('.', "_") == name.replace('.', "_");
        if let Some(other) = world.managed_topics().map(|(other, _)| world.names.resolve(other)).find(collides) {
            return Err(ErrorCode::InvalidTopicException
                .because(format!("Topic '{name}' collides with existing topic: {other}")));
        }
        let ops = each(&new.configs, |(name, value)| (name.clone(), ConfigOp::Set(value.clone())));
        let overrides = altered(Scope::Topic, ConfigMap::new(), &ops)?;
        let mut configs = world.dynamic_configs().into_owned();
        let config = configs.inherited().with(&overrides).validated()?;
        let tiering = world.tier_settings(topic, &overrides, config.log)?;
        let (partitions, factor) = world.first_records(topic, new)?;
        let (controller, first) = (world.controller()?.id, PartitionId { topic, index: 0 });
        let topic_id = world.partition(first).active_controller().map_or(TopicId::FIRST, |it| it.known.topic_id);
        let created = CreatedTopic {
            id: world.topic_uuid(topic, topic_id),
            num_partitions: partitions.len() as i32,
            replication_factor: factor as i16,
            // The controller repeats the values as they were spelled.
            configs: configs.describe_topic(None, &new.configs.iter().cloned().collect()),
        };
        if validate_only {
            return Ok(created);
        }
        if world.names.resolve(topic) != *name {
            let id = NameId { kind: NameKind::Topic, index: 0 };
            self.emit_on(channel, ConnectionEventKind::NameBound { id, name: name.clone() });
        }
        let mut records = vec![MetadataRecord::Config(config.replication), MetadataRecord::LogConfig(config.log)];
        records.extend(
            overrides.get("max.message.bytes").map(|_| MetadataRecord::MaxMessageBytes(config.max_message_bytes)),
        );
        configs.set_topic(topic, topic_id, overrides);
        self.store_configs(channel, configs);
        self.write_records(controller, records.into_iter().map(|record| (first, record)).chain(partitions).collect());
        self.configure_tiering(topic, tiering);
        Ok(created)
    }

    /// As in Kafka, the response doesn't wait: the client finds the topic when it asks again.
    pub(in crate::world::external) fn auto_create_topics(&mut self, channel: Channel, request: &MetadataRequest) {
        if !request.allow_auto_topic_creation || !self.world.can_auto_create_topics(channel.broker) {
            return;
        }
        for topic in request.topics.iter().flatten() {
            if let TopicRef::Name(name) = topic
                && let Err(error) =
                    self.create_topic(channel, &NewTopic { name: name.clone(), ..NewTopic::default() }, false)
                && let Some(reason) = error.message.filter(|_| error.error == ErrorCode::PolicyViolation)
            {
                self.emit_on(channel, ConnectionEventKind::AutoCreationRefused(reason));
            }
        }
    }

    pub(super) fn grow_topic(&mut self, new: &NewPartitions, validate_only: bool) -> AdminResult<()> {
        let (world, name, total) = (&*self.world, &new.topic, new.total_count);
        let (topic, known) = world.managed_topic(name).ok_or(ErrorCode::UnknownTopicOrPartition)?;
        if topic.is_internal() {
            return Err(ErrorCode::PolicyViolation.because("The lab can't add partitions to an internal topic."));
        }
        let current = world.partitions_of(topic).filter(|id| world.managed(*id).is_some()).count() as u16;
        if total <= current.into() {
            return Err(ErrorCode::InvalidPartitions.because(if total == i32::from(current) {
                format!("Topic already has {current} partition(s).")
            } else {
                format!("The topic {name} currently has {current} partition(s); {total} would not be an increase.")
            }));
        }
        let (count, factor) = (world.validate_count(topic, total as usize)?, known.partition.replicas.len());
        let added = usize::from(count - current);
        let records = match &new.assignments {
            None => world.placed_records(topic, count, factor)?,
            Some(given) if given.len() == added => {
                world.assigned_records(PartitionId { topic, index: current }, given, factor)?
            }
            Some(given) => {
                return Err(ErrorCode::InvalidReplicaAssignment.because(format!(
                    "Attempted to add {added} additional partition(s), but only {} assignment(s) were specified.",
                    given.len()
                )));
            }
        };
        if !validate_only {
            self.write_records(self.world.controller()?.id, records);
        }
        Ok(())
    }

    /// A topic that is asked for twice stays, even if once by name and once by id (Kafka: `ControllerApis`).
    pub(super) fn remove_topics(&mut self, requested: &[TopicRef]) -> Vec<TopicDeletion> {
        let mut counts = BTreeMap::<&TopicRef, usize>::new();
        for wanted in requested {
            *counts.entry(wanted).or_default() += 1;
        }
        let count = |wanted: &TopicRef| counts.get(wanted).copied().unwrap_or(0);
        each(requested, |wanted| {
            let (topic, id) = match self.world.find_topic(wanted) {
                _ if count(wanted) > 1 => {
                    let error = ErrorCode::InvalidRequest.because("The request has this topic more than once.");
                    return TopicDeletion { topic: None, result: Err(error) };
                }
                Ok(found) => found,
                Err(error) => return TopicDeletion { topic: None, result: Err(error.into()) },
            };
            let name = self.world.names.resolve(topic);
            let result = if count(&TopicRef::Name(name.clone())) == 1 && count(&TopicRef::Id(id)) > 0 {
                Err(ErrorCode::InvalidRequest.because("The request has this topic both by name and by id."))
            } else {
                let deleted = self.delete_topic(topic);
                deleted.map_err(|_| ErrorCode::PolicyViolation.because("The lab can't delete an internal topic."))
            };
            TopicDeletion { topic: Some((name, id)), result }
        })
    }
}

impl World {
    fn find_topic(&self, wanted: &TopicRef) -> Result<(TopicName, Uuid), ErrorCode> {
        let with_id = |(topic, known): (TopicName, &Known)| (topic, self.topic_uuid(topic, known.topic_id));
        match wanted {
            TopicRef::Name(name) => self.managed_topic(name).map(with_id).ok_or(ErrorCode::UnknownTopicOrPartition),
            TopicRef::Id(id) => {
                self.managed_topics().map(with_id).find(|(_, other)| other == id).ok_or(ErrorCode::UnknownTopicId)
            }
        }
    }
}
