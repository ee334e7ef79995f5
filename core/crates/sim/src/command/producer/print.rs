//! Prints a producer's settings as a script spells them.

use super::{IN_FLIGHT, ProducerSettings};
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
        ];
        let mut chosen = seldom.into_iter().filter(|(_, value, default)| value != default);
        chosen.try_for_each(|(name, value, _)| write!(f, " {name}={value}"))
    }
}
