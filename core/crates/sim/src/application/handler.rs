//! The loop of a consumer's application: it handles each polled record, and then commits.

use super::{DatabaseName, Operator, Output, Pool, PoolSettings, Row, Service, Store, WriteMode};
use crate::ids::{Offset, PartitionId, ProducerIndex, RecordId, Tick, TopicName};
use litemap::LiteMap;
use rpds::QueueSync;
use std::sync::Arc;

/// What the `process` command sets.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct HandlerSettings {
    /// It runs in the consumer's process, and writes the output and the dead letters.
    pub producer: Option<ProducerIndex>,
    pub output: Option<TopicName>,
    pub rekey: Option<Rekey>,
    /// A forwarded or joined record keeps its input's timestamp, as in Kafka Streams. Other operators always do.
    pub keeps_timestamp: bool,
    pub database: Option<(DatabaseName, WriteMode)>,
    pub commit: CommitMode,
    /// A record whose value contains this always fails.
    pub fail_on: Option<String>,
    pub retries: u32,
    pub retry_backoff_ms: u32,
    /// The backoff doubles after each failure, up to this. `None` keeps it constant.
    pub retry_backoff_max_ms: Option<u32>,
    pub retry_wait: RetryWait,
    pub on_error: OnError,
    /// Topics whose records it handles like those of its own.
    pub other_topics: Vec<TopicName>,
    pub operator: Operator,
    pub service: Option<Service>,
    /// Where a record goes after its retries, before `on_error` applies.
    pub retry_topic: Option<RetryTopic>,
    /// How old a record must be before it is handled.
    pub delay_ms: u32,
    /// The script makes its calls, and it only keeps track of the records that are left.
    pub is_manual: bool,
    /// `None` does the work in the poll loop.
    pub pool: Option<PoolSettings>,
}

/// How a handler spends its backoff.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum RetryWait {
    #[default]
    Sleep,
    /// It pauses the partition, seeks back to the record, and keeps polling.
    Pause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RetryTopic {
    pub topic: TopicName,
    /// How often one record may go there.
    pub attempts: u32,
}

impl RetryTopic {
    pub const ATTEMPTS: u32 = 3;
}

impl Default for HandlerSettings {
    fn default() -> Self {
        HandlerSettings {
            producer: None,
            output: None,
            rekey: None,
            keeps_timestamp: false,
            database: None,
            commit: CommitMode::After,
            fail_on: None,
            retries: 0,
            retry_backoff_ms: 1_000,
            retry_backoff_max_ms: None,
            retry_wait: RetryWait::Sleep,
            on_error: OnError::Crash,
            other_topics: Vec::new(),
            operator: Operator::Forward,
            service: None,
            retry_topic: None,
            delay_ms: 0,
            is_manual: false,
            pool: None,
        }
    }
}

impl HandlerSettings {
    /// The database that has its offsets, if one does.
    pub(crate) fn offset_store(&self) -> Option<DatabaseName> {
        self.database.filter(|(_, mode)| *mode == WriteMode::WithOffset).map(|(name, _)| name)
    }

    /// The topic that it joins its own with.
    #[must_use]
    pub fn join_topic(&self) -> Option<TopicName> {
        if let Operator::Join(topic) = self.operator { Some(topic) } else { None }
    }

    /// What the consumer subscribes to, beside its own topic.
    pub(crate) fn subscriptions(&self) -> impl Iterator<Item = TopicName> {
        self.other_topics.iter().copied().chain(self.operator.second_input())
    }

    /// Whether it can spend a backoff with its partition paused. A store would have to be restored after the seek.
    #[must_use]
    pub fn can_pause(&self) -> bool {
        self.pool.is_none() && self.join_topic().is_none() && !self.operator.has_changelog()
    }

    /// The wait after a record's attempt with this number has failed.
    #[must_use]
    pub fn backoff_ms(&self, failed_attempts: u32) -> u32 {
        let doubled = self.retry_backoff_ms.saturating_mul(2_u32.saturating_pow(failed_attempts.saturating_sub(1)));
        doubled.min(self.retry_backoff_max_ms.unwrap_or(self.retry_backoff_ms))
    }

    pub(crate) fn fails_on(&self, row: &Row) -> bool {
        self.fail_on.as_deref().zip(row.value.as_deref()).is_some_and(|(text, value)| value.contains(text))
    }
}

/// When a handler without a transaction commits its offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CommitMode {
    /// Once a poll's records are handled and their output is acknowledged.
    After,
    /// As soon as a poll returns.
    Before,
    /// Only through `enable.auto.commit`, which doesn't wait for the output.
    Auto,
}

/// What happens to a record that has used up its retries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OnError {
    Crash,
    Skip,
    DeadLetter(TopicName),
    /// A share consumer hands it back to its group.
    Release,
}

