//! What was typed and when, as it is kept in links and saved work.
//!
//! A script comes first, then the line `terminal 1`, where 1 is the format's version. Each further line has a time in
//! milliseconds, an action, the index of its tab if it has one, and its text as a JSON string:
//!
//! ```text
//! 10000 type 0 "kafka-topics.sh --bootstrap-server localhost:9092 --list"
//! 12500 script "crash 1"
//! 13000 interrupt 0
//! ```

use crate::shell::{Input, TABS_MAX};
use kafka_lab_model::ids::Tick;
use serde_json::Value;
use std::fmt;

const HEADING: &str = "\nterminal ";
const VERSION: &str = "1";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Script lines that didn't come from a terminal.
    Script(String),
    Input(u8, Input),
    /// A command that is only shown, because the caller carries it out.
    Echo(u8, String),
    Close(u8),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub at: Tick,
    pub action: Action,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Journal {
    pub(super) script: String,
    /// In the order of their times.
    pub(super) entries: Vec<Entry>,
}

impl Journal {
    /// Whether a document has a journal, of any version, after its script.
    #[must_use]
    pub fn is_in(document: &str) -> bool {
        document.contains(HEADING)
    }

    /// Reads all of it or nothing.
    #[must_use]
    pub fn parse(document: &str) -> Option<Self> {
        let (script, rest) = document.split_once(HEADING)?;
        let mut lines = rest.lines();
        lines.next().filter(|version| *version == VERSION)?;
        let entries: Vec<_> = lines.map(parse_entry).collect::<Option<_>>()?;
        entries.is_sorted_by_key(|entry| entry.at).then(|| Journal { script: script.to_owned(), entries })
    }

    #[must_use]
    pub fn first_time(&self) -> Option<Tick> {
        self.entries.first().map(|entry| entry.at)
    }

    /// Oldest first.
    pub fn actions(&self) -> impl Iterator<Item = (Tick, &Action)> {
        self.entries.iter().map(|entry| (entry.at, &entry.action))
    }

    /// What was typed into any tab, newest first.
    #[must_use]
    pub fn history(&self) -> Vec<&str> {
        let typed = self.entries.iter().rev().filter_map(|entry| match &entry.action {
            Action::Input(_, Input::Text(text)) | Action::Echo(_, text) if !text.is_empty() => Some(text.as_str()),
            _ => None,
        });
        let mut history: Vec<_> = typed.collect();
        history.dedup();
        history
    }
}

fn parse_entry(line: &str) -> Option<Entry> {
    let (words, json) = line.split_at(line.find('"').unwrap_or(line.len()));
    let text = || serde_json::from_str::<String>(json).ok();
    let tab = |word: &str| word.parse().ok().filter(|tab| *tab < TABS_MAX);
    let words: Vec<_> = words.split_whitespace().collect();
    let action = match *words.get(1..)? {
        ["script"] => Action::Script(text()?),
        ["type", index] => Action::Input(tab(index)?, Input::Text(text()?)),
        ["interrupt", index] => Action::Input(tab(index)?, Input::Interrupt),
        ["end", index] => Action::Input(tab(index)?, Input::EndOfInput),
        ["echo", index] => Action::Echo(tab(index)?, text()?),
        ["close", index] => Action::Close(tab(index)?),
        _ => return None,
    };
    Some(Entry { at: Tick(words.first()?.parse::<u32>().ok()?.into()), action })
}

impl fmt::Display for Journal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let quote = |text: &str| Value::from(text);
        writeln!(f, "{}{HEADING}{VERSION}", self.script)?;
        self.entries.iter().try_for_each(|Entry { at: Tick(ms), action }| match action {
            Action::Script(text) => writeln!(f, "{ms} script {}", quote(text)),
            Action::Input(tab, Input::Text(text)) => writeln!(f, "{ms} type {tab} {}", quote(text)),
            Action::Input(tab, Input::Interrupt) => writeln!(f, "{ms} interrupt {tab}"),
            Action::Input(tab, Input::EndOfInput) => writeln!(f, "{ms} end {tab}"),
            Action::Echo(tab, text) => writeln!(f, "{ms} echo {tab} {}", quote(text)),
            Action::Close(tab) => writeln!(f, "{ms} close {tab}"),
        })
    }
}
