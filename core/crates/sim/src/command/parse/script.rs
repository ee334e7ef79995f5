//! Parses a script line by line, keeping track of its version and names.

use super::group_options::GroupOptions;
use super::names::NameScope;
use super::{Arguments, Expected, NEEDS_VERSION_4, Problem, Read, aliases, deferred, scoped_command, unknown};
use crate::client::NodeIds;
use crate::command::features::settings::BrokerFeatures;
use crate::command::reference::Parameter;
use crate::command::version::VERSION_WITHOUT_DEFAULT_TOPIC;
use crate::command::words::WORDS;
use crate::command::{Command, Line, Parsed, Script, Timings, VERSION, version};
use crate::ids::{ConsumerIndex, NameKind, Names};
use crate::text::{lines, without_mark};

/// A script with more lines of commands than this is rejected as a whole.
pub const LINES_MAX: usize = 20_000;

/// Later lines depend on these, so they take effect even if an option is misspelled or misplaced.
const SET_UP: [&str; 5] = ["cluster", "topic", "producer", "consumer", "share-consumer"];

/// What earlier lines have established.
#[derive(Clone, Default)]
pub(crate) struct Parser {
    version: u32,
    seed: u64,
    names: NameScope,
    /// Consumers without a group, which commit offsets under their own names.
    standalone: Vec<ConsumerIndex>,
    /// The settings that have been reported as not simulated.
    warned: Vec<String>,
    /// The script was saved by a version that accepted group settings which Kafka rejects.
    is_saved: bool,
    has_commands: bool,
    /// The script names neither a version nor a topic, so `t1` is created after its `cluster` line.
    needs_topic: bool,
    /// Set by the `cluster` line.
    brokers: Option<BrokerFeatures>,
    timings: Timings,
}

impl Script {
    /// Parses a script about brokers 1, 2, 3…, and gives them these ids. Before version 4, it then has no text form.
    #[must_use]
    pub fn parse_renumbered(text: &str, ids: NodeIds) -> Script {
        let mut parser = Parser::for_text(text);
        NodeIds::default().declare_in(&mut parser.names.declared);
        let mut script = parser.parse(text).script;
        script.lines.insert(0, Line::unnumbered(Command::NodeIds(ids)));
        script
    }

    /// Reads a script that the lab has saved. That may have group settings which Kafka rejects, and is of version 1
    /// if it names none.
    #[must_use]
    pub fn parse_saved(text: &str) -> Parsed {
        Parser { is_saved: true, ..Parser::new(VERSION) }.parse(text)
    }

    /// One of its commands with other options, after any names that those introduce. An option without a value
    /// returns to its default. `None` if a script couldn't say that, so Kafka's rules for settings still hold.
    #[must_use]
    pub fn amend(
        &self,
        declared: &Names,
        command: &Command,
        options: &[(&str, Option<String>)],
    ) -> Option<Vec<Command>> {
        let (mut parser, mut problems) = (Parser::within(self, declared), Vec::new());
        let mut arguments = Arguments::new(&declared.resolve(version::print(parser.version, command)), 1).ok()?;
        options.iter().for_each(|(name, value)| arguments.set(name, value.as_deref()));
        let parsed = parser.line(&mut arguments, &mut problems);
        problems.is_empty().then_some(parsed)
    }
}

impl Parser {
    pub(crate) fn new(version: u32) -> Self {
        Parser { version, ..Parser::default() }
    }

    /// For a whole script that somebody has written.
    pub(crate) fn for_text(text: &str) -> Self {
        if has_line(text, "version") {
            return Parser::new(VERSION);
        }
        let needs_topic = !has_line(text, "topic") && !has_line(text, "partition");
        Parser { needs_topic, ..Parser::new(VERSION_WITHOUT_DEFAULT_TOPIC) }
    }

