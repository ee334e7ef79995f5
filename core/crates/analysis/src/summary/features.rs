//! The part of the fold that follows share groups, the remote store and page caches, and their lines in the account.

use kafka_lab_sim::event::{ControllerEvent, EventKind, LogEvent};
use kafka_lab_sim::features::{BatchRead, CacheEvent, ClientOptions, GroupName, Note, ShareEvent, TierEvent};
use rpds::RedBlackTreeMapSync;

use super::account::{Account, ShareCounts, TierCounts};
use super::finding::{Findings, Reason, Stamp};
use super::log::OFFSET_MAX;
use super::shares::Tally;
use super::{Cause, Client, Summarizer, partition_of};
use crate::event::{ConsumerEvent, Event};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, Offset, PartitionId};
use crate::world::{PartitionView, World};

#[derive(Clone, Debug, Default)]
pub(super) struct Features {
    /// The last outage of the remote store, and when it ended.
    pub store_outage: Option<(Reason, crate::ids::Tick)>,
    tallies: Vec<Tally>,
    members: Vec<(ConsumerIndex, GroupName)>,
    pub clients: RedBlackTreeMapSync<Endpoint, ClientOptions>,
    pub duplicated: usize,
    /// Why the remote store can't be read.
    store_fault: Option<Reason>,
    cache_readers: RedBlackTreeMapSync<(ConsumerIndex, PartitionId), CacheReader>,
}

/// How a consumer has fared with a partition's page cache.
#[derive(Clone, Copy, Debug)]
enum CacheReader {
    /// It has only had hits. The last ended at this offset.
    Cached(Offset),
    /// It started outside the cache, or jumped there.
    Replaying,
    /// The batch after its last hit was gone.
    FellOut(Reason),
}

impl Features {
    pub(super) fn group_of(&self, consumer: ConsumerIndex) -> Option<&GroupName> {
        self.members.iter().find(|(member, _)| *member == consumer).map(|(_, group)| group)
    }

    pub(super) fn has_share_group(&self, partition: PartitionId) -> bool {
        self.tallies.iter().any(|tally| tally.partition == partition)
    }

    pub(super) fn skipped(&self) -> usize {
        self.tallies.iter().map(|tally| tally.abandoned + tally.counts.deleted).sum()
    }

    fn tally(&mut self, group: &GroupName, partition: PartitionId, at: Stamp) -> &mut Tally {
        let index = self.tallies.iter().position(|it| it.group == *group && it.partition == partition);
        let index = index.unwrap_or_else(|| {
            self.tallies.push(Tally::new(group.clone(), partition, at));
            self.tallies.len() - 1
        });
        &mut self.tallies[index]
    }

    fn note_reads(&mut self, reader: (ConsumerIndex, PartitionId), broker: BrokerId, reads: &[BatchRead], at: Stamp) {
        for read in reads {
            let state = match self.cache_readers.get(&reader) {
                Some(CacheReader::Replaying | CacheReader::FellOut(_)) => return,
                _ if read.is_hit => CacheReader::Cached(read.last.plus(1)),
                Some(CacheReader::Cached(next)) if *next == read.base => {
                    CacheReader::FellOut(Cause::EvictedBeforeRead { broker }.at(at))
                }
                _ => CacheReader::Replaying,
            };
            self.cache_readers.insert_mut(reader, state);
        }
    }

    /// Whatever these read from now on is new to them.
    fn start_over(&mut self, is_affected: &dyn Fn(&Tally) -> bool) {
        self.tallies.iter_mut().filter(|it| is_affected(it)).for_each(|it| it.settle(OFFSET_MAX));
    }
}

