//! Parses `process`, `service`, `save` and `relay`.

use super::operator;
use crate::application::{
    CommitMode, CommitOffsetRule, DatabaseName, DatabaseRole, HandlerSettings, OnError, OutageKind, PoolSettings,
    Rekey, Relay, RetryTopic, RetryWait, SaveMode, Service, WorkOrder, WriteMode,
};
use crate::command::parse::{Arguments, Read, consumer, named_producer, producer, yes_or_no};
use crate::command::{Command, Expected};
use crate::ids::TopicName;
use std::sync::Arc;

const DATABASE: Expected = Expected::Rule("a name of up to 32 letters, digits, `.`, `_` and `-`");
pub(super) const DAY_MS: i64 = 86_400_000;

/// Returns `None` if the command belongs to another subject.
pub(in crate::command) fn command(word: &str, rest: &mut Arguments) -> Read<Option<Command>> {
    Ok(Some(match word {
        "process" => process(rest)?,
        "service" => outage(rest)?,
        "save" => save(rest)?,
        "relay" => relay(rest)?,
        "supervise" => {
            Command::Supervise { consumer: consumer(rest)?, delay_ms: rest.needed_number("delay.ms", 1, 86_400_000)? }
        }
        _ => return Ok(None),
    }))
}

fn process(rest: &mut Arguments) -> Read<Command> {
    let (consumer, default) = (consumer(rest)?, HandlerSettings::default());
    let output = topic(rest, "output.topic")?;
    let rekey = if output.is_some() { rekey(rest)? } else { None };
    let settings = HandlerSettings {
        producer: named_producer(rest)?,
        output,
        rekey,
        keeps_timestamp: output.is_some() && yes_or_no(rest, "keep.timestamp")?.unwrap_or(default.keeps_timestamp),
        database: database(rest)?.map(|name| write_mode(rest).map(|mode| (name, mode))).transpose()?,
        commit: choice(rest, "commit", CommitMode::WORDS, CommitMode::ALL)?.unwrap_or(default.commit),
        fail_on: rest.text("fail.on")?,
        retries: rest.number("retries", 0, i32::MAX.into())?.unwrap_or(default.retries),
        retry_backoff_ms: rest.number("retry.backoff.ms", 1, DAY_MS)?.unwrap_or(default.retry_backoff_ms),
        retry_backoff_max_ms: rest.number("retry.backoff.max.ms", 1, DAY_MS)?,
        retry_wait: choice(rest, "retry.wait", RetryWait::WORDS, RetryWait::ALL)?.unwrap_or_default(),
        pool: pool(rest)?,
        on_error: on_error(rest)?.unwrap_or(default.on_error),
        other_topics: other_topics(rest)?,
        service: service(rest)?,
        retry_topic: retry_topic(rest)?,
        delay_ms: rest.number("delay.ms", 0, DAY_MS)?.unwrap_or(default.delay_ms),
        is_manual: output.is_some() && choice(rest, "calls", &["auto", "hand"], &[false, true])?.unwrap_or(false),
        operator: operator::parse(rest, output, rekey.is_some())?,
    };
    if let Some(rule) = operator::broken_rule(&settings).or_else(|| broken_work_rule(&settings)) {
        return Err(rest.problem_at_verb(Expected::Rule(rule)));
    }
    let plain = HandlerSettings { producer: settings.producer, output, is_manual: true, ..HandlerSettings::default() };
    if settings.is_manual && settings != plain {
        return Err(rest.problem_at_verb(Expected::Rule("only `producer` and `output.topic` with `calls=hand`")));
    }
    let writes = settings.output.is_some()
        || settings.retry_topic.is_some()
        || matches!(settings.on_error, OnError::DeadLetter(_));
    if writes && settings.producer.is_none() {
        return Err(rest.lacks("producer"));
    }
    if settings.offset_store().is_some() && settings.commit == CommitMode::Before {
        return Err(rest.problem_at_verb(Expected::Rule("`commit=after` or `commit=auto` with `write=with-offset`")));
    }
    Ok(Command::Process { consumer, settings: Arc::new(settings) })
}

fn pool(rest: &mut Arguments) -> Read<Option<PoolSettings>> {
    let Some(workers) = rest.number("workers", 1, PoolSettings::WORKERS_MAX.into())? else { return Ok(None) };
    let order = choice(rest, "order", WorkOrder::WORDS, WorkOrder::ALL)?.unwrap_or_default();
    let commit_offset = choice(rest, "commit.offset", CommitOffsetRule::WORDS, CommitOffsetRule::ALL)?;
    Ok(Some(PoolSettings { workers, order, commit_offset: commit_offset.unwrap_or_default() }))
}

/// What the options for pausing and for workers can't be combined with.
fn broken_work_rule(settings: &HandlerSettings) -> Option<&'static str> {
    let has_state = settings.join_topic().is_some() || settings.operator.has_changelog();
    let (pauses, has_workers) = (settings.retry_wait == RetryWait::Pause, settings.pool.is_some());
    if has_state && (pauses || has_workers) {
        Some("no `workers` or `retry.wait=pause` with `join.topic`, `lookup.topic` or `aggregate`")
    } else if has_workers && pauses {
        Some("no `retry.wait=pause` with `workers`, whose poll loop never sleeps")
    } else if has_workers && (settings.commit == CommitMode::Before || settings.offset_store().is_some()) {
        Some("no `commit=before` or `write=with-offset` with `workers`")
    } else {
        None
    }
}

