//! The events in [`EventKind::Consumer`](super::EventKind::Consumer).

use super::Subject;
use crate::application::{HandlerEvent, Phase};
use crate::command::ConsumerSettings;
use crate::ids::{ConsumerIndex, Tick, TopicName};
use crate::state::{ErrorCode, PendingCommit, ResetCause};

/// Something that happens inside a consumer.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ConsumerEvent {
    /// A consumer without a group starts, but can't look up its first position yet.
    Created(Box<ConsumerSettings>),
    /// It has no position in this partition until a leader can tell it where to start.
    AwaitsReset(ResetCause),
    /// It needs its coordinator in order to join or to commit, but there is none.
    CoordinatorUnavailable,
    /// The application has asked for a commit that is yet to be sent.
    CommitQueued(Box<PendingCommit>),
    /// A commit failed with a retriable error.
    CommitWillBeRetried { error: ErrorCode, retry_at: Tick },
    /// The consumer gives up the pending commit with this index. `CommitRefused` follows with the reason.
    CommitAbandoned(usize),
    /// `close()` has to wait for a commit.
    Closing,
    /// `close()` has returned, and the process has ended.
    Closed,
    /// Each record takes this long to process, starting with the next poll.
    WorkTimeSet { ms: u32 },
    /// Its topic doesn't exist yet.
    #[doc(hidden)]
    AwaitsTopic(TopicName),
    /// `CommitWillBeRetried` for `UNKNOWN_TOPIC_OR_PARTITION`, which the released [`ErrorCode`] lacks.
    #[doc(hidden)]
    CommitTopicUnknown { retry_at: Tick },
    #[doc(hidden)]
    Handler(Box<HandlerEvent>),
    #[doc(hidden)]
    Supervised { delay_ms: u32 },
}

impl ConsumerEvent {
    pub(super) fn subject(&self, id: ConsumerIndex) -> Subject {
        match self {
            Self::Created(_) | Self::Closing | Self::Closed | Self::WorkTimeSet { .. } | Self::Supervised { .. } => {
                Subject::Process(id.into())
            }
            Self::AwaitsReset(_) | Self::Handler(_) => Subject::Position(id),
            Self::CoordinatorUnavailable
            | Self::AwaitsTopic(_)
            | Self::CommitTopicUnknown { .. }
            | Self::CommitWillBeRetried { .. } => Subject::Member(id),
            Self::CommitQueued(_) | Self::CommitAbandoned(_) => Subject::CommittedOffset(id),
        }
    }

    pub(super) fn is_bookkeeping(&self) -> bool {
        match self {
            Self::Handler(event) => match **event {
                HandlerEvent::PhaseEntered(phase) => phase != Phase::Aborting,
                HandlerEvent::Restored { to } => to.is_none(),
                HandlerEvent::TableRestored { ref entries } => entries.is_empty(),
                HandlerEvent::RestoreStarted { from, to } => from >= to,
                HandlerEvent::RestoreFinished { entries } => entries == 0,
                _ => false,
            },
            _ => matches!(self, Self::CommitQueued(_) | Self::CommitAbandoned(_)),
        }
    }
}
