//! Long waits that have ended. Those that still last are in `stuck.rs`.

use std::ops::Range;

use kafka_lab_sim::application::HandlerEvent;
use rpds::{RedBlackTreeMapSync, VectorSync};

use super::application::Application;
use super::attempts::Evidence;
use super::faults::{explains, length_ms, main_holdup};
use super::finding::{Findings, Origin, Reason, Stamp};
use super::log::{EntryId, OFFSET_MAX, fingerprint, ids};
use super::occupations::{explain_rebalance, explain_share, unusual_record};
use super::overdue::GRACE_MS;
use super::{Awaited, Cause, Client, FindingKind, Summarizer, WorkCause, partition_of};
use crate::command::Polls;
use crate::event::{ConsumerEvent, Event, EventKind, ProducerEvent};
use crate::ids::{ConsumerIndex, GroupId, Offset, PartitionId, ProducerIndex, RecordId, Tick};
use crate::waits::{Occupation, RESUME_MS, ReadWait, is_rebalancing, read_wait};
use crate::world::World;

#[derive(Clone, Debug)]
struct Pause {
    client: Client,
    ms: i64,
    /// That of the longest wait is first.
    partitions: Vec<PartitionId>,
    ended: Stamp,
    /// From the nearest cause back to the first.
    evidence: Vec<Evidence>,
}

