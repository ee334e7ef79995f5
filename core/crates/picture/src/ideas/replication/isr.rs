//! How followers confirm records, and how they leave and rejoin the ISR.

use super::{Context, broker_list, draw, is_selected, parcels, recent};
use crate::event::{EventKind, NetworkEvent, ReplicaEvent};
use crate::frame::picture::{Tone, Verdict};
use crate::frame::{Frame, ReplicaRole, TapeId, Term};
use crate::ids::{BrokerId, Endpoint};
use crate::queries::is_down;
use crate::words::{self, duration};
use crate::world::{Body, PartitionView, Process};

/// More than a healthy follower waits between two fetches.
const NOTICEABLE_LAG_MS: i64 = 1_000;

/// The latest fetch response that reached a follower.
pub(super) fn last_fetch(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let response = recent(context).find_map(|(_, event)| {
        let EventKind::Network(NetworkEvent::MessageDelivered { message }) = event else { return None };
        let Body::FetchResponse { answer: Ok(fetched), .. } = &message.body else { return None };
        matches!(message.id.to, Endpoint::Broker(_)).then_some((message.id, fetched))
    });
    let Some((id, fetched)) = response else { return };
    let (follower, watermark) = (draw::name(frame, id.to), fetched.high_watermark);
    let (headline, detail, record) = match fetched.batches.iter().flat_map(|batch| parcels(batch)).next() {
        Some((offset, record)) => {
            (format!("fetched by {follower}"), format!("it asked for offset {offset}"), Some(record))
        }
        None if !context.terms.contains(Term::HighWatermark) => return,
        None => (format!("the high watermark is {watermark}"), "a reply without records".into(), None),
    };
    let verdict = draw::headline(id.to, headline, detail, Tone::Accent);
    draw::verdict(frame, Verdict { from: Some(id.from), record, ..verdict });
    draw::caption(frame, format!("The leader has answered {follower}'s fetch."));
}

/// The log end offsets that the leader takes the minimum of.
pub(super) fn log_ends(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    frame.caption = words::caption(context.world);
    let Some((leader, leading)) = context.partition().leader() else { return };
    let log_end = leader.log.log_end();
    draw::note(frame, leader.id, format!("log end {log_end}"), Tone::Normal);
    for (id, follower) in leading.followers.iter() {
        let tone = match follower.log_end {
            None if is_down(context.world, *id) => continue,
            _ if !leading.isr.maximal().contains(*id) => Tone::Quiet,
            reported if reported < Some(log_end) && !context.asking => Tone::Danger,
            _ => Tone::Normal,
        };
        let reported = follower.log_end.map_or_else(|| "nothing".into(), |end| end.to_string());
        draw::note(frame, *id, format!("reported {reported}"), tone);
    }
}

/// Leaves out the followers' high watermarks.
pub(super) fn leader_watermark(_: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for tape in frame.tapes.iter_mut().filter(|tape| tape.role == ReplicaRole::Follower) {
        tape.terms = tape.terms.without(Term::HighWatermark);
    }
}

/// What the leader's uncommitted records are waiting for, or else the latest jump of its high watermark.
pub(super) fn uncommitted(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let Some((leader, leading)) = context.partition().leader() else { return };
    let (log, waiting) = (TapeId::Broker(leader.id), leader.high_watermark..leader.log.log_end());
    if waiting.is_empty() {
        let jump = recent(context).find_map(|(_, event)| match event {
            EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { broker, from, to, .. })
                if *broker == leader.id =>
            {
                Some(*from..*to)
            }
            _ => None,
        });
        if let Some(jump) = jump.filter(|jump| jump.end == waiting.end) {
            draw::span(frame, &log, jump, "now committed", Tone::Good);
        }
        return;
    }
    let in_sync = leading.followers.iter().filter(|(id, _)| leading.isr.maximal().contains(**id));
    let behind: Vec<_> = in_sync.filter(|(_, known)| known.log_end <= Some(waiting.start)).map(|(id, _)| *id).collect();
    let label = if behind.is_empty() { "not committed".into() } else { format!("waits for {}", broker_list(&behind)) };
    draw::span(frame, &log, waiting, label, Tone::Warning);
}

