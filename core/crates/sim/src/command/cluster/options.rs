//! Reference rows for the cluster commands.

use super::broker_config::TRANSACTIONAL_ID_CHECK;
use super::{BrokerConfig, ClusterSettings, TIMED_OUT_CHECK, VERIFIES_PARTITIONS};
use crate::command::reference::DefaultValue::{Described, Required, Value};
use crate::command::reference::OptionSet;
use crate::command::reference::options::{option, untitled};

fn cluster() -> ClusterSettings {
    ClusterSettings::of_brokers(1)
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
        option("partitions", Described("`num.partitions`"), "Number of partitions in `t1`. Not after `version 4`."),
        option(
            "replication.factor",
            Described("`default.replication.factor`"),
            "Replicas per partition of `t1`. Not after `version 4`.",
        )
        .with_values("1 to `brokers`"),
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
        option(
            "topic.defaults",
            Value(|| cluster().broker.topic_defaults.to_string()),
            "Whether this line's topic settings are broker-wide defaults, as in Kafka, instead of only applying to \
             `t1`. They then cover `__consumer_offsets` and later topics too, and all logs age.",
        ),
        option(
            BrokerConfig::AUTO_CREATE,
            Value(|| (!cluster().broker.forbids_auto_creation).to_string()),
            "Whether a missing topic is created when a client asks for it. Needs version 4.",
        ),
        option(
            "num.partitions",
            Value(|| cluster().broker.num_partitions.to_string()),
            "Partitions of a topic that doesn't set `partitions`.",
        ),
        option(
            "default.replication.factor",
            Described("all brokers"),
            "Replicas of a topic that doesn't set `replication.factor`. For `t1`, capped at `brokers`.",
        ),
        option(
            "message.max.bytes",
            Value(|| cluster().broker.message_max_bytes.to_string()),
            "Largest batch for a topic that doesn't set `max.message.bytes`.",
        ),
        option(
            "log.retention.check.interval.ms",
            Value(|| cluster().broker.retention_check_ms().to_string()),
            "How often a broker looks for segments to delete. It first looks 30 seconds after it starts.",
        ),
        option(
            "offsets.topic.replication.factor",
            Described("as for `t1`"),
            "Replicas of `__consumer_offsets`. Until there are this many brokers, groups have no coordinator.",
        ),
        option(
            "offsets.topic.segment.bytes",
            Value(|| cluster().broker.offsets_segment_bytes.to_string()),
            "Segment size of `__consumer_offsets`.",
        ),
        option(
            "offsets.retention.minutes",
            Value(|| cluster().broker.offsets_retention_minutes.to_string()),
            "How long an empty group keeps its committed offsets.",
        ),
        option(
            "offsets.retention.check.interval.ms",
            Value(|| cluster().broker.offsets_check_ms.to_string()),
            "How often a coordinator looks for expired offsets.",
        ),
        option(
            "transaction.state.log.replication.factor",
            Described("as for `t1`"),
            "Replicas of `__transaction_state`. Until there are this many brokers, transactions can't start.",
        ),
        option(
            "transaction.state.log.min.isr",
            Value(|| cluster().broker.transaction_min_isr.to_string()),
            "`min.insync.replicas` of `__transaction_state`. Capped at the replica count.",
        ),
        option(
            "transaction.state.log.segment.bytes",
            Value(|| cluster().broker.transaction_segment_bytes.to_string()),
            "Segment size of `__transaction_state`.",
        ),
        option(
            "transactional.id.expiration.ms",
            Value(|| cluster().broker.transactional_id_expiration_ms.to_string()),
            "How long a coordinator remembers an idle transactional id.",
        ),
        option(
            TRANSACTIONAL_ID_CHECK,
            Value(|| cluster().broker.transactional_id_check_ms.to_string()),
            "How often a coordinator looks for expired transactional ids.",
        ),
        option(
            "producer.id.expiration.ms",
            Value(|| cluster().broker.producer_id_expiration_ms.to_string()),
            "How long a replica remembers an idle producer's sequence numbers.",
        ),
        option(
            "producer.id.expiration.check.interval.ms",
            Value(|| cluster().broker.producer_id_check_ms.to_string()),
            "How often a broker looks for expired producer ids.",
        ),
    ],
};

pub(crate) const ADD_BROKER: OptionSet = untitled(&[option("rack", Described("no rack"), "The broker's rack.")]);

pub(crate) const SPREAD_REPLICAS: OptionSet = untitled(&[
    option("brokers", Described("all unfenced brokers"), "The brokers to use. All others are drained."),
    option("topic", Described("all topics"), "Only moves this topic."),
]);
