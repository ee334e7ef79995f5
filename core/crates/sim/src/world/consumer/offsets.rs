//! Committed offsets as Kafka keeps them: records of `__consumer_offsets`, written by the group's coordinator, which is
//! the broker that leads the group's partition of it (Kafka: `GroupCoordinatorService`, `OffsetMetadataManager`).
//!
//! A cluster has the topic if its script asks for it (`offsets.topic.num.partitions`). Without it a leader keeps the
//! offsets of its own partition. Who coordinates is looked up without a message.

use crate::bytes::{Record, RecordBatch};
use crate::command::{Acks, Polls};
use crate::event::EventKind;
use crate::groups::{Coordinated, GroupTurn, Who};
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, GroupId, GroupIndex, MessageId, Names, Offset, PartitionId, ProducerIndex,
    RecordId, Tick, TopicName,
};
use crate::pairs::{InOrder, insertion_sort_by_key};
use crate::random::{Purpose, draw};
use crate::records::OffsetCommit;
use crate::rules::acknowledge::Answer;
use crate::rules::offset_expiry::{OffsetOwner, offset_expires_after};
use crate::rules::producer_state::Content;
use crate::rules::regular_check::next_check;
use crate::rules::storage::{AfterCommit, after_commit};
use crate::state::{InTransaction, Produced, TopicId, TxnOffsets};
use crate::transactions::{CommittedOffset, GroupOffsets};
use crate::world::{Acting, Body, Broker, ErrorCode, Part, PartitionView, Process, Replica, StoredBatch, World};
use litemap::LiteMap;
use std::collections::BTreeSet;
use std::sync::Arc;

/// `offsets.commit.timeout.ms`: so long a commit waits for the other replicas.
pub const OFFSETS_COMMIT_TIMEOUT_MS: i64 = 5_000;

/// `max.poll.interval.ms`: a member that has not polled for so long is taken out of its group.
const MAX_POLL_INTERVAL_MS: i64 = 300_000;

/// Whose records a coordinator writes: no producer has this number.
const COORDINATOR: ProducerIndex = ProducerIndex(0);

impl World {
    /// The partition of `__consumer_offsets` that has a consumer's offsets, if there is such a topic.
    #[doc(hidden)]
    pub fn group_partition(&self, id: ConsumerIndex) -> Option<PartitionId> {
        self.partition_of_group(self.group_of(id))
    }

    /// The same of a group.
    pub(in crate::world) fn partition_of_group(&self, group: GroupId) -> Option<PartitionId> {
        self.home_in(TopicName::OFFSETS, &group)
    }

    pub(in crate::world) fn has_offsets_topic(&self) -> bool {
        self.expects_topic(TopicName::OFFSETS)
    }

    /// Whom a consumer sends its commits to; none while nobody leads.
    pub(in crate::world) fn coordinator(&self, partition: PartitionId) -> Option<BrokerId> {
        self.leader_of(partition).map(|(id, _)| id)
    }

    /// The batch with a record for each partition.
    fn offset_records(&self, consumer: ConsumerIndex, offsets: &[(PartitionId, Offset)]) -> StoredBatch {
        self.written(offsets.iter().map(|(partition, offset)| {
            let commit = self.offset_commit(self.group_of(consumer), *partition, *offset);
            let epoch = self.commit_epoch(consumer, *partition, *offset);
            let commit = OffsetCommit { leader_epoch: epoch.map_or(-1, |epoch| epoch.0), ..commit };
            (commit.key(), Some(commit.value()))
        }))
    }

    /// The batch that says that these offsets are gone, and these groups.
    fn tombstones(&self, whose: &[(GroupId, PartitionId)], deserted: &[(GroupIndex, Arc<Coordinated>)]) -> StoredBatch {
        let key = |(group, partition): &(GroupId, PartitionId)| {
            (*group, (self.offset_commit(*group, *partition, Offset::ZERO).key(), None))
        };
        let of_group = |(group, was): &(GroupIndex, Arc<Coordinated>)| {
            let (id, name, ids) = (GroupId::Named(*group), self.names.resolve(group), self.topic_ids());
            was.tombstones().into_iter().map(move |record| (id, record.to_bytes(&name, &ids)))
        };
        let mut records: Vec<_> = whose.iter().map(key).chain(deserted.iter().flat_map(of_group)).collect();
        insertion_sort_by_key(&mut records, |(group, _)| *group);
        self.written(records.into_iter().map(|(_, record)| record))
    }

