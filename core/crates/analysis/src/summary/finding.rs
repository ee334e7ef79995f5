//! Findings, and how single records are grouped into them.

use super::journeys::Obstacle;
use super::{Cause, GroupCause, StreamCause, WorkCause};
use crate::event::Event;
use crate::ids::{EventId, GroupId, Offset, PartitionId, ProducerIndex, Tick, TopicName};
use crate::pairs::insertion_sort_by_key;
use kafka_lab_sim::application::DatabaseName;
use std::collections::BTreeSet;

/// What happened to a finding's records, most serious first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FindingKind {
    /// They were acknowledged, but the leader's log doesn't have them.
    Lost,
    /// They aren't in the leader's log, and the application got neither an acknowledgement nor an error.
    LostSilently,
    /// A group moved past them without processing them.
    Skipped,
    /// The application got an error.
    Failed,
    /// The application got an error, but they are in the log.
    FailedButStored,
    /// They are in the log more than once.
    Duplicated,
    /// A group processed them more than once.
    Reprocessed,
    /// They follow a record that their producer sent later.
    Reordered,
    /// The client can't make progress. It may have no records waiting.
    Stuck,
    /// Something is probably not as intended, although no record counts as harmed.
    Warning,
    /// A fact that people ask about, but that is no harm.
    Note,
}

/// Who is affected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Client {
    Producer(ProducerIndex),
    Group(GroupId),
}

/// Everything of one kind that happened to one client for one reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub kind: FindingKind,
    pub client: Option<Client>,
    pub records: usize,
    pub partitions: BTreeSet<PartitionId>,
    pub cause: Cause,
    /// The event that decided it, the first time that it happened.
    pub event: EventId,
    pub tick: Tick,
    /// How many more attempts failed for these records, after the first for each.
    pub retries: usize,
    /// The cause is why a handler's or a relay's write to this topic failed.
    pub failed_write: Option<TopicName>,
    pub culprit: Option<Culprit>,
    /// What led to the deciding event, from the nearest cause back to the first thing that went wrong.
    pub origins: Vec<Origin>,
    /// Its producer would still be waiting for one of those faults.
    pub is_still_blocked: bool,
}

/// An earlier cause, with the event that shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    pub cause: Cause,
    pub event: EventId,
    pub tick: Tick,
    /// It is a fault that hasn't ended.
    pub is_ongoing: bool,
}

impl From<Reason> for Origin {
    fn from(Reason { cause, at }: Reason) -> Self {
        Origin { cause, event: at.event, tick: at.tick, is_ongoing: false }
    }
}

impl From<Origin> for Reason {
    fn from(Origin { cause, event, tick, .. }: Origin) -> Self {
        cause.at(Stamp { event, tick })
    }
}

impl Finding {
    pub(super) fn new(kind: FindingKind, client: Option<Client>, Reason { cause, at }: Reason) -> Self {
        let (records, partitions, retries, failed_write, culprit) = (0, BTreeSet::new(), 0, None, None);
        Finding {
            kind,
            client,
            records,
            partitions,
            cause,
            event: at.event,
            tick: at.tick,
            retries,
            failed_write,
            culprit,
            origins: Vec::new(),
            is_still_blocked: false,
        }
    }

    /// The events that show it: the deciding one, and then those that led to it.
    #[must_use]
    pub fn events(&self) -> Vec<(EventId, Tick)> {
        let mut events = vec![(self.event, self.tick)];
        events.extend(self.origins.iter().map(|origin| (origin.event, origin.tick)));
        events.dedup();
        events
    }

    pub(super) fn reason(&self) -> Reason {
        self.cause.at(Stamp { event: self.event, tick: self.tick })
    }

    /// Keeps what led to `reason`, if that is its deciding event.
    pub(super) fn trace(&mut self, reason: Reason, origins: impl IntoIterator<Item = Origin>) {
        if self.event == reason.at.event && self.origins.is_empty() {
            self.origins.extend(origins);
        }
    }
}

