//! A whole cluster as a value: brokers and their logs, a network with messages in flight, producers, consumers,
//! a virtual clock. `Clone` is a snapshot; the same script and seed give the same world on every machine.
//!
//! What it has: partitions and their replicas, a controller with the metadata log, clients that write and read, and all
//! that can go wrong with them.
//!
//! Read a partition with [`World::partition`].
//!
//! A world changes in one place only, [`World::apply_event`]; handlers read it and emit events.

mod acting;
mod application;
mod apply;
mod broker;
mod consumer;
mod controller;
mod coordinator;
mod due;
mod equality;
mod external;
mod fault_rules;
mod faults;
pub(crate) mod features;
mod handlers;
pub mod harness;
mod idle;
mod invariants;
mod network;
mod open_wait;
mod partition_map;
mod partition_view;
mod partitions;
mod producer;
mod producer_view;
mod recording;
mod roles;
mod seam;
mod served;
mod topic_ids;
mod topic_inference;
mod touches;

pub use self::handlers::{install_external_handlers, install_feature_handlers};
pub use crate::command::TopicSettings;
pub use crate::consumer_timeline::Turn;
pub use crate::rules::broker_session::{HEARTBEAT_INTERVAL_MS, SESSION_TIMEOUT_MS};
pub use crate::state::{
    Again, Asked, Asking, Body, Broker, CleanedLog, Compaction, Consumer, Controller, ControllerError, Disk, Duties,
    ErrorCode, Fetched, Folded, Following, HeartbeatAnswer, Image, LeaderKnown, Leading, Ledger, Message,
    MetadataFetched, MetadataRecord, MetadataWaiting, MetadataWants, Network, NoOffset, OnTheWay, Part, PartitionState,
    Premise, Premises, Process, Producer, QuorumFetched, QuorumRefusal, RegisteredBroker, Replica, ReplicaLog, Role,
    RunningCleaning, Segment, Segments, Session, StoredBatch, Topic, TopicId, Waiting, Wants, Written,
};
pub use broker::cleaning::CLEANING_MS;
pub use coordinator::offsets::OFFSETS_COMMIT_TIMEOUT_MS;
pub use idle::SKIPPING_WAIT_MS_MIN;
pub use invariants::check::{Property, Violation};
pub use invariants::watch::Watch;
pub(crate) use open_wait::OpenWait;
pub use partition_view::{BrokerView, ConsumerView, ControllerView, PartitionView};
pub use producer::producers::{PRODUCER_ID_CHECK_MS, PRODUCER_ID_EXPIRATION_MS};
pub use producer_view::ProducerView;
pub(crate) use recording::HISTORY_MIB_MAX;
pub use recording::{Recording, SNAPSHOT_EVERY};
pub use seam::Decision;

use crate::command::{Schedule, Timings};
use crate::event::{Event, EventKind, Subject};
use crate::features::FeatureState;
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, EventId, Names, PartitionId, ProducerId, ProducerIndex, Tick,
};
use crate::state::ClientMetadata;
use crate::state::fetch_session::FetchSessions;
use litemap::LiteMap;

use std::sync::Arc;

/// How long a client or a follower waits for an answer: `request.timeout.ms`, `replica.socket.timeout.ms`.
pub const REQUEST_TIMEOUT_MS: i64 = 30_000;
/// How long a fetch waits at the broker: `fetch.max.wait.ms`, `replica.fetch.wait.max.ms`.
pub const FETCH_WAIT_MS: i64 = 500;
/// How long a follower waits after a fetch that failed: `replica.fetch.backoff.ms`.
pub const FETCH_BACKOFF_MS: i64 = 1_000;
/// How long a leader waits for the controller to judge an ISR: `controller.socket.timeout.ms`.
pub const CONTROLLER_SOCKET_TIMEOUT_MS: i64 = 30_000;
/// How long a fetch of the metadata waits at the controller.
pub const METADATA_FETCH_WAIT_MS: i64 = 500;
/// `replica.high.watermark.checkpoint.interval.ms`.
pub const MARK_CHECKPOINT_INTERVAL_MS: i64 = 5_000;
/// `message.timestamp.after.max.ms`.
const TIMESTAMP_AFTER_MAX_MS: i64 = 3_600_000;
/// The latency of a link that was never set.
pub const LATENCY_MS: u32 = 10;

