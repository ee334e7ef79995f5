//! The coordinator of a group: the broker that leads the group's partition of `__consumer_offsets` (Kafka:
//! `GroupCoordinatorService`). What it decides is said in [`crate::groups`].

use crate::command::Acks;
use crate::event::{EventKind, GroupEvent};
use crate::groups::classic::GroupError;
use crate::groups::consumer::ConsumerGroupError;
use crate::groups::{
    CommitError, Coordinated, GroupAnswer, GroupRecord, GroupRequest, GroupTopics, GroupTurn, Who, topic_handle,
};
use crate::ids::{BrokerId, Endpoint, GroupId, GroupIndex, MessageId, NameKind, Offset, PartitionId, Tick, TopicName};
use crate::pairs::InOrder;
use crate::records::TopicIds;
use crate::rules::acknowledge::{Admission, Answer, may_append};
use crate::state::TxnOffsets;
use crate::world::{Acting, Body, ErrorCode, OFFSETS_COMMIT_TIMEOUT_MS, PartitionView, Wants, World};
use litemap::LiteMap;
use std::sync::Arc;

impl World {
    fn coordinates(&self, id: BrokerId, group: GroupIndex) -> bool {
        let home = self.partition_of_group(GroupId::Named(group));
        home.is_some_and(|home| self.leads(id, home).is_some())
    }

    /// A group, if this broker coordinates it.
    pub(in crate::world) fn coordinated(&self, id: BrokerId, group: GroupIndex) -> Option<&Arc<Coordinated>> {
        self.groups_of(id)?.get(&group)
    }

    /// The groups that a broker coordinates.
    pub(in crate::world) fn groups_of(&self, id: BrokerId) -> Option<&LiteMap<GroupIndex, Arc<Coordinated>>> {
        self.brokers.get(&id).map(|broker| &broker.groups)
    }

    /// When the next group of this broker has something to do by itself.
    pub(in crate::world) fn group_due(&self, id: BrokerId) -> Option<(Tick, GroupIndex)> {
        self.groups_of(id)?.iter().filter_map(|(group, coordinated)| Some((coordinated.due()?, *group))).min()
    }

    /// A broker no longer leads this partition: it forgets the groups that it has coordinated there.
    pub(in crate::world) fn forget_groups(&mut self, partition: PartitionId, id: BrokerId) {
        let gone = self.partition(partition).coordinated_groups(id);
        self.at_broker(id, |at| {
            gone.iter().for_each(|group| {
                at.groups.remove(group);
            });
        });
    }

    pub fn topic_ids(&self) -> TopicIds {
        let of_users = self.topic_sizes().into_keys();
        of_users.map(|topic| (topic.to_string(), self.topic_id(topic))).in_order()
    }

    /// Whether a coordinator can write to a partition, and how far it has, if not all is committed.
    pub(in crate::world) fn writes(&self, id: BrokerId, partition: PartitionId) -> (bool, Option<Offset>) {
        let (Some(leading), Some(replica)) = (self.leads(id, partition), self.replica(id, partition)) else {
            return (false, None);
        };
        let min_in_sync = self.min_in_sync(id, partition).unwrap_or(1);
        let is_taken = may_append(Acks::All, leading.isr.committed.len(), min_in_sync) == Admission::Append;
        let end = replica.log.log_end();
        (is_taken, (replica.high_watermark < end).then_some(end))
    }
}

