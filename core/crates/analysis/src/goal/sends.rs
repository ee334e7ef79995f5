//! A producer's latest records, each from its `send()` to its result.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::Fate;
use crate::event::{Event, EventKind, LogEvent, ProducerEvent};
use crate::ids::{PartitionId, ProducerIndex, RecordId, Tick};

#[derive(Clone, Copy, Debug)]
pub struct SentRecord<'a> {
    pub id: RecordId,
    pub key: Option<&'a str>,
    pub value: Option<&'a str>,
    pub partition: Option<PartitionId>,
    pub sent_at: Tick,
    pub fate: Fate,
    /// When it was acknowledged, failed, or ended with its producer.
    settled_at: Option<Tick>,
}

impl SentRecord<'_> {
    #[must_use]
    pub fn wait_ms(&self, now: Tick) -> i64 {
        self.settled_at.unwrap_or(now).0 - self.sent_at.0
    }
}

/// Newest first.
pub fn records(events: &[Arc<Event>], producer: ProducerIndex) -> impl Iterator<Item = SentRecord<'_>> {
    let (mut results, mut ended_at) = (BTreeMap::new(), None);
    events.iter().rev().filter_map(move |event| {
        let detail = match &event.kind {
            EventKind::Producer(id, detail) if *id == producer => detail,
            _ => return None,
        };
        match detail {
            ProducerEvent::Acknowledged { records, .. } | ProducerEvent::SentWithoutAnswer { records, .. } => {
                results.extend(records.iter().map(|id| (*id, (Fate::Acknowledged, event.tick))));
            }
            ProducerEvent::SendFailed { records, .. } => {
                results.extend(records.iter().map(|id| (*id, (Fate::Failed, event.tick))));
            }
            ProducerEvent::ProducerEnded { .. } => ended_at = Some(event.tick),
            ProducerEvent::RecordAccumulated { record, .. } => {
                let result = results.remove(&record.name).or(ended_at.map(|at| (Fate::Failed, at)));
                return Some(SentRecord {
                    id: record.name,
                    key: record.key.as_deref(),
                    value: record.value.as_deref(),
                    partition: event.partition,
                    sent_at: event.tick,
                    fate: result.map_or(Fate::Waits, |(fate, _)| fate),
                    settled_at: result.map(|(_, at)| at),
                });
            }
            _ => {}
        }
        None
    })
}

/// The records of each batch that a leader has appended, newest first.
pub fn batches(events: &[Arc<Event>], producer: ProducerIndex) -> impl Iterator<Item = &[RecordId]> {
    events.iter().rev().filter_map(move |event| match &event.kind {
        EventKind::Log(LogEvent::BatchAppended { batch, .. }) if batch.names.first()?.producer == producer => {
            Some(&batch.names[..])
        }
        _ => None,
    })
}
