//! A consumer group: who owns which partition, who holds the others up.

use super::{Context, announce, consumers, draw};
use crate::consumer_chart::busy_periods;
use crate::event::{ConsumerEvent, EventKind};
use crate::frame::picture::{Chip, Instrument, Tone, Verdict};
use crate::frame::{Frame, GroupLane};
use crate::groups::GroupPhase;
use crate::groups::member::Step;
use crate::ids::{GroupId, GroupIndex, TopicName};
use crate::seam::Part;
use crate::waits::at_coordinator;
use crate::words::duration;
use crate::world::{Consumer, Process};

/// Makes the lanes start just before the step and cover this many seconds, until the run outlasts them: `seconds 15`.
pub(super) fn seconds(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    const LEAD_MS: i64 = 3_000;
    let Some(length_ms) = args.first().and_then(|word| word.parse::<u16>().ok()).map(|s| i64::from(s) * 1_000) else {
        return;
    };
    let step_began = context.step_events().first().map_or(frame.tick, |event| event.tick);
    let lanes = frame.groups.iter().flat_map(|group| &group.lanes);
    let first_read = lanes.filter_map(|lane| Some(lane.lane.spans.first()?.from)).min().unwrap_or(frame.tick);
    let start = step_began.plus_ms(-LEAD_MS).max(first_read);
    frame.picture.time_window = Some(start..start.plus_ms(length_ms)).filter(|window| frame.tick <= window.end);
}

/// Each member's partitions, and the times when it was too busy to read them. Earlier steps' gaps turn grey.
pub(super) fn members(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let now = frame.tick;
    let step_began = context.step_events().first().map_or(now, |event| event.tick);
    for group in &mut frame.groups {
        if group.counts_since.is_some_and(|since| since < step_began) {
            group.counts_since = Some(step_began);
            group.stopped_ms = group.lanes.iter().map(|lane| lane.lane.stopped_ms(step_began, now)).sum();
        }
    }
    for &id in context.world.consumers.keys() {
        let periods = busy_periods(context.world, id, step_began..now);
        frame.picture.busy.extend(periods.into_iter().map(|period| (id, period)));
    }
    for group in frame.groups.clone() {
        let chip = |lane: &GroupLane, solid, tone| {
            let is_one_topic = group.lanes.iter().all(|lane| lane.partition.topic == TopicName::FIRST);
            let text = if is_one_topic { lane.partition.index.to_string() } else { lane.partition.to_string() };
            Chip { text, solid, tone }
        };
        for consumer in members_of(context, group.group) {
            let id = consumer.id;
            let owned = group.lanes.iter().filter(|lane| lane.lane.readers().any(|reader| reader == id));
            let chips = owned.map(|lane| match lane.reader() == Some(id) {
                true => chip(lane, true, Tone::Accent),
                false => chip(lane, false, Tone::Danger),
            });
            let chips: Vec<Chip> = chips.collect();
            // The chips replace the last note, which lists the same partitions.
            if let Some(actor) = frame.actors.iter_mut().find(|actor| actor.id == id.into()) {
                actor.lines.pop_if(|_| consumer.process() == Process::Up);
                let label = match chips.iter().any(|chip| chip.solid) {
                    true => "has",
                    false if chips.is_empty() => "reads nothing",
                    false => "lost",
                };
                frame.picture.add(id, Instrument::Chips { label: label.into(), chips });
            }
        }
        let free = group.lanes.iter().filter(|lane| lane.reader().is_none());
        let tone = if group.counts_since.is_some() { Tone::Danger } else { Tone::Quiet };
        let chips: Vec<Chip> = free.map(|lane| chip(lane, true, tone)).collect();
        if let Some(id) = context.world.coordinator_of(group.group).filter(|id| draw::is_drawn(frame, *id)) {
            let label = if chips.is_empty() { "every partition has a reader" } else { "no reader" };
            frame.picture.add(id, Instrument::Chips { label: label.into(), chips });
        }
    }
}

fn members_of<'a>(context: &Context<'a>, group: GroupIndex) -> impl Iterator<Item = &'a Consumer> + use<'a> {
    context.world.consumers.values().filter(move |consumer| consumer.group() == GroupId::Named(group))
}

