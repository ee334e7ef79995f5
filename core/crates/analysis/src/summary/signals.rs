//! The signals that an operator watches, read over the whole run. Each has a count, and a finding if it was abnormal.

use std::collections::BTreeSet;

use kafka_lab_sim::client::{ApiKey, EXTERNAL_PRODUCER};
use kafka_lab_sim::event::ConnectionEventKind;
use litemap::LiteMap;
use rpds::RedBlackTreeMapSync;

use super::finding::{Findings, Reason, Stamp};
use super::spells::{NoFailover, Spell};
use super::{Cause, Client, Finding, FindingKind, GroupCause, Summarizer, partition_of};
use crate::event::{
    ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, NetworkEvent, ProcessEvent, ProducerEvent,
};
use crate::groups::member::MemberTurn;
use crate::groups::{GroupPhase, GroupTurn};
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, GroupId, GroupIndex, MessageKind, PartitionId, ProducerIndex, RecordId,
    TopicName,
};
use crate::world::{MetadataRecord, World};

/// From this many times on, something that keeps recovering deserves a warning.
pub(super) const FLAPS_MIN: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signal {
    OfflinePartitions,
    UnderReplicatedPartitions,
    IsrShrinks,
    /// After a group's first assignment.
    Rebalances,
    GroupsWithGrowingLag,
    /// With records from an application, and not from a handler.
    UnreadTopics,
    AutoCreatedTopics,
    PartitionsPastRetention,
}

/// What was abnormal about a signal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// The figures of these two are those of the worst partition. `ms` is its total.
    Offline {
        partition: PartitionId,
        times: usize,
        ms: i64,
        is_ongoing: bool,
        no_failover: Option<NoFailover>,
    },
    UnderReplicated {
        partition: PartitionId,
        in_sync: usize,
        replicas: usize,
        times: usize,
        ms: i64,
        is_ongoing: bool,
    },
    /// `restless` is the member that left most often.
    Rebalances {
        count: usize,
        ms: i64,
        restless: Option<(ConsumerIndex, usize)>,
    },
    /// It has stopped growing since.
    LagGrew {
        records: usize,
        ms: i64,
    },
    /// `idle` is a group whose own topic has never had a record.
    Unread {
        topic: TopicName,
        records: usize,
        idle: Option<(GroupId, TopicName)>,
    },
    AutoCreated {
        topic: TopicName,
        partitions: usize,
        replicas: usize,
    },
    /// A group read a producer's records in another order than they were sent, because they had no keys.
    Unordered {
        producer: ProducerIndex,
    },
}

#[derive(Clone, Copy, Debug)]
struct Rebalances {
    coordinator: BrokerId,
    epoch: i32,
    has_formed: bool,
    count: usize,
    first: Stamp,
    last: Stamp,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Signals {
    groups: LiteMap<GroupIndex, Rebalances>,
    /// Each group's coordinators, oldest first.
    coordinators: Vec<(GroupIndex, BrokerId, Stamp)>,
    departures: LiteMap<ConsumerIndex, usize>,
    /// A topic that is created meanwhile is created automatically.
    is_answering_metadata: bool,
    auto_created: LiteMap<TopicName, Stamp>,
    /// What they read is unknown.
    pub has_external_readers: bool,
    /// The latest record of each producer that a consumer has read from a topic, and its partition.
    latest_read: LiteMap<(ConsumerIndex, ProducerIndex, TopicName), (u32, u16)>,
    /// Whether a producer chose the partitions of its records, from each of these on.
    spread_from: RedBlackTreeMapSync<RecordId, bool>,
    unordered: Findings,
}

impl Signals {
    fn group_turned(&mut self, group: GroupIndex, coordinator: BrokerId, (phase, epoch): (GroupPhase, i32), at: Stamp) {
        if self.groups.get(&group).is_none_or(|known| known.coordinator != coordinator) {
            self.coordinators.push((group, coordinator, at));
        }
        let new = Rebalances { coordinator, epoch, has_formed: false, count: 0, first: at, last: at };
        let known = self.groups.entry(group).or_insert(new);
        if known.has_formed && epoch > known.epoch && phase != GroupPhase::Empty {
            known.first = if known.count == 0 { at } else { known.first };
            (known.count, known.last) = (known.count + 1, at);
        }
        (known.coordinator, known.epoch) = (coordinator, epoch);
        known.has_formed |= epoch > 0;
    }

    fn is_spread(&self, record: RecordId) -> bool {
        let own = RecordId { count: 0, ..record }..=record;
        self.spread_from.range(own).next_back().is_some_and(|(_, is_spread)| *is_spread)
    }

