//! Text to commands. Total: every line is either understood or a problem with its place; nothing is lost.

mod clients;
mod line;
mod problem;

use super::aging::Millionths;
use super::reference::Parameter;
use super::words::WORDS;
use super::{BROKERS_MOST, ClusterSettings, Command, ElectionType, Link};
use super::{CleanupPolicy, LogChange};
use super::{Racks, Schedule, Script, ScriptLine, TopicChange, TopicSettings};
use super::{TIMED_OUT_CHECK, TransactionChecks, TransactionStep, TransactionVersion, VERIFIES_PARTITIONS};
use super::{VERSION, VERSION_WITH_IDEMPOTENCE};
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, MessageId, MessageKind, Offset, PartitionId, ProducerIndex, Rack,
    TopicName,
};
use crate::rules::commit_rule::CommitRule;
use crate::rules::fences::Fences;
use crate::rules::storage::StorageRule;
use crate::rules::truncation_rule::TruncationRule;
use crate::text::{lines, without_mark};
use clients::{consumer_settings, deployed, producer_settings};
use line::{Arguments, Read};
pub use problem::{Expected, Problem};

/// What a text said, and what of it could not be understood.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parsed {
    /// The lines that were understood, in order.
    pub script: Script,
    /// In the order of the text.
    pub problems: Vec<Problem>,
}

/// Lines after this many are not read, and are reported as one problem.
pub const LINES_MAX: usize = 20_000;

pub(super) const DEFAULT_LATENCY_MS: u32 = 10;

pub(super) fn script(text: &str) -> Parsed {
    let mut script = Script { seed: 0, lines: Vec::new() };
    let (mut version, mut problems) = (VERSION, Vec::new());
    for (index, line) in lines(without_mark(text)).enumerate() {
        let number = u32::try_from(index + 1).unwrap_or(u32::MAX);
        if index >= LINES_MAX {
            let expected = Expected::EndOfLine;
            problems.push(Problem { line: number, column: 1, found: String::from("more lines"), expected });
            break;
        }
        match Arguments::new(line, number).and_then(|mut rest| read_line(&mut rest, &mut version, &mut script.seed)) {
            Ok(Some(command)) => script.lines.push(ScriptLine { number, command }),
            Ok(None) => {}
            Err(problem) => problems.push(*problem),
        }
    }
    Parsed { script, problems }
}

/// The arguments that the parser looks for in this line, present or not. Empty if the line is invalid.
#[must_use]
pub fn parameters(line: &str) -> Vec<Parameter> {
    let Ok(mut rest) = Arguments::new(line, 1) else { return Vec::new() };
    let (mut version, mut seed) = (VERSION, 0);
    rest.trace = Some(Vec::new());
    read_line(&mut rest, &mut version, &mut seed).ok().and(rest.trace).unwrap_or_default()
}

/// A command, nothing (an empty line, a comment, `version`, `seed`), or the first problem of the line.
fn read_line(rest: &mut Arguments, version: &mut u32, seed: &mut u64) -> Read<Option<Command>> {
    let Some(word) = rest.verb() else { return Ok(None) };
    let command = match word.as_str() {
        "version" => {
            let is_known = |version: &u32| [VERSION, VERSION_WITH_IDEMPOTENCE].contains(version);
            *version = rest.fits(Expected::KnownVersion, |text| text.parse().ok().filter(is_known))?;
            None
        }
        "seed" => {
            let most = Expected::Number { least: 0, most: i64::MAX };
            *seed = rest.fits(most, |text| text.parse().ok())?;
            None
        }
        word if !WORDS.contains(&word) => return Err(rest.problem_at_verb(Expected::CommandWord)),
        _ => {
            let topic = if HAVE_TOPIC.contains(&word.as_str()) { topic_of(rest)? } else { None };
            let has_partition = HAVE_PARTITION.contains(&word.as_str());
            let partition = if has_partition { partition(rest, topic)? } else { None };
            let command = command(&word, rest, *version)?;
            Some(match (partition, topic) {
                (Some(partition), _) => Command::On { partition, command: Box::new(command) },
                (None, Some(topic)) => Command::OnTopic { topic, command: Box::new(command) },
                (None, None) => command,
            })
        }
    };
    rest.finish()?;
    Ok(command)
}

