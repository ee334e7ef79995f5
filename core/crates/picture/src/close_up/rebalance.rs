//! A consumer group: who reads which partition, what piles up, and who was reading when.

use std::ops::Range;

use kafka_lab_model::assignors::Assignor;

use super::{Body, Scene};
use crate::cluster::{Health, Tone};
use crate::command::{GroupProtocol, Membership, OffsetReset};
use crate::consumer_chart::busy_periods;
use crate::event::{ConsumerEvent, EventKind, GroupEvent, NetworkEvent, ProcessEvent};
use crate::groups::GroupPhase;
use crate::groups::member::{MemberTurn, Step};
use crate::ids::{ConsumerIndex, Endpoint, GroupId, GroupIndex, MessageKind, PartitionId, Tick};
use crate::narration::count;
use crate::waits::running_leader;
use crate::world::{Consumer, Process, Turn};

/// How many records a lane has before its position, and after it.
pub const READ_SLOTS: i64 = 4;
const WAITING_MAX: usize = 30;
const REFUSED: &str = "commit refused";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rebalance {
    pub producer: Option<Body>,
    /// Such as "generation 2".
    pub state: String,
    pub is_rebalancing: bool,
    pub lanes: Vec<GroupLane>,
    pub members: Vec<GroupMember>,
    /// What the chart and its figures cover, in milliseconds.
    pub period: Range<i64>,
    /// What was done to members, such as "c3 starts".
    pub changes: Vec<(i64, String)>,
    /// When each round of the classic protocol ended.
    pub rounds: Vec<i64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupLane {
    pub partition: PartitionId,
    /// Its owner, as long as that can reach a running leader.
    pub reader: Option<ConsumerIndex>,
    /// Those that take it for their own, but aren't its reader.
    pub claimants: Vec<ConsumerIndex>,
    /// From its reader's position, or from where its next reader will start.
    pub waiting: Range<i64>,
    pub records: Vec<(i64, String)>,
    pub spans: Vec<(ConsumerIndex, Range<i64>)>,
    pub gaps: Vec<Range<i64>>,
    /// Those of the gaps in which it was given up after one cooperative round, and waited for a second.
    pub second_rounds: Vec<Range<i64>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupMember {
    pub id: ConsumerIndex,
    pub body: Body,
    /// The record that it got last.
    pub latest: Option<(PartitionId, i64)>,
    pub busy: Vec<Range<i64>>,
    /// When the coordinator last got a heartbeat from it, in milliseconds.
    pub heard_at: Option<i64>,
    /// It isn't running, or can't reach the coordinator.
    pub is_silent: bool,
}

impl Scene<'_> {
    pub(super) fn rebalance(self) -> Rebalance {
        let Some(&group) = self.world.groups().first() else { return Rebalance::default() };
        let start = self.step_events().first().map_or(self.now, |event| event.tick);
        let all = || self.world.consumers.values().filter(|it| it.group() == GroupId::Named(group));
        // The group keeps a static member's place.
        let members: Vec<_> = all().filter(|it| !crate::queries::has_left(it)).collect();
        let is_classic =
            members.iter().filter_map(|it| it.settings.member).all(|it| it.protocol == GroupProtocol::Classic);
        let (phase, generation) = self.world.group_state(group).unwrap_or((GroupPhase::Empty, 0));
        let mut generations = Vec::from_iter(self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Group(GroupEvent::GroupTurned { group: of, coordinated, .. }) if *of == group => {
                Some((event.tick, coordinated.epoch()))
            }
            _ => None,
        }));
        generations.dedup_by_key(|(_, generation)| *generation);
        let changes = self.world.turns_of(group).filter(|(at, ..)| *at >= start).map(|(at, id, turn)| {
            let verb = match turn {
                Turn::Starts => "starts",
                Turn::Stops => "stops",
                Turn::Crashes => "crashes",
                Turn::Freezes => "freezes",
                Turn::Resumes => "resumes",
            };
            (at.0, self.world.names().resolve(format!("{id} {verb}")))
        });
        let crashes = self.step_events().iter().filter_map(|event| match event.kind {
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Broker(id), .. }) => {
                Some((event.tick.0, format!("broker {id} crashes")))
            }
            _ => None,
        });
        let mut changes = Vec::from_iter(changes.chain(crashes));
        changes.sort_by_key(|(at, _)| *at);
        // A coordinator that is down has forgotten the number.
        let is_forgotten = generation == 0 && generations.iter().any(|(_, earlier)| *earlier > 0);
        let state = format!("{} {generation}", if is_classic { "generation" } else { "group epoch" });
        let handovers = self.handovers(&members);
        Rebalance {
            producer: self.world.producers.keys().next().map(|id| self.body(*id)),
            state: if is_forgotten { "unavailable".to_owned() } else { state },
            is_rebalancing: !matches!(phase, GroupPhase::Stable | GroupPhase::Empty),
            lanes: self
                .world
                .partitions_of_users()
                .into_iter()
                .map(|id| self.lane(group, id, &members, start).with_handovers(&handovers))
                .collect(),
            members: members.iter().map(|it| self.member(it, start)).collect(),
            period: start.0..self.now.0,
            changes,
            rounds: generations
                .iter()
                .filter(|(at, it)| is_classic && *at > start && *it > 0)
                .map(|(at, _)| at.0)
                .collect(),
        }
    }

    /// When cooperative members gave up a partition because a round told them to, and not because they left.
    fn handovers(self, members: &[&Consumer]) -> Vec<(PartitionId, i64)> {
        let is_cooperative = |it: &&&Consumer| {
            let is_it = |it: Membership| {
                it.protocol == GroupProtocol::Classic && it.strategies.first == Assignor::CooperativeSticky
            };
            it.settings.member.is_some_and(is_it)
        };
        let mut all = Vec::new();
        for id in members.iter().filter(is_cooperative).map(|it| it.id) {
            // They only count once the member joins again.
            let (mut is_out, mut given_up) = (false, Vec::new());
            for event in self.step_events() {
                let has_left = match event.kind {
                    EventKind::Consumer(consumer, ConsumerEvent::PartitionRevoked { .. })
                        if consumer == id && !is_out =>
                    {
                        given_up.extend(event.partition.map(|partition| (partition, event.tick.0)));
                        false
                    }
                    EventKind::Consumer(consumer, ConsumerEvent::MemberTurned { turn: MemberTurn::Joins, .. })
                        if consumer == id =>
                    {
                        all.append(&mut given_up);
                        is_out = false;
                        false
                    }
                    EventKind::Consumer(
                        consumer,
                        ConsumerEvent::MemberTurned { turn: MemberTurn::FellOut | MemberTurn::Ended, .. }
                        | ConsumerEvent::Closed,
                    ) => consumer == id,
                    EventKind::Process(ProcessEvent::Crashed { at, .. }) => at == id.into(),
                    _ => false,
                };
                if has_left {
                    given_up.clear();
                    is_out = true;
                }
            }
        }
        all
    }

    fn lane(self, group: GroupIndex, partition: PartitionId, members: &[&Consumer], start: Tick) -> GroupLane {
        let (owners, view) = (self.world.lane(group, partition), self.world.partition(partition));
        let lane = self.while_reachable(&owners, partition);
        let replica = view.leader().map(|(leader, _)| leader).or_else(|| view.brokers().next()).map(|it| it.replica);
        let (owner, end) = (owners.readers().next_back(), replica.map_or(0, |it| it.log.log_end().0));
        // A live cluster has no events to go by, only its world.
        let reader = owner.filter(|id| running_leader(view).is_some() && lane.readers().any(|reader| reader == *id));
        let committed = view.state.committed.get(&GroupId::Named(group)).copied();
        let rewinds = members.iter().any(|it| it.settings.auto_offset_reset == OffsetReset::Earliest);
        let position = owner.and_then(|id| view.place(id)).map(|place| place.position).or(committed);
        let position = position.map_or(if rewinds { 0 } else { end }, |offset| offset.0.min(end));
        let claims = |it: &&&Consumer| {
            !matches!(it.process(), Process::Down { .. }) && view.place(it.id).is_some_and(|place| place.assigned)
        };
        let spans = lane.spans.iter().map(|it| (it.member, it.from.max(start).0..it.until.unwrap_or(self.now).0));
        // Before that, it had no reader to lose.
        let first_read = owners.spans.iter().map(|it| it.from).min().unwrap_or(self.now);
        GroupLane {
            partition,
            reader,
            claimants: members.iter().filter(claims).map(|it| it.id).filter(|id| Some(*id) != reader).collect(),
            waiting: position..end,
            second_rounds: Vec::new(),
            records: replica
                .into_iter()
                .flat_map(|it| super::keys(it, position - READ_SLOTS))
                .take(WAITING_MAX)
                .collect(),
            spans: spans.filter(|(_, period)| !period.is_empty()).collect(),
            gaps: lane.gaps(start.max(first_read), self.now).into_iter().map(|(from, until)| from.0..until.0).collect(),
        }
    }

    fn member(self, consumer: &Consumer, start: Tick) -> GroupMember {
        let (id, mut latest, mut is_refused) = (consumer.id, None, false);
        let busy = busy_periods(self.world, id, start..self.now);
        let busy = busy.into_iter().map(|period| period.start.max(start).0..period.end.0).collect();
        for event in self.step_events() {
            match &event.kind {
                EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) if *consumer == id => {
                    latest = event.partition.zip(records.last().map(|(offset, _)| offset.0)).or(latest);
                }
                EventKind::Consumer(consumer, ConsumerEvent::CommitRefused { .. }) if *consumer == id => {
                    is_refused = true
                }
                EventKind::Consumer(
                    consumer,
                    ConsumerEvent::CommitConfirmed { .. } | ConsumerEvent::PartitionAssigned { .. },
                ) => {
                    is_refused &= *consumer != id;
                }
                _ => {}
            }
        }
        let (owned, left_ms) = (self.world.places(id).count(), consumer.busy_until.0 - self.now.0);
        let step = consumer.membership.as_ref().map(|it| it.member.step);
        let (status, tone) = match step {
            _ if self.world.brokers.keys().all(|it| self.is_cut(id.into(), (*it).into())) => {
                ("cut off".into(), Tone::Danger)
            }
            _ if is_refused => (REFUSED.into(), Tone::Danger),
            Some(Step::Outside) if left_ms > 0 => ("busy, and out".into(), Tone::Danger),
            _ if left_ms > 0 => (format!("busy for {} s", (left_ms + 999) / 1_000), Tone::Warning),
            Some(Step::Member) if owned == 0 => ("has nothing".into(), Tone::Warning),
            _ if owned == 0 => ("waits for group".into(), Tone::Danger),
            _ => (count(owned, "partition"), Tone::Quiet),
        };
        let body = self.body(id).saying(status, tone);
        let heard_at = self.events.iter().rev().find_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::MessageDelivered { message })
                if message.id.kind == MessageKind::GroupHeartbeat && message.id.from == id.into() =>
            {
                Some(event.tick.0)
            }
            _ => None,
        });
        let coordinator = consumer.settings.member.and_then(|it| self.world.coordinator_of(it.group));
        let is_silent = body.health != Health::Up || coordinator.is_none_or(|it| self.is_cut(id.into(), it.into()));
        GroupMember { id, latest: latest.filter(|_| body.health == Health::Up), body, busy, heard_at, is_silent }
    }
}