/// One moment of a cluster. `==` compares all of it, history included; see also [`World::has_same_state`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct World {
    pub seed: u64,
    pub tick: Tick,
    pub schedule: Schedule,
    pub topic: Topic,
    pub brokers: LiteMap<BrokerId, Broker>,
    /// Without one the metadata never changes.
    pub controllers: LiteMap<ControllerId, Controller>,
    pub producers: LiteMap<ProducerIndex, Producer>,
    pub consumers: LiteMap<ConsumerIndex, Consumer>,
    pub network: Network,
    /// The first that no producer has had.
    pub next_producer_id: ProducerId,
    partitions: partition_map::PartitionMap,
    client_metadata: LiteMap<Endpoint, ClientMetadata>,
    stores: application::Stores,
    features: Option<Arc<FeatureState>>,
    names: Names,
    /// The cluster started without a default topic.
    infers_topics: bool,
    fetch_sessions: FetchSessions,
    due_queue: due::QueueCache,
    active_partitions: features::ActivePartitions,
    history: History,
}

/// What is remembered of how the world came to be. Not part of its hash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct History {
    next_event: u32,
    /// An estimate of the memory that all events so far take, or that a live world's records take.
    recorded_bytes: u64,
    /// See [`World::freed_bytes`].
    freed_bytes: u64,
    /// See [`World::without_causes`].
    skips_causes: bool,
    /// See [`World::live`].
    is_live: bool,
    /// See [`World::served`].
    memory_bytes_max: Option<u64>,
    /// See [`World::id_seed`].
    id_salt: u64,
    /// See [`World::without_skipping`].
    plays_idle_time: bool,
    touched: touches::Touches,
    timelines: LiteMap<ConsumerIndex, Arc<crate::consumer_timeline::ConsumerTimeline>>,
    /// See [`World::with_rules`].
    seam: Option<Box<seam::Seam>>,
}

impl World {
    /// Before anything has happened.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        World {
            seed,
            tick: Tick::ZERO,
            schedule: Schedule::Automatic,
            topic: Topic::default(),
            brokers: LiteMap::new(),
            controllers: LiteMap::new(),
            producers: LiteMap::new(),
            consumers: LiteMap::new(),
            network: Network {
                latency_ms: LATENCY_MS,
                jitter_ms: 0,
                links: LiteMap::new(),
                held: LiteMap::new(),
                cut: LiteMap::new(),
                drop_next: LiteMap::new(),
                on_the_way: LiteMap::new(),
                counts: LiteMap::new(),
                unanswered: LiteMap::new(),
                external: crate::state::connection::Connections::default(),
                faults: Default::default(),
            },
            next_producer_id: ProducerId(0),
            partitions: partition_map::PartitionMap::new(),
            client_metadata: LiteMap::new(),
            stores: Default::default(),
            features: None,
            names: Names::default(),
            infers_topics: false,
            fetch_sessions: FetchSessions::default(),
            due_queue: due::QueueCache::default(),
            active_partitions: features::ActivePartitions::default(),
            history: History::default(),
        }
    }

    /// The names that the script has introduced so far.
    #[must_use]
    pub fn names(&self) -> &Names {
        &self.names
    }

    fn timings(&self) -> Timings {
        self.topic.config.broker.timings
    }

    /// `group.consumer.session.timeout.ms`.
    #[must_use]
    pub fn consumer_session_ms(&self) -> u32 {
        self.timings().consumer_session_ms
    }

    /// `broker.session.timeout.ms`.
    #[must_use]
    pub fn broker_session_ms(&self) -> i64 {
        self.timings().broker_session_ms.into()
    }

    /// `broker.heartbeat.interval.ms`.
    #[must_use]
    pub fn broker_heartbeat_ms(&self) -> i64 {
        self.timings().broker_heartbeat_ms.into()
    }

    /// A world for soaks and searches, which never ask why and never seek. The same things happen in it, but it doesn't
    /// note who touched what, and its recordings get no snapshots.
    #[must_use]
    pub fn without_causes(seed: u64) -> Self {
        World { history: History { skips_causes: true, ..History::default() }, ..World::new(seed) }
    }

    /// Like [`World::without_causes`], but stops when its records take too much memory.
    pub(crate) fn live(seed: u64) -> Self {
        World { history: History { skips_causes: true, is_live: true, ..History::default() }, ..World::new(seed) }
    }

    /// A copy that numbers its events from 0 and tracks their causes.
    pub(crate) fn with_new_history(&self) -> Self {
        let history = History { timelines: self.history.timelines.clone(), ..History::default() };
        World { history, ..self.clone() }.with_rules_of(self)
    }

    /// The event that last changed this, in whichever partition that was.
    #[must_use]
    pub fn last_touch_anywhere(&self, subject: Subject) -> Option<EventId> {
        let touches = self.partitions().into_iter().map(|partition| self.history.touched.get(subject, partition));
        touches.flatten().max()
    }
}

