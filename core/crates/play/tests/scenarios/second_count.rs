//! A deliberately simple count to compare the summary's account with. It copies whole logs out of the world, never
//! forgets a record, and explains nothing.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kafka_lab_analysis::summary::{ReadCounts, WriteCounts};
use kafka_lab_model::ids::{
    BrokerId, ConsumerIndex, Endpoint, GroupId, LeaderEpoch, Offset, PartitionId, ProducerIndex, RecordId,
};
use kafka_lab_model::rules::record_retention::RecordRetention;
use kafka_lab_sim::command::{OffsetReset, ProducerSettings};
use kafka_lab_sim::event::{ConsumerEvent, Event, EventKind, LogEvent, ProcessEvent, ProducerEvent, ReplicaEvent};
use kafka_lab_sim::world::{Body, ErrorCode, Process, World};

type Entry = (PartitionId, Offset, RecordId);

#[derive(Clone, Copy, PartialEq)]
enum Told {
    Acknowledged,
    Failed,
    Aborted,
}

#[derive(Clone, Copy, PartialEq)]
enum Removed {
    Deleted,
    Compacted,
    Expired,
}

#[derive(Default)]
struct Group {
    /// The entries that existed when it subscribed, and the first offset of those that it should read anyway.
    older: BTreeSet<Entry>,
    first_position: BTreeMap<PartitionId, Offset>,
    /// In order, with repeats.
    polled: Vec<Entry>,
    processed: BTreeSet<Entry>,
    duplicated: BTreeSet<Entry>,
    passed: BTreeSet<Entry>,
    excused: BTreeSet<Entry>,
    sought_back: BTreeSet<Entry>,
}

pub(super) struct SecondCount {
    world: World,
    leaders: BTreeMap<PartitionId, (LeaderEpoch, BrokerId)>,
    ends: BTreeMap<PartitionId, Offset>,
    /// Everything that any broker appended, with its key and whether it has a value.
    appended: BTreeMap<Entry, (Option<Vec<u8>>, bool)>,
    /// What the leaders have, or had until it was `removed`.
    stored: BTreeSet<Entry>,
    removed: BTreeMap<Entry, Removed>,
    /// The last copy of each leader's log.
    at_leader: BTreeSet<Entry>,
    producer_ids: BTreeMap<Entry, i64>,
    is_aborted: BTreeMap<Entry, bool>,
    accepted: BTreeMap<RecordId, ProducerSettings>,
    told: BTreeMap<RecordId, Told>,
    /// Records sent to an internal topic, which the account doesn't cover.
    internal: BTreeSet<RecordId>,
    groups: BTreeMap<GroupId, Group>,
    /// Polled records, with the work that each still needs and whether it is a replay.
    queues: BTreeMap<ConsumerIndex, VecDeque<(Entry, i64, bool)>>,
}

impl SecondCount {
    pub(super) fn new(seed: u64) -> Self {
        let (leaders, ends, appended, stored, removed, producer_ids, is_aborted, accepted, told, groups, queues) =
            Default::default();
        let world = World::without_causes(seed);
        SecondCount {
            world,
            leaders,
            ends,
            appended,
            stored,
            removed,
            producer_ids,
            is_aborted,
            accepted,
            told,
            internal: BTreeSet::new(),
            at_leader: BTreeSet::new(),
            groups,
            queues,
        }
    }

    fn log_of(&self, partition: PartitionId, broker: BrokerId) -> BTreeSet<Entry> {
        let log = &self.world.partition(partition).state.replicas[&broker].log;
        let records =
            log.batches().filter(|it| !it.batch.attributes.is_control()).flat_map(|it| it.offsets_and_names());
        records.filter(|(offset, _)| *offset >= log.log_start).map(|(offset, id)| (partition, offset, id)).collect()
    }

    fn why_gone(&self, entry: &Entry) -> Option<Removed> {
        self.removed.get(entry).copied().filter(|_| !self.at_leader.contains(entry))
    }

    fn readable(&self, partition: PartitionId) -> Vec<Entry> {
        self.stored.iter().copied().filter(|it| it.0 == partition && self.why_gone(it).is_none()).collect()
    }

