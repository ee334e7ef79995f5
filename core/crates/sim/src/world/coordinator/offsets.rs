//! Committed offsets as Kafka keeps them: records of `__consumer_offsets`, written by the group's coordinator, which is
//! the broker that leads the group's partition of it (Kafka: `GroupCoordinatorService`, `OffsetMetadataManager`).
//!
//! A cluster has the topic if its script asks for it (`offsets.topic.num.partitions`). Without it a leader keeps the
//! offsets of its own partition. Who coordinates is looked up without a message.

use crate::bytes::{Record, RecordBatch};
use crate::command::Acks;
use crate::event::{EventKind, GroupEvent};
use crate::groups::{Coordinated, GroupTurn};
use crate::ids::{
    BrokerId, ConsumerIndex, GroupId, GroupIndex, NameKind, Names, Offset, PartitionId, ProducerIndex, RecordId, Tick,
    TopicName,
};
use crate::pairs::{InOrder, insertion_sort_by_key};
use crate::random::{Purpose, draw};
use crate::records::OffsetCommit;
use crate::rules::offset_expiry::{OffsetOwner, offset_expires_after};
use crate::rules::producer_state::Content;
use crate::rules::regular_check::next_check;
use crate::state::TopicId;
use crate::transactions::{CommittedOffset, GroupOffsets};
use crate::world::{Acting, Broker, PartitionView, Process, Replica, StoredBatch, World};
use litemap::LiteMap;
use std::collections::BTreeSet;
use std::sync::Arc;

/// `offsets.commit.timeout.ms`: so long a commit waits for the other replicas.
pub const OFFSETS_COMMIT_TIMEOUT_MS: i64 = 5_000;

/// Whose records a coordinator writes: no producer has this number.
const COORDINATOR: ProducerIndex = ProducerIndex(0);

impl World {
    /// The partition of `__consumer_offsets` that has a group's offsets, if there is such a topic.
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

    pub(super) fn offset_commit(&self, group: GroupId, partition: PartitionId, offset: Offset) -> OffsetCommit {
        OffsetCommit {
            group: self.names.resolve(group),
            topic: self.names.resolve(partition.topic),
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
    pub(in crate::world) fn is_for_deleted_topic(&self, partition: PartitionId, commit: &OffsetCommit) -> bool {
        let state = self.partition(partition).state;
        state.is_deleted || state.topic_id != TopicId::FIRST && commit.topic_id != Some(self.topic_id(partition.topic))
    }

    /// Kafka draws it when the topic is created.
    pub(in crate::world) fn topic_id(&self, topic: TopicName) -> [u8; 16] {
        self.topic_uuid(topic, self.partition(PartitionId { topic, index: 0 }).state.topic_id)
    }

    pub(in crate::world) fn topic_uuid(&self, topic: TopicName, id: TopicId) -> [u8; 16] {
        // With a small multiplier, such as Java's 31, the names `Aa` and `BB` would collide.
        const MULTIPLIER: u64 = 0x100_0000_01b3;
        let entity =
            topic.as_str().bytes().fold(0, |sum: u64, byte| sum.wrapping_mul(MULTIPLIER).wrapping_add(byte.into()));
        let deletions = u64::from(id.0);
        let half = |count: u64| draw(self.id_seed(), entity, Purpose::TopicId, 2 * deletions + count, u64::MAX);
        ((u128::from(half(0)) << 64) | u128::from(half(1))).to_be_bytes()
    }
}

impl Acting<'_> {
    /// Writes a tombstone for each offset that has expired, and for each group of which nothing is left. Both are
    /// forgotten.
    pub(in crate::world) fn expire_offsets(&mut self, id: BrokerId) {
        let mut expired: Vec<(PartitionId, GroupId, PartitionId, Offset)> = Vec::new();
        for PartitionView { world, id: partition, state } in self.world.partition_views() {
            for (group, committed) in &state.committed_at {
                let is_due = world.offset_expires(*group, partition, *committed) == Some((world.tick, id));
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
                self.on(*partition, |acting| {
                    acting.emit(EventKind::Group(GroupEvent::OffsetExpired { broker: id, group, offset }))
                });
            }
            for (group, coordinated) in deserted.into_iter().filter(|_| written) {
                self.emit(EventKind::Group(GroupEvent::GroupTurned {
                    broker: id,
                    group,
                    turn: GroupTurn::Deleted,
                    coordinated,
                }));
            }
        }
    }

    /// Writes tombstones for a deleted topic's offsets (`OffsetMetadataManager.onTopicsDeleted`).
    pub(in crate::world) fn delete_offsets(&mut self, id: BrokerId, topic: TopicName) {
        for home in self.world.partitions_of(TopicName::OFFSETS).collect::<Vec<_>>() {
            let world = &*self.world;
            let Some((leader, _)) = world.partition(home).leading(id) else { continue };
            let end = leader.log.log_end();
            let (all, current) = (
                replay_commits(&mut leader.log.batches(), end, &|name| group_called(&world.names, name), &|_, _| true),
                world.offsets_in(&leader, end),
            );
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
}

/// The group with this `group.id`. A consumer without one is a group of its own.
pub(in crate::world) fn group_called(names: &Names, name: &str) -> Option<GroupId> {
    let named = names.index_of(NameKind::Group, name).map(|index| GroupId::Named(GroupIndex(index)));
    named.or_else(|| Some(GroupId::Alone(ConsumerIndex(names.index_of(NameKind::Consumer, name)?))))
}

impl World {
    /// The offsets in a replica's log. A marker at `markers_end` or later doesn't count yet.
    pub(in crate::world) fn offsets_in(&self, replica: &Replica, markers_end: Offset) -> GroupOffsets {
        replay_commits(
            &mut replica.log.live_commits(replica.high_watermark.min(markers_end)).iter(),
            markers_end,
            &|name| group_called(&self.names, name),
            &|partition, commit| !self.is_for_deleted_topic(partition, commit),
        )
    }
}

impl Acting<'_> {
    /// Loads the offsets of this partition's groups that are new to their coordinator.
    pub(in crate::world) fn load_offsets(&mut self, id: BrokerId, is_new: &dyn Fn(GroupIndex) -> bool) {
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
            let groups: BTreeSet<GroupIndex> = committed.chain(loaded).filter(|group| is_new(*group)).in_order();
            for group in groups {
                let id_of = GroupId::Named(group);
                let is = in_log.committed(id_of, partition).map(|is| (is.offset, is.time));
                let was = acting.view().state.committed.get(&id_of).copied();
                let is_here = acting.world.partition_of_group(id_of) == Some(home);
                if is_here && is.map(|(offset, _)| offset) != was {
                    acting.emit(EventKind::Group(GroupEvent::OffsetLoaded { broker: id, group: id_of, committed: is }));
                }
            }
        });
    }
}