    /// Groups of a coordinator without a member, and without an offset but these.
    fn deserted(&self, id: BrokerId, expired: &[(GroupId, PartitionId)]) -> Vec<(GroupIndex, Arc<Coordinated>)> {
        let has_offset = |group: GroupId| {
            self.partitions.iter().any(|(partition, state)| {
                state.committed_at.contains_key(&group) && !expired.contains(&(group, *partition))
            })
        };
        let is_left = |(group, coordinated): &(&GroupIndex, &Arc<Coordinated>)| {
            coordinated.empty_since().is_some() && !has_offset(GroupId::Named(**group))
        };
        let groups = self.groups_of(id).into_iter().flat_map(LiteMap::iter).filter(is_left);
        groups.map(|(group, coordinated)| (*group, Arc::clone(coordinated))).collect()
    }

    fn offset_commit(&self, group: GroupId, partition: PartitionId, offset: Offset) -> OffsetCommit {
        OffsetCommit {
            group: self.names.resolve(group),
            topic: partition.topic.to_string(),
            partition: partition.index.into(),
            offset: offset.0,
            leader_epoch: -1,
            metadata: String::new(),
            committed_ms: self.tick.0,
            topic_id: Some(self.topic_id(partition.topic)),
        }
    }

    /// Keys and values as a coordinator writes them now.
    pub(in crate::world) fn written(&self, records: impl Iterator<Item = (Vec<u8>, Option<Vec<u8>>)>) -> StoredBatch {
        let record = |(at, (key, value)): (i64, (Vec<u8>, Option<Vec<u8>>))| {
            let (key, value) = (Some(key.into()), value.map(Into::into));
            Record { offset: Offset(at), timestamp_ms: self.tick.0, key, value, headers: Vec::new(), attributes: 0 }
        };
        let records: Vec<Record> = (0..).zip(records).map(record).collect();
        let names = (1..).take(records.len()).map(|count| RecordId { producer: COORDINATOR, count }).collect();
        StoredBatch { batch: RecordBatch::of_records(records), names }
    }

    /// Whether a commit in the log is for an earlier topic with this name.
    fn is_for_deleted_topic(&self, partition: PartitionId, commit: &OffsetCommit) -> bool {
        let state = self.partition(partition).state;
        state.is_deleted || state.topic_id != TopicId::FIRST && commit.topic_id != Some(self.topic_id(partition.topic))
    }

    /// Kafka draws it when the topic is created.
    pub(in crate::world) fn topic_id(&self, topic: TopicName) -> [u8; 16] {
        let entity = topic.as_str().bytes().fold(0, |sum: u64, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
        let deletions = u64::from(self.partition(PartitionId { topic, index: 0 }).state.topic_id.0);
        let half = |count: u64| draw(self.seed, entity, Purpose::TopicId, 2 * deletions + count, u64::MAX);
        ((u128::from(half(0)) << 64) | u128::from(half(1))).to_be_bytes()
    }
}

impl Acting<'_> {
    /// A commit has come to the coordinator: it writes a record a partition, and answers once they are committed.
    pub(in crate::world) fn commit_offsets(
        &mut self,
        id: BrokerId,
        request: MessageId,
        who: Option<&Who>,
        offsets: &[(PartitionId, Offset)],
    ) {
        let Endpoint::Consumer(consumer) = request.from else { return };
        let group = self.world.group_of(consumer);
        let Some(partition) = self.world.partition_of_group(group) else { return };
        let offsets: &Vec<_> =
            &offsets.iter().copied().filter(|(of, _)| !self.world.partition(*of).is_deleted()).collect();
        if offsets.is_empty() {
            return self.offsets_written(id, request, Err(ErrorCode::UnknownTopicId));
        }
        if let (Some(who), GroupId::Named(group)) = (who, group) {
            for (committed, _) in offsets {
                if let Err(error) = self.check_commit(id, group, who, *committed) {
                    return self.offsets_written(id, request, Err(error));
                }
            }
        }
        let batch = Arc::new(self.world.offset_records(consumer, offsets));
        self.on(partition, |acting| match acting.take_batch(id, &batch, Acks::All) {
            Ok((base, Answer::WaitFor(mark))) => {
                let wants = crate::world::Wants::HighWatermark { base, mark };
                acting.park(id, request, wants, OFFSETS_COMMIT_TIMEOUT_MS);
                acting.serve_waiting_fetches(id);
            }
            Ok((base, _)) => {
                acting.offsets_written(id, request, Ok(base));
                acting.serve_waiting_fetches(id);
            }
            Err(error) => acting.offsets_written(id, request, Err(error)),
        });
    }

