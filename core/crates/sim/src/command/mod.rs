//! The one command language: lessons, links, tests, the sandbox and counterexamples are all scripts in it.
//!
//! One command a line. [`Display`](std::fmt::Display) prints a command as [`parse`] reads it.

mod application;
mod cluster;
mod complete;
mod consumer;
pub(crate) mod faults;
pub(crate) mod features;
pub(crate) mod parse;
mod print;
mod producer;
pub mod reference;
mod script;
pub(crate) mod topic;
pub(crate) mod version;
pub(crate) mod words;

pub use crate::rules::acknowledge::Acks;
pub use crate::rules::unasked_election::ElectionType;
pub use cluster::*;
pub use complete::{Known, complete, complete_with_names};
pub(crate) use consumer::parse::read_reset;
pub use consumer::*;
pub(crate) use features::write_settings;
pub use parse::read_partition;
pub use parse::{DeferredCommand, Expected, Problem, has_line};
pub use producer::*;
pub use script::{Line, Parsed, Script};
pub use topic::partition::NewPartition;
pub use topic::*;
pub use version::{VERSION, VERSION_WITH_IDEMPOTENCE, VERSION_WITH_KAFKA_DEFAULTS, VERSION_WITHOUT_DEFAULT_TOPIC};
pub use words::{CommandHelp, HELP};

use crate::application::{DatabaseName, DatabaseRole, HandlerSettings, OutageKind};
use crate::client::{ExternalInput, NodeIds};
use crate::host::Address;
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, GroupIndex, MessageId, MessageKind, NameId, Offset, PartitionId, ProducerIndex,
    Rack, TopicName,
};
use crate::rules::commit_rule::CommitRule;
use crate::rules::fences::Fences;
use crate::rules::fold::Program;
use crate::rules::storage::StorageRule;
use crate::rules::truncation_rule::TruncationRule;
pub use crate::transactions::TransactionVersion;
use faults::FaultRule;
use features::Acknowledge;
use features::settings::{BrokerFeatures, ClientSettings, GroupSettings, PageCacheSettings, ShareConsumerSettings};
use std::sync::Arc;

