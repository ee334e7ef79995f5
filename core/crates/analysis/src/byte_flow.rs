//! Bytes that producers send and brokers read, as events tell them.

use std::sync::Arc;

use kafka_lab_sim::features::CacheEvent;

use crate::event::{EventKind, NetworkEvent};
use crate::ids::{Endpoint, MessageKind, PartitionId, ProducerIndex, Tick};
use crate::world::{Body, StoredBatch};

/// Bytes that brokers with a page cache have read for fetches.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReadBytes {
    pub memory: u64,
    pub disk: u64,
}

impl ReadBytes {
    /// Who an event reads for, and how much.
    pub fn of(event: &EventKind) -> Option<(Endpoint, ReadBytes)> {
        let EventKind::Cache(_, CacheEvent::Read { client, batches }) = event else { return None };
        let bytes = |is_hit| batches.iter().filter(|it| it.is_hit == is_hit).map(|it| it.size_bytes).sum();
        Some((*client, ReadBytes { memory: bytes(true), disk: bytes(false) }))
    }

    pub fn plus(self, other: ReadBytes) -> ReadBytes {
        ReadBytes { memory: self.memory + other.memory, disk: self.disk + other.disk }
    }

    /// "all from memory", "40% from disk".
    #[must_use]
    pub fn source(self) -> String {
        match (self.memory, self.disk) {
            (0, 0) => "nothing".into(),
            (_, 0) => "all from memory".into(),
            (0, _) => "all from disk".into(),
            _ => format!("{}% from disk", (self.disk * 100 / self.total()).max(1)),
        }
    }

    #[must_use]
    pub fn total(self) -> u64 {
        self.memory + self.disk
    }
}

/// How long records were in their producer before they were sent.
#[derive(Clone, Copy, Debug, Default)]
pub struct Waits {
    records: i64,
    total_ms: i64,
}

impl Waits {
    /// A record's wait is counted from its timestamp.
    pub fn add(&mut self, batch: &StoredBatch, sent: Tick) {
        for record in &batch.batch.records {
            self.records += 1;
            self.total_ms = self.total_ms.saturating_add(sent.0.saturating_sub(record.timestamp_ms).max(0));
        }
    }

    pub fn mean_ms(self) -> i64 {
        self.total_ms / self.records.max(1)
    }
}

/// The batches that an event sends from a producer.
pub fn produced(event: &EventKind) -> impl Iterator<Item = (PartitionId, ProducerIndex, &Arc<StoredBatch>)> {
    let message = match event {
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) if message.id.kind == MessageKind::Produce => {
            Some(message)
        }
        _ => None,
    };
    message.into_iter().flat_map(|message| {
        message.parts().filter_map(|(partition, body)| match (message.id.from, body) {
            (Endpoint::Producer(id), Body::Produce { batch, .. }) => Some((partition, id, batch)),
            _ => None,
        })
    })
}
