//! Script versions. The parser turns their differences into settings, so the engine doesn't know about them.

use super::parse::{Arguments, Parser, Read};
use super::topic::parse::PARTITIONS_MOST;
use super::{ClusterSettings, Command, Expected, MAX_BROKERS, TopicChange};
use crate::command::Script;
use crate::ids::TopicName;

/// The first version. A single command is printed in it.
pub const VERSION: u32 = 1;

/// The same language, but producers have Kafka's defaults: they are idempotent, and they retry.
pub const VERSION_WITH_IDEMPOTENCE: u32 = 2;

/// Kafka's defaults throughout, and a controller.
pub const VERSION_WITH_KAFKA_DEFAULTS: u32 = 3;

/// No topic `t1`, and more commands. A script that names no version is read in this one.
pub const VERSION_WITHOUT_DEFAULT_TOPIC: u32 = 4;

/// The options of `cluster` whose defaults change in version 3.
pub const CLUSTER_DEFAULTS: [(&str, &str); 7] = [
    ("controllers", "1"),
    ("topic.defaults", "true"),
    ("default.replication.factor", "1"),
    ("offsets.topic.num.partitions", "50"),
    ("offsets.topic.replication.factor", "3"),
    ("transaction.state.log.num.partitions", "50"),
    ("transaction.state.log.replication.factor", "3"),
];

impl Command {
    /// Starts a cluster with exactly these settings.
    #[must_use]
    pub fn cluster(settings: ClusterSettings) -> Self {
        Command::Cluster { settings, version: VERSION }
    }

    /// Starts a cluster with the settings that a script of this version implies.
    #[must_use]
    pub fn cluster_in(version: u32, mut settings: ClusterSettings) -> Self {
        if version < VERSION_WITH_KAFKA_DEFAULTS {
            return Command::cluster(settings);
        }
        if version >= VERSION_WITHOUT_DEFAULT_TOPIC {
            settings.partitions = 0;
            settings.shuffles_replicas = true;
            settings.can_auto_create_topics = true;
        }
        Command::Cluster { settings, version }
    }
}

/// Whether earlier versions reject the command.
pub(super) fn needs_version_4(command: &Command) -> bool {
    matches!(
        command,
        Command::DeliverOldest { .. }
            | Command::DropOldest { .. }
            | Command::NodeIds(_)
            | Command::AddPartition(_)
            | Command::ElectAll(_)
            | Command::Process { .. }
            | Command::UseDatabase { .. }
            | Command::Advertise { .. }
            | Command::ResizeDisk { .. }
            | Command::Supervise { .. }
            | Command::Service { .. }
            | Command::Pause { .. }
            | Command::Resume { .. }
            | Command::AddFault(_)
            | Command::ReleaseFault(_)
            | Command::ClearFault(_)
            | Command::Deferred(_)
    )
}

impl Script {
    /// The version that the script is printed in, and that added lines are read in: the one that its cluster was
    /// declared in if that is 3 or later, and otherwise 1.
    #[must_use]
    pub fn version(&self) -> u32 {
        let version = self.commands().find_map(|command| match command {
            Command::Cluster { version, .. } => Some(*version),
            _ => None,
        });
        version.unwrap_or(VERSION)
    }
}

/// Fills in the options that a line leaves out, where version 3 has a default of its own.
pub(super) fn add_defaults(version: u32, verb: &str, rest: &mut Arguments) {
    match verb {
        _ if version < VERSION_WITH_KAFKA_DEFAULTS => {}
        "cluster" => CLUSTER_DEFAULTS.iter().for_each(|(name, value)| rest.default_to(name, value)),
        // Without a `group.id`, Kafka's consumer turns auto-commit off (`ConsumerConfig`).
        "consumer" if rest.has("group") => rest.default_to("enable.auto.commit", "true"),
        _ => {}
    }
}

/// Rejects the options of `cluster` that describe `t1`, if there is no such topic.
pub(super) fn reject_removed_options(version: u32, verb: &str, rest: &mut Arguments) -> Read<()> {
    const REMOVED: [(&str, &str); 2] = [
        ("partitions", "it on a `topic` line, or `num.partitions`. An older script needs `version 1` at its top"),
        (
            "replication.factor",
            "it on a `topic` line, or `default.replication.factor`. An older script needs `version 1` at its top",
        ),
    ];
    if version >= VERSION_WITHOUT_DEFAULT_TOPIC && verb == "cluster" {
        for (name, instead) in REMOVED {
            rest.take(name, Expected::Rule(instead), |_| None::<()>)?;
        }
    }
    Ok(())
}

/// Takes the options that describe `t1` from a `cluster` line, and returns the commands that create that topic.
pub(super) fn take_first_topic(rest: &mut Arguments) -> Read<[Command; 2]> {
    /// Until then, a broker may not have heard of the topic, even with five controllers.
    const READY_MS: u32 = 100;
    let topic = Command::Topic {
        topic: TopicName::FIRST,
        partitions: rest.number("partitions", 1, PARTITIONS_MOST)?.unwrap_or(0),
        replication_factor: rest.number("replication.factor", 1, MAX_BROKERS.into())?,
        settings: TopicChange::default(),
    };
    Ok([topic, Command::Wait { ms: READY_MS }])
}

/// Prints a command so that it means the same in this version.
pub(super) fn print(version: u32, command: &Command) -> String {
    let line = command.to_string();
    match command.unscoped() {
        _ if version < VERSION_WITH_KAFKA_DEFAULTS => line,
        Command::Cluster { .. } => {
            without_defaults(version, &spell_out(line, &[("controllers", "0"), ("topic.defaults", "false")]), command)
        }
        Command::Producer { settings, .. } if !settings.idempotence => {
            spell_out(line, &[("enable.idempotence", "false"), ("retries", "0")])
        }
        Command::Consumer { settings, .. } if settings.member.is_some() => {
            spell_out(line, &[("enable.auto.commit", "false")]).replace(" group=", " group.id=")
        }
        _ => line,
    }
}

/// Adds version 1's defaults to a line that relies on them.
fn spell_out(mut line: String, defaults: &[(&str, &str)]) -> String {
    for (name, value) in defaults {
        if !line.contains(&format!(" {name}=")) {
            line.extend([" ", name, "=", value]);
        }
    }
    line
}

/// Drops every option that makes no difference in this version.
fn without_defaults(version: u32, line: &str, command: &Command) -> String {
    let mut words: Vec<&str> = line.split(' ').collect();
    for at in (1..words.len()).rev() {
        let word = words.remove(at);
        if Parser::new(version).parse(&words.join(" ")).script.commands().ne([command]) {
            words.insert(at, word);
        }
    }
    words.join(" ")
}
