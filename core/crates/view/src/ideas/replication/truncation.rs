//! Where logs diverge, how a replica finds that offset, and what it cuts off.

use super::{Context, draw, holds, is_selected, parcels, recent};
use crate::event::EventKind;
use crate::frame::picture::{Annotation, Parcel, ParcelState, Tone, Verdict};
use crate::frame::{CellState, Frame, TapeId};
use crate::ids::{BrokerId, Endpoint, Offset};
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::rules::truncation::TruncationPoint;
use crate::world::{Body, BrokerView};

/// Draws a record that a log has lost, in place of the frame's anonymous "lost" cell.
pub(super) fn ghost(frame: &mut Frame, broker: BrokerId, at: Offset, record: Parcel) {
    let log = TapeId::Broker(broker);
    if frame
        .picture
        .annotations_of(&log)
        .any(|drawn| matches!(drawn, Annotation::Ghost { at: other, .. } if *other == at))
    {
        return;
    }
    for tape in frame.tapes.iter_mut().filter(|tape| tape.id == log) {
        tape.cells.retain(|cell| cell.offset != at || cell.state != CellState::Lost);
    }
    let record = Parcel { record: None, state: ParcelState::Missing, ..record };
    draw::annotate(frame, &log, Annotation::Ghost { at, record });
}

/// Each log's latest truncation or power cut in the step, with the records that it hasn't got back. With
/// `headline`, each also gets a verdict.
pub(super) fn cuts(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for broker in context.partition().brokers() {
        let cut = recent(context).find_map(|(moment, event)| match *event {
            EventKind::LogTruncated { broker: id, from, to, point } if id == broker.id && to < from => {
                let is_blind = matches!(point, TruncationPoint::HighWatermark(_));
                Some((moment, to, if is_blind { "cut at its own mark" } else { "cut to match the leader" }))
            }
            EventKind::Crashed { at, log_end, lost_power: true } if at == broker.id.into() => {
                Some((moment, log_end, "lost in a power cut"))
            }
            _ => None,
        });
        let Some((moment, at, label)) = cut else { continue };
        let before = context.run.world_at(moment);
        let batches =
            before.default_partition().broker(broker.id).into_iter().flat_map(|old| old.replica.log.batches_from(at));
        let mut dropped: Vec<_> = batches.flat_map(|batch| parcels(batch)).collect();
        dropped.retain(|(_, parcel)| parcel.record.is_some_and(|id| !holds(&broker.log, id)));
        let Some((_, first)) = dropped.first() else { continue };
        if args.contains(&"headline") {
            let was_acknowledged =
                first.record.is_some_and(|id| context.partition().state.ledger.acknowledged.contains_key(&id));
            let detail = if was_acknowledged { "although it was acknowledged" } else { "it was never acknowledged" };
            let headline = format!("broker {} drops {}", broker.id, draw::record_name(first));
            draw::verdict(frame, draw::headline(broker.id, headline, detail.into(), Tone::Danger));
        }
        draw::caption(frame, format!("Broker {} no longer has {}.", broker.id, draw::record_name(first)));
        let log = TapeId::Broker(broker.id);
        draw::annotate(frame, &log, Annotation::Cut { at, label: label.into(), tone: Tone::Danger });
        dropped.into_iter().for_each(|(offset, record)| ghost(frame, broker.id, offset, record));
    }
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

/// The leader epoch of each log's last record.
pub(super) fn last_epochs(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let last = |broker: BrokerView<'_>| broker.log.batches().last().map(|batch| batch.leader_epoch());
    let leaders = context.partition().leader().map(|(leader, _)| last(leader));
    for broker in context.partition().brokers() {
        let tone = if leaders.is_some_and(|epoch| epoch != last(broker)) { Tone::Danger } else { Tone::Accent };
        draw::counter(frame, broker.id, "last epoch", last(broker), tone);
    }
}

/// The named process's latest `OffsetsForLeaderEpoch` request, and the leader's answer.
pub(super) fn epoch_question(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let sent = || {
        recent(context).filter_map(|(_, event)| match event {
            EventKind::MessageSent { message, .. } => Some(message),
            _ => None,
        })
    };
    let question = sent().find_map(|message| match message.body {
        Body::OffsetForLeaderEpoch { asked, .. } if is_selected(args, message.id.from) => Some((message.id, asked)),
        _ => None,
    });
    let Some((id, asked)) = question else { return };
    let answer = sent().find_map(|message| match message.body {
        Body::OffsetForLeaderEpochResponse { request, answer } if request == id => Some(answer),
        _ => None,
    });
    let (asker, leader) = (draw::name(frame, id.from), draw::name(frame, id.to));
    let detail = format!("{asker} asked {leader}");
    let question = draw::headline(id.to, format!("where did epoch {asked} end?"), detail, Tone::Normal);
    draw::verdict(frame, Verdict { from: Some(id.from), ..question });
    let headline = match answer {
        None => return,
        Some(Ok(LeaderAnswer::EndsAt(end))) => format!("it ended at offset {end}"),
        Some(Ok(LeaderAnswer::Ends { epoch, end })) => format!("epoch {epoch} ended at offset {end}"),
        Some(Ok(LeaderAnswer::Undefined)) => "that epoch is unknown".into(),
        Some(Err(error)) => error.name().into(),
    };
    let caption = format!("Asked about epoch {asked}, {leader} answered: {headline}.");
    let answer = draw::headline(id.from, headline, format!("{leader} answered"), Tone::Accent);
    draw::verdict(frame, Verdict { from: Some(id.to), ..answer });
    draw::caption(frame, caption);
    consequence(context, id.from, frame);
}

/// Marks a replica that had nothing to cut, or a consumer that had to go back. [`cuts`] shows the remaining case.
fn consequence(context: &Context<'_>, asker: Endpoint, frame: &mut Frame) {
    let mut kept = None;
    for (moment, event) in recent(context) {
        match event {
            EventKind::TruncationDetected { consumer, from, to } if asker == (*consumer).into() => {
                return draw::note(frame, asker, format!("goes back from {from} to {to}"), Tone::Danger);
            }
            EventKind::LogTruncated { broker, from, to, .. } if asker == (*broker).into() && to < from => return,
            EventKind::EpochEndTold { broker, ask_next: None } if asker == (*broker).into() => {
                kept = kept.or(Some((*broker, moment)));
            }
            _ => {}
        }
    }
    if let Some((id, moment)) = kept
        && let Some(broker) = context.run.world_at(moment).default_partition().broker(id)
    {
        let cut = Annotation::Cut { at: broker.log.log_end(), label: "cuts nothing".into(), tone: Tone::Accent };
        draw::annotate(frame, &TapeId::Broker(id), cut);
    }
}