/// The commands that can be about a partition; without one, they are about t1-0.
const HAVE_PARTITION: [&str; 15] = [
    "send",
    "consumer",
    "seek",
    "poll",
    "commit",
    "config",
    "elect",
    "reassign",
    "crash",
    "fetch",
    "check-isr",
    "checkpoint",
    "check-retention",
    "delete-records",
    "sync",
];

/// The commands that can be about a topic as a whole; without one, they are about t1.
const HAVE_TOPIC: [&str; 3] = ["send", "consumer", "config"];

fn topic_of(rest: &mut Arguments) -> Read<Option<TopicName>> {
    rest.take("topic", Expected::TopicName, TopicName::read)
}

fn partition(rest: &mut Arguments, topic: Option<TopicName>) -> Read<Option<PartitionId>> {
    rest.take("partition", Expected::PartitionName, |text| {
        let partition = partition_in(topic.unwrap_or(TopicName::FIRST), text)?;
        topic.is_none_or(|topic| topic == partition.topic).then_some(partition)
    })
}

/// As in `orders-0`; a number alone is a partition of the first topic.
#[doc(hidden)]
pub fn read_partition(text: &str) -> Option<PartitionId> {
    partition_in(TopicName::FIRST, text)
}

/// A number alone is a partition of this topic.
fn partition_in(topic: TopicName, text: &str) -> Option<PartitionId> {
    let (topic, index) = match text.rsplit_once('-') {
        Some((name, index)) => (TopicName::read(name)?, index),
        None => (topic, text),
    };
    Some(PartitionId { topic, index: index.parse().ok()? })
}

