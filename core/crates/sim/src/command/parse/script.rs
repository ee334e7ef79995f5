//! Parses a script line by line, keeping track of its version and names.

use super::group_options::GroupOptions;
use super::names::NameScope;
use super::{Arguments, Expected, Parsed, Problem, Read, aliases, scoped_command, unknown};
use crate::command::reference::Parameter;
use crate::command::words::WORDS;
use crate::command::{Command, Script, ScriptLine, VERSION, VERSION_WITH_KAFKA_DEFAULTS, version};
use crate::ids::{ConsumerIndex, NameKind, Names};
use crate::text::{lines, without_mark};

/// A script with more lines of commands than this is rejected as a whole.
pub const LINES_MAX: usize = 20_000;

/// Later lines depend on these, so they take effect even if an option is misspelled or misplaced.
const SET_UP: [&str; 4] = ["cluster", "topic", "producer", "consumer"];

/// What earlier lines have established.
#[derive(Clone)]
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
}

impl Script {
    /// Like [`Script::parse`], but also accepts the group settings that Kafka rejects, which a saved link may have.
    #[doc(hidden)]
    #[must_use]
    pub fn parse_saved(text: &str) -> Parsed {
        Parser { is_saved: true, ..Parser::new(VERSION) }.parse(text)
    }
}

impl Parser {
    pub(crate) fn new(version: u32) -> Self {
        Parser {
            version,
            seed: 0,
            names: NameScope::default(),
            standalone: Vec::new(),
            warned: Vec::new(),
            is_saved: false,
        }
    }

    /// For lines that are inserted into `script` at a point where these names are `declared`.
    pub(crate) fn within(script: &Script, declared: &Names) -> Self {
        let mut parser = Parser::new(script.version());
        script.commands().for_each(|command| parser.observe(command));
        parser.names.reserved = std::mem::replace(&mut parser.names.declared, declared.clone());
        parser
    }

    pub(crate) fn names(&self) -> &Names {
        &self.names.declared
    }

    /// Takes note of a command that is now part of the script.
    pub(crate) fn observe(&mut self, command: &Command) {
        match command.unscoped() {
            Command::Name { id, name } => self.names.declared.insert(*id, name),
            Command::Consumer { id, settings } if settings.member.is_none() && !self.standalone.contains(id) => {
                self.standalone.push(*id);
            }
            _ => {}
        }
    }

    pub(crate) fn parse(mut self, text: &str) -> Parsed {
        let numbered = || (1..=u32::MAX).zip(lines(without_mark(text)));
        let mut parsed = Parsed { script: Script::of(0, Vec::new()), problems: Vec::new() };
        if let Some((line, _)) = numbered().filter(|(_, line)| is_command(line)).nth(LINES_MAX) {
            parsed.problems.push(Problem { line, column: 1, found: String::new(), expected: Expected::FewerLines });
            return parsed;
        }
        for (number, line) in numbered() {
            match Arguments::new(line, number) {
                Ok(mut rest) => {
                    for command in self.line(&mut rest, &mut parsed.problems) {
                        self.observe(&command);
                        parsed.script.lines.push(ScriptLine { number, command });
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
        rest.names = self.names.clone();
        aliases::translate(&verb, rest);
        let mut found = unknown::remove(&verb, rest);
        let has_error = found.iter().any(|problem| !problem.is_warning());
        let explains_missing_option = has_error || (verb == "config" && !found.is_empty());
        let result = self.command(&verb, rest);
        // A broken line still introduces its names, or every later use of them would be an error too.
        let mut commands = std::mem::take(&mut rest.names.introduced);
        match result {
            Ok(command) if !has_error || SET_UP.contains(&verb.as_str()) => commands.push(command),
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
                let is_known = |version: &u32| (VERSION..=VERSION_WITH_KAFKA_DEFAULTS).contains(version);
                self.version = rest.fits(Expected::KnownVersion, |text| text.parse().ok().filter(is_known))?;
            }
            "seed" => self.seed = rest.fits(Expected::Number { least: 0, most: i64::MAX }, |text| text.parse().ok())?,
            _ => return Err(rest.problem_at_verb(Expected::CommandWord)),
        }
        rest.finish()
    }

    fn command(&self, verb: &str, rest: &mut Arguments) -> Read<Command> {
        version::add_defaults(self.version, verb, rest);
        let group_options = GroupOptions::of(rest);
        let mut command = scoped_command(verb, rest, self.version)?;
        if matches!(verb, "producer" | "consumer") {
            // Only a group member's `client.id` affects a run, and that one has been read by now.
            rest.text("client.id")?;
        }
        rest.finish()?;
        if let (Command::Cluster(settings), VERSION_WITH_KAFKA_DEFAULTS) = (&mut command, self.version) {
            settings.script_version = self.version;
        }
        if let Command::Consumer { id, settings } = command.unscoped() {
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
