//! A producer's state, in the parts that the Java client has.

mod accumulator;
mod application;
mod batch;
mod deque;
mod in_flight;

pub(crate) use accumulator::RecordAccumulator;
pub(crate) use application::Application;
pub use application::{BlockedOn, BlockedSend, BlockingCall, Call, SendCall, Traffic};
pub use batch::Again;
pub(crate) use batch::{DrainedBatch, max_batch_bytes, retry_at};
pub(crate) use deque::BatchDeque;

use super::ErrorCode;
use super::transaction::Transacting;
use crate::application::{DatabaseName, DatabaseRole, Relay};
use crate::bytes::Record;
use crate::command::ProducerSettings;
use crate::ids::{PartitionId, ProducerIdAndEpoch, ProducerIndex, RecordId, TopicName};
use litemap::LiteMap;
use std::sync::Arc;

/// A `KafkaProducer` and the application that calls it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Producer {
    pub id: ProducerIndex,
    pub settings: ProducerSettings,
    /// Calls of `send()` so far, across restarts.
    pub given: u32,
    /// Where keyless records currently go, for each topic with several partitions.
    pub sticky: LiteMap<TopicName, Sticky>,
    /// The application has crashed or closed, and hasn't restarted.
    pub ended: bool,
    /// The last send's error, until another record is accepted or acknowledged.
    pub failed: Option<ErrorCode>,
    /// How many records have failed, across restarts.
    pub given_up: usize,
    /// Its most recent producer id and epoch, even after a crash.
    pub had: ProducerIdAndEpoch,
    /// The transaction manager, if it has a `transactional.id`.
    pub transacting: Option<Arc<Transacting>>,
    pub(crate) accumulator: Arc<RecordAccumulator>,
    pub(crate) application: Arc<Application>,
    pub(crate) database_role: Option<(DatabaseName, DatabaseRole)>,
}

impl Producer {
    /// The `send()` call that the application is stuck in.
    #[must_use]
    pub fn blocked_send(&self) -> Option<BlockedSend> {
        self.application.blocked
    }

    /// Whether `close()` is waiting for its last records.
    #[must_use]
    pub fn is_closing(&self) -> bool {
        self.application.close_called && !self.ended
    }

    #[must_use]
    pub fn is_closed(&self) -> bool {
        self.application.close_called && self.ended
    }

    /// For each partition with incomplete batches: how many records they hold, and those records.
    pub fn buffered(&self) -> impl Iterator<Item = (PartitionId, usize, impl Iterator<Item = &Record>)> {
        self.accumulator.deques().map(|(partition, deque)| {
            let drained = || deque.drained().map(|drained| &drained.batch.batch.records);
            let unsent = || deque.unsent.iter().map(|batch| &batch.records);
            let count = drained().map(Vec::len).chain(unsent().map(|records| records.len())).sum();
            (*partition, count, drained().flatten().chain(unsent().flatten().map(|(_, record)| record)))
        })
    }

    /// Its steady traffic, even while that is paused.
    #[must_use]
    pub fn traffic(&self) -> Option<&Traffic> {
        self.application.traffic.as_ref()
    }

    /// Whether it is idempotent and can't send until it has a producer id.
    #[must_use]
    pub fn needs_producer_id(&self) -> bool {
        !self.ended && self.settings.idempotence && self.accumulator.identity() == ProducerIdAndEpoch::NONE
    }

    /// What its application does with a database, if `save` or `relay` has said.
    #[must_use]
    pub fn database_role(&self) -> Option<(DatabaseName, DatabaseRole)> {
        self.database_role
    }

    pub(crate) fn relay(&self) -> Option<(DatabaseName, Relay)> {
        if let (name, DatabaseRole::Relays(relay)) = self.database_role()? { Some((name, relay)) } else { None }
    }

    pub(crate) fn relay_mut(&mut self) -> Option<&mut Relay> {
        if let (_, DatabaseRole::Relays(relay)) = self.database_role.as_mut()? { Some(relay) } else { None }
    }

    /// Whether its application can make a call now: it is running, and isn't inside another.
    #[must_use]
    pub fn is_free(&self) -> bool {
        !self.ended && !self.application.close_called && self.application.calls.is_empty()
    }

    /// The record of the `send()` that is blocked, or else of the next one.
    pub(crate) fn current_record(&self) -> RecordId {
        let next = RecordId { producer: self.id, count: self.given + 1 };
        self.blocked_send().map_or(next, |blocked| blocked.record)
    }

    /// While a `send()` waits for memory, no batch lingers.
    pub(crate) fn is_buffer_exhausted(&self) -> bool {
        self.blocked_send().is_some_and(|blocked| matches!(blocked.on, BlockedOn::Memory { .. }))
    }
}

/// The partition that a producer sticks to for keyless records (KIP-794).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sticky {
    pub index: u16,
    /// Bytes appended since the partition was drawn.
    pub produced_bytes: u64,
    /// How many partitions have been drawn.
    pub draws: u32,
}
