//! Commands as text: the mirror of `parse.rs`.

use super::parse::Parser;
use super::{Command, ElectionType, Link, Schedule, Scope, version};
use crate::command::Script;
use crate::ids::BrokerId;
use crate::ids::names::{MARKER, NAMED};
use crate::rules::fences::Fences;
use std::fmt;

impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "version {}", self.version())?;
        writeln!(f, "seed {}", self.seed)?;
        self.printed_lines().into_iter().flatten().try_for_each(|line| writeln!(f, "{line}"))
    }
}

impl Script {
    /// The text of each line, with names. It is `None` for a [`Command::Name`] that the next command implies.
    #[must_use]
    pub fn printed_lines(&self) -> Vec<Option<String>> {
        let version = self.version();
        let (mut parser, mut printed) = (Parser::new(version), Vec::new());
        for chunk in self.lines.split_inclusive(|line| !matches!(line.command, Command::Name { .. })) {
            let commands = || chunk.iter().map(|line| &line.command);
            let Some((last, declarations)) = chunk.split_last() else { continue };
            let before = (!declarations.is_empty()).then(|| parser.clone());
            commands().for_each(|command| parser.observe(command));
            let text = parser.names().resolve(version::print(version, &last.command));
            let is_implied = before.is_some_and(|parser| parser.parse(&text).script.commands().eq(commands()));
            printed.extend(declarations.iter().map(|line| (!is_implied).then(|| line.command.to_string())));
            printed.push(Some(text));
        }
        printed
    }
}