    /// Writes a tombstone for each offset that has expired, and for each group of which nothing is left. Both are
    /// forgotten.
    pub(in crate::world) fn expire_offsets(&mut self, id: BrokerId) {
        let mut expired: Vec<(PartitionId, GroupId, PartitionId, Offset)> = Vec::new();
        for PartitionView { world, id: partition, state } in self.world.partition_views() {
            for (group, committed) in &state.committed_at {
                let is_due = world.offset_expires(*group, *committed) == Some((world.tick, id));
                let home = world.partition_of_group(*group).filter(|_| is_due);
                let offset = state.committed.get(group).copied();
                expired.extend(home.zip(offset).map(|(home, offset)| (home, *group, partition, offset)));
            }
        }
        for home in self.world.partitions() {
            let of_one = || expired.iter().filter(|(of, ..)| *of == home);
            let whose: Vec<_> = of_one().map(|(_, group, partition, _)| (*group, *partition)).collect();
            let is_here =
                |(group, _): &(GroupIndex, _)| self.world.partition_of_group(GroupId::Named(*group)) == Some(home);
            let deserted: Vec<_> = self.world.deserted(id, &whose).into_iter().filter(is_here).collect();
            if whose.is_empty() && deserted.is_empty() {
                continue;
            }
            let batch = Arc::new(self.world.tombstones(&whose, &deserted));
            let written = self.on(home, |acting| {
                let written = acting.take_batch(id, &batch, Acks::All).is_ok();
                acting.serve_waiting_fetches(id);
                written
            });
            for (_, group, partition, offset) in of_one().filter(|_| written) {
                let (group, offset) = (*group, *offset);
                self.on(*partition, |acting| acting.emit(EventKind::OffsetExpired { broker: id, group, offset }));
            }
            for (group, coordinated) in deserted.into_iter().filter(|_| written) {
                self.emit(EventKind::GroupTurned { broker: id, group, turn: GroupTurn::Deleted, coordinated });
            }
        }
    }

    /// Writes tombstones for a deleted topic's offsets (`OffsetMetadataManager.onTopicsDeleted`).
    pub(in crate::world) fn delete_offsets(&mut self, id: BrokerId, topic: TopicName) {
        for home in self.world.partitions_of(TopicName::OFFSETS).collect::<Vec<_>>() {
            let world = &*self.world;
            let Some((leader, _)) = world.partition(home).leading(id) else { continue };
            let end = leader.log.log_end();
            let (all, current) = (world.replay_commits(&leader, end, |_, _| true), world.offsets_in(&leader, end));
            let keys = world.partitions_of(topic).flat_map(|of| all.groups(of).map(move |group| (group, of)));
            let stale: Vec<_> = keys.filter(|(group, of)| current.committed(*group, *of).is_none()).collect();
            if !stale.is_empty() {
                let batch = Arc::new(world.tombstones(&stale, &[]));
                self.on(home, |acting| {
                    if acting.take_batch(id, &batch, Acks::All).is_ok() {
                        acting.serve_waiting_fetches(id);
                    }
                });
            }
        }
    }

