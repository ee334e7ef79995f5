//! `OffsetCommit`, `TxnOffsetCommit` and `OffsetFetch`.

use super::connections::Channel;
use super::dispatch::{Dispatch, Forward, HandlerReply};
use crate::client::{
    ApiResult, ErrorCode, MemberIdentity, OffsetCommitRequest, OffsetFetchRequest, Response, TopicPartition, TopicRef,
    TxnOffsetCommitRequest,
};
use crate::groups::Who;
use crate::ids::{BrokerId, ConsumerIndex, GroupId, GroupIndex, LeaderEpoch, PartitionId, TopicName};
use crate::records::OffsetCommit;
use crate::state::{Body, InTransaction, OffsetAndMetadata, ReplicaLog, RequestFields, TxnOffsets};
use crate::transactions::{CommittedOffset, GroupOffsets, TransactionSupport};
use crate::world::coordinator::offsets::replay_commits;
use crate::world::{Acting, World};
use std::sync::Arc;

/// Stands for the one group that a replay looks for, so that reading offsets takes no handle.
const REQUESTED: GroupId = GroupId::Named(GroupIndex(0));

impl Acting<'_> {
    /// A broker refuses unknown partitions itself, and only asks the coordinator if there are others.
    pub(super) fn with_known_partitions(
        &mut self,
        channel: Channel,
        request: &OffsetCommitRequest,
        respond: fn(Vec<ApiResult<()>>) -> Response,
        validate: impl FnOnce(&mut Self) -> ApiResult<Forward>,
    ) -> Dispatch {
        let cache = self.world.metadata_cache(channel.broker);
        let known: Vec<_> = request.offsets.iter().map(|(name, _)| cache.partition(name).map(drop)).collect();
        match known.iter().any(Result::is_ok).then(|| validate(self)) {
            Some(Ok(forward)) => Dispatch::Forward(forward),
            Some(Err(error)) => Dispatch::Respond(respond(known.iter().map(|it| it.and(Err(error))).collect())),
            None => Dispatch::Respond(respond(known)),
        }
    }

    pub(super) fn validate_offset_commit(
        &mut self,
        channel: Channel,
        request: &OffsetCommitRequest,
        version: i16,
    ) -> ApiResult<Forward> {
        let (broker, member) = (channel.broker, &request.member);
        // For the sake of old clients, this request can have an empty group id.
        let group = match member.group_id.as_str() {
            "" => self.bind_checked_group(channel, "")?,
            name => self.bind_group(channel, name)?,
        };
        match self.world.coordinated(broker, group) {
            Some(it) if version < 9 && it.has_consumer_protocol_member(&member.member_id) => {
                return Err(ErrorCode::UnsupportedVersion.into());
            }
            Some(_) => {}
            None if member.generation_or_epoch < 0 => self.create_simple_group(broker, group),
            None if version >= 9 => return Err(ErrorCode::GroupIdNotFound.into()),
            None => return Err(ErrorCode::IllegalGeneration.into()),
        }
        let who = Arc::new(member.who());
        // The member is checked before its offsets are.
        for (name, _) in request.offsets.iter().filter(|(_, commit)| commit.is_too_large()) {
            if let Ok((partition, _)) = self.world.metadata_cache(broker).partition(name) {
                self.check_commit(broker, group, &who, partition)?;
            }
        }
        Ok(self.world.forward_commit(broker, group, request, Some(who)))
    }

    pub(super) fn validate_txn_offset_commit(
        &mut self,
        channel: Channel,
        request: &TxnOffsetCommitRequest,
        version: i16,
    ) -> ApiResult<Forward> {
        let TxnOffsetCommitRequest { transactional_id, producer, commit } = request;
        let group = self.bind_group(channel, &commit.member.group_id)?;
        let id = self.bind_verified_id(channel, transactional_id)?;
        if producer.id.0 < 0 {
            return Err(ErrorCode::InvalidProducerIdMapping.into());
        }
        let mut forward = self.world.forward_commit(channel.broker, group, commit, None);
        if let Some(fields) = &mut forward.fields {
            // Even if all are too large, the transaction and the member are checked first.
            if fields.offsets.is_empty() {
                let cache = self.world.metadata_cache(channel.broker);
                let known =
                    commit.offsets.iter().find_map(|(name, it)| Some((cache.partition(name).ok()?.0, it.clone())));
                fields.offsets.extend(known);
            }
            fields.transaction = Some(InTransaction { id, support: TransactionSupport::of_txn_offset_commit(version) });
            let said = Arc::new(TxnOffsets {
                producer: *producer,
                // Only a simulated producer reads this.
                consumer: ConsumerIndex(0),
                who: Some(Arc::new(commit.member.who())),
                offsets: fields.offsets.iter().map(|(partition, it)| (*partition, it.offset)).collect(),
            });
            forward.parts = Forward::of(Body::TxnOffsetCommit { id, said }).parts;
        }
        Ok(forward)
    }
}