/// The first record that a finding is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Culprit {
    /// Its reader can't get past it.
    Blocker { partition: PartitionId, offset: Offset, failures: usize },
    /// Its relay can't get past it. Rows are numbered from 0.
    OutboxRow { database: DatabaseName, row: u64, failures: usize },
    /// It keeps returning to a topic that it has been in.
    Circling { partition: PartitionId, offset: Offset, laps: usize },
    /// It reached the database after a later record with its key.
    LateRow { database: DatabaseName, partition: PartitionId, offset: Offset, key: String },
    /// It should have been removed this long ago.
    Overdue { partition: PartitionId, offset: Offset, key: String, ms: i64 },
}

/// An event and its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Stamp {
    pub event: EventId,
    pub tick: Tick,
}

impl From<&Event> for Stamp {
    fn from(event: &Event) -> Self {
        Stamp { event: event.id, tick: event.tick }
    }
}

/// A cause with its deciding event.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reason {
    pub cause: Cause,
    pub at: Stamp,
}

impl Cause {
    pub(super) fn at(self, at: impl Into<Stamp>) -> Reason {
        Reason { cause: self, at: at.into() }
    }

    /// Whether a member went too long between polls.
    pub fn is_missed_poll(self) -> bool {
        matches!(
            self,
            Cause::PollIntervalExceeded { .. }
                | Cause::PollIntervalTooShort { .. }
                | Cause::RetriesOutlastPoll { .. }
                | Cause::DelayOutlastsPoll { .. }
                | Cause::Work(WorkCause::MissedPoll(_) | WorkCause::StoppedPolling { .. })
        )
    }
}

impl GroupCause {
    pub(super) fn at(self, at: Stamp) -> Reason {
        Cause::Group(self).at(at)
    }
}

