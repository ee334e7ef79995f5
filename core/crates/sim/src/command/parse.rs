//! Text to commands. Total: every line is either understood or a problem with its place; nothing is lost.

mod aliases;
mod deferred;
mod duration;
mod group_options;
mod line;
mod names;
mod problem;
mod script;
mod unknown;

use super::{Command, ElectionType, MAX_BROKERS, Schedule, Scope};
use crate::command::version::VERSION_WITHOUT_DEFAULT_TOPIC;
use crate::host::Address;
use crate::ids::{BrokerId, Endpoint, MessageKind, Names, Offset, PartitionId, TopicName};
use crate::rules::commit_rule::CommitRule;
use crate::rules::fences::Fences;
use crate::rules::truncation_rule::TruncationRule;
pub use aliases::aliases;
pub use deferred::DeferredCommand;
pub(crate) use deferred::{BrokerRole, deferred_commands};
pub use duration::format_ms;
pub(super) use duration::parse_ms;
pub(super) use line::{Arguments, Read};
pub(super) use names::{
    consumer, group, group_name, name_option, named_consumer, named_producer, producer, transactional_id,
};
use names::{link, machine, message, oldest_message, process};
pub use problem::{Expected, Problem};
pub(crate) use script::Parser;
pub use script::{LINES_MAX, has_line, parameters};

pub(super) const DEFAULT_LATENCY_MS: u32 = 10;

const ADDRESS: Expected = Expected::Rule("a host that clients can reach and its port, such as kafka-2:9092");
const NODE_IDS: Expected = Expected::Rule("up to 12 different ids from 0 to 2147483647, such as 1001,1002,1003");

pub(super) const NEEDS_VERSION_4: Expected =
    Expected::Rule("`version 4` at the top of the script, which this line needs");

/// A command, with the topic or partition that it is about.
fn scoped_command(word: &str, rest: &mut Arguments, version: u32) -> Read<Command> {
    if word == "elect" && rest.tokens.iter().any(|token| token.is_option("topic") && token.text == "*") {
        rest.text("topic")?;
        return Ok(Command::ElectAll(election(rest)?));
    }
    let infers_topics = version >= VERSION_WITHOUT_DEFAULT_TOPIC;
    let is_new = HAVE_TOPIC_FROM_VERSION_4.contains(&word);
    if is_new && !infers_topics && rest.has("topic") {
        rest.take("topic", Expected::Rule("a partition, as in `partition=orders-0`, or `version 4`"), |_| None::<()>)?;
    }
    let topic = if is_new || HAVE_TOPIC.contains(&word) { topic_of(rest)? } else { None };
    let is_bare = rest.tokens.iter().any(|token| token.is_option("partition") && !token.text.contains('-'));
    let partition = if HAVE_PARTITION.contains(&word) { partition(rest, topic)? } else { None };
    let command = command(word, rest, version)?;
    Ok(match (partition, topic) {
        (Some(partition), None) if is_bare && infers_topics => command.on(Scope::Index(partition.index)),
        (Some(partition), _) => command.on(partition),
        (None, Some(topic)) => command.on(topic),
        (None, None) => command,
    })
}