#[expect(clippy::too_many_lines, reason = "a list: every command stands in it once")]
fn command(word: &str, rest: &mut Arguments, version: u32) -> Read<Command> {
    Ok(match word {
        "cluster" => Command::Cluster(cluster(rest)?),
        "network" => Command::Network {
            latency_ms: rest.number("latency.ms", 0, 600_000)?.unwrap_or(DEFAULT_LATENCY_MS),
            jitter_ms: rest.number("jitter.ms", 0, 600_000)?.unwrap_or(0),
        },
        "link" => Command::Link { link: link(rest)?, latency_ms: rest.needed_number("latency.ms", 0, 600_000)? },
        "producer" => Command::Producer { id: producer(rest)?, settings: producer_settings(rest, version)? },
        "consumer" => Command::Consumer { id: consumer(rest)?, settings: consumer_settings(rest)? },
        "schedule" => Command::Schedule(rest.word(&["auto", "hand"], |word| match word {
            "auto" => Some(Schedule::Automatic),
            "hand" => Some(Schedule::ByHand),
            _ => None,
        })?),
        "send" => Command::Send { producer: producer(rest)?, key: rest.text("key")?, value: rest.text("value")? },
        "transaction" => Command::Transaction {
            producer: producer(rest)?,
            step: rest.word(&TransactionStep::WORDS, TransactionStep::read)?,
        },
        "add-offsets" => Command::SendOffsets { producer: producer(rest)?, consumer: named_consumer(rest)? },
        "flush" => Command::Flush { producer: producer(rest)? },
        "fetch" => Command::Fetch { broker: broker(rest)? },
        "poll" => Command::Poll { consumer: consumer(rest)? },
        "commit" => Command::Commit { consumer: consumer(rest)? },
        "seek" => {
            Command::Seek { consumer: consumer(rest)?, offset: Offset(rest.needed_number("offset", 0, i64::MAX)?) }
        }
        "close" => Command::Close { consumer: consumer(rest)? },
        "restart" => Command::Restart { consumer: consumer(rest)? },
        "deploy" => Command::Deploy { consumer: consumer(rest)?, program: deployed(rest)? },
        "storage" => Command::Storage(rest.word(&STORAGE, read_storage)?),
        "topic" => Command::Topic {
            topic: rest.fits(Expected::TopicName, TopicName::read)?,
            partitions: rest.needed_number("partitions", 1, PARTITIONS_MOST)?,
            replication_factor: rest.number("replication.factor", 1, 5)?,
            settings: topic_change(rest)?,
        },
        "config" => Command::Config(config(rest)?),
        "commit-rule" => Command::CommitRule(rest.word(&["leader", "majority", "isr", "all"], read_commit_rule)?),
        "truncation-rule" => Command::TruncationRule(
            rest.word(&["high-watermark", "kip-101", "kip-279", "kip-320"], read_truncation_rule)?,
        ),
        "crash" => crash(rest)?,
        "stop" => Command::Stop { broker: broker(rest)? },
        "start" => Command::Start { at: machine(rest)? },
        "freeze" => Command::Freeze { at: machine(rest)? },
        "thaw" => Command::Thaw { at: machine(rest)? },
        "wipe" => Command::Wipe { broker: broker(rest)? },
        "sync" => Command::Sync { broker: broker(rest)? },
        "slow-disk" => Command::SlowDisk { broker: broker(rest)?, ms: rest.needed_number("ms", 0, 600_000)? },
        "clock" => Command::Clock { broker: broker(rest)?, ahead_ms: rest.needed_number("ahead.ms", 0, 86_400_000)? },
        "fencing" => Command::Fencing(fences(rest)?),
        "disconnect" => Command::Disconnect { link: link(rest)? },
        "cut" => Command::Cut { link: link(rest)?, both_ways: yes_or_no(rest, "both")?.unwrap_or(false) },
        "heal" => Command::Heal { link: link(rest)?, both_ways: yes_or_no(rest, "both")?.unwrap_or(false) },
        "drop-next" => Command::DropNext { kind: rest.fits(Expected::MessageKind, read_kind)?, link: link(rest)? },
        "elect" => Command::Elect(rest.word(&["preferred", "unclean"], read_election)?),
        "reassign" => Command::Reassign { replicas: rest.fits(Expected::BrokerList, read_brokers)? },
        "fence" => Command::Fence { broker: broker(rest)? },
        "learn" => Command::Learn { broker: broker(rest)? },
        "heartbeat" => Command::Heartbeat { broker: broker(rest)? },
        "register" => Command::Register { broker: broker(rest)? },
        "check-isr" => Command::CheckIsr { broker: broker(rest)? },
        "checkpoint" => Command::Checkpoint { broker: broker(rest)? },
        "check-retention" => Command::CheckRetention { broker: broker(rest)? },
        "delete-records" => Command::DeleteRecords { before: rest.number("before", 0, i64::MAX)?.map(Offset) },
        "hold" => Command::Hold { link: link(rest)? },
        "release" => Command::Release { link: link(rest)? },
        "deliver" => Command::Deliver { message: message(rest)? },
        "drop" => Command::Drop { message: message(rest)? },
        "wait" => Command::Wait { ms: rest.bare_number(0, WAIT_MOST_MS)? },
        "step" => Command::Step { count: rest.bare_number(1, 100_000)? },
        "mark" => Command::Mark { name: rest.fits(Expected::Text, |text| Some(text.to_owned()))? },
        _ => return Err(rest.problem_at_verb(Expected::CommandWord)),
    })
}

fn fences(rest: &mut Arguments) -> Read<Fences> {
    let default = Fences::default();
    Ok(Fences {
        sequence: yes_or_no(rest, "sequence")?.unwrap_or(default.sequence),
        producer_epoch: yes_or_no(rest, "producer.epoch")?.unwrap_or(default.producer_epoch),
        generation: yes_or_no(rest, "generation")?.unwrap_or(default.generation),
    })
}

fn read_election(word: &str) -> Option<ElectionType> {
    match word {
        "preferred" => Some(ElectionType::Preferred),
        "unclean" => Some(ElectionType::Unclean),
        _ => None,
    }
}

/// 30 days.
const WAIT_MOST_MS: i64 = 2_592_000_000;

/// A topic can have this many.
const PARTITIONS_MOST: i64 = 1_000;

