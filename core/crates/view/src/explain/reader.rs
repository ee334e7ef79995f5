//! A consumer that gets nothing, and a client that does not know whom to ask.

use super::path::{asked, between, blocked, hears_metadata, stopped};
use super::reason::{Explanation, Obstacle, Reason, Remedy};
use super::{mark, record, roles, transaction};
use crate::command::{Command, Polls, Schedule};
use crate::ids::{ConsumerIndex, Endpoint, MessageKind, Offset};
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::world::{Asking, Broker, Consumer, Leading, World};

pub(super) fn reads_nothing(world: &World, id: ConsumerIndex) -> Explanation {
    let Some(consumer) = world.consumers.get(&id) else { return Explanation::of(Reason::Unknown) };
    let client = Endpoint::Consumer(id);
    if consumer.stopped.is_some() {
        let offset = roles::leader(world).map_or(Offset::ZERO, |(leader, _)| leader.log.log_start);
        let remedy = Some(Remedy::Do(Command::Seek { consumer: id, offset }));
        return Explanation::of(Reason::NoOffset(id)).or(remedy);
    }
    if consumer.place.unstable {
        return transaction::keeps_offset(world, id);
    }
    if !consumer.next_records().is_empty() {
        return polls(world, consumer);
    }
    if consumer.place.awaits_reset()
        && let Some((leader, leading)) = roles::leader(world)
    {
        if let Some(obstacle) = between(world, client, leader.id.into()) {
            return blocked(world, Reason::KnowsNoLeader(client), obstacle);
        }
        // A new leader withholds its latest offset until its high watermark has caught up (KIP-207).
        if leader.high_watermark < leading.epoch_start {
            return mark::mark_below(world, leader, leading, leading.epoch_start);
        }
    }
    let Some(asks) = consumer.leader.usable() else { return knows_no_leader(world, client) };
    match (world.leading(asks), roles::leader(world)) {
        (Some((broker, leading)), _) => from(world, consumer, broker, leading),
        (None, Some((leader, _))) => {
            let reason = Reason::AsksAnother { client, asks, leader: leader.id };
            blocked(world, reason, fetch(world, consumer))
        }
        (None, None) => roles::no_leader(world),
    }
}

/// From a broker that takes itself for the leader.
fn from(world: &World, consumer: &Consumer, broker: &Broker, leading: &Leading) -> Explanation {
    let is_kept_back = world.reads_committed(consumer.id) && consumer.position >= broker.last_stable_offset();
    if let Some(kept_back) = transaction::keeps_back(world, broker, leading)
        && is_kept_back
        && consumer.position < broker.log.log_end()
    {
        return kept_back;
    }
    let next = broker.log.batches_from(consumer.position).next().map(|batch| batch.next_offset());
    // The mark may be inside a batch, where two logs of one epoch differ. Batches are read whole.
    let is_cut = |end: &Offset| consumer.position < broker.high_watermark && *end > broker.high_watermark;
    if let Some(end) = next.filter(is_cut) {
        return mark::mark_below(world, broker, leading, end);
    }
    if consumer.position < broker.high_watermark || consumer.position < broker.log.log_start {
        return match fetch(world, consumer) {
            Obstacle::NotAsked { .. } | Obstacle::Busy { .. } => polls(world, consumer),
            obstacle @ Obstacle::OnTheWay(message) => blocked(world, Reason::OnTheWay(message), obstacle),
            obstacle => blocked(world, Reason::NotPolled, obstacle),
        };
    }
    if let Some(now) = roles::since(world, leading.epoch) {
        let reason = Reason::LedBefore { broker: broker.id, epoch: leading.epoch, now };
        return blocked(world, reason, hears_metadata(world, broker.id));
    }
    if consumer.position >= broker.log.log_end() {
        return record::not_readable(world, broker.id, consumer.position);
    }
    mark::mark_below(world, broker, leading, consumer.position.plus(1))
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
fn fetch(world: &World, consumer: &Consumer) -> Obstacle {
    match consumer.leader.leader.map(|leader| consumer.fetch_status(leader)) {
        Some(Asking::Asked(request)) => asked(world, request),
        Some(Asking::BackOff { until }) if until > world.tick => Obstacle::Pauses { who: consumer.id.into(), until },
        _ => next_poll(world, consumer),
    }
}

/// A client asks one broker after the other who leads.
pub(super) fn knows_no_leader(world: &World, client: Endpoint) -> Explanation {
    let known = world.leader_known(client);
    let refresh_at = known.map_or(world.tick, |known| known.answered.plus_ms(RETRY_BACKOFF_MS));
    let obstacle = match known.map(|known| known.asks) {
        Some(Asking::Idle) if refresh_at > world.tick => Obstacle::Pauses { who: client, until: refresh_at },
        Some(Asking::Asked(request)) => asked(world, request),
        Some(Asking::BackOff { until }) => Obstacle::Pauses { who: client, until },
        _ => Obstacle::NotAsked { who: client, kind: MessageKind::Metadata },
    };
    match roles::leader(world) {
        None => roles::no_leader(world),
        Some(_) => blocked(world, Reason::KnowsNoLeader(client), stopped(world, client).unwrap_or(obstacle)),
    }
}
