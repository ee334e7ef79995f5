//! Script versions. They only differ in their defaults, so the engine doesn't know about them.

use super::parse::{Arguments, Parser};
use super::{Command, Script};

/// The version of a script that names none. A single command is printed in this version.
pub const VERSION: u32 = 1;

/// The same language, but producers have Kafka's defaults: they are idempotent, and they retry.
pub const VERSION_WITH_IDEMPOTENCE: u32 = 2;

/// Kafka's defaults throughout, and a controller.
pub const VERSION_WITH_KAFKA_DEFAULTS: u32 = 3;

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

impl Script {
    /// The version that the script is printed in, and that added lines are read in: 3 if its cluster was declared in
    /// version 3, and otherwise 1.
    #[must_use]
    pub fn version(&self) -> u32 {
        let version = self.commands().find_map(|command| match command {
            Command::Cluster(settings) => Some(settings.script_version),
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

/// Prints a command so that it means the same in this version.
pub(super) fn print(version: u32, command: &Command) -> String {
    let line = command.to_string();
    match command.unscoped() {
        _ if version < VERSION_WITH_KAFKA_DEFAULTS => line,
        Command::Cluster(_) => {
            without_defaults(&spell_out(line, &[("controllers", "0"), ("topic.defaults", "false")]), command)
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

/// Drops every option that makes no difference in version 3.
fn without_defaults(line: &str, command: &Command) -> String {
    let mut words: Vec<&str> = line.split(' ').collect();
    for at in (1..words.len()).rev() {
        let word = words.remove(at);
        if Parser::new(VERSION_WITH_KAFKA_DEFAULTS).parse(&words.join(" ")).script.commands().ne([command]) {
            words.insert(at, word);
        }
    }
    words.join(" ")
}