    /// The records at `base` are committed, or won't be.
    pub(in crate::world) fn offsets_written(
        &mut self,
        id: BrokerId,
        request: MessageId,
        written: Result<Offset, ErrorCode>,
    ) {
        let Endpoint::Consumer(consumer) = request.from else { return };
        let offsets: Vec<(PartitionId, Offset)> = match written {
            Ok(base) => self.view().offsets_at(id, base),
            Err(_) => Vec::new(),
        };
        let mut parts = Vec::new();
        for (partition, offset) in offsets {
            self.on(partition, |acting| acting.emit(EventKind::OffsetCommitted { broker: id, consumer, offset }));
            parts.push((Part { partition, body: Body::OffsetCommitResponse { request, answer: Ok(offset) } }, false));
        }
        if parts.is_empty() {
            let error = written.err().unwrap_or(ErrorCode::UnknownTopicId);
            let partition = self.view().awaited_in(request).unwrap_or(PartitionId::FIRST);
            parts.push((Part { partition, body: Body::OffsetCommitResponse { request, answer: Err(error) } }, false));
        }
        self.send_parts(Endpoint::Broker(id), request.from, parts);
    }
}

/// The group with this `group.id`. A consumer without one is a group of its own.
fn group_called(names: &Names, name: &str) -> Option<GroupId> {
    names.group(name).map(GroupId::Named).or_else(|| names.consumer(name).map(GroupId::Alone))
}

impl World {
    /// The same of any replica. A marker at `markers_end` or later doesn't count yet.
    fn offsets_in(&self, replica: &Replica, markers_end: Offset) -> GroupOffsets {
        self.replay_commits(replica, markers_end, |partition, commit| !self.is_for_deleted_topic(partition, commit))
    }

    fn replay_commits(
        &self,
        replica: &Replica,
        markers_end: Offset,
        counts: impl Fn(PartitionId, &OffsetCommit) -> bool,
    ) -> GroupOffsets {
        let mut offsets = GroupOffsets::default();
        for batch in replica.log.batches() {
            let producer = batch.batch.producer_id;
            if let Some(Content::Marker { aborts, .. }) = batch.logged().map(|logged| logged.content) {
                if batch.base_offset() < markers_end {
                    offsets.end_transaction(producer, aborts);
                }
                continue;
            }
            let producer = batch.batch.attributes.is_transactional().then_some(producer);
            for record in &batch.batch.records {
                let of = record.key.as_deref().and_then(|key| {
                    let (group, topic, index) = OffsetCommit::read_key(key)?;
                    let partition = PartitionId { topic: TopicName::read(&topic)?, index: u16::try_from(index).ok()? };
                    Some((group_called(&self.names, &group)?, partition, key))
                });
                let Some((group, partition, key)) = of else { continue };
                match record.value.as_deref().and_then(|value| OffsetCommit::read(key, value)) {
                    Some(commit) if !counts(partition, &commit) => {}
                    Some(commit) => {
                        let (offset, time) = (Offset(commit.offset), Tick(commit.committed_ms));
                        let commit = CommittedOffset { offset, written_at: record.offset, time };
                        offsets.commit(producer, group, partition, commit);
                    }
                    None => offsets.forget(group, partition),
                }
            }
        }
        offsets
    }

    /// Whether an open transaction may still change the offset at which this consumer begins in a partition. It may
    /// until its marker is replicated, and while there is no coordinator to ask.
    #[doc(hidden)]
    pub fn is_unstable(&self, id: ConsumerIndex, partition: PartitionId) -> bool {
        let group = self.group_of(id);
        let home = self.partition_of_group(group).filter(|_| self.has_transactions());
        home.is_some_and(|home| {
            self.leader_of(home).is_none_or(|(_, log)| {
                log.first_unstable.is_some() && self.offsets_in(log, log.high_watermark).is_unstable(group, partition)
            })
        })
    }
}

impl Acting<'_> {
    /// A broker coordinates the groups of this partition, but for those that it `knows` already. From now
    /// on its log says what they have committed.
    pub(in crate::world) fn load_offsets(&mut self, id: BrokerId, knows: &[GroupIndex]) {
        let (home, in_log) = (self.partition, self.view().offsets_in_log(id));
        self.on_each(|acting| {
            let partition = acting.partition;
            let committed = acting.view().state.committed.keys().filter_map(|group| match group {
                GroupId::Named(group) => Some(*group),
                GroupId::Alone(_) => None,
            });
            let loaded = in_log.groups(partition).filter_map(|group| match group {
                GroupId::Named(group) => Some(group),
                GroupId::Alone(_) => None,
            });
            let groups: BTreeSet<GroupIndex> =
                committed.chain(loaded).filter(|group| !knows.contains(group)).in_order();
            for group in groups {
                let id_of = GroupId::Named(group);
                let is = in_log.committed(id_of, partition).map(|is| (is.offset, is.time));
                let was = acting.view().state.committed.get(&id_of).copied();
                let is_here = acting.world.partition_of_group(id_of) == Some(home);
                if is_here && is.map(|(offset, _)| offset) != was {
                    acting.emit(EventKind::OffsetLoaded { broker: id, group: id_of, committed: is });
                }
            }
        });
    }
}

