//! A borrowed view of a producer's incomplete batches for one partition.

use super::{PartitionView, World};
use crate::bytes::Record;
use crate::ids::{PartitionId, ProducerIndex, RecordId, Tick};
use crate::rules::linger::Ready;
use crate::rules::producer_sequences::Sequences;
use crate::state::{Asked, BatchDeque, LeaderKnown, Producer, StoredBatch, retry_at};

#[derive(Clone, Copy, Debug)]
pub struct ProducerView<'a> {
    pub id: ProducerIndex,
    pub node: &'a Producer,
    pub partition: PartitionId,
    pub leader: LeaderKnown,
    deque: Option<&'a BatchDeque>,
}

impl<'a> PartitionView<'a> {
    #[must_use]
    pub fn producer(self, id: ProducerIndex) -> Option<ProducerView<'a>> {
        let (node, leader) = (self.world.producers.get(&id)?, self.leader_known(id.into())?);
        Some(ProducerView { id, node, partition: self.id, leader, deque: node.accumulator.deque(self.id) })
    }

    pub fn producers(self) -> impl Iterator<Item = ProducerView<'a>> {
        self.world.producers.keys().filter_map(move |id| self.producer(*id))
    }
}

impl World {
    /// A producer in each partition for which it has incomplete batches.
    pub fn producer_views(&self, id: ProducerIndex) -> impl Iterator<Item = ProducerView<'_>> {
        let deques = self.producers.get(&id).into_iter().flat_map(|producer| producer.accumulator.deques());
        deques.filter_map(move |(partition, _)| self.partition(*partition).producer(id))
    }
}

impl<'a> ProducerView<'a> {
    #[must_use]
    pub fn sequences(self) -> Sequences {
        self.node.accumulator.sequences(self.partition)
    }

    /// The records that have never been sent, oldest first. Their offsets count from 0 in each batch.
    pub fn unsent(self) -> impl Iterator<Item = &'a (RecordId, Record)> {
        self.deque.into_iter().flat_map(|deque| deque.unsent.iter()).flat_map(|batch| &batch.records)
    }

    /// When the oldest unsent batch was created.
    #[must_use]
    pub fn unsent_since(self) -> Option<Tick> {
        Some(self.deque?.unsent.first()?.created)
    }

    /// When the oldest incomplete batch was created.
    #[must_use]
    pub fn incomplete_since(self) -> Option<Tick> {
        self.deque?.drained().map(|batch| batch.created).chain(self.unsent_since()).min()
    }

    /// Whether the oldest unsent batch is ready, and why.
    #[must_use]
    pub fn readiness(self, now: Tick) -> Option<Ready> {
        self.deque?.unsent.readiness(self.node.settings.linger_ms, now)
    }

    /// The batches in flight, each with its request.
    pub fn in_flight(self) -> impl Iterator<Item = (Asked, &'a StoredBatch)> {
        let requests = &self.node.accumulator.in_flight;
        self.deque.into_iter().flat_map(|deque| &deque.in_flight).map(|(request, sent)| {
            let give_up = requests.get(*request).map_or(Tick::ZERO, |request| request.timeout_at);
            (Asked { request: *request, give_up }, &*sent.batch)
        })
    }

    /// The batches that will be retried, in order.
    pub fn retries(self) -> impl Iterator<Item = &'a StoredBatch> {
        self.deque.into_iter().flat_map(|deque| &deque.retries).map(|retry| &*retry.batch)
    }

    /// When the first retry's backoff ends.
    #[must_use]
    pub fn next_retry_at(self) -> Option<Tick> {
        self.deque?.retries.first().map(|retry| retry_at(retry.backoff_until, retry.failed_in, self.leader.epoch))
    }

    /// The records that are in flight or waiting for a retry.
    pub fn drained_records(self) -> impl Iterator<Item = RecordId> {
        self.deque.into_iter().flat_map(BatchDeque::drained).flat_map(|drained| drained.batch.names.iter().copied())
    }

    /// The unsent records, then the drained ones.
    pub fn records(self) -> impl Iterator<Item = RecordId> {
        self.unsent().map(|(id, _)| *id).chain(self.drained_records())
    }
}
