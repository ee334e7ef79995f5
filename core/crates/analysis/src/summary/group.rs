//! One group's side of the account: its partitions, and the records that have become counts.

use litemap::LiteMap;

use super::account::{ReadCounts, ReadState};
use super::application::{Application, Task};
use super::cluster::Cluster;
use super::finding::{Findings, Stamp};
use super::log::{EntryId, Log, ids};
use super::outputs::Outputs;
use super::producers::Producers;
use super::progress::{Delivery, Progress, Table};
use super::{Cause, Client, FindingKind};
use crate::ids::{GroupId, Offset, PartitionId, TopicName, TransactionalId};

/// Who knows what became of a record's output: that of a script's transaction, and that of a handler.
type Results<'a> = (&'a Outputs, &'a Producers);

/// Records that wait for a client in one partition.
#[derive(Clone, Copy, Debug)]
pub(super) struct Backlog {
    pub partition: PartitionId,
    pub records: usize,
    pub first: Offset,
    /// Since when the first has waited without the client making progress.
    pub since: Stamp,
}

#[derive(Clone, Debug)]
pub(super) struct Group {
    pub id: GroupId,
    pub progress: LiteMap<PartitionId, Progress>,
    /// The topics whose new partitions it should read too, and since when. `None` is every topic.
    pub subscriptions: Vec<(Option<TopicName>, Stamp)>,
    /// If there are any, its work only takes effect when a transaction commits.
    pub transactional_ids: Vec<TransactionalId>,
    pub table: Option<Table>,
    pub processed_twice: Findings,
    pub committed_twice: Findings,
    pub settled: ReadCounts,
    settled_findings: Findings,
}

impl Group {
    pub(super) fn new(id: GroupId) -> Self {
        let (progress, subscriptions, transactional_ids, settled) = Default::default();
        let [processed_twice, committed_twice, settled_findings] = Default::default();
        Group {
            id,
            progress,
            subscriptions,
            transactional_ids,
            table: None,
            processed_twice,
            committed_twice,
            settled,
            settled_findings,
        }
    }

    /// Opens its account of a partition, unless it has one.
    pub(super) fn track(
        &mut self,
        partition: PartitionId,
        log: &Log,
        since: Stamp,
        first_position: Offset,
    ) -> &mut Progress {
        self.progress.entry(partition).or_insert_with(|| {
            self.settled.exempt += log.settled;
            Progress::new(since, first_position)
        })
    }

    /// A member drops these of its records unprocessed.
    pub(super) fn abandon(&mut self, member: &mut Application, is_dropped: impl Fn(&Task) -> bool) {
        for task in member.tasks.iter().filter(|task| is_dropped(task)) {
            if let Some(progress) = self.progress.get_mut(&task.partition) {
                progress.abandon(task.entry);
            }
        }
        member.tasks.retain(|task| !is_dropped(task));
    }

    pub(super) fn subscribed_at(&self, topic: TopicName) -> Option<Stamp> {
        self.subscriptions.iter().find(|(of, _)| of.is_none_or(|of| of == topic)).map(|(_, at)| *at)
    }

    pub(super) fn duplicates(&self) -> &Findings {
        if self.transactional_ids.is_empty() { &self.processed_twice } else { &self.committed_twice }
    }

    pub(super) fn state(
        &self,
        progress: &Progress,
        log: &Log,
        id: &EntryId,
        (scripted, handled): Results<'_>,
    ) -> ReadState {
        progress.state(log, id, &|delivery| match delivery.polled.filter(|_| !delivery.outputs.is_empty()) {
            Some((consumer, at)) => {
                let is_missing = delivery.outputs.iter().all(|output| handled.is_discarded(*output));
                is_missing.then(|| Cause::OutputMissing { consumer }.at(delivery.claimed.unwrap_or(at)))
            }
            None => scripted.discarded_result(&self.transactional_ids, delivery),
        })
    }

    fn report(&self, partition: PartitionId, log: &Log, (id, state): (&EntryId, ReadState), findings: &mut Findings) {
        let client = Client::Group(self.id);
        match (state, self.table) {
            (ReadState::Skipped(reason), _) => findings.add(FindingKind::Skipped, client, reason, (partition, 1)),
            (ReadState::Processed | ReadState::Exempt, Some(table))
                if let Some(reason) = self.progress[&partition].table_damage(log, id, table) =>
            {
                findings.warn(Some(client), reason, Some(partition));
            }
            _ => {}
        }
    }

    /// Turns a record that has left every log into a count. Returns whether it was skipped.
    pub(super) fn settle(&mut self, partition: PartitionId, log: &Log, id: &EntryId, outputs: Results<'_>) -> bool {
        let Some(state) = self.progress.get(&partition).map(|progress| self.state(progress, log, id, outputs)) else {
            return false;
        };
        self.settled.add(state);
        let mut findings = std::mem::take(&mut self.settled_findings);
        self.report(partition, log, (id, state), &mut findings);
        self.settled_findings = findings;
        self.progress[&partition].deliveries.remove_mut(id);
        self.progress[&partition].skipped.remove_mut(id);
        matches!(state, ReadState::Skipped(_))
    }

    /// Brings [`Progress::skipped`] up to date.
    pub(super) fn recount(&mut self, partition: PartitionId, log: &Log, outputs: Results<'_>) {
        let Some(offsets) = self.progress.get_mut(&partition).and_then(|progress| progress.unchecked.take()) else {
            return;
        };
        for (id, _) in log.entries.range(ids(offsets)) {
            match self.state(&self.progress[&partition], log, id, outputs) {
                ReadState::Skipped(_) => self.progress[&partition].skipped.insert_mut(*id),
                _ => _ = self.progress[&partition].skipped.remove_mut(id),
            }
        }
    }

    pub(super) fn skipped(&self) -> usize {
        self.settled.skipped + self.progress.values().map(|progress| progress.skipped.size()).sum::<usize>()
    }

    /// Counts every record, reports the harmed ones, and returns those that wait.
    pub(super) fn balance(
        &self,
        cluster: &Cluster,
        outputs: Results<'_>,
        findings: &mut Findings,
    ) -> (ReadCounts, Vec<Backlog>) {
        let (mut counts, mut backlogs) = (self.settled, Vec::new());
        findings.merge(&self.settled_findings);
        findings.merge(self.duplicates());
        for (&partition, progress) in &self.progress {
            let (log, mut backlog) = (cluster.log(partition), None);
            for (id, entry) in &log.entries {
                let state = self.state(progress, log, id, outputs);
                counts.add(state);
                self.report(partition, log, (id, state), findings);
                if matches!(state, ReadState::Waiting | ReadState::InProgress) {
                    let since = entry.written.max(progress.advanced);
                    backlog.get_or_insert(Backlog { partition, records: 0, first: id.0, since }).records += 1;
                }
            }
            backlogs.extend(backlog);
        }
        (counts, backlogs)
    }
}

impl Findings {
    pub(super) fn add_duplicate(&mut self, group: GroupId, partition: PartitionId, delivery: &Delivery, at: Stamp) {
        let reason = delivery.redelivered.as_deref().copied().unwrap_or(Cause::Unexplained.at(at));
        self.add(FindingKind::Reprocessed, Client::Group(group), reason, (partition, 1));
    }
}