impl Acting<'_> {
    /// A broker leads this partition from now on, and takes over its groups.
    pub(in crate::world) fn load_groups(&mut self, id: BrokerId) {
        let known = self.view().coordinated_groups(id);
        self.load_groups_where(id, &|group| !known.contains(&group));
    }

    pub(in crate::world) fn load_groups_where(&mut self, id: BrokerId, is_new: &dyn Fn(GroupIndex) -> bool) {
        if self.partition.topic == TopicName::OFFSETS {
            self.load_offsets(id, is_new);
        }
        for (group, records) in self.view().groups_in_log(id).into_iter().filter(|(group, _)| is_new(*group)) {
            let (topics, ids, now) = (self.world.topics_known_to(id), self.world.topic_ids(), self.world.tick);
            if let Some(coordinated) = Coordinated::load(records, &topics, &ids, self.world.timings(), now) {
                self.group_is(id, group, coordinated);
            }
        }
    }

    /// It leads it no longer: whoever waits for an answer from these groups is told to look elsewhere.
    pub(in crate::world) fn turn_members_away(&mut self, id: BrokerId) {
        for group in self.view().coordinated_groups(id) {
            let coordinated = self.world.coordinated(id, group);
            let waiting: Vec<MessageId> = coordinated.map_or_else(Vec::new, |group| group.waiting().collect());
            waiting.into_iter().for_each(|request| self.answer_member(id, request, GroupAnswer::NotCoordinator));
        }
    }
}

