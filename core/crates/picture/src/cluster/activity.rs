//! The recent past, which a world doesn't remember: elections, truncations, faults and records on the move.

use super::log_changes::LogChanges;
use super::transfers::Transfers;
use super::{Census, Client, Entity, History, Sample, Source, TREND_SAMPLES};
use crate::command::Link;
use crate::event::{
    BrokerEvent, ClusterEvent, ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent,
    ProcessEvent, ProducerEvent, ReplicaEvent,
};
use crate::frame::FirstKeys;
use crate::groups::{GroupPhase, GroupTurn};
use crate::ids::{BrokerId, Endpoint, GroupIndex, PartitionId, Tick};
use crate::state::first_partitions;
use crate::summary::Summarizer;
use crate::world::World;
use std::collections::BTreeMap;

/// How long something counts as recent.
pub(super) const RECENT_MS: i64 = 8_000;
const CHANGES_MAX: usize = 256;

/// A fold over a run's events. Its size doesn't grow with the run.
#[derive(Clone, Debug, Default)]
pub struct Activity {
    pub(crate) transfers: Transfers,
    /// Only a live cluster samples it.
    pub history: History,
    /// As of the last sample.
    pub census: Census,
    pub(super) log_changes: LogChanges,
    changes: Vec<(Tick, Change)>,
    pub leaders: BTreeMap<PartitionId, BrokerId>,
    trends: Vec<(Entity, Vec<i64>)>,
    pub(super) first_keys: FirstKeys,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Change {
    Process(Endpoint, Transition),
    LinkCut(Link),
    LinkHealed(Link),
    Elected { partition: PartitionId, old: BrokerId, new: BrokerId },
    Truncated { partition: PartitionId, broker: BrokerId, records: i64, to: i64 },
    Rebalancing(GroupIndex),
    Rebalanced(GroupIndex),
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Transition {
    Crashed,
    Stopped,
    Started,
    Froze,
    Thawed,
    Added,
    Removed,
    Activated,
}

impl Activity {
    /// Adds the run's next event.
    pub fn push(&mut self, event: &Event) {
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        self.transfers.push(event, partition);
        self.history.push(event);
        self.first_keys.push(event);
        // In a finished run, every record is sent by a command, so none of them stands out.
        if !(self.history.is_empty() && matches!(event.kind, EventKind::Commanded(_))) {
            self.log_changes.push(event, partition, |broker| self.leaders.get(&partition) == Some(&broker));
        }
        match &event.kind {
            EventKind::Cluster(ClusterEvent::ClusterStarted(settings)) => {
                for (partition, replicas) in first_partitions(settings) {
                    self.leaders.extend(replicas.first().map(|leader| (partition, *leader)));
                }
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => {
                self.leaders.retain(|partition, _| partition.topic != *topic);
            }
            _ => {}
        }
        if let Some(change) = self.change(&event.kind, partition) {
            self.changes.retain(|(at, _)| event.tick < at.plus_ms(RECENT_MS));
            if self.changes.len() == CHANGES_MAX {
                self.changes.remove(0);
            }
            self.changes.push((event.tick, change));
        }
    }

    pub fn update_census(&mut self, world: &World) {
        self.census = self.census.updated(world);
    }

    /// See [`History::sample`].
    pub fn sample_metrics(&mut self, world: &World, now: Tick) {
        self.update_census(world);
        self.history.sample_with(&self.census, world, now);
    }

    /// See [`History::samples`].
    pub fn samples(&self, world: &World, now: Tick) -> Vec<Sample> {
        self.history.samples_with(&self.census.updated(world), world, now)
    }

    /// Adds each client's backlog to its trend.
    pub fn sample_backlogs(&mut self, world: &World, summarizer: &Summarizer, now: Tick) {
        self.update_census(world);
        let source = Source { world, activity: self, records: summarizer, now, census: &self.census };
        let mut clients = source.producers();
        let mut groups = if world.features().is_some() { source.state().groups } else { source.groups() };
        groups.iter_mut().for_each(|group| clients.append(&mut group.members));
        self.extend_trends(clients);
    }

    pub fn extend_trends(&mut self, clients: Vec<Client>) {
        self.trends.clear();
        for client in clients {
            let mut trend = client.backlog.trend;
            if trend.len() == usize::from(TREND_SAMPLES) {
                trend.remove(0);
            }
            trend.push(client.backlog.records);
            self.trends.push((client.node.entity, trend));
        }
    }

    /// Replays at most one delivery per route in this time, so that heavy traffic flows evenly.
    pub fn thin_transfers(&mut self, gap_ms: i64) {
        self.transfers.gap_ms = gap_ms;
    }

    pub(crate) fn transfers(&self, now: Tick) -> Vec<super::Transfer> {
        self.transfers.unfinished(now)
    }

    pub fn trend(&self, client: Entity) -> Vec<i64> {
        self.trends.iter().find(|(entity, _)| *entity == client).map(|(_, trend)| trend.clone()).unwrap_or_default()
    }

    /// Times the replay of records by a player's clock from now on, for a run that isn't shown in real time. The
    /// player must set each frame's `now` to that clock too.
    pub fn set_playback_time(&mut self, time: Tick) {
        self.transfers.playback_time = Some(time);
    }

    pub(super) fn has_changed_since(&self, time: Tick) -> bool {
        self.changes.last().is_some_and(|(at, _)| *at >= time)
    }

    /// Whether a partition's rows may have a note about something that has just happened.
    pub(super) fn has_news_of(&self, id: PartitionId, now: Tick) -> bool {
        let is_about = |change| match change {
            Change::Elected { partition, .. } | Change::Truncated { partition, .. } => partition == id,
            _ => false,
        };
        self.recent(now).any(is_about) || self.log_changes.note(id, now).is_some()
    }

    /// Newest first.
    pub(super) fn recent(&self, now: Tick) -> impl Iterator<Item = Change> {
        self.changes.iter().rev().take_while(move |(at, _)| now < at.plus_ms(RECENT_MS)).map(|(_, change)| *change)
    }

    fn change(&mut self, kind: &EventKind, partition: PartitionId) -> Option<Change> {
        use Transition::{Activated, Added, Crashed, Froze, Removed, Started, Stopped, Thawed};
        Some(match *kind {
            EventKind::Process(ProcessEvent::Crashed { at, .. }) => Change::Process(at, Crashed),
            EventKind::Producer(producer, ProducerEvent::ProducerEnded { .. }) => {
                Change::Process(producer.into(), Crashed)
            }
            EventKind::Producer(producer, ProducerEvent::Closed) => Change::Process(producer.into(), Stopped),
            EventKind::Process(ProcessEvent::Stopped { broker }) => Change::Process(broker.into(), Stopped),
            EventKind::Consumer(id, ConsumerEvent::Closed) => Change::Process(id.into(), Stopped),
            EventKind::Process(ProcessEvent::Started { at }) => Change::Process(at, Started),
            EventKind::Process(ProcessEvent::Froze { at }) => Change::Process(at, Froze),
            EventKind::Process(ProcessEvent::Thawed { at }) => Change::Process(at, Thawed),
            EventKind::Controller(ControllerEvent::ControllerActivated { controller }) => {
                Change::Process(controller.into(), Activated)
            }
            EventKind::Broker(BrokerEvent::BrokerAdded { broker, .. }) => Change::Process(broker.into(), Added),
            EventKind::Broker(BrokerEvent::BrokerRemoved { broker, .. }) => Change::Process(broker.into(), Removed),
            EventKind::Network(NetworkEvent::LinkCut { link }) => Change::LinkCut(link),
            EventKind::Network(NetworkEvent::LinkHealed { link }) => Change::LinkHealed(link),
            EventKind::Replica(ReplicaEvent::BecameLeader { broker: new, .. }) if !partition.topic.is_internal() => {
                let old = self.leaders.insert(partition, new).filter(|old| *old != new)?;
                Change::Elected { partition, old, new }
            }
            EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. })
                if to < from && !partition.topic.is_internal() =>
            {
                Change::Truncated { partition, broker, records: from.0 - to.0, to: to.0 }
            }
            EventKind::Group(GroupEvent::GroupTurned {
                group,
                turn: GroupTurn::Phase | GroupTurn::Epoch,
                ref coordinated,
                ..
            }) => match coordinated.state() {
                GroupPhase::Stable => Change::Rebalanced(group),
                GroupPhase::Empty => {
                    self.changes.retain(|(_, change)| !matches!(change, Change::Rebalancing(of) if *of == group));
                    return None;
                }
                _ => Change::Rebalancing(group),
            },
            _ => return None,
        })
    }
}
