//! Small questions about a world, which the account, frames and pictures all ask.

use crate::rules::producer_state::Content;
use kafka_lab_sim::application::{Aggregate, Store};
use kafka_lab_sim::features::ShareConsumer;

use crate::bytes::Record;
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, Offset, PartitionId, ProducerIndex, Tick};
use crate::state::{Known, Replica};
use crate::world::{Consumer, PartitionView, Process, Producer, ReplicaLog, StoredBatch, World};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Health {
    Up,
    Frozen,
    Crashed,
    Stopped,
}

impl Health {
    pub fn of(world: &World, endpoint: Endpoint) -> Health {
        let has_ended = |id| world.producers.get(&id).is_some_and(|producer| producer.ended);
        let is_closed = |id| world.producers.get(&id).is_some_and(Producer::is_closed);
        match world.process(endpoint) {
            _ if matches!(endpoint, Endpoint::Producer(id) if is_closed(id)) => Health::Stopped,
            _ if matches!(endpoint, Endpoint::Producer(id) if has_ended(id)) => Health::Crashed,
            Process::Up => Health::Up,
            Process::Frozen => Health::Frozen,
            Process::Down { clean: true } => Health::Stopped,
            Process::Down { clean: false } => Health::Crashed,
        }
    }
}

/// Whether its process has ended, and its memory with it.
pub fn is_down(world: &World, endpoint: impl Into<Endpoint>) -> bool {
    matches!(Health::of(world, endpoint.into()), Health::Crashed | Health::Stopped)
}

/// A consumer's position, if it has one in memory. The world keeps a dead one's, to say how far a restart goes back.
pub fn live_position(view: PartitionView<'_>, id: ConsumerIndex) -> Option<Offset> {
    view.place(id).filter(|place| place.assigned && !is_down(view.world, id)).map(|place| place.position)
}

pub fn slow_disks(view: PartitionView<'_>) -> Vec<BrokerId> {
    view.brokers().filter(|broker| broker.disk.slow_ms > 0).map(|broker| broker.id).collect()
}

/// The leader, or else the replica with the most committed records.
#[must_use]
pub fn readable_replica(view: PartitionView<'_>) -> Option<(BrokerId, &Replica)> {
    let furthest = || view.state.replicas.iter().map(|(id, it)| (*id, it)).max_by_key(|(_, it)| it.high_watermark);
    view.leader().map(|(leader, _)| (leader.id, leader.replica)).or_else(furthest)
}

/// The active controller's metadata for a partition, or else the newest that anyone has.
#[must_use]
pub fn metadata(view: PartitionView<'_>) -> Option<&Known> {
    match view.world.active_controller() {
        Some(controller) => view.state.known.get(&controller.id.into()),
        None => view.state.known.values().max_by_key(|known| known.partition.partition_epoch),
    }
}

pub fn records_from(log: &ReplicaLog, from: Offset) -> impl Iterator<Item = (&StoredBatch, &Record)> {
    let from = from.max(log.log_start);
    log.batches_from(from).flat_map(move |stored| {
        let records = &stored.batch.records;
        let first = records.partition_point(|record| record.offset < from);
        records[first..].iter().map(|record| (&**stored, record))
    })
}

pub fn share_assignment<'a>(world: &'a World, share: &ShareConsumer) -> &'a [PartitionId] {
    let group = world.features().and_then(|it| it.share_groups.get(&share.group));
    group.and_then(|it| it.members.iter().find(|member| member.id == share.member)).map_or(&[], |it| &it.assignment)
}

/// The broker that a consumer gets this partition's records from.
pub fn read_source(view: PartitionView<'_>, id: ConsumerIndex) -> Option<BrokerId> {
    match view.world.share_consumer(id) {
        Some(share) => share_assignment(view.world, share).contains(&view.id).then_some(view.leader()?.0.id),
        None => view.place(id).filter(|place| place.assigned).and_then(|it| it.fetch_target().or(it.leader.leader)),
    }
}

/// The readable records after a position. Markers and the gaps that compaction leaves don't count.
pub fn records_to_read(view: PartitionView<'_>, position: Offset) -> usize {
    let Some((_, replica)) = readable_replica(view) else { return 0 };
    // A broker that is down has forgotten its high watermark.
    let end = if view.leader().is_some() { replica.high_watermark } else { replica.log.log_end() };
    let readable = records_from(&replica.log, position).take_while(|(_, record)| record.offset < end);
    readable.filter(|(stored, _)| !stored.batch.attributes.is_control()).count()
}

/// What a consumer has left to read in all of its partitions.
pub fn left_to_read(world: &World, consumer: ConsumerIndex) -> usize {
    let assigned = world.places(consumer).filter(|(_, place)| place.assigned);
    assigned.map(|(id, place)| records_to_read(world.partition(id), place.position)).sum()
}

