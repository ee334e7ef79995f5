//! The cluster view's labels. The picture and its text description print the same ones.

use super::{
    Backlog, Client, ClusterFrame, ClusterState, Countdown, Entity, Health, LagCounter, Node, RebalanceProtocol,
    ReplicaRole, ReplicaRow,
};
use crate::command::{Acks, Rate};
use crate::frame::Term;
use crate::ids::{PartitionId, Rack};
use crate::narration::{count, duration, sentence_case};
use kafka_lab_sim::application::DatabaseName;
use std::fmt;

pub const LABEL: &str = "The cluster";
pub const TREND_LABEL: &str = "last 30 s";
pub const REPLAY_NOTE: &str = "Moving records replay each delivery in slow motion.";

/// A short fact about a node or a replica.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Note {
    Health(Health),
    Unreachable(Vec<String>),
    SlowLink(u32),
    Active,
    Standby,
    Fenced,
    DiskFull,
    SlowDisk(u32),
    Leads {
        partitions: usize,
        internal: usize,
    },
    NotDrawn(usize),
    Role(ReplicaRole),
    NewLeader,
    NoLeader,
    Isr {
        in_sync: usize,
        replicas: usize,
    },
    BelowMinIsr,
    WaitingFor(String),
    Behind(i64),
    Truncated {
        records: i64,
        to: i64,
    },
    Lost(usize),
    Acks(Acks),
    Rate(Rate),
    Blocked,
    Closing,
    Failed(usize),
    Stable,
    Empty,
    Rebalancing,
    NoCoordinator,
    Unread(usize),
    Assigned(Vec<PartitionId>),
    Joining,
    NotInGroup,
    NoOffset,
    Busy,
    Retrying(u32),
    WritesTo(String),
    Rows(DatabaseName, usize),
    DuplicateRows(usize),
    InOutbox(usize),
    PartOf(String),
    Finding(String),
    Protocol(RebalanceProtocol),
    AwaitsOldProcess(String),
    /// Partitions that are behind, but that a group's lag leaves out.
    WithoutCommit(usize),
    ReadsCommitted,
    InTransaction(bool),
    /// With the last stable offset.
    OpenTransaction(i64),
    Retained {
        is_compacted: bool,
        log_start: i64,
        size_bytes: u64,
    },
    Compacted(usize),
    DeletedBelow(i64),
    Sent(i64),
    Follows(usize),
    UnderReplicated(usize),
    OutOfSync(usize),
    Offline(usize),
    Produced(usize),
    Fetched(usize),
    Disconnected,
    /// In percent.
    DiskUsed(u64),
    Detail(String),
    /// With the keys that it has so far.
    Restoring(usize),
    /// With the partitions, unless it has paused all of its own.
    Paused(Option<Vec<PartitionId>>),
    ServiceDown(DatabaseName),
    ServiceSilent(DatabaseName),
}

/// How much attention a note deserves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Quiet,
    Notice,
    Warning,
    Danger,
}

impl Note {
    #[must_use]
    pub fn tone(&self) -> Tone {
        match self {
            Note::Isr { in_sync, replicas } if in_sync < replicas => Tone::Warning,
            Note::Isr { .. } | Note::Leads { .. } | Note::NotDrawn(_) | Note::Active | Note::Standby => Tone::Quiet,
            Note::Acks(_) | Note::Rate(_) | Note::Stable | Note::Empty | Note::Assigned(_) => Tone::Quiet,
            Note::WritesTo(_) | Note::Rows(..) | Note::InOutbox(_) | Note::PartOf(_) => Tone::Quiet,
            Note::NewLeader | Note::Closing | Note::Health(Health::Frozen | Health::Stopped) => Tone::Notice,
            Note::SlowLink(_) | Note::SlowDisk(_) | Note::Behind(_) | Note::Busy | Note::Unread(_) => Tone::Warning,
            Note::Rebalancing | Note::Joining | Note::WaitingFor(_) | Note::Role(ReplicaRole::OutOfSync) => {
                Tone::Warning
            }
            Note::Protocol(_) | Note::ReadsCommitted | Note::InTransaction(false) => Tone::Quiet,
            Note::Retained { .. } | Note::Follows(_) | Note::Produced(_) | Note::Fetched(_) => Tone::Quiet,
            Note::DiskUsed(..70) | Note::Detail(_) => Tone::Quiet,
            Note::DiskUsed(_) => Tone::Warning,
            Note::Disconnected | Note::Restoring(_) => Tone::Notice,
            Note::InTransaction(true) | Note::Compacted(_) | Note::DeletedBelow(_) | Note::Sent(_) => Tone::Notice,
            Note::AwaitsOldProcess(_) | Note::WithoutCommit(_) | Note::OpenTransaction(_) => Tone::Warning,
            Note::UnderReplicated(_) | Note::OutOfSync(_) | Note::Paused(_) => Tone::Warning,
            _ => Tone::Danger,
        }
    }
}

