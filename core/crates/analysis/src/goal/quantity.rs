//! Something in a run that has a number.

use super::{OfClient, OfFeature, OfGroup, OfReplicas, OfService, Sight};
use super::{cluster, partitions, reference, tables, transactions, words, work};
use crate::command::Acks;
use crate::event::Subject;
use crate::ids::{BrokerId, BrokerSet, ConsumerIndex, LeaderEpoch, Names, Offset, PartitionId, ProducerIndex};
use crate::narration::{Noun, Sentence};
use crate::world::{Consumer, Replica, World};
use std::fmt;

/// Written as a word and whose it is: `log-end 1`, `position c1`, `row c1.ada`, `parted c1.c2`, `epoch-end 1.0`;
/// `acknowledged` and what else there is one of stand alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Quantity {
    LogStart(BrokerId),
    HighWatermark(BrokerId),
    LogEnd(BrokerId),
    /// How many records a log holds, from its start on.
    Records(BrokerId),
    Position(ConsumerIndex),
    /// The sum of its committed offsets in all partitions.
    Committed(ConsumerIndex),
    /// How many records polls have returned to it so far; a record that is read again counts again.
    Read(ConsumerIndex),
    /// The offset of the first record that its last poll has returned.
    Got(ConsumerIndex),
    /// How many records its program has worked through more than once.
    Repeated(ConsumerIndex),
    /// How many records its program was given and has not worked through yet.
    InHand(ConsumerIndex),
    /// How many records behind its position its program has never worked through.
    Skipped(ConsumerIndex),
    /// The row of a key in its table.
    Row(ConsumerIndex, String),
    /// How many rows its table has.
    Rows(ConsumerIndex),
    /// How many rows are not what its program, without its bug, makes of every acknowledged record.
    WrongRows(ConsumerIndex),
    /// How many rows are not what its program makes of the records up to its position, each read once.
    Miscounted(ConsumerIndex),
    /// How many rows differ between two tables.
    DifferingRows(ConsumerIndex, ConsumerIndex),
    /// The first offset whose tables differ.
    Parted(ConsumerIndex, ConsumerIndex),
    /// How many records producers have been told are stored.
    Acknowledged,
    /// Of those, how many the leader does not hold where they were acknowledged, whatever acks was. None while any
    /// partition has no leader that all agree on.
    Lost,
    /// The same of the records that were acknowledged under acks=all alone.
    LostUnderAll,
    /// How many records producers have given up on, or were refused.
    Failed,
    /// What has come of the last record of a producer: it waits, is stored, or has failed, by [`Fate`].
    Fate(ProducerIndex),
    /// The fewest replicas that held a record under acks=all when its producer was told. None before the first.
    FewestCopies,
    /// How many records lie on every replica and can't be read yet.
    HeldUnread,
    /// How many requests of a producer wait for their answer.
    Waiting(ProducerIndex),
    /// Who is in sync, as the leader has it: a set, a bit for each broker. A question may ask for it.
    InSync,
    /// 1 if this broker is in sync, or 0.
    IsInSync(BrokerId),
    /// How many are in sync.
    Isr,
    /// Who leads, by number.
    Leader,
    LeaderEpoch,
    PartitionEpoch,
    /// What a consumer can read to: the leader's high watermark.
    Readable,
    /// How long the leader's mark has stood still below the end of its log, the longest time, in milliseconds.
    MarkStood,
    /// Which controller is active, by number; 0 if none is.
    Controller,
    /// 1 if enough controllers run to elect one of them, or 0.
    Quorum,
    /// How many broker processes have ended so far.
    Crashes,
    /// Of those, how many were not stopped cleanly.
    Killed,
    /// How many brokers do not work now: they are down, or stand still.
    Down,
    /// 1 if a write under acks=all would be taken now, or 0: nobody leads, or too few are in sync.
    TakesWrites,
    /// How many settings are not as the cluster was started with: the topic's, and how many replicas there are.
    KnobsTurned,
    /// How many rules of this run are not Kafka's.
    WrongRules,
    /// What a broker would answer to where this epoch ended.
    EpochEnd(BrokerId, LeaderEpoch),
    /// The last epoch that a broker's log knows of.
    LastEpoch(BrokerId),
    /// Below this offset two logs hold the same: where they part, or where the shorter one ends.
    AgreeTo(BrokerId, BrokerId),
    /// Which partition got a producer's last record, by number.
    Partition(ProducerIndex),
    /// Where a partition's log ends.
    End(PartitionId),
    /// The offset of a partition's newest record.
    Newest(PartitionId),
    /// How many records a consumer could read and has not.
    Lag(ConsumerIndex),
    /// Which one librdkafka would have chosen for the same key.
    ByLibrdkafka(ProducerIndex),
    /// How many records all partitions hold.
    Stored,
    /// In how many batches.
    Batches,
    /// How many requests with records a producer has sent.
    Requests(ProducerIndex),
    /// How many records are nowhere any more, and no program was told.
    Vanished,
    /// In how many partitions there are records with this key.
    Homes(String),
    /// How many partitions the topic has.
    Partitions,
    /// How many records were given to a producer with the partition that they are for.
    Directed,
    /// How many records of a partition a reader of committed records can get.
    Visible(PartitionId),
    /// How many of those have this key.
    VisibleOf(PartitionId, String),
    /// How many records a consumer has read that were aborted, before or since.
    ReadAborted(ConsumerIndex),
    /// How many of the records that a reader of committed ones can get say the same as an earlier one.
    Duplicates,
    /// How many offsets below the high watermark it can't get to yet, since a transaction is open.
    Undecided,
    OfGroup(OfGroup),
    /// A quantity about the replicas of `t1-0`, for another partition: `leader@orders-2`.
    In(PartitionId, Box<Quantity>),
    /// How many running producers have traffic.
    Senders,
    OfFeature(OfFeature),
    OfClient(OfClient),
    OfService(OfService),
    OfReplicas(OfReplicas),
}