    /// For lines that are inserted into `script` at a point where these names are `declared`.
    pub(crate) fn within(script: &Script, declared: &Names) -> Self {
        let mut parser = Parser::new(script.version());
        script.commands().for_each(|command| parser.observe(command));
        parser.names.reserved = std::mem::replace(&mut parser.names.declared, declared.clone());
        parser
    }

    /// For a line of the latest version that is parsed while a world runs.
    pub(super) fn with_names(names: &Names) -> Self {
        let names = NameScope { declared: names.clone(), ..NameScope::default() };
        Parser { names, ..Parser::new(VERSION_WITHOUT_DEFAULT_TOPIC) }
    }

    pub(crate) fn names(&self) -> &Names {
        &self.names.declared
    }

    /// Takes note of a command that is now part of the script.
    pub(crate) fn observe(&mut self, command: &Command) {
        self.has_commands = true;
        match command.unscoped() {
            Command::NodeIds(ids) if self.brokers.is_none() => ids.declare_in(&mut self.names.declared),
            Command::Cluster { settings: cluster, .. } if self.brokers.is_none() => {
                (self.brokers, self.timings) = (Some(cluster.broker.features), cluster.broker.timings);
            }
            Command::Name { id, name } => self.names.declared.insert(*id, name),
            Command::Consumer { id, settings, .. } if settings.member.is_none() && !self.standalone.contains(id) => {
                self.standalone.push(*id);
            }
            _ => {}
        }
    }

    pub(crate) fn parse(mut self, text: &str) -> Parsed {
        let numbered = || (1..=u32::MAX).zip(lines(without_mark(text)));
        let mut parsed = Parsed::default();
        if let Some((line, _)) = numbered().filter(|(_, line)| is_command(line)).nth(LINES_MAX) {
            parsed.problems.push(Problem { line, column: 1, found: String::new(), expected: Expected::FewerLines });
            return parsed;
        }
        for (number, line) in numbered() {
            match Arguments::new(line, number) {
                Ok(mut rest) => {
                    for command in self.line(&mut rest, &mut parsed.problems) {
                        self.observe(&command);
                        parsed.script.lines.push(Line { number, command });
                    }
                }
                Err(problem) => parsed.problems.push(*problem),
            }
        }
        parsed.script.seed = self.seed;
        parsed
    }

    /// The names that a line introduces, followed by its command if it has a valid one.
    fn line(&mut self, rest: &mut Arguments, problems: &mut Vec<Problem>) -> Vec<Command> {
        let Some(verb) = rest.verb() else { return Vec::new() };
        if !WORDS.contains(&verb.as_str()) {
            problems.extend(self.directive(&verb, rest).err().map(|problem| *problem));
            return Vec::new();
        }
        (rest.names, rest.timings) = (self.names.clone(), self.timings);
        aliases::translate(&verb, rest);
        let mut found = unknown::remove(&verb, rest, self.version, self.brokers);
        let has_error = found.iter().any(|problem| !problem.is_warning());
        let explains_missing_option = has_error || (verb == "config" && !found.is_empty());
        let result = self.commands(&verb, rest);
        // A broken line still introduces its names, or every later use of them would be an error too.
        let mut commands = std::mem::take(&mut rest.names.introduced);
        match result {
            Ok(parsed) if !has_error || SET_UP.contains(&verb.as_str()) => commands.extend(parsed),
            Ok(_) => {}
            Err(problem) if explains_missing_option && matches!(problem.expected, Expected::Option(_)) => {}
            Err(problem) => found.insert(found.partition_point(|other| other.column < problem.column), *problem),
        }
        problems.extend(found.into_iter().filter(|problem| !problem.is_warning() || self.warn_once(&problem.found)));
        commands
    }

    fn warn_once(&mut self, setting: &str) -> bool {
        let is_first = !self.warned.iter().any(|warned| warned == setting);
        self.warned.extend(is_first.then(|| setting.to_owned()));
        is_first
    }

