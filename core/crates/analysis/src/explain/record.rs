//! A record that its producer has not heard of, or that nobody can read.

use super::reason::{Explanation, Fate, Reason, Remedy};
use super::remedy::blocked;
use super::{mark, reader, roles};
use crate::command::Command;
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageId, Offset, PartitionId, RecordId};
use crate::rules::acknowledge::{Answer, may_acknowledge};
use crate::rules::in_flight::Room;
use crate::rules::linger::Ready;
use crate::waits::Obstacle;
use crate::waits::obstacle::{asked, hears_metadata, no_controller, queued_behind, under_way};
use crate::world::{Asked, BrokerView, PartitionView, ProducerView, Wants, World};

/// Where a record went, if that is to be seen still: the partition whose queue, log or ledger has it.
pub(super) fn partition_of(world: &World, record: RecordId) -> Option<PartitionId> {
    let knows = |partition: &PartitionId| {
        let view = world.partition(*partition);
        let producer = view.producer(record.producer);
        let with_producer = producer.is_some_and(|producer| producer.records().any(|kept| kept == record));
        with_producer || view.state.ledger.acknowledged.contains_key(&record) || fate(view, record) != Fate::Nowhere
    };
    let all = world.partitions();
    if all.len() > 1 { all.into_iter().find(knows) } else { None }
}

pub(super) fn not_acknowledged(view: PartitionView<'_>, record: RecordId) -> Explanation {
    if view.state.ledger.acknowledged.contains_key(&record) {
        return Explanation::of(Reason::ItHas);
    }
    let known = view.producer(record.producer).filter(|producer| record.count <= producer.node.given);
    let Some(producer) = known else { return Explanation::of(Reason::Unknown) };
    if let Some(send) = producer.node.blocked_send().filter(|send| send.record == record) {
        return blocked(
            view.world,
            Reason::SendBlocked(send.on),
            Obstacle::Pauses { who: producer.id.into(), until: send.until },
        );
    }
    if producer.unsent().any(|(id, _)| *id == record) {
        return in_the_open_batch(view, producer);
    }
    if producer.retries().any(|batch| batch.names.contains(&record)) {
        return sent_again(view, producer);
    }
    let Some((Asked { request, give_up }, _)) = producer.in_flight().find(|(_, batch)| batch.names.contains(&record))
    else {
        let no_answer = may_acknowledge(producer.node.settings.acks, Offset::ZERO, Offset::ZERO) == Answer::Never;
        let reason = match no_answer {
            true => Reason::NoAnswerWanted,
            false if producer.node.ended => Reason::ProgramEnded(fate(view, record)),
            false => Reason::GivenUp(fate(view, record)),
        };
        return Explanation::of(reason);
    };
    if let Some(earlier) = queued_behind(view.world, request)
        && let Some((broker, mark)) = waits_at(view, earlier)
    {
        return at_broker(view, broker, mark).because(Reason::QueuedBehind(earlier));
    }
    if let Some(told) = waits_for_others(view, request) {
        return told;
    }
    match waits_at(view, request) {
        Some((broker, mark)) => at_broker(view, broker, mark),
        None => travels(view, Asked { request, give_up }, record),
    }
}

fn in_the_open_batch(view: PartitionView<'_>, producer: ProducerView<'_>) -> Explanation {
    let who = Endpoint::Producer(producer.id);
    if producer.leader.usable().is_none() {
        return reader::knows_no_leader(view, who);
    }
    if producer.node.needs_producer_id() {
        let reason = Reason::NoProducerId;
        return no_controller(view.world)
            .map_or(Explanation::of(reason.clone()), |obstacle| blocked(view.world, reason, obstacle));
    }
    if producer.retries().next().is_some() {
        return sent_again(view, producer).because(Reason::InTheOpenBatch);
    }
    if !matches!(producer.readiness(view.world.tick), Some(Ready::NotFor(_)))
        && let Some(told) = waits_for_answers(view, producer)
    {
        return told;
    }
    let linger_ms = i64::from(producer.node.settings.linger_ms);
    let until = producer.unsent_since().map_or(view.world.tick, |created| created.plus_ms(linger_ms));
    let lingers = blocked(view.world, Reason::InTheOpenBatch, Obstacle::Busy { who, until });
    lingers.or(Some(Remedy::Do(Command::Flush { producer: producer.id })))
}

/// Batches that failed go in order: the pause of the first ends, or a leader becomes known.
fn sent_again(view: PartitionView<'_>, producer: ProducerView<'_>) -> Explanation {
    let who = Endpoint::Producer(producer.id);
    if producer.leader.usable().is_none() {
        return reader::knows_no_leader(view, who);
    }
    let until = producer.next_retry_at().unwrap_or(view.world.tick);
    if until <= view.world.tick
        && let Some(told) = waits_for_answers(view, producer)
    {
        return told;
    }
    blocked(view.world, Reason::WillBeSentAgain, Obstacle::Pauses { who, until })
}

/// This part of the request is done, and the answer waits for that of another partition.
fn waits_for_others(view: PartitionView<'_>, request: MessageId) -> Option<Explanation> {
    let Endpoint::Broker(id) = request.to else { return None };
    view.world.brokers.get(&id)?.answered.iter().find(|part| part.request == request && part.partition == view.id)?;
    let other = |partition: PartitionId| {
        let other = view.world.partition(partition);
        let (broker, mark) = waits_at(other, request)?;
        Some(at_broker(other, broker, mark).because(Reason::WithOthers(partition)))
    };
    view.world.partitions().into_iter().find_map(other)
}

