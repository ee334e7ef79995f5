//! The state and events of the optional features: share groups, tiered storage, fetching from followers, compression,
//! the page cache and fault rules.
//!
//! Their settings are in `command/features/`, and the handlers in `world/features/`.
//!
//! The engine compresses, but never decompresses: a batch keeps its decoded records, and logs and requests hold the
//! compressed bytes beside it. So every build only needs the gzip and LZ4 writers.

mod event;
mod fault;
mod page_cache;
mod refusal;
mod share;
mod tier;
mod zone;

pub use crate::command::features::Acknowledge;
pub use crate::command::features::settings::*;
pub use crate::rules::share_partition::{
    AcknowledgeType, AcquireMode, ArchiveReason, Checkpoint, InFlightRecord, MemberId, RecordState, ShareLimits,
    SharePartition,
};
pub use crate::state::consumer::subscription::ReadReplica;
pub use crate::state::{Delivery, GroupName};
pub use event::*;
pub use fault::*;
pub use page_cache::*;
pub use refusal::*;
pub use share::*;
pub use tier::*;
pub use zone::*;

use crate::ids::{BrokerId, ConsumerIndex, Endpoint, MessageId, PartitionId, TopicName};
use crate::state::Withheld;
use rpds::RedBlackTreeMapSync as Map;

/// What the features add to a world. A copy shares all of its maps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct FeatureState {
    pub share_groups: Map<GroupName, ShareGroup>,
    pub share_partitions: Map<(GroupName, PartitionId), ShareProgress>,
    pub share_consumers: Map<ConsumerIndex, ShareConsumer>,
    pub(crate) share_sessions: Map<SessionKey, ShareSession>,
    /// Only the settings that were set. A group needn't exist to have some.
    pub group_settings: Map<GroupName, GroupOverrides>,
    /// Likewise.
    pub topic_settings: Map<TopicName, TierSettings>,
    pub store: RemoteStore,
    /// Has every topic with `remote.storage.enable`.
    pub tiered_topics: Map<TopicName, TierConfig>,
    /// A partition has no entry until its first copy.
    pub remote_logs: Map<PartitionId, RemoteLog>,
    pub clients: Map<Endpoint, ClientOptions>,
    /// Consumers' fetches that wait at a follower, or for the remote store.
    pub delayed_fetches: Map<MessageId, DelayedFetch>,
    /// The latest fetch of each client that got no records from a partition, and why.
    pub(crate) withheld: Map<(Endpoint, PartitionId), (MessageId, Withheld)>,
    pub cross_zone: ZoneBytes,
    pub same_zone: ZoneBytes,
    pub(crate) page_caches: Map<BrokerId, PageCache>,
}