    fn directive(&mut self, verb: &str, rest: &mut Arguments) -> Read<()> {
        match verb {
            "version" => {
                let is_known = |version: &u32| (VERSION..=VERSION_WITHOUT_DEFAULT_TOPIC).contains(version);
                let version = rest.fits(Expected::KnownVersion, |text| text.parse().ok().filter(is_known))?;
                // A script is printed in one version, and the earlier ones can't express what version 4 can.
                if self.has_commands
                    && version != self.version
                    && version.max(self.version) >= VERSION_WITHOUT_DEFAULT_TOPIC
                {
                    return Err(rest.problem_at_verb(Expected::Rule("it at the top of the script")));
                }
                self.version = version;
            }
            "seed" => self.seed = rest.fits(Expected::Number { least: 0, most: i64::MAX }, |text| text.parse().ok())?,
            _ => return Err(rest.problem_at_verb(Expected::CommandWord)),
        }
        rest.finish()
    }

    fn commands(&self, verb: &str, rest: &mut Arguments) -> Read<Vec<Command>> {
        if verb != "cluster" || !self.needs_topic || self.brokers.is_some() {
            return Ok(vec![self.command(verb, rest)?]);
        }
        let [topic, wait] = version::take_first_topic(rest)?;
        Ok(vec![self.command(verb, rest)?, topic, wait])
    }

    fn command(&self, verb: &str, rest: &mut Arguments) -> Read<Command> {
        version::reject_removed_options(self.version, verb, rest)?;
        let deferred = deferred::take_roles(verb, rest)?;
        version::add_defaults(self.version, verb, rest);
        if self.version >= VERSION_WITHOUT_DEFAULT_TOPIC {
            super::names::shorten_topics(verb, rest)?;
        }
        let group_options = GroupOptions::of(rest);
        let command = scoped_command(verb, rest, self.version)?;
        let mut command = deferred.map_or(command, Command::Deferred);
        if version::needs_version_4(&command) && self.version < VERSION_WITHOUT_DEFAULT_TOPIC && rest.trace.is_none() {
            return Err(rest.problem_at_verb(NEEDS_VERSION_4));
        }
        if matches!(verb, "producer" | "consumer" | "share-consumer") {
            // Only a group member's `client.id` affects a run, and that one has been read by now.
            rest.text("client.id")?;
        }
        rest.finish()?;
        if let Command::Cluster { settings, .. } = command {
            command = Command::cluster_in(self.version, settings);
        }
        if let Command::Consumer { id, settings, .. } = command.unscoped() {
            if let Some(member) = settings.member.filter(|_| !self.is_saved) {
                group_options.check(&member)?;
            }
            let names = &rest.names.declared;
            let is_group = |id| names.find(NameKind::Group, &names.resolve(id)).is_some();
            if self.standalone.iter().chain(settings.member.is_none().then_some(id)).any(is_group) {
                rest.names.introduced.clear();
                return Err(rest.problem_at_verb(Expected::DistinctGroupName));
            }
        }
        Ok(command)
    }
}

/// Whether any line starts with this word.
#[must_use]
pub fn has_line(text: &str, word: &str) -> bool {
    lines(without_mark(text)).any(|line| line.split_whitespace().next() == Some(word))
}

/// Printing a script or putting it in a link adds the other lines, so they don't count towards the limit.
fn is_command(line: &str) -> bool {
    line.split_whitespace().next().is_some_and(|word| !word.starts_with('#') && !["version", "seed"].contains(&word))
}

/// The arguments that the parser looks for in this line, present or not. Empty if the line is invalid.
#[must_use]
pub fn parameters(line: &str) -> Vec<Parameter> {
    let Ok(mut rest) = Arguments::new(line, 1) else { return Vec::new() };
    rest.trace = Some(Vec::new());
    let mut problems = Vec::new();
    Parser::new(VERSION).line(&mut rest, &mut problems);
    rest.trace.filter(|_| problems.is_empty()).unwrap_or_default()
}
