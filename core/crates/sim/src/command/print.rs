//! Commands as text: the mirror of `parse.rs`, in the same order.

use super::{ClusterSettings, Command, ConsumerSettings, ElectionType, Link, LogChange, OffsetReset, Polls};
use super::{GroupProtocol, IN_FLIGHT, Membership, ProducerSettings, Schedule, Script, TopicChange, VERSION};
use super::{TIMED_OUT_CHECK, VERIFIES_PARTITIONS};
use crate::ids::BrokerId;
use crate::rules::fences::Fences;
use std::fmt;

impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "version {VERSION}")?;
        writeln!(f, "seed {}", self.seed)?;
        for command in self.commands() {
            writeln!(f, "{command}")?;
        }
        Ok(())
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Cluster(settings) => settings.fmt(f),
            Command::Network { latency_ms, jitter_ms } => {
                write!(f, "network latency.ms={latency_ms} jitter.ms={jitter_ms}")
            }
            Command::Link { link, latency_ms } => write!(f, "link {link} latency.ms={latency_ms}"),
            Command::Producer { id, settings } => write!(f, "producer {id} {settings}"),
            Command::Consumer { id, settings } => write!(f, "consumer {id} {settings}"),
            Command::Schedule(schedule) => write!(f, "schedule {schedule}"),
            Command::Send { producer, key, value } => {
                write!(f, "send {producer} key={} value={}", Value(key.as_deref()), Value(value.as_deref()))
            }
            Command::Transaction { producer, step } => write!(f, "transaction {producer} {}", step.word()),
            Command::SendOffsets { producer, consumer } => write!(f, "add-offsets {producer} consumer={consumer}"),
            Command::Flush { producer } => write!(f, "flush {producer}"),
            Command::Fetch { broker } => write!(f, "fetch {broker}"),
            Command::Poll { consumer } => write!(f, "poll {consumer}"),
            Command::Commit { consumer } => write!(f, "commit {consumer}"),
            Command::Seek { consumer, offset } => write!(f, "seek {consumer} offset={offset}"),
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
            Command::Wait { ms } => write!(f, "wait {ms}"),
            Command::Step { count } => write!(f, "step {count}"),
            Command::On { partition, command } => write!(f, "{command} partition={partition}"),
            Command::OnTopic { topic, command } => write!(f, "{command} topic={topic}"),
            Command::Topic { topic, partitions, replication_factor, settings } => {
                write!(f, "topic {topic} partitions={partitions}")?;
                replication_factor.map_or(Ok(()), |factor| write!(f, " replication.factor={factor}"))?;
                settings.fmt(f)
            }
            Command::Mark { name } => write!(f, "mark {}", Value(Some(name))),
        }
    }
}

/// What is set, each with a blank before it.
impl fmt::Display for TopicChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.min_in_sync.map_or(Ok(()), |to| write!(f, " min.insync.replicas={to}"))?;
        self.unclean_elections.map_or(Ok(()), |to| write!(f, " unclean.leader.election.enable={to}"))?;
        self.log.fmt(f)
    }
}

/// What is seldom chosen is printed where it is.
impl fmt::Display for ProducerSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ProducerSettings { acks, linger_ms, batch_size_bytes, .. } = self;
        write!(f, "acks={acks} linger.ms={linger_ms} batch.size={batch_size_bytes}")?;
        match self.transactional_id {
            Some(id) => write!(f, " transactional.id={id}")?,
            None if self.idempotence => write!(f, " enable.idempotence=true")?,
            None => {}
        }
        let default = ProducerSettings::default();
        let seldom = [
            ("retries", self.retries, ProducerSettings::default_retries(self.idempotence)),
            ("delivery.timeout.ms", self.delivery_timeout_ms, default.delivery_timeout_ms),
            ("request.timeout.ms", self.request_timeout_ms, default.request_timeout_ms),
            ("metadata.max.age.ms", self.metadata_max_age_ms, default.metadata_max_age_ms),
            (IN_FLIGHT, self.max_in_flight, default.max_in_flight),
            ("transaction.timeout.ms", self.transaction_timeout_ms, default.transaction_timeout_ms),
        ];
        let mut chosen = seldom.into_iter().filter(|(_, value, default)| value != default);
        chosen.try_for_each(|(name, value, _)| write!(f, " {name}={value}"))
    }
}

impl fmt::Display for ConsumerSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "poll={} auto.offset.reset={}", self.polls, self.auto_offset_reset)?;
        write!(f, " max.poll.records={} work.ms={}", self.max_poll_records, self.work_ms)?;
        if let Some(program) = self.program {
            write!(f, " program={}", program.word())?;
        }
        let committed = |ms| write!(f, " enable.auto.commit=true auto.commit.interval.ms={ms}");
        self.auto_commit_ms.map_or(Ok(()), committed)?;
        if self.reads_committed {
            f.write_str(" isolation.level=read_committed")?;
        }
        self.member.map_or(Ok(()), |member| member.fmt(f))
    }
}