impl Summarizer {
    pub(super) fn fold_features(&mut self, event: &Event) {
        let (partition, at, features) = (partition_of(event), Stamp::from(event), &mut self.features);
        match &event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::PositionSought { from, to, .. }) if to < from => {
                if let Some(reader @ CacheReader::Cached(_)) = features.cache_readers.get_mut(&(*consumer, partition)) {
                    *reader = CacheReader::Replaying;
                }
            }
            EventKind::Share(group, event) => self.fold_share(group, event, partition, at),
            EventKind::Tier(event) => self.fold_tier(event, at),
            EventKind::Cache(broker, CacheEvent::Read { client: Endpoint::Consumer(id), batches }) => {
                features.note_reads((*id, partition), *broker, batches, at);
            }
            EventKind::Noted(Note::ClientConfigured(id, options)) => features.clients.insert_mut(*id, options.clone()),
            EventKind::Consumer(id, ConsumerEvent::Handler(detail))
                if let Some((_, group)) = features.members.iter().find(|(member, _)| member == id) =>
            {
                let tally = features.tallies.iter_mut().find(|it| it.group == *group && it.partition == partition);
                features.duplicated += usize::from(tally.is_some_and(|it| it.handle(*id, detail, at)));
            }
            EventKind::Consumer(id, ConsumerEvent::Created(_) | ConsumerEvent::ConsumerAdded { .. }) => {
                features.members.retain(|(member, _)| member != id);
            }
            EventKind::Log(LogEvent::SegmentsDeleted { .. } | LogEvent::LogStartMoved { .. }) => {
                features.tallies.iter_mut().filter(|it| it.partition == partition).for_each(|it| it.trimmed = at);
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => {
                features.start_over(&|it| it.partition.topic == *topic);
            }
            _ => {}
        }
    }

    fn fold_share(&mut self, group: &GroupName, event: &ShareEvent, partition: PartitionId, at: Stamp) {
        let (features, log) = (&mut self.features, self.cluster.log(partition));
        match event {
            ShareEvent::ConsumerStarted { consumer, .. } => {
                features.members.retain(|(member, _)| member != consumer);
                features.members.push((*consumer, group.clone()));
                self.cluster.not_running.remove(&(*consumer).into());
            }
            ShareEvent::Polled { records, .. } => self.consumers.read += records.len(),
            _ if let Some(start_offset) = event.start_offset() => {
                let tally = features.tally(group, partition, at);
                tally.push(event, log, at);
                tally.settle(log.entries.first().map_or(log.end, |(id, _)| id.0).min(start_offset));
            }
            ShareEvent::OffsetAltered { .. } => features.tally(group, partition, at).settle(OFFSET_MAX),
            ShareEvent::Deleted => features.start_over(&|it| it.group == *group),
            _ => {}
        }
    }

    fn fold_tier(&mut self, event: &TierEvent, at: Stamp) {
        let fault = &mut self.features.store_fault;
        match *event {
            TierEvent::StoreChanged(store) => {
                let ended = std::mem::replace(fault, (!store.is_up).then(|| Cause::RemoteStoreDown.at(at)));
                self.features.store_outage = ended
                    .filter(|reason| reason.cause == Cause::RemoteStoreDown)
                    .map(|reason| (Cause::Fault(super::Fault::RemoteStoreDown).at(reason.at), at.tick));
            }
            TierEvent::RemoteReadFailed { is_store_down: false, .. } => *fault = Some(Cause::RemoteStoreSlow.at(at)),
            _ => {}
        }
    }

    /// What keeps an offset from being read, if only the remote store has it.
    pub(super) fn remote_blocker(&self, partition: PartitionView<'_>, offset: Offset) -> Option<Reason> {
        let (leader, _) = partition.leader()?;
        self.features.store_fault.filter(|_| (leader.log.log_start..leader.log.local_start()).contains(&offset))
    }

    /// How a share group's deliveries have ended, in one partition or all. It counts nothing as locked or waiting.
    pub fn share_outcomes(&self, group: &str, partition: Option<PartitionId>) -> ShareCounts {
        let is_meant = |it: &&Tally| *it.group == *group && partition.is_none_or(|id| id == it.partition);
        self.features.tallies.iter().filter(is_meant).fold(ShareCounts::default(), |sum, it| sum.plus(it.counts))
    }

    pub(super) fn report_features(&self, world: &World, account: &mut Account, findings: &mut Findings) {
        let Some(state) = world.features() else { return };
        for tally in &self.features.tallies {
            let counts = self.balance_share(world, tally, findings);
            match account.shares.iter_mut().find(|(group, _)| *group == tally.group) {
                Some((_, sum)) => *sum = sum.plus(counts),
                None => account.shares.push((tally.group.clone(), counts)),
            }
        }
        for (group, _) in &account.shares {
            let tallies: Vec<_> = self.features.tallies.iter().filter(|tally| tally.group == *group).collect();
            self.report_share_lag(world, &tallies, findings);
        }
        for ((consumer, partition), state) in &self.features.cache_readers {
            let CacheReader::FellOut(reason) = state else { continue };
            let group = self.consumers.applications.get(consumer).map(|it| Client::Group(it.group()));
            findings.warn(group, *reason, Some(*partition));
        }
        let partitions = world.partitions_of_users();
        for topic in state.tiered_topics.keys() {
            let mut counts = TierCounts::default();
            for id in partitions.iter().copied().filter(|id| id.topic == *topic) {
                counts.add(world.partition(id));
                if let Some(reason) = self.features.store_fault.filter(|_| !state.store.is_up) {
                    findings.warn(None, reason, Some(id));
                }
            }
            account.tiers.push((*topic, counts));
        }
        account.cross_zone = crate::queries::has_zoned_clients(world).then_some(state.cross_zone);
    }
}

impl TierCounts {
    pub fn add(&mut self, partition: PartitionView<'_>) {
        let Some((_, replica)) = crate::queries::readable_replica(partition) else { return };
        let (log, remote) = (&replica.log, partition.world.remote_log(partition.id));
        let copied = remote.and_then(|it| it.segments.iter().map(|segment| segment.end).max()).unwrap_or_default();
        let copied = copied.max(log.local_start()).min(log.log_end());
        // A tiered topic can't be compacted, so each offset is a record or a marker.
        let between = |from: Offset, to: Offset| usize::try_from(to.0 - from.0).unwrap_or(0);
        self.only_remote += between(log.log_start, log.local_start());
        self.both += between(log.local_start(), copied);
        self.only_local += between(copied, log.log_end());
    }
}
