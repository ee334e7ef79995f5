//! Reference rows for `process`, `service`, `save` and `relay`.

use crate::application::{
    CommitOffsetRule, Emit, HandlerSettings, Relay, RetryTopic, RetryWait, SaveMode, Service, WorkOrder, WriteMode,
};
use crate::command::reference::DefaultValue::{Described, Required, Value};
use crate::command::reference::OptionSet;
use crate::command::reference::options::{option, untitled};

pub(crate) const PROCESS: OptionSet = untitled(&[
    option(
        "producer",
        Described("none"),
        "Writes the output and the dead letters, in the consumer's process. With a `transactional.id`, each poll is \
         one transaction.",
    ),
    option(
        "commit",
        Value(|| HandlerSettings::default().commit.to_string()),
        "Commits `after` a poll's output is acknowledged, or `before` the work. `auto` leaves it to \
         `enable.auto.commit`.",
    ),
    option("database", Described("none"), "Writes a row for each record. The database is created on first use."),
    option("fail.on", Described("none"), "A record whose value contains this text always fails."),
    option("retries", Value(|| HandlerSettings::default().retries.to_string()), "How often a record is tried again."),
    option(
        "retry.backoff.ms",
        Value(|| HandlerSettings::default().retry_backoff_ms.to_string()),
        "The wait before a retry.",
    ),
    option("retry.backoff.max.ms", Described("no growth"), "The backoff doubles after each failure, up to this."),
    option(
        "retry.wait",
        Value(|| RetryWait::default().to_string()),
        "During a backoff it can `sleep`, or `pause` the partition, seek back to the record and keep polling.",
    ),
    option("workers", Described("none"), "Hands the records to this many threads, and keeps polling."),
    option(
        "on.error",
        Value(|| "crash".into()),
        "What to do after a record's last attempt. `release` is for share consumers.",
    ),
    option("dead.letter.topic", Described("none"), "Sends the record here after its last attempt instead."),
    option("output.topic", Described("none"), "Sends each record on to this topic, with the same value."),
    option(
        "filter",
        Described("none"),
        "Keeps only the records whose value contains this text. A share such as `30%` keeps that many.",
    ),
    option("other.topics", Described("none"), "A group member also subscribes to these, separated by commas."),
    option("service", Described("none"), "Calls the service with this name for each record."),
    option("retry.topic", Described("none"), "Sends a record here once its retries have failed, and moves on."),
    option(
        "delay.ms",
        Value(|| HandlerSettings::default().delay_ms.to_string()),
        "Waits until each record is this old, without polling. It is for the reader of a retry topic.",
    ),
]);

pub(crate) const PROCESS_SERVICE: OptionSet = OptionSet {
    requires: "service=mail",
    ..untitled(&[
        option("fail.one.in", Described("never"), "The service fails for one record in this many, chosen by the seed."),
        option(
            "fail.ms",
            Value(|| Service::FAIL_MS.to_string()),
            "How long it keeps failing for that record, from its first call.",
        ),
        option(
            "idempotency.key",
            Value(|| "false".into()),
            "Each call carries the original record's id, so the service ignores a repeat.",
        ),
    ])
};

pub(crate) const PROCESS_WORKERS: OptionSet = OptionSet {
    requires: "workers=2",
    ..untitled(&[
        option(
            "order",
            Value(|| WorkOrder::default().to_string()),
            "With `key`, a key's records all go to one worker. With `none`, any free worker takes the next.",
        ),
        option(
            "commit.offset",
            Value(|| CommitOffsetRule::default().to_string()),
            "Commits up to a partition's `lowest-unfinished` record, or past its `highest-finished` one.",
        ),
    ])
};

pub(crate) const SERVICE: OptionSet = untitled(&[option("ms", Described("until `up`"), "How long the outage lasts.")]);

