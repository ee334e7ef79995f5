//! Watches a quiet cluster's events, and decides when each loop is postponed and for how long.

use super::loops::{Loop, Loops};
use super::period::{Cycle, Requests};
use crate::event::{
    Appended, BrokerEvent, ClientEvent, ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, LogEvent,
    NetworkEvent, Postponed, Postponement, ReplicaEvent,
};
use crate::features::Note;
use crate::groups::GroupTurn;
use crate::groups::member::MemberTurn;
use crate::ids::{Endpoint, MessageKind, PartitionId, Tick, TopicName};
use crate::rules::quorum_voting::QuorumTurn;
use crate::state::{Message, Process};
use crate::world::{MARK_CHECKPOINT_INTERVAL_MS, World};
use litemap::LiteMap;

#[derive(Default)]
struct LoopState {
    requests: Requests,
    resumes: Option<Tick>,
}

/// The cycle of each loop in earlier gaps of the same wait. One repetition is enough to recognise it.
#[derive(Default)]
pub(in crate::world) struct KnownPeriods(LiteMap<Loop, Vec<Cycle>>);

pub(super) struct Watcher<'a> {
    /// Only between the sends of sparse traffic. Other waits keep their events, which saved links count.
    known: Option<&'a mut KnownPeriods>,
    /// The world when the watch began.
    start: &'a World,
    loops: Loops,
    states: LiteMap<Loop, LoopState>,
    /// The loops that took part at this tick.
    active: Vec<Loop>,
}

impl<'a> Watcher<'a> {
    pub(super) fn new(start: &'a World, known: Option<&'a mut KnownPeriods>) -> Self {
        Watcher { known, start, loops: Loops::of(start), states: LiteMap::new(), active: Vec::new() }
    }

    /// Whether the event is routine. Any kind that isn't listed here counts as real work.
    pub(super) fn observe(&mut self, event: &Event) -> bool {
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        match &event.kind {
            EventKind::Network(NetworkEvent::MessageSent { message, .. }) => {
                self.observe_message(message, event.tick, true)
            }
            EventKind::Network(NetworkEvent::MessageDelivered { message }) => {
                self.observe_message(message, event.tick, false)
            }
            EventKind::Network(NetworkEvent::MessageDropped { message }) => {
                message.id.kind == MessageKind::BeginQuorumEpoch
            }
            EventKind::Client(ClientEvent::LeaderDoubted { client }) => {
                self.running(Loop::Metadata(*client), event.tick).is_some()
            }
            EventKind::Broker(BrokerEvent::DutiesPlanned { broker, .. }) => {
                self.running(Loop::IsrCheck(*broker), event.tick);
                self.running(Loop::Checkpoint(*broker), event.tick);
                true
            }
            EventKind::Group(GroupEvent::OffsetCommitted {
                sender: Some(Endpoint::Consumer(consumer)),
                offset,
                ..
            }) => {
                // Traffic moves the offset in every gap, in a commit that takes as long as any other.
                self.known.is_some() || self.start.partition(partition).committed(*consumer) == Some(*offset)
            }
            EventKind::Log(LogEvent::BatchAppended { broker, batch }) => {
                let id = Loop::Commits(Some(*broker));
                let is_commit = partition.topic == TopicName::OFFSETS && self.active.contains(&id);
                let [records, bytes] = [batch.names.len(), batch.batch.encoded_len()].map(|size| size as u64);
                self.states.entry(id).or_default().requests.push_append(Appended { partition, records, bytes });
                is_commit
            }
            EventKind::Log(LogEvent::BatchCopied { .. })
            | EventKind::Replica(
                ReplicaEvent::FollowerNoted { .. }
                | ReplicaEvent::HighWatermarkAdvanced { .. }
                | ReplicaEvent::HighWatermarkLearned { .. },
            ) => partition.topic == TopicName::OFFSETS,
            EventKind::Network(NetworkEvent::AskLater { request, .. }) => {
                matches!(request.kind, MessageKind::BrokerHeartbeat | MessageKind::Metadata)
            }
            EventKind::Controller(ControllerEvent::QuorumTurned { turn, .. }) => {
                matches!(turn, QuorumTurn::NotedFetch { .. } | QuorumTurn::HeardLeader | QuorumTurn::Reminded)
            }
            EventKind::Routine(_)
            | EventKind::Noted(Note::Fetch(..))
            | EventKind::Replica(ReplicaEvent::FollowerSeen { .. } | ReplicaEvent::RequestParked { .. })
            | EventKind::Controller(
                ControllerEvent::MetadataRequestParked { .. } | ControllerEvent::HeartbeatNoted { .. },
            )
            | EventKind::Log(LogEvent::MarkCheckpointed { .. })
            | EventKind::Consumer(
                _,
                ConsumerEvent::AutoCommitted
                | ConsumerEvent::CommitConfirmed { .. }
                | ConsumerEvent::MemberTurned { turn: MemberTurn::Beats, .. },
            )
            | EventKind::Group(GroupEvent::GroupTurned { turn: GroupTurn::Heard, .. }) => true,
            _ => false,
        }
    }

