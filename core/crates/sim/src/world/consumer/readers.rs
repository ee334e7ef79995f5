//! Who has read which partition of a group when, going by its members' timelines.

use crate::consumer_timeline::Turn;
use crate::groups::{GroupPhase, Lane};
use crate::ids::{BrokerId, ConsumerIndex, GroupId, GroupIndex, PartitionId, Tick};
use crate::world::{Process, World};

impl World {
    /// Who has read a partition for a group, until now.
    #[must_use]
    pub fn lane(&self, group: GroupIndex, partition: PartitionId) -> Lane {
        let mut changes = Vec::new();
        for (member, timeline) in self.timelines() {
            for claim in timeline.claims.get(&partition).into_iter().flat_map(|it| it.entries(Tick::ZERO..self.tick)) {
                let reads = claim.value.is_some_and(|claim| claim.group == GroupId::Named(group) && !claim.is_frozen);
                changes.push((claim.since, claim.event, member, reads));
            }
        }
        changes.sort_by_key(|(at, event, ..)| (*at, *event));
        let (mut lane, mut readers) = (Lane::default(), Vec::new());
        for (at, _, member, reads) in changes {
            if reads && !readers.contains(&member) {
                readers.push(member);
                lane.begin(member, at);
            } else if !reads && readers.contains(&member) {
                readers.retain(|reader| *reader != member);
                lane.end(member, at);
            }
        }
        lane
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
    pub fn turns_of(&self, group: GroupIndex) -> impl Iterator<Item = (Tick, ConsumerIndex, Turn)> + use<> {
        let mut all = Vec::new();
        for (member, timeline) in self.timelines() {
            let turns = timeline.turns.entries(Tick::ZERO..self.tick).filter(|it| it.value.0 == GroupId::Named(group));
            for turn in turns {
                // A restart only counts as a start.
                all.pop_if(|(at, earlier, _)| (*at, *earlier) == (turn.since, member));
                all.push((turn.since, member, turn.value.1));
            }
        }
        all.sort_by_key(|(at, ..)| *at);
        all.into_iter()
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
}
