//! Parses the commands and options of producers.

use super::{IN_FLIGHT, MAX_IN_FLIGHT, ProducerSettings, TransactionStep};
use crate::command::parse::{Arguments, Read, named_consumer, producer, transactional_id};
use crate::command::{Acks, Command, VERSION_WITH_IDEMPOTENCE};

/// Returns `None` if the command belongs to another subject.
pub(in crate::command) fn command(word: &str, rest: &mut Arguments, version: u32) -> Read<Option<Command>> {
    Ok(Some(match word {
        "producer" => Command::Producer { id: producer(rest)?, settings: producer_settings(rest, version)? },
        "send" => Command::Send { producer: producer(rest)?, key: rest.text("key")?, value: rest.text("value")? },
        "transaction" => Command::Transaction {
            producer: producer(rest)?,
            step: rest.word(&TransactionStep::WORDS, TransactionStep::read)?,
        },
        "add-offsets" => Command::SendOffsets { producer: producer(rest)?, consumer: named_consumer(rest)? },
        "flush" => Command::Flush { producer: producer(rest)? },
        _ => return Ok(None),
    }))
}

fn producer_settings(rest: &mut Arguments, version: u32) -> Read<ProducerSettings> {
    let default = ProducerSettings::default();
    let linger_ms = rest.number("linger.ms", 0, 86_400_000)?.unwrap_or(default.linger_ms);
    let request_timeout_ms = rest.number("request.timeout.ms", 0, 86_400_000)?.unwrap_or(default.request_timeout_ms);
    // A record has to be sent once at least.
    let once_ms: u32 = linger_ms + request_timeout_ms;
    let delivery_timeout_ms = rest.number("delivery.timeout.ms", once_ms.into(), i64::from(i32::MAX))?;
    let transactional_id = transactional_id(rest)?;
    let words: &'static [&'static str] = if transactional_id.is_some() { &["true"] } else { &["true", "false"] };
    let read = |word: &str| word.parse().ok().filter(|_| words.contains(&word));
    let chosen = rest.option("enable.idempotence", words, read)?;
    let has_kafkas_defaults = version >= VERSION_WITH_IDEMPOTENCE;
    let is_required = transactional_id.is_some() || chosen == Some(true);
    let is_default = has_kafkas_defaults && chosen.is_none();
    // An idempotent producer waits for all replicas, retries, and has at most five requests in flight. If it is only
    // idempotent by default, other `acks` or `retries` switch that off (Kafka: `ProducerConfig`).
    let (acks, retries_least): (&[&str], _) = if is_required { (&["all"], 1) } else { (&["all", "0", "1"], 0) };
    let in_flight_most = if is_required || is_default { MAX_IN_FLIGHT.into() } else { i64::from(i32::MAX) };
    let retries = rest.number("retries", retries_least, i64::from(i32::MAX))?;
    let retries = retries.unwrap_or(ProducerSettings::default_retries(is_required || has_kafkas_defaults));
    let acks = rest.option("acks", acks, |word| read_acks(word).filter(|_| acks.contains(&word)))?;
    let acks = acks.unwrap_or(default.acks);
    let idempotence = is_required || is_default && acks == Acks::All && retries > 0;
    Ok(ProducerSettings {
        acks,
        linger_ms,
        batch_size_bytes: rest.number("batch.size", 0, 1_048_576)?.unwrap_or(default.batch_size_bytes),
        retries,
        delivery_timeout_ms: delivery_timeout_ms.unwrap_or(default.delivery_timeout_ms.max(once_ms)),
        request_timeout_ms,
        metadata_max_age_ms: rest
            .number("metadata.max.age.ms", 0, i64::from(i32::MAX))?
            .unwrap_or(default.metadata_max_age_ms),
        max_in_flight: rest.number(IN_FLIGHT, 1, in_flight_most)?.unwrap_or(default.max_in_flight),
        idempotence,
        transactional_id,
        transaction_timeout_ms: rest
            .number("transaction.timeout.ms", 1, i64::from(i32::MAX))?
            .unwrap_or(default.transaction_timeout_ms),
    })
}

fn read_acks(word: &str) -> Option<Acks> {
    match word {
        "0" => Some(Acks::None),
        "1" => Some(Acks::Leader),
        "all" | "-1" => Some(Acks::All),
        _ => None,
    }
}