    fn observe_message(&mut self, message: &Message, now: Tick, is_leaving: bool) -> bool {
        let request = message.body.request().unwrap_or(message.id);
        let route = (request.kind, request.from, request.to);
        let piles_up = self.start.process(message.id.to) == Process::Frozen
            || self.start.network.held.contains_key(&message.link());
        let id = self.loops.of_route(route).filter(|id| message.is_quiet() || matches!(id, Loop::Commits(_)));
        let Some(state) = id.filter(|_| !piles_up).and_then(|id| self.running(id, now)) else { return false };
        if is_leaving && request == message.id {
            state.requests.push(now, route);
        }
        true
    }

    /// Notes that a loop takes part at this tick. `None` if it is postponed, in which case something has disturbed it.
    fn running(&mut self, id: Loop, now: Tick) -> Option<&mut LoopState> {
        let state = self.states.entry(id).or_default();
        let is_running = state.resumes.is_none_or(|at| at <= now);
        if is_running && !self.active.contains(&id) {
            self.active.push(id);
        }
        is_running.then_some(state)
    }

    /// Ends a tick. Returns the loops to postpone, each of which will be back in step by `until`.
    pub(super) fn postponements(&mut self, world: &World, until: Tick) -> Vec<Postponement> {
        let mut postponements = Vec::new();
        for id in std::mem::take(&mut self.active) {
            if let Some(postponement) = self.plan(world, id, until.0 - world.tick.0)
                && self.loops.is_at_rest(world, id, world.tick.0 - self.start.tick.0)
            {
                let resumes = Some(world.tick.plus_ms(postponement.ms()));
                self.states.insert(id, LoopState { requests: Requests::default(), resumes });
                postponements.push(postponement);
            }
        }
        postponements
    }

    fn plan(&mut self, world: &World, id: Loop, mut span_ms: i64) -> Option<Postponement> {
        let (period_ms, what) = match id {
            Loop::IsrCheck(broker) => (world.isr_check_interval_ms(), Postponed::IsrCheck(broker)),
            Loop::Checkpoint(broker) => (MARK_CHECKPOINT_INTERVAL_MS, Postponed::Checkpoint(broker)),
            _ => {
                // Between two commits, their replication looks like a shorter loop.
                let intervals = self.loops.committers(world, id).filter_map(|it| it.settings.auto_commit_ms);
                let (requests, unit_ms) = (&self.states.get(&id)?.requests, intervals.max().unwrap_or(1).max(1).into());
                let (period_ms, cycle) = match &mut self.known {
                    Some(known) if !matches!(id, Loop::Metadata(_)) => {
                        requests.known_period(unit_ms, known.0.entry(id).or_default())?
                    }
                    _ => requests.period(unit_ms)?,
                };
                let routes = cycle.iter().map(|request| request.route).collect();
                let appends: Vec<Appended> = cycle.iter().flat_map(|request| request.appends.clone()).collect();
                if !appends.is_empty() {
                    // The last checkpoint has to see the high watermark that the commits lead to.
                    span_ms = ms_until_roll(world, &appends, period_ms).min(span_ms - MARK_CHECKPOINT_INTERVAL_MS);
                }
                (period_ms, Postponed::Requests { routes, appends })
            }
        };
        // The last periods are played, which replaces the ids and timestamps that were in use before.
        let periods = u32::try_from(span_ms / period_ms - if self.known.is_some() { 1 } else { 2 }).ok()?;
        // With five voters, the leader counts fetches in pairs.
        let periods = if id == Loop::Quorum { periods - periods % 2 } else { periods };
        (periods > 0).then_some(Postponement { period_ms, periods, what })
    }
}

/// How long these appends can repeat before some replica needs a new segment. That is real work without a timer.
fn ms_until_roll(world: &World, appends: &[Appended], period_ms: i64) -> i64 {
    let of_partition = |&Appended { partition, .. }: &Appended| {
        let bytes: u64 = appends.iter().filter(|other| other.partition == partition).map(|other| other.bytes).sum();
        let view = world.partition(partition);
        view.replicating().into_iter().filter_map(move |id| {
            let broker = view.broker(id)?;
            let (settings, active) = (broker.known.log?, broker.log.segments.active);
            let periods = i64::try_from(settings.segment_bytes.saturating_sub(active.size_bytes) / bytes).ok()?;
            let too_old_ms = active.first_timestamp_ms?.saturating_add(settings.segment_most_ms());
            Some(periods.saturating_mul(period_ms).min(too_old_ms - world.tick.0))
        })
    };
    appends.iter().flat_map(of_partition).min().unwrap_or(i64::MAX)
}
