//! Heartbeats, the metadata log, and what each broker has learned from it.

use super::{Context, draw, is_selected, recent};
use crate::event::{ControllerEvent, EventKind, ProcessEvent, ReplicaEvent};
use crate::frame::Frame;
use crate::frame::picture::{Chip, Host, Instrument, Tone};
use crate::ids::{BrokerId, Endpoint, MessageKind, Offset};
use crate::rules::quorum_election::majority;
use crate::words::{duration, partition_name};
use crate::world::{Body, Message, MetadataRecord, Process, Role};

/// A heartbeat may be this late before its broker is shown as silent.
const GRACE_MS: i64 = 500;

/// How long the active controller has gone without each broker's heartbeat.
pub(super) fn heartbeats(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let (world, session_ms) = (context.world, context.world.broker_session_ms());
    let heartbeats = frame.messages.iter_mut().filter(|message| message.id.kind == MessageKind::BrokerHeartbeat);
    heartbeats.for_each(|message| message.routine = false);
    let Some(controller) = world.active_controller() else { return };
    for broker in world.brokers.values().filter(|broker| is_selected(args, broker.id)) {
        let id = broker.id;
        // The controller drops a fenced broker's session.
        let heard = controller.sessions.get(&id).map_or_else(|| last_heartbeat(context, id), |session| session.heard.0);
        let silence = world.tick.0 - heard;
        let (label, text, tone) = if silence >= session_ms {
            ("no heartbeat", format!("over {}", duration(session_ms)), Tone::Danger)
        } else if silence > world.broker_heartbeat_ms() + GRACE_MS || broker.process != Process::Up {
            let left = duration(session_ms - silence);
            draw::caption(frame, format!("Without a heartbeat, broker {id}'s session ends in {left}."));
            ("no heartbeat", format!("{left} left"), Tone::Danger)
        } else {
            ("heartbeat", format!("{}.{} s ago", silence / 1_000, silence % 1_000 / 100), Tone::Good)
        };
        draw::gauge(frame, id, label, text, (silence, session_ms), tone);
    }
}

fn last_heartbeat(context: &Context<'_>, id: BrokerId) -> i64 {
    let heard = context.events().iter().rev().find_map(|event| match &event.kind {
        EventKind::Controller(ControllerEvent::HeartbeatNoted { broker, session, .. }) if *broker == id => {
            Some(session.heard.0)
        }
        _ => None,
    });
    heard.unwrap_or(0)
}

/// What each broker believes it leads and follows, in place of its log.
pub(super) fn roles(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    const ROLES: [(&str, Tone); 3] =
        [("leads", Tone::Accent), ("thinks it leads", Tone::Danger), ("follows", Tone::Quiet)];
    let world = context.world;
    frame.tapes.clear();
    frame.wires.retain(|wire| !wire.there.is_whole() || !wire.back.is_whole());
    frame.messages.retain(|message| !matches!(message.id.kind, MessageKind::Fetch | MessageKind::FetchResponse));
    draw::caption(frame, "Each broker learns what it leads from the metadata log.");
    for id in world.brokers.keys().copied() {
        let [mut leads, mut stale, mut follows] = [const { Vec::new() }; 3];
        for partition in world.partitions_of_users() {
            let (view, name) = (world.partition(partition), partition_name(partition));
            match view.broker(id).map(|broker| &broker.replica.role) {
                Some(Role::Leader(_)) if view.leader().is_some_and(|(leader, _)| leader.id == id) => leads.push(name),
                Some(Role::Leader(_)) => stale.push(name),
                Some(Role::Follower(_)) => follows.push(name),
                Some(Role::None) | None => {}
            }
        }
        let groups = [leads, stale, follows];
        if groups.iter().all(Vec::is_empty) {
            draw::note(frame, id, "no role".into(), Tone::Quiet);
        }
        for (names, (label, tone)) in groups.into_iter().zip(ROLES).filter(|(names, _)| !names.is_empty()) {
            draw::speak(frame, &id.into(), &format!("{label} {}", names.join(", ")));
            let chips = names.into_iter().map(|text| Chip { text, solid: tone == Tone::Accent, tone }).collect();
            frame.picture.add(id, Instrument::Chips { label: label.into(), chips });
        }
    }
}