impl From<OfFeature> for Quantity {
    fn from(feature: OfFeature) -> Self {
        Quantity::OfFeature(feature)
    }
}

impl Quantity {
    /// Reads it as content and goals write it.
    #[must_use]
    pub fn parse(text: &str) -> Option<Quantity> {
        Quantity::parse_with_names(text, &Names::default())
    }

    /// Like [`Quantity::parse`], for a run that has these names.
    #[must_use]
    pub fn parse_with_names(text: &str, names: &Names) -> Option<Quantity> {
        reference::parse(text, names)
    }

    /// The quantity without its `@PARTITION`.
    #[must_use]
    pub fn unscoped(&self) -> &Quantity {
        if let Quantity::In(_, quantity) = self { quantity } else { self }
    }

    fn read_in(&self, partition: PartitionId, sight: &Sight) -> Option<i64> {
        let value = self.read(&sight.scoped(partition)?);
        // "Nobody" is an answer too.
        value.or((*self == Quantity::Leader).then_some(0))
    }

    /// Its value at this moment; none if the moment has no such thing.
    #[must_use]
    #[expect(clippy::too_many_lines, reason = "a table with one row per quantity")]
    pub fn read(&self, sight: &Sight) -> Option<i64> {
        if sight.run().is_none() && !self.is_live() {
            return None;
        }
        let (world, view) = (&sight.world, sight.partition());
        let broker = |id: &BrokerId| view.broker(*id);
        let reader = |id: &ConsumerIndex| world.consumers.get(id);
        let table = |id| reader(id).filter(|reader| reader.settings.program.is_some()).map(|reader| &reader.table);
        match self {
            Quantity::LogStart(id) => broker(id).map(|broker| offset(broker.log.log_start)),
            Quantity::HighWatermark(id) => broker(id).map(|broker| offset(broker.high_watermark)),
            Quantity::LogEnd(id) => broker(id).map(|broker| offset(broker.log.log_end())),
            Quantity::Records(id) => broker(id).map(|broker| records(broker.replica)),
            Quantity::Position(id) => partitions::position(world, *id).map(offset),
            Quantity::Committed(id) => partitions::committed(world, *id),
            Quantity::Read(id) => reader(id).map(read),
            Quantity::Got(id) => work::got(sight, *id).map(offset),
            Quantity::Repeated(id) => Some(counted(work::repeated(sight, *id))),
            Quantity::InHand(id) => Some(counted(work::in_hand(sight, *id))),
            Quantity::Skipped(id) => Some(counted(work::skipped(sight, *id))),
            Quantity::Row(id, key) => table(id)?.get(key).copied(),
            Quantity::Rows(id) => Some(counted(table(id)?.len())),
            Quantity::WrongRows(id) => tables::wrong_rows(sight, *id),
            Quantity::Miscounted(id) => tables::miscounted(sight, *id),
            Quantity::DifferingRows(left, right) => Some(tables::differing_rows(table(left)?, table(right)?)),
            Quantity::Parted(left, right) => tables::parted(sight, *left, *right).map(offset),
            Quantity::Acknowledged => Some(counted(partitions::acknowledged(world))),
            Quantity::Lost => partitions::lost(sight, None).map(counted),
            Quantity::LostUnderAll => partitions::lost(sight, Some(Acks::All)).map(counted),
            Quantity::Failed => Some(counted(sight.summarizer().counts().failed)),
            Quantity::Fate(id) => cluster::fate(sight, *id).map(Fate::number),
            Quantity::FewestCopies => cluster::fewest_copies(sight).map(counted),
            Quantity::HeldUnread => partitions::sum(world, cluster::held_unread).map(counted),
            Quantity::Waiting(id) => world.producers.get(id).map(|_| counted(world.in_flight(*id).values().sum())),
            Quantity::InSync => cluster::in_sync(view).map(cluster::as_number),
            Quantity::IsInSync(id) => cluster::in_sync(view).map(|isr| i64::from(isr.contains(*id))),
            Quantity::Isr => cluster::in_sync(view).map(|isr| counted(isr.len())),
            Quantity::Leader => view.leader().map(|(leader, _)| i64::from(leader.id.0)),
            Quantity::LeaderEpoch => view.leader().map(|(_, leading)| i64::from(leading.epoch.0)),
            Quantity::PartitionEpoch => view.leader().map(|(_, leading)| i64::from(leading.partition_epoch)),
            Quantity::Readable => view.leader().map(|(leader, _)| offset(leader.high_watermark)),
            Quantity::MarkStood => Some(cluster::mark_stood_ms(sight)),
            Quantity::Quorum => Some(i64::from(cluster::has_quorum(&sight.world))),
            Quantity::Crashes => Some(counted(cluster::crashes(sight))),
            Quantity::Killed => Some(counted(cluster::killed(sight))),
            Quantity::Down => Some(counted(cluster::down(world))),
            Quantity::TakesWrites => Some(i64::from(partitions::all(world).all(cluster::takes_writes))),
            Quantity::KnobsTurned => cluster::knobs_turned(sight).map(counted),
            Quantity::WrongRules => Some(counted(cluster::wrong_rules(world.default_partition()))),
            Quantity::EpochEnd(id, epoch) => cluster::epoch_end(view, *id, *epoch).map(offset),
            Quantity::LastEpoch(id) => broker(id)?.epochs.entries().last().map(|entry| i64::from(entry.epoch.0)),
            Quantity::AgreeTo(left, right) => Some(offset(cluster::agree_to(broker(left)?, broker(right)?))),
            Quantity::Controller => Some(world.active_controller().map_or(0, |active| i64::from(active.id.0))),
            Quantity::Partition(id) => partitions::of_last_record(sight, *id).map(i64::from),
            Quantity::ByLibrdkafka(id) => partitions::by_librdkafka(sight, *id).map(i64::from),
            Quantity::Stored => Some(partitions::stored(world)),
            Quantity::Batches => Some(counted(partitions::batches(world))),
            Quantity::Requests(id) => Some(counted(cluster::requests(sight, *id))),
            Quantity::Senders => Some(counted(cluster::senders(world))),
            Quantity::Vanished => Some(counted(sight.summarizer().vanished())),
            Quantity::End(id) => partitions::end(world, sight.resolve(*id)?).map(offset),
            Quantity::Newest(id) => partitions::newest(world, sight.resolve(*id)?).map(offset),
            Quantity::Lag(id) => reader(id).map(|_| partitions::lag(world, *id)),
            Quantity::Homes(key) => Some(counted(partitions::homes(world, key))),
            Quantity::Partitions => Some(counted(world.partitions_of_users().len())),
            Quantity::Directed => Some(counted(partitions::directed(sight))),
            Quantity::Visible(id) => Some(counted(transactions::how_many_visible(world, sight.resolve(*id)?))),
            Quantity::VisibleOf(id, key) => Some(counted(transactions::count_of_key(world, sight.resolve(*id)?, key))),
            Quantity::ReadAborted(id) => Some(counted(transactions::read_aborted(sight, *id))),
            Quantity::Duplicates => Some(counted(transactions::duplicates(world))),
            Quantity::Undecided => partitions::sum(world, transactions::undecided),
            Quantity::OfGroup(of) => of.read(sight),
            Quantity::OfFeature(of) => of.read(sight),
            Quantity::OfClient(of) => of.read(sight),
            Quantity::OfService(of) => of.read(sight),
            Quantity::OfReplicas(of) => of.read(sight),
            Quantity::In(partition, quantity) => quantity.read_in(*partition, sight),
        }
    }

