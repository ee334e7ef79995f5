//! Which replica a consumer should read from (KIP-392; Kafka: `RackAwareReplicaSelector`).

use crate::ids::{BrokerId, Offset, Rack};

/// A follower as its leader knows it.
#[derive(Clone, Copy, Debug)]
pub struct ReadCandidate {
    pub broker: BrokerId,
    pub rack: Option<Rack>,
    pub is_in_sync: bool,
    pub log_end: Option<Offset>,
    pub caught_up_ms: Option<i64>,
}

/// The most up-to-date follower in the client's rack that is in sync and has reached `offset`. `None` means the leader.
pub fn preferred_read_replica(
    client: Rack,
    leader: Option<Rack>,
    followers: impl Iterator<Item = ReadCandidate>,
    offset: Offset,
) -> Option<BrokerId> {
    let near = followers.filter(|it| leader != Some(client) && it.rack == Some(client));
    let usable = near.filter(|it| it.is_in_sync && it.log_end >= Some(offset));
    usable.max_by_key(|it| (it.log_end, it.caught_up_ms, it.broker)).map(|it| it.broker)
}
