//! Finds the right broker for an admin request, and retries until a deadline (Kafka: `KafkaAdminClient`).

use super::config::{Config, Properties};
use super::{Client, is_retriable, leader_of};
use crate::failure::{Exception, Outcome};
use crate::host::join_all;
use crate::process::Process;
use kafka_lab_model::ids::Offset;
use kafka_lab_model::settings::Scope;
use kafka_lab_sim::client::admin::*;
use kafka_lab_sim::client::*;
use std::collections::{BTreeMap, BTreeSet};

pub(crate) const LATEST: i64 = -1;
pub(crate) const EARLIEST: i64 = -2;

#[derive(Clone, Copy)]
pub(crate) enum Route<'a> {
    Any,
    Node(NodeId),
    Leader(&'a PartitionName),
    Group(&'a str),
    Transaction(&'a str),
}

pub(crate) struct Admin<'a> {
    pub client: Client<'a>,
}

/// The result for a request with one item.
pub(crate) fn only<T>(mut results: Vec<AdminResult<T>>) -> AdminResult<T> {
    results.pop().unwrap_or(Err(ErrorCode::UnknownServerError.into()))
}

pub(crate) fn partitions_of(topic: &TopicMetadata) -> impl Iterator<Item = (PartitionName, &PartitionMetadata)> {
    (0..).map(|index| PartitionName::new(&topic.name, index)).zip(&topic.partitions)
}

pub(crate) fn non_member(group: &str) -> MemberIdentity {
    MemberIdentity {
        group_id: group.to_owned(),
        member_id: String::new(),
        group_instance_id: None,
        generation_or_epoch: -1,
    }
}

pub(super) fn committed_offsets(response: Response) -> BTreeMap<PartitionName, OffsetAndMetadata> {
    let Response::OffsetFetch(groups) = response else { return BTreeMap::new() };
    let named = groups.into_iter().flatten().flatten().filter_map(|(it, offset)| match it.topic {
        TopicRef::Name(topic) => Some((PartitionName::new(topic, it.partition), offset.ok()??)),
        TopicRef::Id(_) => None,
    });
    named.collect()
}

pub(super) fn list_offsets_request(
    partitions: &[&PartitionName],
    timestamp_ms: i64,
    isolation_level: IsolationLevel,
) -> ListOffsetsRequest {
    let query = ListOffsetsPartition { current_leader_epoch: None, timestamp_ms };
    ListOffsetsRequest { isolation_level, partitions: partitions.iter().map(|name| ((*name).into(), query)).collect() }
}

fn timed_out(api_key: ApiKey, was_sent: bool) -> AdminError {
    let mut call = format!("{api_key:?}").replace("TopicPartitions", "Topics");
    call[..1].make_ascii_lowercase();
    let message = if was_sent {
        format!("Call(callName={call}) timed out")
    } else {
        format!("Timed out waiting for a node assignment. Call: {call}")
    };
    AdminError { error: ErrorCode::RequestTimedOut, message: Some(message) }
}

impl<'a> Admin<'a> {
    pub(crate) fn new(process: &'a Process, mut properties: Properties, bootstrap: &str) -> Outcome<Self> {
        properties.entry("client.id".into()).or_insert("adminclient-1".into());
        // These few settings have the same types and defaults as a consumer's.
        let config = Config::new(process, "AdminClient", Scope::Consumer, &["default.api.timeout.ms"], &properties)?;
        Ok(Admin { client: Client::new(process, config, bootstrap)? })
    }

    pub(crate) fn timeout_ms(&self) -> i32 {
        self.client.config.int("request.timeout.ms")
    }

    async fn within_deadline<T>(&self, work: impl Future<Output = T>) -> Option<T> {
        let Client { host, config, .. } = &self.client;
        host.before(host.after(config.number("default.api.timeout.ms")), work).await
    }

    async fn locate(&self, route: Route<'_>) -> Option<NodeId> {
        match route {
            Route::Any => self.client.any_node(),
            Route::Node(node) => Some(node),
            Route::Leader(name) => {
                leader_of(&self.client.metadata(Some(&[&name.topic]), false).await?.pop()?.ok()?, name.partition)
            }
            Route::Group(key) => self.client.find_coordinator(CoordinatorType::Group, key).await,
            Route::Transaction(key) => self.client.find_coordinator(CoordinatorType::Transaction, key).await,
        }
    }

    /// Returns the first response that isn't worth a retry, and the broker that sent it.
    pub(crate) async fn send(&self, route: Route<'_>, request: impl Into<Request>) -> AdminResult<(NodeId, Response)> {
        let (request, mut was_sent, mut failed_attempts) = (request.into(), false, 0);
        let attempts = async {
            loop {
                let node = self.locate(route).await;
                let response = self.client.call(node, request.clone()).await;
                let error = response.first_error().map(|it| it.error);
                was_sent = error != Some(ErrorCode::NetworkException);
                let is_wrong_broker = matches!((route, error), (Route::Node(_), Some(ErrorCode::NotLeaderOrFollower)));
                if let Some(node) = node.filter(|_| is_wrong_broker || !error.is_some_and(is_retriable)) {
                    return (node, response);
                }
                self.client.back_off(failed_attempts).await;
                failed_attempts += 1;
            }
        };
        self.within_deadline(attempts)
            .await
            .ok_or_else(|| timed_out(request.api_key(), was_sent || failed_attempts == 0))
    }

    /// Like [`Admin::send`], but fails if any item does.
    pub(crate) async fn succeed(&self, route: Route<'_>, request: impl Into<Request>) -> AdminResult<Response> {
        let (_, response) = self.send(route, request).await?;
        response.first_error().map_or(Ok(response), |error| Err(error.into()))
    }

    pub(crate) async fn call<R: AdminApi>(&self, route: Route<'_>, request: R) -> AdminResult<R::Response> {
        R::read(&self.send(route, request).await?.1)
    }

    pub(crate) async fn call_all<R: AdminApi>(&self, request: R) -> AdminResult<Vec<(NodeId, R::Response)>> {
        let call = async |node| Ok((node, self.call(Route::Node(node), request.clone()).await?));
        join_all(self.brokers().await?.into_iter().map(&call)).await.into_iter().collect()
    }

    pub(crate) async fn brokers(&self) -> AdminResult<BTreeSet<NodeId>> {
        Ok(self.call(Route::Any, DescribeClusterRequest).await?.brokers.into_iter().map(|(node, _)| node).collect())
    }

    /// In order of name.
    pub(crate) async fn topics(&self) -> AdminResult<Vec<TopicMetadata>> {
        let topics = self.call(Route::Any, DescribeTopicPartitionsRequest { topics: None }).await?;
        let mut topics: Vec<_> = topics.into_iter().flatten().collect();
        topics.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(topics)
    }

    pub(crate) async fn partitions(&self) -> AdminResult<BTreeMap<PartitionName, PartitionMetadata>> {
        Ok(self.topics().await?.iter().flat_map(partitions_of).map(|(name, it)| (name, it.clone())).collect())
    }

    pub(crate) async fn reassignments(&self) -> AdminResult<BTreeMap<PartitionName, Reassignment>> {
        let request = ListPartitionReassignmentsRequest { timeout_ms: self.timeout_ms() };
        Ok(self.call(Route::Any, request).await?.into_iter().collect())
    }

    fn route_for(resource: &ConfigResource) -> Route<'static> {
        if let ConfigResource::Broker(node) = resource { Route::Node(*node) } else { Route::Any }
    }

    pub(crate) async fn describe_config(&self, resource: &ConfigResource) -> AdminResult<Vec<ConfigEntry>> {
        only(self.call(Self::route_for(resource), DescribeConfigsRequest { resources: vec![resource.clone()] }).await?)
    }

    pub(crate) async fn alter_config(&self, resource: ConfigResource, ops: Vec<(String, ConfigOp)>) -> AdminResult<()> {
        let route = Self::route_for(&resource);
        let request = IncrementalAlterConfigsRequest { resources: vec![(resource, ops)], validate_only: false };
        only(self.call(route, request).await?)
    }

    /// Of every type, in order of name.
    pub(crate) async fn groups(&self) -> AdminResult<Vec<GroupListing>> {
        let groups = self.call_all(ListGroupsRequest).await?.into_iter().flat_map(|(_, groups)| groups);
        Ok(BTreeMap::from_iter(groups.map(|group| (group.group_id.clone(), group))).into_values().collect())
    }

    pub(crate) async fn group_offsets(&self, group: &str) -> AdminResult<BTreeMap<PartitionName, OffsetAndMetadata>> {
        let request = OffsetFetchRequest { groups: vec![(non_member(group), None)], require_stable: false };
        self.succeed(Route::Group(group), request).await.map(committed_offsets)
    }

    /// Sends one request to each leader, and repeats it for the partitions that fail with a retriable error.
    pub(crate) async fn call_leaders<T, R: Into<Request>>(
        &self,
        partitions: impl IntoIterator<Item = PartitionName>,
        build: impl Fn(&[&PartitionName]) -> R,
        read: impl Fn(&Response) -> AdminResult<Vec<AdminResult<T>>>,
    ) -> BTreeMap<PartitionName, AdminResult<T>> {
        let (mut pending, mut results) = (BTreeSet::from_iter(partitions), BTreeMap::new());
        let attempts = async {
            for failed_attempts in 0.. {
                let names = Vec::from_iter(BTreeSet::from_iter(pending.iter().map(|it| it.topic.as_str())));
                let topics = self.client.metadata(Some(&names), false).await.unwrap_or_default();
                let mut by_leader = BTreeMap::<_, Vec<_>>::new();
                for (name, partition) in topics.iter().flatten().flat_map(partitions_of) {
                    if let (Some(name), Ok(leader)) = (pending.get(&name), partition.leader) {
                        by_leader.entry(leader).or_default().push(name);
                    }
                }
                let responses =
                    join_all(by_leader.iter().map(|(node, names)| self.client.call(Some(*node), build(names)))).await;
                for (names, response) in by_leader.into_values().zip(responses) {
                    let items = names.into_iter().cloned().zip(read(&response).unwrap_or_default());
                    results
                        .extend(items.filter(|(_, result)| !result.as_ref().is_err_and(|it| is_retriable(it.error))));
                }
                pending.retain(|name| !results.contains_key(name));
                if pending.is_empty() {
                    return;
                }
                self.client.back_off(failed_attempts).await;
            }
        };
        self.within_deadline(attempts).await;
        results.extend(pending.into_iter().map(|name| (name, Err(timed_out(build(&[]).into().api_key(), false)))));
        results
    }

    /// `None` where no record is that recent.
    pub(crate) async fn list_offsets(
        &self,
        partitions: impl IntoIterator<Item = PartitionName>,
        timestamp_ms: i64,
    ) -> BTreeMap<PartitionName, AdminResult<Option<Offset>>> {
        let read = |response: &Response| match response {
            Response::ListOffsets(results) => {
                Ok(results.iter().map(|found| Ok((*found)?.map(|it| it.offset))).collect())
            }
            _ => Err(ErrorCode::UnknownServerError.into()),
        };
        self.call_leaders(
            partitions,
            |names| list_offsets_request(names, timestamp_ms, IsolationLevel::ReadUncommitted),
            read,
        )
        .await
    }

    /// Like [`Admin::list_offsets`], but fails if any partition does.
    pub(crate) async fn offsets_at(
        &self,
        partitions: &[PartitionName],
        timestamp_ms: i64,
    ) -> Result<BTreeMap<PartitionName, i64>, Exception> {
        let mut offsets = BTreeMap::new();
        for (name, result) in self.list_offsets(partitions.iter().cloned(), timestamp_ms).await {
            offsets.extend(result?.map(|offset| (name, offset.0)));
        }
        Ok(offsets)
    }
}
