//! Applies what a producer learns about topics (Kafka: `ProducerMetadata`).

use crate::ids::{PartitionId, ProducerIndex};
use crate::state::{Body, ClientMetadata, LeaderKnown, Message};
use crate::world::{PartitionView, World};

impl PartitionView<'_> {
    fn is_known_to_any_node(self) -> bool {
        self.state.known.values().any(|known| known.partition.is_known())
    }
}

impl World {
    /// A new producer gets what the running brokers know, without a request.
    pub(super) fn bootstrap_metadata(&mut self, id: ProducerIndex) {
        let mut metadata = ClientMetadata::default();
        (metadata.bootstrapped, metadata.refresh.last_response) = (self.tick, self.tick);
        for partition in self.partition_views().filter(|partition| partition.is_known_to_any_node()) {
            metadata.set_leader(partition.id, partition.first_known());
            if partition.brokers().any(|broker| broker.known.partition.is_known() && !self.is_down(broker.id.into())) {
                metadata.add_partition(partition.id);
            }
        }
        self.client_metadata.insert(id.into(), metadata);
        self.for_each_partition(|world, partition| world.reset_topic_id(partition, id.into()));
    }

    /// Takes the partition counts from a response, leaderless partitions included, and forgets what it leaves out.
    pub(super) fn update_topics(&mut self, id: ProducerIndex, response: &Message) {
        let Some(metadata) = self.client_metadata.get_mut(&id.into()) else { return };
        if !response.body.request().is_some_and(|request| metadata.refresh.request.waits_for(request)) {
            return;
        }
        let exists = |body: &Body| matches!(body, Body::MetadataResponse { leader_epoch, .. } if leader_epoch.0 >= 0);
        let mut gone = metadata.replace_partitions(response.parts().filter(|(_, body)| exists(body)).map(|(id, _)| id));
        let stale: Vec<PartitionId> = metadata.stale().collect();
        gone.extend(stale.into_iter().filter(|partition| !self.partition(*partition).is_known_to_any_node()));
        for partition in gone {
            let stale = self.producers.get(&id).is_some_and(|producer| producer.accumulator.deque(partition).is_some());
            self.at_client(partition, id.into(), |known| *known = LeaderKnown { stale, ..known.of_nobody() });
        }
    }
}
