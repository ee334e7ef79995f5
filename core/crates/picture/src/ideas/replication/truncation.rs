//! Where logs diverge, how a replica finds that offset, and what it cuts off.

use std::ops::Range;
use std::sync::Arc;

use super::{Context, caption_if_current, draw, holds, is_selected, parcels, recent};
use crate::event::{ConsumerEvent, Event, EventKind, LogEvent, NetworkEvent, ProcessEvent, ReplicaEvent};
use crate::frame::picture::{Annotation, Parcel, ParcelState, Tone, Verdict};
use crate::frame::{CellState, Frame, TapeId};
use crate::ids::{BrokerId, Endpoint, MessageId, Offset};
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::rules::truncation::TruncationPoint;
use crate::words::sentence_case;
use crate::world::{Body, BrokerView, PartitionView, World};

/// Draws a record that a log has lost, in place of the frame's anonymous "lost" cell.
pub(super) fn ghost(frame: &mut Frame, broker: BrokerId, at: Offset, record: Parcel) {
    let log = TapeId::Broker(broker);
    let is_drawn = frame.picture.annotations_of(&log).any(|drawn| match drawn {
        Annotation::Ghost { at: other, .. } => *other == at,
        Annotation::Truncation { at: from, dropped, .. } => (*from..from.plus(dropped.len() as i64)).contains(&at),
        _ => false,
    });
    if !is_drawn {
        remove_lost_cells(frame, &log, at..at.plus(1));
        let record = Parcel { record: None, state: ParcelState::Missing, ..record };
        draw::annotate(frame, &log, Annotation::Ghost { at, record });
    }
}

fn remove_lost_cells(frame: &mut Frame, log: &TapeId, offsets: Range<Offset>) {
    for tape in frame.tapes.iter_mut().filter(|tape| tape.id == *log) {
        tape.cells.retain(|cell| !offsets.contains(&cell.offset) || cell.state != CellState::Lost);
    }
}

pub(super) fn cuts(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let before = |index| context.run.world_at(context.step_start + index);
    for (index, caption) in show_cuts(context.partition(), context.step_events(), &before, frame) {
        caption_if_current(context, frame, context.step_start + index, caption);
    }
}

/// A log loses its end.
#[derive(Clone, Copy, Debug)]
pub struct Cut {
    broker: BrokerId,
    at: Offset,
    /// `None` in a power cut.
    point: Option<TruncationPoint>,
}

impl Cut {
    #[must_use]
    pub fn of(event: &Event) -> Option<Cut> {
        match event.kind {
            EventKind::Log(LogEvent::LogTruncated { broker, from, to, point }) if to < from => {
                Some(Cut { broker, at: to, point: Some(point) })
            }
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Broker(broker), log_end, lost_power: true }) => {
                Some(Cut { broker, at: log_end, point: None })
            }
            _ => None,
        }
    }
}

/// Each log's latest cut among these events, with the records that it hasn't got back. `before` gives the world before
/// an event, by its index. Returns each cut's index and caption.
pub fn show_cuts(
    view: PartitionView<'_>,
    events: &[Arc<Event>],
    before: &dyn Fn(usize) -> World,
    frame: &mut Frame,
) -> Vec<(usize, String)> {
    let mut captions = Vec::new();
    for broker in view.brokers() {
        let own = events.iter().enumerate().filter(|(_, event)| event.partition.is_none_or(|it| it == view.id));
        let cut = own.filter_map(|(index, event)| Some((index, Cut::of(event)?))).rfind(|it| it.1.broker == broker.id);
        let Some((index, Cut { at, point, .. })) = cut else { continue };
        let before = before(index);
        let batches =
            before.default_partition().broker(broker.id).into_iter().flat_map(|old| old.replica.log.batches_from(at));
        let mut dropped: Vec<_> = batches
            .flat_map(|batch| parcels(batch).map(|(offset, record)| (offset, record, batch.leader_epoch())))
            .collect();
        dropped.retain(|(_, parcel, _)| parcel.record.is_some_and(|id| !holds(&broker.log, id)));
        let first = match dropped.as_slice() {
            [] => continue,
            [(_, record, _)] => draw::record_name(record),
            several => format!("{} records", several.len()),
        };
        let log = TapeId::Broker(broker.id);
        let Some(point) = point else {
            captions.push((index, format!("Broker {} no longer has {first}.", broker.id)));
            draw::annotate(
                frame,
                &log,
                Annotation::Cut { at, label: "lost in a power cut".into(), tone: Tone::Danger },
            );
            dropped.into_iter().for_each(|(offset, record, _)| ghost(frame, broker.id, offset, record));
            continue;
        };
        let is_blind = matches!(point, TruncationPoint::HighWatermark(_));
        let label = if is_blind { "cut at its high watermark" } else { "cut to match the leader" }.to_owned();
        captions.push((index, format!("Broker {} cuts off {first}.", broker.id)));
        remove_lost_cells(frame, &log, at..at.plus(dropped.len() as i64));
        let committed = before.default_partition().broker(broker.id).map(|old| old.high_watermark);
        let dropped = dropped.into_iter().map(|(offset, record, epoch)| {
            let state = if Some(offset) < committed { ParcelState::Normal } else { ParcelState::Waiting };
            (Parcel { record: None, state, ..record }, epoch)
        });
        draw::annotate(frame, &log, Annotation::Truncation { at, dropped: dropped.collect(), label });
    }
    captions
}

