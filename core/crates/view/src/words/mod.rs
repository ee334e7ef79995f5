//! The English that describes a run: story sentences, captions and the text of a frame.
//!
//! A [`Sentence`] is a list of spans, so that a noun keeps its colour wherever it is printed.

mod aging;
mod applications;
mod captions;
mod causes;
mod cluster;
mod connections;
mod consumer;
mod differences;
mod features;
mod folding;
mod frames;
mod goals;
mod groups;
mod lag_check;
mod limits;
mod members;
mod names;
mod operations;
mod partitions;
mod producers;
mod promises;
mod quorum;
mod refusals;
mod roles;
mod routine;
mod space_time;
mod standing;
mod story;
mod summary;
mod time;
mod transactions;
mod why;

#[cfg_attr(clippy, expect(deprecated, reason = "its released path"))]
pub use crate::compat::controller_lines;
#[cfg_attr(clippy, expect(deprecated, reason = "its released path"))]
pub use crate::compat::goal::condition;
pub use aging::dirty_words;
pub(crate) use captions::caption_in;
pub use captions::{caption, caption_of_partitions, differs_caption};
pub(crate) use cluster::metadata_label;
pub use differences::{DifferenceRow, frame_difference};
pub use folding::{Fold, Passage, folded_story};
pub(crate) use frames::{actor_line_term, consumer_lines_in, controller_lines_in, producer_lines_in};
pub use frames::{consumer_lines, describe, describe_cell, describe_table, endpoint_name, producer_lines};
pub use goals::{comparison, criterion, fate, fate_sentence, quantity, value};
pub use lag_check::{lag_check, story_in};
pub use limits::describe_limit;
pub(crate) use members::{caption_of_groups, coordinator_lines};
pub use members::{stopped_words, turn_words};
pub use names::{count, counted, message_label, partition_name, sentence_case};
pub(crate) use names::{label, label_for, says_nothing_new, without_high_watermark};
pub use partitions::with_partitions;
pub use promises::{premise_words, property_words, violation_words};
pub use refusals::refused;
pub use space_time::{describe_space_time, line_words};
pub use standing::{in_sync_floor, in_sync_set, standing_lines, wire_words};
pub use story::story;
pub use summary::{FindingText, NO_FINDINGS, describe_account, describe_counts, describe_finding, describe_summary};
pub use time::{clock, duration};
pub use transactions::promise_words;
pub use why::{because, question, remedy, why_not};

use crate::frame::{Term, Terms};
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
