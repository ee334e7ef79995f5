//! One record from `send()` to the leader's log: its state, and the explanation if it was harmed.

use std::sync::Arc;

use super::account::WriteState;
use super::cluster::Cluster;
use super::finding::{Findings, Reason, Stamp};
use super::journeys::Input;
use super::{Cause, Client, FindingKind};
use crate::command::{Acks, ProducerSettings};
use crate::event::Event;
use crate::ids::{PartitionId, ProducerIndex};
use crate::world::ErrorCode;

/// What the application knows about a record.
#[derive(Clone, Debug)]
pub(super) enum Outcome {
    Pending,
    Acknowledged,
    Failed(Arc<Reason>),
    /// Its transaction can't commit.
    Abandoned,
    /// Its producer crashed before `send()` returned, or is that of a handler or a relay, which will send it again.
    Interrupted,
    /// It was sent with `acks=0`.
    Forgotten,
    /// Its producer crashed while it was pending.
    Orphaned(Stamp),
    /// An external client's record below the high watermark counts as acknowledged. This one is still above it.
    Unreplicated,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Visibility {
    Visible,
    InTransaction,
    Aborted,
}

#[derive(Clone, Debug)]
pub(super) struct SentRecord {
    /// Only its topic is known until the record is `accumulated`.
    pub partition: PartitionId,
    pub accumulated: bool,
    pub settings: Arc<ProducerSettings>,
    pub created: Stamp,
    pub outcome: Outcome,
    pub visibility: Visibility,
    /// Its sequence number when it was last sent, or `None` if it never was.
    pub sequence: Option<i32>,
    /// Requests on the network that carry it.
    pub in_transit: u32,
    /// Copies in the leader's log, including those that were cleaned up.
    pub copies: u32,
    pub is_in_deleted_topic: bool,
    /// The error of its last retry, and the first retry with that error.
    pub retry: Option<(ErrorCode, Stamp)>,
    /// Why it isn't in the log, if that is known.
    pub missing: Option<Arc<Reason>>,
    /// When its last copy was stored.
    pub stored: Stamp,
    pub is_out_of_order: bool,
    /// What a handler or a relay made it from.
    pub input: Option<Input>,
    /// An earlier output of that input failed in the same way.
    pub has_failed_before: bool,
}

impl SentRecord {
    pub(super) fn new(partition: PartitionId, settings: Arc<ProducerSettings>, created: Stamp) -> Self {
        let visibility =
            if settings.transactional_id.is_some() { Visibility::InTransaction } else { Visibility::Visible };
        SentRecord {
            partition,
            accumulated: false,
            settings,
            created,
            outcome: Outcome::Pending,
            visibility,
            sequence: None,
            in_transit: 0,
            copies: 0,
            is_in_deleted_topic: false,
            retry: None,
            missing: None,
            stored: created,
            is_out_of_order: false,
            input: None,
            has_failed_before: false,
        }
    }

    /// A record that was only a count, because nothing was wrong with it.
    pub(super) fn unharmed(partition: PartitionId, settings: Arc<ProducerSettings>, now: Stamp) -> Self {
        let outcome = if settings.acks == Acks::None { Outcome::Forgotten } else { Outcome::Acknowledged };
        SentRecord {
            accumulated: true,
            outcome,
            visibility: Visibility::Visible,
            sequence: Some(0),
            copies: 1,
            ..SentRecord::new(partition, settings, now)
        }
    }

    pub(super) fn is_unharmed(&self) -> bool {
        matches!(self.outcome, Outcome::Acknowledged | Outcome::Forgotten)
            && (self.visibility, self.copies, self.in_transit) == (Visibility::Visible, 1, 0)
            && !self.is_out_of_order
    }

    /// The one rule for its state. A loss is what remains, so it needs no known cause.
    pub(super) fn state(&self) -> WriteState {
        match (&self.outcome, self.visibility, self.copies) {
            (Outcome::Pending, ..) | (Outcome::Unreplicated, _, 1..) => WriteState::Pending,
            (Outcome::Failed(_), ..) => WriteState::Failed,
            (Outcome::Abandoned, ..) | (_, Visibility::Aborted, _) => WriteState::Aborted,
            (Outcome::Unreplicated, ..) => WriteState::Interrupted,
            (_, Visibility::InTransaction, 1..) => WriteState::InTransaction,
            _ if self.copies > 0 || self.is_in_deleted_topic => WriteState::Stored,
            (Outcome::Forgotten | Outcome::Orphaned(_) | Outcome::Interrupted, ..) if self.in_transit > 0 => {
                WriteState::Pending
            }
            (Outcome::Interrupted, ..) => WriteState::Interrupted,
            _ => WriteState::Lost,
        }
    }

    /// Whether it is settled that no `read_committed` consumer gets it.
    pub(super) fn is_discarded(&self) -> bool {
        let is_absent = self.copies == 0 && self.in_transit == 0 && !self.is_in_deleted_topic;
        self.visibility == Visibility::Aborted || is_absent && !matches!(self.outcome, Outcome::Pending)
    }

