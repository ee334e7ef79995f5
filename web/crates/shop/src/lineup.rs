//! Whose code each of the ten parts runs.

use kafka_lab_model::seam::{CodeError, Part};
use kafka_lab_parts::{Code, join};

use crate::words;
use web_drawing::kit::badge::{Badge, Kind};
use web_platform::parts::{SOLUTION_MARK, Standing, Store, is_solution};
use web_platform::progress::Progress;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Author {
    Kafka,
    Learner,
    /// The learner, for the first of two levels.
    LevelOne,
    /// It is the lab's solution, or was written after seeing that.
    Lab,
    Link,
}

/// Kafka's parts have no entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lineup([Option<(Author, String)>; Part::ALL.len()]);

impl Lineup {
    /// Only code that has passed an attack.
    pub fn proven(store: Store, progress: Progress) -> Self {
        Lineup::saved(store, progress, false)
    }

    /// Includes drafts, and the edits that were made for opening day.
    pub fn latest(store: Store, progress: Progress) -> Self {
        Lineup::saved(store, progress, true)
    }

    fn saved(store: Store, progress: Progress, has_drafts: bool) -> Self {
        let mut lineup = Lineup::default();
        for part in Part::ALL {
            let saved = store.read(part);
            let is_revealed = Standing::of(part, store, progress) == Standing::Revealed;
            let author = if is_revealed { Author::Lab } else { Author::Learner };
            let choices = [
                (author, saved.day.as_ref().filter(|_| has_drafts)),
                (author, saved.passed.as_ref()),
                (Author::LevelOne, saved.level_one.as_ref()),
                (author, saved.code().filter(|_| has_drafts)),
            ];
            if let Some((author, Some(source))) = choices.into_iter().find(|(_, source)| source.is_some()) {
                lineup.set(part, author, source);
            }
        }
        lineup
    }

    pub fn of_link(parts: &[(Part, String)]) -> Self {
        let mut lineup = Lineup::default();
        parts.iter().for_each(|(part, source)| lineup.set(*part, Author::Link, source));
        lineup
    }

    /// An empty source stands for Kafka's rule.
    pub fn set(&mut self, part: Part, author: Author, source: &str) {
        let author = if is_solution(source) { Author::Lab } else { author };
        self.0[part as usize] = (!source.is_empty()).then(|| (author, source.to_owned()));
    }

    pub fn author(&self, part: Part) -> Author {
        self.0[part as usize].as_ref().map_or(Author::Kafka, |(author, _)| *author)
    }

    pub fn source(&self, part: Part) -> Option<&str> {
        self.0[part as usize].as_ref().map(|(_, source)| source.as_str())
    }

    /// How many parts the learner, or a link's author, wrote.
    pub fn own_count(&self) -> usize {
        Part::ALL.into_iter().filter(|part| self.is_own(*part)).count()
    }

    pub fn label(&self, part: Part) -> String {
        words::label(part, self.author(part))
    }

    pub fn badge(&self, part: Part) -> Badge {
        Badge {
            text: self.label(part),
            kind: if self.is_own(part) { Kind::Custom } else { Kind::Standard },
            is_lit: false,
        }
    }

    /// # Errors
    /// The first part that doesn't compile, and why.
    pub fn compile(&self) -> Result<Code, (Part, CodeError)> {
        self.sources().map(|(part, source)| Code::compile_part(part, source).map_err(|error| (part, error))).collect()
    }

    /// The file that `kafka-lab serve --parts` reads. It is empty if all parts are Kafka's.
    pub fn file(&self) -> String {
        let marked = self.sources().map(|(part, source)| match self.author(part) {
            Author::Lab if !is_solution(source) => (part, format!("{SOLUTION_MARK}\n{source}")),
            _ => (part, source.to_owned()),
        });
        join(Vec::from_iter(marked).iter().map(|(part, source)| (*part, source.as_str())))
    }

    fn is_own(&self, part: Part) -> bool {
        !matches!(self.author(part), Author::Kafka | Author::Lab)
    }

    fn sources(&self) -> impl Iterator<Item = (Part, &str)> {
        Part::ALL.into_iter().filter_map(|part| Some((part, self.source(part)?)))
    }
}