/// How many partitions have no reader and why, or afterwards how many had none. It must come after `members`.
pub(super) fn pauses(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let ([group], now) = (&frame.groups.clone()[..], frame.tick) else { return };
    let members = || members_of(context, group.group);
    let (Some(since), Some(first)) = (group.counts_since, members().next()) else { return };
    let all = group.lanes.len();
    let unread = group.lanes.iter().filter(|lane| lane.reader().is_none()).count();
    let paused = group.lanes.iter().filter(|lane| lane.lane.stopped_ms(since, now) > 0).count();
    if unread > 0 {
        let busy = members().find(|member| member.busy_until > now && member.process() == Process::Up);
        let is_static = |consumer: &Consumer| consumer.settings.member.is_some_and(|member| member.is_static);
        let away = members().find(|member| member.process() != Process::Up && is_static(member));
        let detail = match (context.world.group_state(group.group), busy, away) {
            (Some((GroupPhase::PreparingRebalance, _)), Some(busy), _) => format!("everybody waits for {}", busy.id),
            (Some((GroupPhase::Stable, _)), _, Some(away)) => format!("no rebalance while {} is away", away.id),
            _ => "waiting for their next reader".into(),
        };
        announce(frame, first.id, format!("{unread} of {all} partitions unread"), detail, Tone::Danger);
    } else if paused > 0 {
        // A custom assignor may have moved more than it had to.
        let tone = if context.world.replaces(Part::AssignPartitions) { Tone::Warning } else { Tone::Good };
        let (detail, tone) = match all - paused {
            0 => ("each lost its reader, however briefly".into(), Tone::Danger),
            others => (format!("the other {others} kept their reader"), tone),
        };
        announce(frame, first.id, format!("{paused} of {all} had to pause"), detail, tone);
    }
}

/// The time since a busy member last polled, against `max.poll.interval.ms`.
pub(super) fn poll_timer(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for id in consumers(context, args, frame) {
        let is_busy = |consumer: &&Consumer| consumer.process() == Process::Up && consumer.busy_until > frame.tick;
        let consumer = context.world.consumers.get(&id).filter(is_busy);
        let Some(member) = consumer.and_then(|it| it.membership.as_deref()).map(|it| &it.member) else { continue };
        let (waited_ms, limit_ms) = (frame.tick.0 - member.polled.0, i64::from(member.settings.max_poll_interval_ms));
        let is_out = member.step == Step::Outside && waited_ms >= limit_ms;
        let text = format!("{} of {}", duration(waited_ms), duration(limit_ms));
        let tone = if is_out { Tone::Danger } else { Tone::Warning };
        draw::clear_notes(frame, id);
        draw::gauge(frame, id, "no poll", text, (waited_ms, limit_ms), tone);
        if is_out {
            let detail = format!("it didn't poll for {}", duration(limit_ms));
            announce(frame, id, format!("{id} lost its partitions"), detail, tone);
        } else if member.step == Step::Member {
            let is_heard = at_coordinator(context.world, id.into()).is_empty();
            let detail = if is_heard { "but it still sends heartbeats" } else { "" };
            announce(frame, id, format!("{id} is stuck"), detail, tone);
        }
    }
}

/// A member whose latest commit in this step failed.
pub(super) fn refused_commit(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for id in consumers(context, args, frame) {
        let outcome = context.step_events().iter().rev().find_map(|event| match event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::CommitRefused { error }) if consumer == id => Some(Err(error)),
            EventKind::Consumer(consumer, ConsumerEvent::CommitConfirmed { .. }) if consumer == id => Some(Ok(())),
            _ => None,
        });
        let (Some(Err(error)), GroupId::Named(group)) = (outcome, context.world.group_of(id)) else { continue };
        let Some(coordinator) = context.world.coordinator_of(group) else { continue };
        let verdict = draw::headline(coordinator, "commit refused", error.name().into(), Tone::Danger);
        draw::verdict(frame, Verdict { from: Some(id.into()), blocked: true, ..verdict });
    }
}