/// What can be asked of a world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Starts the brokers. The first command of a script.
    Cluster {
        settings: ClusterSettings,
        /// See [`Script::version`]. It has no effect on a run.
        version: u32,
    },
    /// Latency of every link, one way; each message draws up to `jitter_ms` more.
    Network {
        latency_ms: u32,
        jitter_ms: u32,
    },
    /// Latency of one link, in one direction.
    Link {
        link: Link,
        latency_ms: u32,
    },
    /// Adds a producer.
    Producer {
        id: ProducerIndex,
        settings: ProducerSettings,
        client: ClientSettings,
    },
    /// Adds a consumer: a member of a group, or one of its own. Where it begins is looked up without a message.
    Consumer {
        id: ConsumerIndex,
        settings: ConsumerSettings,
        client: ClientSettings,
    },
    ShareConsumer {
        id: ConsumerIndex,
        group: GroupIndex,
        topic: Option<TopicName>,
        settings: ShareConsumerSettings,
    },
    ShareGroup {
        group: GroupIndex,
        settings: GroupSettings,
    },
    Acknowledge(Acknowledge),
    /// Gives a consumer a handler for its records.
    Process {
        consumer: ConsumerIndex,
        settings: Arc<HandlerSettings>,
    },
    /// Begins a service's outage, or with `None` ends it.
    Service {
        name: DatabaseName,
        outage: Option<OutageKind>,
        ms: Option<u32>,
    },
    /// `save` or `relay`.
    UseDatabase {
        producer: ProducerIndex,
        database: DatabaseName,
        role: DatabaseRole,
    },
    /// Restarts the consumer whenever it has crashed.
    Supervise {
        consumer: ConsumerIndex,
        delay_ms: u32,
    },
    /// Who decides when messages arrive and followers fetch.
    Schedule(Schedule),
    /// `KafkaProducer.send`: the record goes into the accumulator's open batch.
    Send {
        producer: ProducerIndex,
        key: Option<String>,
        value: Option<String>,
    },
    /// Calls `send` this many times, with generated records.
    SendMany {
        producer: ProducerIndex,
        count: u32,
        records: RecordTemplate,
    },
    /// Sends generated records at a steady rate. Replaces the producer's earlier traffic; a rate of 0 stops it.
    Traffic {
        producer: ProducerIndex,
        rate: Rate,
        records: RecordTemplate,
    },
    /// `beginTransaction`, `commitTransaction` or `abortTransaction`.
    Transaction {
        producer: ProducerIndex,
        step: TransactionStep,
    },
    /// `sendOffsetsToTransaction`: where the consumer is, is committed with the producer's transaction, or not at all.
    SendOffsets {
        producer: ProducerIndex,
        consumer: ConsumerIndex,
    },
    /// `KafkaProducer.flush`: the open batch goes now, whatever linger.ms says.
    Flush {
        producer: ProducerIndex,
    },
    /// `KafkaProducer.close`.
    RemoveProducer {
        producer: ProducerIndex,
    },
    /// Lets a follower fetch now.
    Fetch {
        broker: BrokerId,
    },
    /// `KafkaConsumer.poll`, once.
    Poll {
        consumer: ConsumerIndex,
    },
    /// Commits the consumer's position.
    Commit {
        consumer: ConsumerIndex,
    },
    /// Commits this offset instead of the position, in every assigned partition unless [`Command::On`] names one.
    CommitOffset {
        consumer: ConsumerIndex,
        offset: Offset,
    },
    /// Changes how long the consumer takes to process each record.
    Work {
        consumer: ConsumerIndex,
        ms: u32,
    },
    /// `KafkaConsumer.seek`.
    Seek {
        consumer: ConsumerIndex,
        offset: Offset,
    },
    /// `KafkaConsumer.pause`, for every assigned partition unless [`Command::On`] names one.
    Pause {
        consumer: ConsumerIndex,
    },
    /// `KafkaConsumer.resume`.
    Resume {
        consumer: ConsumerIndex,
    },
    /// `KafkaConsumer.close`: a member leaves its group, unless it is a static one.
    Close {
        consumer: ConsumerIndex,
    },
    /// The consumer's process ends and starts again: the position is gone, the committed offset is not.
    Restart {
        consumer: ConsumerIndex,
    },
    /// Another program takes the consumer over: an empty table, from the log start on.
    Deploy {
        consumer: ConsumerIndex,
        program: Program,
    },
    /// Changes settings of the topic (`kafka-configs --alter`), through the controller.
    Config(TopicChange),
    /// When a record counts as committed. All but in-sync replicas are famous wrong versions.
    CommitRule(CommitRule),
    /// Where a replica cuts its log when it begins to follow. All but KIP-320 are Kafka's past.
    TruncationRule(TruncationRule),
    /// A process dies. With `keep` the machine loses power: of what was not flushed, only what lies below stays. A
    /// producer's process takes with it what was not sent, and starts anew when it is used.
    Crash {
        at: Endpoint,
        keep: Option<Offset>,
    },
    /// A broker stops of its own accord: it hands over what it leads first (`SIGTERM`).
    Stop {
        broker: BrokerId,
    },
    /// A process that is down starts.
    Start {
        at: Endpoint,
    },
    /// A process stands still; its connections stay open.
    Freeze {
        at: Endpoint,
    },
    Thaw {
        at: Endpoint,
    },
    /// Everything on the disk of a broker that is down is gone.
    Wipe {
        broker: BrokerId,
    },
    /// What a broker has written so far is forced to its disk (`fsync`).
    Sync {
        broker: BrokerId,
    },
    /// Each write of this broker takes so long.
    SlowDisk {
        broker: BrokerId,
        ms: u32,
    },
    /// The broker's clock is so far ahead of the others'.
    Clock {
        broker: BrokerId,
        ahead_ms: i64,
    },
    /// What brokers look at before they take something from a client. Kafka looks at all three.
    Fencing(Fences),
    /// A client's connection to a broker breaks. It gives up on what it has asked there; what is under way may still
    /// arrive.
    Disconnect {
        link: Link,
    },
    /// Messages on this link are lost until it is healed.
    Cut {
        link: Link,
        both_ways: bool,
    },
    Heal {
        link: Link,
        both_ways: bool,
    },
    /// The next message of this kind on this link will be lost.
    DropNext {
        kind: MessageKind,
        link: Link,
    },
    /// Gives the partition to these brokers, in this order of preference: `kafka-reassign-partitions`.
    Reassign {
        replicas: Vec<BrokerId>,
    },
    /// The controller elects (`kafka-leader-election`).
    Elect(ElectionType),
    /// `elect preferred topic=*`.
    ElectAll(ElectionType),
    /// The controller takes a broker for dead, as when its session has run out.
    Fence {
        broker: BrokerId,
    },
    /// Lets a broker fetch the metadata now.
    Learn {
        broker: BrokerId,
    },
    /// Lets a broker send its heartbeat now.
    Heartbeat {
        broker: BrokerId,
    },
    /// Lets a broker that has started ask for its registration now.
    Register {
        broker: BrokerId,
    },
    /// Lets a leader look for replicas that are late now.
    CheckIsr {
        broker: BrokerId,
    },
    /// Lets a broker write its high watermark down now.
    Checkpoint {
        broker: BrokerId,
    },
    /// Lets a broker look for segments to delete now.
    CheckRetention {
        broker: BrokerId,
    },
    /// `kafka-delete-records`: the log starts at this offset from now on; without one, at the high watermark.
    DeleteRecords {
        before: Option<Offset>,
    },
    /// Messages on this link wait until it is released.
    Hold {
        link: Link,
    },
    Release {
        link: Link,
    },
    /// What becomes of records that have been read, from now on. Not a setting of Kafka's, which always keeps them.
    Storage(StorageRule),
    /// Lets one message arrive now.
    Deliver {
        message: MessageId,
    },
    /// Loses one message.
    Drop {
        message: MessageId,
    },
    /// `deliver fetch.2-1`: delivers the oldest such message in flight.
    DeliverOldest {
        kind: MessageKind,
        link: Link,
    },
    /// `drop fetch.2-1`.
    DropOldest {
        kind: MessageKind,
        link: Link,
    },
    AddFault(Arc<FaultRule>),
    ReleaseFault(String),
    /// Without a name, it clears all rules.
    ClearFault(Option<String>),
    /// Virtual time passes; what is due in it happens.
    Wait {
        ms: u32,
    },
    /// The first steps of a wait. Unlike `Step`, it skips idle time exactly as the whole wait would.
    WaitSteps {
        ms: u32,
        steps: u32,
    },
    /// The next due things happen, this many of them, however far away they are.
    Step {
        count: u32,
    },
    /// A command with its `topic=` or `partition=`.
    On {
        scope: Scope,
        command: Box<Command>,
    },
    /// `crash leader(orders-0)`: the broker is looked up when the line runs.
    Deferred(DeferredCommand),
    /// An input from outside the simulation. It has no text form.
    External(ExternalInput),
    /// Creates a topic's next partition in a given state.
    AddPartition(Arc<NewPartition>),
    /// Creates a topic with this many partitions, or adds partitions to one (`kafka-topics`), through the controller.
    Topic {
        topic: TopicName,
        /// 0 means `num.partitions`.
        partitions: u16,
        /// For a new topic. `None` means `default.replication.factor`.
        replication_factor: Option<u8>,
        /// Of a new topic, as far as they are not Kafka's defaults.
        settings: TopicChange,
    },
    /// Gives an id its name. The parser adds this before the first command that uses the name.
    Name {
        id: NameId,
        name: String,
    },
    /// Names this place of the script. Changes nothing.
    Mark {
        name: String,
    },
    /// Starts a new broker with an empty disk. Without an id, it gets a free one.
    AddBroker {
        broker: Option<BrokerId>,
        rack: Option<Rack>,
    },
    /// Stops a broker, discards its disk and unregisters it (`kafka-cluster unregister`).
    RemoveBroker {
        broker: BrokerId,
    },
    /// Reassigns one topic or all of them evenly to these brokers. An empty list means all unfenced brokers.
    SpreadReplicas {
        brokers: Vec<BrokerId>,
        topic: Option<TopicName>,
    },
    /// `kafka-topics --delete`.
    DeleteTopic {
        topic: TopicName,
    },
    /// The broker's next append fails, which halts it.
    FillDisk {
        broker: BrokerId,
    },
    FreeDisk {
        broker: BrokerId,
    },
    ResizeDisk {
        broker: BrokerId,
        bytes: u64,
    },
    PageCache {
        broker: BrokerId,
        settings: PageCacheSettings,
    },
    RemoteStore {
        is_up: bool,
        latency_ms: Option<u32>,
    },
    NodeIds(NodeIds),
    Advertise {
        broker: BrokerId,
        address: Address,
    },
}

