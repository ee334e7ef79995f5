//! A simulated consumer's side of a fetch session.

use std::sync::Arc;

use crate::ids::{BrokerId, ConsumerIndex, MessageId, PartitionId};
use crate::state::fetch_session::FetcherId;
use crate::state::{Body, TopicId, Wants};
use crate::world::broker::read::PartitionData;
use crate::world::{PartitionView, World};

impl World {
    /// `partitions` are in ascending order.
    pub(super) fn omit_at_consumer(&mut self, partitions: &[PartitionId], id: ConsumerIndex, leader: BrokerId) {
        self.at_consumer(id, |consumer| {
            partitions.iter().for_each(|partition| consumer.subscription.set_listed(*partition, leader, false));
            if let Some(fetch) = consumer.fetcher.in_flight.get_mut(&leader) {
                let listed = fetch.partitions.iter().filter(|partition| partitions.binary_search(partition).is_err());
                fetch.partitions = listed.copied().collect();
            }
        });
    }

    /// Returns the fetch in flight, if there is one, with the partition's part of it.
    pub(super) fn restore_at_consumer(
        &mut self,
        partition: PartitionId,
        anchor: PartitionId,
        id: ConsumerIndex,
        leader: BrokerId,
    ) -> Option<(MessageId, Body)> {
        let body = self.consumer_fetch_body(self.place(id, partition)?);
        let consumer = self.consumers.get_mut(&id)?;
        consumer.subscription.set_listed(partition, leader, true);
        // A request that only validates positions has no anchor.
        let fetch = consumer.fetcher.in_flight.get_mut(&leader).filter(|fetch| fetch.partitions.contains(&anchor))?;
        let (before, after) = fetch.partitions.split_at(fetch.partitions.partition_point(|other| *other < partition));
        fetch.partitions = [before, &[partition], after].concat().into();
        let request = fetch.request.request;

        let topic_id = self.partition(partition).topic_id_at(id.into());
        if topic_id != TopicId::FIRST {
            let in_transit = self
                .network
                .on_the_way
                .get_mut(&request)
                .and_then(|travel| Arc::make_mut(&mut travel.message).fields.as_mut());
            let unanswered = self.network.unanswered.get_mut(&request).map(|unanswered| &mut unanswered.fields);
            for fields in in_transit.into_iter().chain(unanswered) {
                Arc::make_mut(fields).topic_ids.insert(partition, topic_id);
            }
        }
        Some((request, body))
    }
}

impl PartitionView<'_> {
    pub(super) fn consumer_fetcher(self, id: ConsumerIndex) -> Option<FetcherId> {
        Some(FetcherId { client: id.into(), leader: self.place(id)?.fetch_target()?, thread: 0 })
    }

    pub(super) fn is_idle_at_consumer(
        self,
        request: MessageId,
        id: ConsumerIndex,
        leader: BrokerId,
        wants: Wants,
    ) -> Option<bool> {
        let (consumer, fetch) = (self.consumer(id)?, PartitionData::of_delayed(wants)?);
        // A fetch that waits for the remote store may have records, errors or redirects in its other partitions.
        let read = self.read(leader, request.from, &self.world.fetch_params(request), fetch);
        Some(
            consumer.node.fetcher.find(request).is_some()
                && consumer.accepts_fetch_from(leader)
                && consumer.index_key().1 == Some(leader)
                && !consumer.is_buffered()
                && read.result.is_ok_and(|fetched| fetched.batches.is_empty())
                && self.check_topic_id(request).is_ok()
                && self.world.withheld(request, self.id).is_none()
                && !self.is_remote(leader, fetch.offset)
                && PartitionData::of(&self.world.consumer_fetch_body(consumer.place))?.delayed() == wants,
        )
    }
}
