//! What groups promise, held against a run as it goes: who reads what, and from where.

use crate::command::{Command, GroupProtocol, Membership, Polls};
use crate::event::{
    ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, NetworkEvent, ProcessEvent, ReplicaEvent,
};
use crate::groups::member::Step;
use crate::ids::{ConsumerIndex, Endpoint, GroupId, GroupIndex, Offset, PartitionId, Tick, TopicName};
use crate::world::{Process, Violation, World};
use litemap::LiteMap;
use std::sync::Arc;

/// What is remembered of all groups.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct GroupsWatched {
    committed: LiteMap<(GroupId, PartitionId), Offset>,
    /// Who was sent to another place by its program, or by the log.
    sent: LiteMap<(ConsumerIndex, PartitionId), ()>,
    /// Since when nobody reads a partition for a group.
    unread: LiteMap<(GroupIndex, PartitionId), Tick>,
    /// Since when nothing went wrong.
    calm_since: Tick,
}

impl GroupsWatched {
    pub(in crate::world) fn after_step(&mut self, world: &World, events: &[Arc<Event>]) -> Vec<Violation> {
        if !world.has_members() {
            return Vec::new();
        }
        let mut found = Vec::new();
        for event in events {
            let partition = event.partition.unwrap_or(PartitionId::FIRST);
            found.extend(self.note(world, partition, &event.kind));
        }
        // Trouble from before a partition lost its reader excuses nothing, so there is no need to look for it.
        if !self.unread.is_empty() && (!world.is_calm() || events.iter().any(|event| disturbs(&event.kind))) {
            self.calm_since = world.tick;
        }
        found.extend(self.check_read(world));
        found
    }

    /// A committed offset goes back by a commit alone, and what a group has committed it does not read again.
    fn note(&mut self, world: &World, partition: PartitionId, kind: &EventKind) -> Option<Violation> {
        match kind {
            EventKind::Group(GroupEvent::OffsetCommitted {
                group,
                offset,
                sender: None | Some(Endpoint::Consumer(_)),
                ..
            }) => {
                self.committed.insert((*group, partition), *offset);
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => {
                self.committed.retain(|(_, partition), _| partition.topic != *topic);
            }
            // An external client can commit any offset.
            EventKind::Group(GroupEvent::OffsetExpired { group, .. } | GroupEvent::OffsetCommitted { group, .. }) => {
                self.committed.remove(&(*group, partition));
            }
            // A new coordinator may find more than anybody was told of, and lose that again.
            EventKind::Group(GroupEvent::OffsetLoaded { group, committed, .. }) => {
                let to = committed.map(|(offset, _)| offset);
                let from = *self.committed.get(&(*group, partition))?;
                let went_back = to.is_none_or(|to| to < from);
                return went_back.then_some(Violation::CommitWentBack { group: *group, partition, from, to });
            }
            EventKind::Consumer(
                consumer,
                ConsumerEvent::PositionSought { .. }
                | ConsumerEvent::PositionReset { .. }
                | ConsumerEvent::ProgramDeployed { .. }
                | ConsumerEvent::TruncationDetected { .. },
            ) => {
                self.sent.insert((*consumer, partition), ());
            }
            // An explicit offset can be ahead of the position, even of another member's.
            EventKind::Commanded(command) if matches!(command.unscoped(), Command::CommitOffset { .. }) => {
                for consumer in world.consumers.keys() {
                    self.sent.extend(world.places(*consumer).map(|(partition, _)| ((*consumer, partition), ())));
                }
            }
            EventKind::Consumer(consumer, ConsumerEvent::PartitionAssigned { .. }) => {
                self.sent.remove(&(*consumer, partition));
            }
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) => {
                let (offset, _) = records.first()?;
                let committed = *self.committed.get(&(world.group_of(*consumer), partition))?;
                let goes_on = !self.sent.contains_key(&(*consumer, partition));
                let is_again = *offset < committed && goes_on && world.may_commit(*consumer, partition);
                return is_again.then_some(Violation::ReadAgain {
                    consumer: *consumer,
                    partition,
                    offset: *offset,
                    committed,
                });
            }
            _ => {}
        }
        None
    }

