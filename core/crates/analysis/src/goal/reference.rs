//! The table of quantities, shared by the parser and the manual.
//!
//! After changing it, regenerate `docs/scripts.md`: `UPDATE_EXPECT=1 cargo test --test it manual::`.

use super::{OfClient, OfFeature, OfGroup, OfReplicas, OfService, Quantity};
use crate::command::read_partition;
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, GroupIndex, LeaderEpoch, Names, Offset, PartitionId, ProducerIndex,
};

#[derive(Clone, Copy, Debug)]
pub struct QuantityDoc {
    pub section: &'static str,
    pub word: &'static str,
    /// A placeholder such as `BROKER`. Empty if the quantity takes no argument.
    pub argument: &'static str,
    pub meaning: &'static str,
}

/// What follows a quantity's name, and how to build the quantity from it.
enum Argument {
    None(fn() -> Quantity),
    Broker(fn(BrokerId) -> Quantity),
    Producer(fn(ProducerIndex) -> Quantity),
    Consumer(fn(ConsumerIndex) -> Quantity),
    Group(fn(GroupIndex) -> Quantity),
    GroupOffset(fn((GroupIndex, Offset)) -> Quantity),
    Partition(fn(PartitionId) -> Quantity),
    Key(fn(String) -> Quantity),
    TwoBrokers(fn((BrokerId, BrokerId)) -> Quantity),
    BrokerEpoch(fn((BrokerId, LeaderEpoch)) -> Quantity),
    TwoConsumers(fn((ConsumerIndex, ConsumerIndex)) -> Quantity),
    ConsumerKey(fn((ConsumerIndex, String)) -> Quantity),
    PartitionKey(fn((PartitionId, String)) -> Quantity),
}

impl Argument {
    const fn placeholder(&self) -> &'static str {
        match self {
            Argument::None(_) => "",
            Argument::Broker(_) => "BROKER",
            Argument::Producer(_) => "PRODUCER",
            Argument::Consumer(_) => "CONSUMER",
            Argument::Group(_) => "GROUP",
            Argument::GroupOffset(_) => "GROUP.OFFSET",
            Argument::Partition(_) => "PARTITION",
            Argument::Key(_) => "KEY",
            Argument::TwoBrokers(_) => "BROKER.BROKER",
            Argument::BrokerEpoch(_) => "BROKER.EPOCH",
            Argument::TwoConsumers(_) => "CONSUMER.CONSUMER",
            Argument::ConsumerKey(_) => "CONSUMER.KEY",
            Argument::PartitionKey(_) => "PARTITION.KEY",
        }
    }

    fn parse(&self, text: Option<&str>, names: &Names) -> Option<Quantity> {
        let Some(text) = text else {
            return if let Argument::None(build) = self { Some(build()) } else { None };
        };
        let broker = |text: &str| names.broker(text);
        let consumer = |text: &str| names.consumer(text);
        let (left, right) = text.split_once('.').unzip();
        Some(match self {
            Argument::None(_) => return None,
            Argument::Broker(build) => build(broker(text)?),
            Argument::Producer(build) => build(names.producer(text)?),
            Argument::Consumer(build) => build(consumer(text)?),
            Argument::Group(build) => build(names.group(text)?),
            Argument::GroupOffset(build) => {
                let (group, offset) = text.rsplit_once('.')?;
                build((names.group(group)?, Offset(offset.parse().ok()?)))
            }
            Argument::Partition(build) => build(read_partition(text)?),
            Argument::Key(build) => build(text.to_owned()),
            Argument::TwoBrokers(build) => build((broker(left?)?, broker(right?)?)),
            Argument::BrokerEpoch(build) => build((broker(left?)?, LeaderEpoch(right?.parse().ok()?))),
            Argument::TwoConsumers(build) => build((consumer(left?)?, consumer(right?)?)),
            Argument::ConsumerKey(build) => build((consumer(left?)?, right?.to_owned())),
            Argument::PartitionKey(build) => {
                // A topic's name can contain dots.
                let (partition, key) = text.rsplit_once('.')?;
                build((read_partition(partition)?, key.to_owned()))
            }
        })
    }
}