/// A world at work: handlers read the world and emit events, each of which changes it at once.
pub(crate) struct Acting<'a> {
    pub(crate) world: &'a mut World,
    /// The partition that the handler works on, and that its events name. [`Acting::on`] passes another.
    partition: PartitionId,
    recording: &'a mut Recording,
    /// What the next event is set off by.
    trigger: Option<EventId>,
}

impl<'a> Acting<'a> {
    pub(crate) fn new(world: &'a mut World, partition: PartitionId, recording: &'a mut Recording) -> Self {
        Acting { world, partition, recording, trigger: None }
    }

    fn view(&self) -> PartitionView<'_> {
        self.world.partition(self.partition)
    }

    /// Makes it happen: the event gets its causes, is kept, and changes the world.
    fn emit(&mut self, kind: EventKind) -> EventId {
        let id = EventId(self.world.history.next_event);
        // Ascending, each once: what set the event off is said apart.
        let mut rests_on: Vec<EventId> = Vec::new();
        let has_causes = !self.world.history.skips_causes;
        if has_causes {
            let view = self.view();
            for cause in kind.decided_by().into_iter().filter_map(|subject| view.last_touch(subject)) {
                if let (Err(place), false) = (rests_on.binary_search(&cause), Some(cause) == self.trigger) {
                    rests_on.insert(place, cause);
                }
            }
        }
        // Events name no partition while there is only one, and don't claim to be about a `t1` that isn't there.
        let is_unnamed = self.partition == PartitionId::FIRST
            && (self.world.partitions.size() == 1 || self.world.infers_topics && self.view().is_deleted());
        let partition = (!is_unnamed).then_some(self.partition);
        let event = Event {
            id,
            tick: self.world.tick,
            partition,
            kind,
            trigger: self.trigger,
            rests_on,
            names: self.world.names.clone(),
        };
        self.world.apply_event(&event);
        self.recording.events.push(Arc::new(event));
        if has_causes {
            self.snapshot_if_due();
        }
        id
    }

    /// Acts on another partition, then goes on with this one.
    fn on<T>(&mut self, partition: PartitionId, act: impl FnOnce(&mut Acting<'_>) -> T) -> T {
        let mut acting = Acting { world: self.world, partition, recording: self.recording, trigger: self.trigger };
        let done = act(&mut acting);
        self.trigger = acting.trigger;
        done
    }

    /// Acts on each partition.
    fn on_each(&mut self, act: impl FnMut(&mut Acting<'_>)) {
        self.on_each_of(self.world.partitions(), act);
    }

    fn on_each_of(&mut self, partitions: Vec<PartitionId>, mut act: impl FnMut(&mut Acting<'_>)) {
        let trigger = self.trigger;
        for partition in partitions {
            self.trigger = trigger;
            self.on(partition, &mut act);
        }
    }

    /// Emits, and makes the new event the trigger of what follows.
    fn emit_then(&mut self, kind: EventKind) {
        self.trigger = Some(self.emit(kind));
    }

    /// A handler has finished.
    fn end_step(&mut self) {
        self.halt_failed_brokers();
        let events = u32::try_from(self.recording.events.len()).unwrap_or(u32::MAX);
        if self.recording.steps.last() != Some(&events) {
            self.recording.steps.push(events);
        }
        self.trigger = None;
    }
}
