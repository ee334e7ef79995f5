//! A follower's side of a fetch session.

use crate::ids::{BrokerId, MessageId, PartitionId};
use crate::rules::replica::Follower;
use crate::state::fetch_session::FetcherId;
use crate::state::{Asking, Body};
use crate::world::broker::read::PartitionData;
use crate::world::{PartitionView, World};

impl World {
    pub(super) fn omit_at_follower(&mut self, partitions: &[PartitionId], follower: BrokerId) {
        for id in partitions {
            self.at_follower(*id, follower, |following| following.fetch = Asking::Idle);
        }
    }

    /// Returns the request in flight, if there is one, with the partition's part of it.
    pub(super) fn restore_at_follower(
        &mut self,
        id: PartitionId,
        anchor: PartitionId,
        follower: BrokerId,
    ) -> Option<(MessageId, Body)> {
        let view = self.partition(id);
        let (replica, following) = view.following(follower)?;
        let (leader, fetch) = (following.leader, self.partition(anchor).following(follower)?.1.fetch);
        let (known, body) = (view.follower_state(leader, follower)?, self.fetch_body(replica, following));
        self.at_follower(id, follower, |following| following.fetch = fetch);
        self.at_leader(id, leader, |leading| _ = leading.followers.insert(follower, known));
        Some((fetch.asked()?.request, body))
    }
}

impl PartitionView<'_> {
    /// What a leader knows of a follower. In `Leading::followers`, the times stand still while a session omits the
    /// partition.
    pub fn follower_state(self, leader: BrokerId, follower: BrokerId) -> Option<Follower> {
        let stored = |view: Self| view.leading(leader)?.1.followers.get(&follower).copied();
        let own = stored(self)?;
        let anchor = self.follower_fetcher(follower).and_then(|fetcher| self.anchor(fetcher));
        Some(match anchor.and_then(stored).and_then(|anchor| anchor.last_fetch) {
            Some(fetch) => own.after_fetch(own.log_end?, own.log_end?, fetch.at_ms, own.broker_epoch?),
            None => own,
        })
    }

    pub(super) fn follower_fetcher(self, follower: BrokerId) -> Option<FetcherId> {
        let leader = self.following(follower)?.1.leader;
        Some(FetcherId { client: follower.into(), leader, thread: self.world.fetchers().of(self.id) })
    }

    pub(super) fn is_idle_at_follower(self, request: MessageId, follower: BrokerId) -> Option<bool> {
        let (replica, following) = self.following(follower)?;
        let (leader, _) = self.leading(following.leader)?;
        let fetch = PartitionData::of(&self.world.fetch_body(replica, following))?;
        Some(
            following.fetch.waits_for(request)
                && self.repeats_last_fetch(leader.id, request.from, &fetch)
                && (replica.high_watermark, replica.log.log_start) == (leader.high_watermark, leader.log.log_start),
        )
    }
}