/// What a command's `topic=` and `partition=` name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    Topic(TopicName),
    Partition(PartitionId),
    /// `partition=2`, whose topic is inferred when the command runs.
    Index(u16),
}

impl Scope {
    #[must_use]
    pub fn topic(self) -> Option<TopicName> {
        match self {
            Scope::Topic(topic) | Scope::Partition(PartitionId { topic, .. }) => Some(topic),
            Scope::Index(_) => None,
        }
    }
}

impl From<TopicName> for Scope {
    fn from(topic: TopicName) -> Self {
        Scope::Topic(topic)
    }
}

impl From<PartitionId> for Scope {
    fn from(partition: PartitionId) -> Self {
        Scope::Partition(partition)
    }
}

impl Command {
    /// A producer without a zone or compression.
    #[must_use]
    pub fn producer(id: ProducerIndex, settings: ProducerSettings) -> Self {
        Command::Producer { id, settings, client: ClientSettings::default() }
    }

    /// A consumer without a zone, a rack or slow records.
    #[must_use]
    pub fn consumer(id: ConsumerIndex, settings: ConsumerSettings) -> Self {
        Command::Consumer { id, settings, client: ClientSettings::default() }
    }

    /// The same command for a topic or a partition.
    #[must_use]
    pub fn on(self, scope: impl Into<Scope>) -> Self {
        Command::On { scope: scope.into(), command: Box::new(self) }
    }