/// Another request may go only when the oldest one is answered.
fn waits_for_answers(view: PartitionView<'_>, producer: ProducerView<'_>) -> Option<Explanation> {
    let leader = producer.leader.usable()?;
    if view.room_in_flight(producer.id, leader) == Room::Free {
        return None;
    }
    let in_flight = view.world.producer_views(producer.id).flat_map(ProducerView::in_flight);
    let oldest = in_flight.map(|(asked, _)| asked).min_by_key(|asked| (asked.give_up, asked.request))?;
    let waiting = view.world.in_flight(producer.id).values().sum();
    let reason = Reason::InFlight { waiting, leader, oldest: oldest.request };
    Some(blocked(view.world, reason, asked(view, oldest)))
}

/// The broker at which a produce request waits, and the mark that it waits for.
fn waits_at(view: PartitionView<'_>, request: MessageId) -> Option<(BrokerId, Offset)> {
    let Endpoint::Broker(id) = request.to else { return None };
    let (_, leading) = view.leading(id)?;
    match leading.waiting.iter().find(|waiting| waiting.request == request)?.wants {
        Wants::HighWatermark { mark, .. } => Some((id, mark)),
        Wants::Records { .. } | Wants::Coordinator => None,
    }
}

/// It is in the log of who took it, and waits for the mark there.
fn at_broker(view: PartitionView<'_>, id: BrokerId, wanted: Offset) -> Explanation {
    let Some((broker, leading)) = view.leading(id) else { return Explanation::of(Reason::Unknown) };
    match roles::since(view, leading.epoch) {
        Some(now) => {
            let reason = Reason::LedBefore { broker: id, epoch: leading.epoch, now };
            blocked(view.world, reason, hears_metadata(view, id))
        }
        None => mark::mark_below(view, broker, leading, wanted),
    }
}

/// The request has not arrived, or its answer has not.
fn travels(view: PartitionView<'_>, request: Asked, record: RecordId) -> Explanation {
    let obstacle = asked(view, request);
    let leader = roles::leader(view).map(|(leader, _)| leader.id);
    if let Some(earlier) = queued_behind(view.world, request.request) {
        return blocked(view.world, Reason::QueuedBehind(earlier), obstacle);
    }
    let reason = match (request.request.to, leader, under_way(view.world, request.request)) {
        (Endpoint::Broker(asks), Some(leader), Some(message)) if message == request.request && asks != leader => {
            Reason::AsksAnother { client: request.request.from, asks, leader }
        }
        (_, _, Some(message)) => Reason::OnTheWay(message),
        // Nobody has it in hand: its time runs out.
        (_, _, None) => Reason::GivenUp(fate(view, record)),
    };
    blocked(view.world, reason, obstacle)
}

/// Where the record is now.
fn fate(view: PartitionView<'_>, record: RecordId) -> Fate {
    if let Some((leader, _)) = roles::leader(view)
        && let Some(offset) = offset_of(leader, record)
    {
        return if offset < leader.high_watermark { Fate::Committed(offset) } else { Fate::InLeadersLog(offset) };
    }
    let elsewhere = view.brokers().find_map(|broker| Some((broker.id, offset_of(broker, record)?)));
    elsewhere.map_or(Fate::Nowhere, |(broker, offset)| Fate::OnlyAt(broker, offset))
}

fn offset_of(broker: BrokerView<'_>, record: RecordId) -> Option<Offset> {
    let mut all = broker.log.batches().flat_map(|batch| batch.offsets_and_names());
    all.find(|(_, name)| *name == record).map(|(offset, _)| offset)
}

pub(super) fn not_readable(view: PartitionView<'_>, at: BrokerId, offset: Offset) -> Explanation {
    let Some((leader, leading)) = roles::leader(view) else { return roles::no_leader(view) };
    let has = |broker: BrokerView<'_>| name_at(broker, offset);
    let there = view.broker(at).and_then(has);
    if at != leader.id && there.is_some() && there != has(leader) && offset >= leader.log.log_start {
        let reason = Reason::NotInLeadersLog { broker: at, leader: leader.id };
        return blocked(view.world, reason, crate::waits::obstacle::fetches(view, at, leader.id, leading));
    }
    if offset < leader.log.log_start {
        Explanation::of(Reason::BelowLogStart(leader.log.log_start))
    } else if offset >= leader.log.log_end() {
        Explanation::of(Reason::BeyondLogEnd(leader.log.log_end()))
    } else if offset < leader.high_watermark {
        Explanation::of(Reason::ItHas)
    } else {
        mark::mark_below(view, leader, leading, offset.plus(1))
    }
}

/// What a broker has at an offset, and of which epoch: one record can be there twice, sent twice.
fn name_at(broker: BrokerView<'_>, offset: Offset) -> Option<(RecordId, LeaderEpoch)> {
    let batch = broker.log.batches_from(offset).next()?;
    let name = batch.offsets_and_names().find(|(at, _)| *at == offset).map(|(_, name)| name)?;
    Some((name, batch.leader_epoch()))
}