    /// What an event that touches it touches, in this world; none if it is counted over many.
    #[must_use]
    pub fn subject(&self, world: &World) -> Option<Subject> {
        match self {
            Quantity::LogStart(id) => Some(Subject::LogStart(*id)),
            Quantity::LogEnd(id) | Quantity::Records(id) => Some(Subject::Log(*id)),
            Quantity::HighWatermark(id) => Some(Subject::HighWatermark(*id)),
            Quantity::Position(id) | Quantity::Read(id) | Quantity::Got(id) | Quantity::Lag(id) => {
                Some(Subject::Position(*id))
            }
            Quantity::Repeated(id) | Quantity::InHand(id) | Quantity::Skipped(id) | Quantity::ReadAborted(id) => {
                Some(Subject::Position(*id))
            }
            Quantity::Committed(id) => Some(Subject::CommittedOffset(*id)),
            Quantity::Row(id, _) | Quantity::Rows(id) | Quantity::WrongRows(id) | Quantity::Miscounted(id) => {
                Some(Subject::Table(*id))
            }
            Quantity::Waiting(id)
            | Quantity::Fate(id)
            | Quantity::Partition(id)
            | Quantity::ByLibrdkafka(id)
            | Quantity::Requests(id) => Some(Subject::Producer(*id)),
            Quantity::InSync | Quantity::IsInSync(_) | Quantity::Isr => Some(Subject::Isr),
            Quantity::Leader | Quantity::LeaderEpoch | Quantity::PartitionEpoch => Some(Subject::Partition),
            Quantity::Readable => {
                world.default_partition().leader().map(|(leader, _)| Subject::HighWatermark(leader.id))
            }
            Quantity::EpochEnd(id, _) | Quantity::LastEpoch(id) | Quantity::AgreeTo(_, id) => Some(Subject::Log(*id)),
            Quantity::OfGroup(of) => of.subject(),
            _ => None,
        }
    }