impl GroupLane {
    fn with_handovers(self, handovers: &[(PartitionId, i64)]) -> Self {
        let second_rounds = self.gaps.iter().filter(|gap| handovers.contains(&(self.partition, gap.start)));
        GroupLane { second_rounds: second_rounds.cloned().collect(), ..self }
    }

    fn unread_tenths(&self) -> i64 {
        tenths(&self.gaps)
    }

    #[must_use]
    pub fn unread(&self) -> Option<String> {
        (!self.gaps.is_empty()).then(|| seconds(self.unread_tenths()))
    }
}

/// Their time in all, rounded up to tenths of a second.
fn tenths(periods: &[Range<i64>]) -> i64 {
    (periods.iter().map(|period| period.end - period.start).sum::<i64>() + 99) / 100
}

fn seconds(tenths: i64) -> String {
    format!("{}.{} s", tenths / 10, tenths % 10)
}

impl Rebalance {
    /// Each figure and its label. They add up what the lanes and the chart show.
    #[must_use]
    pub fn figures(&self) -> [(String, &'static str); 3] {
        let lanes = || self.lanes.iter();
        [
            (lanes().map(|it| it.waiting.end - it.waiting.start).sum::<i64>().to_string(), "to read"),
            (format!("{} of {}", lanes().filter(|it| !it.gaps.is_empty()).count(), self.lanes.len()), "lost a reader"),
            (seconds(lanes().map(GroupLane::unread_tenths).sum()), "unread in all"),
        ]
    }

    /// How much of the unread time was spent waiting for a second round, if any.
    #[must_use]
    pub fn second_round(&self) -> Option<String> {
        Some(self.lanes.iter().map(|it| tenths(&it.second_rounds)).sum()).filter(|sum| *sum > 0).map(seconds)
    }

    pub(super) fn caption(&self) -> String {
        let [_, (paused, _), (time, _)] = self.figures();
        match self.lanes.iter().filter(|it| it.reader.is_none()).count() {
            0 if self.members.iter().any(|it| it.body.status == REFUSED) => {
                "The coordinator has refused a commit.".into()
            }
            0 if self.lanes.iter().all(|it| it.gaps.is_empty()) => "Each partition has one reader.".into(),
            0 if let Some(second) = self.second_round() => {
                format!("{paused} partitions went without a reader for {time}, {second} of it waiting for round 2.")
            }
            0 => format!("{paused} partitions went without a reader, for {time} in all."),
            unread => format!("Nobody is reading {unread} of the {} partitions.", self.lanes.len()),
        }
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let lane = |it: &GroupLane| {
            let reader = it.reader.map_or("no reader".into(), |id| format!("read by {id}"));
            let claims: String = it.claimants.iter().map(|id| format!(", claimed by {id}")).collect();
            let unread = it.unread().map(|time| format!(", unread for {time}")).unwrap_or_default();
            format!(
                "Partition {}: {reader}{claims}, {} to read{unread}.",
                it.partition.index,
                it.waiting.clone().count()
            )
        };
        let figures = self.figures().map(|(value, label)| format!("{value} {label}")).join(", ");
        let second = self.second_round().map(|time| format!(", {time} of it waiting for round 2")).unwrap_or_default();
        let group = format!("Group: {}, {}, {figures}{second}.", self.state, count(self.rounds.len(), "round"));
        self.lanes.iter().map(lane).chain(self.members.iter().map(|it| it.body.describe([]))).chain([group]).collect()
    }
}
