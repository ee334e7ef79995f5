//! Routes admin requests, and delays each response until its change is committed (Kafka: `KafkaApis`,
//! `ControllerApis`).

mod alter_configs;
mod broker_config;
mod cluster;
mod configs;
mod group_config;
mod groups;
mod logs;
mod partitions;
mod share_groups;
mod share_sessions;
mod throttle;
mod topic_config;
mod topics;
mod transactions;

use super::connections::Channel;
use crate::client::admin::{AdminRequest, AdminResponse, AdminResult, PartitionName};
use crate::client::{Envelope, ErrorCode, NodeId, Request, Response};
use crate::command::Link;
use crate::event::ConnectionEventKind;
use crate::ids::{BrokerId, ControllerId, Offset, PartitionId, Tick, TopicName};
use crate::state::Process;
use crate::state::admin::{Awaited, DelayedRequest};
use crate::world::{Acting, OFFSETS_COMMIT_TIMEOUT_MS, REQUEST_TIMEOUT_MS, World};
use std::sync::Arc;

/// The offsets that a response waits for.
type Writes = Vec<(PartitionId, Offset)>;

fn timeout_ms(request: &AdminRequest) -> i64 {
    let requested = match request {
        AdminRequest::AlterPartitionReassignments(it) => it.timeout_ms,
        AdminRequest::CreatePartitions(it) => it.timeout_ms,
        AdminRequest::CreateTopics(it) => it.timeout_ms,
        AdminRequest::DeleteRecords(it) => it.timeout_ms,
        AdminRequest::DeleteTopics(it) => it.timeout_ms,
        AdminRequest::ElectLeaders(it) => it.timeout_ms,
        AdminRequest::ListPartitionReassignments(it) => it.timeout_ms,
        AdminRequest::UpdateFeatures(it) => it.timeout_ms,
        AdminRequest::DeleteGroups(_) | AdminRequest::OffsetDelete(_) => return OFFSETS_COMMIT_TIMEOUT_MS,
        _ => 0,
    };
    if requested > 0 { requested.into() } else { REQUEST_TIMEOUT_MS }
}

fn each<T, R>(items: &[T], handle: impl FnMut(&T) -> R) -> Vec<R> {
    items.iter().map(handle).collect()
}

impl World {
    pub(super) fn partition_name(&self, id: PartitionId) -> PartitionName {
        PartitionName::new(self.names.resolve(id.topic), id.index.into())
    }

    fn node_ids(&self, brokers: &[BrokerId]) -> Vec<NodeId> {
        each(brokers, |id| self.node_id(*id))
    }

    /// Kafka creates an internal topic on first use, so listings omit one that has never been written to.
    pub(super) fn is_listed(&self, topic: TopicName) -> bool {
        let mut replicas = self.partitions_of(topic).flat_map(|id| self.partition(id).state.replicas.values());
        !topic.is_internal() || replicas.any(|replica| replica.log.log_end() > Offset::ZERO)
    }

    /// The active controller, if this broker can reach it and it can reach a majority.
    pub(in crate::world) fn reachable_controller(&self, broker: BrokerId) -> Option<ControllerId> {
        let active = self.active_controller()?.id;
        let voters = self.controllers.keys().filter(|voter| self.can_reach(active.into(), (**voter).into()));
        (self.can_reach(broker.into(), active.into()) && 2 * voters.count() > self.controllers.len()).then_some(active)
    }

    /// `None` while the request has to keep waiting.
    fn outcome_of(&self, broker: BrokerId, awaited: &Awaited) -> Option<Result<(), ErrorCode>> {
        match awaited {
            Awaited::Controller { .. } => self.reachable_controller(broker).map(|_| Ok(())),
            Awaited::MetadataCommit { controller, epoch, end } => match self.active_controller() {
                Some(active) if active.id == *controller && active.voter.epoch == *epoch => {
                    (active.committed >= *end && self.can_reach(broker.into(), active.id.into())).then_some(Ok(()))
                }
                _ => Some(Err(ErrorCode::NotController)),
            },
            Awaited::HighWatermarks(writes) | Awaited::LowWatermarks(writes)
                if writes.iter().any(|(id, _)| self.leads(broker, *id).is_none()) =>
            {
                Some(Err(ErrorCode::NotLeaderOrFollower))
            }
            Awaited::HighWatermarks(writes) => {
                let high_watermark = |id| self.replica(broker, id).map(|replica| replica.high_watermark);
                writes.iter().all(|(id, end)| high_watermark(*id) >= Some(*end)).then_some(Ok(()))
            }
            Awaited::LowWatermarks(starts) => {
                starts.iter().all(|(id, start)| self.low_watermark(broker, *id) >= Some(*start)).then_some(Ok(()))
            }
        }
    }

