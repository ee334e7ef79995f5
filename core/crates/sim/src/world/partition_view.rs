//! Borrowed views of one partition, and of each broker, controller and consumer in it.

use super::World;
use crate::bytes::{Bytes, Compression};
use crate::client::Batch;
use crate::event::Subject;
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, EventId, MessageKind, Offset, PartitionId, RecordId,
};
use crate::state::{
    Asking, Broker, Consumer, Controller, Known, LeaderKnown, Leading, PartitionState, Place, Replica, StoredBatch,
};
use std::ops::Deref;
use std::sync::Arc;

/// One partition of a world, from [`World::partition`].
#[derive(Clone, Copy, Debug)]
pub struct PartitionView<'a> {
    pub world: &'a World,
    pub id: PartitionId,
    pub state: &'a PartitionState,
}

/// A broker with its replica of one partition, to which it dereferences.
#[derive(Clone, Copy, Debug)]
pub struct BrokerView<'a> {
    pub id: BrokerId,
    pub node: &'a Broker,
    pub replica: &'a Replica,
    /// The partition's metadata, as far as this broker has replayed it.
    pub known: &'a Known,
}

/// A consumer with its place in one partition, to which it dereferences.
#[derive(Clone, Copy, Debug)]
pub struct ConsumerView<'a> {
    pub id: ConsumerIndex,
    pub node: &'a Consumer,
    pub place: &'a Place,
}

/// A controller with its metadata for one partition.
#[derive(Clone, Copy, Debug)]
pub struct ControllerView<'a> {
    pub node: &'a Controller,
    pub view: PartitionView<'a>,
    pub known: &'a Known,
}

impl<'a> PartitionView<'a> {
    /// A broker that isn't a replica has an empty log.
    #[must_use]
    pub fn broker(self, id: BrokerId) -> Option<BrokerView<'a>> {
        let (replica, known) = (self.state.replicas.get(&id)?, self.state.known.get(&id.into())?);
        Some(BrokerView { id, node: self.world.brokers.get(&id)?, replica, known })
    }

    pub fn brokers(self) -> impl Iterator<Item = BrokerView<'a>> {
        self.state.replicas.keys().filter_map(move |id| self.broker(*id))
    }

    /// Of the brokers that believe they lead, the one with the latest epoch.
    #[must_use]
    pub fn leader(self) -> Option<(BrokerView<'a>, &'a Leading)> {
        let current = self.state.replicas.keys().filter(|id| !self.has_deleted_topic(**id));
        current.filter_map(|id| self.leading(*id)).max_by_key(|(_, leading)| leading.epoch)
    }

    /// A consumer's position and buffer, whether or not it is assigned this partition.
    #[must_use]
    pub fn place(self, id: ConsumerIndex) -> Option<&'a Place> {
        self.state.places.get(&id)
    }

    pub fn consumer(self, id: ConsumerIndex) -> Option<ConsumerView<'a>> {
        Some(ConsumerView { id, node: self.world.consumers.get(&id)?, place: self.place(id)? })
    }

    pub fn consumers(self) -> impl Iterator<Item = ConsumerView<'a>> {
        self.state.places.keys().filter_map(move |id| self.consumer(*id))
    }

    pub fn controller(self, id: ControllerId) -> Option<ControllerView<'a>> {
        Some(ControllerView {
            view: self,
            node: self.world.controllers.get(&id)?,
            known: self.state.known.get(&id.into())?,
        })
    }

    pub fn controllers(self) -> impl Iterator<Item = ControllerView<'a>> {
        self.world.controllers.keys().filter_map(move |id| self.controller(*id))
    }

    pub fn active_controller(self) -> Option<ControllerView<'a>> {
        self.controller(self.world.active_controller()?.id)
    }

    /// What a client knows of the leader. Unlike the `leader` of its queue or place, this has its metadata request.
    #[must_use]
    pub fn leader_known(self, client: Endpoint) -> Option<LeaderKnown> {
        Some(self.world.client_metadata.get(&client)?.leader(self.id))
    }

    /// The largest batch that this broker accepts.
    #[must_use]
    pub fn max_message_bytes(self, broker: BrokerId) -> u32 {
        let of_topic = self.state.known.get(&broker.into()).and_then(|known| known.max_message_bytes);
        let of_broker = self.broker_max_message_bytes(broker);
        of_broker.or(of_topic).unwrap_or(self.world.topic.config.broker.message_max_bytes)
    }

    /// The compressed form of a batch, from the replica or the request that it comes from.
    /// A request with `acks=0` isn't kept, so its batch is compressed again.
    pub(super) fn compressed_records(self, batch: &StoredBatch) -> Option<Bytes> {
        if batch.batch.attributes.compression() == Ok(Compression::None) {
            return None;
        }
        let kept =
            self.state.replicas.values().find_map(|replica| replica.log.compressed_records(batch)).or_else(|| {
                let mut in_requests = self.world.network.unanswered.values().flat_map(|it| &it.fields.compressed);
                in_requests.find(|(span, _)| batch.record_span() == Some(*span)).map(|(_, records)| records)
            });
        kept.cloned().or_else(|| batch.compress())
    }

    /// The size of a batch in a message or a log.
    #[must_use]
    pub fn batch_size_bytes(self, batch: &StoredBatch) -> u64 {
        batch.size_bytes(self.compressed_records(batch).as_ref())
    }

    /// The bytes of a batch in a message or a log.
    #[must_use]
    pub fn encode_batch(self, batch: &Arc<StoredBatch>) -> Vec<u8> {
        Batch { stored: Arc::clone(batch), compressed: self.compressed_records(batch) }.encode()
    }

    /// The event that last changed this, if any did.
    #[must_use]
    pub fn last_touch(self, subject: Subject) -> Option<EventId> {
        self.world.history.touched.get(subject, self.id)
    }

    /// All other partitions, in ascending order.
    pub(super) fn others(self) -> impl Iterator<Item = PartitionView<'a>> {
        self.world.partition_views().filter(move |other| other.id != self.id)
    }
}

impl<'a> BrokerView<'a> {
    /// Where it keeps its request of this kind.
    #[must_use]
    pub fn request(self, kind: MessageKind) -> Option<&'a Asking> {
        self.node.duty(kind).or_else(|| self.replica.asking(kind))
    }
}

impl ConsumerView<'_> {
    /// What a poll would return now from this partition.
    #[must_use]
    pub fn next_records(self) -> Vec<(Offset, RecordId)> {
        self.place.buffered_records(self.node.settings.max_poll_records)
    }
}

impl Deref for BrokerView<'_> {
    type Target = Replica;

    fn deref(&self) -> &Replica {
        self.replica
    }
}

impl Deref for ConsumerView<'_> {
    type Target = Place;

    fn deref(&self) -> &Place {
        self.place
    }
}

impl Deref for ControllerView<'_> {
    type Target = Controller;

    fn deref(&self) -> &Controller {
        self.node
    }
}