/// A producer's batches in a partition, each with the log that it is in.
pub fn batches_of(
    view: PartitionView<'_>,
    producer: ProducerIndex,
) -> impl Iterator<Item = (&ReplicaLog, &StoredBatch)> {
    let log = readable_replica(view).map(|(_, replica)| &replica.log);
    let all = log.into_iter().flat_map(|log| log.batches().map(move |batch| (log, &**batch)));
    all.filter(move |(_, batch)| batch.names.first().is_some_and(|it| it.producer == producer))
}

pub fn has_traffic(world: &World) -> bool {
    world.producers.values().any(|producer| !producer.ended && producer.traffic().is_some())
}

pub fn is_abort_marker(batch: &StoredBatch) -> bool {
    batch.logged().is_some_and(|logged| matches!(logged.content, Content::Marker { aborts: true, .. }))
}

/// A share group's simulated consumers, including those that have closed.
pub fn share_members<'a>(world: &'a World, group: &str) -> impl Iterator<Item = (&'a Consumer, &'a ShareConsumer)> {
    let all = world.consumers.values().filter_map(|consumer| Some((consumer, world.share_consumer(consumer.id)?)));
    all.filter(move |(_, share)| *share.group == *group)
}

pub fn has_zoned_clients(world: &World) -> bool {
    world.features().is_some_and(|it| it.clients.keys().any(|client| world.zone_of(*client).is_some()))
}

pub fn has_page_cache(world: &World) -> bool {
    world.features().is_some() && world.brokers.keys().any(|id| world.page_cache(*id).is_some())
}

/// The size of a producer's batch in a leader's log, and what it would be without compression.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BatchSize {
    pub bytes: u64,
    pub uncompressed_bytes: u64,
}

impl BatchSize {
    pub fn all(view: PartitionView<'_>, producer: ProducerIndex) -> impl Iterator<Item = BatchSize> {
        batches_of(view, producer)
            .map(|(log, it)| BatchSize { bytes: log.size_bytes(it), uncompressed_bytes: it.batch.encoded_len() as u64 })
    }

    pub fn sum(sizes: impl IntoIterator<Item = BatchSize>) -> BatchSize {
        sizes.into_iter().fold(BatchSize::default(), |sum, it| BatchSize {
            bytes: sum.bytes + it.bytes,
            uncompressed_bytes: sum.uncompressed_bytes + it.uncompressed_bytes,
        })
    }

    /// Of the uncompressed size, rounded.
    pub fn percent(self) -> Option<u64> {
        (self.bytes * 100 + self.uncompressed_bytes / 2).checked_div(self.uncompressed_bytes)
    }
}

/// Such as `2:15`.
#[must_use]
pub fn minutes(time: Tick) -> String {
    format!("{}:{:02}", time.0 / 60_000, time.0 / 1_000 % 60)
}

/// The consumer that counts this partition, or else one that could.
pub fn counter_of(view: PartitionView<'_>) -> Option<(&Consumer, Aggregate)> {
    let counters = view.world.consumers.values().filter_map(|consumer| {
        let aggregate = *consumer.handler()?.settings.operator.aggregate()?;
        (aggregate.repartition.unwrap_or(consumer.topic()) == view.id.topic).then_some((consumer, aggregate))
    });
    counters.min_by_key(|(consumer, _)| store_of(consumer, view.id).is_none())
}

/// Whether it only writes for a count, whose pictures don't have a box for it.
pub fn writes_changelog(world: &World, producer: ProducerIndex) -> bool {
    let handler = world.handler_with(producer).and_then(|id| world.consumers.get(&id)?.handler());
    handler.is_some_and(|handler| handler.settings.operator.has_changelog())
}

pub fn store_of(consumer: &Consumer, partition: PartitionId) -> Option<&Store> {
    consumer.handler()?.stores.get(&partition)
}

/// Whether the newest broker that acts as the leader has had a successor, even one that has failed since.
pub fn is_leader_deposed(view: PartitionView<'_>) -> bool {
    let latest = view.brokers().map(|it| &it.known.partition).max_by_key(|it| it.partition_epoch);
    view.leader().zip(latest).is_some_and(|((leader, leading), latest)| match latest.leader {
        Some(appointed) => appointed != leader.id,
        // Taking it out of office only accounts for one epoch.
        None => latest.leader_epoch.0 > leading.epoch.0 + 1,
    })
}

#[must_use]
pub fn is_removed(consumer: &Consumer) -> bool {
    consumer.process() == Process::Down { clean: true }
}

/// Whether it has closed, and its group doesn't keep its place.
pub fn has_left(consumer: &Consumer) -> bool {
    let is_static = consumer.settings.member.is_some_and(|it| it.is_static || it.instance_id.is_some());
    is_removed(consumer) && !is_static
}