    pub(super) fn push(&mut self, event: &Event) {
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        self.work(event.over_at().0 - self.world.tick.0);
        self.note_removals(event, partition);
        self.world.apply_event(event);
        match &event.kind {
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. })
                if partition.topic.is_internal() =>
            {
                _ = self.internal.insert(record.name)
            }
            EventKind::Producer(_, ProducerEvent::SendFailed { records, .. }) if partition.topic.is_internal() => {
                self.internal.extend(records)
            }
            EventKind::Producer(_, ProducerEvent::SendBlocked(blocked)) if partition.topic.is_internal() => {
                _ = self.internal.insert(blocked.record)
            }
            EventKind::Producer(producer, ProducerEvent::RecordAccumulated { record, .. }) => {
                _ = self.accepted.insert(record.name, self.world.producers[producer].settings)
            }
            EventKind::Producer(_, ProducerEvent::Acknowledged { records, .. }) => {
                self.told.extend(records.iter().map(|id| (*id, Told::Acknowledged)))
            }
            EventKind::Producer(_, ProducerEvent::SendFailed { records, error, .. }) => {
                let told = if *error == ErrorCode::TransactionAborted { Told::Aborted } else { Told::Failed };
                self.told.extend(records.iter().map(|id| (*id, told)));
            }
            _ if partition.topic.is_internal() => {}
            EventKind::Replica(ReplicaEvent::BecameLeader { broker, leading }) => {
                self.copy_log(partition, leading.epoch, *broker)
            }
            EventKind::Log(LogEvent::BatchAppended { broker, batch }) => {
                for (record, id) in batch.batch.records.iter().zip(&batch.names) {
                    let entry = (partition, record.offset, *id);
                    self.appended.insert(entry, (record.key.as_deref().map(<[u8]>::to_vec), record.value.is_some()));
                    self.producer_ids.insert(entry, batch.batch.producer_id.0);
                    self.groups.values_mut().for_each(|group| _ = group.older.remove(&entry));
                }
                self.copy_log(partition, batch.leader_epoch(), *broker);
            }
            kind => self.note_reading(kind, partition),
        }
    }

    fn note_removals(&mut self, event: &Event, partition: PartitionId) {
        let (broker, removed): (_, Vec<_>) = match &event.kind {
            EventKind::Log(
                LogEvent::SegmentsDeleted { broker, to, .. } | LogEvent::LogStartMoved { broker, to, .. },
            ) => {
                let before = self.log_of(partition, *broker).into_iter().filter(|it| it.1 < *to);
                (broker, before.map(|it| (it, Removed::Deleted)).collect())
            }
            EventKind::Log(LogEvent::LogCleaned { broker, cleaned }) => {
                let how = |why| if why == RecordRetention::Expired { Removed::Expired } else { Removed::Compacted };
                (broker, cleaned.gone.iter().map(|it| ((partition, it.offset, it.record), how(it.why))).collect())
            }
            _ => return,
        };
        for (entry, how) in removed.into_iter().filter(|(entry, _)| self.stored.contains(entry)) {
            self.removed.entry(entry).or_insert(how);
            if self.leaders[&partition].1 == *broker {
                self.at_leader.remove(&entry);
            }
        }
    }

    fn copy_log(&mut self, partition: PartitionId, epoch: LeaderEpoch, leader: BrokerId) {
        if self.leaders.get(&partition).is_some_and(|(latest, _)| epoch < *latest) {
            return;
        }
        self.leaders.insert(partition, (epoch, leader));
        self.ends.insert(partition, self.world.partition(partition).state.replicas[&leader].log.log_end());
        self.stored.retain(|entry| entry.0 != partition || self.removed.contains_key(entry));
        self.stored.extend(self.log_of(partition, leader));
        self.at_leader.retain(|entry| entry.0 != partition);
        self.at_leader.extend(self.log_of(partition, leader));
        let batches = self.world.partition(partition).state.replicas[&leader].log.batches().map(|it| &it.batch);
        for marker in batches.filter(|batch| batch.attributes.is_control() && !batch.records.is_empty()) {
            let before = self.stored.iter().filter(|it| it.0 == partition && it.1 < marker.base_offset);
            for entry in before.filter(|entry| self.producer_ids[entry] == marker.producer_id.0) {
                self.is_aborted.entry(*entry).or_insert(marker.records[0].key.as_deref() == Some(&[0; 4]));
            }
        }
    }

    fn note_reading(&mut self, event: &EventKind, partition: PartitionId) {
        match *event {
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { settings, position }) => {
                self.subscribe(consumer);
                if settings.member.is_none() {
                    self.move_to(consumer, partition, position);
                }
            }
            EventKind::Consumer(consumer, ConsumerEvent::Created(_)) => self.subscribe(consumer),
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Consumer(id), .. })
            | EventKind::Consumer(id, ConsumerEvent::Closed) => _ = self.queues.remove(&id),
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerRestarted { to, .. }) => {
                self.queues.remove(&consumer);
                self.move_to(consumer, partition, to);
            }
            EventKind::Consumer(
                consumer,
                ConsumerEvent::PartitionAssigned { position: to, unstable: false }
                | ConsumerEvent::PositionReset { to, .. }
                | ConsumerEvent::TruncationDetected { to, .. },
            ) => self.move_to(consumer, partition, to),
            EventKind::Consumer(consumer, ConsumerEvent::PositionSought { from, to }) => {
                let (readable, group) = (self.readable(partition), self.group(consumer));
                group.excused.extend(readable.iter().filter(|it| (from..to).contains(&it.1)));
                group.sought_back.extend(group.polled.iter().filter(|it| it.0 == partition && it.1 >= to));
                self.move_to(consumer, partition, to);
            }
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { ref records, .. }) => {
                for entry in records.iter().map(|(offset, id)| (partition, *offset, *id)) {
                    let (work_ms, group) = (self.world.consumers[&consumer].settings.work_ms, self.group(consumer));
                    group.polled.push(entry);
                    group.passed.remove(&entry);
                    group.excused.remove(&entry);
                    let is_replay = group.sought_back.remove(&entry);
                    self.queues.entry(consumer).or_default().push_back((entry, work_ms.into(), is_replay));
                    if self.stored.contains(&entry) {
                        self.pass(consumer, partition, entry.1);
                    }
                }
                self.work(0);
            }
            _ => {}
        }
    }

    fn group(&mut self, consumer: ConsumerIndex) -> &mut Group {
        self.groups.entry(self.world.group_of(consumer)).or_default()
    }

    fn subscribe(&mut self, consumer: ConsumerIndex) {
        if !self.groups.contains_key(&self.world.group_of(consumer)) {
            self.group(consumer).older = self.appended.keys().copied().collect();
            if self.world.consumers[&consumer].settings.auto_offset_reset == OffsetReset::Earliest {
                self.world.partitions_of_users().into_iter().for_each(|id| self.move_to(consumer, id, Offset::ZERO));
            }
        }
    }

    fn move_to(&mut self, consumer: ConsumerIndex, partition: PartitionId, to: Offset) {
        let end = self.ends.get(&partition).copied().unwrap_or_default();
        let first = to.max(self.readable(partition).first().map_or(end, |entry| entry.1));
        self.group(consumer).first_position.entry(partition).and_modify(|it| *it = first.min(*it)).or_insert(first);
        if to <= end {
            self.pass(consumer, partition, to);
        }
    }

    fn pass(&mut self, consumer: ConsumerIndex, partition: PartitionId, to: Offset) {
        let id = self.world.group_of(consumer);
        for entry in self.stored.clone().into_iter().filter(|it| it.0 == partition && it.1 < to) {
            let group = &self.groups[&id];
            if group.should_read(&entry) && !group.passed.contains(&entry) && !self.is_queued(id, &entry) {
                let (is_superseded, group) = (self.is_superseded(group, &entry), self.group(consumer));
                if is_superseded { &mut group.excused } else { &mut group.passed }.insert(entry);
            }
        }
    }

    /// Whether the cleaner has removed it, and the group doesn't need it.
    fn is_superseded(&self, group: &Group, entry: &Entry) -> bool {
        let mut earlier = group.polled.iter().filter(|it| it.0 == entry.0 && it.1 < entry.1);
        match self.why_gone(entry) {
            Some(Removed::Expired) if !group.polled.contains(entry) => {
                earlier.rfind(|it| self.appended[it].0 == self.appended[entry].0).is_none_or(|it| !self.appended[it].1)
            }
            gone => gone == Some(Removed::Compacted),
        }
    }

    fn is_queued(&self, group: GroupId, entry: &Entry) -> bool {
        self.queues.iter().any(|(id, queue)| self.world.group_of(*id) == group && queue.iter().any(|it| it.0 == *entry))
    }

    fn work(&mut self, elapsed_ms: i64) {
        for (id, queue) in self
            .queues
            .iter_mut()
            .filter(|(id, queue)| !queue.is_empty() && self.world.process((**id).into()) == Process::Up)
        {
            let (group, mut budget_ms) = (self.groups.entry(self.world.group_of(*id)).or_default(), elapsed_ms);
            while let Some((entry, work_ms, is_replay)) = queue.pop_front_if(|it| it.1 <= budget_ms) {
                budget_ms -= work_ms;
                if !group.processed.insert(entry) && !is_replay {
                    group.duplicated.insert(entry);
                }
            }
            queue.front_mut().into_iter().for_each(|it| it.1 -= budget_ms);
        }
    }

    fn copies(&self, id: RecordId) -> usize {
        self.stored.iter().filter(|entry| entry.2 == id).count()
    }

    fn was_aborted(&self, id: RecordId) -> Option<bool> {
        self.is_aborted.iter().rfind(|(entry, _)| entry.2 == id).map(|(_, aborted)| *aborted)
    }

    pub(super) fn producers(&self) -> Vec<(ProducerIndex, WriteCounts)> {
        let parts = self.world.network.on_the_way.values().flat_map(|it| it.message.parts());
        let batches =
            parts.filter_map(|(_, body)| if let Body::Produce { batch, .. } = body { Some(batch) } else { None });
        let in_transit: Vec<_> = batches.flat_map(|batch| &batch.names).collect();
        let mut all: BTreeMap<_, WriteCounts> = BTreeMap::new();
        for producer in self.world.producers.values() {
            let buffered = self.world.producer_views(producer.id).flat_map(|it| it.records());
            let buffered: Vec<_> = buffered.chain(producer.blocked_send().map(|it| it.record)).collect();
            let given = (1..=producer.given).map(|count| RecordId { producer: producer.id, count });
            for id in given.filter(|id| !self.internal.contains(id)) {
                let (counts, is_stored) = (all.entry(producer.id).or_default(), self.copies(id) > 0);
                let is_transactional = self.accepted.get(&id).map(|settings| settings.transactional_id.is_some());
                *match (self.told.get(&id), is_transactional, self.was_aborted(id)) {
                    _ if buffered.contains(&id) => &mut counts.pending,
                    (Some(Told::Failed), ..) => &mut counts.failed,
                    (None, None, _) => &mut counts.interrupted,
                    (Some(Told::Aborted), ..) | (None, Some(true), _) | (.., Some(true)) => &mut counts.aborted,
                    (_, Some(true), None) if is_stored => &mut counts.in_transaction,
                    _ if is_stored => &mut counts.stored,
                    (None, ..) if in_transit.contains(&&id) => &mut counts.pending,
                    _ => &mut counts.lost,
                } += 1;
            }
        }
        all.into_iter().collect()
    }

    pub(super) fn groups(&self) -> Vec<(GroupId, ReadCounts)> {
        self.groups.iter().map(|(id, group)| (*id, self.count_reads(*id, group))).collect()
    }

    fn count_reads(&self, id: GroupId, group: &Group) -> ReadCounts {
        let mut counts = ReadCounts::default();
        for entry @ &(partition, offset, record) in &self.stored {
            let view = self.world.partition(partition);
            let members = view
                .consumers()
                .filter(|it| it.node.group() == id && !matches!(it.node.process(), Process::Down { .. }));
            let readers: Vec<_> = members.filter(|it| it.assigned && !it.unstable && !it.awaits_reset()).collect();
            let is_buffered = readers
                .iter()
                .any(|it| it.position <= offset && it.buffer.iter().any(|it| it.name_at(offset) == Some(record)));
            let (gone, committed) = (self.why_gone(entry), view.state.committed.get(&id).copied());
            let is_behind = gone.is_some()
                || readers.iter().map(|it| it.position).min().or(committed).is_none_or(|next| offset < next);
            *match gone {
                _ if group.processed.contains(entry) => &mut counts.processed,
                _ if self.is_queued(id, entry) => &mut counts.in_progress,
                _ if !group.should_read(entry) || self.is_aborted.get(entry) == Some(&true) => &mut counts.exempt,
                _ if !is_behind || gone.is_some() && is_buffered => &mut counts.waiting,
                _ if group.excused.contains(entry) => &mut counts.exempt,
                _ if group.passed.contains(entry) => &mut counts.skipped,
                _ if self.is_superseded(group, entry) => &mut counts.exempt,
                Some(_) => &mut counts.skipped,
                None if group.polled.contains(entry) && Some(offset) < committed => &mut counts.skipped,
                None => &mut counts.waiting,
            } += 1;
        }
        counts
    }

    pub(super) fn duplicated(&self) -> usize {
        let in_logs = self.accepted.keys().filter(|id| self.copies(**id) > 1 && self.was_aborted(**id) != Some(true));
        in_logs.count() + self.groups.values().map(|group| group.duplicated.len()).sum::<usize>()
    }
}

impl Group {
    fn should_read(&self, entry: &Entry) -> bool {
        !self.older.contains(entry) || self.first_position.get(&entry.0).is_some_and(|first| entry.1 >= *first)
    }
}