    /// When a delayed request goes on, if nothing else changes.
    pub(super) fn resume_time(&self, broker: BrokerId, delayed: &DelayedRequest) -> Option<Tick> {
        let ready = match delayed.awaited {
            Awaited::Controller { since } => self.reachable_controller(broker).map(|controller| {
                let latency_ms = self.network.links.get(&Link { from: broker.into(), to: controller.into() });
                since.plus_ms(latency_ms.copied().unwrap_or(self.network.latency_ms).into())
            }),
            _ => self.outcome_of(broker, &delayed.awaited).map(|_| self.tick),
        };
        (self.process(broker.into()) == Process::Up).then(|| ready.unwrap_or(delayed.deadline).min(delayed.deadline))
    }

    /// Answers a request that only reads a broker's state.
    fn read_at_broker(&self, broker: BrokerId, request: &AdminRequest) -> Option<AdminResponse> {
        use {AdminRequest as In, AdminResponse as Out};
        Some(match request {
            In::ApiVersions(_) => Out::ApiVersions(self.feature_levels(broker)),
            In::ConsumerGroupDescribe(it) => {
                Out::ConsumerGroupDescribe(each(&it.groups, |name| self.describe_group(broker, name, false)))
            }
            In::DescribeClientQuotas(_) => Out::DescribeClientQuotas(()),
            In::DescribeCluster(_) => Out::DescribeCluster(self.describe_cluster(broker)),
            In::DescribeConfigs(it) => {
                Out::DescribeConfigs(each(&it.resources, |it| self.describe_configs(broker, it)))
            }
            In::DescribeGroups(it) => {
                Out::DescribeGroups(each(&it.groups, |name| self.describe_group(broker, name, true)))
            }
            In::DescribeLogDirs(_) => Out::DescribeLogDirs(self.describe_log_dir(broker)),
            In::DescribeProducers(it) => {
                Out::DescribeProducers(each(&it.partitions, |name| self.describe_producers(broker, name)))
            }
            In::DescribeTopicPartitions(it) => Out::DescribeTopicPartitions(self.describe_topics(broker, it)),
            In::DescribeTransactions(it) => {
                Out::DescribeTransactions(each(&it.transactional_ids, |id| self.describe_transaction(broker, id)))
            }
            In::DescribeUserScramCredentials(_) => Out::DescribeUserScramCredentials(()),
            In::ListConfigResources(_) => Out::ListConfigResources(self.list_config_resources(broker)),
            In::ListGroups(_) => Out::ListGroups(self.list_groups(broker)),
            In::ListTransactions(_) => Out::ListTransactions(self.list_transactions(broker)),
            _ => return None,
        })
    }
}

