//! A consumer's side of both group protocols, and its offset commits.

use super::CLOSE_TIMEOUT_MS;
use super::admin::{committed_offsets, partitions_of};
use super::assignment::{Subscription, assign, decode_assignment};
use super::consumer::{Consumer, Position};
use crate::failure::Exception;
use crate::host::race;
use kafka_lab_model::assignors::Assignor;
use kafka_lab_sim::client::admin::PartitionName;
use kafka_lab_sim::client::*;
use std::convert::Infallible;

impl Consumer<'_> {
    fn identity(&self) -> MemberIdentity {
        self.member.borrow().clone()
    }

    fn owned(&self) -> Vec<PartitionName> {
        self.positions.borrow().keys().cloned().collect()
    }

    fn topic_names(&self) -> Vec<String> {
        self.topics.borrow().iter().map(|topic| topic.name.clone()).collect()
    }

    /// Keeps the consumer in its group, and its assignment up to date.
    pub(super) async fn stay_in_group(&self) -> Result<Infallible, Exception> {
        let auto_commit = async {
            loop {
                self.client.host.sleep(self.client.config.number("auto.commit.interval.ms").max(1)).await;
                self.commit(self.offsets()).await;
            }
        };
        let membership = async {
            loop {
                let result = if self.is_classic() {
                    self.classic_generation().await
                } else {
                    self.heartbeat_until_fenced().await
                };
                let Err(error) = result else { continue };
                match error.error {
                    ErrorCode::MemberIdRequired | ErrorCode::RebalanceInProgress => {}
                    ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration | ErrorCode::FencedMemberEpoch => {
                        self.lose_partitions(error.error)
                    }
                    ErrorCode::GroupIdNotFound if self.identity().generation_or_epoch > 0 => {
                        self.lose_partitions(error.error)
                    }
                    _ => return Err(self.fail(error)),
                }
                self.client.host.sleep(1).await;
            }
        };
        race(membership, auto_commit).await
    }

    fn fail(&self, error: ApiError) -> Exception {
        let MemberIdentity { group_id, member_id, generation_or_epoch: epoch, .. } = self.identity();
        match (error.error, self.is_classic()) {
            (
                ErrorCode::InconsistentGroupProtocol | ErrorCode::InvalidSessionTimeout | ErrorCode::InvalidGroupId,
                true,
            ) => {
                let message = format!("JoinGroup failed due to fatal error: {}", Exception::of(error.error).message);
                self.client.log("ERROR", "clients.consumer.internals.ConsumerCoordinator", &message);
                Exception::of(error)
            }
            // The engine's message can't name the group.
            (ErrorCode::GroupIdNotFound, false) => {
                let error = error.error.because(format!("Group {group_id} is not a consumer group."));
                self.client.fail_heartbeat("Consumer", &member_id, epoch, error)
            }
            _ => Exception::of(error),
        }
    }

    fn lose_partitions(&self, error: ErrorCode) {
        self.positions.take();
        let mut member = self.member.borrow_mut();
        member.generation_or_epoch = -1;
        if error == ErrorCode::UnknownMemberId {
            member.member_id.clear();
        }
    }

    /// Stops reading all other partitions, and commits. Returns whether there were any.
    async fn revoke_all_but(&self, kept: &[PartitionName]) -> bool {
        let (offsets, count) = (self.offsets(), self.owned().len());
        self.positions.borrow_mut().retain(|name, _| kept.contains(name));
        let has_revoked = self.owned().len() < count;
        if has_revoked {
            self.commit(offsets).await;
        }
        has_revoked
    }

    async fn acquire(&self, assigned: Vec<PartitionName>) -> ApiResult<()> {
        let groups = vec![(self.identity(), Some(assigned.iter().map(Into::into).collect()))];
        let response = self.client.call_coordinator(OffsetFetchRequest { groups, require_stable: true }).await;
        response.first_error().map_or(Ok(()), Err)?;
        let committed = committed_offsets(response);
        for name in assigned {
            let position =
                committed.get(&name).map_or(Position::UNKNOWN, |it| Position::at(it.offset, it.leader_epoch));
            self.positions.borrow_mut().entry(name).or_insert(position);
        }
        Ok(())
    }

    /// Joins, syncs, and sends heartbeats until it has to join again.
    async fn classic_generation(&self) -> ApiResult<()> {
        let config = &self.client.config;
        if self.assignors != [Assignor::CooperativeSticky] {
            self.revoke_all_but(&[]).await;
        }
        let sizes = || Vec::from_iter(self.topics.borrow().iter().map(|it| (it.id, it.partitions.len())));
        let (joined_with, member) = (sizes(), self.identity());
        let subscription = Subscription {
            topics: self.topic_names(),
            owned: self.owned(),
            generation: member.generation_or_epoch,
            rack: config.rack(),
        };
        let join = JoinGroupRequest {
            member,
            session_timeout_ms: config.int("session.timeout.ms"),
            rebalance_timeout_ms: config.int("max.poll.interval.ms"),
            protocol_type: "consumer".into(),
            protocols: self.assignors.iter().map(|it| (it.name().to_owned(), subscription.encode())).collect(),
        };
        let Response::JoinGroup { member_id, result } = self.client.call_coordinator(join).await else {
            return Err(ErrorCode::UnknownServerError.into());
        };
        if !member_id.is_empty() {
            self.member.borrow_mut().member_id = member_id;
        }
        let generation = result?;
        self.member.borrow_mut().generation_or_epoch = generation.generation_id;
        let assignments = assign(&self.client, &generation).await.ok_or(ErrorCode::RebalanceInProgress)?;
        let sync = SyncGroupRequest {
            member: self.identity(),
            protocol_type: Some("consumer".into()),
            protocol_name: Some(generation.protocol_name),
            assignments,
        };
        let Response::SyncGroup(result) = self.client.call_coordinator(sync).await else {
            return Err(ErrorCode::UnknownServerError.into());
        };
        let assigned = decode_assignment(&result?.assignment);
        let has_revoked = self.revoke_all_but(&assigned).await;
        self.acquire(assigned).await?;
        while !has_revoked && sizes() == joined_with {
            self.client.host.sleep(config.number("heartbeat.interval.ms").max(1)).await;
            self.client
                .call_coordinator(HeartbeatRequest { member: self.identity() })
                .await
                .first_error()
                .map_or(Ok(()), Err)?;
        }
        Ok(())
    }

    fn heartbeat(&self, member: MemberIdentity) -> ConsumerGroupHeartbeatRequest {
        ConsumerGroupHeartbeatRequest {
            member,
            rebalance_timeout_ms: Some(self.client.config.int("max.poll.interval.ms")),
            subscribed_topic_names: Some(self.topic_names()),
            subscribed_topic_regex: None,
            server_assignor: self.client.config.optional("group.remote.assignor"),
            owned_partitions: Some(self.owned().iter().map(Into::into).collect()),
        }
    }

    async fn heartbeat_until_fenced(&self) -> ApiResult<()> {
        self.member.borrow_mut().generation_or_epoch = 0;
        if self.identity().member_id.is_empty() {
            self.member.borrow_mut().member_id = self.client.new_member_id();
        }
        let mut target = Vec::new();
        loop {
            let Response::ConsumerGroupHeartbeat(result) =
                self.client.call_coordinator(self.heartbeat(self.identity())).await
            else {
                return Err(ErrorCode::UnknownServerError.into());
            };
            let update = result?;
            self.member.borrow_mut().generation_or_epoch = update.member_epoch;
            target = update.assignment.unwrap_or(target);
            if self.resolve(&target).len() < target.len() {
                self.refresh_metadata().await;
            }
            let assigned = self.resolve(&target);
            if assigned == self.owned() {
                self.client.host.sleep(update.heartbeat_interval_ms.into()).await;
            } else {
                self.revoke_all_but(&assigned).await;
                self.acquire(assigned).await?;
            }
        }
    }

    /// The names of the partitions whose topic ids are known, in order.
    fn resolve(&self, by_id: &[TopicPartition]) -> Vec<PartitionName> {
        let mut names = Vec::new();
        for topic in self.topics.borrow().iter() {
            let is_listed = |name: &PartitionName| {
                by_id.contains(&TopicPartition { topic: TopicRef::Id(topic.id), partition: name.partition })
            };
            names.extend(partitions_of(topic).map(|(name, _)| name).filter(is_listed));
        }
        names.sort();
        names
    }

    fn offsets(&self) -> Vec<(TopicPartition, OffsetAndMetadata)> {
        let commit = |it: &Position| {
            Some(OffsetAndMetadata { offset: it.offset?, leader_epoch: it.epoch, metadata: String::new() })
        };
        self.positions.borrow().iter().filter_map(|(name, position)| Some((name.into(), commit(position)?))).collect()
    }

    async fn commit(&self, offsets: Vec<(TopicPartition, OffsetAndMetadata)>) {
        if offsets.is_empty() || !self.client.config.is_on("enable.auto.commit") {
            return;
        }
        let error =
            self.client.call_coordinator(OffsetCommitRequest { member: self.identity(), offsets }).await.first_error();
        if let Some(error) =
            error.filter(|it| !matches!(it.error, ErrorCode::RebalanceInProgress | ErrorCode::StaleMemberEpoch))
        {
            self.client.log(
                "WARN",
                "clients.consumer.internals.ConsumerCoordinator",
                &format!("Offset commit failed: {}", Exception::of(error).message),
            );
        }
    }

    /// Commits and leaves. A static member keeps its place in the group.
    pub(crate) async fn close(&self) {
        let member = self.identity();
        let leave = async {
            self.revoke_all_but(&[]).await;
            let is_static = member.group_instance_id.is_some();
            if member.member_id.is_empty() || self.is_classic() && is_static {
                return;
            }
            let member = MemberIdentity { generation_or_epoch: if is_static { -2 } else { -1 }, ..member };
            let request: Request =
                if self.is_classic() { LeaveGroupRequest::of(member).into() } else { self.heartbeat(member).into() };
            self.client.call(self.client.coordinator.get(), request).await;
        };
        self.client.host.before(self.client.host.after(CLOSE_TIMEOUT_MS), leave).await;
    }
}