/// The commands that can be about a partition.
const HAVE_PARTITION: [&str; 18] = [
    "traffic",
    "send",
    "consumer",
    "seek",
    "pause",
    "resume",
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

/// The commands that can be about a topic as a whole.
const HAVE_TOPIC: [&str; 4] = ["traffic", "send", "consumer", "config"];
const HAVE_TOPIC_FROM_VERSION_4: [&str; 8] =
    ["elect", "reassign", "crash", "fetch", "check-isr", "checkpoint", "check-retention", "delete-records"];

pub(super) fn topic_of(rest: &mut Arguments) -> Read<Option<TopicName>> {
    rest.take("topic", Expected::TopicName, TopicName::read)
}

pub(super) fn partition(rest: &mut Arguments, topic: Option<TopicName>) -> Read<Option<PartitionId>> {
    rest.take("partition", Expected::PartitionName, |text| {
        let partition = partition_in(topic.unwrap_or(TopicName::FIRST), text)?;
        topic.is_none_or(|topic| topic == partition.topic).then_some(partition)
    })
}

/// As in `orders-0`; a number alone is a partition of the first topic.
pub fn read_partition(text: &str) -> Option<PartitionId> {
    match text.rsplit_once('-') {
        Some((name, index)) => partition_in(TopicName::handle(name)?, index),
        None => partition_in(TopicName::FIRST, text),
    }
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
    if let Some(command) = super::application::parse::command(word, rest)? {
        return Ok(command);
    }
    if let Some(command) = super::faults::parse::command(word, rest)? {
        return Ok(command);
    }
    if let Some(command) = super::features::command(word, rest)? {
        return Ok(command);
    }
    general_command(word, rest)
}

/// The commands that no subject has a parser for.
fn general_command(word: &str, rest: &mut Arguments) -> Read<Command> {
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
        "node-ids" if rest.names.declared.has_brokers() => {
            return Err(rest.problem_at_verb(Expected::Rule("it only once, if it comes before `cluster`")));
        }
        "node-ids" => Command::NodeIds(rest.fits(NODE_IDS, |text| text.parse().ok())?),
        "advertise" => Command::Advertise { broker: broker(rest)?, address: rest.fits(ADDRESS, Address::parse)? },
        "resize-disk" => {
            Command::ResizeDisk { broker: broker(rest)?, bytes: rest.needed_number("bytes", 1, i64::MAX)? }
        }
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
        "elect" => Command::Elect(election(rest)?),
        "reassign" => Command::Reassign { replicas: brokers(rest)? },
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
        "deliver" if let Some((kind, link)) = oldest_message(rest) => Command::DeliverOldest { kind, link },
        "drop" if let Some((kind, link)) = oldest_message(rest) => Command::DropOldest { kind, link },
        "deliver" => Command::Deliver { message: message(rest)? },
        "drop" => Command::Drop { message: message(rest)? },
        "wait" => {
            let ms = rest.bare_duration(0, WAIT_MOST_MS)?;
            rest.number("steps", 1, 2_000_000)?.map_or(Command::Wait { ms }, |steps| Command::WaitSteps { ms, steps })
        }
        "step" => Command::Step { count: rest.bare_number(1, 2_000_000)? },
        "name" => names::declaration(rest)?,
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

fn election(rest: &mut Arguments) -> Read<ElectionType> {
    rest.word(&["preferred", "unclean"], |word| match word {
        "preferred" => Some(ElectionType::Preferred),
        "unclean" => Some(ElectionType::Unclean),
        _ => None,
    })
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
    let names = rest.declared_names();
    rest.fits(expected_broker(&names), |text| read_broker(&names, text))
}

pub(super) fn expected_broker(names: &Names) -> Expected {
    if names.has_brokers() { Expected::Rule("one of the cluster's node ids") } else { Expected::BrokerNumber }
}

fn brokers(rest: &mut Arguments) -> Read<Vec<BrokerId>> {
    let names = rest.declared_names();
    rest.fits(Expected::BrokerList, |text| read_brokers(&names, text))
}

/// As in `2,3,1`; nobody twice.
pub(super) fn read_brokers(names: &Names, text: &str) -> Option<Vec<BrokerId>> {
    let mut brokers = Vec::new();
    for word in text.split(',') {
        let broker = read_broker(names, word).filter(|broker| !brokers.contains(broker))?;
        brokers.push(broker);
    }
    Some(brokers)
}

/// A producer has no disk of which anything could be kept.
fn crash(rest: &mut Arguments) -> Read<Command> {
    let at = process(rest)?;
    let keep = match at {
        Endpoint::Producer(_) | Endpoint::Consumer(_) => None,
        _ => rest.number("keep", 0, i64::MAX)?.map(Offset),
    };
    Ok(Command::Crash { at, keep })
}

fn read_kind(word: &str) -> Option<MessageKind> {
    MessageKind::ALL.into_iter().find(|kind| kind.word() == word)
}

pub(super) fn read_broker(names: &Names, text: &str) -> Option<BrokerId> {
    names.broker(text).filter(|id| (1..=MAX_BROKERS).contains(&id.ordinal()))
}
