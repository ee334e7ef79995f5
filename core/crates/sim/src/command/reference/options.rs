//! Every `name=value` option, with its default and meaning. `words.rs` says which commands take which sets.

use super::DefaultValue::{self, Described, Required, Value};
use super::{OptionDoc, OptionSet};
use crate::command::aging::Millionths;
use crate::command::parse::DEFAULT_LATENCY_MS;
use crate::command::{
    AUTO_COMMIT_MS, ClusterSettings, ConsumerSettings, GroupProtocol, IN_FLIGHT, LogSettings, Membership,
    ProducerSettings, TIMED_OUT_CHECK, TopicSettings, VERIFIES_PARTITIONS,
};
use crate::ids::GroupIndex;
use crate::rules::fences::Fences;

const fn option(name: &'static str, default: DefaultValue, meaning: &'static str) -> OptionDoc {
    OptionDoc { name, default, meaning, values: None }
}

impl OptionDoc {
    const fn with_values(self, values: &'static str) -> Self {
        OptionDoc { values: Some(values), ..self }
    }
}

const fn untitled(options: &'static [OptionDoc]) -> OptionSet {
    OptionSet { title: None, note: "", requires: "", options }
}

fn cluster() -> ClusterSettings {
    ClusterSettings::of_brokers(1)
}

fn log() -> LogSettings {
    LogSettings::default()
}

fn producer() -> ProducerSettings {
    ProducerSettings::default()
}

fn consumer() -> ConsumerSettings {
    ConsumerSettings::default()
}

fn member() -> Membership {
    Membership::of(GroupIndex(1))
}

pub(crate) const CLUSTER: OptionSet = OptionSet {
    title: Some("Cluster options"),
    note: "",
    requires: "",
    options: &[
        option("brokers", Required, "Number of brokers."),
        option(
            "controllers",
            Value(|| cluster().controllers.to_string()),
            "Number of KRaft controllers. With 0, leaders and the ISR never change, and `topic`, `config`, `elect`, \
             `reassign` and `fence` are refused.",
        ),
        option("partitions", Value(|| cluster().partitions.to_string()), "Number of partitions in `t1`."),
        option("replication.factor", Described("all brokers"), "Replicas per partition.").with_values("1 to `brokers`"),
        option("racks", Described("no racks"), "Each broker's rack. A partition's replicas are spread across racks."),
        option("storage", Value(|| cluster().storage.to_string()), "See the `storage` command."),
        option(
            "elr",
            Value(|| cluster().elr.to_string()),
            "Whether the controller tracks eligible leader replicas (KIP-966).",
        ),
        option(
            "replica.lag.time.max.ms",
            Value(|| cluster().lag_max_ms.to_string()),
            "How long a follower can lag before it is removed from the ISR.",
        ),
        option(
            "offsets.topic.num.partitions",
            Described("no such topic"),
            "Creates `__consumer_offsets`. **Groups and `add-offsets` need it.**",
        ),
        option(
            "transaction.state.log.num.partitions",
            Described("no such topic"),
            "Creates `__transaction_state`. **Transactions need it.**",
        ),
        option(
            "transaction.version",
            Value(|| cluster().transaction_version.level().to_string()),
            "With 2, every transaction bumps the producer epoch and partitions are added implicitly (KIP-890).",
        ),
        option(
            VERIFIES_PARTITIONS,
            Value(|| cluster().transaction_checks.verifies_partitions.to_string()),
            "Whether a leader checks with the coordinator that its partition is part of the transaction.",
        ),
        option(
            TIMED_OUT_CHECK,
            Value(|| cluster().transaction_checks.timed_out_check_ms.to_string()),
            "How often a coordinator looks for transactions that have timed out.",
        ),
    ],
};

pub(crate) const TOPIC_SETTINGS: OptionSet = OptionSet {
    title: Some("Topic settings"),
    note: "Your topics aren't rolled, expired or compacted until the script sets `cleanup.policy` or one of the \
           settings listed after it. The defaults of the others then apply too.",
    requires: "",
    options: &[
        option(
            "min.insync.replicas",
            Value(|| TopicSettings::default().min_in_sync.to_string()),
            "Smallest ISR that accepts `acks=all` writes and advances the high watermark. Capped at the replica count.",
        ),
        option(
            "unclean.leader.election.enable",
            Value(|| TopicSettings::default().unclean_elections.to_string()),
            "Whether an out-of-sync replica may become leader as a last resort.",
        ),
        option(
            "cleanup.policy",
            Value(|| log().cleanup.word().to_string()),
            "Whether old segments are deleted, compacted or both.",
        ),
        option("segment.bytes", Value(|| log().segment_bytes.to_string()), "Size at which a new segment starts."),
        option(
            "internal.segment.bytes",
            Described("unset"),
            "A segment size below Kafka's minimum. Ignored if the line also has `segment.bytes`.",
        ),
        option("segment.ms", Value(|| log().segment_ms.to_string()), "Age at which a new segment starts."),
        option(
            "segment.index.bytes",
            Value(|| log().segment_index_bytes.to_string()),
            "Index size at which a new segment starts.",
        ),
        option(
            "retention.ms",
            Value(|| log().retention_ms.to_string()),
            "Age at which a segment is deleted; -1 means never.",
        ),
        option(
            "retention.bytes",
            Value(|| log().retention_bytes.to_string()),
            "Log size to keep when deleting old segments; -1 means no limit.",
        ),
        option(
            "min.cleanable.dirty.ratio",
            Value(|| Millionths(log().min_dirty_millionths).to_string()),
            "Uncompacted share of the log that triggers compaction.",
        ),
        option(
            "delete.retention.ms",
            Value(|| log().delete_retention_ms.to_string()),
            "How long compaction keeps tombstones.",
        ),
        option(
            "min.compaction.lag.ms",
            Value(|| log().min_compaction_lag_ms.to_string()),
            "Minimum age of a record before it is compacted.",
        ),
        option(
            "max.compaction.lag.ms",
            Value(|| log().max_compaction_lag_ms.to_string()),
            "Age at which an uncompacted record triggers compaction.",
        ),
    ],
};

