//! Fetch sessions (Kafka: `FetchSession`, KIP-227), which leave idle partitions out of requests.
//!
//! All idle partitions of a fetcher go through the same states. So two of them, the anchors, stay in its requests, and
//! the state of an omitted one is restored from theirs. Sessions change no event's time or order.

use litemap::LiteMap;
use rpds::RedBlackTreeSetSync;

use crate::ids::{BrokerId, BrokerSet, ConsumerIndex, Endpoint, PartitionId, Tick};

/// A sender of fetches that has one in flight at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FetcherId {
    pub client: Endpoint,
    /// Or the follower that a consumer reads from.
    pub leader: BrokerId,
    pub thread: u8,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct FetchSessions {
    pub open: LiteMap<FetcherId, FetchSession>,
    /// Numbers each fetcher's last parked request. A leader answers them in that order.
    pub park_order: LiteMap<FetcherId, u64>,
    pub parked_count: u64,
    /// Whose request a leader is in the middle of, and whether its session has to close afterwards.
    pub handling: Option<(FetcherId, bool)>,
    /// The event that is being applied only moves a fetch or a commit along.
    pub is_routine: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FetchSession {
    /// They precede every omitted partition, so their timers would fire first. With two, a request still has parts.
    pub anchors: [PartitionId; 2],
    pub omitted: RedBlackTreeSetSync<PartitionId>,
    /// How many of those the broker serves as a follower.
    pub followed_count: usize,
}

/// The sessions that omit a partition, or have it as an anchor.
#[derive(Clone, Debug, Default)]
pub(crate) struct SessionMembership {
    pub followers: BrokerSet,
    pub consumers: Vec<ConsumerIndex>,
    /// Those of `followers` that omit it.
    pub omitted_by: BrokerSet,
    /// When anything but a routine fetch or commit last changed the partition.
    pub changed_at: Tick,
}

impl SessionMembership {
    pub(crate) fn is_empty(&self) -> bool {
        self.followers.is_empty() && self.consumers.is_empty()
    }

    pub(crate) fn join(&mut self, client: Endpoint, is_omitted: bool) {
        match client {
            Endpoint::Broker(id) => {
                self.followers.insert(id);
                if is_omitted {
                    self.omitted_by.insert(id);
                }
            }
            Endpoint::Consumer(id) => self.consumers.push(id),
            Endpoint::Producer(_) | Endpoint::Controller(_) => {}
        }
    }

    pub(crate) fn leave(&mut self, client: Endpoint) {
        if let Endpoint::Broker(id) = client {
            self.followers.remove(id);
            self.omitted_by.remove(id);
        }
        self.consumers.retain(|id| client != Endpoint::Consumer(*id));
    }
}
