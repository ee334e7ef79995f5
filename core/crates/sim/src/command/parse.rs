//! Text to commands. Total: every line is either understood or a problem with its place; nothing is lost.

mod duration;
mod line;
mod problem;

use super::reference::Parameter;
use super::words::WORDS;
use super::{Command, ElectionType, Link, Schedule, Script, ScriptLine, VERSION, VERSION_WITH_IDEMPOTENCE};
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, GroupIndex, MessageId, MessageKind, Offset, PartitionId,
    ProducerIndex, TopicName, TransactionalId,
};
use crate::rules::commit_rule::CommitRule;
use crate::rules::fences::Fences;
use crate::rules::truncation_rule::TruncationRule;
use crate::text::{lines, without_mark};
pub use duration::format_ms;
pub(super) use line::{Arguments, Read};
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

fn command(word: &str, rest: &mut Arguments, version: u32) -> Read<Command> {
    if let Some(command) = super::cluster::parse::command(word, rest)? {
        return Ok(command);
    }
    if let Some(command) = super::topic::parse::command(word, rest)? {
        return Ok(command);
    }
    if let Some(command) = super::producer::parse::command(word, rest, version)? {
        return Ok(command);
    }
    if let Some(command) = super::consumer::parse::command(word, rest)? {
        return Ok(command);
    }
    Ok(match word {
        "network" => Command::Network {
            latency_ms: rest.number("latency.ms", 0, 600_000)?.unwrap_or(DEFAULT_LATENCY_MS),
            jitter_ms: rest.number("jitter.ms", 0, 600_000)?.unwrap_or(0),
        },
        "link" => Command::Link { link: link(rest)?, latency_ms: rest.needed_number("latency.ms", 0, 600_000)? },
        "schedule" => Command::Schedule(rest.word(&["auto", "hand"], |word| match word {
            "auto" => Some(Schedule::Automatic),
            "hand" => Some(Schedule::ByHand),
            _ => None,
        })?),
        "fetch" => Command::Fetch { broker: broker(rest)? },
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
        "wait" => Command::Wait { ms: rest.bare_duration(0, WAIT_MOST_MS)? },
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

pub(super) fn yes_or_no(rest: &mut Arguments, name: &'static str) -> Read<Option<bool>> {
    rest.option(name, &["true", "false"], |word| word.parse().ok())
}

fn read_commit_rule(word: &str) -> Option<CommitRule> {
    CommitRule::ALL.into_iter().find(|rule| rule.word() == word)
}

fn read_truncation_rule(word: &str) -> Option<TruncationRule> {
    TruncationRule::ALL.into_iter().find(|rule| rule.word() == word)
}

pub(super) fn broker(rest: &mut Arguments) -> Read<BrokerId> {
    rest.fits(Expected::BrokerNumber, read_broker)
}

/// As in `2,3,1`; nobody twice.
pub(super) fn read_brokers(text: &str) -> Option<Vec<BrokerId>> {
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

pub(super) fn producer(rest: &mut Arguments) -> Read<ProducerIndex> {
    rest.fits(Expected::ProducerName, |text| match read_endpoint(text)? {
        Endpoint::Producer(id) => Some(id),
        _ => None,
    })
}

pub(super) fn consumer(rest: &mut Arguments) -> Read<ConsumerIndex> {
    rest.fits(Expected::ConsumerName, |text| match read_endpoint(text)? {
        Endpoint::Consumer(id) => Some(id),
        _ => None,
    })
}

/// As in `consumer=c1`.
pub(super) fn named_consumer(rest: &mut Arguments) -> Read<ConsumerIndex> {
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

pub(super) fn read_broker(text: &str) -> Option<BrokerId> {
    text.parse::<u8>().ok().filter(|n| (1..=super::MAX_BROKERS).contains(&(*n).into())).map(BrokerId)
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

pub(super) fn group(rest: &mut Arguments) -> Read<Option<GroupIndex>> {
    rest.take("group", Expected::GroupName, read_group)
}

pub(super) fn transactional_id(rest: &mut Arguments) -> Read<Option<TransactionalId>> {
    rest.take("transactional.id", Expected::TransactionalId, read_transactional_id)
}

fn read_group(text: &str) -> Option<GroupIndex> {
    text.strip_prefix('g')?.parse().ok().filter(|number| (1..=99).contains(number)).map(GroupIndex)
}

fn read_transactional_id(text: &str) -> Option<TransactionalId> {
    text.strip_prefix('x')?.parse().ok().filter(|number| (1..=99).contains(number)).map(TransactionalId)
}
