//! The released entry points, which only know [`Command`]s. Each converts and calls its counterpart for statements.

use super::{Executed, Line, ParsedScenario, Scenario, Statement};
use crate::command::{Command, Expected, Parsed, Problem, Script, ScriptLine, TopicChange};
use crate::event::Event;
use crate::ids::{Names, Tick};
use crate::seam::SharedRules;
use crate::timeline::{BranchId, LiveRun, Moment, Performed, Run, Timeline};
use crate::world::World;
use std::fmt;
use std::sync::Arc;

impl From<ScriptLine> for Line {
    fn from(line: ScriptLine) -> Self {
        Line { number: line.number, statement: line.command.into() }
    }
}

impl From<&Script> for Scenario {
    fn from(script: &Script) -> Self {
        Scenario { seed: script.seed, lines: script.lines.iter().cloned().map(Line::from).collect() }
    }
}

impl Line {
    fn to_script_line(&self) -> Option<ScriptLine> {
        let command = match &self.statement {
            Statement::WithOptions { command, index: None, .. } => {
                Some(command).filter(|it| *it.unscoped() != Command::Config(TopicChange::default()))?
            }
            statement => statement.as_command()?,
        };
        Some(ScriptLine { number: self.number, command: command.clone() })
    }

    /// What a [`Script`] loses of this line. It has always skipped Kafka's other settings with a warning.
    fn script_problems(&self) -> Vec<Problem> {
        const TOO_NEW: Expected = Expected::Rule("the syntax of version 3, which is all that a `Script` can hold");
        let problem = |found: &str, expected| Problem { line: self.number, column: 1, found: found.into(), expected };
        match &self.statement {
            Statement::Command(_) => Vec::new(),
            Statement::WithOptions { index: None, settings, .. } => {
                settings.entries().iter().map(|(name, _)| problem(name, Expected::SimulatedSetting)).collect()
            }
            statement => vec![problem(statement.word(), TOO_NEW)],
        }
    }
}

impl Scenario {
    /// Its commands, and a problem for every other statement.
    #[must_use]
    pub fn to_script(&self) -> Parsed {
        Parsed {
            script: Script { seed: self.seed, lines: self.lines.iter().filter_map(Line::to_script_line).collect() },
            problems: self.lines.iter().flat_map(Line::script_problems).collect(),
        }
    }
}

fn commands_only(parsed: ParsedScenario) -> Parsed {
    let (Parsed { script, problems: skipped }, mut problems) = (parsed.scenario.to_script(), parsed.problems);
    for problem in skipped {
        problems.insert(problems.partition_point(|other| other.line < problem.line), problem);
    }
    Parsed { script, problems }
}

fn statements(commands: &[Command]) -> Vec<Statement> {
    commands.iter().cloned().map(Statement::from).collect()
}

fn edit(script: &mut Script, change: impl FnOnce(&mut Scenario)) {
    let mut scenario = Scenario::from(&*script);
    change(&mut scenario);
    *script = scenario.to_script().script;
}

impl Script {
    /// Reads a text. Total: what was understood, and a list of problems with their places. A line that no [`Command`]
    /// can express, which needs version 4, is one of the problems.
    #[must_use]
    pub fn parse(text: &str) -> Parsed {
        commands_only(Scenario::parse(text))
    }

    /// Like [`Script::parse`], but also accepts the group settings that Kafka rejects, which a saved link may have.
    #[doc(hidden)]
    #[must_use]
    pub fn parse_saved(text: &str) -> Parsed {
        commands_only(Scenario::parse_saved(text))
    }

    /// Reads lines that will be inserted into this script, in its version. `declared` are the names at that point.
    #[must_use]
    pub fn parse_insertion(&self, declared: &Names, text: &str) -> Parsed {
        commands_only(Scenario::from(self).parse_insertion(declared, text))
    }

    /// The version that the script is printed in, and that added lines are read in: the one that its cluster was
    /// declared in if that is 3 or later, and otherwise 1.
    #[must_use]
    pub fn version(&self) -> u32 {
        Scenario::from(self).version()
    }

    /// The text of each line, with names. It is `None` for a [`Command::Name`] that the next command implies.
    #[must_use]
    pub fn printed_lines(&self) -> Vec<Option<String>> {
        Scenario::from(self).printed_lines()
    }
}

impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Scenario::from(self).fmt(f)
    }
}

impl Run {
    /// Plays a script from nothing. The same script gives the same run, everywhere.
    #[must_use]
    pub fn play(script: &Script) -> Self {
        Scenario::from(script).play()
    }

    /// As [`Run::play`], with another bound on the number of events.
    #[must_use]
    pub fn play_at_most(script: &Script, events_most: usize) -> Self {
        Scenario::from(script).play_at_most(events_most)
    }

    /// Like [`Run::play_at_most`], but plays every heartbeat of a quiet cluster.
    #[doc(hidden)]
    #[must_use]
    pub fn play_without_skipping(script: &Script, events_most: usize) -> Self {
        Run::play_in(World::new(script.seed).without_skipping(), script, events_most)
    }

    /// Like [`Run::play`], with custom rules. Its forks use them too.
    #[doc(hidden)]
    #[must_use]
    pub fn play_with(script: &Script, rules: SharedRules) -> Self {
        Scenario::from(script).play_with(Some(rules))
    }

    /// Plays a script in a world in which nothing has happened yet.
    #[doc(hidden)]
    #[must_use]
    pub fn play_in(world: World, script: &Script, events_most: usize) -> Self {
        Scenario::from(script).play_in(world, events_most)
    }

    /// Extends the run by one line.
    #[doc(hidden)]
    pub fn perform(&mut self, line: ScriptLine) {
        self.execute(line.into());
    }

    #[must_use]
    pub fn performed(&self) -> &[Performed] {
        let convert = |it: &Executed| Some(Performed { line: it.line.to_script_line()?, from: it.from, to: it.to });
        self.performed.get_or_init(|| self.executed().iter().filter_map(convert).collect())
    }

    /// The command that was at work just before this moment.
    #[must_use]
    pub fn performed_at(&self, moment: Moment) -> Option<&Performed> {
        self.performed()[..self.performed().partition_point(|performed| performed.from < moment)].last()
    }

    /// The script that this run was played from.
    #[must_use]
    pub fn script(&self) -> Script {
        self.scenario().to_script().script
    }

    /// The script of a run that is as this one up to `moment`, then does `commands`, then what this one still did;
    /// and the moment where the two part. A wait that is under way is split in two.
    #[must_use]
    pub fn forked_script(&self, moment: Moment, commands: &[Command]) -> (Script, Moment) {
        let (scenario, parted) = self.forked_scenario(moment, &statements(commands));
        (scenario.to_script().script, parted)
    }

    /// The script of what had been done at `moment`, or at the end of the handler that it lies in; and that moment.
    #[must_use]
    pub fn script_to(&self, moment: Moment) -> (Script, Moment) {
        let (scenario, parted) = self.scenario_to(moment);
        (scenario.to_script().script, parted)
    }
}

impl Timeline {
    #[must_use]
    pub fn new(script: &Script) -> Self {
        Timeline::of_runs(Arc::new(Run::play(script)), None)
    }

    /// A new branch: as `from` up to `moment` (or to the end of the handler that it lies in), then these commands,
    /// then what was still to come in `from`. Says the branch and the moment at which the commands begin.
    pub fn fork(&mut self, from: BranchId, moment: Moment, commands: &[Command]) -> (BranchId, Moment) {
        self.fork_with(from, moment, &statements(commands))
    }

    /// A branch that comes from no other: a script of the learner's own.
    pub fn add(&mut self, script: &Script) -> BranchId {
        self.add_scenario(&script.into(), None)
    }

    /// A branch that was forked elsewhere: `script` parted from `from` at this moment, or where the shorter run ends.
    pub fn add_fork(&mut self, from: BranchId, moment: Moment, script: &Script) -> BranchId {
        self.add_scenario(&script.into(), Some((from, moment)))
    }
}

impl LiveRun {
    #[must_use]
    pub fn accepts(command: &Command) -> bool {
        !Statement::from(command.clone()).counts_steps()
    }

    pub fn advance(&mut self, script: &mut Script, to: Tick, on_discard: &mut dyn FnMut(&Event)) {
        edit(script, |scenario| self.play_to(scenario, to, on_discard));
    }
}
