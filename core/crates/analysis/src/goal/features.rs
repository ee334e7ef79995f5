//! Numbers of the optional features, and of the metadata log.

use std::fmt;

use kafka_lab_sim::event::{ConsumerEvent, EventKind, LogEvent};
use kafka_lab_sim::features::TierEvent;

use super::{Sight, reference};
use crate::byte_flow::{ReadBytes, Waits, produced};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupIndex, Offset, ProducerIndex};
use crate::lag::ShareLag;
use crate::narration::Sentence;
use crate::queries::{BatchSize, read_source};
use crate::summary::TierCounts;
use crate::world::Role;

/// The table in `reference.rs` defines each of these.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfFeature {
    Done(GroupIndex),
    Locked(GroupIndex),
    Archived(GroupIndex),
    Redelivered(GroupIndex),
    ShareStart(GroupIndex),
    Deliveries(GroupIndex, Offset),
    LocalStart(BrokerId),
    LocalRecords(BrokerId),
    Copied(BrokerId),
    RemoteRecords,
    RemoteSegments,
    RemoteReads(ConsumerIndex),
    FetchMs(ConsumerIndex),
    ReadsFrom(ConsumerIndex),
    CrossZoneReads,
    CrossZoneReplication,
    CrossZoneWrites,
    StoredBytes(ProducerIndex),
    UncompressedBytes(ProducerIndex),
    CompressedPercent(ProducerIndex),
    Halved,
    BatchWaitMs(ProducerIndex),
    MemoryBytes(ConsumerIndex),
    DiskBytes(ConsumerIndex),
    DiskReaders,
    MetadataRecords,
    MetadataLost,
    BelievedLeaders,
    Totals(ConsumerIndex),
    Counted(ConsumerIndex),
    OldestTotal(ConsumerIndex),
    DroppedLate,
}

impl OfFeature {
    pub(crate) fn read(self, sight: &Sight) -> Option<i64> {
        let (world, view) = (&sight.world, sight.partition());
        let name = |group: GroupIndex| world.names().resolve(group);
        let outcomes = |group| sight.summarizer().share_outcomes(&name(group), None);
        let progress = |group| world.share_progress(&name(group), view.id);
        let cross_zone = world.features().map(|it| it.cross_zone);
        let totals = |id| {
            let stores = world.consumers.get(&id)?.handler()?.stores.values();
            Some(stores.flat_map(|store| store.entries.values()).map(|entry| entry.total()))
        };
        Some(match self {
            OfFeature::Totals(id) => totals(id)?.count() as i64,
            OfFeature::Counted(id) => totals(id)?.sum(),
            OfFeature::OldestTotal(id) => totals(id)?.next()?,
            OfFeature::DroppedLate => sight.summarizer().late_records() as i64,
            OfFeature::Done(group) => (outcomes(group).accepted + sight.summarizer().processed_by(group, None)) as i64,
            OfFeature::Locked(group) => ShareLag::of_group(world, &name(group)).iter().map(|row| row.locked).sum(),
            OfFeature::Archived(group) => (outcomes(group).rejected + outcomes(group).at_limit) as i64,
            OfFeature::Redelivered(group) => outcomes(group).redelivered as i64,
            OfFeature::ShareStart(group) => progress(group)?.window.start_offset().0,
            OfFeature::Deliveries(group, at) => progress(group)?.record(at).map_or(0, |it| it.delivery_count.into()),
            OfFeature::LocalStart(id) => view.broker(id)?.log.local_start().0,
            OfFeature::LocalRecords(id) => {
                let log = &view.broker(id)?.replica.log;
                crate::queries::records_from(log, log.local_start()).count() as i64
            }
            OfFeature::Copied(id) => copied(sight, id) as i64,
            OfFeature::RemoteRecords => {
                let mut counts = TierCounts::default();
                counts.add(view);
                (counts.only_remote + counts.both) as i64
            }
            OfFeature::RemoteSegments => world.remote_log(view.id).map_or(0, |it| it.segments.len() as i64),
            OfFeature::RemoteReads(id) => {
                sight.happened().iter().filter_map(|it| remote_read(&it.kind, id)).map(|(records, _)| records).sum()
            }
            OfFeature::FetchMs(id) => last_remote_wait_ms(sight, id),
            OfFeature::ReadsFrom(id) => read_source(view, id)?.0.into(),
            OfFeature::CrossZoneReads => cross_zone?.consume as i64,
            OfFeature::CrossZoneReplication => cross_zone?.replication as i64,
            OfFeature::CrossZoneWrites => cross_zone?.produce as i64,
            OfFeature::StoredBytes(id) => stored(sight, id).bytes as i64,
            OfFeature::UncompressedBytes(id) => stored(sight, id).uncompressed_bytes as i64,
            OfFeature::CompressedPercent(id) => stored(sight, id).percent()? as i64,
            OfFeature::Halved => {
                world.producers.keys().filter(|id| stored(sight, **id).percent().is_some_and(|it| it <= 50)).count()
                    as i64
            }
            OfFeature::BatchWaitMs(id) => batch_wait_ms(sight, id),
            OfFeature::MemoryBytes(id) => read_for(sight, id).memory as i64,
            OfFeature::DiskBytes(id) => read_for(sight, id).disk as i64,
            OfFeature::MetadataRecords => world.controllers.values().map(|it| it.committed.0).max()?,
            OfFeature::MetadataLost => {
                let active = world.active_controller()?;
                let fullest = world.controllers.values().max_by_key(|it| it.committed)?;
                let committed = fullest.log.range(..fullest.committed);
                committed.filter(|(offset, written)| active.log.get(offset) != Some(written)).count() as i64
            }
            OfFeature::BelievedLeaders => {
                view.brokers().filter(|it| matches!(it.replica.role, Role::Leader(_))).count() as i64
            }
            OfFeature::DiskReaders => world.consumers.keys().filter(|id| read_for(sight, **id).disk > 0).count() as i64,
        })
    }

