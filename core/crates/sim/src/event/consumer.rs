//! What happens in a consumer and its application.

use super::Subject;
use crate::application::{HandlerEvent, Phase};
use crate::command::{ConsumerSettings, OffsetReset};
use crate::groups::member::{Member, MemberTurn};
use crate::ids::{ConsumerIndex, LeaderEpoch, Offset, RecordId, Tick, TopicName};
use crate::rules::fold::{Fold, Program};
use crate::state::{ErrorCode, NoOffset, PauseReason, PendingCommit, ResetCause, StoredBatch};
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum ConsumerEvent {
    /// A consumer without a committed offset begins where auto.offset.reset says.
    ConsumerAdded { settings: ConsumerSettings, position: Offset },
    /// The process is new: the position comes from the committed offset, or from auto.offset.reset.
    ConsumerRestarted { from: Offset, to: Offset },
    /// A consumer has no offset to read from, and was told to look for none.
    ConsumerStopped { why: NoOffset },
    /// A member of a group has taken its next step; from here on it is this.
    MemberTurned { turn: MemberTurn, member: Arc<Member> },
    /// A member reads this partition from now on, from the group's committed offset.
    PartitionAssigned {
        position: Offset,
        /// An open transaction may still change where it begins, so it waits.
        unstable: bool,
    },
    /// A member lets go of this partition. `lost`: somebody else may have it already.
    PartitionRevoked { lost: bool },
    /// Batches came and lie in the consumer's memory.
    RecordsFetched { batches: Vec<Arc<StoredBatch>> },
    /// `poll()` returned records; the position moves behind the last of them.
    RecordsRead {
        records: Vec<(Offset, RecordId)>,
        position: Offset,
        /// The leader epoch of the last of them.
        epoch: LeaderEpoch,
        /// How long each of them takes. It is empty if none takes any time.
        work_ms: Vec<u32>,
        busy_until: Tick,
    },
    /// What a consumer has fetched up to here is not for its program: markers, and for some what was aborted.
    RecordsSkipped { from: Offset, to: Offset },
    /// A program folded a record into its table: the row of this key changed, or went.
    RowChanged { offset: Offset, key: String, from: Option<i64>, to: Option<i64> },
    /// A program looked at a record and left its table as it was.
    RowLeft { offset: Offset, key: String, why: Fold },
    /// Another program took over: its table is empty, and it reads from the log start.
    ProgramDeployed { program: Program, to: Offset },
    /// The position lay outside the log; auto.offset.reset moved it.
    PositionReset { from: Offset, to: Offset, reset: OffsetReset },
    PositionSought { from: Offset, to: Offset },
    /// `pause()`: polls return nothing from this partition, and it is no longer fetched.
    Paused(PauseReason),
    /// `resume()`, after a pause for this reason.
    Resumed(PauseReason),
    /// What the consumer has read is in the leader's log still.
    PositionValidated,
    /// What the consumer read last is not in the leader's log: it goes back to where the two part (KIP-320).
    TruncationDetected { from: Offset, to: Offset },
    /// What was read so far is committed inside `poll()`.
    AutoCommitted,
    CommitConfirmed { offset: Offset },
    /// A commit has failed and won't be retried.
    CommitRefused { error: ErrorCode },

    /// A consumer without a group starts, but can't look up its first position yet.
    Created(Box<ConsumerSettings>),
    /// It has no position in this partition until a leader can tell it where to start.
    AwaitsReset(ResetCause),
    /// It needs its coordinator in order to join or to commit, but there is none.
    CoordinatorUnavailable,
    /// The application has asked for a commit that is yet to be sent.
    CommitQueued(Box<PendingCommit>),
    /// A commit failed with a retriable error.
    CommitWillBeRetried {
        error: ErrorCode,
        retry_at: Tick,
    },
    /// The consumer gives up the pending commit with this index. `CommitRefused` follows with the reason.
    CommitAbandoned(usize),
    /// `close()` has to wait for a commit.
    Closing,
    /// `close()` has returned, and the process has ended.
    Closed,
    /// Each record takes this long to process, starting with the next poll.
    WorkTimeSet {
        ms: u32,
    },
    /// Its topic doesn't exist yet.
    AwaitsTopic(TopicName),
    Handler(Box<HandlerEvent>),
    Supervised {
        delay_ms: u32,
    },
}

impl ConsumerEvent {
    pub(super) fn subjects(&self, id: ConsumerIndex) -> Vec<Subject> {
        vec![match self {
            Self::Created(_) | Self::Closing | Self::Closed | Self::WorkTimeSet { .. } | Self::Supervised { .. } => {
                Subject::Process(id.into())
            }
            Self::ConsumerAdded { .. }
            | Self::ConsumerRestarted { .. }
            | Self::ConsumerStopped { .. }
            | Self::PartitionAssigned { .. }
            | Self::PartitionRevoked { .. }
            | Self::RecordsFetched { .. }
            | Self::RecordsRead { .. }
            | Self::RecordsSkipped { .. }
            | Self::PositionReset { .. }
            | Self::PositionSought { .. }
            | Self::Paused(_)
            | Self::Resumed(_)
            | Self::PositionValidated
            | Self::TruncationDetected { .. }
            | Self::AutoCommitted
            | Self::AwaitsReset(_)
            | Self::Handler(_) => Subject::Position(id),
            Self::MemberTurned { .. }
            | Self::CoordinatorUnavailable
            | Self::AwaitsTopic(_)
            | Self::CommitWillBeRetried { .. } => Subject::Member(id),
            Self::CommitQueued(_)
            | Self::CommitAbandoned(_)
            | Self::CommitConfirmed { .. }
            | Self::CommitRefused { .. } => Subject::CommittedOffset(id),
            Self::RowChanged { .. } | Self::RowLeft { .. } => Subject::Table(id),
            Self::ProgramDeployed { .. } => return vec![Subject::Table(id), Subject::Position(id)],
        }]
    }

    pub(super) fn is_bookkeeping(&self) -> bool {
        match self {
            Self::Handler(event) => match **event {
                HandlerEvent::PhaseEntered(phase) => phase != Phase::Aborting,
                HandlerEvent::WorkStarted { .. } => true,
                HandlerEvent::Restored { to } => to.is_none(),
                HandlerEvent::TableRestored { ref entries } => entries.is_empty(),
                HandlerEvent::RestoreStarted { from, to } => from >= to,
                HandlerEvent::RestoreFinished { entries } => entries == 0,
                _ => false,
            },
            _ => matches!(
                self,
                Self::RecordsFetched { .. }
                    | Self::PositionValidated
                    | Self::AutoCommitted
                    | Self::MemberTurned { turn: MemberTurn::Beats, .. }
                    | Self::CommitQueued(_)
                    | Self::CommitAbandoned(_)
            ),
        }
    }
}