impl fmt::Display for Note {
    #[expect(clippy::too_many_lines, reason = "a table with one row per note")]
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Health(Health::Up) => f.write_str("running"),
            Note::Health(Health::Frozen) => f.write_str("frozen"),
            Note::Health(Health::Crashed) => f.write_str("crashed"),
            Note::Health(Health::Stopped) => f.write_str("stopped"),
            Note::Unreachable(peers) if peers.len() > 2 => write!(f, "can't reach {} machines", peers.len()),
            Note::Unreachable(peers) => write!(f, "can't reach {}", peers.join(" or ")),
            Note::SlowLink(ms) => write!(f, "slow link: {}", duration((*ms).into())),
            Note::Active => f.write_str("active"),
            Note::Standby => f.write_str("standby"),
            Note::Fenced => f.write_str("fenced"),
            Note::DiskUsed(percent) => write!(f, "disk {percent}%"),
            Note::DiskFull => f.write_str("disk full"),
            Note::SlowDisk(ms) => write!(f, "slow disk: {}", duration((*ms).into())),
            Note::Leads { partitions, internal: 0 } => write!(f, "leads {partitions}"),
            Note::Leads { partitions, internal } => write!(f, "leads {partitions} (+{internal} internal)"),
            Note::NotDrawn(replicas) => write!(f, "{} not shown", count(*replicas, "replica")),
            Note::Role(ReplicaRole::Leader) => f.write_str("leader"),
            Note::Role(ReplicaRole::DeadLeader) => f.write_str("leader down"),
            Note::Role(ReplicaRole::StaleLeader) => f.write_str("stale leader"),
            Note::Role(ReplicaRole::InSync) => f.write_str("follower"),
            Note::Role(ReplicaRole::OutOfSync) => f.write_str("out of sync"),
            Note::NewLeader => f.write_str("new leader"),
            Note::NoLeader => f.write_str("no leader"),
            Note::Isr { in_sync, replicas } => write!(f, "{in_sync}/{replicas} in sync"),
            Note::BelowMinIsr => f.write_str("below min ISR"),
            Note::WaitingFor(follower) => write!(f, "needs broker {follower}"),
            Note::Behind(records) => write!(f, "{} behind", abbreviate(*records)),
            Note::Truncated { records, .. } => write!(f, "{} truncated", abbreviate(*records)),
            Note::Lost(records) => write!(f, "{records} lost"),
            Note::Acks(acks) => write!(f, "acks={acks}"),
            Note::Rate(rate) => write!(f, "{rate}/s"),
            Note::Closing => f.write_str("closing"),
            Note::Blocked => f.write_str("send() blocked"),
            Note::Failed(records) => write!(f, "{records} failed"),
            Note::Stable => f.write_str("stable"),
            Note::Empty => f.write_str("empty"),
            Note::Rebalancing => f.write_str("rebalancing"),
            Note::NoCoordinator => f.write_str("no coordinator"),
            Note::Unread(partitions) => write!(f, "{} unread", count(*partitions, "partition")),
            Note::Assigned(partitions) if partitions.is_empty() => f.write_str("no partitions"),
            Note::Assigned(partitions) => write!(f, "reads {}", partition_list(partitions)),
            Note::Joining => f.write_str("joining"),
            Note::NotInGroup => f.write_str("not in the group"),
            Note::NoOffset => f.write_str("no valid offset"),
            Note::Finding(text) | Note::Detail(text) => f.write_str(text),
            Note::Paused(None) => f.write_str("paused"),
            Note::Paused(Some(partitions)) => write!(f, "paused {}", partition_list(partitions)),
            Note::ServiceDown(name) => write!(f, "{name} is down"),
            Note::ServiceSilent(name) => write!(f, "{name} doesn't reply"),
            Note::Busy => f.write_str("busy"),
            Note::Retrying(failures) => write!(f, "record failed {failures}×"),
            Note::Restoring(keys) => write!(f, "restoring: {}", count(*keys, "key")),
            Note::WritesTo(topic) => write!(f, "writes {topic}"),
            Note::Rows(database, rows) => write!(f, "{database}: {}", count(*rows, "row")),
            Note::DuplicateRows(rows) => write!(f, "{}", count(*rows, "duplicate")),
            Note::InOutbox(rows) => write!(f, "{rows} in outbox"),
            Note::PartOf(consumer) => write!(f, "part of {consumer}"),
            Note::Protocol(protocol) => write!(f, "{protocol}"),
            Note::AwaitsOldProcess(name) => write!(f, "waits for old {name}"),
            Note::WithoutCommit(partitions) => write!(f, "no commit in {}", count(*partitions, "partition")),
            Note::ReadsCommitted => f.write_str("read_committed"),
            Note::InTransaction(is_open) => f.write_str(if *is_open { "in transaction" } else { "no transaction" }),
            Note::OpenTransaction(offset) => write!(f, "txn open at {}", abbreviate(*offset)),
            Note::Retained { is_compacted: true, size_bytes, .. } => write!(f, "compact, {}", size(*size_bytes)),
            Note::Retained { log_start: at, size_bytes, .. } => {
                write!(f, "from {}, {}", abbreviate(*at), size(*size_bytes))
            }
            Note::Compacted(records) => write!(f, "{records} compacted"),
            Note::DeletedBelow(offset) => write!(f, "deleted to {}", abbreviate(*offset)),
            Note::Sent(offset) => write!(f, "offset {offset}"),
            Note::Produced(records) => write!(f, "{} sent", abbreviate(*records as i64)),
            Note::Fetched(records) => write!(f, "{} fetched", abbreviate(*records as i64)),
            Note::Disconnected => f.write_str("disconnected"),
            Note::Follows(replicas) => write!(f, "follows {replicas}"),
            Note::UnderReplicated(partitions) => write!(f, "{partitions} under-replicated"),
            Note::OutOfSync(replicas) => write!(f, "{replicas} out of sync"),
            Note::Offline(partitions) => write!(f, "{partitions} offline"),
        }
    }
}

