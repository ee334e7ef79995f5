//! The settings of a producer, with their parsing, printing and reference rows.

pub(super) mod options;
pub(super) mod parse;
mod print;
mod records;
mod values;

pub use records::{Keys, Rate, RecordTemplate, Timestamp, Values};

use super::{Acks, Command};
use crate::ids::TransactionalId;

const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";

/// The default of `metadata.max.age.ms`.
pub const METADATA_MAX_AGE_MS: u32 = 300_000;

/// The producer's settings that the world models. The defaults are Kafka's, except for `retries` and idempotence, which
/// only have them in a script of `version 2`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ProducerSettings {
    pub acks: Acks,
    pub linger_ms: u32,
    /// A batch that has grown this large goes at once.
    pub batch_size_bytes: u32,
    /// How often a batch that failed is sent again. 0 unless it is chosen, so that one failure is one story; Kafka's
    /// default is as often as `delivery.timeout.ms` allows.
    pub retries: u32,
    /// How long a batch is tried, from its first record on.
    pub delivery_timeout_ms: u32,
    /// How long one request may take.
    pub request_timeout_ms: u32,
    /// After this long it asks who leads, and which partitions there are, whether it has a reason to or not.
    pub metadata_max_age_ms: u32,
    /// `max.in.flight.requests.per.connection`: so many requests to a broker may wait for an answer.
    pub max_in_flight: u32,
    /// `enable.idempotence`: no batch is in the log twice. Off unless it is chosen; then `retries` is Kafka's default.
    pub idempotence: bool,
    /// `transactional.id`. With one the producer is idempotent, and writes in transactions only.
    pub transactional_id: Option<TransactionalId>,
    /// `transaction.timeout.ms`.
    pub transaction_timeout_ms: u32,
    /// `max.request.size`.
    pub max_request_size_bytes: u32,
    /// `buffer.memory`.
    pub buffer_memory_bytes: u64,
    /// `max.block.ms`.
    pub max_block_ms: i64,
}

impl Command {
    pub(crate) fn sends_records(&self) -> bool {
        matches!(self, Command::Send { .. } | Command::SendMany { .. } | Command::Traffic { .. })
    }
}

impl ProducerSettings {
    /// What `retries` is unless it is chosen.
    pub fn default_retries(idempotence: bool) -> u32 {
        if idempotence { i32::MAX.unsigned_abs() } else { 0 }
    }
}

/// The default of `max.in.flight.requests.per.connection`.
pub const MAX_IN_FLIGHT: u32 = 5;

impl Default for ProducerSettings {
    fn default() -> Self {
        ProducerSettings {
            acks: Acks::All,
            linger_ms: 5,
            batch_size_bytes: 16_384,
            retries: 0,
            delivery_timeout_ms: 120_000,
            request_timeout_ms: 30_000,
            metadata_max_age_ms: METADATA_MAX_AGE_MS,
            max_in_flight: MAX_IN_FLIGHT,
            idempotence: false,
            transactional_id: None,
            transaction_timeout_ms: 60_000,
            max_request_size_bytes: 1_048_576,
            buffer_memory_bytes: 33_554_432,
            max_block_ms: 60_000,
        }
    }
}

/// What a program tells its transactional producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TransactionStep {
    Begin,
    Commit,
    Abort,
}

impl TransactionStep {
    pub const WORDS: [&str; 3] = ["begin", "commit", "abort"];

    #[must_use]
    pub fn read(word: &str) -> Option<TransactionStep> {
        let all = [TransactionStep::Begin, TransactionStep::Commit, TransactionStep::Abort];
        all.into_iter().find(|step| step.word() == word)
    }

    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            TransactionStep::Begin => "begin",
            TransactionStep::Commit => "commit",
            TransactionStep::Abort => "abort",
        }
    }
}