/// A group's wait that its members' timelines have yet to explain.
#[derive(Clone, Debug)]
struct ReadPause {
    group: GroupId,
    partition: PartitionId,
    since: Tick,
    ended: Stamp,
    /// What was wrong on the way to the records, which is only known at the time.
    fault: Option<Evidence>,
    /// The same for each member that may have had the partition before its reader.
    earlier_faults: Vec<(ConsumerIndex, Evidence)>,
    lagging_follower: Option<Awaited>,
    kind: WaitKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum WaitKind {
    /// Its reader had nothing else to do.
    Idle,
    /// Its reader is a new process, or was retrying a record. That is normal unless something is to blame.
    Expected,
    /// Its reader was busy, which is only lag unless one record kept it.
    Busy,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Pauses {
    /// For each client and kind of origin.
    longest: Vec<Pause>,
    unexplained: VectorSync<ReadPause>,
    acknowledged: RedBlackTreeMapSync<(ProducerIndex, PartitionId), Tick>,
}

impl Pauses {
    fn add(&mut self, mut pause: Pause) {
        let key = |pause: &Pause| match pause.evidence.last() {
            Some(Evidence::Other(origin)) => (pause.client, Some(origin.cause.variant())),
            _ => (pause.client, None),
        };
        let Some(known) = self.longest.iter_mut().find(|known| key(known) == key(&pause)) else {
            return self.longest.push(pause);
        };
        if pause.ms > known.ms {
            std::mem::swap(known, &mut pause);
        }
        pause.partitions.retain(|id| !known.partitions.contains(id));
        known.partitions.extend(pause.partitions);
    }

    fn explain_reads(&mut self, world: &World) {
        for pause in &std::mem::take(&mut self.unexplained) {
            if let Some(evidence) = pause.evidence(world) {
                let (client, ms) = (Client::Group(pause.group), pause.ended.tick.0 - pause.since.0);
                self.add(Pause { client, ms, partitions: vec![pause.partition], ended: pause.ended, evidence });
            }
        }
    }
}

impl ReadPause {
    fn new(group: GroupId, since: Tick, ended: &Event, kind: WaitKind) -> Self {
        let (partition, ended) = (partition_of(ended), ended.into());
        let (fault, earlier_faults, lagging_follower) = Default::default();
        ReadPause { group, partition, since, ended, fault, earlier_faults, lagging_follower, kind }
    }

    /// `None` if nothing was wrong.
    fn evidence(&self, world: &World) -> Option<Vec<Evidence>> {
        let window = self.since..self.ended.tick;
        let other = |reason: Reason| Evidence::Other(reason.into());
        let wait = read_wait(world, self.group, self.partition, &window);
        if self.kind == WaitKind::Busy {
            let ReadWait::Owner(share) = &wait else { return None };
            if share.occupation == Occupation::Work {
                unusual_record(world, share, &window)?;
            } else if share.occupation == Occupation::Fetch {
                return None;
            }
        }
        let awaited = match wait {
            ReadWait::Rebalance(share) => {
                return Some(
                    explain_rebalance(world, &share, self.partition.topic, &window).into_iter().map(other).collect(),
                );
            }
            ReadWait::Owner(share) if share.occupation == Occupation::Fetch => {
                let earlier = self.earlier_faults.iter().find(|(member, _)| *member == share.consumer);
                if let Some((_, fault)) = earlier.filter(|_| self.fault.is_none()) {
                    return Some(vec![*fault]);
                }
                Awaited::Fetch
            }
            // An owner that is busy with many records is only lagging.
            ReadWait::Owner(share) => {
                let reason = explain_share(world, &share, &window, true)?;
                let mut evidence = Vec::new();
                if is_rebalancing(world, self.group, share.consumer, &window) {
                    let awaited = WorkCause::AwaitedMember { consumer: share.consumer, is_ongoing: false };
                    evidence.push(other(awaited.at(reason.at)));
                }
                evidence.push(other(reason));
                if share.occupation == Occupation::Output {
                    evidence.extend(self.fault);
                }
                return Some(evidence);
            }
            ReadWait::Unassigned => Awaited::Assignment,
        };
        let awaited = other(Cause::Awaited(self.lagging_follower.unwrap_or(awaited)).at(self.ended));
        match self.fault {
            None if self.kind != WaitKind::Idle => None,
            fault => Some(vec![fault.unwrap_or(awaited)]),
        }
    }
}

impl Summarizer {
    /// A live world forgets the start of its timelines, so its caller has the waits explained as it goes.
    pub fn explain_waits(&mut self, world: &World) {
        self.pauses.explain_reads(world);
        self.consumers.explain_missed_polls(world);
    }

    pub(super) fn report_pauses(&self, world: &World, findings: &mut Findings) {
        let mut pauses = self.pauses.clone();
        pauses.explain_reads(world);
        for &Pause { client, ms, ref partitions, ended, ref evidence } in &pauses.longest {
            let reason = match client {
                Client::Producer(_) => Cause::WritesPaused { partition: partitions[0], ms }.at(ended),
                Client::Group(_) => Cause::ReadsPaused { partition: partitions[0], ms }.at(ended),
            };
            let finding = findings.entry(FindingKind::Warning, Some(client), reason);
            finding.partitions.extend(partitions);
            finding.trace(reason, evidence.iter().map(|evidence| self.resolve(*evidence)));
        }
    }

    /// Must see an event before the rest of the fold does.
    pub(super) fn track_pauses(&mut self, event: &Event) -> Option<()> {
        match &event.kind {
            EventKind::Producer(_, ProducerEvent::Acknowledged { records, .. }) => {
                self.writes_resumed(event, *records.first()?)
            }
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) => {
                self.reads_resumed(event, *consumer, records.first()?)
            }
            EventKind::Consumer(consumer, ConsumerEvent::Handler(detail)) => match **detail {
                HandlerEvent::Processed { offset, .. }
                | HandlerEvent::Skipped { offset, .. }
                | HandlerEvent::DeadLettered { offset, .. }
                | HandlerEvent::Deferred { offset, .. } => self.work_resumed(event, *consumer, offset),
                _ => None,
            },
            _ => None,
        }
    }

    /// A handler has got past a record, behind which others may have waited.
    fn work_resumed(&mut self, event: &Event, id: ConsumerIndex, offset: Offset) -> Option<()> {
        let (partition, application) = (partition_of(event), self.consumers.applications.get(&id)?);
        let task = application.tasks.front().filter(|_| !application.has_workers())?;
        let (group, is_long) = (application.group(), |since: &Tick| since.plus_ms(GRACE_MS) <= event.tick);
        let blocker = self.journeys.blocker(fingerprint(Some(group)), partition, offset);
        let retried_since = blocker.filter(|(_, obstacle)| obstacle.is_retry()).map(|(_, it)| it.reason.at.tick);
        let taken = application.last_done.map_or(task.polled, |done| done.max(task.polled));
        let began = Some(retried_since.unwrap_or(taken)).filter(is_long)?;
        let since = Some(self.cluster.log(partition).written_at(offset.plus(1))?.tick.max(began)).filter(is_long)?;
        let kind = if retried_since.is_some() { WaitKind::Expected } else { WaitKind::Busy };
        self.pauses.unexplained.push_back_mut(ReadPause::new(group, since, event, kind));
        Some(())
    }

    fn writes_resumed(&mut self, event: &Event, record: RecordId) -> Option<()> {
        let key = (record.producer, partition_of(event));
        let last = self.pauses.acknowledged.get_mut(&key).map(|last| std::mem::replace(last, event.tick));
        if last.is_none() {
            self.pauses.acknowledged.insert_mut(key, event.tick);
        }
        let is_long = |since: &Tick| since.plus_ms(GRACE_MS) <= event.tick;
        let last = Some(last.unwrap_or(Tick::ZERO)).filter(is_long)?;
        let send = self.producers.sends.get(&record)?;
        let since = Some(last.max(send.created.tick.plus_ms(send.settings.linger_ms.into()))).filter(is_long)?;
        let awaited = || Evidence::Other(self.awaited_by(key.0, key.1, since, event.tick).at(event).into());
        let evidence = self.behind_write(key.0, key.1, Stamp { tick: since, ..send.created }, event.tick);
        let (client, evidence) = (Client::Producer(record.producer), vec![evidence.unwrap_or_else(awaited)]);
        self.pauses.add(Pause {
            client,
            ms: event.tick.0 - since.0,
            partitions: vec![key.1],
            ended: event.into(),
            evidence,
        });
        Some(())
    }

    fn reads_resumed(&mut self, event: &Event, id: ConsumerIndex, record: &EntryId) -> Option<()> {
        let (partition, reader) = (partition_of(event), self.consumers.applications.get(&id)?);
        let progress = self.consumers.groups.get(&reader.group())?.progress.get(&partition)?;
        let is_long = |since: &Tick| since.plus_ms(GRACE_MS) <= event.tick;
        let last_read =
            Some(progress.advanced.tick).filter(is_long).filter(|_| reader.settings.polls != Polls::ByHand)?;
        let log = self.cluster.log(partition);
        // Records that it reads again on purpose weren't waiting for it.
        let is_replay = |id: &EntryId| progress.deliveries.get(id).is_some_and(|delivery| delivery.expects_replay);
        let first_new = match is_replay(record) {
            true => log.entries.range(ids(record.0..OFFSET_MAX)).find(|(id, _)| !is_replay(id))?.0,
            false => record,
        };
        let offset = first_new.0.max(progress.frontier);
        let since = Some(last_read.max(log.written_at(offset)?.tick)).filter(is_long)?;
        let worked_until = last_read.max(progress.worked_until);
        let free_at = reader.last_done.filter(|_| reader.assigned.tick <= worked_until).unwrap_or(worked_until);
        // `work_resumed` has the records that wait behind a handler's work in their own partition.
        let busy_since = if reader.handler.is_some() { since.max(worked_until) } else { since };
        if free_at > busy_since && is_long(&busy_since) {
            self.pauses.unexplained.push_back_mut(ReadPause::new(reader.group(), busy_since, event, WaitKind::Busy));
        }
        let window = Some(since.max(worked_until).max(free_at)).filter(is_long)?..event.tick;
        let lacking =
            self.replication.lacking((partition, offset), &window).into_iter().max_by_key(|(_, part)| length_ms(part));
        let lacking = lacking.filter(|(_, part)| explains(length_ms(part), &window));
        let mut earlier_faults = Vec::new();
        if reader.assigned.tick > window.start && !self.faults.is_empty() {
            for member in self.consumers.applications.values().filter(|it| it.group() == reader.group() && it.id != id)
            {
                earlier_faults
                    .extend(self.behind_read(member.id, (partition, offset), &window).map(|it| (member.id, it)));
            }
        }
        let kind = if reader.started.tick > window.start { WaitKind::Expected } else { WaitKind::Idle };
        let pause = ReadPause {
            earlier_faults,
            fault: self.why_paused(reader, (partition, offset), &window),
            lagging_follower: lacking.map(|([follower, _], _)| Awaited::Follower(follower)),
            ..ReadPause::new(reader.group(), window.start, event, kind)
        };
        self.pauses.unexplained.push_back_mut(pause);
        Some(())
    }

    /// What kept a record from being committed, and then from being fetched.
    fn behind_read(
        &self,
        reader: ConsumerIndex,
        position: (PartitionId, Offset),
        wait: &Range<Tick>,
    ) -> Option<Evidence> {
        let lacking = self.replication.lacking(position, wait);
        let committed = lacking.iter().map(|(_, part)| part.end).max().unwrap_or(wait.start);
        let mut holdups = self.replication.follower_holdups(position, wait, &self.faults);
        holdups.extend(self.replication.leader_holdups(
            (reader.into(), position.0),
            &(committed..wait.end),
            &self.faults,
        ));
        main_holdup(holdups, wait).map(Evidence::Fault)
    }

    fn why_paused(
        &self,
        reader: &Application,
        position @ (partition, _): (PartitionId, Offset),
        window: &Range<Tick>,
    ) -> Option<Evidence> {
        let ended_it = |at: Tick| (window.end.0 - at.0).abs() <= RESUME_MS;
        let transaction = || {
            let (opened, ended) =
                self.cluster.log(partition).long_transaction.filter(|_| reader.settings.reads_committed)?;
            let timeout_ms = self.transactions.timeout_since(partition, ended.plus_ms(-RESUME_MS));
            (opened.tick <= window.start && ended_it(ended))
                .then(|| Cause::AwaitedTransaction { timeout_ms }.at(opened))
        };
        self.late_discovery(Client::Group(reader.group()), partition, window.end)
            .or_else(|| self.replication.outage(partition, window, true))
            .or_else(|| transaction().map(Origin::from))
            .map(Evidence::Other)
            .or_else(|| self.behind_read(reader.id, position, window))
            .or_else(|| Some(Evidence::Other(self.features.store_outage.filter(|(_, end)| ended_it(*end))?.0.into())))
    }
}