pub(super) fn parse(text: &str, names: &Names) -> Option<Quantity> {
    let scoped = text.split_once('@').and_then(|(quantity, partition)| {
        let quantity = parse_in(&SYNTAX[..SECTION_SIZES[0]], quantity, names)?;
        Some(Quantity::In(read_partition(partition)?, Box::new(quantity)))
    });
    scoped.or_else(|| parse_in(SYNTAX, text, names))
}

fn parse_in(syntax: &[(&str, Argument)], text: &str, names: &Names) -> Option<Quantity> {
    let (word, rest) = text.split_once(' ').map_or((text, None), |(word, rest)| (word, Some(rest)));
    syntax.iter().filter(|(name, _)| *name == word).find_map(|(_, argument)| argument.parse(rest, names))
}

/// The name of a quantity that takes no argument.
pub(super) fn name_of(quantity: &Quantity) -> &'static str {
    let entry = SYNTAX.iter().find(|(_, argument)| argument.parse(None, &Names::default()).as_ref() == Some(quantity));
    entry.map_or("", |(name, _)| name)
}

/// An [`Argument`] whose constructor's result is converted to a [`Quantity`].
macro_rules! argument {
    (None, $build:expr) => {
        Argument::None(|| $build().into())
    };
    ($kind:ident, $build:expr) => {
        Argument::$kind(|value| $build(value).into())
    };
}

/// Expands to two tables, so that the parser doesn't link the descriptions.
macro_rules! quantities {
    ($($section:literal { $($word:literal, $argument:ident($build:expr), $meaning:literal;)+ })+) => {
        const SYNTAX: &[(&str, Argument)] = &[$($(($word, argument!($argument, $build)),)+)+];
        /// Only the first section's quantities can take `@PARTITION`.
        const SECTION_SIZES: &[usize] = &[$([$($word),+].len()),+];

        /// Every quantity, grouped by section.
        pub const QUANTITIES: &[QuantityDoc] = &[$($(QuantityDoc {
            section: $section,
            word: $word,
            argument: argument!($argument, $build).placeholder(),
            meaning: $meaning,
        },)+)+];
    };
}