/// A client never sees the errors of a coordinator's own write (`CoordinatorOperationExceptionHelper`).
pub(super) fn commit_results(reply: &HandlerReply) -> Vec<ApiResult<()>> {
    let error = match reply.body() {
        Some(
            Body::OffsetCommitResponse { answer: Err(error), .. }
            | Body::TxnOffsetCommitResponse { answer: Err(error), .. },
        ) => *error,
        Some(Body::TxnOffsetCommitResponse { .. }) => return reply.for_all(Ok(())),
        _ => return reply.by_partition(|_, _| Some(Ok(()))),
    };
    let error = match error {
        ErrorCode::NotEnoughReplicas | ErrorCode::NotEnoughReplicasAfterAppend | ErrorCode::RequestTimedOut => {
            ErrorCode::CoordinatorNotAvailable.into()
        }
        ErrorCode::NotLeaderOrFollower | ErrorCode::KafkaStorageError => ErrorCode::NotCoordinator.into(),
        ErrorCode::MessageTooLarge => ErrorCode::OffsetMetadataTooLarge.into(),
        ErrorCode::UnknownTopicId => ErrorCode::UnknownTopicOrPartition.into(),
        error => super::transactions::verification_error(reply, error),
    };
    let refused_by_broker = |id: &ApiResult<_>| id.err().filter(|it| it.error != ErrorCode::OffsetMetadataTooLarge);
    reply.partitions.iter().map(|id| Err(refused_by_broker(id).unwrap_or(error))).collect()
}

impl World {
    fn forward_commit(
        &self,
        broker: BrokerId,
        group: GroupIndex,
        request: &OffsetCommitRequest,
        who: Option<Arc<Who>>,
    ) -> Forward {
        let fields = RequestFields { group: Some(GroupId::Named(group)), ..RequestFields::default() };
        self.forward_partitions(broker, &request.offsets, fields, |partition, commit, fields| {
            if commit.is_too_large() {
                return Err(ErrorCode::OffsetMetadataTooLarge.into());
            }
            fields.offsets.push((partition, commit.clone()));
            Ok(Body::OffsetCommit { offset: commit.offset, who: who.clone() })
        })
    }

    pub(super) fn offset_fetch(&self, broker: BrokerId, request: &OffsetFetchRequest, version: i16) -> Response {
        let cache = self.metadata_cache(broker);
        let groups = request.groups.iter().map(|(member, partitions)| {
            let stored = self.stored_offsets(broker, member, request.require_stable)?;
            let Some(partitions) = partitions else {
                let committed =
                    self.partitions.keys().filter(|id| stored.replicated.committed(REQUESTED, **id).is_some());
                let all = committed.filter_map(|id| {
                    let topic = if version >= 10 {
                        TopicRef::Id(cache.topic_id(id.topic)?)
                    } else {
                        TopicRef::Name(self.names.resolve(id.topic))
                    };
                    Some((TopicPartition { topic, partition: id.index.into() }, stored.get(*id)))
                });
                return Ok(all.collect());
            };
            let get = |name| match cache.partition(name) {
                Ok((id, _)) => stored.get(id),
                Err(error) if error.error == ErrorCode::UnknownTopicId => Err(error),
                Err(_) => Ok(None),
            };
            Ok(partitions.iter().map(|name| (name.clone(), get(name))).collect())
        });
        Response::OffsetFetch(groups.collect())
    }

    fn stored_offsets(
        &self,
        broker: BrokerId,
        member: &MemberIdentity,
        require_stable: bool,
    ) -> ApiResult<StoredOffsets<'_>> {
        let home = self.coordinated_partition(broker, TopicName::OFFSETS, &member.group_id)?;
        let (leader, leading) = self.partition(home).leader_in_epoch(broker, None)?;
        if leader.high_watermark < leading.epoch_start {
            return Err(ErrorCode::CoordinatorLoadInProgress.into());
        }
        if let Some(group) = self.group_named(broker, &member.group_id) {
            let id = Some(member.member_id.as_str()).filter(|id| !id.is_empty() || member.generation_or_epoch >= 0);
            group.check_offset_fetch(id, member.generation_or_epoch)?;
        }
        let log = &leader.replica.log;
        let commits = log.live_commits(leader.high_watermark);
        let replay = |end| {
            replay_commits(
                &mut commits.iter().take_while(|batch| batch.base_offset() < end),
                leader.high_watermark,
                &|name| (name == member.group_id).then_some(REQUESTED),
                &|partition, commit| !self.is_for_deleted_topic(partition, commit),
            )
        };
        Ok(StoredOffsets {
            log,
            replicated: replay(leader.high_watermark),
            latest: require_stable.then(|| replay(log.log_end())),
        })
    }
}

/// One group's offsets in its coordinator's log.
struct StoredOffsets<'a> {
    log: &'a ReplicaLog,
    replicated: GroupOffsets,
    /// Includes unreplicated commits. Only needed for `require_stable`.
    latest: Option<GroupOffsets>,
}

impl StoredOffsets<'_> {
    fn get(&self, partition: PartitionId) -> ApiResult<Option<OffsetAndMetadata>> {
        let committed = self.replicated.committed(REQUESTED, partition);
        if let Some(latest) = &self.latest
            && (latest.is_unstable(REQUESTED, partition) || latest.committed(REQUESTED, partition) != committed)
        {
            return Err(ErrorCode::UnstableOffsetCommit.into());
        }
        Ok(committed.and_then(|CommittedOffset { offset, written_at, .. }| {
            let record =
                self.log.batches_from(written_at).next()?.batch.records.iter().find(|it| it.offset == written_at)?;
            let commit = OffsetCommit::read(record.key.as_ref()?, record.value.as_ref()?)?;
            let leader_epoch = (commit.leader_epoch != -1).then_some(LeaderEpoch(commit.leader_epoch));
            Some(OffsetAndMetadata { offset, leader_epoch, metadata: commit.metadata })
        }))
    }
}