    /// The command without its `topic=` or `partition=`.
    #[must_use]
    pub fn unscoped(&self) -> &Command {
        match self {
            Command::On { command, .. } => command.unscoped(),
            command => command,
        }
    }

    /// The topic in its `topic=` or `partition=`.
    #[must_use]
    pub fn named_topic(&self) -> Option<TopicName> {
        if let Command::On { scope, .. } = self { scope.topic() } else { None }
    }

    /// The length of a `wait`.
    #[must_use]
    pub fn wait_ms(&self) -> Option<u32> {
        if let Command::Wait { ms } = self { Some(*ms) } else { None }
    }

    /// Such a command has no known duration, so a live run can't place it on its clock.
    #[must_use]
    pub fn counts_steps(&self) -> bool {
        matches!(self, Command::Step { .. } | Command::WaitSteps { .. })
    }

    /// Whether it has settings of the optional features.
    pub(crate) fn configures_features(&self) -> bool {
        match self.unscoped() {
            Command::Cluster { settings, .. } => settings.broker.features != BrokerFeatures::default(),
            Command::Topic { settings, .. } | Command::Config(settings) => *settings != settings.in_metadata(),
            Command::Producer { client, .. } | Command::Consumer { client, .. } => !client.is_empty(),
            _ => false,
        }
    }
}

/// One direction between two ends, written `2-1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Link {
    pub from: Endpoint,
    pub to: Endpoint,
}

impl Link {
    /// The other direction.
    #[must_use]
    pub fn back(self) -> Link {
        Link { from: self.to, to: self.from }
    }
}

/// Who moves the messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Schedule {
    /// Messages arrive when they are due; followers fetch in a loop.
    Automatic,
    /// Nothing arrives and nobody fetches unless a command says so.
    ByHand,
}