/// How an output gets its key. Without one, it keeps its input's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rekey {
    /// A comma-separated field of the value, counted from 1.
    Field(u8),
    /// One of `k1` to `kN`, by the value's hash. It stands for a field that generated values don't have.
    Hashed(u32),
    /// `ada` for the windowed result `ada@60000` (Kafka Streams: `Windowed.key`). Any other key stays as it is.
    WithoutWindow,
}

impl Rekey {
    pub(crate) fn key(self, row: &Row) -> Option<String> {
        let value = row.value.as_deref();
        match self {
            Rekey::Field(field) => value?.split(',').nth(usize::from(field) - 1).map(str::to_owned),
            Rekey::Hashed(keys) => {
                let hash = value?.bytes().fold(0_u32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
                Some(format!("k{}", hash % keys + 1))
            }
            Rekey::WithoutWindow => {
                let key = row.key.as_deref()?;
                let windowed = key.rsplit_once('@').filter(|(_, start)| start.parse::<i64>().is_ok());
                Some(windowed.map_or(key, |(plain, _)| plain).to_owned())
            }
        }
    }
}

/// Where a handler is with one poll's records. The consumer only polls while it is `Idle`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    Idle,
    Polled,
    CommittingFirst,
    Processing,
    /// It is waiting for its output to be acknowledged.
    Flushing,
    Committing,
    Aborting,
}

impl Phase {
    /// Entering any other phase drops the records that are left.
    #[must_use]
    pub fn has_tasks(self) -> bool {
        matches!(self, Phase::Polled | Phase::CommittingFirst | Phase::Processing)
    }
}

/// A record that was polled, but hasn't been handled.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Task {
    pub partition: PartitionId,
    pub offset: Offset,
    pub record: RecordId,
    pub timestamp: Tick,
    pub row: Row,
}

/// A record that has failed, and that its handler has yet to try again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Backoff {
    pub partition: PartitionId,
    pub offset: Offset,
    pub record: RecordId,
    pub failed_attempts: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Handler {
    pub settings: Arc<HandlerSettings>,
    pub phase: Phase,
    pub tasks: QueueSync<Task>,
    /// How often the first task has failed.
    pub(crate) failed_attempts: u32,
    /// How long the first task's attempt takes. It ends when the consumer is no longer busy.
    pub(crate) attempt_ms: i64,
    /// With [`RetryWait::Pause`], the records that it has gone back to.
    pub(crate) backoffs: LiteMap<PartitionId, Backoff>,
    /// If it has one, `tasks` stays empty.
    pub pool: Option<Pool>,
    /// For each partition in this poll: its first offset, and the one after the last that was handled.
    pub(crate) offsets: LiteMap<PartitionId, (Offset, Offset)>,
    /// [`Producer::given_up`](crate::state::Producer::given_up) when the processing began.
    pub(crate) failures_before: usize,
    /// Newly assigned partitions whose stored offsets or stores it hasn't begun to restore.
    pub(crate) unrestored: Vec<PartitionId>,
    /// Partitions whose changelogs it is fetching.
    pub(crate) restoring: Vec<PartitionId>,
    pub(crate) close_requested: bool,
    /// Only for the partitions that it owns.
    pub stores: LiteMap<PartitionId, Store>,
    /// The last record's outputs after its first, which are sent one by one.
    pub(crate) results: QueueSync<Output>,
}

impl Handler {
    pub(crate) fn new(settings: Arc<HandlerSettings>) -> Self {
        Handler {
            pool: settings.pool.map(Pool::new),
            attempt_ms: 0,
            backoffs: LiteMap::new(),
            settings,
            phase: Phase::Idle,
            tasks: QueueSync::default(),
            failed_attempts: 0,
            offsets: LiteMap::new(),
            failures_before: 0,
            unrestored: Vec::new(),
            close_requested: false,
            restoring: Vec::new(),
            stores: LiteMap::new(),
            results: QueueSync::default(),
        }
    }

    pub(crate) fn is_busy(&self) -> bool {
        self.phase != Phase::Idle
            || !self.unrestored.is_empty() && !self.settings.operator.has_changelog()
            || self.pool.as_ref().is_some_and(|pool| pool.is_closing)
    }

    /// Whether it has records to finish or to commit. Workers that are closing give up those that they are retrying.
    pub(crate) fn has_work(&self) -> bool {
        let is_working = |pool: &Pool| pool.queued() > 0 || pool.next_due().is_some() || !pool.uncommitted.is_empty();
        self.phase != Phase::Idle || self.pool.as_ref().is_some_and(is_working)
    }

    /// The record whose attempt ends next, and how often it has failed.
    pub(crate) fn current_task(&self) -> Option<(&Task, u32)> {
        match &self.pool {
            Some(pool) => pool.next_due().map(|(_, job)| (&job.task, job.failed_attempts)),
            None => self.tasks.peek().map(|task| (task, self.failed_attempts)),
        }
    }