fn cluster(rest: &mut Arguments) -> Read<ClusterSettings> {
    let default = ClusterSettings::of_brokers(rest.needed_number("brokers", 1, 5)?);
    let replicas = rest.number("replication.factor", 1, default.brokers.into())?;
    let checks = default.transaction_checks;
    Ok(ClusterSettings {
        replication_factor: replicas.unwrap_or(default.brokers),
        partitions: rest.number("partitions", 1, PARTITIONS_MOST)?.unwrap_or(default.partitions),
        controllers: rest.number("controllers", 0, 5)?.unwrap_or(default.controllers),
        storage: storage(rest)?,
        topic: topic(rest)?,
        elr: yes_or_no(rest, "elr")?.unwrap_or(default.elr),
        lag_max_ms: rest.number("replica.lag.time.max.ms", 1, 600_000)?.unwrap_or(default.lag_max_ms),
        log: log_change(rest)?.of(None),
        offsets_partitions: rest.number("offsets.topic.num.partitions", 1, 50)?.unwrap_or(default.offsets_partitions),
        transaction_partitions: rest
            .number("transaction.state.log.num.partitions", 1, 50)?
            .unwrap_or(default.transaction_partitions),
        transaction_version: rest
            .number("transaction.version", 0, 2)?
            .map_or(default.transaction_version, TransactionVersion::of_level),
        transaction_checks: TransactionChecks {
            verifies_partitions: yes_or_no(rest, VERIFIES_PARTITIONS)?.unwrap_or(checks.verifies_partitions),
            timed_out_check_ms: rest.number(TIMED_OUT_CHECK, 1, 86_400_000)?.unwrap_or(checks.timed_out_check_ms),
        },
        racks: rest
            .take("racks", Expected::RackList, |text| read_racks(text, default.brokers))?
            .unwrap_or(default.racks),
        ..default
    })
}

/// As in `a,b,a`: one for each broker.
fn read_racks(text: &str, brokers: u8) -> Option<Racks> {
    let mut racks = [None; BROKERS_MOST];
    let words: Vec<&str> = text.split(',').collect();
    for (rack, word) in racks.iter_mut().zip(&words) {
        *rack = Some(Rack::read(word)?);
    }
    (words.len() == usize::from(brokers)).then_some(racks)
}

fn topic(rest: &mut Arguments) -> Read<TopicSettings> {
    let default = TopicSettings::default();
    Ok(TopicSettings {
        min_in_sync: rest.number("min.insync.replicas", 1, 5)?.unwrap_or(default.min_in_sync),
        unclean_elections: yes_or_no(rest, "unclean.leader.election.enable")?.unwrap_or(default.unclean_elections),
    })
}

/// At least one of them.
fn config(rest: &mut Arguments) -> Read<TopicChange> {
    match topic_change(rest)? {
        change if change == TopicChange::default() => Err(rest.problem_at_end(Expected::Option("min.insync.replicas"))),
        change => Ok(change),
    }
}

fn topic_change(rest: &mut Arguments) -> Read<TopicChange> {
    Ok(TopicChange {
        min_in_sync: rest.number("min.insync.replicas", 1, 5)?,
        unclean_elections: yes_or_no(rest, "unclean.leader.election.enable")?,
        log: log_change(rest)?,
    })
}