/// The records that a follower has, but doesn't yet know to be committed.
pub(super) fn late_watermark(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let Some((leader, _)) = context.partition().leader() else { return };
    for broker in context.partition().brokers().filter(|broker| broker.node.process == Process::Up) {
        let shared_end = broker.log.parts_at(&leader.log, broker.high_watermark).unwrap_or(broker.log.log_end());
        let unaware = broker.high_watermark..leader.high_watermark.min(shared_end);
        draw::span(frame, &TapeId::Broker(broker.id), unaware, "hasn't heard it's committed", Tone::Warning);
    }
}

/// How long ago a follower was last caught up, by the leader's clock. `None` if it isn't behind.
fn lag_ms(view: PartitionView<'_>, id: BrokerId) -> Option<i64> {
    let (leader, leading) = view.leader()?;
    let follower = leading.followers.get(&id).filter(|follower| follower.log_end != Some(leader.log.log_end()))?;
    Some(view.world.tick.0 + leader.node.clock_ahead_ms - follower.caught_up_ms?)
}

/// Each follower's lag against `replica.lag.time.max.ms`, and the leader's next check. A broker that isn't named
/// only gets a timer once it is noticeably behind.
pub(super) fn lag_timer(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let world = context.world;
    let Some((leader, leading)) = context.partition().leader() else { return };
    let limit = i64::from(world.topic.lag_max_ms);
    let next_check = (leader.node.duties.next_isr_check.0 - world.tick.0).max(0);
    let fill = (limit / 2 - next_check, limit / 2);
    if is_selected(args, leader.id) {
        draw::gauge(frame, leader.id, "ISR check in", duration(next_check), fill, Tone::Quiet);
    }
    let is_shown = |id| is_selected(args, id) || lag_ms(context.partition(), id) > Some(NOTICEABLE_LAG_MS);
    for (id, follower) in leading.followers.iter().filter(|(id, _)| is_shown(**id)) {
        let Some(lag) = lag_ms(context.partition(), *id) else {
            let is_caught_up = follower.log_end == Some(leader.log.log_end());
            let label = match is_down(world, *id) {
                true => "not fetching",
                false if is_caught_up => "caught up",
                false => "not caught up",
            };
            draw::gauge(frame, *id, label, String::new(), (0, limit), Tone::Quiet);
            continue;
        };
        let tone = if lag > limit { Tone::Danger } else { Tone::Warning };
        draw::gauge(frame, *id, "behind", format!("{} of {}", duration(lag), duration(limit)), (lag, limit), tone);
    }
}

/// The step's latest change to the ISR, with its reason.
pub(super) fn isr_change(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let Some((leader, leading)) = context.partition().leader() else { return };
    let isr = leading.isr.committed;
    let change = recent(context).find_map(|(moment, event)| {
        let before = matches!(event, EventKind::Replica(ReplicaEvent::IsrCommitted { .. }))
            .then(|| context.run.world_at(moment))?;
        let old = before.default_partition().leading(leader.id)?.1.isr.committed;
        let changed = old.minus(isr).union(isr.minus(old)).iter().find(|id| is_selected(args, *id))?;
        Some((changed, before))
    });
    let Some((id, before)) = change else { return };
    let registered = before.active_controller().and_then(|controller| controller.image.brokers.get(&id));
    let limit = i64::from(before.topic.lag_max_ms);
    let reason = match lag_ms(before.default_partition(), id) {
        _ if isr.contains(id) => "it caught up".into(),
        _ if !context.terms.contains(Term::Controller) => String::new(),
        _ if registered.is_some_and(|broker| broker.fenced) => "the controller fenced it".into(),
        Some(lag) if lag > limit => format!("behind for more than {}", duration(limit)),
        _ => String::new(),
    };
    let (verb, tone) = if isr.contains(id) { ("rejoins", Tone::Good) } else { ("leaves", Tone::Danger) };
    draw::verdict(frame, draw::headline(id, format!("broker {id} {verb} the ISR"), reason, tone));
}