    pub(super) fn is_duplicated(&self) -> bool {
        self.copies > 1 && self.visibility != Visibility::Aborted
    }

    pub(super) fn report(&self, producer: ProducerIndex, findings: &mut Findings) {
        let mut report = |kind, reason| {
            let finding = findings.entry(kind, Some(Client::Producer(producer)), reason);
            let is_retry = self.has_failed_before && kind == FindingKind::Failed;
            *if is_retry { &mut finding.retries } else { &mut finding.records } += 1;
            finding.partitions.extend(self.accumulated.then_some(self.partition));
        };
        let missing = || self.missing.as_deref().copied().unwrap_or(Cause::Unexplained.at(self.created));
        match (self.state(), &self.outcome) {
            (_, Outcome::Failed(reason)) if self.copies > 0 => report(FindingKind::FailedButStored, **reason),
            (_, Outcome::Failed(reason)) => report(FindingKind::Failed, **reason),
            (WriteState::Lost, Outcome::Acknowledged) => report(FindingKind::Lost, missing()),
            (WriteState::Lost, Outcome::Orphaned(crash)) => {
                report(FindingKind::LostSilently, self.why_buffered(*crash))
            }
            (WriteState::Lost, _) => report(FindingKind::LostSilently, missing()),
            _ => {}
        }
        let ProducerSettings { idempotence, max_in_flight, .. } = *self.settings;
        let at = self.retry.map_or(self.stored, |(_, at)| at);
        if self.is_duplicated() {
            report(FindingKind::Duplicated, Cause::Retried { idempotence }.at(at));
        }
        if self.is_out_of_order && self.copies > 0 && self.visibility != Visibility::Aborted {
            let cause = match self.retry {
                Some(_) => Cause::Overtaken { idempotence, max_in_flight },
                None => Cause::OvertakenInTransit { idempotence, max_in_flight },
            };
            report(FindingKind::Reordered, cause.at(at));
        }
    }

    /// Lingering only delays the first attempt.
    fn why_buffered(&self, crash: Stamp) -> Reason {
        let linger_ms = self.settings.linger_ms;
        let was_lingering = self.sequence.is_none() && crash.tick < self.created.tick.plus_ms(linger_ms.into());
        match self.missing.as_deref().map(|reason| reason.cause) {
            Some(cause @ (Cause::CrashedBelowMinInSync { .. } | Cause::DualWrite)) => cause.at(crash),
            _ if was_lingering => Cause::ProducerCrashed { linger_ms }.at(crash),
            _ => Cause::CrashedWhileRetrying { last_error: self.retry.map(|(error, _)| error) }.at(crash),
        }
    }

    /// Why the batch that begins with this record failed. Aborting a transaction isn't a failure.
    pub(super) fn why_failed(
        &self,
        event: &Event,
        error: ErrorCode,
        expected_sequence: i32,
        cluster: &Cluster,
    ) -> Option<Reason> {
        let ProducerSettings { delivery_timeout_ms: timeout_ms, buffer_memory_bytes, max_block_ms, .. } =
            *self.settings;
        let expired = matches!(error, ErrorCode::DeliveryTimeout | ErrorCode::ExpiredUnsent);
        let (error, at) = self.retry.filter(|_| expired).unwrap_or((error, event.into()));
        Some(match error {
            ErrorCode::TransactionAborted => return None,
            _ if self.accumulated && self.sequence.is_none() && !expired => Cause::TransactionFailed.at(at),
            ErrorCode::RecordTooLarge => {
                Cause::RequestTooLarge { max_bytes: self.settings.max_request_size_bytes }.at(at)
            }
            ErrorCode::MessageTooLarge => {
                Cause::BatchTooLarge { max_bytes: cluster.max_message_bytes(self.partition.topic) }.at(at)
            }
            ErrorCode::RecordExceedsBuffer | ErrorCode::BatchExceedsBuffer => {
                Cause::LargerThanBuffer { buffer_memory_bytes }.at(at)
            }
            ErrorCode::BufferExhausted => Cause::BufferFull { buffer_memory_bytes, max_block_ms }.at(at),
            ErrorCode::MetadataTimeout => Cause::NoMetadata { topic: self.partition.topic, max_block_ms }.at(at),
            ErrorCode::InvalidRecord => Cause::MissingKey.at(at),
            ErrorCode::NotEnoughReplicas | ErrorCode::NotEnoughReplicasAfterAppend => {
                let min_in_sync = cluster.topic(self.partition.topic).settings.min_in_sync;
                Cause::NotEnoughReplicas { min_in_sync }.at(at)
            }
            ErrorCode::OutOfOrderSequenceNumber => {
                Cause::OutOfSequence { sent: self.sequence.unwrap_or(0), expected: expected_sequence }.at(at)
            }
            _ if expired => {
                let (was_sent, last_error) = (self.sequence.is_some(), self.retry.map(|(error, _)| error));
                Cause::DeliveryTimeout { timeout_ms, was_sent, last_error }.at(event)
            }
            error if error.may_pass() => Cause::RetriesExhausted { retries: self.settings.retries, error }.at(at),
            error => Cause::NotRetriable(error).at(at),
        })
    }
}