impl fmt::Display for Command {
    #[expect(clippy::too_many_lines, reason = "one arm per command")]
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Cluster { settings, .. } => settings.fmt(f),
            Command::Network { latency_ms, jitter_ms } => {
                write!(f, "network latency.ms={latency_ms} jitter.ms={jitter_ms}")
            }
            Command::Link { link, latency_ms } => write!(f, "link {link} latency.ms={latency_ms}"),
            Command::Producer { id, settings, client } => write!(f, "producer {id} {settings}{client}"),
            Command::Consumer { id, settings, client } => write!(f, "consumer {id} {settings}{client}"),
            Command::ShareConsumer { id, group, topic, settings } => {
                write!(f, "share-consumer {id} group={group}{settings}")?;
                topic.map_or(Ok(()), |topic| write!(f, " topic={topic}"))
            }
            Command::ShareGroup { group, settings } => write!(f, "share-group {group}{settings}"),
            Command::Acknowledge(acknowledge) => acknowledge.fmt(f),
            Command::Process { consumer, settings } => write!(f, "process {consumer}{settings}"),
            Command::UseDatabase { producer, database, role } => {
                write!(f, "{} {producer} database={database} {role}", self.word())
            }
            Command::Supervise { consumer, delay_ms } => write!(f, "supervise {consumer} delay.ms={delay_ms}"),
            Command::Schedule(schedule) => write!(f, "schedule {schedule}"),
            Command::Send { producer, key, value } => {
                write!(f, "send {producer} key={} value={}", Value(key.as_deref()), Value(value.as_deref()))
            }
            Command::Transaction { producer, step } => write!(f, "transaction {producer} {}", step.word()),
            Command::SendOffsets { producer, consumer } => write!(f, "add-offsets {producer} consumer={consumer}"),
            Command::SendMany { producer, count, records } => write!(f, "send {producer} count={count}{records}"),
            Command::Traffic { producer, rate, records } => write!(f, "traffic {producer} rate={rate}{records}"),
            Command::RemoveProducer { producer } => write!(f, "remove-producer {producer}"),
            Command::Flush { producer } => write!(f, "flush {producer}"),
            Command::Fetch { broker } => write!(f, "fetch {broker}"),
            Command::Poll { consumer } => write!(f, "poll {consumer}"),
            Command::Commit { consumer } => write!(f, "commit {consumer}"),
            Command::Seek { consumer, offset } => write!(f, "seek {consumer} offset={offset}"),
            Command::CommitOffset { consumer, offset } => write!(f, "commit {consumer} offset={offset}"),
            Command::Pause { consumer } => write!(f, "pause {consumer}"),
            Command::Resume { consumer } => write!(f, "resume {consumer}"),
            Command::Service { name, outage: None, .. } => write!(f, "service {name} up"),
            Command::Service { name, outage: Some(kind), ms: None } => write!(f, "service {name} {kind}"),
            Command::Service { name, outage: Some(kind), ms: Some(ms) } => write!(f, "service {name} {kind} ms={ms}"),
            Command::Work { consumer, ms } => write!(f, "work {consumer} ms={ms}"),
            Command::Close { consumer } => write!(f, "close {consumer}"),
            Command::Restart { consumer } => write!(f, "restart {consumer}"),
            Command::Deploy { consumer, program } => write!(f, "deploy {consumer} program={}", program.word()),
            Command::Storage(rule) => write!(f, "storage {rule}"),
            Command::Config(change) => write!(f, "config{change}"),
            Command::CommitRule(rule) => write!(f, "commit-rule {}", rule.word()),
            Command::TruncationRule(rule) => write!(f, "truncation-rule {}", rule.word()),
            Command::Crash { at, keep: None } => write!(f, "crash {at}"),
            Command::Crash { at, keep: Some(keep) } => write!(f, "crash {at} keep={keep}"),
            Command::Stop { broker } => write!(f, "stop {broker}"),
            Command::Start { at } => write!(f, "start {at}"),
            Command::Freeze { at } => write!(f, "freeze {at}"),
            Command::Thaw { at } => write!(f, "thaw {at}"),
            Command::Wipe { broker } => write!(f, "wipe {broker}"),
            Command::Sync { broker } => write!(f, "sync {broker}"),
            Command::SlowDisk { broker, ms } => write!(f, "slow-disk {broker} ms={ms}"),
            Command::Clock { broker, ahead_ms } => write!(f, "clock {broker} ahead.ms={ahead_ms}"),
            Command::Fencing(Fences { sequence, producer_epoch, generation }) => {
                write!(f, "fencing sequence={sequence} producer.epoch={producer_epoch} generation={generation}")
            }
            Command::Disconnect { link } => write!(f, "disconnect {link}"),
            Command::Cut { link, both_ways } => write!(f, "cut {link}{}", Both(*both_ways)),
            Command::Heal { link, both_ways } => write!(f, "heal {link}{}", Both(*both_ways)),
            Command::DropNext { kind, link } => write!(f, "drop-next {} {link}", kind.word()),
            Command::Reassign { replicas } => write!(f, "reassign {}", Replicas(replicas)),
            Command::Elect(ElectionType::Preferred) => f.write_str("elect preferred"),
            Command::Elect(ElectionType::Unclean) => f.write_str("elect unclean"),
            Command::ElectAll(kind) => write!(f, "{} topic=*", Command::Elect(*kind)),
            Command::NodeIds(ids) => write!(f, "node-ids {ids}"),
            Command::Advertise { broker, address } => write!(f, "advertise {broker} {address}"),
            Command::ResizeDisk { broker, bytes } => write!(f, "resize-disk {broker} bytes={bytes}"),
            Command::PageCache { broker, settings } => write!(
                f,
                "page-cache {broker} bytes={} disk.bytes.per.second={}",
                settings.capacity_bytes, settings.disk_bytes_per_second
            ),
            Command::RemoteStore { is_up, latency_ms } => {
                write!(f, "remote-store {}", if *is_up { "up" } else { "down" })?;
                latency_ms.map_or(Ok(()), |ms| write!(f, " latency.ms={ms}"))
            }
            Command::AddBroker { broker, rack } => {
                f.write_str("add-broker")?;
                broker.map_or(Ok(()), |broker| write!(f, " {broker}"))?;
                rack.map_or(Ok(()), |rack| write!(f, " rack={rack}"))
            }
            Command::RemoveBroker { broker } | Command::FillDisk { broker } | Command::FreeDisk { broker } => {
                write!(f, "{} {broker}", self.word())
            }
            Command::SpreadReplicas { brokers, topic } => {
                write!(f, "spread-replicas{}{}", if brokers.is_empty() { "" } else { " brokers=" }, Replicas(brokers))?;
                topic.map_or(Ok(()), |topic| write!(f, " topic={topic}"))
            }
            Command::DeleteTopic { topic } => write!(f, "delete-topic {topic}"),
            Command::Fence { broker } => write!(f, "fence {broker}"),
            Command::Learn { broker } => write!(f, "learn {broker}"),
            Command::Heartbeat { broker } => write!(f, "heartbeat {broker}"),
            Command::Register { broker } => write!(f, "register {broker}"),
            Command::CheckIsr { broker } => write!(f, "check-isr {broker}"),
            Command::Checkpoint { broker } => write!(f, "checkpoint {broker}"),
            Command::CheckRetention { broker } => write!(f, "check-retention {broker}"),
            Command::DeleteRecords { before: None } => f.write_str("delete-records"),
            Command::DeleteRecords { before: Some(offset) } => write!(f, "delete-records before={offset}"),
            Command::Hold { link } => write!(f, "hold {link}"),
            Command::Release { link } => write!(f, "release {link}"),
            Command::Deliver { message } => write!(f, "deliver {message}"),
            Command::Drop { message } => write!(f, "drop {message}"),
            Command::DeliverOldest { kind, link } | Command::DropOldest { kind, link } => {
                write!(f, "{} {}.{link}", self.word(), kind.word())
            }
            Command::AddFault(rule) => write!(f, "fault {rule}"),
            Command::ReleaseFault(name) | Command::ClearFault(Some(name)) => write!(f, "{} {name}", self.word()),
            Command::ClearFault(None) => f.write_str(self.word()),
            Command::Wait { ms } => write!(f, "wait {ms}"),
            Command::WaitSteps { ms, steps } => write!(f, "wait {ms} steps={steps}"),
            Command::Step { count } => write!(f, "step {count}"),
            Command::On { scope: Scope::Partition(partition), command } => write!(f, "{command} partition={partition}"),
            Command::On { scope: Scope::Topic(topic), command } => write!(f, "{command} topic={topic}"),
            Command::On { scope: Scope::Index(index), command } => write!(f, "{command} partition={index}"),
            Command::Deferred(command) => command.fmt(f),
            // The parser rejects this line, so a script never loses a request unnoticed.
            Command::External(_) => f.write_str(self.word()),
            Command::AddPartition(new) => new.fmt(f),
            Command::Topic { topic, partitions, replication_factor, settings } => {
                write!(f, "topic {topic}")?;
                if *partitions > 0 {
                    write!(f, " partitions={partitions}")?;
                }
                replication_factor.map_or(Ok(()), |factor| write!(f, " replication.factor={factor}"))?;
                settings.fmt(f)
            }
            Command::Name { id, name } => {
                write!(f, "name {} {name} order={}", id.kind.word(), id.index.saturating_sub(NAMED.start() - 1))
            }
            Command::Mark { name } => write!(f, "mark {}", Value(Some(name))),
        }
    }
}