    /// What it counts.
    pub(crate) fn words(self) -> Sentence {
        Sentence::new().say(match self {
            OfFeature::Done(group) => format!("records that group {group} has finished"),
            OfFeature::Locked(group) => format!("records that group {group} has locked"),
            OfFeature::Archived(group) => format!("records that group {group} has given up on"),
            OfFeature::Redelivered(group) => format!("redeliveries to group {group}"),
            OfFeature::ShareStart(group) => format!("group {group}'s start offset"),
            OfFeature::Deliveries(_, offset) => format!("delivery count of offset {offset}"),
            OfFeature::LocalStart(id) => format!("first offset on broker {id}'s disk"),
            OfFeature::LocalRecords(id) => format!("records on broker {id}'s disk"),
            OfFeature::Copied(id) => format!("records that broker {id} has copied"),
            OfFeature::RemoteRecords => "records in the remote store".into(),
            OfFeature::RemoteSegments => "segments in the remote store".into(),
            OfFeature::RemoteReads(id) => format!("records that {id} got from the remote store"),
            OfFeature::FetchMs(id) => format!("{id}'s wait for the remote store, in ms"),
            OfFeature::ReadsFrom(id) => format!("broker that {id} reads from"),
            OfFeature::CrossZoneReads => "bytes read across zones".into(),
            OfFeature::CrossZoneReplication => "bytes replicated across zones".into(),
            OfFeature::CrossZoneWrites => "bytes written across zones".into(),
            OfFeature::StoredBytes(id) => format!("bytes of {id}'s batches"),
            OfFeature::UncompressedBytes(id) => format!("bytes of {id}'s batches, without compression"),
            OfFeature::CompressedPercent(id) => format!("size of {id}'s batches, in % of their uncompressed size"),
            OfFeature::Halved => "producers whose bytes are at least halved".into(),
            OfFeature::BatchWaitMs(id) => format!("average wait of a record in {id}, in ms"),
            OfFeature::MemoryBytes(id) => format!("bytes sent to {id} from memory"),
            OfFeature::DiskBytes(id) => format!("bytes sent to {id} from disk"),
            OfFeature::MetadataRecords => "committed records in the metadata log".into(),
            OfFeature::MetadataLost => "committed metadata records that are lost".into(),
            OfFeature::BelievedLeaders => "brokers that think they lead".into(),
            OfFeature::Totals(id) => format!("rows in {id}'s table"),
            OfFeature::Counted(id) => format!("sum of {id}'s totals"),
            OfFeature::OldestTotal(id) => format!("total of {id}'s oldest open window"),
            OfFeature::DroppedLate => "records dropped as late".into(),
            OfFeature::DiskReaders => "consumers that have needed a disk".into(),
        })
    }
}

