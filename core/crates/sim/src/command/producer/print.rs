//! Prints a producer's settings as a script spells them.

use super::records::Timestamp;
use super::{IN_FLIGHT, Keys, ProducerSettings, RecordTemplate, Values};
use crate::command::print::Value;
use std::fmt;

/// What is seldom chosen is printed where it is.
impl fmt::Display for ProducerSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ProducerSettings { acks, linger_ms, batch_size_bytes, .. } = self;
        write!(f, "acks={acks} linger.ms={linger_ms} batch.size={batch_size_bytes}")?;
        match self.transactional_id {
            Some(id) => write!(f, " transactional.id={id}")?,
            None if self.idempotence => write!(f, " enable.idempotence=true")?,
            None => {}
        }
        let default = ProducerSettings::default();
        let seldom = [
            ("retries", self.retries, ProducerSettings::default_retries(self.idempotence)),
            ("delivery.timeout.ms", self.delivery_timeout_ms, default.delivery_timeout_ms),
            ("request.timeout.ms", self.request_timeout_ms, default.request_timeout_ms),
            ("metadata.max.age.ms", self.metadata_max_age_ms, default.metadata_max_age_ms),
            (IN_FLIGHT, self.max_in_flight, default.max_in_flight),
            ("transaction.timeout.ms", self.transaction_timeout_ms, default.transaction_timeout_ms),
            ("max.request.size", self.max_request_size_bytes, default.max_request_size_bytes),
        ];
        if self.buffer_memory_bytes != default.buffer_memory_bytes {
            write!(f, " buffer.memory={}", self.buffer_memory_bytes)?;
        }
        if self.max_block_ms != default.max_block_ms {
            write!(f, " max.block.ms={}", self.max_block_ms)?;
        }
        let mut chosen = seldom.into_iter().filter(|(_, value, default)| value != default);
        chosen.try_for_each(|(name, value, _)| write!(f, " {name}={value}"))
    }
}

/// Each option is preceded by a space.
impl fmt::Display for RecordTemplate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.keys {
            Keys::Fixed(None) => {}
            Keys::Fixed(key) => write!(f, " key={}", Value(key.as_deref()))?,
            Keys::Random { count, hot_percent: 0 } => write!(f, " keys={count}")?,
            Keys::Random { count, hot_percent } => write!(f, " keys={count} hot={hot_percent}")?,
        }
        match &self.values {
            Values::Fixed(value) => write!(f, " value={}", Value(value.as_deref()))?,
            Values::Numbered { size_bytes: Some(size) } => write!(f, " bytes={size}")?,
            Values::Json => f.write_str(" values=json")?,
            Values::Random { size_bytes } => write!(f, " values=random bytes={size_bytes}")?,
            _ => {}
        }
        match self.timestamp {
            Some(Timestamp::At(time)) => write!(f, " timestamp={}", time.0),
            Some(Timestamp::Relative(ms)) => write!(f, " timestamp={ms:+}"),
            Some(Timestamp::Late { percent, max_ms }) => {
                write!(f, " late={percent} late.ms={max_ms}")
            }
            _ => Ok(()),
        }
    }
}
