//! The state of share groups: at their coordinator, at partition leaders and in simulated consumers.

use super::{Acknowledge, AcknowledgeType, AcquireMode, InFlightRecord, MemberId, SharePartition};
use crate::client::ConnectionId;
use crate::ids::{BrokerId, LeaderEpoch, MessageId, Offset, PartitionId, Tick, TopicName};
use crate::state::{Asked, Delivery, GroupName};
use rpds::{RedBlackTreeMapSync, VectorSync};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ShareGroup {
    pub epoch: i32,
    /// Its epoch at the last heartbeat, which is when Kafka computes an assignment.
    pub(crate) assignment_epoch: i32,
    /// In the order in which they joined.
    pub members: Vec<ShareMember>,
    /// Every partition that was ever assigned, unless its offsets have been deleted.
    pub partitions: Vec<PartitionId>,
    /// The subscribed topics' partition counts when the targets were computed.
    pub(crate) topic_sizes: Vec<(TopicName, usize)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ShareMember {
    pub id: MemberId,
    pub epoch: i32,
    pub rack: Option<String>,
    pub topics: Vec<String>,
    pub assignment: Vec<PartitionId>,
    /// What its next heartbeat will assign.
    pub target: Vec<PartitionId>,
    /// When its session ends. `None` for a simulated member whose heartbeats are getting through.
    pub expires: Option<Tick>,
    pub(crate) previous_epoch: i32,
    pub(crate) joined: Tick,
}

/// How far a group is in one partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ShareProgress {
    pub window: SharePartition,
    /// The leader that has it in memory. Without one, `window` is what the next will load.
    pub leader: Option<(BrokerId, LeaderEpoch)>,
    /// Where the group began, or was last reset to.
    pub first_offset: Offset,
    pub accepted: u64,
    /// Not counting gaps.
    pub archived: u64,
    /// Kafka forgets these, and so does a served cluster.
    pub(crate) finished: RedBlackTreeMapSync<Offset, InFlightRecord>,
}

impl ShareProgress {
    pub(crate) fn new(window: SharePartition) -> Self {
        let (first_offset, finished) = (window.start_offset(), RedBlackTreeMapSync::new_sync());
        ShareProgress { window, leader: None, first_offset, accepted: 0, archived: 0, finished }
    }

    /// A record in the window, or one that the group has finished.
    #[must_use]
    pub fn record(&self, offset: Offset) -> Option<&InFlightRecord> {
        self.window.record(offset).or_else(|| self.finished.get(&offset))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SessionKey {
    pub broker: BrokerId,
    pub group: GroupName,
    pub member: MemberId,
}

/// A simulated consumer's session has only the defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ShareSession {
    pub(crate) connection: Option<ConnectionId>,
    pub(crate) next_epoch: i32,
    pub(crate) partitions: Vec<crate::client::TopicPartition>,
    pub(crate) waiting: Option<WaitingShareFetch>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct WaitingShareFetch {
    pub request: MessageId,
    pub since: Tick,
    pub until: Tick,
    pub size: FetchSize,
    /// What this request has released. Its first attempt passes over them.
    pub released: Vec<(PartitionId, Vec<Offset>)>,
    pub partitions: Vec<(crate::client::TopicPartition, PartitionId)>,
    /// The acknowledgements' results, and the partitions that failed at once.
    pub results: Vec<crate::client::admin::SharePartitionData>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct FetchSize {
    pub mode: AcquireMode,
    pub max_records: u32,
    pub max_bytes: u64,
}

/// What a `KafkaShareConsumer` has beyond its entry in `World::consumers`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ShareConsumer {
    pub group: GroupName,
    pub topic: TopicName,
    pub member: MemberId,
    pub mode: AcquireMode,
    /// `share.acknowledgement.mode=explicit`.
    pub is_explicit: bool,
    pub renew_ms: Option<u32>,
    /// What the last poll returned, each with its acknowledgement until that is sent. The locks may have expired.
    pub held: VectorSync<(Delivery, Option<AcknowledgeType>)>,
    /// What the next poll will return: records that were fetched in the background, or renewed.
    pub buffer: Vec<Delivery>,
    /// Since when it has been asking for records.
    pub fetching_since: Option<Tick>,
    /// In the order in which they were sent.
    pub in_flight: Vec<ShareRequest>,
    /// When a `poll` command returns empty.
    pub(crate) poll_deadline: Option<Tick>,
    pub(crate) renewed_at: Tick,
    /// The next fetch begins after this partition.
    pub(crate) last_fetched: Option<PartitionId>,
    pub(crate) starts: u32,
}

/// A request whose response a share consumer waits for. A fetch only counts once its leader has records for it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ShareRequest {
    pub asked: Asked,
    pub partition: PartitionId,
    /// Empty for a fetch.
    pub acknowledgements: Vec<(Delivery, AcknowledgeType)>,
}

impl ShareConsumer {
    pub(crate) fn pending(&self, request: MessageId) -> Option<&ShareRequest> {
        self.in_flight.iter().find(|pending| pending.asked.request == request)
    }

    pub(crate) fn forget(&mut self, request: MessageId) {
        self.in_flight.retain(|pending| pending.asked.request != request);
    }
}

impl Acknowledge {
    /// Whether it is about this delivery. A consumer reads one topic, so the partition's index is enough.
    pub(crate) fn covers(&self, delivery: &Delivery, earlier: Option<AcknowledgeType>) -> bool {
        self.offset.map_or(earlier.is_none(), |offset| offset == delivery.offset)
            && self.partition.is_none_or(|partition| partition.index == delivery.partition.index)
    }
}
