//! Who has read which partition of its group when. A picture of a group is drawn from it; it decides nothing, and is no
//! part of a world's hash.

use crate::event::{ConsumerEvent, EventKind, ProcessEvent};
use crate::groups::{GroupPhase, Lane};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupId, GroupIndex, PartitionId, Tick};
use crate::world::{Process, World};
use rpds::RedBlackTreeMapSync as Shared;

/// Shared between snapshots: it grows with the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::world) struct Readers {
    lanes: Shared<(GroupIndex, PartitionId), Lane>,
    turns: Shared<(GroupIndex, Tick, ConsumerIndex), Turn>,
}

/// What became of a member, as a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    Starts,
    Stops,
    Crashes,
    Freezes,
    Resumes,
}

impl World {
    /// Who has read a partition for a group, until now.
    #[must_use]
    pub fn lane(&self, group: GroupIndex, partition: PartitionId) -> Lane {
        self.history.readers.lanes.get(&(group, partition)).cloned().unwrap_or_default()
    }

    /// The groups that have a member whose process has not ended, or else the last one.
    #[must_use]
    pub fn groups(&self) -> Vec<GroupIndex> {
        let mut all: Vec<(GroupIndex, bool)> = Vec::new();
        for consumer in self.consumers.values() {
            let GroupId::Named(group) = consumer.group() else { continue };
            let is_there = !matches!(consumer.process(), Process::Down { .. });
            match all.iter_mut().find(|(known, _)| *known == group) {
                Some((_, any)) => *any |= is_there,
                None => all.push((group, is_there)),
            }
        }
        let live: Vec<GroupIndex> = all.iter().filter(|(_, is_there)| *is_there).map(|(group, _)| *group).collect();
        if live.is_empty() { all.last().map(|(group, _)| *group).into_iter().collect() } else { live }
    }

    /// For how long nobody has read a partition that had a reader before, added up over all of them. How a new group
    /// shares its partitions out at first doesn't count, but what happens once somebody comes or goes.
    #[must_use]
    pub fn stopped_ms(&self, group: GroupIndex) -> i64 {
        let lanes: Vec<Lane> = self.partitions_of_users().into_iter().map(|at| self.lane(group, at)).collect();
        let Some(since) = self.counts_since(group) else { return 0 };
        let of_lane = |lane: &Lane| Some(lane.stopped_ms(lane.spans.first()?.from.max(since), self.tick));
        lanes.iter().filter_map(of_lane).sum()
    }

    /// When somebody first came or went after the group had shared its partitions out.
    #[must_use]
    pub fn counts_since(&self, group: GroupIndex) -> Option<Tick> {
        let lanes = self.partitions_of_users().into_iter().map(|at| self.lane(group, at));
        let begins = lanes.filter_map(|lane| lane.spans.first().map(|span| span.from)).min()?;
        self.turns_of(group).map(|(at, ..)| at).find(|at| *at >= begins)
    }

    /// How many processes a member of a group has had.
    #[must_use]
    pub fn starts_of(&self, member: ConsumerIndex) -> Option<u32> {
        Some(self.membership(member)?.member.starts())
    }

    /// When members of a group came and went.
    pub fn turns_of(&self, group: GroupIndex) -> impl Iterator<Item = (Tick, ConsumerIndex, Turn)> {
        let all = self.history.readers.turns.iter();
        all.filter(move |((of, ..), _)| *of == group).map(|((_, at, member), turn)| (*at, *member, *turn))
    }

    /// The broker that coordinates a group; none while nobody leads its partition.
    #[must_use]
    pub fn coordinator_of(&self, group: GroupIndex) -> Option<BrokerId> {
        self.partition_of_group(GroupId::Named(group)).and_then(|home| self.coordinator(home))
    }

    /// The state of a group at its coordinator, and its generation or epoch.
    #[must_use]
    pub fn group_state(&self, group: GroupIndex) -> Option<(GroupPhase, i32)> {
        let coordinated = self.coordinated(self.coordinator_of(group)?, group)?;
        Some((coordinated.state(), coordinated.epoch()))
    }

    /// Notes what this event, which has just changed the world, means for who reads what.
    pub(in crate::world) fn note_readers(&mut self, partition: PartitionId, kind: &EventKind) {
        match kind {
            EventKind::Consumer(consumer, ConsumerEvent::PartitionAssigned { .. } | ConsumerEvent::AwaitsReset(_)) => {
                self.note_lane(*consumer, partition, true)
            }
            EventKind::Consumer(consumer, ConsumerEvent::PartitionRevoked { .. }) => {
                self.note_lane(*consumer, partition, false)
            }
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { .. })
            | EventKind::Process(ProcessEvent::Started { at: Endpoint::Consumer(consumer) }) => {
                self.note_turn(*consumer, Turn::Starts);
            }
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Consumer(consumer), .. }) => {
                self.note_all(*consumer, false);
                self.note_turn(*consumer, Turn::Crashes);
            }
            EventKind::Consumer(consumer, ConsumerEvent::Closed) => self.note_turn(*consumer, Turn::Stops),
            EventKind::Process(ProcessEvent::Froze { at: Endpoint::Consumer(consumer) }) => {
                self.note_all(*consumer, false);
                self.note_turn(*consumer, Turn::Freezes);
            }
            EventKind::Process(ProcessEvent::Thawed { at: Endpoint::Consumer(consumer) }) => {
                self.note_all(*consumer, true);
                self.note_turn(*consumer, Turn::Resumes);
            }
            _ => {}
        }
    }

    /// The member that begins to read everything that it has, or stops.
    fn note_all(&mut self, member: ConsumerIndex, reads: bool) {
        let partitions: Vec<PartitionId> = match reads {
            true => self.places(member).map(|(partition, _)| partition).collect(),
            // What it has lost with its process is not among its places any more.
            false => self.partitions(),
        };
        partitions.into_iter().for_each(|partition| self.note_lane(member, partition, reads));
    }

    fn note_lane(&mut self, member: ConsumerIndex, partition: PartitionId, reads: bool) {
        let GroupId::Named(group) = self.group_of(member) else { return };
        let mut lane = self.lane(group, partition);
        let was_reading = lane.readers().any(|reader| reader == member);
        match (was_reading, reads) {
            (false, true) => lane.begin(member, self.tick),
            (true, false) => lane.end(member, self.tick),
            _ => return,
        }
        self.history.readers.lanes.insert_mut((group, partition), lane);
    }

    fn note_turn(&mut self, member: ConsumerIndex, turn: Turn) {
        if let GroupId::Named(group) = self.group_of(member) {
            self.history.readers.turns.insert_mut((group, self.tick, member), turn);
        }
    }
}