impl fmt::Display for RebalanceProtocol {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            RebalanceProtocol::Eager => "eager",
            RebalanceProtocol::Cooperative => "cooperative",
            RebalanceProtocol::Consumer => "KIP-848",
        })
    }
}

fn size(bytes: u64) -> String {
    match bytes {
        ..1_000 => format!("{bytes}B"),
        1_000..1_000_000 => format!("{}kB", bytes / 1_000),
        _ => format!("{}MB", bytes / 1_000_000),
    }
}

impl Countdown {
    /// For where its meter says what is running out.
    #[must_use]
    pub fn short_label(self) -> String {
        format!("{}s left", (self.remaining_ms + 999) / 1_000)
    }
}

impl fmt::Display for Countdown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.remaining_ms {
            0 => f.write_str("session expired"),
            ms => write!(f, "session expires in {}s", (ms + 999) / 1_000),
        }
    }
}

/// At most four characters, up to a billion.
#[must_use]
pub fn abbreviate(number: i64) -> String {
    match number {
        ..10_000 => number.to_string(),
        10_000..1_000_000 => format!("{}k", number / 1_000),
        _ => format!("{}M", number / 1_000_000),
    }
}

/// "orders-0, 2", or "12 partitions".
pub(crate) fn partition_list(partitions: &[PartitionId]) -> String {
    match partitions {
        [first, rest @ ..] if rest.len() < 3 && rest.iter().all(|other| other.topic == first.topic) => {
            rest.iter().fold(first.to_string(), |list, other| format!("{list}, {}", other.index))
        }
        _ => count(partitions.len(), "partition"),
    }
}

pub(crate) fn full_name(entity: Entity, name: &str) -> String {
    match entity {
        Entity::Controller(_) if !name.starts_with("controller") => format!("controller {name}"),
        Entity::Producer(_) => format!("producer {name}"),
        Entity::Member(_) => format!("consumer {name}"),
        _ => name.to_owned(),
    }
}

