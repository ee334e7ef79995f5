//! The settings of producers and consumers.

use super::{Acks, Membership};
use crate::ids::TransactionalId;
use crate::rules::fold::Program;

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
}

impl ProducerSettings {
    /// What `retries` is unless it is chosen.
    #[doc(hidden)]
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
        }
    }
}

/// The consumer's settings that the world models, with Kafka's defaults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ConsumerSettings {
    pub polls: Polls,
    /// Where to begin without a committed offset, or outside the log.
    pub auto_offset_reset: OffsetReset,
    /// How many records one poll returns at most.
    pub max_poll_records: u32,
    /// How long the program works on each record before it polls again. Not a setting of Kafka's.
    pub work_ms: u32,
    /// What it folds the records into, if it does.
    pub program: Option<Program>,
    /// It reads the partitions that it was given (`assign()`), not the whole topic.
    pub assigned: bool,
    /// `auto.commit.interval.ms`, if `enable.auto.commit` is on. Here it is off unless it is chosen.
    pub auto_commit_ms: Option<u32>,
    /// `isolation.level` is `read_committed`.
    pub reads_committed: bool,
    /// None: it is a group of its own, and reads everything.
    pub member: Option<Membership>,
}

/// The default of `auto.commit.interval.ms`.
pub const AUTO_COMMIT_MS: u32 = 5_000;

impl Default for ConsumerSettings {
    fn default() -> Self {
        ConsumerSettings {
            polls: Polls::InALoop,
            auto_offset_reset: OffsetReset::Latest,
            max_poll_records: 500,
            work_ms: 0,
            program: None,
            assigned: false,
            auto_commit_ms: None,
            reads_committed: false,
            member: None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Polls {
    InALoop,
    ByHand,
}

/// `auto.offset.reset`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OffsetReset {
    Earliest,
    Latest,
    /// The consumer stops with an error.
    None,
    /// The first record that is no older than this, in milliseconds (KIP-1106).
    ByDuration(u64),
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::Setting;

    #[test]
    fn the_world_begins_with_the_same_defaults() {
        let default = |path| Setting::named(path).expect("listed").default;
        let (producer, consumer) = (ProducerSettings::default(), ConsumerSettings::default());
        assert_eq!(producer.acks.to_string(), default("producer/acks"));
        assert_eq!(producer.linger_ms.to_string(), default("producer/linger.ms"));
        assert_eq!(producer.batch_size_bytes.to_string(), default("producer/batch.size"));
        assert_eq!(consumer.max_poll_records.to_string(), default("consumer/max.poll.records"));
        let reset = format!("{:?}", consumer.auto_offset_reset).to_lowercase();
        assert_eq!(reset, default("consumer/auto.offset.reset"));
    }
}
