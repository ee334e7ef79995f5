//! What simulated clients and followers put in their requests, and how a broker looks that up.

use crate::ids::{ConsumerIndex, Endpoint, GroupId, MessageId, Offset, PartitionId, TransactionalId};
use crate::state::{
    Body, FetchParams, InTransaction, IsolationLevel, Message, OffsetAndMetadata, RequestFields, TopicId,
};
use crate::transactions::TransactionSupport;
use crate::world::{FETCH_WAIT_MS, World};
use std::borrow::Cow;

/// `max.partition.fetch.bytes` and `replica.fetch.max.bytes`.
const PARTITION_FETCH_MAX_BYTES: u64 = 1_048_576;
/// `fetch.max.bytes`.
pub(in crate::world) const CONSUMER_FETCH_MAX_BYTES: u64 = 52_428_800;
/// `replica.fetch.response.max.bytes`.
const REPLICA_FETCH_MAX_BYTES: u64 = 10_485_760;

impl World {
    /// The fields of a request that has yet to be answered. They are empty if a broker sent the request.
    pub(in crate::world) fn request_fields(&self, request: MessageId) -> &RequestFields {
        self.network.unanswered.get(&request).map_or_else(|| RequestFields::empty(), |it| &it.fields)
    }

    pub(in crate::world) fn fetch_params(&self, request: MessageId) -> Cow<'_, FetchParams> {
        match request.from {
            Endpoint::Broker(_) => Cow::Owned(default_fetch_params(REPLICA_FETCH_MAX_BYTES)),
            _ => Cow::Borrowed(&self.request_fields(request).fetch),
        }
    }

    /// The fields that a simulated client sends with this message.
    pub(in crate::world) fn fields_for(&self, message: &Message) -> Option<RequestFields> {
        let client = message.id.from;
        let mut fields = match (client, message.parts().next()?.1) {
            (Endpoint::Broker(_) | Endpoint::Controller(_), _) | (_, Body::Metadata) => return None,
            (Endpoint::Producer(id), Body::Produce { acks, .. }) => {
                let id = self.producer_settings(id).and_then(|settings| settings.transactional_id);
                let transaction = id.map(|id| self.in_transaction(id));
                let compressed = message.parts().filter_map(|(_, body)| match body {
                    Body::Produce { batch, .. } => batch.record_span().zip(batch.compress()),
                    _ => None,
                });
                RequestFields {
                    acks: Some(*acks),
                    transaction,
                    compressed: compressed.collect(),
                    ..RequestFields::default()
                }
            }
            (Endpoint::Consumer(id), Body::Fetch { .. }) => self.fetch_fields(id),
            (Endpoint::Consumer(id), Body::OffsetCommit { .. }) => {
                let offsets = message.parts().filter_map(|(partition, body)| match body {
                    Body::OffsetCommit { offset, .. } => Some((partition, *offset)),
                    _ => None,
                });
                self.commit_fields(id, &offsets.collect::<Vec<_>>())
            }
            (_, Body::TxnOffsetCommit { id, said }) => RequestFields {
                transaction: Some(self.in_transaction(*id)),
                ..self.commit_fields(said.consumer, &said.offsets)
            },
            (_, Body::Group { group, .. }) => {
                RequestFields { group: Some(GroupId::Named(*group)), ..RequestFields::default() }
            }
            _ => RequestFields::default(),
        };
        for (partition, _) in message.parts() {
            let topic_id = self.partition(partition).topic_id_at(client);
            if topic_id != TopicId::FIRST {
                fields.topic_ids.insert(partition, topic_id);
            }
        }
        Some(fields)
    }

    pub(in crate::world) fn fetch_fields(&self, id: ConsumerIndex) -> RequestFields {
        let isolation_level = IsolationLevel::of(self.reads_committed(id));
        // A changelog is read from its leader.
        let is_restoring = self.handler(id).is_some_and(|handler| !handler.restoring.is_empty());
        let rack = self.client_options(id.into()).and_then(|it| it.rack).filter(|_| !is_restoring);
        let fetch = FetchParams { isolation_level, rack, ..default_fetch_params(CONSUMER_FETCH_MAX_BYTES) };
        RequestFields { fetch, ..RequestFields::default() }
    }

    pub(in crate::world) fn commit_fields(
        &self,
        id: ConsumerIndex,
        offsets: &[(PartitionId, Offset)],
    ) -> RequestFields {
        let offsets = offsets.iter().map(|&(partition, offset)| {
            let leader_epoch = self.commit_epoch(id, partition, offset);
            (partition, OffsetAndMetadata { offset, leader_epoch, metadata: String::new() })
        });
        RequestFields { group: Some(self.group_of(id)), offsets: offsets.collect(), ..RequestFields::default() }
    }

    pub fn reads_committed(&self, id: ConsumerIndex) -> bool {
        self.consumers.get(&id).is_some_and(|consumer| consumer.settings.reads_committed)
    }

    /// Clients are of the same version as their cluster.
    fn in_transaction(&self, id: TransactionalId) -> InTransaction {
        let version = if self.topic.transaction_version.supports_epoch_bump() { 12 } else { 11 };
        InTransaction { id, support: TransactionSupport::of_produce(version) }
    }
}

fn default_fetch_params(max_bytes: u64) -> FetchParams {
    FetchParams {
        max_wait_ms: FETCH_WAIT_MS,
        min_bytes: 1,
        max_bytes,
        partition_max_bytes: PARTITION_FETCH_MAX_BYTES,
        ..FetchParams::default()
    }
}