quantities! {
    "Replicas of `t1-0`" {
        "log-start", Broker(Quantity::LogStart), "The replica's log start offset.";
        "log-end", Broker(Quantity::LogEnd), "The replica's log end offset.";
        "high-watermark", Broker(Quantity::HighWatermark), "The replica's high watermark.";
        "records", Broker(Quantity::Records), "Records in the replica's log.";
        "readable", None(|| Quantity::Readable), "The leader's high watermark.";
        "leader", None(|| Quantity::Leader), "The leader's broker number.";
        "leader-epoch", None(|| Quantity::LeaderEpoch), "The leader epoch.";
        "partition-epoch", None(|| Quantity::PartitionEpoch), "The partition epoch, as the leader knows it.";
        "isr", None(|| Quantity::Isr), "The size of the ISR.";
        "in-sync", None(|| Quantity::InSync), "The ISR as a bit set, with bit n for broker n: brokers 1 and 2 make 6.";
        "in-sync", Broker(Quantity::IsInSync), "1 if the broker is in the ISR, otherwise 0.";
        "last-epoch", Broker(Quantity::LastEpoch), "The latest leader epoch that the replica's log knows.";
        "epoch-end", BrokerEpoch(|(a, b)| Quantity::EpochEnd(a, b)),
            "The offset where the epoch ends, according to the broker.";
        "agree-to", TwoBrokers(|(a, b)| Quantity::AgreeTo(a, b)),
            "The offset where two logs diverge, or where the shorter one ends.";
        "local-start", Broker(OfFeature::LocalStart),
            "The first offset on the broker's disk. `log-start` and `records` include the remote store.";
        "local-records", Broker(OfFeature::LocalRecords),
            "Records on the broker's disk.";
        "copied", Broker(OfFeature::Copied),
            "Records that the broker has fetched as a follower.";
        "rebuilt-at", Broker(OfReplicas::RebuiltAt),
            "Where the broker last began to copy, because the earlier records were only in the remote store.";
        "flushed", None(|| OfReplicas::Flushed), "The offset up to which the leader's log is on its disk.";
        "unaware", None(|| OfReplicas::Unaware),
            "Running followers whose high watermark hasn't passed the last acknowledged record.";
        "deleted-copies", None(|| OfReplicas::DeletedCopies),
            "Running followers that have truncated an acknowledged record, and haven't fetched it again.";
        "compacts", None(|| OfReplicas::Compacts), "1 if `cleanup.policy` includes `compact`, otherwise 0.";
        "cleaned-to", None(|| OfReplicas::CleanedTo), "Records in the leader's log just after its last cleaning.";
        "remote-records", None(|| OfFeature::RemoteRecords),
            "The log's records that are in the remote store.";
        "remote-segments", None(|| OfFeature::RemoteSegments),
            "Segments in the remote store.";
        "reads-from", Consumer(OfFeature::ReadsFrom),
            "The number of the broker that the consumer fetches from.";
        "share-start", Group(OfFeature::ShareStart),
            "The share group's start offset, as the leader has it.";
        "deliveries", GroupOffset(|(a, b)| OfFeature::Deliveries(a, b)),
            "The record's delivery count in the share group.";
    }
    "The cluster" {
        "controller", None(|| Quantity::Controller), "The active controller's number, or 0.";
        "quorum", None(|| Quantity::Quorum), "1 if a majority of the controllers is running, otherwise 0.";
        "metadata-records", None(|| OfFeature::MetadataRecords), "Committed records in the metadata log.";
        "metadata-lost", None(|| OfFeature::MetadataLost), "Those that the active controller lacks.";
        "believed-leaders", None(|| OfFeature::BelievedLeaders), "Brokers that think they lead the partition.";
        "down", None(|| Quantity::Down), "Brokers that are down or frozen.";
        "frozen", None(|| OfClient::Frozen), "Brokers and consumers that are frozen.";
        "crashes", None(|| Quantity::Crashes), "Broker crashes and clean stops so far.";
        "killed", None(|| Quantity::Killed), "Broker crashes so far.";
        "knobs-turned", None(|| Quantity::KnobsTurned),
            "How many of `min.insync.replicas`, `unclean.leader.election.enable` and the replica count of `t1-0` \
             differ from the `cluster` line.";
        "wrong-rules", None(|| Quantity::WrongRules),
            "How many of `commit-rule`, `truncation-rule` and `storage` have ever differed from Kafka's, plus 1 while \
             `fencing` does.";
        "mark-stood", None(|| Quantity::MarkStood),
            "The longest time, in ms, that any partition's high watermark was stuck behind its log end.";
        "cross-zone-writes", None(|| OfFeature::CrossZoneWrites),
            "Bytes of batches that producers have sent to another zone. Give each client a `zone`.";
        "cross-zone-replication", None(|| OfFeature::CrossZoneReplication),
            "The same, from leaders to followers.";
        "cross-zone-reads", None(|| OfFeature::CrossZoneReads),
            "The same, from brokers to consumers.";
    }
    "Partitions" {
        "partitions", None(|| Quantity::Partitions),
            "Partitions in all topics except the internal ones, which every total over partitions leaves out.";
        "stored", None(|| Quantity::Stored),
            "Records that the leaders of those partitions have, including transaction markers.";
        "batches", None(|| Quantity::Batches), "Batches that the leaders of those partitions have.";
        "end", Partition(Quantity::End), "The leader's log end offset.";
        "newest", Partition(Quantity::Newest), "The last offset in the leader's log.";
        "homes", Key(Quantity::Homes), "Partitions that contain the key.";
    }
    "Writes" {
        "acknowledged", None(|| Quantity::Acknowledged), "Acknowledged records in all partitions.";
        "lost", None(|| Quantity::Lost),
            "Acknowledged records that their leader doesn't have at their offset. No value while any partition lacks \
             a running leader.";
        "lost-under-all", None(|| Quantity::LostUnderAll), "The same, counting only `acks=all`.";
        "fewest-copies", None(|| Quantity::FewestCopies),
            "The fewest replicas that had an `acks=all` record when it was acknowledged.";
        "takes-writes", None(|| Quantity::TakesWrites),
            "1 if every partition would accept an `acks=all` write now, otherwise 0.";
        "held-unread", None(|| Quantity::HeldUnread),
            "Records that every replica has but the high watermark hasn't passed, in all partitions.";
        "failed", None(|| Quantity::Failed), "Records whose send failed.";
        "vanished", None(|| Quantity::Vanished),
            "Records that no longer exist anywhere, although their send didn't fail.";
        "senders", None(|| Quantity::Senders), "Running producers that have `traffic`.";
        "stored-twice", None(|| OfClient::StoredTwice), "Records that are in a log more than once.";
        "doubled", None(|| OfClient::Doubled),
            "Records that stem from the same original record as an earlier one in their partition.";
        "running", Producer(|id| OfClient::Running(Endpoint::Producer(id))), "1 if it is running, otherwise 0.";
        "unsent", Producer(OfClient::Unsent), "Records in its buffer that it hasn't sent yet.";
        "pending", Producer(OfClient::Pending), "Its records that are unsent or unanswered.";
        "flushing", Producer(OfClient::Flushing), "1 while a record from before its last `flush` is pending.";
        "last-batch", Producer(OfClient::LastBatch), "Records in its batch that a leader appended last.";
        "wait-ms", Producer(OfClient::WaitMs),
            "How long its oldest pending record has waited, or its last acknowledged one did, whichever is longer.";
        "longest-wait-ms", Producer(OfClient::LongestWaitMs), "The longest wait among its last 20 records.";
        "fate", Producer(Quantity::Fate), "The state of its last record: 0 pending, 1 acknowledged, 2 failed.";
        "waiting", Producer(Quantity::Waiting), "Its unanswered produce requests, to all brokers.";
        "requests", Producer(Quantity::Requests), "Produce requests that it has sent.";
        "batch-wait-ms", Producer(OfFeature::BatchWaitMs),
            "The average time from a record's timestamp to the request that carries it.";
        "stored-bytes", Producer(OfFeature::StoredBytes), "The size of its batches in the leaders' logs.";
        "uncompressed-bytes", Producer(OfFeature::UncompressedBytes), "What that would be without compression.";
        "compressed-percent", Producer(OfFeature::CompressedPercent), "The first as a percentage of the second.";
        "halved", None(|| OfFeature::Halved), "Producers whose `compressed-percent` is at most 50.";
        "partition", Producer(Quantity::Partition), "The partition number of its last record.";
        "by-librdkafka", Producer(Quantity::ByLibrdkafka),
            "The partition that librdkafka would choose for that record's key.";
        "directed", None(|| Quantity::Directed), "`send` commands that named a partition.";
    }
    "Reads" {
        "position", Consumer(Quantity::Position), "Its position in the first partition that it reads.";
        "committed", Consumer(Quantity::Committed),
            "Its committed offset, or its group's, summed over all partitions.";
        "lag", Consumer(Quantity::Lag),
            "The distance from its position to the high watermark, summed over its partitions.";
        "read", Consumer(Quantity::Read), "Records that its polls have returned, including repeats.";
        "got", Consumer(Quantity::Got), "The first offset of the last poll that returned records.";
        "in-hand", Consumer(Quantity::InHand), "Records that it has polled but not finished processing.";
        "repeated", Consumer(Quantity::Repeated), "Records that it has processed more than once.";
        "skipped", Consumer(Quantity::Skipped), "Records that it has moved past without processing them.";
        "skipped", None(|| OfClient::Skipped),
            "Records that any group has moved past, or lost to deletion, without processing them.";
        "unseen", Consumer(OfClient::Unseen),
            "Offsets before its group's first position, plus the records that the group has skipped.";
        "running", Consumer(|id| OfClient::Running(Endpoint::Consumer(id))), "1 if it is running, otherwise 0.";
        "longest-backlog", None(|| OfClient::LongestBacklog),
            "The most readable records that one running consumer has yet to finish.";
        "backlog-growth", None(|| OfClient::BacklogGrowth),
            "The most that a partition's unread records have grown in the last 6 seconds.";
        "busy-ms", None(|| OfClient::BusyMs), "The longest time that a running consumer still needs for its last poll.";
        "remote-readers", None(|| OfClient::RemoteReaders), "Consumers that fetch from a broker in another zone.";
        "remote-reads", Consumer(OfFeature::RemoteReads),
            "Records that brokers have read from the remote store for it.";
        "fetch-ms", Consumer(OfFeature::FetchMs),
            "How long its last fetch with records waited for the remote store, or 0.";
        "memory-bytes", Consumer(OfFeature::MemoryBytes), "Bytes that brokers have found in a page cache for it.";
        "disk-bytes", Consumer(OfFeature::DiskBytes), "Bytes that they had to read from the disk instead.";
        "disk-readers", None(|| OfFeature::DiskReaders), "Consumers whose `disk-bytes` isn't 0.";
    }
    "Tables built by `program=`" {
        "row", ConsumerKey(|(a, b)| Quantity::Row(a, b)), "The key's value in the consumer's table.";
        "rows", Consumer(Quantity::Rows), "Rows in its table.";
        "wrong-rows", Consumer(Quantity::WrongRows),
            "Rows that differ from what a bug-free program makes of all acknowledged records in its partitions.";
        "miscounted", Consumer(Quantity::Miscounted),
            "Rows that differ from what its program makes of reading each of its partitions once, up to its position.";
        "differing-rows", TwoConsumers(|(a, b)| Quantity::DifferingRows(a, b)), "Rows that differ between two tables.";
        "parted", TwoConsumers(|(a, b)| Quantity::Parted(a, b)),
            "The first position in `t1-0` at which the two programs' tables differ.";
    }
    "Counts and sums" {
        "totals", Consumer(OfFeature::Totals), "Totals in its stores: one for each key, in each open window.";
        "counted", Consumer(OfFeature::Counted), "Their sum.";
        "oldest-total", Consumer(OfFeature::OldestTotal),
            "The first of them, by partition, then window, then key. No value if it has none.";
        "dropped-late", None(|| OfFeature::DroppedLate), "Records that came after their window had closed.";
    }
    "Orders that a handler charges through a `service`" {
        "outage", None(|| OfService::Outage), "The service's state: 0 up, 1 down, 2 not replying.";
        "charged", None(|| OfService::Charged),
            "Records that the service has done its work for. These counts are of partition 0 of the first such \
             handler's topic.";
        "charged-twice", None(|| OfService::ChargedTwice), "Those that it has done it for more than once.";
        "never-charged", None(|| OfService::NeverCharged),
            "The others that nobody will try again: they were skipped, or dead-lettered without matching `fail.on`.";
        "set-aside", None(|| OfService::SetAside), "Dead letters that match `fail.on`.";
        "behind-bad-order", None(|| OfService::BehindBadOrder),
            "If the oldest unfinished record matches `fail.on`, the other unfinished ones. Otherwise 0.";
    }
    "Groups" {
        "reader", Partition(|id| Quantity::OfGroup(OfGroup::Reader(id))),
            "The number of the member that reads the partition, or 0.";
        "owned", Consumer(|id| Quantity::OfGroup(OfGroup::Owned(id))), "Partitions assigned to the member.";
        "commit", Consumer(|id| Quantity::OfGroup(OfGroup::Commit(id))),
            "The result of its last completed commit: 1 accepted, 2 refused.";
        "starts", Consumer(|id| Quantity::OfGroup(OfGroup::Starts(id))), "How often the member has started.";
        "members", None(|| OfClient::Members), "Running consumers that are in a group.";
        "late-joiners", None(|| OfClient::LateJoiners),
            "Running members that started during a poll that another member is still working on.";
        "gave-up", None(|| OfClient::GaveUp),
            "Running members that have had a partition since they started, and have none now.";
        "unread", None(|| Quantity::OfGroup(OfGroup::Unread)), "Partitions without a reader, counted for each group.";
        "stopped", None(|| Quantity::OfGroup(OfGroup::Stopped)),
            "Partitions that have been without a reader at some point since a member last joined or left.";
        "stopped-seconds", None(|| Quantity::OfGroup(OfGroup::StoppedSeconds)),
            "Seconds without a reader, summed over partitions. Counting starts at the first membership change after \
             the initial assignment.";
        "generation", None(|| Quantity::OfGroup(OfGroup::Generation)),
            "The first group's generation, or its group epoch.";
        "rebalances", None(|| Quantity::OfGroup(OfGroup::Rebalances)),
            "The same, plus 1 while that group is preparing a rebalance.";
        "assigner", None(|| Quantity::OfGroup(OfGroup::Assigner)),
            "The number of the member that last computed an assignment (classic protocol).";
        "refused", None(|| Quantity::OfGroup(OfGroup::Refused)), "Offset commits that were refused.";
        "done-twice", None(|| Quantity::OfGroup(OfGroup::DoneTwice)),
            "Records processed more than once, counting all consumers together.";
        "duplicated", None(|| Quantity::OfGroup(OfGroup::Duplicated)),
            "Records that are in a log more than once, plus those that a group processed more than once.";
        "group-lag", Group(|id| Quantity::OfGroup(OfGroup::Lag(id))),
            "Records that the group has yet to process, as in a lesson's picture. A partition without a reader counts \
             from its committed offset. No value if that is missing too, or if every member has closed.";
        "missed", None(|| Quantity::OfGroup(OfGroup::Missed)),
            "Offsets before a group's committed offset that no consumer has processed.";
        "done", Group(OfFeature::Done),
            "Records that a consumer group has processed, or that a share group has accepted.";
        "unfinished", Group(OfClient::Unfinished), "`acknowledged` minus `done`.";
        "locked", Group(OfFeature::Locked),
            "Records that a share group's members have locked now.";
        "archived", Group(OfFeature::Archived),
            "Records that a share group has rejected, or given up on at the delivery limit.";
        "redelivered", Group(OfFeature::Redelivered),
            "A share group's deliveries after each record's first.";
    }
    "Transactions" {
        "visible", Partition(Quantity::Visible), "Records that a `read_committed` consumer can read.";
        "visible-of", PartitionKey(|(a, b)| Quantity::VisibleOf(a, b)), "The same, counting only this key.";
        "duplicates", None(|| Quantity::Duplicates),
            "Visible records with the same key and value as an earlier one in their partition.";
        "undecided", None(|| Quantity::Undecided),
            "The distance from the last stable offset to the high watermark, summed over all partitions.";
        "read-aborted", Consumer(Quantity::ReadAborted),
            "Records that it has read whose transaction was aborted, before or since.";
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_quantity_parses_and_prints_as_documented() {
        let samples = [
            ("BROKER", "2"),
            ("PRODUCER", "p1"),
            ("CONSUMER", "c3"),
            ("PARTITION", "a.b-4"),
            ("GROUP", "g1"),
            ("KEY", "ada"),
            ("EPOCH", "0"),
            ("OFFSET", "7"),
        ];
        for QuantityDoc { word, argument, .. } in QUANTITIES {
            let syntax = format!("{word} {argument}").trim_end().to_owned();
            let text = samples.iter().fold(syntax, |text, (placeholder, sample)| text.replace(placeholder, sample));
            let quantity = Quantity::parse(&text).expect(&text);
            assert_eq!(quantity.to_string(), text);
            assert!(!quantity.describe().is_empty(), "{text}");
        }
    }
}
