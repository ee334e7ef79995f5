//! From text to facts. Lines are cleaned and unwrapped, and then each goes to the reader for its kind.

mod commands;
mod configs;
mod describe;
mod lines;
mod names;
mod properties;
mod tables;
mod wrapping;

use super::Source;
use super::facts::Facts;
use super::note::{Notes, Place};
use lines::{Kind, Line};

const IRRELEVANT: &str = "This output says nothing about a design, so it was skipped.";

pub(super) fn facts(sources: &[Source], notes: &mut Notes) -> Facts {
    let mut facts = Facts::default();
    for (source, Source { name, text }) in sources.iter().enumerate() {
        let mut reader = Reader {
            facts: &mut facts,
            notes,
            place: Place { source, line: 1 },
            within: Within::Nothing,
            file: properties::File::named(name),
            group: None,
            skipped: None,
        };
        let lines = wrapping::unwrapped(&lines::cleaned(text));
        if lines.iter().all(|line| matches!(line.kind, Kind::Noise | Kind::Heading)) {
            reader.note("This input has no settings and no output from Kafka's tools.");
        }
        for (at, line) in lines.iter().enumerate() {
            reader.place.line = line.number;
            reader.line(line, lines.get(at + 1..).unwrap_or_default());
        }
        reader.end_file("");
        reader.end_skipping();
    }
    facts
}

/// The output that a line is part of.
enum Within {
    Nothing,
    Configs(configs::Entity),
    /// With the names of its columns.
    Table(Vec<String>),
    /// One that a note has already dealt with as a whole.
    Irrelevant,
}

struct Reader<'a> {
    facts: &'a mut Facts,
    notes: &'a mut Notes,
    place: Place,
    within: Within,
    file: properties::File,
    /// The last command's `--group`. Older tools don't print it.
    group: Option<String>,
    /// The first and the last of the lines that are being skipped.
    skipped: Option<(Place, usize)>,
}

impl Reader<'_> {
    fn line(&mut self, line: &Line, rest: &[Line]) {
        let text = line.text.as_str();
        if matches!(line.kind, Kind::Heading | Kind::Command | Kind::Topic | Kind::Configs) {
            self.end_file(if line.kind == Kind::Heading { text } else { "" });
            self.within = Within::Nothing;
        }
        let understood = match line.kind {
            Kind::Noise => return,
            Kind::Heading => Some(()),
            Kind::Failure => return self.note("The tool reported an error, which says nothing about a design."),
            Kind::Command => {
                let next = rest.iter().find(|line| !matches!(line.kind, Kind::Noise | Kind::Heading));
                self.command(text, next.map(|line| line.kind))
            }
            Kind::Topic => self.description(text),
            Kind::Configs => self.configs(text),
            Kind::Feature => self.feature(text),
            Kind::Table => return self.table(text),
            Kind::Other if configs::is_entry(text) => self.entry(text),
            Kind::Other => self.row(text).or_else(|| self.property(text)),
        };
        if understood.is_some() {
            self.end_skipping();
        } else if !matches!(self.within, Within::Irrelevant) {
            self.skipped = Some((self.skipped.map_or(self.place, |(first, _)| first), line.number));
        }
    }

    fn note(&mut self, says: impl Into<String>) {
        self.notes.at(self.place, says);
    }

    fn skip_output(&mut self, why: &str) {
        if !matches!(self.within, Within::Irrelevant) {
            self.note(why);
        }
        self.within = Within::Irrelevant;
    }

    fn end_skipping(&mut self) {
        let Some((first, last)) = self.skipped.take() else { return };
        let what = if first.line == last { "this line".to_owned() } else { format!("from here to line {last}") };
        self.notes.at(first, format!("Skipped {what}. Expected name=value, or a whole line from Kafka's tools."));
    }
}

/// Without any white space, which is the same however a line was wrapped or aligned.
fn squeezed(text: &str) -> String {
    text.split_whitespace().collect()
}

/// What comes before and after the first `word`, in any letter case. The word is given in lower case.
fn around<'a>(text: &'a str, word: &str) -> Option<(&'a str, &'a str)> {
    let at = text.to_ascii_lowercase().find(word)?;
    Some((text.get(..at)?, text.get(at + word.len()..)?))
}

/// None unless they are all different, and few enough for a design.
fn broker_ids(text: &str, separator: char) -> Option<Vec<u32>> {
    let mut ids = Vec::new();
    for word in text.split(separator).filter(|_| !text.is_empty()) {
        let has_room = ids.len() < crate::design::BROKERS_MOST.into();
        ids.push(word.trim().parse().ok().filter(|id| has_room && !ids.contains(id))?);
    }
    Some(ids)
}