impl World {
    /// When the next committed offsets are forgotten, and by which coordinator.
    pub(in crate::world) fn offsets_expire(&self) -> Option<(Tick, BrokerId)> {
        let offsets = self.partitions.iter().flat_map(|(id, state)| {
            state.committed_at.iter().filter_map(|(group, at)| self.offset_expires(*group, *id, *at))
        });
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
    fn offset_expires(&self, group: GroupId, partition: PartitionId, committed: Tick) -> Option<(Tick, BrokerId)> {
        let retention_ms = i64::from(self.topic.config.broker.offsets_retention_minutes) * 60_000;
        let owner = match group {
            GroupId::Named(group) => self.owner_of_group(group, partition.topic, committed),
            GroupId::Alone(consumer) => self.implied_membership(consumer, committed),
        };
        let expires = offset_expires_after(owner?, committed, retention_ms)?;
        let home = self.partition_of_group(group)?;
        let coordinator = self.coordinator(home)?;
        let broker = self.brokers.get(&coordinator).filter(|broker| broker.process == Process::Up)?;
        let at = self.next_look(broker, home, expires.max(self.tick));
        // An offset stays while a transaction is about to replace it.
        let stays = at == self.tick && self.partition(home).offsets_in_log(coordinator).is_unstable(group, partition);
        Some((if stays { self.next_offsets_check(broker, at.plus_ms(1)) } else { at }, coordinator))
    }

    fn owner_of_group(&self, group: GroupIndex, topic: TopicName, committed: Tick) -> Option<OffsetOwner> {
        let coordinator = self.coordinator(self.partition_of_group(GroupId::Named(group))?)?;
        let coordinated = self.coordinated(coordinator, group);
        Some(
            coordinated.map_or(OffsetOwner::EmptyGroup { since: committed }, |coordinated| coordinated.owner_of(topic)),
        )
    }
}

impl PartitionView<'_> {
    /// What groups have committed, as the log of this partition has it.
    pub(super) fn offsets_in_log(&self, id: BrokerId) -> GroupOffsets {
        self.broker(id).map(|broker| self.world.offsets_in(broker.replica, broker.log.log_end())).unwrap_or_default()
    }
}

/// Replays the commits of the groups that `group_id` knows.
pub(in crate::world) fn replay_commits(
    batches: &mut dyn Iterator<Item = &Arc<StoredBatch>>,
    markers_end: Offset,
    group_id: &dyn Fn(&str) -> Option<GroupId>,
    counts: &dyn Fn(PartitionId, &OffsetCommit) -> bool,
) -> GroupOffsets {
    let mut offsets = GroupOffsets::default();
    for batch in batches {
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
                let partition = PartitionId { topic: TopicName::handle(&topic)?, index: u16::try_from(index).ok()? };
                Some((group_id(&group)?, partition, key))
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