impl Acting<'_> {
    /// Returns `None` if the request is delayed.
    pub(super) fn handle_admin(
        &mut self,
        channel: Channel,
        request: &AdminRequest,
    ) -> AdminResult<Option<AdminResponse>> {
        use {AdminRequest as In, AdminResponse as Out};
        let (broker, mut writes) = (channel.broker, Writes::new());
        if let Some(response) = self.world.read_at_broker(broker, request) {
            return Ok(Some(response));
        }
        let response = match request {
            In::CreateAcls(_) | In::DeleteAcls(_) | In::DescribeAcls(_) => {
                return Err(ErrorCode::SecurityDisabled.because("No Authorizer is configured on the broker"));
            }
            In::DeleteGroups(it) => {
                Some(Out::DeleteGroups(each(&it.groups, |name| self.delete_group(channel, name, &mut writes))))
            }
            In::DeleteRecords(it) => Some(Out::DeleteRecords(each(&it.partitions, |(name, to)| {
                self.advance_log_start(broker, name, *to, &mut writes)
            }))),
            In::OffsetDelete(it) => Some(Out::OffsetDelete(self.delete_group_offsets(channel, it, &mut writes)?)),
            In::WriteTxnMarkers(it) => {
                Some(self.write_abort_marker(broker, it, &mut writes).map(Out::WriteTxnMarkers)?)
            }
            _ if self.world.controllers.is_empty() => {
                return Err(
                    ErrorCode::UnsupportedVersion.because("This cluster has no controller; give it controllers=1.")
                );
            }
            _ => None,
        };
        let awaited = match response {
            None => Awaited::Controller { since: self.world.tick },
            Some(Out::DeleteRecords(_)) => Awaited::LowWatermarks(writes),
            Some(_) => Awaited::HighWatermarks(writes),
        };
        self.delay(
            channel,
            DelayedRequest { awaited, deadline: self.world.tick.plus_ms(timeout_ms(request)), response },
        );
        Ok(None)
    }

    fn delay(&mut self, channel: Channel, delayed: DelayedRequest) {
        self.emit_on(channel, ConnectionEventKind::RequestDelayed(Arc::new(delayed)));
    }

    pub(super) fn resume_admin(&mut self, channel: Channel, envelope: &Envelope, delayed: &DelayedRequest) {
        let Request::Admin(_, request) = &*envelope.request else { return };
        let outcome =
            self.world.outcome_of(channel.broker, &delayed.awaited).filter(|_| self.world.tick < delayed.deadline);
        let is_for_coordinator = matches!(**request, AdminRequest::DeleteGroups(_) | AdminRequest::OffsetDelete(_));
        let result = match (outcome, &delayed.response) {
            (None, _) if is_for_coordinator => Err(ErrorCode::CoordinatorNotAvailable.into()),
            (None, _) => Err(ErrorCode::RequestTimedOut.into()),
            (Some(Err(_)), _) if is_for_coordinator => Err(ErrorCode::NotCoordinator.into()),
            // The broker forwards it again, so a change that did survive is then reported as a duplicate.
            (Some(Err(ErrorCode::NotController)), _) => {
                let awaited = Awaited::Controller { since: self.world.tick };
                return self.delay(channel, DelayedRequest { awaited, response: None, ..*delayed });
            }
            (Some(Err(error)), _) => Err(error.into()),
            (Some(Ok(())), Some(response)) => Ok(response.clone()),
            (Some(Ok(())), None) => match (self.handle_at_controller(channel, request), self.world.active_controller())
            {
                (Ok(response), Some(active)) => {
                    let awaited = Awaited::MetadataCommit {
                        controller: active.id,
                        epoch: active.voter.epoch,
                        end: active.log_end(),
                    };
                    return self.delay(channel, DelayedRequest { awaited, response: Some(response), ..*delayed });
                }
                (result, _) => result,
            },
        };
        self.complete_request(envelope.id, Some(Response::admin(result)));
    }

    fn handle_at_controller(&mut self, channel: Channel, request: &AdminRequest) -> AdminResult<AdminResponse> {
        use {AdminRequest as In, AdminResponse as Out};
        Ok(match request {
            In::AlterConfigs(it) => Out::AlterConfigs(each(&it.resources, |(resource, values)| {
                self.replace_configs(channel, resource, values, it.validate_only)
            })),
            In::AlterPartitionReassignments(it) => {
                Out::AlterPartitionReassignments(each(&it.partitions, |(name, target)| {
                    self.alter_reassignment(name, target.as_deref(), it.allow_replication_factor_change)
                }))
            }
            In::CreatePartitions(it) => {
                Out::CreatePartitions(each(&it.topics, |topic| self.grow_topic(topic, it.validate_only)))
            }
            In::CreateTopics(it) if it.topics.len() > topics::PARTITIONS_MAX => {
                return Err(ErrorCode::PolicyViolation.because("The request has more topics than the lab can hold."));
            }
            In::CreateTopics(it) => {
                Out::CreateTopics(each(&it.topics, |topic| self.create_topic(channel, topic, it.validate_only)))
            }
            In::DeleteTopics(it) => Out::DeleteTopics(self.remove_topics(&it.topics)),
            In::DescribeQuorum(_) => Out::DescribeQuorum(self.world.describe_quorum()?),
            In::ElectLeaders(it) => Out::ElectLeaders(self.elect_leaders(it)),
            In::IncrementalAlterConfigs(it) => Out::IncrementalAlterConfigs(each(&it.resources, |(resource, ops)| {
                self.alter_configs(channel, resource, ops, it.validate_only)
            })),
            In::ListPartitionReassignments(_) => Out::ListPartitionReassignments(self.world.list_reassignments()),
            In::UpdateFeatures(it) => self.world.check_feature_update(channel.broker, it).map(Out::UpdateFeatures)?,
            _ => return Err(ErrorCode::InvalidRequest.into()),
        })
    }
}
