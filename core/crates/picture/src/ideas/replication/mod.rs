//! Ideas about replicas, controllers, epochs and transactions.

mod controller;
mod counters;
mod crashed;
mod durability;
mod epochs;
mod fate;
mod isr;
#[cfg(test)]
mod tests;
mod transactions;
mod truncation;
mod writes;

pub(super) use crashed::keep_stripes;
pub(super) use writes::off_story;

pub use controller::carries_metadata;
pub use epochs::is_election;
pub use fate::{fates, loss_account};
pub use truncation::{Cut, show_cuts};

use super::{Context, Idea, draw, is_selected, parcels, parse_node};
use crate::event::EventKind;
use crate::format::brokers_listed;
use crate::frame::Frame;
use crate::ids::{BrokerId, RecordId};
use crate::world::ReplicaLog;

pub(super) const IDEAS: &[(&str, Idea)] = &[
    ("acks", writes::acks),
    ("reply", writes::reply),
    ("last-fetch", isr::last_fetch),
    ("log-ends", isr::log_ends),
    ("leader-watermark", isr::leader_watermark),
    ("uncommitted", isr::uncommitted),
    ("late-watermark", isr::late_watermark),
    ("lag-timer", isr::lag_timer),
    ("isr-change", isr::isr_change),
    ("heartbeats", controller::heartbeats),
    ("roles", controller::roles),
    ("election", controller::election),
    ("quorum", controller::quorum),
    ("partition-epochs", controller::partition_epochs),
    ("knobs", durability::knobs),
    ("disk", durability::disk),
    ("loss", durability::loss),
    ("cuts", truncation::cuts),
    ("divergence", truncation::divergence),
    ("epochs", epochs::epochs),
    ("epoch-stamps", epochs::stamps_if_used),
    ("epoch-question", truncation::epoch_question),
    ("producer-counters", counters::producer_counters),
    ("stamps", counters::stamps),
    ("repeats", counters::repeats),
    ("epoch-check", counters::epoch_check),
    ("generations", counters::generations),
    ("transactions", transactions::transactions),
    ("transaction-log", transactions::transaction_log),
    ("isolation", transactions::isolation),
];

/// The step's events, newest first, each with the moment before it. Those about other partitions are left out.
fn recent<'a>(context: &Context<'a>) -> impl Iterator<Item = (usize, &'a EventKind)> + use<'a> {
    let shown = context.partition().id;
    let events = context.events().iter().enumerate().skip(context.step_start).rev();
    let events = events.filter(move |(_, event)| event.partition.is_none_or(|partition| partition == shown));
    events.map(|(moment, event)| (moment, &event.kind))
}

/// Sets the caption to what happened at `moment`, unless the picture has moved on since.
fn caption_if_current(context: &Context<'_>, frame: &mut Frame, moment: usize, text: String) {
    if epochs::latest_news(context).is_none_or(|(latest, _)| latest <= moment) {
        draw::caption(frame, text);
    }
}

fn holds(log: &ReplicaLog, record: RecordId) -> bool {
    log.batches().any(|batch| batch.names.contains(&record))
}

/// "broker 3", or "brokers 2 and 3".
fn broker_list(ids: &[BrokerId]) -> String {
    brokers_listed(ids.iter().copied())
}