pub(crate) const NEW_TOPIC: OptionSet = untitled(&[
    option("partitions", Required, "The total, which can only grow."),
    option("replication.factor", Described("all brokers"), "Replicas per partition."),
]);

pub(crate) const TOPIC: OptionSet = untitled(&[option("topic", Described("`t1`"), "The topic to use.")]);

pub(crate) const PARTITION: OptionSet = OptionSet {
    title: Some("Choosing a partition"),
    note: "Even with it, `config` changes the whole topic, and `poll`, `commit` and `sync` cover all partitions.",
    requires: "",
    options: &[option("partition", Described("`t1-0`"), "The partition that the command acts on.")],
};

pub(crate) const PRODUCER: OptionSet = OptionSet {
    title: Some("Producer options"),
    note: "",
    requires: "",
    options: &[
        option(
            "acks",
            Value(|| producer().acks.to_string()),
            "Who must have a batch before it is acknowledged: the ISR (`all`), the leader (`1`) or nobody (`0`).",
        ),
        option("linger.ms", Value(|| producer().linger_ms.to_string()), "How long a batch waits for more records."),
        option(
            "batch.size",
            Value(|| producer().batch_size_bytes.to_string()),
            "Size in bytes at which a batch is sent without waiting.",
        ),
        option(
            "retries",
            Value(|| producer().retries.to_string()),
            "How often a failed batch is resent. Defaults to the maximum in version 2, and for an idempotent \
             producer.",
        ),
        option(
            "request.timeout.ms",
            Value(|| producer().request_timeout_ms.to_string()),
            "How long to wait for a response.",
        ),
        option(
            "delivery.timeout.ms",
            Value(|| producer().delivery_timeout_ms.to_string()),
            "When to give up on a batch. The default is raised to the minimum if necessary.",
        )
        .with_values("at least `linger.ms` + `request.timeout.ms`"),
        option(
            "metadata.max.age.ms",
            Value(|| producer().metadata_max_age_ms.to_string()),
            "How often metadata is refreshed.",
        ),
        option(
            IN_FLIGHT,
            Value(|| producer().max_in_flight.to_string()),
            "Limit on unanswered requests per broker. To go above the default, idempotence must be off (explicitly, \
             in version 2).",
        ),
        option(
            "enable.idempotence",
            Value(|| producer().idempotence.to_string()),
            "Lets brokers discard duplicate batches. Needs `acks=all` and retries. On by default in version 2.",
        ),
        option(
            "transactional.id",
            Described("none"),
            "Makes the producer transactional and idempotent, and fences any earlier producer with this id. It can \
             then only send inside a transaction.",
        ),
        option(
            "transaction.timeout.ms",
            Value(|| producer().transaction_timeout_ms.to_string()),
            "How long a transaction can stay open before the coordinator aborts it.",
        ),
    ],
};

pub(crate) const SEND: OptionSet = untitled(&[
    option("key", Described("null"), "The record's key."),
    option("value", Described("null"), "The record's value; null is a tombstone."),
    option(
        "partition",
        Described("chosen by the producer"),
        "Bypasses the partitioner, which hashes the key or, without one, sticks to a partition for a batch.",
    ),
]);

pub(crate) const ADD_OFFSETS: OptionSet =
    untitled(&[option("consumer", Required, "The consumer whose current positions are committed.")]);

