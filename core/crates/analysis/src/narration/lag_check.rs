//! A leader's check for lagging replicas. It has no event of its own unless it removes one, so what it found is read
//! from the world.

use super::names::{brokers_listed, capital, subject};
use super::roles::roles_in_run;
use super::story::story_with_roles;
use super::time::duration;
use super::{Noun, Sentence};
use crate::command::Command;
use crate::event::{BrokerEvent, ControllerEvent, Event, EventKind};
use crate::timeline::Run;
use crate::world::MetadataRecord;

/// The event's [`story`](super::story()), with what only its run can tell.
#[must_use]
pub fn story_in(run: &Run, event: &Event) -> Sentence {
    lag_check(run, event)
        .unwrap_or_else(|| story_with_roles(event, &roles_in_run(run, event)).then(shortcut(run, event)))
}

/// The `fence` command skips the session timeout, which no real controller does.
fn shortcut(run: &Run, event: &Event) -> Sentence {
    let EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) = &event.kind else {
        return Sentence::new();
    };
    let executed = usize::try_from(event.id.0).ok().and_then(|moment| run.executed_at(moment));
    match (&**record, executed.map(|executed| &executed.line.command)) {
        (MetadataRecord::BrokerRegistrationChange { fenced: true, .. }, Some(Command::Fence { .. })) => {
            let wait = duration(run.end().broker_session_ms());
            Sentence::new().say(format!(" This is a shortcut. A real controller first waits {wait} for a heartbeat."))
        }
        _ => Sentence::new(),
    }
}

/// What the check found, if this event begins one that keeps a replica which the next check would remove.
#[must_use]
pub fn lag_check(run: &Run, event: &Event) -> Option<Sentence> {
    let EventKind::Broker(BrokerEvent::DutiesPlanned { broker: id, next_isr_check, .. }) = event.kind else {
        return None;
    };
    let world = run.world_at(usize::try_from(event.id.0).ok()?);
    let (leader, leading) =
        world.default_partition().leading(id).filter(|(leader, _)| leader.node.duties.next_isr_check <= event.tick)?;
    let partition = world.default_partition().partition_at(leader, leading);
    let late_at = |ms: i64| {
        let late = partition.late(ms + leader.node.clock_ahead_ms);
        late.iter().filter(|follower| leading.isr.committed.contains(*follower)).collect::<Vec<_>>()
    };
    let kept = late_at(next_isr_check.0);
    if kept.is_empty() || !late_at(event.tick.0).is_empty() || world.partitions().len() > 1 {
        return None;
    }
    let checks = capital(subject(id)).say(" checks for lagging replicas, but keeps ");
    let keeps = checks.say(brokers_listed(kept.iter().copied())).say(", which ");
    let keeps = keeps.say(if kept.len() == 1 { "has" } else { "have" }).say(" been behind for less than ");
    Some(keeps.noun(Noun::Data, duration(world.topic.lag_max_ms.into())).say("."))
}