    /// Each partition that a group wants to read is read by somebody, after the time that it may take.
    fn check_read(&mut self, world: &World) -> Vec<Violation> {
        let mut unread = LiteMap::new();
        let mut found = Vec::new();
        let members: Vec<_> = world.live_members().collect();
        for partition in world.partitions_of_users() {
            let live = members.iter().copied().filter(|(_, topic, _)| *topic == partition.topic);
            let mut groups: LiteMap<GroupIndex, i64> = LiteMap::new();
            for (id, _, of) in live {
                let longest = groups.entry(of.group).or_default();
                *longest = (*longest).max(world.settles_ms(id, partition, &of));
            }
            for (group, settles_ms) in groups {
                let reads = |(id, _, of): (ConsumerIndex, _, Membership)| {
                    of.group == group && world.place(id, partition).is_some_and(|place| place.assigned)
                };
                if members.iter().copied().any(reads) {
                    continue;
                }
                let since = self.unread.get(&(group, partition)).copied().unwrap_or(world.tick);
                unread.insert((group, partition), since);
                if since.max(self.calm_since).plus_ms(settles_ms) < world.tick {
                    found.push(Violation::NobodyReads { group: GroupId::Named(group), partition, since });
                }
            }
        }
        self.unread = unread;
        found
    }
}

/// Whether a group may have to find itself anew after that.
fn disturbs(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::Process(ProcessEvent::Crashed { .. })
            | EventKind::Consumer(_, ConsumerEvent::Closed)
            | EventKind::Process(
                ProcessEvent::Stopped { .. } | ProcessEvent::Started { .. } | ProcessEvent::Thawed { .. }
            )
            | EventKind::Replica(ReplicaEvent::BecameLeader { .. })
            | EventKind::Network(NetworkEvent::MessageDropped { .. })
    )
}

impl World {
    fn has_members(&self) -> bool {
        self.consumers.keys().any(|id| self.membership(*id).is_some())
    }

    /// Members whose processes run, with the topic that they read.
    fn live_members(&self) -> impl Iterator<Item = (ConsumerIndex, TopicName, Membership)> {
        self.consumers.values().filter_map(|consumer| {
            let at = self.membership(consumer.id)?;
            let polls = consumer.settings.polls == Polls::InALoop && consumer.stopped.is_none();
            let is_live = polls && at.process == Process::Up && at.member.step != Step::Ended;
            is_live.then_some((consumer.id, at.member.topic, at.member.settings))
        })
    }

    /// How long this member's group may take until the partition has a reader, when nothing goes wrong any more. Who is
    /// gone must be missed, who is busy must poll, and all must join, twice if they cooperate. By the classic protocol
    /// a member may have to hear of the partition before that.
    fn settles_ms(&self, id: ConsumerIndex, partition: PartitionId, of: &Membership) -> i64 {
        let poll_ms = i64::from(of.max_poll_interval_ms);
        let heard = self.membership(id).and_then(|at| at.member.heard().get(&partition.topic).copied());
        let hears_ms = if heard.is_some_and(|heard| partition.index < heard) {
            0
        } else {
            i64::from(crate::command::METADATA_MAX_AGE_MS)
        };
        match of.protocol {
            GroupProtocol::Classic => hears_ms + i64::from(of.session_ms) + 4 * poll_ms + 10_000,
            GroupProtocol::Consumer => i64::from(self.timings().consumer_session_ms) + 2 * poll_ms + 20_000,
        }
    }

    /// Whether everybody runs and can be reached, and all that groups have to write is written.
    fn is_calm(&self) -> bool {
        let network = &self.network;
        let is_whole = network.cut.is_empty() && network.held.is_empty() && network.drop_next.is_empty();
        let run = self.brokers.values().all(|broker| broker.process == Process::Up)
            && self.controllers.values().all(|controller| controller.process == Process::Up);
        let led = |partition: PartitionId| {
            self.partition(partition).is_deleted()
                || self.coordinator(partition).is_some_and(|leader| self.writes(leader, partition) == (true, None))
        };
        is_whole
            && self.faults().is_idle()
            && run
            && self.has_topic(TopicName::OFFSETS)
            && self.runs_by_itself()
            && self.partitions().into_iter().all(led)
    }
}
