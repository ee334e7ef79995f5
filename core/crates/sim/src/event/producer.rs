//! What happens in a producer and its application.

use super::{PendingSend, Subject};
use crate::application::{DatabaseEvent, DatabaseName};
use crate::command::ProducerSettings;
use crate::event::{ConnectionEvent, ConnectionEventKind};
use crate::ids::{BrokerId, Offset, ProducerIdAndEpoch, ProducerIndex, RecordId};
use crate::state::{Again, BlockedSend, BlockingCall, Call, ErrorCode, Sticky, StoredBatch, Traffic, Transacting};
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum ProducerEvent {
    ProducerAdded { settings: ProducerSettings },
    /// An idempotent producer has a new id, or its next epoch. What was under way is numbered anew.
    ProducerIdAssigned { identity: ProducerIdAndEpoch },
    /// The program with this producer has ended without a flush. When it is used next, it has started anew.
    ProducerEnded {
        /// They were in its open batches, and nowhere else.
        unsent: Vec<RecordId>,
    },
    /// A transactional producer has taken a step, or has something else to ask; from here on it is this.
    ProducerTurned {
        /// Where it is in its transaction has changed.
        news: bool,
        transacting: Arc<Transacting>,
    },
    /// `send()` put a record into the open batch; no broker has it yet.
    /// If it `is_spread`, it has no key and names no partition, so the producer has chosen one.
    RecordAccumulated { record: PendingSend, is_spread: bool },
    /// A record without a key went to the partition that its producer sticks to. From here on it sticks to this one.
    StuckTo { sticky: Sticky },
    /// `flush()`: the open batch need not linger.
    FlushAsked,
    /// The producer heard that its batch is stored as its acks asked.
    Acknowledged { records: Vec<RecordId>, base: Offset },
    /// The producer gave up on a batch, or was refused; whether the records are in a log it can't know.
    SendFailed { records: Vec<RecordId>, error: ErrorCode },
    /// A batch failed, and the producer will send it again. Whether the records are in a log it can't know.
    SendWillBeRetried { again: Again, error: ErrorCode },
    /// acks=0: the producer forgets the batch as it leaves.
    SentWithoutAnswer { records: Vec<RecordId> },

    /// The application will make this call after those that are already queued.
    CallQueued(Call),
    /// The first queued call is made or abandoned. A series of sends that runs to its end needs no such event.
    CallDequeued,
    SendBlocked(BlockedSend),
    /// The call throws a `TimeoutException`. Its request carries on in the background.
    CallTimedOut {
        call: BlockingCall,
        max_block_ms: i64,
        has_coordinator: bool,
    },
    /// `None` stops the traffic.
    TrafficSet(Option<Traffic>),
    TrafficDue,
    /// `close()` was called, and waits for every batch to complete.
    Closing,
    Closed,
    /// No broker can give the producer an id at the moment.
    ProducerIdUnavailable,
    /// These replace a batch that was too large for the broker.
    BatchSplit(Vec<Arc<StoredBatch>>),
    /// A broker rejected an `acks=0` batch. It can't reply, so it closes the connection.
    RejectedSilently {
        broker: BrokerId,
        records: Vec<RecordId>,
        error: ErrorCode,
    },
    /// The index is that of an external client, which may consume as well.
    External(ConnectionEvent),
    Database(DatabaseName, DatabaseEvent),
}

impl ProducerEvent {
    pub(super) fn subjects(&self, producer: ProducerIndex) -> Vec<Subject> {
        let records = match self {
            Self::RecordAccumulated { record, .. } => vec![record.name],
            Self::SendBlocked(blocked) => vec![blocked.record],
            Self::BatchSplit(parts) => parts.iter().flat_map(|part| part.names.iter().copied()).collect(),
            Self::SendWillBeRetried { again, .. } => again.batch.names.to_vec(),
            Self::Acknowledged { records, .. }
            | Self::SendFailed { records, .. }
            | Self::SentWithoutAnswer { records }
            | Self::RejectedSilently { records, .. }
            | Self::ProducerEnded { unsent: records } => records.clone(),
            _ => Vec::new(),
        };
        records.into_iter().map(Subject::Record).chain([Subject::Producer(producer)]).collect()
    }

    pub(super) fn is_of_partition(&self) -> bool {
        match self {
            Self::RecordAccumulated { .. }
            | Self::Acknowledged { .. }
            | Self::SendWillBeRetried { .. }
            | Self::SentWithoutAnswer { .. }
            | Self::BatchSplit(_)
            | Self::RejectedSilently { .. } => true,
            Self::SendFailed { error, .. } => !error.is_raised_by_send(),
            _ => false,
        }
    }

    pub(super) fn is_bookkeeping(&self) -> bool {
        if let ProducerEvent::External(event) = self {
            use ConnectionEventKind::{ClosedByClient, NameBound, RequestCompleted, RequestValidated};
            return matches!(
                event.kind,
                ClosedByClient | NameBound { .. } | RequestCompleted { .. } | RequestValidated(..)
            );
        }
        matches!(
            self,
            ProducerEvent::SentWithoutAnswer { .. }
                | ProducerEvent::StuckTo { .. }
                | ProducerEvent::ProducerTurned { news: false, .. }
                | ProducerEvent::CallQueued(_)
                | ProducerEvent::CallDequeued
                | ProducerEvent::TrafficDue
                | ProducerEvent::Database(_, DatabaseEvent::OutboxPolled { .. })
        )
    }
}