    pub(super) fn coordinator(&self, group: GroupIndex, at: Stamp) -> Option<BrokerId> {
        self.coordinators.iter().rfind(|(of, _, since)| *of == group && *since <= at).map(|(_, broker, _)| *broker)
    }
}

impl Summarizer {
    /// Must see an event before the consumers do.
    pub(super) fn track_signals(&mut self, event: &Event) {
        let signals = &mut self.signals;
        match &event.kind {
            EventKind::Group(GroupEvent::GroupTurned { broker, group, turn, coordinated })
                if *turn != GroupTurn::Heard =>
            {
                signals.group_turned(*group, *broker, (coordinated.state(), coordinated.epoch()), event.into());
            }
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Consumer(id), .. })
            | EventKind::Consumer(
                id,
                ConsumerEvent::Closed | ConsumerEvent::MemberTurned { turn: MemberTurn::FellOut, .. },
            ) => {
                *signals.departures.entry(*id).or_default() += 1;
            }
            EventKind::Network(NetworkEvent::MessageDelivered { message }) => {
                signals.is_answering_metadata = message.id.kind == MessageKind::Metadata;
            }
            EventKind::Producer(_, ProducerEvent::External(connection))
                if let ConnectionEventKind::RequestRead(api) = connection.kind =>
            {
                signals.is_answering_metadata = api == ApiKey::Metadata;
                signals.has_external_readers |= matches!(api, ApiKey::Fetch | ApiKey::ShareFetch);
            }
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, is_spread })
                if signals.is_spread(record.name) != *is_spread =>
            {
                signals.spread_from.insert_mut(record.name, *is_spread);
            }
            EventKind::Commanded(_) => {
                signals.is_answering_metadata = false;
            }
            EventKind::Controller(ControllerEvent::MetadataAppended { record, .. })
                if signals.is_answering_metadata && matches!(**record, MetadataRecord::Partition(_)) =>
            {
                let topic = partition_of(event).topic;
                if !topic.is_internal() {
                    signals.auto_created.entry(topic).or_insert(event.into());
                }
            }
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) => {
                _ = self.track_order(event, *consumer, records)
            }
            _ => {}
        }
    }

    fn track_order(&mut self, event: &Event, consumer: ConsumerIndex, records: &[super::log::EntryId]) -> Option<()> {
        let (partition, group) = (partition_of(event), self.consumers.applications.get(&consumer)?.group());
        let frontier = self.consumers.groups.get(&group)?.progress.get(&partition)?.frontier;
        for (_, record) in records.iter().filter(|id| id.0 >= frontier && id.1.producer != EXTERNAL_PRODUCER) {
            let latest = self.signals.latest_read.entry((consumer, record.producer, partition.topic)).or_default();
            if record.count >= latest.0 {
                *latest = (record.count, partition.index);
            } else if let (_, later_index) = *latest
                && later_index != partition.index
                && self.signals.is_spread(*record)
            {
                let reason = Cause::Signal(Anomaly::Unordered { producer: record.producer }).at(event);
                let partitions = [partition, PartitionId { index: later_index, ..partition }];
                self.signals.unordered.about_group(FindingKind::Note, group, reason, partitions);
            }
        }
        Some(())
    }

    /// Comes last, so that it can leave out a note that another finding has told. Internal topics' counts are second.
    pub(super) fn report_signals(&self, world: &World, findings: &mut Findings) -> [Vec<(Signal, usize)>; 2] {
        let (offline, thin) = (self.offline_spells(world), self.under_replicated_spells(world));
        self.report_spells(world, [&offline, &thin], findings);
        findings.merge(&self.signals.unordered);
        let of_partitions = |is_internal: bool| {
            let count = |spells: &[Spell<'_>]| {
                spells.iter().filter(|it| it.partition.topic.is_internal() == is_internal).count()
            };
            let partitions = self.replication.partitions().filter(|id| id.topic.is_internal() == is_internal);
            let periods = partitions.flat_map(|id| self.replication.periods(id));
            vec![
                (Signal::OfflinePartitions, count(&offline)),
                (Signal::UnderReplicatedPartitions, count(&thin)),
                (Signal::IsrShrinks, periods.map(|(period, _)| period.removed.len()).sum()),
            ]
        };
        let with = |is_meant: fn(Cause) -> bool| findings.iter().filter(move |finding| is_meant(finding.cause));
        let overdue = with(|cause| matches!(cause, Cause::OutlivesRetention(_))).flat_map(|it| &it.partitions);
        let overdue = overdue.collect::<BTreeSet<_>>().len();
        let growing = with(|cause| {
            matches!(cause, Cause::Group(GroupCause::FallingBehind { .. }) | Cause::Signal(Anomaly::LagGrew { .. }))
        });
        let growing = growing.count();
        findings.retain(|finding, all| !is_lag_of_pause(finding, all));
        let mut signals = of_partitions(false);
        signals.extend([
            (Signal::Rebalances, self.report_rebalances(findings)),
            (Signal::GroupsWithGrowingLag, growing),
            (Signal::UnreadTopics, self.report_topics(world, findings)),
            (Signal::AutoCreatedTopics, self.signals.auto_created.len()),
            (Signal::PartitionsPastRetention, overdue),
        ]);
        [signals, of_partitions(true)]
    }

    /// It is normal for each member to cause one when it joins, and one when it leaves.
    fn report_rebalances(&self, findings: &mut Findings) -> usize {
        for (&group, &Rebalances { count, first, last, .. }) in &self.signals.groups {
            let members = || self.consumers.applications.values().filter(|it| it.group() == GroupId::Named(group));
            // That finding says why the group can't settle.
            let is_stuck =
                |it: &Finding| it.kind == FindingKind::Stuck && it.client == Some(Client::Group(GroupId::Named(group)));
            if count > 2 * members().count().max(2) && !findings.iter().any(is_stuck) {
                let departures = members().filter_map(|it| Some((it.id, *self.signals.departures.get(&it.id)?)));
                let restless = departures.max_by_key(|(_, times)| *times).filter(|(_, times)| *times >= FLAPS_MIN);
                let anomaly = Anomaly::Rebalances { count, ms: last.tick.0 - first.tick.0, restless };
                let kind = if restless.is_some() { FindingKind::Warning } else { FindingKind::Note };
                findings.about_group(kind, GroupId::Named(group), Cause::Signal(anomaly).at(first), None);
            }
        }
        self.signals.groups.values().map(|group| group.count).sum()
    }

    /// Returns how many are unread. That is only abnormal in a run that has readers.
    fn report_topics(&self, world: &World, findings: &mut Findings) -> usize {
        let logs = |topic| self.cluster.partitions.iter().filter(move |(id, _)| id.topic == topic).map(|it| &it.1.log);
        let size = |topic| logs(topic).map(|log| log.settled + log.entries.size()).sum::<usize>();
        let shares = world.consumers.keys().filter_map(|id| world.share_consumer(*id));
        let mut readers: Vec<_> =
            shares.filter_map(|it| Some((GroupId::Named(world.names().group(&it.group)?), it.topic))).collect();
        for group in self.consumers.groups.values() {
            readers.extend(group.progress.keys().map(|partition| (group.id, partition.topic)));
            readers.extend(group.subscriptions.iter().filter_map(|(topic, _)| Some((group.id, (*topic)?))));
        }
        let is_idle = |group: &GroupId| readers.iter().all(|(reader, topic)| reader != group || size(*topic) == 0);
        let idle = readers.iter().copied().find(|(group, _)| is_idle(group));
        let handlers = || self.consumers.applications.values().filter_map(|it| it.handler.as_ref()?.0.producer);
        let mut auto_created = self.signals.auto_created.clone();
        let mut unread = 0;
        for &topic in self.cluster.topics.keys().filter(|topic| readers.iter().all(|(_, read)| read != *topic)) {
            let first = logs(topic).filter_map(|log| log.entries.first()).min_by_key(|(_, entry)| entry.written);
            let Some((_, entry)) = first.filter(|((_, record), _)| handlers().all(|id| id != record.producer)) else {
                continue;
            };
            unread += usize::from(!self.signals.has_external_readers);
            if readers.is_empty() || self.signals.has_external_readers {
                continue;
            }
            // A group that waits beside it suggests that one of the two names is misspelled.
            let created = auto_created.remove(&topic).map(|at| self.auto_created(topic, at));
            let awaited =
                idle.and_then(|(_, awaited)| Some(self.auto_created(awaited, auto_created.remove(&awaited)?)));
            let origin = created.or(awaited);
            let kind = if idle.is_some() && origin.is_some() { FindingKind::Warning } else { FindingKind::Note };
            let reason = Cause::Signal(Anomaly::Unread { topic, records: size(topic), idle }).at(entry.written);
            findings.entry(kind, None, reason).trace(reason, created.into_iter().chain(awaited).map(Into::into));
        }
        for (topic, at) in auto_created {
            findings.entry(FindingKind::Note, None, self.auto_created(topic, at));
        }
        unread
    }

    fn auto_created(&self, topic: TopicName, at: Stamp) -> Reason {
        let created = self.replication.partitions().filter(|id| id.topic == topic).filter_map(|id| {
            self.replication.periods(id).map(|(period, _)| period).filter(|period| period.since.tick == at.tick).last()
        });
        let (partitions, replicas) = created.fold((0, 0), |(count, _), period| (count + 1, period.replicas));
        Cause::Signal(Anomaly::AutoCreated { topic, partitions, replicas }).at(at)
    }
}

/// Lag grows whenever a group can't read, and that has a finding of its own.
fn is_lag_of_pause(finding: &Finding, all: &[Finding]) -> bool {
    let is_pause = |it: &Finding| it.kind == FindingKind::Stuck || matches!(it.cause, Cause::ReadsPaused { .. });
    matches!((finding.cause, finding.client), (Cause::Signal(Anomaly::LagGrew { .. }), Some(Client::Group(_))))
        && all.iter().any(|other| other.client == finding.client && is_pause(other))
}
