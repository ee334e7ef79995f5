//! Data that stays longer, goes sooner or takes more room than its owner would expect.

use std::collections::BTreeSet;

use kafka_lab_sim::application::Operator;

use super::finding::{Culprit, Findings, Reason, Stamp};
use super::{Account, Cause, Client, FindingKind, Summarizer};
use crate::bytes::Compression;
use crate::cleanup::{Hold, ReplicaCleanup};
use crate::command::OffsetReset;
use crate::ids::{BrokerId, Offset, PartitionId, ProducerIndex};
use crate::queries::BatchSize;
use crate::world::{Consumer, PartitionView, World};

/// After this long, it is surprising that a superseded or expired record is still there.
const CLEANUP_EXPECTED_MS: i64 = 600_000;
/// The same after `max.compaction.lag.ms`. It allows for the cleaner's backoff.
const CLEANER_SLACK_MS: i64 = 60_000;

impl Summarizer {
    pub(super) fn report_overdue_records(&self, view: PartitionView<'_>, findings: &mut Findings) -> Option<()> {
        if let Some(reason) = self.cluster.partitions.get(&view.id).and_then(|partition| partition.expired_early) {
            findings.warn(None, reason, Some(view.id));
        }
        let (replica, now) = (ReplicaCleanup::new(view, view.leader()?.0.id)?, view.world.tick);
        for (offset, reason) in self.stale_value(view, replica).into_iter().chain(self.expired_record(view, replica)) {
            let key = replica.records(offset).next()?.key.as_deref().map_or("null".into(), crate::format::readable);
            let finding = findings.entry(FindingKind::Warning, None, reason);
            finding.partitions.insert(view.id);
            if finding.event == reason.at.event && !matches!(reason.cause, Cause::ActiveSegmentNotCompacted { .. }) {
                finding.culprit =
                    Some(Culprit::Overdue { partition: view.id, offset, key, ms: now.0 - reason.at.tick.0 });
            }
        }
        Some(())
    }

    /// A deleted value outranks a replaced one.
    fn stale_value(&self, view: PartitionView<'_>, replica: ReplicaCleanup<'_>) -> Option<(Offset, Reason)> {
        let (log, settings) = (self.cluster.log(view.id), replica.settings);
        let expected_ms = CLEANUP_EXPECTED_MS.min(settings.max_compaction_lag_ms.saturating_add(CLEANER_SLACK_MS));
        let overdue = |offset| log.written_at(offset).filter(|at| at.tick.plus_ms(expected_ms) <= view.world.tick);
        overdue(Offset::ZERO).filter(|_| settings.cleanup.compacts() || log.has_tombstones)?;
        let mut stale = replica.superseded().take_while(|old| overdue(old.by).is_some()).peekable();
        let first = stale.peek().copied().filter(|_| settings.cleanup.compacts());
        let old = stale.take_while(|_| log.has_tombstones).find(|old| old.is_deleted).or(first)?;
        let cause = match replica.cleaner(old.by) {
            Hold::NextCleaning => return None,
            Hold::ActiveSegment { segment_ms, .. }
                if !old.is_deleted && old.offset >= replica.broker.log.segments.active.base =>
            {
                Cause::ActiveSegmentNotCompacted { segment_ms, segment_bytes: settings.segment_bytes }
            }
            hold => Cause::StaleValue { is_deleted: old.is_deleted, hold },
        };
        Some((old.offset, cause.at(overdue(old.by)?)))
    }

    fn expired_record(&self, view: PartitionView<'_>, replica: ReplicaCleanup<'_>) -> Option<(Offset, Reason)> {
        let retention_ms = Some(replica.settings.retention_ms).filter(|ms| *ms >= 0)?;
        let expected_ms = retention_ms.saturating_add(CLEANUP_EXPECTED_MS);
        let written = self
            .cluster
            .log(view.id)
            .written_at(Offset::ZERO)
            .filter(|at| view.world.tick.0 - at.tick.0 > expected_ms)?;
        let offset = replica.records(Offset::ZERO).next()?.offset;
        match replica.retention(offset)? {
            Hold::NextCheck { interval_ms } if interval_ms < Some(CLEANUP_EXPECTED_MS) => None,
            hold => Some((offset, Cause::OutlivesRetention(hold).at(written))),
        }
    }

    /// What a table lacks because it was deleted later counts as skipped instead.
    pub(super) fn report_expired_rows(
        &self,
        world: &World,
        consumer: &Consumer,
        findings: &mut Findings,
    ) -> Option<()> {
        let has_table = consumer.settings.program.is_some()
            || matches!(consumer.handler()?.settings.operator, Operator::Join(_) | Operator::Lookup(_));
        let reads_all = has_table && consumer.settings.auto_offset_reset == OffsetReset::Earliest;
        let started = self.consumers.applications.get(&consumer.id).filter(|_| reads_all)?.started;
        let mut expired: Vec<(PartitionId, Reason)> = Vec::new();
        let is_table = |id| {
            consumer
                .handler()
                .is_none_or(|handler| handler.stores.contains_key(&id) || !handler.settings.operator.has_changelog())
        };
        for (partition, _) in world.places(consumer.id).filter(|(id, _)| is_table(*id)) {
            let log = self.cluster.log(partition);
            let entries = log.entries.iter().take_while(|_| !log.expired_keys.is_empty());
            let kept =
                BTreeSet::from_iter(entries.filter_map(|(id, entry)| entry.key.filter(|_| log.cleanup(id).is_none())));
            let gone = log.expired_keys.iter().filter(|(key, deletion)| deletion.at < started && !kept.contains(key));
            expired.extend(gone.map(|(_, deletion)| (partition, **deletion)));
        }
        let &(partition, deletion) = expired.iter().min_by_key(|(_, deletion)| deletion.at)?;
        let compacts = self.cluster.topic(partition.topic).log.cleanup.compacts();
        let reason = Cause::TableRowsExpired { consumer: consumer.id, keys: expired.len(), compacts }.at(deletion.at);
        let finding = findings.entry(FindingKind::Warning, Some(Client::Group(consumer.group())), reason);
        finding.partitions.extend(expired.iter().map(|(partition, _)| partition));
        finding.trace(reason, [deletion.into()]);
        Some(())
    }

