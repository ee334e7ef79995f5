//! Parses the commands and options of producers.

use super::records::Timestamp;
use super::values::RANDOM_VALUE_BYTES;
use super::{IN_FLIGHT, Keys, MAX_IN_FLIGHT, ProducerSettings, Rate, RecordTemplate, TransactionStep, Values};
use crate::command::features::read_some_settings;
use crate::command::features::settings::ClientSettings;
use crate::command::parse::{Arguments, NEEDS_VERSION_4, Read, named_consumer, parse_ms, producer, transactional_id};
use crate::command::version::VERSION_WITHOUT_DEFAULT_TOPIC;
use crate::command::{Acks, Command, Expected, VERSION_WITH_IDEMPOTENCE};
use crate::ids::Tick;

const MAX_COUNT: i64 = 1_000_000;
const MAX_VALUE_BYTES: i64 = 64 << 20;
const TIMESTAMP: Expected = Expected::Rule("a time such as 90s, or one relative to the send, such as -2h or +10m");
const RATE: Expected = Expected::Rule("a number from 0 to 1000000, with up to three decimals");

/// Returns `None` if the command belongs to another subject.
pub(in crate::command) fn command(word: &str, rest: &mut Arguments, version: u32) -> Read<Option<Command>> {
    Ok(Some(match word {
        "producer" => Command::Producer {
            id: producer(rest)?,
            settings: producer_settings(rest, version)?,
            client: read_some_settings(rest, ClientSettings::OF_PRODUCER)?,
        },
        "send" => send(rest, version)?,
        "traffic" => Command::Traffic {
            producer: producer(rest)?,
            rate: rest.take("rate", RATE, Rate::parse)?.ok_or_else(|| rest.lacks("rate"))?,
            records: records(rest, version)?,
        },
        "transaction" => Command::Transaction {
            producer: producer(rest)?,
            step: rest.word(&TransactionStep::WORDS, TransactionStep::read)?,
        },
        "add-offsets" => Command::SendOffsets { producer: producer(rest)?, consumer: named_consumer(rest)? },
        "remove-producer" => Command::RemoveProducer { producer: producer(rest)? },
        "flush" => Command::Flush { producer: producer(rest)? },
        _ => return Ok(None),
    }))
}

fn send(rest: &mut Arguments, version: u32) -> Read<Command> {
    let (producer, mut records) = (producer(rest)?, records(rest, version)?);
    let count = rest.number("count", 1, MAX_COUNT)?;
    if let (None, Keys::Fixed(_), Values::Numbered { size_bytes: None }) = (count, &records.keys, &records.values) {
        records.values = Values::Fixed(None);
    }
    Ok(match (count, records) {
        (None, RecordTemplate { keys: Keys::Fixed(key), values: Values::Fixed(value), timestamp: None }) => {
            Command::Send { producer, key, value }
        }
        (count, records) => Command::SendMany { producer, count: count.unwrap_or(1), records },
    })
}

fn timestamp(rest: &mut Arguments, version: u32) -> Read<Option<Timestamp>> {
    if version < VERSION_WITHOUT_DEFAULT_TOPIC && rest.trace.is_none() {
        let mut options = ["timestamp", "late", "late.ms"].into_iter();
        return options.try_fold(None, |_, name| rest.take(name, NEEDS_VERSION_4, |_| None));
    }
    if let Some(late) = lateness(rest)? {
        rest.take("timestamp", Expected::Rule("`timestamp` or `late`, not both"), |_| None::<()>)?;
        return Ok(Some(late));
    }
    let ms = |text: &str| parse_ms(text).filter(|_| !text.starts_with(['+', '-']));
    rest.take("timestamp", TIMESTAMP, |text| {
        Some(match text.split_at_checked(1)? {
            ("+", ahead) => Timestamp::Relative(ms(ahead)?),
            ("-", ago) => Timestamp::Relative(-ms(ago)?),
            _ => Timestamp::At(Tick(ms(text)?)),
        })
    })
}

fn lateness(rest: &mut Arguments) -> Read<Option<Timestamp>> {
    Ok(match (rest.number("late", 1, 100)?, rest.number("late.ms", 1, 86_400_000)?) {
        (None, None) => None,
        (percent, max_ms) => Some(Timestamp::Late { percent: percent.unwrap_or(10), max_ms: max_ms.unwrap_or(30_000) }),
    })
}

fn records(rest: &mut Arguments, version: u32) -> Read<RecordTemplate> {
    let conflicts = [
        ("key", "keys", "`key` or `keys`, not both"),
        ("key", "hot", "`key` or `hot`, not both"),
        ("value", "bytes", "`value` or `bytes`, not both"),
        ("value", "values", "`value` or `values`, not both"),
    ];
    for (fixed, generated, rule) in conflicts {
        if rest.has(fixed) && rest.has(generated) {
            rest.take(generated, Expected::Rule(rule), |_| None::<()>)?;
        }
    }
    let has_value = rest.has("value");
    let (key, value) = (rest.text("key")?, rest.text("value")?);
    let keys = match (rest.number("keys", 1, MAX_COUNT)?, rest.number("hot", 0, 100)?) {
        (None, None) => Keys::Fixed(key),
        (count, hot) => Keys::Random { count: count.unwrap_or(10), hot_percent: hot.unwrap_or(0) },
    };
    let is_json = rest.option("values", &["json", "random"], |word| match word {
        "json" | "random" => Some(word == "json"),
        _ => None,
    })?;
    if is_json == Some(true) {
        rest.take("bytes", Expected::Rule("`values=json` or `bytes`, not both"), |_| None::<()>)?;
    }
    let size_bytes = rest.number("bytes", 0, MAX_VALUE_BYTES)?;
    let values = match is_json {
        Some(true) => Values::Json,
        Some(false) => Values::Random { size_bytes: size_bytes.unwrap_or(RANDOM_VALUE_BYTES) },
        None if has_value => Values::Fixed(value),
        None => Values::Numbered { size_bytes },
    };
    Ok(RecordTemplate { keys, values, timestamp: timestamp(rest, version)? })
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
        max_request_size_bytes: rest
            .number("max.request.size", 0, i32::MAX.into())?
            .unwrap_or(default.max_request_size_bytes),
        buffer_memory_bytes: rest.number("buffer.memory", 0, i64::MAX)?.unwrap_or(default.buffer_memory_bytes),
        max_block_ms: rest.number("max.block.ms", 0, i64::MAX)?.unwrap_or(default.max_block_ms),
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
