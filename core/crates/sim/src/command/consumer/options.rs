//! Reference rows for the consumer commands.

use super::{AUTO_COMMIT_MS, ConsumerSettings, GroupProtocol, Membership};
use crate::command::reference::DefaultValue::{Described, Required, Value};
use crate::command::reference::OptionSet;
use crate::command::reference::options::{option, untitled};
use crate::ids::GroupIndex;

fn consumer() -> ConsumerSettings {
    ConsumerSettings::default()
}

fn member() -> Membership {
    Membership::of(GroupIndex(1))
}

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
            "Whether it commits as it polls. From version 3, as in Kafka, a group member does by default.",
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
            "Assignors in order of preference (classic protocol only).",
        ),
        option(
            "group.remote.assignor",
            Described("none"),
            "Its vote for the coordinator's assignor, which is `uniform` without votes (consumer protocol only).",
        ),
        option(
            "group.instance.id",
            Described("none"),
            "Makes it a static member, which keeps its partitions across a restart.",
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
            "Time without a heartbeat before the member is removed (classic protocol only).",
        ),
        option(
            "heartbeat.interval.ms",
            Value(|| member().heartbeat_ms.to_string()),
            "Time between heartbeats, less than the session timeout (classic protocol only).",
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

pub(crate) const PAUSE: OptionSet =
    untitled(&[option("partition", Described("all that it reads"), "The partition to pause or resume.")]);

pub(crate) const DEPLOY: OptionSet =
    untitled(&[option("program", Required, "See `program` under the consumer options.")]);

pub(crate) const COMMIT: OptionSet = untitled(&[
    option("offset", Described("its position"), "The offset to commit, which is the next one to read."),
    option("partition", Described("all that it reads"), "The partition that `offset` is for."),
]);

pub(crate) const WORK: OptionSet = untitled(&[option("ms", Required, "The new `work.ms`, from the next poll on.")]);
