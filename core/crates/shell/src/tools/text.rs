//! Lists, tables and patterns.

use crate::failure::{Exception, Outcome};
use crate::process::Process;
use regex_lite::{Regex, RegexBuilder};
use std::collections::BTreeSet;

pub(crate) fn join<T: ToString>(items: impl IntoIterator<Item = T>, separator: &str) -> String {
    Vec::from_iter(items.into_iter().map(|item| item.to_string())).join(separator)
}

pub(super) fn plural(count: usize) -> &'static str {
    if count == 1 { "" } else { "s" }
}

pub(super) fn or_else(value: Option<impl ToString>, missing: &str) -> String {
    value.map_or_else(|| missing.to_owned(), |value| value.to_string())
}

/// The items that occur more than once, as a list.
pub(super) fn duplicates<T: Ord + Copy + ToString>(items: impl IntoIterator<Item = T>) -> Option<String> {
    let mut seen = BTreeSet::new();
    let repeated: BTreeSet<_> = items.into_iter().filter(|item| !seen.insert(*item)).collect();
    (!repeated.is_empty()).then(|| join(repeated, ","))
}

/// A pattern that has to match a whole name.
pub(super) fn full_match(pattern: &str) -> Outcome<Regex> {
    let regex = RegexBuilder::new(&format!("^(?:{pattern})$")).size_limit(1 << 18).build();
    regex.map_err(|_| Exception::new("java.lang.RuntimeException", format!("{pattern} is an invalid regex.")).into())
}

/// Kafka's `TopicFilter`, in which a comma also separates alternatives.
pub(super) fn topic_filter(pattern: Option<&str>) -> Outcome<Regex> {
    full_match(pattern.unwrap_or(".*").replace(',', "|").replace(' ', "").trim_matches(['"', '\'']))
}

#[derive(Clone, Copy)]
pub(super) enum Width {
    /// A longer cell pushes the rest of its row to the right.
    Fixed(usize),
    AtLeast(usize),
}

/// Built column by column.
pub(super) struct Table<'a, T> {
    rows: &'a [T],
    columns: Vec<(usize, Vec<String>)>,
}

impl<'a, T> Table<'a, T> {
    pub(super) fn new(rows: &'a [T]) -> Self {
        Table { rows, columns: Vec::new() }
    }

    pub(super) fn column<C: ToString>(&mut self, title: &str, width: Width, cell: impl Fn(&'a T) -> C) -> &mut Self {
        let cells: Vec<_> =
            [title.to_owned()].into_iter().chain(self.rows.iter().map(|row| cell(row).to_string())).collect();
        let width = match width {
            Width::Fixed(width) => width,
            Width::AtLeast(min) => cells.iter().map(|cell| cell.chars().count()).fold(min, usize::max),
        };
        self.columns.push((width, cells));
        self
    }

    pub(super) fn fitted<C: ToString>(&mut self, title: &str, cell: impl Fn(&'a T) -> C) -> &mut Self {
        self.column(title, Width::AtLeast(0), cell)
    }

    fn line(&self, index: usize, separator: &str) -> String {
        let pad = |cell: &String, width: usize| cell.clone() + &" ".repeat(width.saturating_sub(cell.chars().count()));
        join(self.columns.iter().map(|(width, cells)| pad(&cells[index], *width)), separator)
    }

    pub(super) fn print(&self, process: &Process) {
        (0..=self.rows.len()).for_each(|index| outln!(process, "{}", self.line(index, " ")));
    }

    /// `ToolsUtils.prettyPrintTable`.
    pub(super) fn print_with_tabs(&self, process: &Process) {
        (0..=self.rows.len()).for_each(|index| outln!(process, "{}\t", self.line(index, "\t")));
    }
}