pub(crate) const PROCESS_RETRY: OptionSet = OptionSet {
    requires: "retry.topic=again producer=p1",
    ..untitled(&[option(
        "retry.attempts",
        Value(|| RetryTopic::ATTEMPTS.to_string()),
        "How often one record may go to the retry topic. After that, `on.error` or `dead.letter.topic` applies.",
    )])
};

pub(crate) const PROCESS_OUTPUT: OptionSet = OptionSet {
    requires: "output.topic=out producer=p1",
    ..untitled(&[
        option(
            "calls",
            Value(|| "auto".into()),
            "With `hand`, the script sends and commits for it. A later `process` without that finishes what is left.",
        ),
        option(
            "key.field",
            Described("the input's key"),
            "Takes the output's key from this comma-separated field of the value.",
        ),
        option("keys", Described("the input's key"), "Gives the output one of this many keys, by the value's hash."),
        option(
            "key.window",
            Value(|| "keep".into()),
            "With `drop`, a windowed result's key loses its window, so `ada@60000` becomes `ada`.",
        ),
        option(
            "keep.timestamp",
            Value(|| "false".into()),
            "A forwarded record keeps its timestamp, and a join's result gets the later one, as in Kafka Streams.",
        ),
        option(
            "join.topic",
            Described("none"),
            "A group member also reads this topic, and only sends a result when both have a record with the same key.",
        ),
        option(
            "branch",
            Described("none"),
            "Conditions like those of `filter`, each with a topic, as in `refund:refunds,10%:audit`. The first that \
             matches takes the record, or else `output.topic`.",
        ),
        option(
            "lookup.topic",
            Described("none"),
            "A group member keeps this topic as a table, and adds the row with its key to each record.",
        ),
        option("aggregate", Described("none"), "Keeps a total for each key, and sends that instead of the record."),
    ])
};

pub(crate) const PROCESS_AGGREGATE: OptionSet = OptionSet {
    requires: "aggregate=sum output.topic=out producer=p1",
    ..untitled(&[
        option(
            "changelog.topic",
            Described("the output topic's name and `-changelog`"),
            "Gets every change to a total, and is read to restore them. It is created if it doesn't exist.",
        ),
        option(
            "repartition.topic",
            Described("the output topic's name and `-repartition`"),
            "With a new key, records pass through this topic first, and are counted by that key.",
        ),
        option("window.ms", Described("no windows"), "Keeps separate totals for each such period of event time."),
    ])
};

pub(crate) const PROCESS_SUM: OptionSet = OptionSet {
    requires: "aggregate=sum output.topic=out producer=p1",
    ..untitled(&[option("sum.field", Value(|| "1".into()), "The comma-separated field of the value that a sum adds.")])
};

pub(crate) const PROCESS_WINDOW: OptionSet = OptionSet {
    requires: "window.ms=1m aggregate=sum output.topic=out producer=p1",
    ..untitled(&[
        option("grace.ms", Value(|| "0".into()), "How far stream time may pass a window's end before that closes."),
        option(
            "emit",
            Value(|| Emit::default().to_string()),
            "Sends a result for each record, or only the `final` one when a window closes.",
        ),
    ])
};

pub(crate) const PROCESS_DATABASE: OptionSet = OptionSet {
    requires: "database=ledger",
    ..untitled(&[option(
        "write",
        Value(|| WriteMode::default().to_string()),
        "`upsert` goes by the id of the original record. `with-offset` stores the offset with the row, and resumes \
         from there.",
    )])
};

pub(crate) const SAVE: OptionSet = untitled(&[
    option("database", Required, "It is created on first use."),
    option(
        "mode",
        Value(|| SaveMode::DualWrite.to_string()),
        "`dual-write` saves the row and then calls `send()`. `outbox` saves the record with the row, for a `relay`.",
    ),
]);

pub(crate) const RELAY: OptionSet = untitled(&[
    option("database", Required, "The database whose outbox it reads."),
    option("interval.ms", Value(|| Relay::INTERVAL_MS.to_string()), "How long it waits before each batch."),
]);