/// Within Kafka's limits, but for the size that only its tests may choose.
fn log_change(rest: &mut Arguments) -> Read<LogChange> {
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

fn yes_or_no(rest: &mut Arguments, name: &'static str) -> Read<Option<bool>> {
    rest.option(name, &["true", "false"], |word| word.parse().ok())
}

fn read_commit_rule(word: &str) -> Option<CommitRule> {
    CommitRule::ALL.into_iter().find(|rule| rule.word() == word)
}

fn read_truncation_rule(word: &str) -> Option<TruncationRule> {
    TruncationRule::ALL.into_iter().find(|rule| rule.word() == word)
}

fn broker(rest: &mut Arguments) -> Read<BrokerId> {
    rest.fits(Expected::BrokerNumber, read_broker)
}

/// As in `2,3,1`; nobody twice.
fn read_brokers(text: &str) -> Option<Vec<BrokerId>> {
    let mut brokers = Vec::new();
    for word in text.split(',') {
        let broker = read_broker(word).filter(|broker| !brokers.contains(broker))?;
        brokers.push(broker);
    }
    Some(brokers)
}

/// A broker, a controller, or a member of a group.
fn machine(rest: &mut Arguments) -> Read<Endpoint> {
    rest.fits(Expected::MachineName, |text| read_endpoint(text).filter(|end| !matches!(end, Endpoint::Producer(_))))
}

/// A producer has no disk of which anything could be kept.
fn crash(rest: &mut Arguments) -> Read<Command> {
    let at = rest.fits(Expected::ProcessName, read_endpoint)?;
    let keep = match at {
        Endpoint::Producer(_) | Endpoint::Consumer(_) => None,
        _ => rest.number("keep", 0, i64::MAX)?.map(Offset),
    };
    Ok(Command::Crash { at, keep })
}

fn read_kind(word: &str) -> Option<MessageKind> {
    MessageKind::ALL.into_iter().find(|kind| kind.word() == word)
}

fn storage(rest: &mut Arguments) -> Read<StorageRule> {
    Ok(rest.option("storage", &STORAGE, read_storage)?.unwrap_or(StorageRule::Keep))
}

const STORAGE: [&str; 2] = ["keep", "delete-on-acknowledge"];

fn read_storage(word: &str) -> Option<StorageRule> {
    match word {
        "keep" => Some(StorageRule::Keep),
        "delete-on-acknowledge" => Some(StorageRule::DeleteOnAcknowledge),
        _ => None,
    }
}

fn producer(rest: &mut Arguments) -> Read<ProducerIndex> {
    rest.fits(Expected::ProducerName, |text| match read_endpoint(text)? {
        Endpoint::Producer(id) => Some(id),
        _ => None,
    })
}

fn consumer(rest: &mut Arguments) -> Read<ConsumerIndex> {
    rest.fits(Expected::ConsumerName, |text| match read_endpoint(text)? {
        Endpoint::Consumer(id) => Some(id),
        _ => None,
    })
}

/// As in `consumer=c1`.
fn named_consumer(rest: &mut Arguments) -> Read<ConsumerIndex> {
    let named = rest.take("consumer", Expected::ConsumerName, |text| match read_endpoint(text)? {
        Endpoint::Consumer(id) => Some(id),
        _ => None,
    })?;
    named.ok_or_else(|| rest.lacks("consumer"))
}

fn link(rest: &mut Arguments) -> Read<Link> {
    rest.fits(Expected::LinkName, read_link)
}

fn message(rest: &mut Arguments) -> Read<MessageId> {
    rest.fits(Expected::MessageName, read_message)
}

fn read_broker(text: &str) -> Option<BrokerId> {
    text.parse().ok().filter(|n| (1..=9).contains(n)).map(BrokerId)
}

fn read_endpoint(text: &str) -> Option<Endpoint> {
    let number = |text: &str| text.parse::<u8>().ok().filter(|n| (1..=99).contains(n));
    if let Some(rest) = text.strip_prefix('p') {
        return number(rest).map(|n| Endpoint::Producer(ProducerIndex(n)));
    }
    if let Some(rest) = text.strip_prefix('c') {
        return number(rest).map(|n| Endpoint::Consumer(ConsumerIndex(n)));
    }
    if let Some(rest) = text.strip_prefix('k') {
        return number(rest).map(|n| Endpoint::Controller(ControllerId(n)));
    }
    read_broker(text).map(Endpoint::Broker)
}

fn read_link(text: &str) -> Option<Link> {
    let (from, to) = text.split_once('-')?;
    Some(Link { from: read_endpoint(from)?, to: read_endpoint(to)? })
}

fn read_message(text: &str) -> Option<MessageId> {
    let mut parts = text.split('.');
    let word = parts.next()?;
    let kind = read_kind(word)?;
    let Link { from, to } = read_link(parts.next()?)?;
    let count = parts.next()?.parse().ok()?;
    parts.next().is_none().then_some(MessageId { kind, from, to, count })
}
