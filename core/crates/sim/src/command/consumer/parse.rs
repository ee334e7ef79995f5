//! Parses the commands and options of consumers.

use super::{
    AUTO_COMMIT_MS, ConsumerSettings, GroupProtocol, Membership, OffsetReset, Polls, RemoteAssignor, Strategies,
};
use crate::command::features::read_some_settings;
use crate::command::features::settings::ClientSettings;
use crate::command::parse::{Arguments, Read, consumer, group, name_option, yes_or_no};
use crate::command::producer::METADATA_MAX_AGE_MS;
use crate::command::{Command, Expected};
use crate::ids::{NameKind, Offset};
use crate::rules::fold::Program;
use crate::settings::value::duration_ms;

const MAX_WORK_MS: i64 = 86_400_000;

/// Returns `None` if the command belongs to another subject.
pub(in crate::command) fn command(word: &str, rest: &mut Arguments) -> Read<Option<Command>> {
    Ok(Some(match word {
        "consumer" => {
            let (id, settings) = (consumer(rest)?, consumer_settings(rest)?);
            let mut client: ClientSettings = read_some_settings(rest, ClientSettings::OF_CONSUMER)?;
            client.metadata_max_age_ms.take_if(|ms| *ms == METADATA_MAX_AGE_MS);
            Command::Consumer { id, settings, client }
        }
        "poll" => Command::Poll { consumer: consumer(rest)? },
        "commit" => match (consumer(rest)?, rest.number("offset", 0, i64::MAX)?) {
            (consumer, Some(offset)) => Command::CommitOffset { consumer, offset: Offset(offset) },
            (consumer, None) => Command::Commit { consumer },
        },
        "work" => Command::Work { consumer: consumer(rest)?, ms: rest.needed_number("ms", 0, MAX_WORK_MS)? },
        "seek" => {
            Command::Seek { consumer: consumer(rest)?, offset: Offset(rest.needed_number("offset", 0, i64::MAX)?) }
        }
        "pause" => Command::Pause { consumer: consumer(rest)? },
        "resume" => Command::Resume { consumer: consumer(rest)? },
        "close" => Command::Close { consumer: consumer(rest)? },
        "restart" => Command::Restart { consumer: consumer(rest)? },
        "deploy" => Command::Deploy { consumer: consumer(rest)?, program: deployed(rest)? },
        _ => return Ok(None),
    }))
}

fn consumer_settings(rest: &mut Arguments) -> Read<ConsumerSettings> {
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
        work_ms: rest.number("work.ms", 0, MAX_WORK_MS)?.unwrap_or(default.work_ms),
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
        member: membership(rest)?.map(Membership::normalized),
    })
}

/// What belongs to a group, if there is one.
fn membership(rest: &mut Arguments) -> Read<Option<Membership>> {
    let Some(group) = group(rest)? else { return Ok(None) };
    let default = Membership::of(group);
    let instance_id = name_option(rest, "group.instance.id", NameKind::InstanceId)?;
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
        names_default_assignor: remote_assignor == Some(default.remote_assignor),
        is_static: yes_or_no(rest, "static")?.unwrap_or(default.is_static) || instance_id.is_some(),
        instance_id,
        client_id: name_option(rest, "client.id", NameKind::ClientId)?,
        every_topic: yes_or_no(rest, "every.topic")?.unwrap_or(default.every_topic),
        session_ms: session_ms(rest, protocol.unwrap_or_default(), default.session_ms)?,
        heartbeat_ms: rest.number("heartbeat.interval.ms", 1, 600_000)?.unwrap_or(default.heartbeat_ms),
        max_poll_interval_ms: rest
            .number("max.poll.interval.ms", 1, i64::from(i32::MAX))?
            .unwrap_or(default.max_poll_interval_ms),
        ..default
    }))
}

/// A coordinator would refuse a classic member whose session is out of the cluster's bounds.
fn session_ms(rest: &mut Arguments, protocol: GroupProtocol, default_ms: u32) -> Read<u32> {
    let (min_ms, max_ms) = (rest.timings.classic_min_session_ms.max(1), rest.timings.classic_max_session_ms);
    match rest.number("session.timeout.ms", min_ms.into(), max_ms.into())? {
        None if protocol == GroupProtocol::Classic && !rest.timings.allows_session(default_ms.into()) => {
            Err(rest.lacks("session.timeout.ms"))
        }
        given => Ok(given.unwrap_or(default_ms)),
    }
}

const RESETS: [&str; 4] = ["earliest", "latest", "none", "by_duration:P1D"];

pub(crate) fn read_reset(word: &str) -> Option<OffsetReset> {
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

fn deployed(rest: &mut Arguments) -> Read<Program> {
    let program = rest.option("program", &PROGRAMS, read_program)?;
    program.ok_or_else(|| rest.lacks("program"))
}
