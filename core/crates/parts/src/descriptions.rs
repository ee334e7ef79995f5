//! What each part decides, in words for a learner. Backticks mark code.

use crate::Part;

#[derive(Debug)]
pub struct Description {
    pub title: &'static str,
    /// Who calls the function, and when.
    pub when: &'static str,
    /// Each parameter's name and meaning.
    pub inputs: &'static [(&'static str, &'static str)],
    pub result: &'static str,
    /// Where it replaces Kafka's rule. It never does in internal topics.
    pub covers: &'static str,
    /// Kafka's rule, in Rhai.
    pub reference: &'static str,
}

#[must_use]
pub fn describe(part: Part) -> &'static Description {
    match part {
        Part::ApplyRecord => &APPLY_RECORD,
        Part::SegmentsToDelete => &SEGMENTS_TO_DELETE,
        Part::PartitionForKey => &PARTITION_FOR_KEY,
        Part::HighWatermark => &HIGH_WATERMARK,
        Part::ChooseLeader => &CHOOSE_LEADER,
        Part::HandleWrite => &HANDLE_WRITE,
        Part::KeepRecord => &KEEP_RECORD,
        Part::TruncateTo => &TRUNCATE_TO,
        Part::AssignPartitions => &ASSIGN_PARTITIONS,
        Part::CheckBatch => &CHECK_BATCH,
    }
}

/// Whose rule a part replaces, as the start of a phrase such as “Kafka's rule”.
#[must_use]
pub fn rule_owner(part: Part) -> &'static str {
    if part == Part::ApplyRecord { "the application's" } else { "Kafka's" }
}

const APPLY_RECORD: Description = Description {
    title: "Apply a record to a table",
    when: "The application calls it for each record that it reads, to update the row for that record's key.",
    inputs: &[
        ("balance", "The key's balance so far, or `()` if the table has no row for it."),
        (
            "amount",
            "The record's value. It is negative for a refund, and `()` for a tombstone, which means that the key is \
             deleted.",
        ),
    ],
    result: "The new balance, or `()` to remove the row.",
    covers: "Consumers that run `balances-v2`. Values that aren't numbers are skipped.",
    reference: include_str!("../reference/apply_record.rhai"),
};

const SEGMENTS_TO_DELETE: Description = Description {
    title: "Choose which segments to delete",
    when: "A broker calls it for each log every five minutes, and again after every deletion.",
    inputs: &[
        (
            "segments",
            "The log's files, oldest first. Each has an `end_offset` (the offset after its last record), a size in \
             `bytes`, and the ages of its first and last batches, `oldest_age_ms` and `newest_age_ms`.",
        ),
        ("retention_ms", "How long records must be kept, or -1 for no time limit."),
        (
            "retention_bytes",
            "The size that a large log is trimmed towards without going below it, or -1 for no size limit.",
        ),
        ("high_watermark", "Everything before this offset is committed."),
    ],
    result: "How many segments to delete, starting with the oldest.",
    covers: "Topics with `cleanup.policy=delete`.",
    reference: include_str!("../reference/segments_to_delete.rhai"),
};

const PARTITION_FOR_KEY: Description = Description {
    title: "Choose a key's partition",
    when: "A producer calls it for each record that has a key.",
    inputs: &[
        ("hash", "The key's murmur2 hash. It is a signed 32-bit number, so it can be negative."),
        ("partitions", "The number of partitions in the topic."),
    ],
    result: "A partition, from 0 to `partitions - 1`.",
    covers: "Records with a key and no explicit partition, in topics with several partitions.",
    reference: include_str!("../reference/partition_for_key.rhai"),
};

const HIGH_WATERMARK: Description = Description {
    title: "Move the high watermark",
    when: "A leader calls it when it takes over, appends a batch, learns of a follower's progress or gets a new \
             ISR.",
    inputs: &[
        ("current", "The high watermark so far. Consumers may already have read everything before it."),
        ("leader_end", "The leader's log end offset, which the next record will get."),
        (
            "followers",
            "The other replicas. Each has an `id`, a `log_end` (0 until it has fetched from this leader) and \
             `in_sync`, which is true if it is in the ISR or about to rejoin it.",
        ),
        ("isr_size", "The number of in-sync replicas, including the leader."),
        (
            "min_isr",
            "The topic's `min.insync.replicas`. While the ISR is smaller than this, a replica that has left it can \
             still be elected, so new records aren't safe to commit.",
        ),
    ],
    result: "The new high watermark, from 0 to `leader_end`. Everything before it counts as committed.",
    covers: "The leaders of your topics' partitions.",
    reference: include_str!("../reference/high_watermark.rhai"),
};