fn stored(sight: &Sight, producer: ProducerIndex) -> BatchSize {
    let partitions = sight.world.partitions_of_users().into_iter();
    BatchSize::sum(partitions.flat_map(|id| BatchSize::all(sight.world.partition(id), producer)))
}

fn batch_wait_ms(sight: &Sight, producer: ProducerIndex) -> i64 {
    let mut waits = Waits::default();
    for event in sight.happened() {
        produced(&event.kind).filter(|(_, id, _)| *id == producer).for_each(|(.., batch)| waits.add(batch, event.tick));
    }
    waits.mean_ms()
}

fn read_for(sight: &Sight, consumer: ConsumerIndex) -> ReadBytes {
    let reads = sight.happened().iter().filter_map(|event| ReadBytes::of(&event.kind));
    reads.filter(|(client, _)| *client == consumer.into()).fold(ReadBytes::default(), |sum, (_, it)| sum.plus(it))
}

fn copied(sight: &Sight, follower: BrokerId) -> usize {
    let partition = sight.partition().id;
    let here = sight.happened().iter().filter(|event| event.partition.is_none_or(|id| id == partition));
    let records = here.map(|event| match &event.kind {
        EventKind::Log(LogEvent::BatchCopied { broker, batch }) if *broker == follower => batch.names.len(),
        _ => 0,
    });
    records.sum()
}

/// How many records were read for this consumer, and how long that took.
fn remote_read(event: &EventKind, id: ConsumerIndex) -> Option<(i64, i64)> {
    let EventKind::Tier(TierEvent::RemoteRead { client, from, to, took_ms, .. }) = event else {
        return None;
    };
    (*client == Endpoint::Consumer(id)).then_some((to.0 - from.0, *took_ms))
}

fn last_remote_wait_ms(sight: &Sight, id: ConsumerIndex) -> i64 {
    let (mut pending_ms, mut last_ms) = (0, 0);
    for event in sight.happened() {
        match &event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::RecordsFetched { batches, .. })
                if *consumer == id && !batches.is_empty() =>
            {
                last_ms = std::mem::take(&mut pending_ms);
            }
            other => pending_ms = remote_read(other, id).map_or(pending_ms, |(_, ms)| ms),
        }
    }
    last_ms
}

impl fmt::Display for OfFeature {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (word, argument): (_, &dyn fmt::Display) = match self {
            OfFeature::Done(group) => ("done", group),
            OfFeature::Locked(group) => ("locked", group),
            OfFeature::Archived(group) => ("archived", group),
            OfFeature::Redelivered(group) => ("redelivered", group),
            OfFeature::ShareStart(group) => ("share-start", group),
            OfFeature::Deliveries(group, offset) => return write!(f, "deliveries {group}.{offset}"),
            OfFeature::LocalStart(id) => ("local-start", id),
            OfFeature::LocalRecords(id) => ("local-records", id),
            OfFeature::Copied(id) => ("copied", id),
            OfFeature::RemoteReads(id) => ("remote-reads", id),
            OfFeature::FetchMs(id) => ("fetch-ms", id),
            OfFeature::ReadsFrom(id) => ("reads-from", id),
            OfFeature::StoredBytes(id) => ("stored-bytes", id),
            OfFeature::UncompressedBytes(id) => ("uncompressed-bytes", id),
            OfFeature::CompressedPercent(id) => ("compressed-percent", id),
            OfFeature::BatchWaitMs(id) => ("batch-wait-ms", id),
            OfFeature::MemoryBytes(id) => ("memory-bytes", id),
            OfFeature::DiskBytes(id) => ("disk-bytes", id),
            OfFeature::Totals(id) => ("totals", id),
            OfFeature::Counted(id) => ("counted", id),
            OfFeature::OldestTotal(id) => ("oldest-total", id),
            alone => return f.write_str(reference::name_of(&(*alone).into())),
        };
        write!(f, "{word} {argument}")
    }
}
