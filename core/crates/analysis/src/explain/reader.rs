//! A consumer that gets nothing, and a client that does not know whom to ask.

use super::reason::{Explanation, Reason, Remedy};
use super::remedy::blocked;
use super::{mark, record, roles, transaction};
use crate::command::{Command, Polls, Schedule};
use crate::ids::{ConsumerIndex, Endpoint, MessageKind, Offset};
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::waits::Obstacle;
use crate::waits::obstacle::{asked, between, hears_metadata, stopped};
use crate::world::{Asking, BrokerView, Consumer, ConsumerView, Leading, PartitionView, Process, World};

pub(super) fn reads_nothing(view: PartitionView<'_>, id: ConsumerIndex) -> Explanation {
    let Some(consumer) = view.consumer(id) else { return Explanation::of(Reason::Unknown) };
    let client = Endpoint::Consumer(id);
    if consumer.node.stopped.is_some() {
        let offset = roles::leader(view).map_or(Offset::ZERO, |(leader, _)| leader.log.log_start);
        let remedy = Some(Remedy::Do(match consumer.node.process() {
            Process::Down { .. } => Command::Start { at: client },
            _ => Command::Seek { consumer: id, offset },
        }));
        return Explanation::of(Reason::NoOffset(id)).or(remedy);
    }
    if consumer.place.unstable {
        return transaction::keeps_offset(view.world, id);
    }
    if !consumer.next_records().is_empty() {
        return polls(view.world, consumer.node);
    }
    if consumer.place.awaits_reset()
        && let Some((leader, leading)) = roles::leader(view)
    {
        if let Some(obstacle) = between(view.world, client, leader.id.into()) {
            return blocked(view.world, Reason::KnowsNoLeader(client), obstacle);
        }
        // A new leader withholds its latest offset until its high watermark has caught up (KIP-207).
        if leader.high_watermark < leading.epoch_start {
            return mark::mark_below(view, leader, leading, leading.epoch_start);
        }
    }
    let Some(asks) = view.leader_known(client).and_then(|known| known.usable()) else {
        return knows_no_leader(view, client);
    };
    match (view.leading(asks), roles::leader(view)) {
        (Some((broker, leading)), _) => from(view, consumer, broker, leading),
        (None, Some((leader, _))) => {
            let reason = Reason::AsksAnother { client, asks, leader: leader.id };
            blocked(view.world, reason, fetch(view, consumer.node))
        }
        (None, None) => roles::no_leader(view),
    }
}

/// From a broker that takes itself for the leader.
fn from(view: PartitionView<'_>, consumer: ConsumerView<'_>, broker: BrokerView<'_>, leading: &Leading) -> Explanation {
    let is_kept_back = view.world.reads_committed(consumer.id) && consumer.position >= broker.last_stable_offset();
    if let Some(kept_back) = transaction::keeps_back(view, broker, leading)
        && is_kept_back
        && consumer.position < broker.log.log_end()
    {
        return kept_back;
    }
    let next = broker.log.batches_from(consumer.position).next().map(|batch| batch.next_offset());
    // The mark may be inside a batch, where two logs of one epoch differ. Batches are read whole.
    let is_cut = |end: &Offset| consumer.position < broker.high_watermark && *end > broker.high_watermark;
    if let Some(end) = next.filter(is_cut) {
        return mark::mark_below(view, broker, leading, end);
    }
    if consumer.position < broker.high_watermark || consumer.position < broker.log.log_start {
        return match fetch(view, consumer.node) {
            Obstacle::NotAsked { .. } | Obstacle::Busy { .. } => polls(view.world, consumer.node),
            obstacle @ Obstacle::OnTheWay(message) => blocked(view.world, Reason::OnTheWay(message), obstacle),
            obstacle => blocked(view.world, Reason::NotPolled, obstacle),
        };
    }
    if let Some(now) = roles::since(view, leading.epoch) {
        let reason = Reason::LedBefore { broker: broker.id, epoch: leading.epoch, now };
        return blocked(view.world, reason, hears_metadata(view, broker.id));
    }
    if consumer.position >= broker.log.log_end() {
        return record::not_readable(view, broker.id, consumer.position);
    }
    mark::mark_below(view, broker, leading, consumer.position.plus(1))
}

/// Records are there, and nobody has asked for them.
fn polls(world: &World, consumer: &Consumer) -> Explanation {
    blocked(world, Reason::NotPolled, next_poll(world, consumer))
}

fn next_poll(world: &World, consumer: &Consumer) -> Obstacle {
    let (who, until) = (Endpoint::Consumer(consumer.id), consumer.busy_until);
    if let Some(obstacle) = stopped(world, who) {
        return obstacle;
    }
    if let Some(until) = consumer.closes_by() {
        return Obstacle::Pauses { who, until };
    }
    let in_a_loop = consumer.settings.polls == Polls::InALoop && world.schedule == Schedule::Automatic;
    if in_a_loop && until > world.tick {
        return Obstacle::Busy { who, until };
    }
    Obstacle::NotAsked { who, kind: MessageKind::Fetch }
}

/// Where the consumer's fetch is.
fn fetch(view: PartitionView<'_>, consumer: &Consumer) -> Obstacle {
    let leader = view.leader_known(consumer.id.into()).and_then(|known| known.leader);
    match leader.map(|leader| consumer.fetch_status(leader)) {
        Some(Asking::Asked(request)) => asked(view, request),
        Some(Asking::BackOff { until }) if until > view.world.tick => {
            Obstacle::Pauses { who: consumer.id.into(), until }
        }
        _ => next_poll(view.world, consumer),
    }
}

/// A client asks one broker after the other who leads.
pub(super) fn knows_no_leader(view: PartitionView<'_>, client: Endpoint) -> Explanation {
    let known = view.leader_known(client);
    let refresh_at = known.map_or(view.world.tick, |known| known.answered.plus_ms(RETRY_BACKOFF_MS));
    let obstacle = match known.map(|known| known.asks) {
        Some(Asking::Idle) if refresh_at > view.world.tick => Obstacle::Pauses { who: client, until: refresh_at },
        Some(Asking::Asked(request)) => asked(view, request),
        Some(Asking::BackOff { until }) => Obstacle::Pauses { who: client, until },
        _ => Obstacle::NotAsked { who: client, kind: MessageKind::Metadata },
    };
    match roles::leader(view) {
        None => roles::no_leader(view),
        Some(_) => blocked(view.world, Reason::KnowsNoLeader(client), stopped(view.world, client).unwrap_or(obstacle)),
    }
}
