//! What a handler does, and why it can fail.

use super::{Call, CallError, DatabaseName, Entry, HandlerSettings, Outcome, Output, Phase, RowWrite, StoreChange};
use crate::ids::{Offset, PartitionId, RecordId, TopicName};
use std::sync::Arc;

/// Something that a handler does. An event with an offset is about the record there, in the event's partition.
#[derive(Debug, PartialEq, Eq)]
pub enum HandlerEvent {
    Configured(Arc<HandlerSettings>),
    PhaseEntered(Phase),
    /// `output` is the record that is about to be sent, with its topic. For a count, that is its changelog record.
    Processed {
        offset: Offset,
        outcome: Outcome,
        output: Option<(RecordId, TopicName)>,
        /// Further outputs.
        results: Vec<Output>,
        changes: Vec<StoreChange>,
        row: Option<(DatabaseName, RowWrite)>,
        size_bytes: usize,
        call: Option<Call>,
    },
    /// A worker takes a record. Workers are numbered from 0.
    WorkStarted {
        offset: Offset,
        worker: u8,
    },
    WillRetry {
        offset: Offset,
        failure: Failure,
        failed_attempts: u32,
        backoff_ms: u32,
    },
    Skipped {
        offset: Offset,
        failure: Failure,
    },
    DeadLettered {
        offset: Offset,
        failure: Failure,
        output: (RecordId, TopicName),
    },
    /// The next of a record's `results` is about to be sent as `record`.
    ResultSent {
        record: RecordId,
        result: Output,
    },
    /// A join has rebuilt a partition's table from the records before its position.
    TableRestored {
        entries: Vec<Arc<Entry>>,
    },
    /// It empties a partition's store, and will fetch these offsets of its changelog.
    RestoreStarted {
        from: Offset,
        to: Offset,
    },
    /// It has fetched the changelog up to `to`.
    RestoreFetched {
        entries: Vec<Arc<Entry>>,
        to: Offset,
    },
    RestoreFinished {
        entries: usize,
    },
    /// What it does about that is the next event.
    CallFailed {
        offset: Offset,
        call: Call,
    },
    /// The record goes to the retry topic. `attempt` counts from 1.
    Deferred {
        offset: Offset,
        failure: Failure,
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

impl HandlerEvent {
    /// If it ends a failed attempt: the record's offset, and why it failed.
    #[must_use]
    pub fn failure(&self) -> Option<(Offset, Failure)> {
        match *self {
            HandlerEvent::WillRetry { offset, failure, .. }
            | HandlerEvent::Skipped { offset, failure }
            | HandlerEvent::DeadLettered { offset, failure, .. }
            | HandlerEvent::Deferred { offset, failure, .. }
            | HandlerEvent::Threw(Exception::WorkFailed(offset, failure)) => Some((offset, failure)),
            _ => None,
        }
    }
}

/// Why an attempt at a record failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// It matches `fail.on`.
    BadRecord,
    Call(DatabaseName, CallError),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exception {
    WorkFailed(Offset, Failure),
    /// An output couldn't be written.
    SendFailed,
    /// Its producer has crashed, closed or had a fatal error.
    ProducerGone,
    /// This record would take a store past [`Store::ENTRIES_MAX`](super::Store::ENTRIES_MAX).
    StoreFull(Offset),
    /// A partition of its changelog doesn't exist.
    NoChangelog(PartitionId),
}
