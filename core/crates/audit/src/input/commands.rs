//! Calls of Kafka's tools, behind any prompt. Some create things; the others tell what the next lines are.

use super::configs::Entity;
use super::lines::Kind;
use super::{IRRELEVANT, Reader, Within, broker_ids, names};
use crate::facts::{ELR_FEATURE, Fact, Level, Settings, legal, slots};
use crate::site::{Site, Syntax};

/// The options of `kafka-topics.sh --create` that take a value.
const WITH_VALUE: [&str; 8] = [
    "--topic",
    "--partitions",
    "--replication-factor",
    "--replica-assignment",
    "--config",
    "--bootstrap-server",
    "--zookeeper",
    "--command-config",
];

/// The tool that a line calls, such as `topics`, and its arguments.
pub(super) fn tool(line: &str) -> Option<(&str, &str)> {
    const PACKAGED: [&str; 5] = ["topics", "configs", "consumer-groups", "features", "cluster"];
    // A container or a folder may be named like a tool, but comes before it.
    line.rmatch_indices("kafka-").take(20).find_map(|(at, prefix)| {
        let (before, rest) = (line.get(..at)?, line.get(at + prefix.len()..)?);
        let (word, arguments) = rest.split_once(' ').unwrap_or((rest, ""));
        let script = word.strip_suffix(".sh").or_else(|| word.strip_suffix(".bat"));
        let has_options = arguments.contains("--") || arguments.ends_with('\\');
        let is_value = before.split_whitespace().next_back().is_some_and(|option| WITH_VALUE.contains(&option));
        // `#` is root's prompt, unless prose follows it.
        let is_comment = before.strip_prefix('#').is_some_and(|rest| rest.trim_start().contains(' ') && !has_options);
        let name = script.or((has_options && PACKAGED.contains(&word)).then_some(word))?;
        (!is_value && !is_comment).then_some((name, arguments))
    })
}

pub(super) fn continues(line: &str, more: &str) -> bool {
    let lacks_value = line.rsplit(' ').next().is_some_and(|last| WITH_VALUE.contains(&last));
    lacks_value || line.ends_with('^') || more.starts_with("--") || more.contains(" --")
}

/// Up to the end of the command, without quotes. `--a=b` is two words.
fn words(arguments: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let command = arguments.split(['|', ';', '&', '#']).next().unwrap_or_default();
    for word in command.split_whitespace().filter(|word| *word != ">") {
        let (first, second) = word.split_once('=').filter(|_| word.starts_with("--")).unwrap_or((word, ""));
        words.extend([first, second].map(|word| word.trim_matches(['"', '\'', '\\', '^'])));
    }
    words.retain(|word| !word.is_empty());
    words
}

