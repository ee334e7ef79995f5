//! A sentence as a list of spans, so that a noun keeps its colour wherever it is printed.

use super::{Term, Terms};
use crate::ids::{BrokerId, Names};
use std::fmt;

/// What a noun stands for; the page gives each one colour, everywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Noun {
    Leader,
    Follower,
    /// A broker, of whatever role.
    Broker(BrokerId),
    Producer,
    Consumer,
    HighWatermark,
    Transaction,
    Danger,
    /// A record, an offset, a number: data, set in the monospace.
    Data,
    /// Words that a sentence can do without, and that mean nothing until this term has been explained.
    Aside(Term),
}

/// A piece of a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Span {
    Plain(String),
    Noun(Noun, String),
}

/// A sentence whose nouns are known.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Sentence {
    pub spans: Vec<Span>,
}

impl Sentence {
    #[must_use]
    pub fn new() -> Self {
        Sentence::default()
    }

    /// Whether it names one of these.
    #[must_use]
    pub fn speaks_of(&self, noun: Noun) -> bool {
        self.spans.iter().any(|span| matches!(span, Span::Noun(named, _) if *named == noun))
    }

    /// Adds plain words.
    #[must_use]
    pub fn say(mut self, words: impl Into<String>) -> Self {
        self.spans.push(Span::Plain(words.into()));
        self
    }

    /// Adds a noun.
    #[must_use]
    pub fn noun(mut self, noun: Noun, words: impl fmt::Display) -> Self {
        self.spans.push(Span::Noun(noun, words.to_string()));
        self
    }

    /// Adds a piece that is ready.
    #[must_use]
    pub fn span(mut self, span: Span) -> Self {
        self.spans.push(span);
        self
    }

    /// Goes on with what another one says.
    #[must_use]
    pub fn then(mut self, more: Sentence) -> Self {
        self.spans.extend(more.spans);
        self
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.spans.is_empty()
    }

    /// Calls clients, groups and transactional ids by their names.
    #[must_use]
    pub fn with_names(mut self, names: &Names) -> Self {
        for Span::Plain(words) | Span::Noun(_, words) in &mut self.spans {
            names.resolve_in(words);
        }
        self
    }

    /// Marks the whole sentence as meaningless until this term has been explained.
    pub(crate) fn requiring(self, term: Term) -> Self {
        self.noun(Noun::Aside(term), "")
    }

    pub fn required_term(&self) -> Option<Term> {
        match self.spans.last()? {
            Span::Noun(Noun::Aside(term), words) if words.is_empty() => Some(*term),
            _ => None,
        }
    }

    /// Leaves out the asides whose term is not among these.
    #[must_use]
    pub fn keep_to(mut self, terms: Terms) -> Self {
        self.spans.retain(|span| !matches!(span, Span::Noun(Noun::Aside(term), _) if !terms.contains(*term)));
        self
    }

    /// The first of several sentences.
    #[must_use]
    pub fn first(mut self) -> Self {
        let end = self.spans.iter().enumerate().find_map(|(at, span)| match span {
            Span::Plain(words) => words.find(". ").map(|end| (at, end + 1)),
            Span::Noun(..) => None,
        });
        if let Some((at, end)) = end {
            self.spans.truncate(at + 1);
            if let Some(Span::Plain(words)) = self.spans.last_mut() {
                words.truncate(end);
            }
        }
        self
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for span in &self.spans {
            match span {
                Span::Plain(words) | Span::Noun(_, words) => f.write_str(words)?,
            }
        }
        Ok(())
    }
}
