//! Parses a script line by line, keeping track of its version and names.

use super::group_options::GroupOptions;
use super::names::NameScope;
use super::{Arguments, Expected, NEEDS_VERSION_4, Problem, Read, aliases, deferred, statement, unknown};
use crate::client::NodeIds;
use crate::command::features::settings::BrokerFeatures;
use crate::command::reference::Parameter;
use crate::command::statement::{Line, ParsedScenario, Scenario, Statement};
use crate::command::version::VERSION_WITHOUT_DEFAULT_TOPIC;
use crate::command::words::WORDS;
use crate::command::{Command, Timings, VERSION, VERSION_WITH_KAFKA_DEFAULTS, version};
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
    has_statements: bool,
    /// The script names neither a version nor a topic, so `t1` is created after its `cluster` line.
    needs_topic: bool,
    /// Set by the `cluster` line.
    brokers: Option<BrokerFeatures>,
    timings: Timings,
}

impl Scenario {
    /// Parses a script about brokers 1, 2, 3…, and gives them these ids. Before version 4, it then has no text form.
    #[must_use]
    pub fn parse_renumbered(text: &str, ids: NodeIds) -> Scenario {
        let mut parser = Parser::for_text(text);
        NodeIds::default().declare_in(&mut parser.names.declared);
        let mut scenario = parser.parse(text).scenario;
        scenario.lines.insert(0, Line::unnumbered(Statement::NodeIds(ids)));
        scenario
    }

    /// Reads a script that the lab has saved. That may have group settings which Kafka rejects, and is of version 1
    /// if it names none.
    #[must_use]
    pub fn parse_saved(text: &str) -> ParsedScenario {
        Parser { is_saved: true, ..Parser::new(VERSION) }.parse(text)
    }

    /// One of its statements with other options, after any names that those introduce. An option without a value
    /// returns to its default. `None` if a script couldn't say that, so Kafka's rules for settings still hold.
    #[doc(hidden)]
    #[must_use]
    pub fn amend(
        &self,
        declared: &Names,
        statement: &Statement,
        options: &[(&str, Option<String>)],
    ) -> Option<Vec<Statement>> {
        let (mut parser, mut problems) = (Parser::within(self, declared), Vec::new());
        let mut arguments = Arguments::new(&declared.resolve(version::print(parser.version, statement)), 1).ok()?;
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

    /// For lines that are inserted into `scenario` at a point where these names are `declared`.
    pub(crate) fn within(scenario: &Scenario, declared: &Names) -> Self {
        let mut parser = Parser::new(scenario.version());
        scenario.statements().for_each(|statement| parser.observe(statement));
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

    /// Takes note of a statement that is now part of the script.
    pub(crate) fn observe(&mut self, statement: &Statement) {
        self.has_statements = true;
        if let (Statement::NodeIds(ids), None) = (statement, self.brokers) {
            ids.declare_in(&mut self.names.declared);
        }
        let Some(command) = statement.unscoped() else { return };
        match command {
            Command::Cluster(cluster) if self.brokers.is_none() => {
                (self.brokers, self.timings) = (Some(cluster.broker.features.0), cluster.broker.timings.0);
            }
            Command::Name { id, name } => self.names.declared.insert(*id, name),
            Command::Consumer { id, settings } if settings.member.is_none() && !self.standalone.contains(id) => {
                self.standalone.push(*id);
            }
            _ => {}
        }
    }

    pub(crate) fn parse(mut self, text: &str) -> ParsedScenario {
        let numbered = || (1..=u32::MAX).zip(lines(without_mark(text)));
        let mut parsed = ParsedScenario::default();
        if let Some((line, _)) = numbered().filter(|(_, line)| is_command(line)).nth(LINES_MAX) {
            parsed.problems.push(Problem { line, column: 1, found: String::new(), expected: Expected::FewerLines });
            return parsed;
        }
        for (number, line) in numbered() {
            match Arguments::new(line, number) {
                Ok(mut rest) => {
                    for statement in self.line(&mut rest, &mut parsed.problems) {
                        self.observe(&statement);
                        parsed.scenario.lines.push(Line { number, statement });
                    }
                }
                Err(problem) => parsed.problems.push(*problem),
            }
        }
        parsed.scenario.seed = self.seed;
        parsed
    }

    /// The names that a line introduces, followed by its statement if it has a valid one.
    fn line(&mut self, rest: &mut Arguments, problems: &mut Vec<Problem>) -> Vec<Statement> {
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
        let result = self.statements(&verb, rest);
        // A broken line still introduces its names, or every later use of them would be an error too.
        let mut statements: Vec<_> = rest.names.introduced.drain(..).map(Statement::from).collect();
        match result {
            Ok(parsed) if !has_error || SET_UP.contains(&verb.as_str()) => statements.extend(parsed),
            Ok(_) => {}
            Err(problem) if explains_missing_option && matches!(problem.expected, Expected::Option(_)) => {}
            Err(problem) => found.insert(found.partition_point(|other| other.column < problem.column), *problem),
        }
        problems.extend(found.into_iter().filter(|problem| !problem.is_warning() || self.warn_once(&problem.found)));
        statements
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
                if self.has_statements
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

    fn statements(&self, verb: &str, rest: &mut Arguments) -> Read<Vec<Statement>> {
        if verb != "cluster" || !self.needs_topic || self.brokers.is_some() {
            return Ok(vec![self.statement(verb, rest)?]);
        }
        let [topic, wait] = version::take_first_topic(rest)?;
        Ok(vec![self.statement(verb, rest)?, topic.into(), wait.into()])
    }

    fn statement(&self, verb: &str, rest: &mut Arguments) -> Read<Statement> {
        version::reject_removed_options(self.version, verb, rest)?;
        let deferred = deferred::take_roles(verb, rest)?;
        version::add_defaults(self.version, verb, rest);
        if self.version >= VERSION_WITHOUT_DEFAULT_TOPIC {
            super::names::shorten_topics(verb, rest)?;
        }
        let group_options = GroupOptions::of(rest);
        let statement = statement(verb, rest, self.version)?;
        let mut statement = deferred.map_or(statement, Statement::Deferred);
        let needs_version_4 = statement.as_command().is_none() && !statement.uses_features();
        if needs_version_4 && self.version < VERSION_WITHOUT_DEFAULT_TOPIC && rest.trace.is_none() {
            return Err(rest.problem_at_verb(NEEDS_VERSION_4));
        }
        if matches!(verb, "producer" | "consumer" | "share-consumer") {
            // Only a group member's `client.id` affects a run, and that one has been read by now.
            rest.text("client.id")?;
        }
        rest.finish()?;
        if let (Statement::Command(Command::Cluster(settings)), VERSION_WITH_KAFKA_DEFAULTS..) =
            (&mut statement, self.version)
        {
            settings.script_version = self.version;
            if self.version >= VERSION_WITHOUT_DEFAULT_TOPIC {
                settings.partitions = 0;
            }
        }
        if let Some(Command::Consumer { id, settings }) = statement.unscoped() {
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
        Ok(statement)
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
