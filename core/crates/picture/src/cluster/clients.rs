//! Producers, consumers and groups.

use std::collections::BTreeSet;

use super::records_from;
use super::{
    Backlog, Client, Countdown, Entity, Group, Health, KeyHash, LagCounter, Node, Note, RECORDS_MAX, Source,
    readable_replica,
};
use crate::bytes::Record;
use crate::command::{GroupProtocol, Membership};
use crate::groups::GroupPhase;
use crate::groups::member::{Member, Step};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupId, GroupIndex, Offset, PartitionId, TopicName};
use crate::lag::{Reader, group_position, open_consumers, records_after, subscribes};
use crate::state::PauseReason;
use crate::transactions::ProducerStep;
use crate::world::{Consumer, Process, Producer};
use kafka_lab_sim::application::{DatabaseRole, SaveMode};

const DELAYED_MS: i64 = 1_000;
/// Under the consumer protocol the coordinator sets the interval, so no heartbeat counts as overdue before this.
const HEARTBEAT_MS_MIN: u32 = 5_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum RebalanceProtocol {
    Eager,
    Cooperative,
    /// KIP-848.
    Consumer,
}

impl RebalanceProtocol {
    pub const ALL: [Self; 3] = [Self::Eager, Self::Cooperative, Self::Consumer];

    #[must_use]
    pub fn of(member: Membership) -> Self {
        match member.protocol {
            GroupProtocol::Consumer => Self::Consumer,
            GroupProtocol::Classic if member.strategies.are_cooperative() => Self::Cooperative,
            GroupProtocol::Classic => Self::Eager,
        }
    }
}

impl Backlog {
    pub(super) fn add<'a>(
        &mut self,
        partition: PartitionId,
        count: i64,
        records: impl Iterator<Item = &'a Record>,
        age_ms: i64,
    ) {
        if count > 0 && age_ms > DELAYED_MS {
            self.delayed.push(partition);
        }
        self.records += count;
        self.keys.extend(records.take(usize::from(RECORDS_MAX) - self.keys.len()).map(KeyHash::of));
    }
}

