//! Reference rows for the topic commands.

use super::aging::Millionths;
use super::{LogSettings, TopicSettings};
use crate::command::reference::DefaultValue::{Described, Required, Value};
use crate::command::reference::OptionSet;
use crate::command::reference::options::{option, untitled};

fn log() -> LogSettings {
    LogSettings::default()
}

pub(crate) const TOPIC_SETTINGS: OptionSet = OptionSet {
    title: Some("Topic settings"),
    note: "Without `topic.defaults`, which version 3 turns on, a topic isn't rolled, expired or compacted until the \
           script sets `cleanup.policy` or a setting listed after it. The defaults of the others then apply too.",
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
        option("max.message.bytes", Described("`message.max.bytes`"), "Largest batch that a leader accepts."),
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
    option("partitions", Described("`num.partitions`"), "The total, which can only grow."),
    option("replication.factor", Described("`default.replication.factor`"), "Replicas per partition."),
]);

pub(crate) const NEW_PARTITION: OptionSet = untitled(&[
    option("replicas", Required, "Its brokers; the first is preferred."),
    option("isr", Described("all replicas"), "A running follower that isn't listed doesn't fetch until it restarts."),
    option("leader", Described("the first in the ISR"), "With `none`, the partition is offline."),
    option("elr", Described("none"), "Its eligible leader replicas."),
    option("last.known.elr", Described("none"), "Its last leader, if it is offline."),
]);