fn outage(rest: &mut Arguments) -> Read<Command> {
    let name = rest.fits(DATABASE, DatabaseName::read)?;
    let outage = rest.word(&["up", "down", "no-reply"], |word| match word {
        "up" => Some(None),
        "down" => Some(Some(OutageKind::Down)),
        "no-reply" => Some(Some(OutageKind::NoReply)),
        _ => None,
    })?;
    let ms = if outage.is_some() { rest.number("ms", 1, DAY_MS)? } else { None };
    Ok(Command::Service { name, outage, ms })
}

fn save(rest: &mut Arguments) -> Read<Command> {
    let (producer, database) = (producer(rest)?, database(rest)?.ok_or_else(|| rest.lacks("database"))?);
    let mode = choice(rest, "mode", SaveMode::WORDS, SaveMode::ALL)?.unwrap_or(SaveMode::DualWrite);
    Ok(Command::UseDatabase { producer, database, role: DatabaseRole::Saves(mode) })
}

fn relay(rest: &mut Arguments) -> Read<Command> {
    let (producer, database) = (producer(rest)?, database(rest)?.ok_or_else(|| rest.lacks("database"))?);
    let relay = Relay::new(rest.number("interval.ms", 1, DAY_MS)?.unwrap_or(Relay::INTERVAL_MS));
    Ok(Command::UseDatabase { producer, database, role: DatabaseRole::Relays(relay) })
}

pub(super) fn choice<T: Copy>(
    rest: &mut Arguments,
    name: &'static str,
    words: &'static [&'static str],
    values: &[T],
) -> Read<Option<T>> {
    rest.option(name, words, |word| values.get(words.iter().position(|known| *known == word)?).copied())
}

pub(super) fn topic(rest: &mut Arguments, name: &'static str) -> Read<Option<TopicName>> {
    rest.take(name, Expected::TopicName, |text| TopicName::read(text).filter(|topic| !topic.is_internal()))
}

fn other_topics(rest: &mut Arguments) -> Read<Vec<TopicName>> {
    let read = |text: &str| text.split(',').map(|it| TopicName::read(it).filter(|it| !it.is_internal())).collect();
    Ok(rest.take("other.topics", Expected::Rule("topic names, separated by commas"), read)?.unwrap_or_default())
}

fn service(rest: &mut Arguments) -> Read<Option<Service>> {
    let Some(name) = rest.take("service", DATABASE, DatabaseName::read)? else { return Ok(None) };
    let fail_one_in = rest.number("fail.one.in", 1, i32::MAX.into())?;
    let fail_ms = rest.number("fail.ms", 1, DAY_MS)?.unwrap_or(Service::FAIL_MS);
    let has_idempotency_key = yes_or_no(rest, "idempotency.key")?.unwrap_or(false);
    Ok(Some(Service { name, fail_one_in, fail_ms, has_idempotency_key }))
}

fn retry_topic(rest: &mut Arguments) -> Read<Option<RetryTopic>> {
    let Some(topic) = topic(rest, "retry.topic")? else { return Ok(None) };
    Ok(Some(RetryTopic { topic, attempts: rest.number("retry.attempts", 1, 1_000)?.unwrap_or(RetryTopic::ATTEMPTS) }))
}

fn database(rest: &mut Arguments) -> Read<Option<DatabaseName>> {
    rest.take("database", DATABASE, DatabaseName::read)
}

fn write_mode(rest: &mut Arguments) -> Read<WriteMode> {
    Ok(choice(rest, "write", WriteMode::WORDS, WriteMode::ALL)?.unwrap_or_default())
}

fn rekey(rest: &mut Arguments) -> Read<Option<Rekey>> {
    let ways = [
        rest.number("key.field", 1, 99)?.map(Rekey::Field),
        rest.number("keys", 1, 1_000_000)?.map(Rekey::Hashed),
        choice(rest, "key.window", &["keep", "drop"], &[None, Some(Rekey::WithoutWindow)])?.flatten(),
    ];
    match ways {
        [rekey, None, None] | [None, rekey, None] | [None, None, rekey] => Ok(rekey),
        _ => Err(rest.problem_at_verb(Expected::Rule("only one of `key.field`, `keys` and `key.window=drop`"))),
    }
}

fn on_error(rest: &mut Arguments) -> Read<Option<OnError>> {
    let action =
        choice(rest, "on.error", &["crash", "skip", "release"], &[OnError::Crash, OnError::Skip, OnError::Release])?;
    match (action, topic(rest, "dead.letter.topic")?) {
        (Some(_), Some(_)) => {
            Err(rest.problem_at_verb(Expected::Rule("only one of `on.error` and `dead.letter.topic`")))
        }
        (action, topic) => Ok(action.or(topic.map(OnError::DeadLetter))),
    }
}
