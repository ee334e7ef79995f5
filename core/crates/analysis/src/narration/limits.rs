//! Why a run stopped before the end of its script.

use super::{count, counted, duration};
use crate::event::{EventKind, ProducerEvent};
use crate::timeline::{Limit, Run};

/// The advice depends on what the run was doing in this many of its last events.
const RECENT_EVENTS: usize = 20_000;

/// Which limit stopped the run, how far it got and what to change. `None` if it reached the end of its script.
#[must_use]
pub fn describe_limit(run: &Run) -> Option<String> {
    if let Some(decision) = run.end().failed_decision()
        && let Err(error) = &decision.answer
    {
        return Some(format!("The run stopped at a call of `{}`: {error}", decision.question.part().name()));
    }
    let limit = match run.limit_reached()? {
        Limit::Events(events) => count(events, "event"),
        Limit::HistoryMib(mib) => format!("{} MiB of history, after {}", counted(mib), count(run.len(), "event")),
        _ => count(run.len(), "event"),
    };
    let line = run.executed().last().map(|executed| executed.line.number).filter(|number| *number > 0);
    let line = line.map(|number| format!(", in line {number}")).unwrap_or_default();
    let time = duration(run.end().tick.0);
    Some(format!(
        "The run was cut off at its limit of {limit}. It got to {time} of simulated time{line}. {}",
        advice(run)
    ))
}

/// Beyond this, a cluster's size is the likely reason for reaching a limit.
const MANY_PARTITIONS: usize = 2_000;

fn advice(run: &Run) -> &'static str {
    let mut recent = run.events().iter().rev().take(RECENT_EVENTS);
    if recent.any(|event| {
        matches!(
            event.kind,
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { .. } | ProducerEvent::Acknowledged { .. })
        )
    }) {
        "Send less: lower `rate`, `count` or `bytes`, or stop the traffic with `rate=0` before a long wait."
    } else if run.end().partitions().len() > MANY_PARTITIONS {
        "The cluster is too large. Use fewer partitions, brokers or consumers."
    } else if run.end().network.jitter_ms > 0 {
        "Idle time is only skipped without jitter, so set `jitter.ms=0` on the `network` line or shorten the wait."
    } else {
        "The cluster never became idle. Repair any fault before a long wait, shorten the wait, or use fewer partitions."
    }
}
