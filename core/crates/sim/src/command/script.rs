//! A parsed script.

use super::parse::Parser;
use super::{Command, Problem};
use crate::ids::{Names, Tick};

/// A seed and commands: all that a run depends on. `Display` prints it as [`Script::parse`] reads it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Script {
    pub seed: u64,
    pub lines: Vec<Line>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// 1 for the first line of the text; 0 if it came from no text.
    pub number: u32,
    pub command: Command,
}

impl Line {
    #[must_use]
    pub fn unnumbered(command: Command) -> Self {
        Line { number: 0, command }
    }
}

/// The lines that were understood, and the problems in the order of the text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Parsed {
    pub script: Script,
    pub problems: Vec<Problem>,
}

impl Script {
    #[must_use]
    pub fn of(seed: u64, commands: impl IntoIterator<Item = Command>) -> Self {
        Script { seed, lines: commands.into_iter().map(Line::unnumbered).collect() }
    }

    /// A text without a `version` line is read as version 4, and gets a topic `t1` unless it declares one of its own.
    #[must_use]
    pub fn parse(text: &str) -> Parsed {
        Parser::for_text(text).parse(text)
    }

    /// Parses lines that will be inserted into this script, in its version. `declared` are the names at that point.
    #[must_use]
    pub fn parse_insertion(&self, declared: &Names, text: &str) -> Parsed {
        Parser::within(self, declared).parse(text)
    }

    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        self.lines.iter().map(|line| &line.command)
    }

    /// Adds a command. Consecutive steps become one line.
    pub fn push(&mut self, command: Command) {
        let last = self.lines.last_mut().map(|line| &mut line.command);
        match (last, command) {
            (Some(Command::Step { count }), Command::Step { count: more }) => *count += more,
            (_, command) => self.lines.push(Line::unnumbered(command)),
        }
    }

    /// Inserts a command after everything else that happens at that time.
    pub fn schedule(&mut self, at: Tick, command: &Command) {
        let wait =
            |ms: i64| (ms > 0).then(|| Line::unnumbered(Command::Wait { ms: u32::try_from(ms).unwrap_or(u32::MAX) }));
        let (mut index, mut remaining_ms, mut rest_ms) = (0, at.0, 0);
        while let Some(line) = self.lines.get(index) {
            let ms = i64::from(line.command.wait_ms().unwrap_or(0));
            if ms > remaining_ms {
                rest_ms = ms - remaining_ms;
                self.lines.remove(index);
                break;
            }
            (index, remaining_ms) = (index + 1, remaining_ms - ms);
        }
        for line in [wait(rest_ms), Some(Line::unnumbered(command.clone())), wait(remaining_ms)].into_iter().flatten() {
            self.lines.insert(index, line);
        }
    }

    /// The sum of its waits.
    #[must_use]
    pub fn duration_ms(&self) -> i64 {
        self.commands().filter_map(Command::wait_ms).map(i64::from).sum()
    }
}