impl StreamCause {
    pub(super) fn at(self, at: Stamp) -> Reason {
        Cause::Stream(self).at(at)
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Findings(Vec<Finding>);

impl Findings {
    /// Adds records to the finding with this kind, client and cause.
    pub(super) fn add(&mut self, kind: FindingKind, client: Client, reason: Reason, records: (PartitionId, usize)) {
        let finding = self.entry(kind, Some(client), reason);
        finding.partitions.insert(records.0);
        finding.records += records.1;
    }

    /// Adds one record.
    pub(super) fn count(
        &mut self,
        kind: FindingKind,
        client: Option<Client>,
        reason: Reason,
        partition: PartitionId,
    ) -> &mut Finding {
        let finding = self.entry(kind, client, reason);
        finding.partitions.insert(partition);
        finding.records += 1;
        finding
    }

    /// Reports records that wait behind one that keeps failing.
    pub(super) fn add_blocked(&mut self, client: Client, (culprit, obstacle): (Culprit, Obstacle), records: usize) {
        let finding = self.entry(FindingKind::Stuck, Some(client), obstacle.reason);
        if let Culprit::Blocker { partition, .. } = culprit {
            finding.partitions.insert(partition);
        }
        finding.records += records;
        finding.failed_write = obstacle.failed_write;
        finding.culprit.get_or_insert(culprit);
    }

    /// Names the record behind a client's findings of one kind.
    pub(super) fn blame(&mut self, kind: FindingKind, client: Client, culprit: &Culprit) {
        let findings = self.0.iter_mut().filter(|it| it.kind == kind && it.client == Some(client));
        findings.for_each(|it| it.culprit = Some(culprit.clone()));
    }

    /// Replaces each cause that is only a symptom with the cause of that.
    pub(super) fn replace_symptoms(&mut self, root: impl Fn(&Finding) -> Option<Obstacle>) {
        let mut all = std::mem::take(self);
        for finding in &mut all.0 {
            if let Some(Obstacle { reason: Reason { cause, at }, failed_write, .. }) = root(finding) {
                (finding.cause, finding.event, finding.tick) = (cause, at.event, at.tick);
                finding.failed_write = failed_write;
            }
        }
        self.merge(&all);
    }

    /// Changes the causes and origins for which there is a better one, and keeps their events.
    pub(super) fn replace_causes(&mut self, better: impl Fn(Cause) -> Option<Cause>) {
        let mut all = std::mem::take(self);
        for finding in &mut all.0 {
            let origins = finding.origins.iter_mut().map(|origin| &mut origin.cause);
            for cause in origins.chain([&mut finding.cause]) {
                *cause = better(*cause).unwrap_or(*cause);
            }
        }
        self.merge(&all);
    }

    pub(super) fn warn(&mut self, client: Option<Client>, reason: Reason, partition: Option<PartitionId>) {
        self.entry(FindingKind::Warning, client, reason).partitions.extend(partition);
    }

    pub(super) fn about_group(
        &mut self,
        kind: FindingKind,
        group: GroupId,
        reason: Reason,
        partitions: impl IntoIterator<Item = PartitionId>,
    ) -> &mut Finding {
        let finding = self.entry(kind, Some(Client::Group(group)), reason);
        finding.partitions.extend(partitions);
        finding
    }

    pub(super) fn of_group(&self, group: GroupId) -> impl Iterator<Item = &Finding> {
        self.0.iter().filter(move |finding| finding.client == Some(Client::Group(group)))
    }

    pub(super) fn entry(&mut self, kind: FindingKind, client: Option<Client>, reason: Reason) -> &mut Finding {
        let Reason { cause, at: Stamp { event, tick } } = reason;
        let matches = |other: &Finding| other.kind == kind && other.client == client && other.cause.groups_with(cause);
        let index = self.0.iter().rposition(matches).unwrap_or_else(|| {
            self.0.push(Finding::new(kind, client, reason));
            self.0.len() - 1
        });
        let finding = &mut self.0[index];
        if event < finding.event {
            (finding.cause, finding.event, finding.tick) = (cause, event, tick);
            finding.origins.clear();
        }
        finding
    }

    pub(super) fn merge(&mut self, other: &Findings) {
        for it in &other.0 {
            let finding = self.entry(it.kind, it.client, it.reason());
            finding.trace(it.reason(), it.origins.iter().copied());
            finding.records += it.records;
            finding.retries += it.retries;
            finding.failed_write = finding.failed_write.or(it.failed_write);
            finding.culprit = finding.culprit.take().or_else(|| it.culprit.clone());
            finding.partitions.extend(&it.partitions);
        }
    }

    /// Turns a failed record into a warning, because a later attempt has stored it.
    pub(super) fn recover(&mut self, client: Client, reason: Reason, partition: PartitionId) {
        let key = (FindingKind::Failed, Some(client));
        let is_failure = |other: &Finding| (other.kind, other.client) == key && other.cause.groups_with(reason.cause);
        let Some(index) = self.0.iter().position(|other| is_failure(other) && other.records > 0) else { return };
        self.0[index].records -= 1;
        if self.0[index].records == 0 {
            self.0.remove(index);
        }
        self.count(FindingKind::Warning, Some(client), reason, partition);
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Finding> {
        self.0.iter()
    }

    /// `keep` also gets all of them.
    pub(super) fn retain(&mut self, keep: impl Fn(&Finding, &[Finding]) -> bool) {
        let mut verdicts = self.0.iter().map(|finding| keep(finding, &self.0)).collect::<Vec<_>>().into_iter();
        self.0.retain(|_| verdicts.next() == Some(true));
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Finding> {
        self.0.iter_mut()
    }

    pub(super) fn records(&self) -> usize {
        self.0.iter().map(|finding| finding.records).sum()
    }

    /// Leaves out each warning whose cause a more serious finding gives.
    pub(super) fn into_sorted(mut self) -> Vec<Finding> {
        let serious = Vec::from_iter(
            self.0.iter().filter(|other| other.kind < FindingKind::Warning || other.records > 0).cloned(),
        );
        self.0.retain(|finding| {
            let repeats = |other: &Finding| match finding.client {
                _ if matches!(finding.cause, Cause::ReadsPaused { .. }) && other.client == finding.client => {
                    other.kind == FindingKind::Stuck && other.partitions.is_superset(&finding.partitions)
                }
                _ if matches!(finding.cause, Cause::WritesPaused { .. }) => {
                    other.client == finding.client
                        && other.origins.last().is_some_and(|root| finding.origins.last() == Some(root))
                }
                None => other.cause == finding.cause,
                client => {
                    other.client == client
                        && (other.cause.groups_with(finding.cause)
                            || other.origins.iter().any(|origin| origin.cause == finding.cause))
                }
            };
            finding.kind != FindingKind::Warning || finding.records > 0 || !serious.iter().any(repeats)
        });
        insertion_sort_by_key(&mut self.0, |finding| (finding.kind, finding.event));
        self.0
    }
}
