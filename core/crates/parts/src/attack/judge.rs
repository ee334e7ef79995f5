//! What an attack needs to know about a part.

use super::Probes;
use crate::Code;
use kafka_lab_model::ids::Endpoint;
use kafka_lab_model::seam::SharedRules;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::{Moment, Run};
use kafka_lab_sim::world::Decision;
use std::sync::Arc;

/// The mark between a case's setup and its steps.
pub(super) const START_MARK: &str = "show";

pub(crate) trait Judge: Sync {
    fn promises(&self) -> &'static [&'static str];

    fn case_count(&self) -> usize;

    /// Cases are played in order, so the cheapest and clearest come first.
    fn case(&self, index: usize) -> Case;

    /// Judges a finished run, with the learner's code or with Kafka's rule. It has no snapshots, so avoid seeking.
    ///
    /// The clearest violation comes first. If Kafka's rule can break a promise in the judge's cases, the result must
    /// cover every broken promise.
    fn check(&self, run: &Run) -> Vec<Violation>;

    /// The single decisions to check after the cases.
    fn probes(&self, code: &Code) -> Option<Probes>;

    /// Sentences that describe the cases.
    fn tried(&self) -> Vec<String>;

    /// Describes a decision that differs from Kafka's, unless the difference has no effect.
    fn difference(&self, example: &Decision) -> Option<String> {
        Some(format!("Your rule sometimes decides differently from {}.", crate::rule_owner(example.question.part())))
    }

    /// A search to run last. Creating it must be quick.
    fn search(&self, _rules: &SharedRules) -> Option<Box<dyn Search>> {
        None
    }
}

/// A script in three parts, of version 1 unless its setup names another.
///
/// A line is never split between slices, so it should only cause a few hundred events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Case {
    pub setup: String,
    /// Groups of lines that shrinking may remove.
    pub steps: Vec<String>,
    pub ending: String,
}

impl Case {
    pub(crate) fn script(&self) -> Script {
        let text = format!("version 1\n{}\nmark {START_MARK}\n{}\n{}", self.setup, self.steps.join("\n"), self.ending);
        let parsed = Script::parse(&text);
        debug_assert!(parsed.problems.is_empty(), "{:?} in:\n{text}", parsed.problems);
        parsed.script
    }
}

/// A broken promise.
#[derive(Clone, Debug)]
pub(crate) struct Violation {
    /// An index into [`Judge::promises`].
    pub promise: usize,
    pub harm: String,
    /// When the harm is visible.
    pub moment: Moment,
    /// The call to blame. By default, it is the last one before the harm that differs from Kafka's.
    pub decision: Option<Arc<Decision>>,
    /// `None` if a picture shows the harm by itself, as it does a lost record.
    pub mark: Option<HarmMark>,
}

/// A harm in a few words, for the machine that it is drawn on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HarmMark {
    pub at: Endpoint,
    pub text: String,
}

impl HarmMark {
    pub(crate) fn new(at: impl Into<Endpoint>, text: impl Into<String>) -> Self {
        HarmMark { at: at.into(), text: text.into() }
    }
}

impl Violation {
    pub(crate) fn new(promise: usize, harm: impl Into<String>, moment: Moment) -> Self {
        Violation { promise, harm: harm.into(), moment, decision: None, mark: None }
    }

    pub(crate) fn marked(self, at: impl Into<Endpoint>, text: impl Into<String>) -> Self {
        Violation { mark: Some(HarmMark::new(at, text)), ..self }
    }
}

/// Looks for failing cases without playing them, in a model or by calling the code directly.
pub(crate) trait Search: Send + Sync {
    /// Must only make a few new calls, because the code may be slow.
    fn step(&mut self) -> SearchStep;

    /// From 0 to 100.
    fn progress(&self) -> usize;

    /// The doubts that remain once it is done.
    fn warnings(&self) -> Vec<String> {
        Vec::new()
    }
}

pub(crate) enum SearchStep {
    Working,
    /// A case to play and judge. If it turns out to be harmless, the search continues.
    Suspect(Case),
    /// Says what was covered.
    Done(String),
}
