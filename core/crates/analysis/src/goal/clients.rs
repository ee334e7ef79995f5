//! Numbers of what producers and consumers are doing now.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use super::{Fate, OfFeature, Quantity, Sight, partitions, reference, sends};
use crate::event::{ConsumerEvent, Event, EventKind, LogEvent, ProducerEvent};
use crate::ids::{ConsumerIndex, Endpoint, GroupId, GroupIndex, PartitionId, ProducerIndex, Tick};
use crate::lag::backlog;
use crate::narration::Sentence;
use crate::queries::{Health, read_source, readable_replica};
use crate::world::{Consumer, PartitionView, Process, Turn, World};

/// How far back a backlog's growth looks.
const GROWTH_MS: i64 = 6_000;
/// Each end of that period takes the least backlog of this long, so that a batch that is passing through doesn't count.
const SMOOTHING_MS: i64 = 1_000;
const LATEST_RECORDS: usize = 20;

/// The table in `reference.rs` defines each of these.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfClient {
    Running(Endpoint),
    Frozen,
    Unsent(ProducerIndex),
    Pending(ProducerIndex),
    Flushing(ProducerIndex),
    LastBatch(ProducerIndex),
    WaitMs(ProducerIndex),
    LongestWaitMs(ProducerIndex),
    StoredTwice,
    Doubled,
    Skipped,
    Unseen(ConsumerIndex),
    Unfinished(GroupIndex),
    LongestBacklog,
    BacklogGrowth,
    BusyMs,
    RemoteReaders,
    Members,
    LateJoiners,
    GaveUp,
}

impl From<OfClient> for Quantity {
    fn from(of: OfClient) -> Self {
        Quantity::OfClient(of)
    }
}

impl OfClient {
    pub(super) fn read(self, sight: &Sight) -> Option<i64> {
        let (world, events, now) = (&sight.world, sight.happened(), sight.now);
        let count = match self {
            OfClient::Running(id) => usize::from(exists(world, id) && Health::of(world, id) == Health::Up),
            OfClient::Frozen => {
                let brokers = world.brokers.values().map(|broker| broker.process);
                let all = brokers.chain(world.consumers.values().map(Consumer::process));
                all.filter(|process| *process == Process::Frozen).count()
            }
            OfClient::Unsent(id) => world.producer_views(id).map(|view| view.unsent().count()).sum(),
            OfClient::Pending(id) => sight.summarizer().pending_of(id),
            OfClient::Flushing(id) => usize::from(is_flushing(world, events, id)),
            OfClient::LastBatch(id) => sends::batches(events, id).next()?.len(),
            OfClient::WaitMs(id) => {
                let acknowledged = sends::records(events, id).find(|record| record.fate == Fate::Acknowledged);
                let pending_ms = oldest_pending(world, id).map(|since| now.0 - since.0);
                return pending_ms.max(acknowledged.map(|record| record.wait_ms(now)));
            }
            OfClient::LongestWaitMs(id) => {
                return sends::records(events, id).take(LATEST_RECORDS).map(|record| record.wait_ms(now)).max();
            }
            OfClient::StoredTwice => sight.summarizer().stored_twice(),
            OfClient::Doubled => partitions::all(world).map(doubled).sum(),
            OfClient::Skipped => sight.summarizer().counts().skipped,
            OfClient::Unseen(id) => return sight.summarizer().unseen_by(id),
            OfClient::Unfinished(group) => {
                let done = OfFeature::Done(group).read(sight)?;
                return Some((partitions::acknowledged(world) as i64 - done).max(0));
            }
            OfClient::LongestBacklog => {
                world.consumers.keys().map(|id| backlog(world, sight.summarizer(), *id)).max()?
            }
            OfClient::BacklogGrowth => return Some(backlog_growth(events, now)),
            OfClient::BusyMs => return Some(running(world).map(|it| it.busy_until.0 - now.0).fold(0, i64::max)),
            OfClient::RemoteReaders => world.consumers.keys().filter(|id| is_remote(sight.partition(), **id)).count(),
            OfClient::Members => running(world).filter(|it| it.membership.is_some()).count(),
            OfClient::LateJoiners => late_joiners(sight),
            OfClient::GaveUp => running(world).filter(|member| has_given_up(world, member)).count(),
        };
        Some(count as i64)
    }

    pub(super) fn words(self) -> Sentence {
        Sentence::new().say(match self {
            OfClient::Running(id) => format!("whether {id} is running (1 = yes)"),
            OfClient::Frozen => "frozen brokers and consumers".into(),
            OfClient::Unsent(id) => format!("records that {id} hasn't sent yet"),
            OfClient::Pending(id) => format!("records that {id} is still trying to deliver"),
            OfClient::Flushing(id) => format!("whether {id} is flushing (1 = yes)"),
            OfClient::LastBatch(id) => format!("records in {id}'s last batch"),
            OfClient::WaitMs(id) => format!("time that {id} waits for an acknowledgement"),
            OfClient::LongestWaitMs(id) => format!("longest wait of {id}'s latest records"),
            OfClient::StoredTwice => "records that are stored more than once".into(),
            OfClient::Doubled => "records with the same origin as an earlier one".into(),
            OfClient::Skipped => "skipped records".into(),
            OfClient::Unseen(id) => format!("records that {id} has missed"),
            OfClient::Unfinished(group) => format!("records that group {group} hasn't finished"),
            OfClient::LongestBacklog => "most records that one consumer has to finish".into(),
            OfClient::BacklogGrowth => "recent growth of a partition's unread records".into(),
            OfClient::BusyMs => "time until every consumer has finished its poll, in ms".into(),
            OfClient::RemoteReaders => "consumers that read from another zone".into(),
            OfClient::Members => "running members".into(),
            OfClient::LateJoiners => "members that started while another was busy".into(),
            OfClient::GaveUp => "members that have given up all their partitions".into(),
        })
    }
}