    /// Of what names brokers, those that this value names.
    #[must_use]
    pub fn brokers(&self, value: i64) -> Option<BrokerSet> {
        match self.unscoped() {
            Quantity::InSync => Some(cluster::of_number(value)),
            Quantity::Leader | Quantity::OfFeature(OfFeature::ReadsFrom(_)) if value == 0 => Some(BrokerSet::EMPTY),
            Quantity::Leader | Quantity::OfFeature(OfFeature::ReadsFrom(_)) => {
                u8::try_from(value).ok().map(|id| BrokerSet::EMPTY.with(BrokerId(id)))
            }
            _ => None,
        }
    }

    /// What it counts.
    #[must_use]
    pub fn describe(&self) -> Sentence {
        words::quantity(self)
    }

    #[must_use]
    pub fn format_value(&self, value: i64) -> String {
        words::value(self, value)
    }

    /// Whose colour its number wears.
    #[must_use]
    pub fn noun(&self) -> Noun {
        match self.unscoped() {
            Quantity::HighWatermark(_) | Quantity::Readable => Noun::HighWatermark,
            Quantity::Leader => Noun::Leader,
            Quantity::Position(_) | Quantity::Committed(_) | Quantity::OfGroup(OfGroup::Reader(_)) => Noun::Consumer,
            Quantity::Fate(_) => Noun::Producer,
            _ => Noun::Data,
        }
    }
}

/// What has come of a record, for its producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    /// No answer yet: it is in the accumulator, on its way, waits at the leader, or will be sent again.
    Waits,
    /// The producer was told that it is stored.
    Acknowledged,
    /// The producer was refused, or gave up. Whether a log holds it, it can't know.
    Failed,
}

impl Fate {
    /// As a number, in this order.
    pub const ALL: [Fate; 3] = [Fate::Waits, Fate::Acknowledged, Fate::Failed];

    /// Its place in [`Fate::ALL`].
    #[must_use]
    pub fn number(self) -> i64 {
        self as i64
    }
}

fn offset(offset: Offset) -> i64 {
    offset.0
}

fn counted(count: usize) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

pub(super) fn records(replica: &Replica) -> i64 {
    let offsets = replica.log.batches().flat_map(|batch| batch.offsets_and_names()).map(|(offset, _)| offset);
    i64::try_from(offsets.filter(|offset| *offset >= replica.log.log_start).count()).unwrap_or(i64::MAX)
}