const CHOOSE_LEADER: Description = Description {
    title: "Choose a leader",
    when: "The controller calls it when a partition loses its leader, and when a broker comes or goes while there \
             is none.",
    inputs: &[
        ("replicas", "The ids of the partition's brokers, in order of preference."),
        ("isr", "The replicas that are still in sync. It can be empty."),
        (
            "elr",
            "The eligible leader replicas. They left the ISR when it became too small to commit anything, so they \
             have every committed record.",
        ),
        ("live", "The replicas that the controller believes are running."),
        ("last_leader", "If the partition is already offline, the broker that led it last. Otherwise `()`."),
        (
            "allow_unclean",
            "Whether the topic would rather lose records than stay offline (`unclean.leader.election.enable`).",
        ),
    ],
    result: "The new leader's id, or `()` to leave the partition offline.",
    covers: "Failovers. An operator's elections and the controller's periodic ones follow Kafka's rule.",
    reference: include_str!("../reference/choose_leader.rhai"),
};

const HANDLE_WRITE: Description = Description {
    title: "Accept and acknowledge a write",
    when: "A leader calls it when a batch arrives, after appending it, and whenever replication progresses while \
             the producer waits.",
    inputs: &[
        ("acks", "What the producer asked for: the number `1` or the string `\"all\"`."),
        (
            "appended",
            "Whether the batch is in the leader's log yet. If it isn't, any result except `\"reject\"` appends it.",
        ),
        ("last_offset", "The offset that the batch's last record has, or will get."),
        ("high_watermark", "Everything before this offset is committed."),
        ("copies", "The number of replicas known to have the batch, including the leader."),
        ("isr_size", "The number of in-sync replicas, including the leader."),
        ("min_isr", "The topic's `min.insync.replicas`."),
    ],
    result: "`\"reject\"` to reply with an error, `\"wait\"` to decide later, or `\"ack\"` to report success.",
    covers: "Producers with `acks=1` or `acks=all`.",
    reference: include_str!("../reference/handle_write.rhai"),
};

const KEEP_RECORD: Description = Description {
    title: "Keep or drop a record",
    when: "The log cleaner calls it for each record in the segments that it compacts.",
    inputs: &[
        (
            "record",
            "Its `offset`, `is_tombstone` and `delete_horizon_ms`. The horizon is the time until which readers can \
             count on seeing the tombstones in its batch. It is `()` until a cleaning has kept one of them.",
        ),
        (
            "latest_offset",
            "The offset of the latest record that the cleaner has found with the same key, which may be this one.",
        ),
        ("now_ms", "The time on the broker's clock."),
    ],
    result: "`true` to keep the record, or `false` to drop it.",
    covers: "Records with a key in compacted topics, but not transaction markers.",
    reference: include_str!("../reference/keep_record.rhai"),
};

const TRUNCATE_TO: Description = Description {
    title: "Choose where to truncate",
    when: "A follower calls it when it starts to follow a leader, and again whenever that leader replies that \
             their logs diverge.",
    inputs: &[
        ("log_end", "The follower's log end offset."),
        ("high_watermark", "The follower's own high watermark, which can be behind the leader's."),
        (
            "epochs",
            "The leader epochs in the follower's log, oldest first. Each has an `epoch`, a `start_offset` and an \
             `end_offset` (the offset after its last record). There is at least one.",
        ),
        (
            "reply",
            "`()` if the leader hasn't replied yet. Otherwise `reply.epoch` is the leader's latest epoch that isn't \
             newer than the follower's last, and `reply.end_offset` is where it ends in the leader's log.",
        ),
    ],
    result: "The new log end offset. Records at this offset and later are deleted, so `log_end` keeps everything.",
    covers: "Followers whose log has an epoch.",
    reference: include_str!("../reference/truncate_to.rhai"),
};

const ASSIGN_PARTITIONS: Description = Description {
    title: "Assign partitions",
    when: "A consumer group's leader calls it in each rebalance. An eager group only asks once.",
    inputs: &[
        (
            "members",
            "The group's consumers. Each has an `id`, and `owned`, an array of the partitions that it had before.",
        ),
        ("partitions", "The number of partitions in the topic. They are numbered from 0."),
    ],
    result: "One array of partitions per member, in the order of `members`, such as `[[0, 1], [2]]`.",
    covers: "Classic groups that read one topic with `sticky` or `cooperative-sticky`, unless two members claim the \
             same partition.",
    reference: include_str!("../reference/assign_partitions.rhai"),
};

const CHECK_BATCH: Description = Description {
    title: "Accept, deduplicate or fence a batch",
    when: "A leader calls it for each batch from an idempotent or transactional producer.",
    inputs: &[
        (
            "batch",
            "The sender's `epoch`, and the batch's `first_sequence` and `last_sequence`. A producer numbers its \
             records from 0 in each epoch.",
        ),
        (
            "producer",
            "What the partition remembers about this producer id, or `()` if nothing. It has an `epoch`, the \
             `last_sequence` in that epoch (-1 if none), and up to five `recent` batches, each with a \
             `first_sequence` and a `last_sequence`.",
        ),
    ],
    result: "`\"append\"` to store the batch, `\"duplicate\"` to acknowledge it without storing it, or `\"fence\"` \
             or `\"out of order\"` to reject it.",
    covers: "Epochs and sequence numbers. Whether a batch belongs to an open transaction is checked by Kafka's \
             rule.",
    reference: include_str!("../reference/check_batch.rhai"),
};