impl Reader<'_> {
    pub(super) fn command(&mut self, line: &str, next: Option<Kind>) -> Option<()> {
        let calls = line.split(['&', ';']).filter_map(tool);
        calls.map(|(tool, arguments)| self.call(tool, &words(arguments), next)).reduce(Option::and)?
    }

    fn call(&mut self, tool: &str, words: &[&str], next: Option<Kind>) -> Option<()> {
        let has = |option: &str| words.iter().any(|word| word.trim_start_matches('-').eq_ignore_ascii_case(option));
        let value = |option: &str| words.iter().skip_while(|word| **word != option).nth(1).copied();
        let elr_level = words.iter().find_map(|word| word.strip_prefix(ELR_FEATURE));
        self.group = value("--group").map(str::to_owned);
        let sets_defaults = has("alter") && has("brokers") && has("entity-default") && !has("delete-config");
        match tool {
            "topics" if has("create") && next == Some(Kind::Failure) => {}
            "topics" if has("create") => return self.create(value("--topic")?, words),
            "configs" if sets_defaults && has("add-config") && next != Some(Kind::Failure) => {
                let settings = self.list(names::BROKER, value("--add-config")?);
                self.facts.add_broker(None, Level::Cluster, settings);
                self.within = Within::Irrelevant;
            }
            "configs" if value("--entity-type") == Some("groups") || self.group.is_some() => {
                self.skip_output(IRRELEVANT)
            }
            "topics" | "configs" if has("alter") || has("delete") => {
                self.unread("The audit skipped this change. Run --describe again and provide its output instead.");
                self.within = Within::Irrelevant;
            }
            "features" if elr_level.is_some() && !has("dry-run") => {
                self.facts.elr = Some((elr_level == Some("=1"), self.place));
                self.mark_used();
            }
            _ if next.is_none_or(|next| next == Kind::Command) => {
                self.note("No output follows this command, so it says nothing about a design.");
            }
            // `grep` may have dropped the line that says whose settings follow.
            "configs" => {
                let name = |kind| value("--entity-name").filter(|_| has(kind));
                let topic = value("--topic").or(name("topics")).map(|name| Entity::Topic(name.to_owned()));
                let id = value("--broker").or(name("brokers")).and_then(|id| id.parse().ok());
                let broker = (id.is_some() || has("brokers")).then_some(Entity::Broker(id));
                self.within = topic.or(broker).map_or(Within::Nothing, Within::Configs);
            }
            "topics" | "consumer-groups" if has("describe") => {}
            _ if next == Some(Kind::Other) => self.skip_output(IRRELEVANT),
            _ => {}
        }
        if words.iter().any(|word| ["-property", "-props", "--override", "-acks"].iter().any(|end| word.ends_with(end)))
        {
            let says = "Settings on this command line weren't read. Put each on its own line, as name=value.";
            if words.iter().any(|word| names::is_sensitive(word)) { self.unread(says) } else { self.note(says) }
        }
        Some(())
    }

    fn create(&mut self, name: &str, words: &[&str]) -> Option<()> {
        let (mut settings, mut assignment, mut words) =
            (Settings::default(), Vec::<Vec<u32>>::new(), words.iter().copied());
        while let Some(option) = words.next() {
            let value = if WITH_VALUE.contains(&option) { words.next()? } else { "" };
            match option {
                "--partitions" => self.keep(&mut settings, names::TOPIC, ("partitions", value)),
                "--replication-factor" => self.keep(&mut settings, names::TOPIC, ("replication.factor", value)),
                "--config" => settings.extend(self.list(names::TOPIC, &value.replace(['"', '\''], ""))),
                "--replica-assignment" => {
                    let of_partition = |text| broker_ids(text, ':').filter(|ids| !ids.is_empty());
                    assignment = value.split(',').map(of_partition).collect::<Option<_>>()?;
                }
                "--create" | "--if-not-exists" => {}
                _ if value.is_empty() && (option.contains('$') || names::may_matter(option)) => {
                    self.unread("Part of this command wasn't understood, and it may be a setting. Spell it out.");
                }
                _ if value.is_empty() => self.note("Part of this command wasn't understood, and was skipped."),
                _ => {}
            }
        }
        let topic = (legal(name) == name).then(|| name.to_owned());
        let spelling = |name: &str| match name {
            "replication.factor" => {
                assignment.is_empty().then(|| Site::vacant("--replication-factor", Syntax::Flag, self.place))
            }
            _ => Some(Site::vacant(name, Syntax::After("--config"), self.place)),
        };
        settings.slots = slots(names::TOPIC_FIXES, |name| {
            Some(Site { is_new: !settings.contains_key(name), topic: topic.clone(), ..spelling(name)? })
        });
        self.facts.broker_ids.extend(assignment.iter().flatten());
        if let Some(fewest) = assignment.iter().map(Vec::len).min() {
            self.keep(&mut settings, names::TOPIC, ("replication.factor", &fewest.to_string()));
            self.facts.topic(name)?.assignment = assignment;
        }
        self.create_topic(&Fact::new(name, self.place), settings);
        Some(())
    }
}