impl Acting<'_> {
    /// `TxnOffsetCommit`: the offsets are written like any other batch of the transaction, and count once it commits.
    pub(in crate::world) fn commit_txn_offsets(
        &mut self,
        id: BrokerId,
        request: MessageId,
        transaction: InTransaction,
        said: &Arc<TxnOffsets>,
    ) {
        let Some(home) = self.world.group_partition(said.consumer) else { return };
        let mut batch = self.world.offset_records(said.consumer, &said.offsets);
        batch.batch.attributes = batch.batch.attributes.with_transactional();
        (batch.batch.producer_id, batch.batch.producer_epoch) = (said.producer.id, said.producer.epoch);
        let produced = Produced {
            request,
            batch: Arc::new(batch),
            acks: Acks::All,
            timeout_ms: u32::try_from(OFFSETS_COMMIT_TIMEOUT_MS).unwrap_or(u32::MAX),
            transaction: Some(transaction),
            offsets: Some(Arc::clone(said)),
        };
        self.on(home, |acting| acting.produce(id, &produced));
    }

    /// A transaction with offsets in this partition has committed: its offsets are its group's now.
    pub(in crate::world) fn offsets_count(&mut self, id: BrokerId) {
        let (home, in_log) = (self.partition, self.view().offsets_in_log(id));
        for consumer in self.world.consumers.keys().copied().collect::<Vec<_>>() {
            let group = self.world.group_of(consumer);
            if self.world.partition_of_group(group) != Some(home) {
                continue;
            }
            self.on_each(|acting| {
                let is = in_log.committed(group, acting.partition).map(|is| is.offset);
                let was = acting.view().state.committed.get(&group).copied();
                if let Some(offset) = is.filter(|_| is != was) {
                    // The log only names the group. The offset is told as that of the member who has the partition.
                    let world = &*acting.world;
                    let owns =
                        |id: &ConsumerIndex| world.group_of(*id) == group && world.may_commit(*id, acting.partition);
                    let consumer = world.consumers.keys().copied().find(owns).unwrap_or(consumer);
                    acting.emit(EventKind::OffsetCommitted { broker: id, consumer, offset });
                }
            });
        }
    }
}

impl World {
    /// When the next committed offsets are forgotten, and by which coordinator.
    pub(in crate::world) fn offsets_expire(&self) -> Option<(Tick, BrokerId)> {
        let committed = self.partitions.values().flat_map(|state| &state.committed_at);
        let offsets = committed.filter_map(|(group, at)| self.offset_expires(*group, *at));
        offsets.chain(self.groups_expire()).min()
    }

    /// When coordinators find that nothing is left of a group.
    fn groups_expire(&self) -> impl Iterator<Item = (Tick, BrokerId)> {
        let coordinators = self.brokers.values().filter(|broker| !broker.groups.is_empty());
        let running = coordinators.filter(|broker| broker.process == Process::Up);
        running.flat_map(move |broker| {
            let deserted = self.deserted(broker.id, &[]).into_iter();
            let homes = deserted.filter_map(|(group, _)| self.partition_of_group(GroupId::Named(group)));
            homes.map(move |home| (self.next_look(broker, home, self.tick), broker.id))
        })
    }

    pub(in crate::world) fn next_offsets_check(&self, broker: &Broker, from: Tick) -> Tick {
        next_check(broker.duties.up_since, self.topic.config.broker.offsets_check_ms.into(), from)
    }

    /// When a coordinator looks next for what has expired, at `from` or later. If it can't write that down now, it does
    /// so at its next look.
    fn next_look(&self, broker: &Broker, home: PartitionId, from: Tick) -> Tick {
        let at = self.next_offsets_check(broker, from);
        let is_in_vain = at == self.tick && !self.writes(broker.id, home).0;
        if is_in_vain { self.next_offsets_check(broker, at.plus_ms(1)) } else { at }
    }

