//! The transactions that have ended in a partition.

use super::effects::{Effect, partition_of};
use crate::cluster::records_from;
use crate::event::{Event, EventKind, LogEvent};
use crate::ids::ProducerIndex;
use crate::queries::{is_abort_marker, readable_replica};
use crate::rules::last_stable_offset::Unstable;
use crate::world::{PartitionView, StoredBatch};

/// The marker that an event appends to a user's partition.
pub(super) fn marker_of(event: &Event) -> Option<&StoredBatch> {
    let EventKind::Log(LogEvent::BatchAppended { batch, .. }) = &event.kind else { return None };
    (batch.batch.attributes.is_control() && !partition_of(event).topic.is_internal()).then_some(batch)
}

pub(super) fn ended(before: PartitionView<'_>, after: PartitionView<'_>, events: &[&Event]) -> Vec<Effect> {
    let (partition, mut effects) = (after.id, Vec::new());
    for (index, marker) in events.iter().filter_map(|event| marker_of(event)).enumerate() {
        effects.push(if is_abort_marker(marker) {
            Effect::Aborted { partition, redone_by: redone_by(after, marker) }
        } else {
            committed_open(before, marker).filter(|_| index == 0).unwrap_or(Effect::Committed { partition })
        });
    }
    effects
}

/// Off the story, a program commits the transaction that the story had left open.
fn committed_open(before: PartitionView<'_>, marker: &StoredBatch) -> Option<Effect> {
    let (leader, _) = before.leader()?;
    let (first, Unstable::Open(_)) = leader.first_unstable? else { return None };
    let (batch, _) = records_from(&leader.log, first).next()?;
    let record = batch.names.first().filter(|_| batch.batch.producer_id == marker.batch.producer_id)?;
    Some(Effect::CommittedOpen { producer: record.producer, partition: before.id, first })
}

/// Who has written all of an aborted transaction's records again, in transactions that are committed.
fn redone_by(view: PartitionView<'_>, marker: &StoredBatch) -> Option<ProducerIndex> {
    let (_, replica) = readable_replica(view)?;
    let (log, end) = (&replica.log, marker.base_offset());
    let aborted = replica.aborted(log.log_start, log.log_end());
    let first = aborted.iter().find(|transaction| transaction.last_offset == end)?.first_offset;
    let mut writers = Vec::new();
    for (batch, record) in records_from(log, first).take_while(|(_, record)| record.offset < end) {
        if batch.batch.producer_id != marker.batch.producer_id {
            continue;
        }
        let stable = records_from(log, end).take_while(|(_, later)| later.offset < replica.last_stable_offset());
        let mut committed =
            stable.filter(|(it, _)| it.batch.attributes.is_transactional() && it.is_for_reader(&aborted));
        let (again, _) = committed.find(|(_, later)| (&later.key, &later.value) == (&record.key, &record.value))?;
        writers.push(again.names.first()?.producer);
    }
    writers.dedup();
    if let [writer] = writers[..] { Some(writer) } else { None }
}