impl Acting<'_> {
    /// A member asks something.
    pub(in crate::world) fn group_asked(
        &mut self,
        id: BrokerId,
        request: MessageId,
        group: GroupIndex,
        said: &GroupRequest,
    ) {
        if !self.world.coordinates(id, group) {
            return self.answer_member(id, request, GroupAnswer::NotCoordinator);
        }
        let (topics, now) = (self.world.topics_known_to(id), self.world.tick);
        let known = self.world.coordinated(id, group);
        let new = || Coordinated::for_request(said, self.world.timings(), now);
        let mut coordinated = known.map_or_else(new, |known| (**known).clone());
        let matching = |pattern: &str| self.world.match_topics(&topics, pattern);
        let answers = coordinated.take_with_patterns(request, said, &topics, &matching, now);
        self.group_turned(id, group, coordinated, answers);
    }

    /// Handles one of a request's several departures, without answering the request.
    pub(in crate::world) fn remove_member(
        &mut self,
        id: BrokerId,
        request: MessageId,
        group: GroupIndex,
        who: Who,
    ) -> Result<(), GroupError> {
        let (topics, now) = (self.world.topics_known_to(id), self.world.tick);
        let mut coordinated = Coordinated::clone(self.world.coordinated(id, group).ok_or(GroupError::UnknownMemberId)?);
        let mut answers = coordinated.take(request, &GroupRequest::Leave(who), &topics, now);
        let own = answers.extract_if(.., |(to, _)| *to == request).last();
        self.group_turned(id, group, coordinated, answers);
        if let Some((_, GroupAnswer::Heard(result))) = own { result } else { Ok(()) }
    }

    /// Somebody was not heard of for too long, or a round is over.
    pub(in crate::world) fn group_time(&mut self, id: BrokerId, group: GroupIndex) {
        self.change_group(id, group, Coordinated::advance);
    }

    /// Changes a group without a request. `change` returns the answers to those that were waiting.
    pub(in crate::world) fn change_group(
        &mut self,
        id: BrokerId,
        group: GroupIndex,
        change: impl FnOnce(&mut Coordinated, &GroupTopics, Tick) -> Vec<(MessageId, GroupAnswer)>,
    ) {
        let (topics, now) = (self.world.topics_known_to(id), self.world.tick);
        let known = self.world.coordinated(id, group);
        let Some(mut coordinated) = known.map(|known| (**known).clone()) else { return };
        let answers = change(&mut coordinated, &topics, now);
        self.group_turned(id, group, coordinated, answers);
    }

    /// What must outlast this coordinator is written first, and the answers wait until that is committed. An answer
    /// that needs nothing written may still tell of something that was, and waits for it, too.
    fn group_turned(
        &mut self,
        id: BrokerId,
        group: GroupIndex,
        mut coordinated: Coordinated,
        answers: Vec<(MessageId, GroupAnswer)>,
    ) {
        let Some(home) = self.world.partition_of_group(GroupId::Named(group)) else { return };
        let records = coordinated.to_write();
        let (can_write, uncommitted) = self.world.writes(id, home);
        if !records.is_empty() && !can_write {
            self.on(home, |acting| acting.report_if_below_min_isr(id));
            let before = self.world.coordinated(id, group).map(Arc::as_ref);
            if let Some(after) = coordinated.not_written(before, self.world.tick) {
                self.group_is(id, group, after);
            }
            let refused = answers.into_iter().map(|(request, _)| request);
            return refused.for_each(|request| self.answer_member(id, request, GroupAnswer::NotCoordinator));
        }
        let is_awaited = records.iter().any(GroupRecord::is_awaited);
        let (held, told): (Vec<_>, Vec<_>) = answers
            .into_iter()
            .partition(|(_, answer)| is_awaited || uncommitted.is_some() && !matches!(answer, GroupAnswer::Classic(_)));
        coordinated.hold(&held);
        self.group_is(id, group, coordinated);
        told.into_iter().for_each(|(request, answer)| self.answer_member(id, request, answer));
        if records.is_empty() {
            let Some(mark) = uncommitted else { return };
            return self.on(home, |acting| {
                let wants = Wants::HighWatermark { base: mark, mark };
                held.iter().for_each(|(request, _)| acting.park(id, *request, wants, OFFSETS_COMMIT_TIMEOUT_MS));
            });
        }
        let (name, ids) = (self.world.names.resolve(group), self.world.topic_ids());
        let records = records.into_iter().map(|record| record.map_topics(&|topic| self.world.names.resolve(topic)));
        let batch = Arc::new(self.world.written(records.map(|record| record.to_bytes(&name, &ids))));
        self.on(home, |acting| {
            let taken = acting.take_batch(id, &batch, Acks::All);
            for (request, _) in held {
                match taken {
                    Ok((base, Answer::WaitFor(mark))) => {
                        acting.park(id, request, Wants::HighWatermark { base, mark }, OFFSETS_COMMIT_TIMEOUT_MS);
                    }
                    Ok(_) => acting.group_written(id, request, Ok(())),
                    Err(error) => acting.group_written(id, request, Err(error)),
                }
            }
            acting.serve_waiting_fetches(id);
        });
    }

    /// What an answer has waited for is committed, or won't be.
    pub(in crate::world) fn group_written(&mut self, id: BrokerId, request: MessageId, written: Result<(), ErrorCode>) {
        let holds = |(group, coordinated): (&GroupIndex, &Arc<Coordinated>)| {
            let mut coordinated = (**coordinated).clone();
            Some((*group, coordinated.release(request)?, coordinated))
        };
        let groups = self.world.groups_of(id);
        let Some((group, answer, coordinated)) = groups.and_then(|groups| groups.iter().find_map(holds)) else {
            return;
        };
        self.group_is(id, group, coordinated);
        let answer = if written.is_ok() { answer } else { GroupAnswer::NotCoordinator };
        self.answer_member(id, request, answer);
    }

    /// What has not changed is not said.
    fn group_is(&mut self, id: BrokerId, group: GroupIndex, coordinated: Coordinated) {
        let known = self.world.coordinated(id, group);
        if known.is_none_or(|known| **known != coordinated) {
            let turn = GroupTurn::between(known.map(Arc::as_ref), &coordinated);
            self.emit_then(EventKind::Group(GroupEvent::GroupTurned {
                broker: id,
                group,
                turn,
                coordinated: Arc::new(coordinated),
            }));
        }
    }

    fn answer_member(&mut self, id: BrokerId, request: MessageId, answer: GroupAnswer) {
        let routine = answer.is_no_news();
        let body = Body::GroupResponse { request, answer: Arc::new(answer) };
        self.send(Endpoint::Broker(id), request.from, body, routine);
    }

    /// Whether a member may commit now. One that is late hears why not.
    pub(in crate::world) fn check_commit(
        &mut self,
        id: BrokerId,
        group: GroupIndex,
        who: &Who,
        partition: PartitionId,
    ) -> Result<(), ErrorCode> {
        if !self.world.coordinates(id, group) {
            return Err(ErrorCode::NotCoordinator);
        }
        if !self.world.topic.fences.generation {
            return Ok(());
        }
        let known = self.world.coordinated(id, group);
        let Some(mut coordinated) = known.map(|known| (**known).clone()) else {
            let is_standalone = who.generation < 0 && who.member.is_empty();
            return if is_standalone { Ok(()) } else { Err(ErrorCode::UnknownMemberId) };
        };
        let checked = coordinated.check_commit(who, partition).map_err(code);
        if checked.is_ok() {
            self.group_is(id, group, coordinated);
        }
        checked
    }

    /// The same for offsets in a transaction. Offsets without a generation create their group if it doesn't exist
    /// (Kafka: `OffsetMetadataManager.validateTransactionalOffsetCommit`).
    pub(in crate::world) fn check_txn_commit(
        &mut self,
        id: BrokerId,
        request: MessageId,
        said: &TxnOffsets,
    ) -> Result<(), ErrorCode> {
        let fields = self.world.request_fields(request);
        let is_too_large = fields.offsets.iter().any(|(_, commit)| commit.is_too_large());
        let (Some(who), Some(GroupId::Named(group))) = (said.who.as_deref(), fields.group) else {
            return Ok(());
        };
        if !self.world.coordinates(id, group) {
            return Err(ErrorCode::NotCoordinator);
        }
        match self.world.coordinated(id, group) {
            _ if !self.world.topic.fences.generation => Ok(()),
            Some(known) => {
                said.offsets.iter().try_for_each(|(partition, _)| known.check_txn_commit(who, *partition).map_err(code))
            }
            None if who.generation >= 0 => Err(ErrorCode::IllegalGeneration),
            None => {
                self.create_simple_group(id, group);
                Ok(())
            }
        }?;
        if is_too_large { Err(ErrorCode::MessageTooLarge) } else { Ok(()) }
    }

    /// A group that only has offsets. It outlives them until its coordinator next looks for what has expired.
    pub(in crate::world) fn create_simple_group(&mut self, id: BrokerId, group: GroupIndex) {
        self.group_is(id, group, Coordinated::classic(self.world.timings(), self.world.tick));
    }
}

