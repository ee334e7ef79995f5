//! A whole cluster at one moment, as plain data for drawing.
//!
//! A frame only reads the end of each log, so its cost doesn't grow with the logs. It takes idle partitions from a
//! [`Census`]. Saved recordings hold these types as JSON, so see `served/recording/sample.rs` before changing one.

mod activity;
mod applications;
mod brokers;
pub(crate) mod byte_flow;
mod caption;
mod census;
mod clients;
pub(crate) mod features;
mod findings;
mod fold;
mod history;
mod isolation;
mod lesson;
mod log_changes;
mod nodes;
mod offsets;
mod process_logs;
mod records;
mod target;
mod transfers;
mod words;

pub use crate::frame::RecordKind;
pub use crate::frame::picture::{KeyColours, KeyHash};
pub use crate::queries::records_from;
pub use crate::queries::{Health, metadata, readable_replica};
pub use activity::Activity;
pub(crate) use brokers::LAGGING_MS;
pub use brokers::misplaced_leaders;
pub use byte_flow::READ_WINDOW_MS;
pub(crate) use census::Census;
pub use clients::RebalanceProtocol;
pub use fold::Fold;
pub use history::{History, SAMPLE_INTERVAL_MS, Sample, Series};
pub use lesson::Lesson;
pub use offsets::{PartitionLag, committed_lag, groups_with_offsets};
pub use process_logs::{Level, LogLine, Logger, ProcessLogs};
pub use records::{Slot, log_size_bytes};
pub use target::Target;
pub use transfers::{HOP_MS, Transfer};
pub(crate) use words::full_name;
pub(crate) use words::partition_list;
pub use words::{LABEL, Note, REPLAY_NOTE, TREND_LABEL, Tone, abbreviate, controller_label, zone_label};

use crate::command::Link;
use crate::ids::names::DYNAMIC;
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, GroupId, GroupIndex, Offset, PartitionId, ProducerIndex, Rack,
    Tick,
};
use crate::summary::Summarizer;
use crate::summary::ledger::Ledger;
use crate::world::World;
use std::collections::BTreeMap;

/// Partitions beyond this many are counted but not drawn.
const PARTITIONS_MAX: usize = 120;
/// The most records that a frame has of one log or backlog.
pub const RECORDS_MAX: u8 = 32;

/// A backlog's trend has up to this many samples, this far apart.
pub const TREND_SAMPLES: u8 = 60;
pub const TREND_INTERVAL_MS: i64 = 500;

/// Something that can be selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Entity {
    Broker(BrokerId),
    Zone(Rack),
    Controller(ControllerId),
    Partition(PartitionId),
    Producer(ProducerIndex),
    Group(GroupIndex),
    /// Any consumer, with or without a group.
    Member(ConsumerIndex),
}

impl Entity {
    /// A client that isn't simulated.
    #[must_use]
    pub fn is_external(self) -> bool {
        matches!(self, Entity::Producer(ProducerIndex(id)) | Entity::Member(ConsumerIndex(id)) if DYNAMIC.contains(&id))
    }
}

