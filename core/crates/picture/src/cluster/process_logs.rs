//! The recent log lines of each process, in bounded space.

use crate::event::Event;
use crate::ids::{Endpoint, Tick};
use crate::summary::Summarizer;
use rpds::QueueSync;

/// Per process, so that a noisy one doesn't push out the others.
const LINES_MAX: usize = 200;
/// A line that a process repeats within this time is left out.
const REPEAT_MS: i64 = 10_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    Info,
    Warn,
    Error,
}

impl Level {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Level::Info => "INFO",
            Level::Warn => "WARN",
            Level::Error => "ERROR",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    /// Unique, and ascending over all processes.
    pub number: u64,
    pub at: Tick,
    pub source: Endpoint,
    pub level: Level,
    pub message: String,
}

/// Adds an event's lines. It is a pointer so that only the pages that show logs download their wording.
pub type Logger = fn(&mut ProcessLogs, &Event, &Summarizer);

#[derive(Clone, Debug, Default)]
pub struct ProcessLogs {
    pub logger: Option<Logger>,
    lines: Vec<(Endpoint, QueueSync<LogLine>)>,
    written: u64,
}

impl ProcessLogs {
    pub fn new(logger: Option<Logger>) -> Self {
        ProcessLogs { logger, ..ProcessLogs::default() }
    }

    pub(crate) fn push(&mut self, event: &Event, summarizer: &Summarizer) {
        if let Some(logger) = self.logger {
            logger(self, event, summarizer);
        }
    }

    pub fn write(&mut self, at: Tick, source: Endpoint, level: Level, message: String) {
        let index = self.lines.binary_search_by_key(&source, |(source, _)| *source).unwrap_or_else(|index| {
            self.lines.insert(index, (source, QueueSync::default()));
            index
        });
        let lines = &mut self.lines[index].1;
        if level > Level::Info && lines.iter().any(|line| at < line.at.plus_ms(REPEAT_MS) && line.message == message) {
            return;
        }
        if lines.len() == LINES_MAX {
            lines.dequeue_mut();
        }
        lines.enqueue_mut(LogLine { number: self.written, at, source, level, message });
        self.written += 1;
    }

    /// Whether a process's recent lines include this one.
    #[must_use]
    pub fn contains(&self, source: Endpoint, message: &str) -> bool {
        self.lines.iter().any(|(other, lines)| *other == source && lines.iter().any(|line| line.message == message))
    }

    /// How many lines there have been.
    #[must_use]
    pub fn written(&self) -> u64 {
        self.written
    }

    /// Oldest first.
    #[must_use]
    pub fn lines(&self) -> Vec<&LogLine> {
        let mut all: Vec<_> = self.lines.iter().flat_map(|(_, lines)| lines).collect();
        all.sort_unstable_by_key(|line| line.number);
        all
    }
}