/// The first offset at which a replica and its leader have different records. With `rings`, there is no headline.
pub(super) fn divergence(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let Some((leader, _)) = context.partition().leader().filter(|_| !context.asking) else { return };
    let diverges = |broker: BrokerView<'_>| broker.log.parts_at(&leader.log, Offset::ZERO);
    let diverged = context.partition().brokers().find_map(|broker| Some((broker, diverges(broker)?)));
    let Some((replica, at)) = diverged else { return };
    let [ours, theirs] = [leader, replica].map(|broker| {
        let mut records = broker.log.batches_from(at).flat_map(|batch| parcels(batch));
        let key = records.find(|(offset, _)| *offset == at).and_then(|(_, record)| record.key);
        format!("{} on broker {}", key.as_deref().unwrap_or("null"), broker.id)
    });
    draw::annotate(frame, &TapeId::Broker(leader.id), Annotation::Ring { at, tone: Tone::Danger });
    if !args.contains(&"rings") {
        let headline = format!("the logs differ at offset {at}");
        draw::verdict(frame, draw::headline(replica.id, headline, format!("{ours}, {theirs}"), Tone::Danger));
    }
}

/// The named process's latest `OffsetsForLeaderEpoch` request, and the leader's answer.
pub(super) fn epoch_question(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let sent = || {
        recent(context).filter_map(|(moment, event)| match event {
            EventKind::Network(NetworkEvent::MessageSent { message, .. }) => Some((moment, message)),
            _ => None,
        })
    };
    let question = sent().find_map(|(moment, message)| match message.body {
        Body::OffsetForLeaderEpoch { asked, .. } if is_selected(args, message.id.from) => {
            Some((moment, message.id, asked))
        }
        _ => None,
    });
    let Some((asked_at, id, asked)) = question else { return };
    let answer = sent().find_map(|(moment, message)| match message.body {
        Body::OffsetForLeaderEpochResponse { request, answer } if request == id => Some((moment, answer)),
        _ => None,
    });
    // The headline stands for the message, which a story only holds up to ask about it.
    frame.messages.retain(|message| message.id != id);
    for wire in frame.wires.iter_mut().filter(|_| context.asking) {
        (wire.there.held, wire.back.held) = (false, false);
    }
    let (asker, leader) = (draw::name(frame, id.from), draw::name(frame, id.to));
    let question = draw::headline(id.to, format!("where did epoch {asked} end?"), String::new(), Tone::Normal);
    draw::uncaptioned_verdict(frame, Verdict { from: Some(id.from), ..question });
    let caption = format!("{} asks {leader} where epoch {asked} ended.", sentence_case(asker));
    caption_if_current(context, frame, asked_at, caption);
    let Some((answered_at, answer)) = answer else { return };
    let headline = match answer {
        Ok(LeaderAnswer::EndsAt(end)) => format!("it ended at offset {end}"),
        Ok(LeaderAnswer::Ends { epoch, end }) => format!("epoch {epoch} ended at offset {end}"),
        Ok(LeaderAnswer::Undefined) => "that epoch is unknown".into(),
        Err(error) => error.name().into(),
    };
    caption_if_current(context, frame, answered_at, format!("{} answers: {headline}.", sentence_case(leader)));
    let reply = draw::headline(id.from, headline, String::new(), Tone::Accent);
    draw::uncaptioned_verdict(frame, Verdict { from: Some(id.to), ..reply });
    if let Ok(LeaderAnswer::EndsAt(at) | LeaderAnswer::Ends { end: at, .. }) = answer {
        mark_epoch_end(context, id, at, frame);
    }
    consequence(context, id.from, frame);
}

/// In the leader's log, and in the follower's once the answer to `question` has arrived.
fn mark_epoch_end(context: &Context<'_>, question: MessageId, at: Offset, frame: &mut Frame) {
    let has_arrived = recent(context).any(|(_, event)| {
        let EventKind::Network(NetworkEvent::MessageDelivered { message }) = event else { return false };
        matches!(message.body, Body::OffsetForLeaderEpochResponse { request, .. } if request == question)
    });
    for node in [Some(question.to), has_arrived.then_some(question.from)].into_iter().flatten() {
        if let Endpoint::Broker(broker) = node {
            draw::annotate(frame, &TapeId::Broker(broker), Annotation::EpochEnd { at });
        }
    }
}

/// Marks a replica that had nothing to cut, or a consumer that had to go back. [`cuts`] shows the remaining case.
fn consequence(context: &Context<'_>, asker: Endpoint, frame: &mut Frame) {
    let mut kept = None;
    for (moment, event) in recent(context) {
        match event {
            EventKind::Consumer(consumer, ConsumerEvent::TruncationDetected { from, to })
                if asker == (*consumer).into() =>
            {
                return draw::note(frame, asker, format!("goes back from {from} to {to}"), Tone::Danger);
            }
            EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. })
                if asker == (*broker).into() && to < from =>
            {
                return;
            }
            EventKind::Replica(ReplicaEvent::EpochEndTold { broker, ask_next: None }) if asker == (*broker).into() => {
                kept = kept.or(Some((*broker, moment)));
            }
            _ => {}
        }
    }
    if let Some((id, moment)) = kept
        && let Some(broker) = context.run.world_at(moment).default_partition().broker(id)
    {
        let cut =
            Annotation::Truncation { at: broker.log.log_end(), dropped: Vec::new(), label: "cuts nothing".into() };
        draw::annotate(frame, &TapeId::Broker(id), cut);
    }
}
