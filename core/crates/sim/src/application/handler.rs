//! The loop of a consumer's application: it handles each polled record, and then commits.

use super::{DatabaseName, JoinTables, Row, RowWrite, Service, WriteMode};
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
    pub database: Option<(DatabaseName, WriteMode)>,
    pub commit: CommitMode,
    /// A record whose value contains this always fails.
    pub fail_on: Option<String>,
    pub retries: u32,
    pub retry_backoff_ms: u32,
    pub on_error: OnError,
    /// What the consumer subscribes to, beside its own topic.
    pub other_topics: Vec<TopicName>,
    /// It joins its own topic with the one in `other_topics`.
    pub joins: bool,
    pub service: Option<Service>,
    /// Where a record goes after its retries, before `on_error` applies.
    pub retry_topic: Option<RetryTopic>,
    /// How old a record must be before it is handled.
    pub delay_ms: u32,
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
            database: None,
            commit: CommitMode::After,
            fail_on: None,
            retries: 0,
            retry_backoff_ms: 1_000,
            on_error: OnError::Crash,
            other_topics: Vec::new(),
            joins: false,
            service: None,
            retry_topic: None,
            delay_ms: 0,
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
        self.other_topics.first().copied().filter(|_| self.joins)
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
}

impl Rekey {
    pub(crate) fn key(self, value: &str) -> Option<String> {
        match self {
            Rekey::Field(field) => value.split(',').nth(usize::from(field) - 1).map(str::to_owned),
            Rekey::Hashed(keys) => {
                let hash = value.bytes().fold(0_u32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
                Some(format!("k{}", hash % keys + 1))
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

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Handler {
    pub settings: Arc<HandlerSettings>,
    pub phase: Phase,
    pub tasks: QueueSync<Task>,
    /// How often the first task has failed.
    pub failed_attempts: u32,
    /// For each partition in this poll: its first offset, and the one after the last that was handled.
    pub(crate) offsets: LiteMap<PartitionId, (Offset, Offset)>,
    /// [`Producer::given_up`](crate::state::Producer::given_up) when the processing began.
    pub(crate) failures_before: usize,
    /// Newly assigned partitions whose stored offsets or tables it hasn't restored.
    pub(crate) unrestored: Vec<PartitionId>,
    pub(crate) close_requested: bool,
    pub tables: JoinTables,
}

impl Handler {
    pub(crate) fn new(settings: Arc<HandlerSettings>) -> Self {
        Handler {
            settings,
            phase: Phase::Idle,
            tasks: QueueSync::default(),
            failed_attempts: 0,
            offsets: LiteMap::new(),
            failures_before: 0,
            unrestored: Vec::new(),
            close_requested: false,
            tables: JoinTables::default(),
        }
    }

    pub(crate) fn is_busy(&self) -> bool {
        self.phase != Phase::Idle || !self.unrestored.is_empty()
    }

    pub(crate) fn enter(&mut self, phase: Phase) {
        self.phase = phase;
        if !phase.has_tasks() {
            (self.tasks, self.failed_attempts) = (QueueSync::default(), 0);
        }
        if phase == Phase::Idle {
            self.offsets.clear();
            self.close_requested = false;
        }
    }

    pub(crate) fn enqueue(&mut self, task: Task) {
        self.phase = Phase::Polled;
        self.offsets.entry(task.partition).or_insert((task.offset, task.offset));
        self.tasks.enqueue_mut(task);
    }

    pub(crate) fn finish_task(&mut self) -> Option<Task> {
        let task = self.tasks.peek()?.clone();
        self.tasks.dequeue_mut();
        self.failed_attempts = 0;
        self.offsets.get_mut(&task.partition)?.1 = task.offset.plus(1);
        Some(task)
    }

    pub(crate) fn assigned(&mut self, partition: PartitionId) {
        if (self.settings.joins || self.settings.offset_store().is_some()) && !self.unrestored.contains(&partition) {
            self.unrestored.push(partition);
        }
    }
}

/// Something that a handler does. An event with an offset is about its first task, in the event's partition.
#[derive(Debug, PartialEq, Eq)]
pub enum HandlerEvent {
    Configured(Arc<HandlerSettings>),
    PhaseEntered(Phase),
    /// `output` is the record that is about to be sent, with its topic.
    Processed {
        offset: Offset,
        output: Option<(RecordId, TopicName)>,
        row: Option<(DatabaseName, RowWrite)>,
        size_bytes: usize,
    },
    WillRetry {
        offset: Offset,
        failed_attempts: u32,
    },
    Skipped {
        offset: Offset,
    },
    DeadLettered {
        offset: Offset,
        output: (RecordId, TopicName),
    },
    /// A join has stored the record, and found no partner.
    Unmatched {
        offset: Offset,
    },
    /// A join has stored the record, and found its partner. `left` is whichever is from the consumer's own topic.
    Joined {
        offset: Offset,
        left: RecordId,
        output: (RecordId, TopicName),
    },
    /// A join has rebuilt a partition's table from the records before its position.
    TableRestored {
        rows: Vec<(RecordId, Row)>,
    },
    /// What it does about that is the next event.
    CallFailed {
        offset: Offset,
        service: DatabaseName,
    },
    /// The record goes to the retry topic. `attempt` counts from 1.
    Deferred {
        offset: Offset,
        output: (RecordId, TopicName),
        attempt: u32,
    },
    /// It seeks back to records that it has to handle again.
    Rewound {
        to: Offset,
    },
    /// It has looked up a new partition's offset in its database, and seeks there if it found one.
    Restored {
        to: Option<Offset>,
    },
    /// It will close once it has finished and committed the poll.
    CloseRequested,
    /// Its process crashes next.
    Threw(Exception),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exception {
    BadRecord(Offset),
    /// An output couldn't be written.
    SendFailed,
    /// Its producer has crashed, closed or had a fatal error.
    ProducerGone,
}