fn code(error: CommitError) -> ErrorCode {
    match error {
        CommitError::Classic(GroupError::IllegalGeneration) => ErrorCode::IllegalGeneration,
        CommitError::Classic(GroupError::RebalanceInProgress) => ErrorCode::RebalanceInProgress,
        CommitError::Classic(GroupError::FencedInstanceId)
        | CommitError::Consumer(ConsumerGroupError::FencedInstanceId) => ErrorCode::FencedInstanceId,
        CommitError::Consumer(ConsumerGroupError::StaleMemberEpoch | ConsumerGroupError::FencedMemberEpoch) => {
            ErrorCode::StaleMemberEpoch
        }
        CommitError::Classic(_) | CommitError::Consumer(_) => ErrorCode::UnknownMemberId,
    }
}

impl PartitionView<'_> {
    /// The groups that a broker coordinates since it leads this partition.
    fn coordinated_groups(&self, id: BrokerId) -> Vec<GroupIndex> {
        let Some(groups) = self.world.groups_of(id).filter(|_| self.id.topic == TopicName::OFFSETS) else {
            return Vec::new();
        };
        let is_here = |group: &&GroupIndex| self.world.partition_of_group(GroupId::Named(**group)) == Some(self.id);
        groups.keys().filter(is_here).copied().collect()
    }

    /// The groups in the log of this partition, each as its last coordinators wrote it.
    fn groups_in_log(&self, id: BrokerId) -> LiteMap<GroupIndex, Vec<GroupRecord>> {
        let Some(broker) = self.broker(id).filter(|_| self.id.topic == TopicName::OFFSETS) else {
            return LiteMap::new();
        };
        let (ids, mut groups) = (self.world.topic_ids(), LiteMap::<GroupIndex, Vec<GroupRecord>>::new());
        for record in broker.log.batches().flat_map(|batch| &batch.batch.records) {
            let read = record.key.as_deref().and_then(|key| GroupRecord::read(key, record.value.as_deref(), &ids));
            let Some((name, read)) = read else { continue };
            if let Some(group) = self.world.names.index_of(NameKind::Group, &name) {
                groups.entry(GroupIndex(group)).or_default().push(read.map_topics(&topic_handle));
            }
        }
        groups
    }
}
