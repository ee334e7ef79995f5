//! What one tab shows, at any time of the run.

use super::row::{Row, RowKind, is_header};
use super::timeline::{Timeline, VALUES_MAX};
use crate::terminal::{Output, Status, Stream};
use kafka_lab_model::ids::Tick;
use std::sync::Arc;

/// Enough to describe a thousand partitions.
pub const ROWS_MAX: usize = 1_200;
pub const ROW_BYTES_MAX: usize = 4_000;

#[derive(Clone, Debug)]
enum Update {
    Row(Arc<Row>),
    Status,
    Clear,
}

#[derive(Clone, Debug, Default)]
pub struct Screen {
    /// Each with its revision, and the status after it.
    updates: Timeline<(u64, Status, Update)>,
    revision: u64,
    /// The header of the table that is being printed.
    header: Option<Arc<str>>,
    rows_printed: usize,
    /// Output that waits for the end of its line, or for the next prompt.
    partial: String,
}

impl Screen {
    /// Differs whenever the rows or the status differ, even after a rollback.
    #[must_use]
    pub fn revision(&self, now: Tick) -> u64 {
        self.updates.until(now).next().map_or(0, |(revision, ..)| *revision)
    }

    #[must_use]
    pub fn status(&self, now: Tick) -> Status {
        self.updates.until(now).next().map_or(Status::Prompt, |(_, status, _)| *status)
    }

    /// Whether it has been used since it was last closed.
    #[must_use]
    pub fn is_open(&self, now: Tick) -> bool {
        self.revision(now) > 0 && self.status(now) != Status::Exited
    }

    /// The last rows, oldest first, and whether earlier ones are missing.
    #[must_use]
    pub fn rows(&self, now: Tick) -> (Vec<Arc<Row>>, bool) {
        let (mut rows, mut is_cut) = (Vec::new(), self.updates.has_dropped());
        for (.., update) in self.updates.until(now) {
            match update {
                Update::Status => {}
                Update::Row(row) if rows.len() < ROWS_MAX => rows.push(Arc::clone(row)),
                Update::Row(_) | Update::Clear => {
                    is_cut = matches!(update, Update::Row(_));
                    break;
                }
            }
        }
        rows.reverse();
        (rows, is_cut)
    }

    pub(super) fn len(&self) -> usize {
        self.updates.len()
    }

    pub(super) fn truncate(&mut self, len: usize) {
        self.updates.truncate(len);
        self.partial.clear();
    }

    pub(super) fn echo(&mut self, now: Tick, status: Status, line: &str) {
        // A line from a manual comes with its prompt.
        let prompt = Some(status.prompt()).filter(|prompt| !line.starts_with(prompt) && !line.starts_with("$ "));
        (self.header, self.rows_printed) = (None, 0);
        self.push_row(now, RowKind::Input, &[prompt.unwrap_or_default(), line].concat());
    }

    pub(super) fn print(&mut self, now: Tick, output: &Output) {
        let kind = if output.stream == Stream::Stderr { RowKind::Stderr } else { RowKind::Stdout };
        let text = std::mem::take(&mut self.partial) + &output.text;
        let (lines, rest) = text.split_at(text.rfind('\n').map_or(0, |at| at + 1));
        for line in lines.lines().skip(lines.lines().count().saturating_sub(VALUES_MAX)) {
            self.push_row(now, kind, line);
        }
        self.partial = shorten(rest);
    }

    pub(super) fn set_status(&mut self, now: Tick, status: Status) {
        if status != Status::Running && !self.partial.is_empty() {
            self.print(now, &Output { stream: Stream::Stdout, text: "\n".to_owned() });
        }
        if self.is_open(now) && status != self.status(now) {
            self.push(now, status, Update::Status);
        }
    }

    pub(super) fn clear(&mut self, now: Tick, status: Status) {
        self.partial.clear();
        self.push(now, status, Update::Clear);
    }

    fn push_row(&mut self, now: Tick, kind: RowKind, line: &str) {
        let text = shorten(line);
        if kind == RowKind::Stdout && (text.is_empty() || is_header(&text)) {
            self.header = (!text.is_empty()).then(|| text.as_str().into());
        }
        let header = self.header.clone().filter(|_| kind == RowKind::Stdout);
        let row = Row { id: self.revision, index: self.rows_printed, kind, text, header };
        self.rows_printed += 1;
        self.push(now, if self.is_open(now) { self.status(now) } else { Status::Prompt }, Update::Row(Arc::new(row)));
    }

    fn push(&mut self, now: Tick, status: Status, update: Update) {
        self.revision += 1;
        self.updates.push(now, (self.revision, status, update));
    }
}

impl Status {
    #[must_use]
    pub fn prompt(self) -> &'static str {
        match self {
            Status::Prompt | Status::Exited => "$ ",
            Status::Continuation => "> ",
            Status::Reading => ">",
            Status::Running => "",
        }
    }
}

fn shorten(line: &str) -> String {
    let kept = &line[..line.floor_char_boundary(ROW_BYTES_MAX)];
    [kept, if kept.len() < line.len() { "\u{2026}" } else { "" }].concat()
}