/// Whether the message brings metadata records to a broker or a controller.
#[must_use]
pub fn carries_metadata(message: &Message) -> bool {
    match &message.body {
        Body::FetchMetadataResponse { answer: Ok(fetched), .. } => !fetched.records.is_empty(),
        Body::FetchQuorumResponse { answer: Ok(fetched), .. } => !fetched.records.is_empty(),
        _ => false,
    }
}

/// Highlights the step's latest matching record, unless a change of controller has removed it again.
fn highlight(context: &Context<'_>, frame: &mut Frame, is_wanted: fn(&MetadataRecord) -> bool) -> Option<Offset> {
    let log = &context.world.controllers.get(&frame.metadata.as_ref()?.of)?.log;
    frame.picture.metadata_highlight = recent(context).find_map(|(_, event)| {
        let EventKind::Controller(ControllerEvent::MetadataAppended { offset, record, .. }) = event else {
            return None;
        };
        (is_wanted(record) && log.get(offset)?.record == *record).then_some(*offset)
    });
    frame.picture.metadata_highlight
}

/// Keeps only "active" or "standby".
fn brief_controllers(frame: &mut Frame) {
    let controllers = frame.actors.iter_mut().filter(|actor| matches!(actor.id, Endpoint::Controller(_)));
    controllers.for_each(|actor| actor.lines.truncate(1));
}

/// The leader that took over during the step, and how long the partition went without one.
pub(super) fn election(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let Some((leader, _)) = context.partition().leader() else { return };
    let id = leader.id;
    let is_election = |event: &EventKind| match event {
        EventKind::Replica(ReplicaEvent::BecameLeader { broker, .. }) => *broker == id,
        _ => false,
    };
    let Some((elected, _)) = recent(context).find(|(_, event)| is_election(event)) else { return };
    let start = context.run.world_at(context.step_start);
    let Some(old) = start.default_partition().leader().map(|(old, _)| old.id).filter(|old| *old != id) else { return };
    let cause = recent(context).filter(|(moment, _)| *moment < elected).find_map(|(moment, event)| match event {
        EventKind::Process(ProcessEvent::Crashed { at, .. }) if *at == old.into() => Some((moment, "crashed")),
        EventKind::Process(ProcessEvent::StopAsked { broker }) if *broker == old => Some((moment, "asked to stop")),
        _ => None,
    });
    let time = |moment| context.run.event(moment).map_or(0, |event| event.tick.0);
    let detail = match cause {
        Some((moment, what)) => format!("{} after broker {old} {what}", duration(time(elected) - time(moment))),
        None => format!("from broker {old}"),
    };
    let caption = format!("Broker {id} took over {detail}.");
    draw::verdict(frame, draw::headline(id, format!("broker {id} takes over"), detail, Tone::Accent));
    draw::caption(frame, caption);
}

/// Whether there is an active controller, once that has changed during the step.
pub(super) fn quorum(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    brief_controllers(frame);
    highlight(context, frame, |record| matches!(record, MetadataRecord::LeaderChange { .. }));
    let controllers = &context.world.controllers;
    let running = controllers.values().filter(|controller| controller.process == Process::Up).count();
    let has_majority = running >= majority(controllers.len());
    let verb = if has_majority { "is" } else { "isn't" };
    let detail = format!("{running} of {} {verb} a majority", controllers.len());
    let has_changed = recent(context)
        .any(|(_, event)| matches!(event, EventKind::Controller(ControllerEvent::ControllerActivated { .. })));
    let verdict = match (context.world.active_controller(), controllers.keys().next()) {
        (Some(active), _) if has_changed => {
            draw::headline(active.id, format!("controller {} takes over", active.id), detail, Tone::Good)
        }
        (None, Some(first)) => {
            let detail = if has_majority { "until one is elected".into() } else { detail };
            draw::headline(*first, "no active controller", detail, Tone::Danger)
        }
        _ => return,
    };
    draw::verdict(frame, verdict);
}

/// The partition's two epochs, as the active controller has them.
pub(super) fn partition_epochs(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    brief_controllers(frame);
    let partition = context.partition().active_controller().map(|controller| &controller.known.partition);
    draw::counter(frame, Host::Top, "leader epoch", partition.map(|state| state.leader_epoch), Tone::Accent);
    draw::counter(frame, Host::Top, "partition epoch", partition.map(|state| state.partition_epoch), Tone::Accent);
    draw::caption(frame, "The leader epoch counts elections. The partition epoch counts every change.");
}
