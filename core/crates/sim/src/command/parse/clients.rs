//! Parses the options of producers and consumers.

use super::line::{Arguments, Read};
use super::{Expected, yes_or_no};
use crate::command::{
    AUTO_COMMIT_MS, Acks, ConsumerSettings, GroupProtocol, IN_FLIGHT, MAX_IN_FLIGHT, Membership, OffsetReset, Polls,
    ProducerSettings, RemoteAssignor, Strategies, VERSION_WITH_IDEMPOTENCE,
};
use crate::ids::{GroupIndex, TransactionalId};
use crate::rules::fold::Program;
use crate::settings::value::duration_ms;

pub(super) fn producer_settings(rest: &mut Arguments, version: u32) -> Read<ProducerSettings> {
    let default = ProducerSettings::default();
    let linger_ms = rest.number("linger.ms", 0, 86_400_000)?.unwrap_or(default.linger_ms);
    let request_timeout_ms = rest.number("request.timeout.ms", 0, 86_400_000)?.unwrap_or(default.request_timeout_ms);
    // A record has to be sent once at least.
    let once_ms: u32 = linger_ms + request_timeout_ms;
    let delivery_timeout_ms = rest.number("delivery.timeout.ms", once_ms.into(), i64::from(i32::MAX))?;
    let transactional_id = rest.take("transactional.id", Expected::TransactionalId, read_transactional_id)?;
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

pub(super) fn consumer_settings(rest: &mut Arguments) -> Read<ConsumerSettings> {
    let default = ConsumerSettings::default();
    let polls = rest.option("poll", &["loop", "hand"], |word| match word {
        "loop" => Some(Polls::InALoop),
        "hand" => Some(Polls::ByHand),
        _ => None,
    })?;
    let reset = rest.option("auto.offset.reset", &RESETS, read_reset)?;
    let commits = yes_or_no(rest, "enable.auto.commit")?.unwrap_or(false);
    let interval_ms = rest.number("auto.commit.interval.ms", 0, i64::from(i32::MAX))?.unwrap_or(AUTO_COMMIT_MS);
    Ok(ConsumerSettings {
        polls: polls.unwrap_or(default.polls),
        auto_offset_reset: reset.unwrap_or(default.auto_offset_reset),
        max_poll_records: rest.number("max.poll.records", 1, 1_000_000)?.unwrap_or(default.max_poll_records),
        work_ms: rest.number("work.ms", 0, 86_400_000)?.unwrap_or(default.work_ms),
        program: rest.option("program", &PROGRAMS, read_program)?,
        assigned: default.assigned,
        auto_commit_ms: commits.then_some(interval_ms),
        reads_committed: rest
            .option("isolation.level", &["read_uncommitted", "read_committed"], |word| match word {
                "read_uncommitted" => Some(false),
                "read_committed" => Some(true),
                _ => None,
            })?
            .unwrap_or(default.reads_committed),
        member: membership(rest)?,
    })
}

/// What belongs to a group, if there is one.
fn membership(rest: &mut Arguments) -> Read<Option<Membership>> {
    let Some(group) = rest.take("group", Expected::GroupName, read_group)? else { return Ok(None) };
    let default = Membership::of(group);
    let protocol = rest.option("group.protocol", &["classic", "consumer"], |word| match word {
        "classic" => Some(GroupProtocol::Classic),
        "consumer" => Some(GroupProtocol::Consumer),
        _ => None,
    })?;
    let remote_assignor = rest.option("group.remote.assignor", &["uniform", "range"], |word| match word {
        "uniform" => Some(RemoteAssignor::Uniform),
        "range" => Some(RemoteAssignor::Range),
        _ => None,
    })?;
    Ok(Some(Membership {
        protocol: protocol.unwrap_or_default(),
        strategies: rest
            .take("partition.assignment.strategy", Expected::Strategies, Strategies::read)?
            .unwrap_or(default.strategies),
        remote_assignor: remote_assignor.unwrap_or_default(),
        is_static: yes_or_no(rest, "static")?.unwrap_or(default.is_static),
        every_topic: yes_or_no(rest, "every.topic")?.unwrap_or(default.every_topic),
        session_ms: rest.number("session.timeout.ms", 6_000, 1_800_000)?.unwrap_or(default.session_ms),
        heartbeat_ms: rest.number("heartbeat.interval.ms", 1, 600_000)?.unwrap_or(default.heartbeat_ms),
        max_poll_interval_ms: rest
            .number("max.poll.interval.ms", 1, i64::from(i32::MAX))?
            .unwrap_or(default.max_poll_interval_ms),
        ..default
    }))
}

fn read_group(text: &str) -> Option<GroupIndex> {
    text.strip_prefix('g')?.parse().ok().filter(|number| (1..=99).contains(number)).map(GroupIndex)
}

fn read_transactional_id(text: &str) -> Option<TransactionalId> {
    text.strip_prefix('x')?.parse().ok().filter(|number| (1..=99).contains(number)).map(TransactionalId)
}

const RESETS: [&str; 4] = ["earliest", "latest", "none", "by_duration:P1D"];

fn read_reset(word: &str) -> Option<OffsetReset> {
    match word {
        "earliest" => Some(OffsetReset::Earliest),
        "latest" => Some(OffsetReset::Latest),
        "none" => Some(OffsetReset::None),
        _ => duration_ms(word.strip_prefix("by_duration:")?).map(OffsetReset::ByDuration),
    }
}

const PROGRAMS: [&str; 4] = ["balances-v1", "balances-v2", "orders", "latest"];

fn read_program(word: &str) -> Option<Program> {
    Program::ALL.into_iter().find(|program| program.word() == word)
}

pub(super) fn deployed(rest: &mut Arguments) -> Read<Program> {
    let program = rest.option("program", &PROGRAMS, read_program)?;
    program.ok_or_else(|| rest.lacks("program"))
}

fn read_acks(word: &str) -> Option<Acks> {
    match word {
        "0" => Some(Acks::None),
        "1" => Some(Acks::Leader),
        "all" | "-1" => Some(Acks::All),
        _ => None,
    }
}
