//! Parses the commands and options of topics.

use super::aging::Millionths;
use super::partition::NewPartition;
use super::{CleanupPolicy, LogChange, TopicChange, TopicSettings};
use crate::command::features::read_settings;
use crate::command::parse::{Arguments, Read, yes_or_no};
use crate::command::{Command, Expected, MAX_BROKERS};
use crate::ids::TopicName;

/// Returns `None` if the command belongs to another subject.
pub(in crate::command) fn command(word: &str, rest: &mut Arguments) -> Read<Option<Command>> {
    Ok(Some(match word {
        "topic" => Command::Topic {
            topic: rest.fits(Expected::TopicName, TopicName::read)?,
            partitions: rest.number("partitions", 1, PARTITIONS_MOST)?.unwrap_or(0),
            replication_factor: rest.number("replication.factor", 1, MAX_BROKERS.into())?,
            settings: topic_options(rest)?,
        },
        "partition" => Command::AddPartition(NewPartition::parse(rest)?.into()),
        "delete-topic" => Command::DeleteTopic { topic: rest.fits(Expected::TopicName, TopicName::read)? },
        "config" => {
            let change = topic_options(rest)?;
            if change == TopicChange::default() {
                return Err(rest.problem_at_end(Expected::Option("min.insync.replicas")));
            }
            Command::Config(change)
        }
        _ => return Ok(None),
    }))
}

/// A topic can have this many.
pub(in crate::command) const PARTITIONS_MOST: i64 = 1_000;

pub(in crate::command) fn topic(rest: &mut Arguments) -> Read<TopicSettings> {
    let default = TopicSettings::default();
    Ok(TopicSettings {
        min_in_sync: rest.number("min.insync.replicas", 1, MAX_BROKERS.into())?.unwrap_or(default.min_in_sync),
        unclean_elections: yes_or_no(rest, "unclean.leader.election.enable")?.unwrap_or(default.unclean_elections),
    })
}

pub(super) fn topic_change(rest: &mut Arguments) -> Read<TopicChange> {
    Ok(TopicChange {
        min_in_sync: rest.number("min.insync.replicas", 1, MAX_BROKERS.into())?,
        unclean_elections: yes_or_no(rest, "unclean.leader.election.enable")?,
        log: log_change(rest)?,
        max_message_bytes: max_message_bytes(rest)?,
        ..TopicChange::default()
    })
}

fn topic_options(rest: &mut Arguments) -> Read<TopicChange> {
    let change = topic_change(rest)?;
    Ok(TopicChange { tiering: read_settings(rest)?, timestamps: read_settings(rest)?, ..change })
}

/// Within Kafka's limits, but for the size that only its tests may choose.
pub(in crate::command) fn log_change(rest: &mut Arguments) -> Read<LogChange> {
    let segment_bytes = rest.number("segment.bytes", 1_048_576, i32::MAX.into())?;
    Ok(LogChange {
        segment_bytes: segment_bytes.or(rest.number("internal.segment.bytes", 1, 1_048_575)?),
        segment_ms: rest.number("segment.ms", 1, i64::MAX)?,
        segment_index_bytes: rest.number("segment.index.bytes", 4, i32::MAX.into())?,
        retention_ms: rest.number("retention.ms", -1, i64::MAX)?,
        retention_bytes: rest.number("retention.bytes", -1, i64::MAX)?,
        cleanup: rest.option("cleanup.policy", &CleanupPolicy::WORDS, CleanupPolicy::read)?,
        min_dirty_millionths: rest
            .take("min.cleanable.dirty.ratio", Expected::Ratio, Millionths::read)?
            .map(|Millionths(ratio)| ratio),
        delete_retention_ms: rest.number("delete.retention.ms", 0, i64::MAX)?,
        min_compaction_lag_ms: rest.number("min.compaction.lag.ms", 0, i64::MAX)?,
        max_compaction_lag_ms: rest.number("max.compaction.lag.ms", 1, i64::MAX)?,
    })
}

pub(in crate::command) fn max_message_bytes(rest: &mut Arguments) -> Read<Option<u32>> {
    rest.number("max.message.bytes", 0, i32::MAX.into())
}