/// Brokers with commas between them.
pub(super) struct Replicas<'a>(pub(super) &'a [BrokerId]);

impl fmt::Display for Replicas<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().enumerate().try_for_each(|(at, id)| write!(f, "{}{id}", if at == 0 { "" } else { "," }))
    }
}

/// The option that makes a cut go both ways.
struct Both(bool);

impl fmt::Display for Both {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 { f.write_str(" both=true") } else { Ok(()) }
    }
}

impl fmt::Display for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.from, self.to)
    }
}

impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Schedule::Automatic => "auto",
            Schedule::ByHand => "hand",
        })
    }
}

/// A key, value or name: bare where that reads back as the same text, else in quotes; null as the bare word.
pub(super) struct Value<'a>(pub(super) Option<&'a str>);

impl fmt::Display for Value<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(text) = self.0 else { return f.write_str("null") };
        let bare = |c: char| c.is_ascii_alphanumeric() || "+-_.:/€%@".contains(c);
        if !text.is_empty() && text != "null" && text.chars().all(bare) {
            return f.write_str(text);
        }
        f.write_str("\"")?;
        for c in text.chars() {
            match c {
                '"' => f.write_str("\\\"")?,
                '\\' => f.write_str("\\\\")?,
                '\n' => f.write_str("\\n")?,
                '\t' => f.write_str("\\t")?,
                '\r' => f.write_str("\\r")?,
                c if c.is_control() || c == MARKER => write!(f, "\\u{{{:x}}}", u32::from(c))?,
                c => write!(f, "{c}")?,
            }
        }
        f.write_str("\"")
    }
}
