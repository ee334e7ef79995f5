//! Follows each record that a handler moves to a retry or dead-letter topic, to its end.

use kafka_lab_sim::application::{Failure, HandlerEvent};
use litemap::LiteMap;
use rpds::RedBlackTreeMapSync;

use super::account::{Account, ReadState, SetAsideCounts};
use super::finding::{Findings, Reason, Stamp};
use super::journeys::{ReaderId, group_of};
use super::log::{Cleanup, EntryId, Log, ids};
use super::overdue::is_overdue;
use super::{Client, FindingKind, Summarizer, WorkCause, partition_of};
use crate::event::Event;
use crate::ids::{ConsumerIndex, GroupId, Offset, PartitionId, RecordId, TopicName};
use crate::world::World;

/// Who first set a record aside, and which record that was.
type Source = (ReaderId, PartitionId, EntryId);

/// The record in which a handler has sent another to one of those topics.
#[derive(Clone, Copy, Debug)]
struct Forward {
    record: RecordId,
    topic: TopicName,
    is_dead_letter: bool,
    failure: Failure,
    sent: Stamp,
    stored: Option<(PartitionId, Offset)>,
}

#[derive(Clone, Copy, Debug)]
enum End {
    Processed,
    /// Its own group got it again and processed it, so that group's account has it.
    ProcessedAtSource,
    Skipped,
    Deleted {
        topic: TopicName,
        reason: Reason,
    },
}

#[derive(Clone, Debug)]
struct Detour {
    consumer: ConsumerIndex,
    /// Those that nobody has dealt with. A record that is delivered twice may have several.
    open: Vec<Forward>,
    end: Option<End>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Detours {
    by_source: RedBlackTreeMapSync<Source, Detour>,
    sources: RedBlackTreeMapSync<RecordId, Source>,
    /// How many have ended with their deletion.
    pub deleted: usize,
}

impl Detours {
    pub(super) fn handle(
        &mut self,
        event: &Event,
        (consumer, reader, detail): (ConsumerIndex, ReaderId, &HandlerEvent),
        log: &Log,
    ) {
        let forward = |(record, topic), failure, is_dead_letter| Forward {
            record,
            topic,
            is_dead_letter,
            failure,
            sent: event.into(),
            stored: None,
        };
        let (offset, next) = match *detail {
            HandlerEvent::Deferred { offset, output, failure, .. } => (offset, Some(forward(output, failure, false))),
            HandlerEvent::DeadLettered { offset, output, failure } => (offset, Some(forward(output, failure, true))),
            HandlerEvent::Processed { offset, .. } | HandlerEvent::Skipped { offset, .. }
                if !self.sources.is_empty() =>
            {
                (offset, None)
            }
            _ => return,
        };
        let Some((&entry, _)) = log.entries.range(ids(offset..offset.plus(1))).next() else { return };
        let own = (reader, partition_of(event), entry);
        let source = self.sources.get(&entry.1).copied().unwrap_or(own);
        if let Some(next) = next {
            self.sources.insert_mut(next.record, source);
            if !self.by_source.contains_key(&source) {
                self.by_source.insert_mut(source, Detour { consumer, open: Vec::new(), end: None });
            }
        }
        let end = match detail {
            HandlerEvent::Processed { .. } if source == own => Some(End::ProcessedAtSource),
            HandlerEvent::Processed { .. } => Some(End::Processed),
            HandlerEvent::Skipped { .. } if source != own => Some(End::Skipped),
            _ => None,
        };
        self.update(source, entry.1, next, end);
    }

    /// A consumer without a handler never fails, so whatever it polls has arrived.
    pub(super) fn read(&mut self, records: &[EntryId]) {
        for (_, record) in records {
            if let Some(&source) = self.sources.get(record) {
                self.update(source, *record, None, Some(End::Processed));
            }
        }
    }

    pub(super) fn stored(&mut self, partition: PartitionId, added: &[EntryId]) {
        for &(offset, record) in added {
            let detour = self.sources.get(&record).and_then(|source| self.by_source.get_mut(source));
            for forward in detour.into_iter().flat_map(|it| &mut it.open).filter(|it| it.record == record) {
                forward.stored = Some((partition, offset));
            }
        }
    }