impl fmt::Display for OfClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (word, argument): (_, &dyn fmt::Display) = match self {
            OfClient::Running(id) => ("running", id),
            OfClient::Unsent(id) => ("unsent", id),
            OfClient::Pending(id) => ("pending", id),
            OfClient::Flushing(id) => ("flushing", id),
            OfClient::LastBatch(id) => ("last-batch", id),
            OfClient::WaitMs(id) => ("wait-ms", id),
            OfClient::LongestWaitMs(id) => ("longest-wait-ms", id),
            OfClient::Unseen(id) => ("unseen", id),
            OfClient::Unfinished(group) => ("unfinished", group),
            alone => return f.write_str(reference::name_of(&(*alone).into())),
        };
        write!(f, "{word} {argument}")
    }
}

fn exists(world: &World, client: Endpoint) -> bool {
    match client {
        Endpoint::Producer(id) => world.producers.contains_key(&id),
        Endpoint::Consumer(id) => world.consumers.contains_key(&id),
        Endpoint::Broker(_) | Endpoint::Controller(_) => false,
    }
}

fn running(world: &World) -> impl Iterator<Item = &Consumer> {
    world.consumers.values().filter(|consumer| consumer.process() == Process::Up)
}

fn oldest_pending(world: &World, id: ProducerIndex) -> Option<Tick> {
    world.producer_views(id).filter_map(|view| view.incomplete_since()).min()
}

/// Whether a batch from before its last `flush` is still incomplete.
#[must_use]
pub fn is_flushing(world: &World, events: &[Arc<Event>], producer: ProducerIndex) -> bool {
    let Some(since) = oldest_pending(world, producer) else { return false };
    let mut later = events.iter().rev().take_while(|event| event.tick >= since);
    later.any(|event| matches!(event.kind, EventKind::Producer(id, ProducerEvent::FlushAsked) if id == producer))
}

fn doubled(view: PartitionView<'_>) -> usize {
    let Some((_, replica)) = readable_replica(view) else { return 0 };
    let mut origins = BTreeSet::new();
    let records = replica.log.batches().flat_map(|batch| batch.offsets_and_names());
    records.filter(|(_, id)| !origins.insert(view.world.origin_of(*id))).count()
}

fn is_remote(view: PartitionView<'_>, id: ConsumerIndex) -> bool {
    read_source(view, id).is_some_and(|broker| view.world.zone_of(broker.into()) != view.world.zone_of(id.into()))
}

/// One partition's unread records, relative to now, while going back in time.
#[derive(Clone, Copy, Default)]
struct Level {
    current: i64,
    least_lately: i64,
    least_earlier: Option<i64>,
}

fn backlog_growth(events: &[Arc<Event>], now: Tick) -> i64 {
    let mut levels: BTreeMap<PartitionId, Level> = BTreeMap::new();
    for event in events.iter().rev().take_while(|event| now.0 - event.tick.0 < GROWTH_MS + SMOOTHING_MS) {
        let change = match &event.kind {
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => batch.names.len() as i64,
            EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => -(records.len() as i64),
            _ => continue,
        };
        let level = levels.entry(event.partition.unwrap_or(PartitionId::FIRST)).or_default();
        let (after, age_ms) = (level.current, now.0 - event.tick.0);
        level.current -= change;
        if age_ms < SMOOTHING_MS {
            level.least_lately = level.least_lately.min(level.current);
        } else if age_ms >= GROWTH_MS {
            level.least_earlier = Some(level.least_earlier.unwrap_or(after).min(level.current));
        }
    }
    let of_users = levels.iter().filter(|(id, _)| !id.topic.is_internal());
    of_users.map(|(_, level)| level.least_lately - level.least_earlier.unwrap_or(level.current)).max().unwrap_or(0)
}

/// When a group's member last started.
fn started_at(world: &World, member: &Consumer) -> Option<Tick> {
    let GroupId::Named(group) = member.group() else { return None };
    let starts = world.turns_of(group).filter(|(_, id, turn)| *id == member.id && *turn == Turn::Starts);
    starts.map(|(at, ..)| at).max()
}

fn late_joiners(sight: &Sight) -> usize {
    let world = &sight.world;
    let polled_at = |member: &Consumer| {
        sight.happened().iter().rev().find_map(|event| match event.kind {
            EventKind::Consumer(id, ConsumerEvent::RecordsRead { .. }) if id == member.id => Some(event.tick),
            _ => None,
        })
    };
    let busy = running(world).filter(|member| member.busy_until > sight.now);
    let Some(busy_since) = busy.filter_map(polled_at).min() else { return 0 };
    running(world).filter(|member| started_at(world, member) > Some(busy_since)).count()
}

fn has_given_up(world: &World, member: &Consumer) -> bool {
    let (GroupId::Named(group), Some(started)) = (member.group(), started_at(world, member)) else { return false };
    let spans = world.partitions_of_users().into_iter().flat_map(|id| world.lane(group, id).spans);
    let own: Vec<_> = spans.filter(|span| span.member == member.id && span.from >= started).collect();
    !own.is_empty() && own.iter().all(|span| span.until.is_some())
}