/// With a blank before it. What is as it is by default is left out.
impl fmt::Display for Membership {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let default = Membership::of(self.group);
        write!(f, " group={}", self.group)?;
        if self.protocol == GroupProtocol::Consumer {
            f.write_str(" group.protocol=consumer")?;
        }
        if self.strategies != default.strategies {
            write!(f, " partition.assignment.strategy={}", self.strategies)?;
        }
        if self.remote_assignor != default.remote_assignor {
            write!(f, " group.remote.assignor={}", self.remote_assignor.word())?;
        }
        if self.is_static {
            f.write_str(" static=true")?;
        }
        if self.every_topic {
            f.write_str(" every.topic=true")?;
        }
        let times = [
            ("session.timeout.ms", self.session_ms, default.session_ms),
            ("heartbeat.interval.ms", self.heartbeat_ms, default.heartbeat_ms),
            ("max.poll.interval.ms", self.max_poll_interval_ms, default.max_poll_interval_ms),
        ];
        let mut chosen = times.into_iter().filter(|(_, value, default)| value != default);
        chosen.try_for_each(|(name, value, _)| write!(f, " {name}={value}"))
    }
}

/// What is as it is by default is left out, but for what is kept.
impl fmt::Display for ClusterSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ClusterSettings { brokers, controllers, replication_factor, partitions, .. } = *self;
        let ClusterSettings { storage, topic, elr, lag_max_ms, log, offsets_partitions, racks, .. } = *self;
        let ClusterSettings { transaction_partitions, transaction_version, transaction_checks: checks, .. } = *self;
        let default = ClusterSettings::of_brokers(brokers);
        write!(f, "cluster brokers={brokers}")?;
        if controllers != default.controllers {
            write!(f, " controllers={controllers}")?;
        }
        if replication_factor != brokers {
            write!(f, " replication.factor={replication_factor}")?;
        }
        if partitions != default.partitions {
            write!(f, " partitions={partitions}")?;
        }
        write!(f, " storage={storage}")?;
        if topic != default.topic {
            write!(f, " min.insync.replicas={}", topic.min_in_sync)?;
            write!(f, " unclean.leader.election.enable={}", topic.unclean_elections)?;
        }
        if elr != default.elr {
            write!(f, " elr={elr}")?;
        }
        if lag_max_ms != default.lag_max_ms {
            write!(f, " replica.lag.time.max.ms={lag_max_ms}")?;
        }
        log.map_or(Ok(()), |log| LogChange::from(log).fmt(f))?;
        if offsets_partitions > 0 {
            write!(f, " offsets.topic.num.partitions={offsets_partitions}")?;
        }
        if transaction_partitions > 0 {
            write!(f, " transaction.state.log.num.partitions={transaction_partitions}")?;
        }
        if transaction_version != default.transaction_version {
            write!(f, " transaction.version={}", transaction_version.level())?;
        }
        if !checks.verifies_partitions {
            write!(f, " {VERIFIES_PARTITIONS}=false")?;
        }
        if checks.timed_out_check_ms != default.transaction_checks.timed_out_check_ms {
            write!(f, " {TIMED_OUT_CHECK}={}", checks.timed_out_check_ms)?;
        }
        racks
            .iter()
            .flatten()
            .enumerate()
            .try_for_each(|(at, rack)| write!(f, "{}{rack}", if at == 0 { " racks=" } else { "," }))
    }
}

/// Brokers with commas between them.
struct Replicas<'a>(&'a [BrokerId]);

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

impl fmt::Display for Polls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Polls::InALoop => "loop",
            Polls::ByHand => "hand",
        })
    }
}

impl fmt::Display for OffsetReset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OffsetReset::Earliest => f.write_str("earliest"),
            OffsetReset::Latest => f.write_str("latest"),
            OffsetReset::None => f.write_str("none"),
            OffsetReset::ByDuration(ms) => write!(f, "by_duration:PT{}.{:03}S", ms / 1_000, ms % 1_000),
        }
    }
}

/// A key, value or name: bare where that reads back as the same text, else in quotes; null as the bare word.
struct Value<'a>(Option<&'a str>);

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
                c if c.is_control() => write!(f, "\\u{{{:x}}}", u32::from(c))?,
                c => write!(f, "{c}")?,
            }
        }
        f.write_str("\"")
    }
}

#[cfg(test)]
mod tests {
    use crate::command::Script;

    #[test]
    fn a_setting_that_is_not_named_is_not_printed() {
        for line in ["min.insync.replicas=2", "unclean.leader.election.enable=true"] {
            let line = format!("config {line}");
            let read = Script::parse(&line).script;
            assert_eq!(read.commands().map(ToString::to_string).collect::<Vec<_>>(), [line]);
        }
        assert_eq!(Script::parse("config").problems.len(), 1);
    }
}
