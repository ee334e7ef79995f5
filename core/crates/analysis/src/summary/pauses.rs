//! Long waits that have ended. Those that still last are in `stuck.rs`.

use std::ops::Range;

use kafka_lab_sim::application::HandlerEvent;
use rpds::RedBlackTreeMapSync;

use super::application::Application;
use super::attempts::Evidence;
use super::faults::{explains, length_ms, main_holdup};
use super::finding::{Findings, Origin, Stamp};
use super::log::{EntryId, OFFSET_MAX, ids};
use super::overdue::GRACE_MS;
use super::{Awaited, Cause, Client, FindingKind, Summarizer, partition_of};
use crate::command::Polls;
use crate::event::{ConsumerEvent, Event, EventKind, ProducerEvent};
use crate::ids::{ConsumerIndex, Offset, PartitionId, ProducerIndex, RecordId, Tick};

/// A pause only counts as ended by something that happened this close to its end. It allows for a heartbeat.
pub(super) const RESUME_MS: i64 = 7_000;

#[derive(Clone, Debug)]
struct Pause {
    client: Client,
    ms: i64,
    /// That of the longest wait is first.
    partitions: Vec<PartitionId>,
    ended: Stamp,
    evidence: Evidence,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Pauses {
    /// For each client and kind of origin.
    longest: Vec<Pause>,
    acknowledged: RedBlackTreeMapSync<(ProducerIndex, PartitionId), Tick>,
}

impl Pauses {
    fn add(&mut self, client: Client, event: &Event, since: Tick, evidence: Evidence) {
        let (ms, partitions) = (event.tick.0 - since.0, vec![partition_of(event)]);
        let mut pause = Pause { client, ms, partitions, ended: event.into(), evidence };
        let key = |pause: &Pause| match pause.evidence {
            Evidence::Fault(_) => (pause.client, None),
            Evidence::Other(origin) => (pause.client, Some(std::mem::discriminant(&origin.cause))),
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
}

impl Summarizer {
    pub(super) fn report_pauses(&self, findings: &mut Findings) {
        for &Pause { client, ms, ref partitions, ended, evidence } in &self.pauses.longest {
            let reason = match client {
                Client::Producer(_) => Cause::WritesPaused { partition: partitions[0], ms }.at(ended),
                Client::Group(_) => Cause::ReadsPaused { partition: partitions[0], ms }.at(ended),
            };
            let finding = findings.entry(FindingKind::Warning, Some(client), reason);
            finding.partitions.extend(partitions);
            finding.trace(reason, [self.resolve(evidence)]);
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
            EventKind::Consumer(consumer, ConsumerEvent::Handler(detail))
                if matches!(
                    **detail,
                    HandlerEvent::Processed { .. }
                        | HandlerEvent::Skipped { .. }
                        | HandlerEvent::DeadLettered { .. }
                        | HandlerEvent::Deferred { .. }
                ) =>
            {
                let application = self.consumers.applications.get(consumer)?;
                let since = application.bad_record.filter(|retry| retry.at.tick.plus_ms(GRACE_MS) <= event.tick)?.at;
                let next = application.tasks.front()?.entry.0.plus(1);
                let waiting_since = self.cluster.log(partition_of(event)).written_at(next)?.tick.max(since.tick);
                let backoff_ms = application.handler.as_ref()?.0.retry_backoff_ms;
                let origin = Cause::AwaitedRetries { consumer: *consumer, backoff_ms }.at(since).into();
                (waiting_since.plus_ms(GRACE_MS) <= event.tick).then(|| {
                    self.pauses.add(Client::Group(application.group()), event, waiting_since, Evidence::Other(origin))
                })
            }
            _ => None,
        }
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
        self.pauses.add(Client::Producer(record.producer), event, since, evidence.unwrap_or_else(awaited));
        Some(())
    }

    fn reads_resumed(&mut self, event: &Event, id: ConsumerIndex, record: &EntryId) -> Option<()> {
        let (partition, reader) = (partition_of(event), self.consumers.applications.get(&id)?);
        let progress = self.consumers.groups.get(&reader.group())?.progress.get(&partition)?;
        let is_long = |since: &Tick| since.plus_ms(GRACE_MS) <= event.tick;
        let since = Some(progress.advanced.tick.max(progress.worked_until)).filter(is_long)?;
        // A consumer that is busy with its other partitions is only lagging.
        let busy_until = reader.last_done.filter(|_| reader.assigned.tick <= since).map_or(since, |done| done.tick);
        let log = self.cluster.log(partition);
        // Records that it reads again on purpose weren't waiting for it.
        let is_replay = |id: &EntryId| progress.deliveries.get(id).is_some_and(|delivery| delivery.expects_replay);
        let first_new = match is_replay(record) {
            true => log.entries.range(ids(record.0..OFFSET_MAX)).find(|(id, _)| !is_replay(id))?.0,
            false => record,
        };
        let offset = first_new.0.max(progress.frontier);
        let written = log.written_at(offset)?;
        let window = Some(since.max(busy_until).max(written.tick)).filter(is_long)?..event.tick;
        let evidence = self.why_paused(reader, (partition, offset), &window);
        let was_closed = evidence.is_none() && reader.started.tick > window.start;
        let awaited = self.awaited_by_reader(reader, (partition, offset), &window);
        let evidence = evidence.unwrap_or(Evidence::Other(Cause::Awaited(awaited).at(event).into()));
        (reader.settings.polls == Polls::InALoop && !was_closed)
            .then(|| self.pauses.add(Client::Group(reader.group()), event, window.start, evidence))
    }

    fn awaited_by_reader(&self, reader: &Application, position: (PartitionId, Offset), wait: &Range<Tick>) -> Awaited {
        match self.replication.lacking(position, wait).into_iter().max_by_key(|(_, part)| length_ms(part)) {
            Some(([follower, _], part)) if explains(length_ms(&part), wait) => Awaited::Follower(follower),
            _ if explains(reader.assigned.tick.0 - wait.start.0, wait) => Awaited::Assignment,
            _ => Awaited::Fetch,
        }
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
        let members = || self.consumers.applications.values().filter(|member| member.group() == reader.group());
        let awaited = |member: &Application| {
            let consumer = member.id;
            if let Some((_, gone)) = member.awaited_until().filter(|(until, _)| ended_it(*until)) {
                let reads_other_topic = member.topic != reader.topic;
                return Some(
                    Cause::AwaitedSession { consumer, session_ms: member.session_ms(), reads_other_topic }.at(gone.at),
                );
            }
            member.last_done.filter(|done| ended_it(done.tick))?;
            let polled = member.slow_poll.filter(|poll| poll.tick <= window.start.plus_ms(RESUME_MS))?;
            Some(Cause::AwaitedPoll { consumer, max_poll_records: member.settings.max_poll_records }.at(polled))
        };
        let rebalance = members().filter(|_| ended_it(reader.assigned.tick)).find_map(awaited);
        let transaction = || {
            let (opened, ended) =
                self.cluster.log(partition).long_transaction.filter(|_| reader.settings.reads_committed)?;
            let timeout_ms = self.transactions.timeout_since(partition, ended.plus_ms(-RESUME_MS));
            (opened.tick <= window.start && ended_it(ended))
                .then(|| Cause::AwaitedTransaction { timeout_ms }.at(opened))
        };
        (rebalance.map(Origin::from))
            .or_else(|| self.late_discovery(Client::Group(reader.group()), partition, window.end))
            .or_else(|| self.replication.outage(partition, window, true))
            .or_else(|| transaction().map(Origin::from))
            .map(Evidence::Other)
            .or_else(|| self.behind_read(reader.id, position, window))
            .or_else(|| Some(Evidence::Other(self.features.store_outage.filter(|(_, end)| ended_it(*end))?.0.into())))
    }
}