    /// When a coordinator looks and finds that an offset has expired. Only one that runs looks.
    fn offset_expires(&self, group: GroupId, committed: Tick) -> Option<(Tick, BrokerId)> {
        let retention_ms = i64::from(self.topic.config.broker.offsets_retention_minutes) * 60_000;
        let expires = offset_expires_after(self.owner(group, committed)?, committed, retention_ms)?;
        let home = self.partition_of_group(group)?;
        let coordinator = self.coordinator(home)?;
        let broker = self.brokers.get(&coordinator).filter(|broker| broker.process == Process::Up)?;
        Some((self.next_look(broker, home, expires.max(self.tick)), coordinator))
    }

    /// A consumer that is a group of its own is taken to have left it when it has not polled for
    /// `max.poll.interval.ms`; a poll that returned nothing is not counted.
    fn owner(&self, group: GroupId, committed: Tick) -> Option<OffsetOwner> {
        let id = match group {
            GroupId::Alone(id) => id,
            GroupId::Named(group) => return self.owner_of_group(group, committed),
        };
        let consumer = self.consumers.get(&id)?;
        let polls = consumer.settings.polls == Polls::InALoop
            && consumer.stopped.is_none()
            && consumer.process() == Process::Up;
        Some(match (consumer.settings.assigned, polls) {
            (true, _) => OffsetOwner::Assigned,
            (false, true) => OffsetOwner::Group,
            (false, false) => {
                let polled = consumer.busy_until.max(committed);
                OffsetOwner::EmptyGroup { since: polled.plus_ms(MAX_POLL_INTERVAL_MS) }
            }
        })
    }

    fn owner_of_group(&self, group: GroupIndex, committed: Tick) -> Option<OffsetOwner> {
        let coordinator = self.coordinator(self.partition_of_group(GroupId::Named(group))?)?;
        let coordinated = self.coordinated(coordinator, group);
        Some(coordinated.map_or(OffsetOwner::EmptyGroup { since: committed }, |coordinated| coordinated.owner()))
    }
}

impl Acting<'_> {
    /// A group's commit. `__consumer_offsets` is not a log of its own in this world.
    pub(in crate::world) fn offset_commit(&mut self, id: BrokerId, request: MessageId, offset: Offset) {
        let Endpoint::Consumer(consumer) = request.from else { return };
        self.emit_then(EventKind::OffsetCommitted { broker: id, consumer, offset });
        self.maybe_delete(id, offset);
        let body = Body::OffsetCommitResponse { request, answer: Ok(offset) };
        self.send(Endpoint::Broker(id), request.from, body, false);
    }

    /// A queue forgets what was acknowledged; a log does not.
    fn maybe_delete(&mut self, id: BrokerId, committed: Offset) {
        let Some((leader, _)) = self.view().leading(id) else { return };
        let from = leader.log.log_start;
        match after_commit(self.world.topic.storage, committed, from, leader.high_watermark) {
            AfterCommit::Stay => {}
            AfterCommit::Delete { below } => {
                self.emit(EventKind::LogStartMoved { broker: id, from, to: below });
            }
        }
    }
}

impl PartitionView<'_> {
    /// What groups have committed, as the log of this partition has it.
    fn offsets_in_log(&self, id: BrokerId) -> GroupOffsets {
        self.broker(id).map(|broker| self.world.offsets_in(broker.replica, broker.log.log_end())).unwrap_or_default()
    }

    /// What the batch at this place of this partition says.
    fn offsets_at(&self, id: BrokerId, base: Offset) -> Vec<(PartitionId, Offset)> {
        let batch = self.broker(id).and_then(|broker| broker.replica.log.batches_from(base).next());
        let records = batch.into_iter().flat_map(|batch| &batch.batch.records);
        let commits = records.filter_map(|record| OffsetCommit::read(record.key.as_ref()?, record.value.as_ref()?));
        let offset = |commit: OffsetCommit| {
            let topic = TopicName::read(&commit.topic)?;
            let index = u16::try_from(commit.partition).ok()?;
            let partition = PartitionId { topic, index };
            (!self.world.is_for_deleted_topic(partition, &commit)).then_some((partition, Offset(commit.offset)))
        };
        commits.filter_map(offset).collect()
    }
}
