//! A handler's worker threads. The poll loop hands them records, goes on polling, and commits as they finish.

use super::Task;
use crate::ids::{Offset, PartitionId, Tick};
use litemap::LiteMap;
use rpds::{QueueSync, RedBlackTreeSetSync};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PoolSettings {
    pub workers: u8,
    pub order: WorkOrder,
    pub commit_offset: CommitOffsetRule,
}

impl PoolSettings {
    pub const WORKERS_MAX: u8 = 16;
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum WorkOrder {
    /// A key's hash picks its worker.
    #[default]
    Key,
    /// A free worker takes the next record.
    None,
}

/// Which offset the poll loop commits in a partition whose records finish out of order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum CommitOffsetRule {
    #[default]
    LowestUnfinished,
    /// The one after it, that is.
    HighestFinished,
}

/// An attempt at a record. A backoff or a delay may come before its work.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Attempt {
    pub work_ms: i64,
    pub done_at: Tick,
}

/// A record that a worker has taken.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Job {
    pub task: Task,
    pub failed_attempts: u32,
    pub attempt: Attempt,
    /// Its partition was revoked meanwhile, so finishing it commits nothing.
    is_revoked: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pool {
    settings: PoolSettings,
    /// By worker.
    pub jobs: Vec<Option<Job>>,
    /// One for each worker if records are ordered by key, or else one for all.
    queues: Vec<QueueSync<Task>>,
    unfinished: RedBlackTreeSetSync<(PartitionId, Offset)>,
    /// The offset after each partition's highest finished one.
    finished_end: LiteMap<PartitionId, Offset>,
    /// What the poll loop has yet to commit, and what it last did.
    pub(crate) uncommitted: LiteMap<PartitionId, Offset>,
    committed: LiteMap<PartitionId, Offset>,
    /// The poll loop may have paused partitions because too many records were queued.
    pub(crate) has_paused: bool,
    pub(crate) is_closing: bool,
    frozen_at: Option<Tick>,
}

impl Pool {
    pub(crate) fn new(settings: PoolSettings) -> Self {
        let queues = if settings.order == WorkOrder::Key { settings.workers } else { 1 };
        Pool {
            settings,
            jobs: vec![None; settings.workers.into()],
            queues: vec![QueueSync::default(); queues.into()],
            unfinished: RedBlackTreeSetSync::default(),
            finished_end: LiteMap::new(),
            uncommitted: LiteMap::new(),
            committed: LiteMap::new(),
            has_paused: false,
            is_closing: false,
            frozen_at: None,
        }
    }

    /// The records that no worker has taken yet.
    #[must_use]
    pub fn queued(&self) -> usize {
        self.queues.iter().map(QueueSync::len).sum()
    }

    pub(crate) fn enqueue(&mut self, task: Task) {
        // The consumer has gone back, so what was finished before says nothing about these records.
        if self.finished_end.get(&task.partition).is_some_and(|end| task.offset < *end) {
            self.finished_end.remove(&task.partition);
        }
        self.unfinished.insert_mut((task.partition, task.offset));
        let hash = match &task.row.key {
            Some(key) => i64::from(java_hash(key)),
            None => task.offset.0,
        };
        let queue = hash.rem_euclid(self.queues.len() as i64) as usize;
        self.queues[queue].enqueue_mut(task);
    }

    /// A free worker, and the record that it takes.
    pub(crate) fn next_start(&self) -> Option<(usize, &Task)> {
        let mut free = (0..self.jobs.len()).filter(|worker| self.jobs[*worker].is_none());
        free.find_map(|worker| Some((worker, self.queues[worker % self.queues.len()].peek()?)))
    }

    pub(crate) fn start(&mut self, worker: usize) {
        let index = worker % self.queues.len();
        let Some(task) = self.queues[index].peek().cloned() else { return };
        self.queues[index].dequeue_mut();
        self.jobs[worker] = Some(Job { task, failed_attempts: 0, attempt: Attempt::default(), is_revoked: false });
    }

    /// The worker whose attempt ends first. A pool that is closing makes no more retries.
    pub(crate) fn next_due(&self) -> Option<(usize, &Job)> {
        let jobs = self.jobs.iter().enumerate().filter_map(|(worker, job)| Some((worker, job.as_ref()?)));
        jobs.filter(|(_, job)| !self.is_closing || job.failed_attempts == 0).min_by_key(|(_, job)| job.attempt.done_at)
    }

    /// Ends the job of [`Pool::next_due`]. Unless it `commits`, that is left to auto-commit.
    pub(crate) fn finish(&mut self, commits: bool) -> Option<Task> {
        let (worker, _) = self.next_due()?;
        let Job { task, is_revoked, .. } = self.jobs[worker].take()?;
        if is_revoked {
            return Some(task);
        }
        let partition = task.partition;
        self.unfinished.remove_mut(&(partition, task.offset));
        let end = task.offset.plus(1).max(self.finished_end.get(&partition).copied().unwrap_or_default());
        self.finished_end.insert(partition, end);
        let lowest = self.unfinished.range((partition, Offset::ZERO)..(partition, end)).next();
        let offset = match (self.settings.commit_offset, lowest) {
            (CommitOffsetRule::LowestUnfinished, Some(&(_, lowest))) => lowest,
            _ => end,
        };
        if commits && self.committed.get(&partition) != Some(&offset) {
            self.uncommitted.insert(partition, offset);
        }
        Some(task)
    }

    pub(crate) fn begin_commit(&mut self) {
        for (partition, offset) in std::mem::take(&mut self.uncommitted) {
            self.committed.insert(partition, offset);
        }
    }

    /// Drops the partition's queued records. A worker can't be stopped, so it finishes the one that it has.
    pub(crate) fn revoke(&mut self, partition: PartitionId) {
        for queue in &mut self.queues {
            *queue = queue.iter().filter(|task| task.partition != partition).cloned().collect();
        }
        for job in self.jobs.iter_mut().flatten() {
            job.is_revoked |= job.task.partition == partition;
        }
        for record in self.unfinished.clone().range((partition, Offset::ZERO)..(partition, Offset(i64::MAX))) {
            self.unfinished.remove_mut(record);
        }
        for offsets in [&mut self.finished_end, &mut self.uncommitted, &mut self.committed] {
            offsets.remove(&partition);
        }
    }

    /// The queued records stay unfinished.
    pub(crate) fn close(&mut self) {
        self.queues.fill(QueueSync::default());
        self.is_closing = true;
    }

    pub(crate) fn set_frozen(&mut self, is_frozen: bool, now: Tick) {
        if let Some(since) = self.frozen_at.take() {
            for job in self.jobs.iter_mut().flatten() {
                job.attempt.done_at = job.attempt.done_at.plus_ms(now.0 - since.0);
            }
        }
        self.frozen_at = is_frozen.then_some(now);
    }
}

/// `String.hashCode()`.
fn java_hash(text: &str) -> i32 {
    text.encode_utf16().fold(0, |hash: i32, unit| hash.wrapping_mul(31).wrapping_add(unit.into()))
}