fn read(reader: &Consumer) -> i64 {
    i64::try_from(reader.read).unwrap_or(i64::MAX)
}

impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Quantity::LogStart(id) => write!(f, "log-start {id}"),
            Quantity::HighWatermark(id) => write!(f, "high-watermark {id}"),
            Quantity::LogEnd(id) => write!(f, "log-end {id}"),
            Quantity::Records(id) => write!(f, "records {id}"),
            Quantity::Position(id) => write!(f, "position {id}"),
            Quantity::Committed(id) => write!(f, "committed {id}"),
            Quantity::Read(id) => write!(f, "read {id}"),
            Quantity::Got(id) => write!(f, "got {id}"),
            Quantity::Repeated(id) => write!(f, "repeated {id}"),
            Quantity::InHand(id) => write!(f, "in-hand {id}"),
            Quantity::Skipped(id) => write!(f, "skipped {id}"),
            Quantity::Row(id, key) => write!(f, "row {id}.{key}"),
            Quantity::Rows(id) => write!(f, "rows {id}"),
            Quantity::WrongRows(id) => write!(f, "wrong-rows {id}"),
            Quantity::Miscounted(id) => write!(f, "miscounted {id}"),
            Quantity::DifferingRows(left, right) => write!(f, "differing-rows {left}.{right}"),
            Quantity::Parted(left, right) => write!(f, "parted {left}.{right}"),
            Quantity::Waiting(id) => write!(f, "waiting {id}"),
            Quantity::Fate(id) => write!(f, "fate {id}"),
            Quantity::IsInSync(id) => write!(f, "in-sync {id}"),
            Quantity::EpochEnd(id, epoch) => write!(f, "epoch-end {id}.{epoch}"),
            Quantity::LastEpoch(id) => write!(f, "last-epoch {id}"),
            Quantity::AgreeTo(left, right) => write!(f, "agree-to {left}.{right}"),
            Quantity::Partition(id) => write!(f, "partition {id}"),
            Quantity::ByLibrdkafka(id) => write!(f, "by-librdkafka {id}"),
            Quantity::Requests(id) => write!(f, "requests {id}"),
            Quantity::End(id) => write!(f, "end {id}"),
            Quantity::Newest(id) => write!(f, "newest {id}"),
            Quantity::Visible(id) => write!(f, "visible {id}"),
            Quantity::VisibleOf(id, key) => write!(f, "visible-of {id}.{key}"),
            Quantity::ReadAborted(id) => write!(f, "read-aborted {id}"),
            Quantity::Lag(id) => write!(f, "lag {id}"),
            Quantity::Homes(key) => write!(f, "homes {key}"),
            Quantity::OfGroup(of) => of.fmt(f),
            Quantity::OfFeature(of) => of.fmt(f),
            Quantity::OfClient(of) => of.fmt(f),
            Quantity::OfService(of) => of.fmt(f),
            Quantity::OfReplicas(of) => of.fmt(f),
            Quantity::In(partition, quantity) => write!(f, "{quantity}@{partition}"),
            alone => f.write_str(reference::name_of(alone)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_written_is_read_again() {
        let good = "log-start 1,high-watermark 2,log-end 1,records 1,position c1,committed c1,read c1,got c1,\
            in-hand c1,row c1.ada,rows c1,wrong-rows c2,miscounted c1,differing-rows c1.c2,parted c1.c2,waiting p1,\
            fate p1,\
            in-sync 2,epoch-end 1.0,last-epoch 3,agree-to 1.3,partition p1,by-librdkafka p1,requests p1,\
            end t1-2,newest t1-0,lag c1,homes ada,leader@orders-2,log-end 3@a.b-0,homes a@b-1";
        for text in good.split(',').map(str::trim) {
            assert_eq!(Quantity::parse(text).map(|quantity| quantity.to_string()).as_deref(), Some(text));
        }
        for text in
            ["", "high-watermark", "high-watermark x", "position 1", "lag 1", "row c1", "row 1.ada", "parted c1"]
                .into_iter()
                .chain([
                    "in-sync c1",
                    "epoch-end 1",
                    "agree-to 1.c2",
                    "agree-to 1.300",
                    "waiting c1",
                    "fate 1",
                    "lost 1",
                    "lost@orders-0",
                    "isr@a-0@b-0",
                ])
        {
            assert_eq!(Quantity::parse(text), None, "{text}");
        }
    }
}
