//! Producers.

use super::batch::{PendingSend, StoredBatch};
use super::client_metadata::LeaderKnown;
use super::message::ErrorCode;
use super::transaction::Transacting;
use crate::command::ProducerSettings;
use crate::ids::{LeaderEpoch, MessageId, ProducerIdAndEpoch, ProducerIndex, RecordId, Tick, TopicName};
use crate::rules::producer_sequences::Sequences;
use litemap::LiteMap;
use std::sync::Arc;

/// A producer, and its records for the partition that the world shows: `producer.open` are those.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Producer {
    pub id: ProducerIndex,
    /// Records given to `send()` so far.
    pub given: u32,
    #[cfg_attr(test, deprecated = "use `World::partition`")]
    pub queue: Queue,
    /// Of each topic with several partitions: where records without a key go now.
    pub sticky: LiteMap<TopicName, Sticky>,
    /// Its program has ended, and nothing was sent since. It may start again with other settings.
    pub ended: bool,
    /// Why its last records were given up, until it is given others or hears that some are stored.
    pub failed: Option<ErrorCode>,
    /// How many records it has given up on.
    pub given_up: usize,
    /// The last producer id that it was given, and its epoch. An idempotent producer has one from its start to its end.
    pub had: ProducerIdAndEpoch,
    /// Its part in transactions; none without a `transactional.id`.
    pub transacting: Option<Arc<Transacting>>,
}

/// The partition that a producer sticks to for records without a key (KIP-794).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sticky {
    pub index: u16,
    /// How much has gone there since it was drawn.
    pub produced_bytes: u64,
    /// How often one was drawn.
    pub draws: u32,
}

/// What a producer has for one partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Queue {
    /// The producer's; the same for each partition.
    pub settings: ProducerSettings,
    /// The open batch of the partition.
    pub open: Vec<PendingSend>,
    pub flushing: bool,
    /// Requests that wait for an answer, with what they carry.
    pub asked: LiteMap<MessageId, Sent>,
    /// Batches that failed and are sent again, in the order in which they go.
    pub again: Vec<Again>,
    pub leader: LeaderKnown,
    /// How its batches are numbered, if it is idempotent.
    pub sequences: Sequences,
}

impl Queue {
    /// With nothing in it.
    #[must_use]
    pub fn new(settings: ProducerSettings, leader: LeaderKnown) -> Self {
        let (open, asked, again) = (Vec::new(), LiteMap::new(), Vec::new());
        Queue { settings, open, flushing: false, asked, again, leader, sequences: Sequences::default() }
    }
}

impl Queue {
    /// The records that the producer still keeps: not sent, sent again, or not answered.
    pub fn records(&self) -> impl Iterator<Item = RecordId> {
        let sent = self.asked.values().map(|sent| &sent.batch);
        let closed = sent.chain(self.again.iter().map(|again| &again.batch));
        let open = self.open.iter().map(|send| send.name);
        open.chain(closed.flat_map(|batch| batch.names.iter().copied()))
    }
}

/// A batch in flight.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sent {
    pub give_up: Tick,
    pub batch: Arc<StoredBatch>,
    /// How often it had failed before.
    pub attempts: u32,
}

/// A batch that failed, on its way into the log once more, if the first one is there already.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Again {
    pub batch: Arc<StoredBatch>,
    /// How often it has failed.
    pub attempts: u32,
    pub not_before: Tick,
    /// The leader epoch that its producer knew when it failed.
    pub tried: LeaderEpoch,
}
