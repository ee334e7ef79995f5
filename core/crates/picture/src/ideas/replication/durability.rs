//! The settings that protect a record, where its copies are, and whether it was lost.

use super::fate::{appended, holders, missing};
use super::truncation::ghost;
use super::{Context, broker_list, draw, is_selected};
use crate::event::{BrokerEvent, EventKind, LogEvent, ProcessEvent};
use crate::frame::picture::{Annotation, Counter, Host, Instrument, Knob, Parcel, ParcelState, Tone, Verdict};
use crate::frame::{Frame, TapeId};
use crate::ids::{Offset, RecordId};
use crate::world::BrokerView;

/// The four durability settings. The arguments (`acks`, `min`, `replicas`, `unclean`) are those to emphasise.
pub(super) fn knobs(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let world = context.world;
    let controllers = context.partition().controllers().map(|controller| (controller.image.end, controller.known));
    let brokers = context.partition().brokers().map(|broker| (broker.node.image.end, broker.known));
    let Some((_, known)) = controllers.chain(brokers).max_by_key(|(end, _)| *end) else { return };
    let mut acks: Vec<String> = Vec::new();
    for producer in world.producers.values().filter(|producer| draw::is_drawn(frame, producer.id)) {
        let setting = producer.settings.acks.to_string();
        if !acks.contains(&setting) {
            acks.push(setting);
        }
    }
    let (replicas, in_sync) = (known.partition.replicas.len(), known.partition.isr.len());
    for (name, knob, value) in [
        ("acks", Knob::Acks, acks.join("/")),
        ("min", Knob::MinInSync, known.topic.min_in_sync.to_string()),
        ("replicas", Knob::Replicas, replicas.to_string()),
        ("unclean", Knob::Unclean, if known.topic.unclean_elections { "on" } else { "off" }.to_owned()),
    ] {
        let tone = if args.contains(&name) { Tone::Accent } else { Tone::Quiet };
        if !value.is_empty() {
            draw::speak(frame, &Host::Top, &format!("{} {value}", knob.label()));
            frame.picture.add(Host::Top, Instrument::Knob(knob, Counter::new(knob.label(), value, tone)));
        }
    }
    draw::caption(frame, format!("Replicas in sync: {in_sync} of {replicas}. The minimum is {}.", known.min_in_sync()));
}

/// Which records would survive a power cut.
pub(super) fn disk(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for broker in context.partition().brokers().filter(|broker| is_selected(args, broker.id)) {
        let (start, end) = (broker.log.log_start, broker.log.log_end());
        let durable = durable_end(context, broker).max(start).min(end);
        let regions = [(start..durable, "on disk", Tone::Good), (durable..end, "in memory", Tone::Warning)];
        for (offsets, label, tone) in regions {
            draw::annotate(
                frame,
                &TapeId::Broker(broker.id),
                Annotation::Region { offsets, label: label.into(), tone },
            );
        }
    }
}

/// Records are on disk if they were flushed, or have already survived a power cut.
fn durable_end(context: &Context<'_>, broker: BrokerView<'_>) -> Offset {
    let events = context.events().iter().filter(|event| event.partition.is_none_or(|id| id == context.partition().id));
    let survived = events.fold(Offset::ZERO, |end, event| match event.kind {
        EventKind::Process(ProcessEvent::Crashed { at, log_end, lost_power: true }) if at == broker.id.into() => {
            log_end
        }
        EventKind::Log(LogEvent::LogTruncated { broker: id, to, .. }) if id == broker.id => end.min(to),
        EventKind::Broker(BrokerEvent::DiskWiped { broker: id })
        | EventKind::Log(LogEvent::ReplicaDeleted { broker: id })
            if id == broker.id =>
        {
            Offset::ZERO
        }
        _ => end,
    });
    survived.max(broker.disk.flushed)
}

/// An acknowledged record that the leader lacks, unless every copy was gone before the step. Replaces other verdicts.
pub(super) fn loss(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let Some((leader, _)) = context.partition().leader() else { return };
    let start = std::cell::LazyCell::new(|| context.run.world_at(context.step_start));
    let is_news = |id: &RecordId| {
        !start.default_partition().state.ledger.acknowledged.contains_key(id)
            || !holders(start.default_partition(), *id).is_empty()
    };
    let Some((id, offset)) = missing(context.events(), context.partition()).into_iter().find(|(id, _)| is_news(id))
    else {
        return;
    };
    let Some(record) = appended(context.run, id) else { return };
    ghost(frame, leader.id, offset, Parcel { note: "missing".into(), ..record.clone() });
    let (headline, detail) = match holders(context.partition(), id).as_slice() {
        [] => ("acknowledged, then lost", "no broker has it any more".into()),
        others => ("the new leader lacks it", format!("acknowledged; only on {}", broker_list(others))),
    };
    let caption = format!("{} was acknowledged, but the leader doesn't have it.", draw::record_name(&record));
    let record = Some(Parcel { state: ParcelState::Missing, ..record });
    frame.picture.verdicts.clear();
    draw::verdict(frame, Verdict { record, ..draw::headline(leader.id, headline, detail, Tone::Danger) });
    draw::caption(frame, caption);
}