impl Source<'_> {
    pub(super) fn producers(self) -> Vec<Client> {
        self.world
            .producers
            .values()
            .filter(|producer| !producer.is_closed())
            .map(|producer| self.producer(producer))
            .collect()
    }

    fn producer(self, producer: &Producer) -> Client {
        let (mut node, mut backlog) = (self.node(producer.id.into()), Backlog::default());
        let lost = self.records.lost_in_crashes(producer.id);
        node.notes.extend((lost > 0).then_some(Note::Lost(lost)));
        if producer.ended {
            return Client { node, connections: Vec::new(), backlog, queues: Vec::new() };
        }
        for (partition, count, records) in producer.buffered() {
            let since = self.world.partition(partition).producer(producer.id).and_then(|it| it.incomplete_since());
            backlog.add(partition, i64::try_from(count).unwrap_or(0), records, since.map_or(0, |at| self.now.0 - at.0));
        }
        backlog.trend = self.activity.trend(node.entity);
        node.notes.extend(producer.is_closing().then_some(Note::Closing));
        node.notes.push(Note::Acks(producer.settings.acks));
        node.notes.extend(producer.traffic().map(|traffic| Note::Rate(traffic.rate)));
        node.notes.extend(producer.blocked_send().map(|_| Note::Blocked));
        node.notes.extend((producer.given_up > 0).then_some(Note::Failed(producer.given_up)));
        node.notes.extend(self.application_notes(producer));
        // A handler's transactions are too brief to follow.
        let transaction = producer.transacting.as_ref().filter(|_| self.world.handler_with(producer.id).is_none());
        node.notes.extend(transaction.and_then(|it| match it.client.step() {
            ProducerStep::Ready => Some(Note::InTransaction(false)),
            ProducerStep::InTransaction => Some(Note::InTransaction(true)),
            _ => None,
        }));
        let saves_only = matches!(producer.database_role(), Some((_, DatabaseRole::Saves(SaveMode::Outbox))));
        let sending = BTreeSet::from_iter(self.activity.transfers.sending(producer.id.into(), self.now));
        let is_used = |partition: &PartitionId| {
            let to = producer.traffic().map(|it| it.to).filter(|to| to.topic == partition.topic && !saves_only);
            to.is_some_and(|to| to.partition.is_none_or(|index| index == partition.index))
                || backlog.delayed.contains(partition)
                || sending.contains(partition)
        };
        let used = self.census.totals.partitions.iter().copied().filter(is_used);
        let mut queues: Vec<_> = used.map(|partition| (partition, Vec::new())).collect();
        let connections = self.connections(producer.id.into(), queues.iter().map(|(partition, _)| *partition));
        queues.retain(|_| producer.traffic().is_some());
        for (partition, _, records) in producer.buffered() {
            if let Some((_, keys)) = queues.iter_mut().find(|(id, _)| *id == partition) {
                keys.extend(records.take(RECORDS_MAX.into()).map(KeyHash::of));
            }
        }
        Client { node, connections, backlog, queues }
    }

    fn connections(self, client: Endpoint, used: impl Iterator<Item = PartitionId>) -> Vec<(PartitionId, BrokerId)> {
        used.filter_map(|id| Some((id, self.world.leader_known_to(client, id)?))).collect()
    }

    /// Consumers that were closed are left out.
    pub(super) fn groups(self) -> Vec<Group> {
        let mut groups: Vec<(Option<GroupIndex>, Vec<&Consumer>)> = Vec::new();
        for consumer in open_consumers(self.world) {
            let id = consumer.settings.member.map(|member| member.group);
            match groups.iter_mut().find(|(group, _)| *group == id) {
                Some((_, members)) => members.push(consumer),
                None => groups.push((id, vec![consumer])),
            }
        }
        groups.into_iter().map(|(id, consumers)| self.group(id, &consumers)).collect()
    }

    pub fn group(self, id: Option<GroupIndex>, consumers: &[&Consumer]) -> Group {
        let (readers, mut lag) = (self.readers(consumers), Backlog::default());
        let members = consumers.iter().zip(&readers).map(|(consumer, it)| self.consumer(consumer, it)).collect();
        let Some(id) = id else { return Group { node: None, members, lag } };
        for partition in self.unfinished(&readers) {
            if self.census.lists(partition) && subscribes(consumers, partition.topic) {
                self.add_lag(&mut lag, partition, group_position(self.world.partition(partition), id, &readers));
            }
        }
        let is_unread = |(topic, owners): &(TopicName, Vec<ConsumerIndex>)| {
            subscribes(consumers, *topic) && !consumers.iter().any(|it| owners.contains(&it.id))
        };
        let unread =
            self.census.totals.ownership.iter().filter(|(key, _)| is_unread(key)).map(|(_, count)| count).sum();
        let mut notes = vec![match self.world.group_state(id) {
            Some((GroupPhase::Stable, _)) => Note::Stable,
            None if self.world.coordinator_of(id).is_none() => Note::NoCoordinator,
            None | Some((GroupPhase::Empty, _)) => Note::Empty,
            Some(_) => Note::Rebalancing,
        }];
        let skipped = self.records.skipped_by(GroupId::Named(id));
        notes.extend((skipped > 0).then(|| Note::Finding(format!("{skipped} skipped"))));
        let members_use = |protocol: &RebalanceProtocol| {
            consumers
                .iter()
                .any(|it| !it.settings.assigned && it.settings.member.map(RebalanceProtocol::of) == Some(*protocol))
        };
        notes.extend(RebalanceProtocol::ALL.into_iter().filter(members_use).map(Note::Protocol));
        notes.extend((unread > 0).then_some(Note::Unread(unread)));
        let departed = self.awaited_member(id).and_then(|(name, session)| Some((name, session?)));
        let session = departed.as_ref().map(|(_, session)| *session);
        notes.extend(departed.map(|(name, _)| Note::AwaitsOldProcess(name)));
        let committed = self.census.committed_lag(self.world, id);
        lag.counter = LagCounter::Committed(committed);
        let lacks_commit =
            |at: &&PartitionId| !self.world.partition(**at).state.committed.contains_key(&GroupId::Named(id));
        let uncounted = lag.delayed.iter().filter(lacks_commit).count();
        notes.extend((committed.is_some() && uncounted > 0).then_some(Note::WithoutCommit(uncounted)));
        let name = format!("group {}", self.world.names().resolve(id));
        let node = Node { entity: Entity::Group(id), name, health: Health::Up, notes, session };
        Group { node: Some(node), members, lag }
    }

    /// The client that a rebalance is waiting for. If it has since restarted, this also has its old session.
    pub(super) fn awaited_member(self, group: GroupIndex) -> Option<(String, Option<Countdown>)> {
        let coordinated = self.world.brokers.get(&self.world.coordinator_of(group)?)?.groups.get(&group)?;
        let (id, client) = coordinated.awaited_member()?;
        let name = self.world.names().resolve(client);
        let has_restarted = open_consumers(self.world).any(|consumer| {
            consumer.membership.as_ref().is_some_and(|it| !it.member.id.is_empty() && it.member.id != id)
                && self.name(consumer.id.into()) == name
        });
        let session = coordinated.session(id).filter(|_| has_restarted);
        Some((name, session.and_then(|session| self.countdown(Health::Crashed, session, 0))))
    }

    fn readers(self, consumers: &[&Consumer]) -> Vec<Reader> {
        consumers.iter().map(|it| Reader { id: it.id, unprocessed: self.records.first_unprocessed(it.id) }).collect()
    }

    /// Includes every partition in which these consumers or their group have something left to do.
    fn unfinished(self, readers: &[Reader]) -> BTreeSet<PartitionId> {
        readers.iter().flat_map(|it| it.unprocessed.keys()).chain(&self.census.backlogged).copied().collect()
    }

    /// How far a group has got in a partition.
    pub(crate) fn group_position(self, id: GroupIndex, members: &[&Consumer], at: PartitionId) -> Option<Offset> {
        group_position(self.world.partition(at), id, &self.readers(members))
    }

    fn consumer(self, consumer: &Consumer, reader: &Reader) -> Client {
        let (mut node, mut backlog) = (self.node(consumer.id.into()), Backlog::default());
        let assigned = Vec::from_iter(self.world.assigned_partitions(consumer.id));
        for partition in self.unfinished(std::slice::from_ref(reader)) {
            self.add_lag(&mut backlog, partition, reader.progress(self.world.partition(partition)));
        }
        backlog.trend = self.activity.trend(node.entity);
        let connections = self.connections(consumer.id.into(), assigned.iter().copied());
        let member = consumer.membership.as_ref().map(|membership| &membership.member);
        node.session = member.and_then(|member| self.member_session(member, node.health));
        if node.health == Health::Up {
            node.notes.extend(self.pause_note(consumer.id, assigned.len()));
            node.notes.push(match member.map(|member| member.step) {
                _ if consumer.stopped.is_some() => Note::NoOffset,
                Some(Step::Outside | Step::Ended) => Note::NotInGroup,
                Some(Step::Joining | Step::Syncing) if assigned.is_empty() => Note::Joining,
                _ => Note::Assigned(assigned),
            });
            node.notes.extend(consumer.settings.reads_committed.then_some(Note::ReadsCommitted));
            node.notes.extend((consumer.busy_until > self.now.plus_ms(DELAYED_MS)).then_some(Note::Busy));
        }
        node.notes.extend(consumer.handler().into_iter().flat_map(|handler| self.handler_notes(handler)));
        Client { node, connections, backlog, queues: Vec::new() }
    }

    /// Workers pause and resume with every poll, which is too brief to read.
    fn pause_note(self, id: ConsumerIndex, assigned: usize) -> Option<Note> {
        let is_lasting = |reason| reason != PauseReason::WorkersBusy;
        let places = self.world.places(id).filter(|(_, place)| place.assigned && place.paused.is_some_and(is_lasting));
        let paused: Vec<_> = places.map(|(partition, _)| partition).collect();
        match paused.len() {
            0 => None,
            all if all == assigned => Some(Note::Paused(None)),
            _ => Some(Note::Paused(Some(paused))),
        }
    }

    fn member_session(self, member: &Member, health: Health) -> Option<Countdown> {
        let coordinator = self.world.brokers.get(&self.world.coordinator_of(member.settings.group)?)?;
        // A member can't expire while its coordinator is frozen, or is holding its join or sync request.
        if coordinator.process != Process::Up || matches!(member.step, Step::Joining | Step::Syncing) {
            return None;
        }
        let session = coordinator.groups.get(&member.settings.group)?.session(&member.id)?;
        self.countdown(health, session, member.settings.heartbeat_ms.max(HEARTBEAT_MS_MIN).into())
    }

    /// How long ago a leader appended this offset.
    pub fn age_ms(self, partition: PartitionId, offset: Offset) -> i64 {
        self.records.written_at(partition, offset).map_or(0, |at| self.now.0 - at.0)
    }

    pub fn add_lag(self, lag: &mut Backlog, partition: PartitionId, position: Option<Offset>) {
        let Some(position) = position else { return };
        let Some((_, replica)) = readable_replica(self.world.partition(partition)) else { return };
        let end = replica.high_watermark;
        let records = records_from(&replica.log, position).map(|(_, record)| record);
        lag.add(
            partition,
            records_after(self.world.partition(partition), position),
            records.take_while(|record| record.offset < end),
            self.age_ms(partition, position),
        );
    }
}