    /// The records that it is retrying.
    pub fn retrying(&self) -> impl Iterator<Item = Backoff> {
        let jobs = self.pool.iter().flat_map(|pool| pool.jobs.iter().flatten());
        let in_loop = self.tasks.peek().filter(|task| !self.backoffs.contains_key(&task.partition));
        let tasks = jobs.map(|job| (&job.task, job.failed_attempts)).chain(in_loop.zip(Some(self.failed_attempts)));
        let in_place = tasks.filter(|(_, failed_attempts)| *failed_attempts > 0).map(|(task, failed_attempts)| {
            Backoff { partition: task.partition, offset: task.offset, record: task.record, failed_attempts }
        });
        in_place.chain(self.backoffs.values().copied())
    }

    /// Its process has ended.
    pub(crate) fn reset(&mut self) {
        self.enter(Phase::Idle);
        self.backoffs.clear();
        self.pool = self.settings.pool.map(Pool::new);
    }

    pub(crate) fn revoke(&mut self, partition: PartitionId) {
        self.backoffs.remove(&partition);
        if let Some(pool) = &mut self.pool {
            pool.revoke(partition);
        }
    }

    /// The first task has failed, and the rest of its partition waits until that is polled again.
    pub(crate) fn back_off(&mut self, failed_attempts: u32) {
        let Some(&Task { partition, offset, record, .. }) = self.tasks.peek() else { return };
        self.backoffs.insert(partition, Backoff { partition, offset, record, failed_attempts });
        self.tasks = self.tasks.iter().filter(|task| task.partition != partition).cloned().collect();
        self.load_failed_attempts();
    }

    /// The first task has failed, and stays first. Earlier settings may have left it among the `backoffs`.
    pub(crate) fn sleep(&mut self, failed_attempts: u32) {
        self.failed_attempts = failed_attempts;
        if let Some(task) = self.tasks.peek() {
            self.backoffs.remove(&task.partition);
        }
    }

    pub(crate) fn load_failed_attempts(&mut self) {
        let backoff = self
            .tasks
            .peek()
            .and_then(|task| self.backoffs.get(&task.partition).filter(|backoff| backoff.offset == task.offset));
        self.failed_attempts = backoff.map_or(0, |backoff| backoff.failed_attempts);
    }

    #[must_use]
    pub fn is_restored(&self, partition: PartitionId) -> bool {
        self.stores.contains_key(&partition)
            && !self.unrestored.contains(&partition)
            && !self.restoring.contains(&partition)
    }

    /// A join's records that have no partner, each with its partition and key.
    pub fn unmatched(&self, source: TopicName) -> impl Iterator<Item = (PartitionId, &str, RecordId)> {
        self.stores.iter().filter(|_| self.settings.join_topic().is_some()).flat_map(move |(partition, store)| {
            let other = self.settings.operator.copartition(*partition, source).and_then(|id| self.stores.get(&id));
            let entries = store.entries.iter();
            let unmatched = entries.filter(move |(_, entry)| other.and_then(|it| it.partner_of(&entry.row)).is_none());
            unmatched.map(|(key, entry)| (*partition, key.key.as_str(), entry.record))
        })
    }

    pub(crate) fn enter(&mut self, phase: Phase) {
        self.phase = phase;
        if !phase.has_tasks() {
            (self.tasks, self.results, self.failed_attempts) = (QueueSync::default(), QueueSync::default(), 0);
        }
        if let (Phase::Committing, Some(pool)) = (phase, &mut self.pool) {
            pool.begin_commit();
        }
        if phase == Phase::Idle {
            self.offsets.clear();
            self.close_requested = false;
        }
    }

    pub(crate) fn enqueue(&mut self, task: Task) {
        if let Some(pool) = &mut self.pool {
            return pool.enqueue(task);
        }
        if !self.settings.is_manual {
            self.phase = Phase::Polled;
        }
        self.offsets.entry(task.partition).or_insert((task.offset, task.offset));
        self.tasks.enqueue_mut(task);
    }

    pub(crate) fn finish_task(&mut self) -> Option<Task> {
        if let Some(pool) = &mut self.pool {
            return pool.finish(self.settings.commit == CommitMode::After);
        }
        let task = self.tasks.peek()?.clone();
        self.tasks.dequeue_mut();
        self.backoffs.retain(|partition, backoff| *partition != task.partition || backoff.offset > task.offset);
        self.load_failed_attempts();
        self.offsets.get_mut(&task.partition)?.1 = task.offset.plus(1);
        Some(task)
    }

    pub(crate) fn has_store_for(&self, partition: PartitionId) -> bool {
        self.settings.join_topic().is_some() || self.settings.operator.changelog_of(partition).is_some()
    }

    pub(crate) fn assigned(&mut self, partition: PartitionId) {
        let has_state = self.has_store_for(partition) || self.settings.offset_store().is_some();
        if has_state && !self.unrestored.contains(&partition) {
            self.unrestored.push(partition);
        }
    }
}