    /// Why cleanup didn't keep a disk from filling. `None` once it has been cleaned up or reconfigured.
    pub(super) fn disk_filler(&self, world: &World, broker: BrokerId, at: Stamp) -> Option<Cause> {
        let (_, capacity_bytes, _) =
            *self.cluster.disk_sizes.iter().rfind(|(id, _, since)| *id == broker && *since < at)?;
        world.disk_usage(broker).filter(|usage| usage.used_bytes >= capacity_bytes)?;
        let logs = Vec::from_iter(world.partition_views().filter_map(|view| {
            let replica = ReplicaCleanup::new(view, broker)?.at(at.tick);
            let bytes = replica.broker.log.segments.iter().map(|segment| segment.size_bytes).sum::<u64>();
            (bytes > 0).then_some((view.id.topic, bytes, replica))
        }));
        let bytes_of = |name| logs.iter().filter(|(topic, ..)| *topic == name).map(|(_, bytes, _)| bytes).sum::<u64>();
        let &(topic, _, replica) = logs.iter().max_by_key(|(topic, bytes, _)| (bytes_of(*topic), *bytes))?;
        if self.cluster.topic(topic).configured > Some(at) {
            return None;
        }
        let limit = |replica: &ReplicaCleanup<'_>| {
            u64::try_from(replica.settings.retention_bytes).ok().filter(|_| replica.settings.cleanup.deletes())
        };
        let partitions = logs.iter().filter(|(.., other)| limit(other) == limit(&replica)).count();
        let is_too_large = |bytes: &u64| bytes.saturating_mul(partitions as u64) >= capacity_bytes;
        if let Some(retention_bytes) =
            limit(&replica).filter(is_too_large).filter(|_| world.tier_config(topic).is_none())
        {
            return Some(Cause::RetentionExceedsDisk { partitions, retention_bytes, capacity_bytes });
        }
        let compaction = || replica.superseded().next().map_or(Hold::Latest, |old| replica.cleaner(old.by));
        let hold = replica.retention(replica.broker.log.local_start()).unwrap_or_else(compaction);
        Some(Cause::DiskFilledBy { topic, bytes: bytes_of(topic), hold })
    }

    /// The transaction that a replica has open at this offset.
    pub(super) fn cleaner_blocker(&self, view: PartitionView<'_>, offset: Offset) -> Option<Reason> {
        let mut replicas = view.world.brokers.keys().filter_map(|id| view.broker(*id));
        let replica = replicas.find(|it| it.last_stable_offset() == offset && offset < it.high_watermark)?;
        let record = replica.log.batches_from(offset).next()?.name_at(offset)?;
        let hanging = self
            .open_transaction(view)
            .filter(|(first, it)| *first == offset && matches!(it.cause, Cause::HangingTransaction { .. }));
        hanging.map(|(_, reason)| reason).or_else(|| {
            let settings = Some(self.producers.settings_of(record)).filter(|it| it.transactional_id.is_some())?;
            let timeout_ms = settings.transaction_timeout_ms.try_into().ok()?;
            let cause = Cause::TransactionBlocksCleaner { producer: record.producer, timeout_ms };
            Some(cause.at(self.cluster.log(view.id).written_at(offset)?))
        })
    }

    /// Covers the batches that are still in the logs.
    pub(super) fn report_compression(
        &self,
        world: &World,
        id: ProducerIndex,
        account: &mut Account,
        findings: &mut Findings,
    ) -> Option<()> {
        let codec = Some(world.compression_of(id)).filter(|codec| *codec != Compression::None)?;
        let partitions = world.partitions_of_users();
        let sizes =
            Vec::from_iter(partitions.iter().flat_map(|partition| BatchSize::all(world.partition(*partition), id)));
        let own = Vec::from_iter(partitions.iter().map(|partition| self.cluster.log(*partition)).flat_map(|log| {
            log.entries.iter().filter(|(entry, _)| entry.1.producer == id && log.cleanup(entry).is_none())
        }));
        let (is_unbatched, written) = (own.len() < 2 * sizes.len(), own.first()?.1.written);
        let BatchSize { bytes, uncompressed_bytes } = BatchSize::sum(sizes);
        account.compression.push((id, codec, [uncompressed_bytes, bytes]));
        let linger_ms = (is_unbatched && own.len() > 1).then_some(world.producers.get(&id)?.settings.linger_ms);
        let reason = Cause::CompressionGrows { bytes, uncompressed_bytes, linger_ms }.at(written);
        (bytes > uncompressed_bytes).then(|| findings.warn(Some(Client::Producer(id)), reason, None))
    }
}
