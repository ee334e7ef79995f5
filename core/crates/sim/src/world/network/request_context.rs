//! What simulated clients and followers put in their requests, and how a broker looks that up.

use crate::fingerprint::HashedIfSet;
use crate::ids::{ConsumerIndex, Endpoint, GroupId, MessageId, Offset, PartitionId, TransactionalId};
use crate::state::{
    Body, FetchParams, InTransaction, IsolationLevel, Message, OffsetAndMetadata, RequestContext, TopicId,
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
    /// The context of a request that has yet to be answered. It is empty if a broker sent the request.
    pub(in crate::world) fn request_context(&self, request: MessageId) -> &RequestContext {
        self.network.unanswered.get(&request).map_or_else(|| RequestContext::empty(), |it| &it.context)
    }

    pub(in crate::world) fn fetch_params(&self, request: MessageId) -> Cow<'_, FetchParams> {
        match request.from {
            Endpoint::Broker(_) => Cow::Owned(self.default_fetch_params(REPLICA_FETCH_MAX_BYTES)),
            _ => Cow::Borrowed(&self.request_context(request).fetch),
        }
    }

    fn default_fetch_params(&self, max_bytes: u64) -> FetchParams {
        let limit = |bytes| self.topic.config.limits_fetch_bytes.then_some(bytes);
        FetchParams {
            max_wait_ms: FETCH_WAIT_MS,
            min_bytes: 1,
            max_bytes: limit(max_bytes),
            partition_max_bytes: limit(PARTITION_FETCH_MAX_BYTES),
            ..FetchParams::default()
        }
    }

    /// Copies what a broker will need from the state of the simulated client that is sending this message.
    pub(in crate::world) fn context_for(&self, message: &Message) -> Option<RequestContext> {
        let client = message.id.from;
        let mut context = match (client, message.parts().next()?.1) {
            (Endpoint::Broker(_) | Endpoint::Controller(_), _) | (_, Body::Metadata) => return None,
            (Endpoint::Producer(id), Body::Produce { acks, .. }) => {
                let id = self.producer_settings(id).and_then(|settings| settings.transactional_id);
                let transaction = id.map(|id| self.in_transaction(id));
                let compressed = message.parts().filter_map(|(_, body)| match body {
                    Body::Produce { batch, .. } => batch.record_span().zip(batch.compress()),
                    _ => None,
                });
                RequestContext {
                    acks: Some(*acks),
                    transaction,
                    compressed: compressed.collect(),
                    ..RequestContext::default()
                }
            }
            (Endpoint::Consumer(id), Body::Fetch { .. }) => self.fetch_context(id),
            (Endpoint::Consumer(id), Body::OffsetCommit { .. }) => {
                let offsets = message.parts().filter_map(|(partition, body)| match body {
                    Body::OffsetCommit { offset, .. } => Some((partition, *offset)),
                    _ => None,
                });
                self.commit_context(id, &offsets.collect::<Vec<_>>())
            }
            (_, Body::TxnOffsetCommit { id, said }) => RequestContext {
                transaction: Some(self.in_transaction(*id)),
                ..self.commit_context(said.consumer, &said.offsets)
            },
            (_, Body::Group { group, .. }) => {
                RequestContext { group: Some(GroupId::Named(*group)), ..RequestContext::default() }
            }
            _ => RequestContext::default(),
        };
        for (partition, _) in message.parts() {
            let topic_id = self.partition(partition).topic_id_at(client);
            if topic_id != TopicId::FIRST {
                context.topic_ids.insert(partition, topic_id);
            }
        }
        Some(context)
    }

    pub(in crate::world) fn fetch_context(&self, id: ConsumerIndex) -> RequestContext {
        let isolation_level = IsolationLevel::of(self.reads_committed(id));
        // A changelog is read from its leader.
        let is_restoring = self.handler(id).is_some_and(|handler| !handler.restoring.is_empty());
        let rack = HashedIfSet(self.client_options(id.into()).and_then(|it| it.rack).filter(|_| !is_restoring));
        let fetch = FetchParams { isolation_level, rack, ..self.default_fetch_params(CONSUMER_FETCH_MAX_BYTES) };
        RequestContext { fetch, ..RequestContext::default() }
    }

    pub(in crate::world) fn commit_context(
        &self,
        id: ConsumerIndex,
        offsets: &[(PartitionId, Offset)],
    ) -> RequestContext {
        let offsets = offsets.iter().map(|&(partition, offset)| {
            let leader_epoch = self.commit_epoch(id, partition, offset);
            (partition, OffsetAndMetadata { offset, leader_epoch, metadata: String::new() })
        });
        RequestContext { group: Some(self.group_of(id)), offsets: offsets.collect(), ..RequestContext::default() }
    }

    #[doc(hidden)]
    pub fn reads_committed(&self, id: ConsumerIndex) -> bool {
        self.consumers.get(&id).is_some_and(|consumer| consumer.settings.reads_committed)
    }

    /// Clients are of the same version as their cluster.
    fn in_transaction(&self, id: TransactionalId) -> InTransaction {
        let version = if self.topic.transaction_version.supports_epoch_bump() { 12 } else { 11 };
        InTransaction { id, support: TransactionSupport::of_produce(version) }
    }
}
