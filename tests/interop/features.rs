//! Facts about share groups, the remote store and reads from followers.

use crate::facts::{Facts, UNKNOWN};
use kafka_lab::event::{EventKind, NetworkEvent};
use kafka_lab::ids::{ConsumerIndex, Endpoint};
use kafka_lab::timeline::{Moment, Run};
use kafka_lab::world::{Body, World};
use kafka_lab_sim::features::{RecordState, ShareEvent};
use std::collections::BTreeMap;

pub(crate) fn facts(run: &Run, moment: Moment) -> Facts {
    let (world, mut facts) = (run.world_at(moment), Facts::new());
    let Some(features) = world.features() else { return facts };
    let events = || run.events()[..moment].iter().map(|event| &event.kind);
    for (id, consumer) in &features.share_consumers {
        let list = |find: fn(&EventKind) -> Option<(ConsumerIndex, String)>| {
            join(events().filter_map(find).filter(|(consumer, _)| consumer == id).map(|(_, text)| text))
        };
        facts.insert(format!("consumer {id} got"), list(deliveries));
        facts.insert(format!("consumer {id} failed to acknowledge"), list(acknowledgement_error));
        let group = &consumer.group;
        facts.insert(format!("group {group} records"), record_states(&world, group));
        facts.insert(format!("group {group} saved"), saved(&world, group).unwrap_or_else(|| String::from("-")));
    }
    if world.has_remote_storage() {
        let segments = world.remote_log(world.default_partition().id).into_iter().flat_map(|log| &log.segments);
        let ranges = segments.map(|segment| format!("{}-{}", segment.base, segment.end.0 - 1));
        facts.insert(String::from("remote segments"), join(ranges));
    }
    for (client, _) in features.clients.iter().filter(|(_, options)| options.rack.is_some()) {
        facts.insert(format!("consumer {client} read from"), sources(events(), *client));
    }
    facts
}

/// What a share consumer's poll returned, as `offset/delivery count`.
pub(crate) fn deliveries(event: &EventKind) -> Option<(ConsumerIndex, String)> {
    let EventKind::Share(_, ShareEvent::Polled { consumer, records }) = event else { return None };
    let each = records.iter().map(|record| format!("{}/{}", record.offset, record.delivery_count));
    (!records.is_empty()).then(|| (*consumer, join(each)))
}

pub(crate) fn acknowledgement_error(event: &EventKind) -> Option<(ConsumerIndex, String)> {
    let EventKind::Share(_, ShareEvent::AcknowledgementFailed { consumer, error, .. }) = event else {
        return None;
    };
    Some((*consumer, error.name().to_owned()))
}

/// What the leader has in memory, as `SharePartitions.java` prints it.
pub(crate) fn record_states(world: &World, group: &str) -> String {
    let loaded = world.share_progress(group, world.default_partition().id).filter(|progress| progress.leader.is_some());
    let Some(progress) = loaded else { return UNKNOWN.to_owned() };
    let mut states = vec![format!("start {}", progress.window.start_offset())];
    for (offset, record) in progress.window.records().filter(|(_, record)| record.delivery_count > 0) {
        let state = match record.state {
            RecordState::Available => "available",
            RecordState::Acquired { .. } => "acquired",
            RecordState::Acknowledged => "acknowledged",
            RecordState::Archived(_) => "archived",
        };
        states.push(format!("{offset} {state}/{}", record.delivery_count));
    }
    states.join(", ")
}

fn saved(world: &World, group: &str) -> Option<String> {
    let checkpoint = world.share_progress(group, world.default_partition().id)?.window.checkpoint()?;
    let (_, leader) = world.leader_of(world.default_partition().id)?;
    let lag = leader.high_watermark.0 - checkpoint.start_offset.0 - checkpoint.delivery_complete_count;
    Some(format!("start {}, lag {lag}", checkpoint.start_offset))
}

/// The broker that sent each offset to a consumer.
fn sources<'a>(events: impl Iterator<Item = &'a EventKind>, consumer: Endpoint) -> String {
    let mut by_offset = BTreeMap::new();
    for event in events {
        if let EventKind::Network(NetworkEvent::MessageSent { message, .. }) = event
            && let Body::FetchResponse { request, answer: Ok(fetched) } = &message.body
            && request.from == consumer
        {
            let records = fetched.batches.iter().flat_map(|stored| &stored.batch.records);
            by_offset.extend(records.map(|record| (record.offset, request.to.to_string())));
        }
    }
    join(by_offset.into_values())
}

fn join(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(" ")
}