pub(crate) const CONSUMER: OptionSet = OptionSet {
    title: Some("Consumer options"),
    note: "",
    requires: "",
    options: &[
        option("group", Described("none"), "The group to join (Kafka's `group.id`)."),
        option(
            "partition",
            Described("all partitions"),
            "Reads only this partition, like `assign()`. For consumers without a group.",
        ),
        option(
            "poll",
            Value(|| consumer().polls.to_string()),
            "Whether it polls continuously, or only on a `poll` command.",
        ),
        option(
            "auto.offset.reset",
            Value(|| consumer().auto_offset_reset.to_string()),
            "Where to start without a valid offset. `none` stops the consumer. `by_duration:` goes back by an ISO \
             8601 duration, such as `PT30S`.",
        ),
        option(
            "isolation.level",
            Value(|| if consumer().reads_committed { "read_committed" } else { "read_uncommitted" }.to_string()),
            "`read_committed` skips aborted records and stops at the first open transaction.",
        ),
        option(
            "enable.auto.commit",
            Value(|| consumer().auto_commit_ms.is_some().to_string()),
            "Whether it commits as it polls. Kafka's default is `true`.",
        ),
        option("auto.commit.interval.ms", Value(|| AUTO_COMMIT_MS.to_string()), "Time between automatic commits."),
        option(
            "max.poll.records",
            Value(|| consumer().max_poll_records.to_string()),
            "Most records that one poll returns.",
        ),
        option("work.ms", Value(|| consumer().work_ms.to_string()), "Time that it takes to process each record."),
        option(
            "program",
            Described("none"),
            "Builds a table with one number per key: the sum of the values (`balances-v2`), the same with a bug that \
             ignores negative values (`balances-v1`), the record count (`orders`) or the last value (`latest`).",
        ),
    ],
};

pub(crate) const MEMBER: OptionSet = OptionSet {
    title: Some("Group member options"),
    note: "Only valid together with `group=`.",
    requires: "group=g1",
    options: &[
        option(
            "group.protocol",
            Value(|| if member().protocol == GroupProtocol::Classic { "classic" } else { "consumer" }.to_string()),
            "The rebalance protocol; `consumer` is KIP-848.",
        ),
        option(
            "partition.assignment.strategy",
            Value(|| member().strategies.to_string()),
            "Assignors in order of preference (classic protocol).",
        ),
        option(
            "group.remote.assignor",
            Value(|| member().remote_assignor.word().to_string()),
            "The coordinator's assignor (consumer protocol).",
        ),
        option(
            "static",
            Value(|| member().is_static.to_string()),
            "Uses the consumer's name as its `group.instance.id`.",
        ),
        option(
            "every.topic",
            Value(|| member().every_topic.to_string()),
            "Subscribes to all topics except the internal ones.",
        ),
        option(
            "session.timeout.ms",
            Value(|| member().session_ms.to_string()),
            "Time without a heartbeat before the member is removed (classic protocol).",
        ),
        option(
            "heartbeat.interval.ms",
            Value(|| member().heartbeat_ms.to_string()),
            "Time between heartbeats (classic protocol).",
        ),
        option(
            "max.poll.interval.ms",
            Value(|| member().max_poll_interval_ms.to_string()),
            "Time without a poll before the member leaves the group.",
        ),
    ],
};

pub(crate) const SEEK: OptionSet = untitled(&[
    option("offset", Required, "The next offset to read."),
    option("partition", Described("all that it reads"), "The partition to seek in."),
]);

pub(crate) const DEPLOY: OptionSet =
    untitled(&[option("program", Required, "See `program` under the consumer options.")]);

pub(crate) const CRASH: OptionSet = untitled(&[option(
    "keep",
    Described("no power loss"),
    "For a broker: an offset between the last flush and the log end. Its other partitions lose everything that \
         wasn't flushed.",
)]);

pub(crate) const SLOW_DISK: OptionSet = untitled(&[option("ms", Required, "Delay per write; 0 restores the disk.")]);

pub(crate) const CLOCK: OptionSet =
    untitled(&[option("ahead.ms", Required, "Difference from the simulation's clock.")]);

pub(crate) const NETWORK: OptionSet = untitled(&[
    option("latency.ms", Value(|| DEFAULT_LATENCY_MS.to_string()), "One-way delay."),
    option(
        "jitter.ms",
        Value(|| u32::default().to_string()),
        "Maximum random delay added to each message. Messages on a link stay in order.",
    ),
]);

pub(crate) const LINK: OptionSet = untitled(&[option("latency.ms", Required, "One-way delay.")]);

pub(crate) const BOTH: OptionSet =
    untitled(&[option("both", Value(|| bool::default().to_string()), "Includes the opposite direction.")]);

pub(crate) const DELETE_RECORDS: OptionSet = untitled(&[option(
    "before",
    Described("the high watermark"),
    "The new log start offset, at most the high watermark.",
)]);

pub(crate) const FENCING: OptionSet = untitled(&[
    option(
        "sequence",
        Value(|| Fences::default().sequence.to_string()),
        "Checks sequence numbers, which stops duplicate batches.",
    ),
    option(
        "producer.epoch",
        Value(|| Fences::default().producer_epoch.to_string()),
        "Checks producer epochs, which stops a producer that has been replaced.",
    ),
    option(
        "generation",
        Value(|| Fences::default().generation.to_string()),
        "Checks group generations, which stops commits from a former member.",
    ),
]);
