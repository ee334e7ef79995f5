//! Reference rows for the producer commands.

use super::{IN_FLIGHT, ProducerSettings};
use crate::command::reference::DefaultValue::{Described, Required, Value};
use crate::command::reference::OptionSet;
use crate::command::reference::options::{option, untitled};

fn producer() -> ProducerSettings {
    ProducerSettings::default()
}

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
            "How often a failed batch is resent. Defaults to the maximum from version 2, and for an idempotent \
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
             from version 2).",
        ),
        option(
            "enable.idempotence",
            Value(|| producer().idempotence.to_string()),
            "Lets brokers discard duplicate batches. Needs `acks=all` and retries. On by default from version 2.",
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
        option(
            "max.request.size",
            Value(|| producer().max_request_size_bytes.to_string()),
            "Size limit for a request, and so for a record.",
        ),
        option(
            "buffer.memory",
            Value(|| producer().buffer_memory_bytes.to_string()),
            "Memory for incomplete batches. Each takes at least `batch.size`.",
        ),
        option(
            "max.block.ms",
            Value(|| producer().max_block_ms.to_string()),
            "How long `send` waits for metadata or memory, and a transactional call for its result.",
        ),
    ],
};

pub(crate) const SEND: OptionSet = untitled(&[option("count", Described("one record"), "How many records to send.")]);

pub(crate) const TRAFFIC: OptionSet = untitled(&[option("rate", Required, "Records per second; 0 stops the traffic.")]);

pub(crate) const RECORDS: OptionSet = OptionSet {
    title: Some("Record options"),
    note: "Unless `value` is set, `traffic` and a `send` with `count`, `keys`, `hot` or `bytes` number their values: \
           `1:17` is the 17th record of `p1`, and `#17` is that of a named producer.",
    requires: "",
    options: &[
        option("key", Described("null"), "The key of every record."),
        option("value", Described("null, or numbered"), "The value of every record; null is a tombstone."),
        option("keys", Described("none, or 10 with `hot`"), "How many keys (`k1`, `k2`, …) to draw from, by the seed."),
        option("hot", Described("an even spread"), "The percentage of records that get the key `k1`."),
        option("values", Described("numbered"), "Order events of about 150 bytes, or values that barely compress."),
        option("bytes", Described("no padding, or 150 if random"), "The size of each numbered or random value."),
        option(
            "timestamp",
            Described("the time of the send"),
            "Each record's timestamp, from version 4. The clock starts at 0, and a timestamp can't be negative or more \
             than an hour ahead.",
        ),
        option(
            "late",
            Described("none, or 10 with `late.ms`"),
            "From version 4, the percentage of records whose timestamp is older than their send, chosen by the seed.",
        ),
        option("late.ms", Described("30 s with `late`"), "How much older it can be."),
        option(
            "partition",
            Described("chosen by the producer"),
            "Bypasses the partitioner, which hashes the key or, without one, sticks to a partition for a batch.",
        ),
    ],
};

pub(crate) const ADD_OFFSETS: OptionSet =
    untitled(&[option("consumer", Required, "The consumer whose current positions are committed.")]);