/// What the picture calls one of `count` controllers. An id such as `k1` means nothing to a newcomer.
#[must_use]
pub fn controller_label(name: &str, count: usize) -> String {
    let number = name.strip_prefix('k').or(name.strip_prefix("controller "));
    match number.filter(|number| number.parse::<u8>().is_ok()) {
        Some(_) if count == 1 => "controller".to_owned(),
        Some(number) => format!("controller {number}"),
        None => name.to_owned(),
    }
}

#[must_use]
pub fn zone_label(zone: Rack) -> String {
    format!("zone {zone}")
}

impl Node {
    /// Its kind and name, such as "producer checkout".
    #[must_use]
    pub fn full_name(&self) -> String {
        full_name(self.entity, &self.name)
    }

    #[must_use]
    pub fn status(&self) -> String {
        self.notes.iter().map(Note::to_string).collect::<Vec<_>>().join(", ")
    }

    fn describe(&self, detail: Option<String>) -> String {
        let details = self.session.map(|session| session.to_string()).into_iter().chain(detail);
        let details: Vec<_> = self.notes.iter().map(Note::to_string).chain(details).collect();
        let separator = if details.is_empty() { "" } else { ": " };
        format!("{}{separator}{}.", sentence_case(self.full_name()), details.join(", "))
    }
}

impl Backlog {
    #[must_use]
    pub fn label(&self, owner: Entity) -> String {
        let (name, records) = match (owner, self.counter) {
            (Entity::Producer(_), _) => ("buffer", self.records),
            (_, LagCounter::ToDo) => ("to do", self.records),
            (_, LagCounter::Lag) => ("lag", self.records),
            (_, LagCounter::Committed(Some(lag))) => ("lag", lag),
            (_, LagCounter::Committed(None)) => return "no commit".into(),
        };
        format!("{name} {}", abbreviate(records))
    }
}

impl ReplicaRow {
    #[must_use]
    pub fn full_name(&self) -> String {
        format!("partition {}", self.partition)
    }

    #[must_use]
    pub fn status(&self, broker: &Node) -> String {
        let notes = self.notes.iter().filter(|note| !matches!(note, Note::Role(_)));
        notes.fold(format!("{} on {}", Note::Role(self.role), broker.name), |text, note| format!("{text}, {note}"))
    }

    fn describe(&self, broker: &Node, state: &ClusterState) -> String {
        if !state.shows(Term::Leader) {
            let job = if self.role == ReplicaRole::Leader { "takes new records" } else { "is a copy" };
            return format!("Partition {} on {} {job}, and ends at {}.", self.partition, broker.name, self.log_end);
        }
        let mut text = format!("Partition {}: {}, log end {}", self.partition, self.status(broker), self.log_end);
        if self.role == ReplicaRole::Leader && state.shows(Term::HighWatermark) {
            text += &format!(", high watermark {}", self.high_watermark);
        }
        if self.tail.iter().any(|cell| cell.diverged) {
            text += ", has records that the leader lacks";
        }
        text + "."
    }
}

impl ClusterFrame {
    /// The picture as text, with one line for each thing in it.
    #[must_use]
    pub fn describe(&self) -> String {
        let with_backlog = |node: &Node, backlog: &Backlog| {
            let peak = backlog.trend.iter().max().filter(|peak| **peak > backlog.records);
            let peak = peak.map(|peak| format!(" (up to {peak} in the {TREND_LABEL})")).unwrap_or_default();
            node.describe(Some(backlog.label(node.entity) + &peak))
        };
        let client =
            |it: &Client| if it.has_backlog() { with_backlog(&it.node, &it.backlog) } else { it.node.describe(None) };
        let mut lines: Vec<_> = self.state.controllers.iter().map(|node| node.describe(None)).collect();
        lines.extend(self.state.producers.iter().map(client));
        for broker in &self.state.brokers {
            lines.push(broker.node.describe(broker.zone.map(zone_label)));
            lines.extend(broker.replicas.iter().map(|row| row.describe(&broker.node, &self.state)));
        }
        for group in &self.state.groups {
            lines.extend(group.node.iter().map(|node| with_backlog(node, &group.lag)));
            lines.extend(group.members.iter().map(client));
        }
        self.state.label(lines.join("\n"))
    }
}