impl From<Endpoint> for Entity {
    fn from(endpoint: Endpoint) -> Self {
        match endpoint {
            Endpoint::Broker(id) => Entity::Broker(id),
            Endpoint::Controller(id) => Entity::Controller(id),
            Endpoint::Producer(id) => Entity::Producer(id),
            Endpoint::Consumer(id) => Entity::Member(id),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ClusterFrame {
    pub now: Tick,
    /// Often the same as in the previous animation frame, in which case it needn't be drawn again.
    pub state: ClusterState,
    pub transfers: Vec<Transfer>,
    pub caption: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ClusterState {
    pub controllers: Vec<Node>,
    /// Ordered by zone, then by id.
    pub brokers: Vec<BrokerBox>,
    pub producers: Vec<Client>,
    pub groups: Vec<Group>,
    /// Links that are cut or held in at least one direction. Each pair appears once.
    pub broken_links: Vec<Link>,
    #[cfg_attr(feature = "serde", serde(skip))]
    pub lesson: Option<Lesson>,
    #[cfg_attr(feature = "serde", serde(skip))]
    pub key_colours: KeyColours,
}

/// What brokers, controllers, clients and groups have in common.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Node {
    pub entity: Entity,
    pub name: String,
    pub health: Health,
    pub notes: Vec<Note>,
    /// Only present while its heartbeats are missing.
    pub session: Option<Countdown>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Countdown {
    /// Rounded up to a tenth of a second.
    pub remaining_ms: i64,
    pub timeout_ms: i64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct BrokerBox {
    pub node: Node,
    pub zone: Option<Rack>,
    /// In ascending order, without those of internal topics.
    pub replicas: Vec<ReplicaRow>,
    pub counts: ReplicaCounts,
}

/// All of a broker's replicas except those of internal topics, each counted once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ReplicaCounts {
    pub healthy_leaders: usize,
    pub under_replicated_leaders: usize,
    pub followers: usize,
    pub out_of_sync: usize,
    /// Replicas of partitions without a leader.
    pub offline: usize,
}

impl ReplicaCounts {
    #[must_use]
    pub fn total(self) -> usize {
        self.healthy_leaders + self.under_replicated_leaders + self.followers + self.out_of_sync + self.offline
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ReplicaRow {
    pub partition: PartitionId,
    pub role: ReplicaRole,
    pub log_start: i64,
    pub log_end: i64,
    /// The end of the log that it should be copying, or else its own.
    pub target_end: i64,
    pub high_watermark: i64,
    pub last_stable_offset: i64,
    pub tail: Vec<Cell>,
    /// The offset that was just sent by hand, or is selected.
    pub marked: Option<i64>,
    /// The most important one comes first.
    pub notes: Vec<Note>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ReplicaRole {
    Leader,
    /// The metadata still names it as the leader, but its broker is down.
    DeadLeader,
    /// It hasn't learned that it was replaced.
    StaleLeader,
    InSync,
    OutOfSync,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Cell {
    pub offset: i64,
    pub key: Option<KeyHash>,
    pub kind: RecordKind,
    /// The current leader was elected without this record.
    pub diverged: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Client {
    pub node: Node,
    /// The partitions that it uses, each with the broker that it believes to be the leader.
    pub connections: Vec<(PartitionId, BrokerId)>,
    pub backlog: Backlog,
    /// For a producer with steady traffic: the records in its batches, by partition.
    pub queues: Vec<(PartitionId, Vec<Option<KeyHash>>)>,
}

impl Client {
    /// Only a client itself knows its buffer, or what it has left to do.
    #[must_use]
    pub fn has_backlog(&self) -> bool {
        !self.node.entity.is_external() || self.backlog.counter != LagCounter::ToDo
    }
}

/// A producer's unsent and unacknowledged records, or the committed ones that a consumer has yet to process.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Backlog {
    pub records: i64,
    pub keys: Vec<Option<KeyHash>>,
    /// The partitions in which a record is more than a second old.
    pub delayed: Vec<PartitionId>,
    /// Its recent sizes, oldest first. Only a [`LiveCluster`] samples them.
    pub trend: Vec<i64>,
    pub counter: LagCounter,
}

/// The number on a consumer's or a group's card.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum LagCounter {
    /// The backlog's size.
    #[default]
    ToDo,
    /// The same number, where that is Kafka's lag: for a share group, and for a real consumer.
    Lag,
    /// See [`committed_lag`].
    Committed(Option<i64>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Group {
    /// `None` for the consumers that have no group.
    pub node: Option<Node>,
    pub members: Vec<Client>,
    /// Includes partitions without a reader, counted from their committed offsets.
    pub lag: Backlog,
}

/// What a frame needs to know about the past of its records. Nobody knows what a real client does with them.
pub trait RecordFacts {
    fn lost_in(&self, partition: PartitionId) -> usize;
    fn written_at(&self, partition: PartitionId, offset: Offset) -> Option<Tick>;
    /// In each partition, the first record that a consumer has polled but is still working on.
    fn first_unprocessed(&self, _: ConsumerIndex) -> BTreeMap<PartitionId, Offset> {
        BTreeMap::new()
    }
    fn skipped_by(&self, _: GroupId) -> usize {
        0
    }
    fn lost_in_crashes(&self, _: ProducerIndex) -> usize {
        0
    }
}

// As a supertrait, `Debug` would put the code that prints a whole account into every page.
impl std::fmt::Debug for dyn RecordFacts + '_ {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("RecordFacts")
    }
}

impl RecordFacts for Ledger {
    fn lost_in(&self, partition: PartitionId) -> usize {
        self.lost_in(partition)
    }

    fn written_at(&self, partition: PartitionId, offset: Offset) -> Option<Tick> {
        Some(self.origin(partition, offset)?.0)
    }
}

impl RecordFacts for Summarizer {
    fn skipped_by(&self, group: GroupId) -> usize {
        self.skipped_by(group)
    }

    fn lost_in_crashes(&self, producer: ProducerIndex) -> usize {
        self.lost_in_crashes(producer)
    }

    fn lost_in(&self, partition: PartitionId) -> usize {
        self.lost_in(partition)
    }

    fn written_at(&self, partition: PartitionId, offset: Offset) -> Option<Tick> {
        self.written_at(partition, offset)
    }

    fn first_unprocessed(&self, consumer: ConsumerIndex) -> BTreeMap<PartitionId, Offset> {
        crate::lag::first_unprocessed(self, consumer)
    }
}

/// What a frame is built from.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    pub world: &'a World,
    pub activity: &'a Activity,
    pub records: &'a dyn RecordFacts,
    pub now: Tick,
    pub census: &'a Census,
}

impl Source<'_> {
    pub fn state(self) -> ClusterState {
        let mut state = ClusterState {
            controllers: self.controllers(),
            brokers: self.brokers(),
            producers: self.producers(),
            groups: self.groups(),
            broken_links: self.broken_links(),
            lesson: None,
            key_colours: self
                .activity
                .first_keys
                .colours(self.world, self.census.totals.partitions.iter().take(PARTITIONS_MAX).copied()),
        };
        if self.world.features().is_some() {
            features::annotate(self, &mut state);
        }
        state
    }

    pub fn frame(self, state: ClusterState, lost: usize) -> ClusterFrame {
        let caption = self.caption(&state, lost);
        ClusterFrame { now: self.now, state, transfers: self.activity.transfers.unfinished(self.now), caption }
    }
}

impl ClusterFrame {
    /// `activity` and `summarizer` have seen the events that led to `world`. `now` may be later than the last of them.
    #[must_use]
    pub fn new(world: &World, activity: &Activity, summarizer: &Summarizer, now: Tick) -> Self {
        let now = now.max(world.tick);
        let source = Source { world, activity, records: summarizer, now, census: &activity.census.updated(world) };
        source.frame(source.state(), summarizer.counts().lost)
    }
}

impl ClusterState {
    pub fn clients(&self) -> impl Iterator<Item = &Client> {
        self.producers.iter().chain(self.groups.iter().flat_map(|group| &group.members))
    }

    pub fn nodes(&self) -> impl Iterator<Item = &Node> {
        let servers = self.brokers.iter().map(|broker| &broker.node).chain(&self.controllers);
        let groups = self.groups.iter().filter_map(|group| group.node.as_ref());
        servers.chain(groups).chain(self.clients().map(|client| &client.node))
    }
}
