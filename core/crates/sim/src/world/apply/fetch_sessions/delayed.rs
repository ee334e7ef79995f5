//! Sessions whose fetch waits at a follower or for the remote store, or whose response waits for the disk.

use crate::ids::{BrokerId, Endpoint, MessageId, PartitionId};
use crate::state::Body;
use crate::world::World;
use crate::world::broker::read::PartitionData;

impl World {
    /// Whether the request that is being handled leaves out a partition that its broker follows.
    pub(in crate::world) fn omits_follower_reads(&self, request: MessageId) -> bool {
        let (Endpoint::Consumer(id), Some((fetcher, _))) = (request.from, self.fetch_sessions.handling) else {
            return false;
        };
        self.consumers.get(&id).is_some_and(|consumer| consumer.fetcher.find(request).is_some())
            && self.fetch_sessions.open.get(&fetcher).is_some_and(|session| session.followed_count > 0)
    }

    /// `partitions` are in ascending order.
    pub(super) fn omit_from_delayed_fetch(&mut self, partitions: &[PartitionId], request: MessageId) -> Option<()> {
        self.features()?.delayed_fetches.get(&request)?;
        let fetch = self.features_mut().delayed_fetches.get_mut(&request)?;
        fetch.partitions.retain(|(id, _)| partitions.binary_search(id).is_err());
        Some(())
    }

    pub(super) fn restore_in_delayed_fetch(&mut self, id: PartitionId, request: MessageId, body: &Body) -> Option<()> {
        let index =
            self.features()?.delayed_fetches.get(&request)?.partitions.partition_point(|(other, _)| *other < id);
        let wants = PartitionData::of(body)?.delayed();
        self.features_mut().delayed_fetches.get_mut(&request)?.partitions.insert(index, (id, wants));
        Some(())
    }

    pub(super) fn restore_in_held_response(&mut self, id: PartitionId, request: MessageId, at: BrokerId) -> Option<()> {
        let mut results = self.page_cache(at)?.held.get(&request)?.results.to_vec();
        results.insert(results.partition_point(|(other, _)| *other < id), (id, Ok(self.empty_result(at, id)?)));
        self.features_mut().page_caches.get_mut(&at)?.held.get_mut(&request)?.results = results.into();
        Some(())
    }
}
