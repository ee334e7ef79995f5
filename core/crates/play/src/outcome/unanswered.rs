//! What became of records whose producer was never told.

use std::sync::Arc;

use super::effects::Effect;
use crate::cluster::records_from;
use crate::event::{Event, EventKind, ProducerEvent};
use crate::ids::{Offset, PartitionId, RecordId};
use crate::queries::readable_replica;
use crate::world::{ProducerView, World};

fn find_in_logs(world: &World, record: RecordId) -> Option<(PartitionId, Offset)> {
    world.partitions_of_users().into_iter().find_map(|id| {
        let (_, replica) = readable_replica(world.partition(id))?;
        let (batch, _) = records_from(&replica.log, Offset::ZERO).find(|(batch, _)| batch.names.contains(&record))?;
        let (offset, _) = batch.offsets_and_names().find(|(_, other)| *other == record)?;
        Some((id, offset))
    })
}

/// Where the record that was sent by hand is, if its producer asked for no reply.
pub(super) fn stored_without_reply(own: Option<RecordId>, after: &World, events: &[Arc<Event>]) -> Option<Effect> {
    let record = own?;
    events.iter().find(|event| match &event.kind {
        EventKind::Producer(_, ProducerEvent::SentWithoutAnswer { records }) => records.contains(&record),
        _ => false,
    })?;
    let (partition, offset) = find_in_logs(after, record)?;
    Some(Effect::StoredWithoutReply { producer: record.producer, partition, offset })
}

/// The records that a producer was still waiting for when it ended, and that are in a log. The summary has the rest.
pub(super) fn orphaned(before: &World, after: &World, events: &[Arc<Event>]) -> Vec<Effect> {
    let mut effects = Vec::new();
    // What a handler or a transaction leaves behind is done again, or aborted.
    let plain = before.producers.values().filter(|it| it.transacting.is_none() && before.handler_with(it.id).is_none());
    for producer in plain.map(|producer| producer.id) {
        let mut pending: Vec<_> = before.producer_views(producer).flat_map(ProducerView::records).collect();
        for event in events {
            match &event.kind {
                EventKind::Producer(
                    _,
                    ProducerEvent::Acknowledged { records, .. }
                    | ProducerEvent::SendFailed { records, .. }
                    | ProducerEvent::SentWithoutAnswer { records },
                ) => pending.retain(|record| !records.contains(record)),
                EventKind::Producer(id, ProducerEvent::ProducerEnded { .. }) if *id == producer => {
                    let records = pending.iter().filter(|record| find_in_logs(after, **record).is_some()).count();
                    if records > 0 {
                        effects.push(Effect::Orphaned { producer, records });
                    }
                    break;
                }
                _ => {}
            }
        }
    }
    effects
}