    /// No replica has this entry any more. A group that should have read it has its own finding.
    pub(super) fn settle(&mut self, partition: PartitionId, log: &Log, id: &EntryId, is_reported: bool) {
        let Some(&source) = self.sources.get(&id.1) else { return };
        let end = match log.cleanup(id) {
            _ if log.is_aborted(id) => None,
            Some(Cleanup::Deleted(reason)) if !is_reported => {
                Some(End::Deleted { topic: partition.topic, reason: **reason })
            }
            Some(Cleanup::Compacted) if !is_reported => Some(End::Deleted {
                topic: partition.topic,
                reason: super::Cause::CompactedAway.at(log.entries[id].written),
            }),
            _ => Some(End::Skipped),
        };
        if self.by_source[&source].open.iter().any(|forward| forward.record == id.1) {
            self.update(source, id.1, None, end);
        }
    }

    /// Closes one forward, and perhaps opens the next. A bad end only counts if no other forward is open.
    fn update(&mut self, source: Source, closed: RecordId, next: Option<Forward>, end: Option<End>) {
        let Some(detour) = self.by_source.get_mut(&source) else { return };
        detour.open.retain(|forward| forward.record != closed);
        detour.open.extend(next);
        let is_deleted = |end| usize::from(matches!(end, Some(End::Deleted { .. })));
        self.deleted -= is_deleted(detour.end);
        detour.end = match (detour.end, end) {
            (Some(End::ProcessedAtSource), _) => detour.end,
            (_, Some(End::Processed | End::ProcessedAtSource)) => end,
            (Some(End::Processed), _) => detour.end,
            _ if detour.open.is_empty() => end.or(detour.end),
            _ => None,
        };
        self.deleted += is_deleted(detour.end);
    }
}

impl Summarizer {
    pub(super) fn report_detours(&self, world: &World, account: &mut Account, findings: &mut Findings) {
        let mut groups = LiteMap::<GroupId, SetAsideCounts>::new();
        for (&(_, partition, _), detour) in &self.detours.by_source {
            let Some(group) = group_of(world, detour.consumer) else { continue };
            let (counts, client) = (groups.entry(group).or_default(), Some(Client::Group(group)));
            let open = || detour.open.iter().filter(|forward| !self.producers.is_discarded(forward.record));
            match detour.end {
                Some(End::ProcessedAtSource) => {}
                Some(End::Processed) => counts.processed += 1,
                Some(End::Skipped) => counts.skipped += 1,
                Some(End::Deleted { topic, reason: deletion }) => {
                    counts.deleted += 1;
                    let reason = WorkCause::DeletedWhileSetAside { topic }.at(deletion.at);
                    findings.count(FindingKind::Skipped, client, reason, partition).trace(reason, [deletion.into()]);
                }
                None if open().any(|it| it.is_dead_letter && self.producers.is_delivered(it.record)) => {
                    counts.dead_lettered += 1
                }
                None if open().any(|forward| self.will_be_read(forward)) => counts.waiting += 1,
                None if let Some(&Forward { topic, failure, sent, .. }) = open().next() => {
                    counts.unread += 1;
                    if is_overdue(world, sent) && !self.signals.has_external_readers {
                        let reason = WorkCause::RetryTopicUnread { topic, failure }.at(sent);
                        findings.count(FindingKind::Stuck, client, reason, partition);
                    }
                }
                // Its group's account has a record whose output has gone missing.
                None => {}
            }
        }
        account.set_aside = groups.into_iter().filter(|(_, counts)| counts.total() > 0).collect();
    }

    fn will_be_read(&self, forward: &Forward) -> bool {
        let Some((partition, offset)) = forward.stored.filter(|_| !forward.is_dead_letter) else { return true };
        let (log, id) = (self.cluster.log(partition), (offset, forward.record));
        let mut groups =
            self.consumers.groups.values().filter_map(|group| Some((group, group.progress.get(&partition)?)));
        let results = (&self.transactions.outputs, &self.producers);
        !log.entries.contains_key(&id)
            || self.features.has_share_group(partition)
            || groups.any(|(group, progress)| !matches!(group.state(progress, log, &id, results), ReadState::Exempt))
    }
}
