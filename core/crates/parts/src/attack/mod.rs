//! Searches for a run in which a learner's code breaks one of its part's promises.
//!
//! An attack plays its judge's cases, cheapest first. Then it checks single decisions, and runs the judge's search if
//! it has one. A violation only counts if Kafka's rule keeps that promise on the same script. The caller drives the
//! work in short slices.
//!
//! In a browser, the slices run on the page's thread, which needs the interpreter anyway.

pub mod ensemble;
mod judge;
pub(crate) mod judges;
mod metered;
pub(crate) mod probe;
mod random;
mod root_cause;
mod shrink;
#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;
mod trial;
mod verdict;

pub use judge::HarmMark;
pub(crate) use judge::{Case, Judge, Search, SearchStep, Violation};
pub(crate) use probe::Probes;
pub(crate) use random::Random;
pub use verdict::{Difference, Failure, Pass, Progress, Refutation, Verdict};

use crate::Code;
use judges::{judge, taught_judge};
use kafka_lab_model::seam::{CodeError, ErrorKind, Part, Rules, SharedRules};
use kafka_lab_sim::timeline::Run;
use metered::Metered;
use root_cause::RootCauseSearch;
use shrink::Shrinker;
use std::fmt;
use std::sync::Arc;
use trial::Trial;

/// Every part's last promise.
const POSSIBLE_ANSWERS: &str = "The result is always valid";

/// How much of Kafka's rule an attack asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// Only what the part's scene teaches in its main steps. For most parts, that is the whole rule.
    Taught,
    Whole,
}

impl Level {
    /// What a part must guarantee at this level. [`Refutation::promise`] is an index into this list.
    #[must_use]
    pub fn promises(self, part: Part) -> Vec<&'static str> {
        [self.judge(part).promises(), &[POSSIBLE_ANSWERS]].concat()
    }

    /// Whether the part's scene leaves some of its rule to a second level.
    #[must_use]
    pub fn differ_for(part: Part) -> bool {
        taught_judge(part).is_some()
    }

    fn judge(self, part: Part) -> &'static dyn Judge {
        taught_judge(part).filter(|_| self == Level::Taught).unwrap_or_else(|| judge(part))
    }
}

/// The promises of Kafka's whole rule.
#[must_use]
pub fn promises(part: Part) -> Vec<&'static str> {
    Level::Whole.promises(part)
}

/// An attack in progress. The same code always gets the same verdict. Drop it to cancel.
pub struct Attack {
    judge: &'static dyn Judge,
    rules: Arc<Metered>,
    phase: Phase,
    cases_started: usize,
    searches: Vec<Box<dyn Search>>,
    /// What each finished search covered.
    coverage: Vec<String>,
    difference: Option<Difference>,
}

enum Phase {
    /// About to take the next case, from the judge's list or its search.
    Choosing,
    Playing(Case, Box<Trial>),
    Shrinking(Box<Shrinker>),
    /// Playing the counterexample again, with the causes and snapshots that a page needs.
    Recording(Box<Trial>, Case, Violation),
    Tracing(Box<RootCauseSearch>),
    Done(Verdict),
}

impl Attack {
    /// Attacks one part of the code. Kafka's rules make all other decisions.
    #[must_use]
    pub fn new(part: Part, code: &Code) -> Self {
        Attack::at_level(Level::Whole, part, code)
    }

    #[must_use]
    pub fn at_level(level: Level, part: Part, code: &Code) -> Self {
        Attack::with_judge(level.judge(part), part, code)
    }

    pub(crate) fn with_judge(judge: &'static dyn Judge, part: Part, code: &Code) -> Self {
        let rules = Arc::new(Metered::new(code.only(part)));
        let probes = judge.probes(&code.only(part));
        let mut searches = Vec::from_iter(probes.map(|probes| Box::new(probes) as Box<dyn Search>));
        searches.extend(judge.search(&(Arc::clone(&rules) as SharedRules)));
        let phase = if code.replaces(part) {
            Phase::Choosing
        } else {
            let error = CodeError::new(ErrorKind::Syntax, format!("The code doesn't define `{}`.", part.name()));
            Phase::Done(Verdict::CannotRun(Failure { error, question: None }))
        };
        Attack { judge, rules, phase, cases_started: 0, searches, coverage: Vec::new(), difference: None }
    }

    /// Works for a few milliseconds at most, and often much less, so call it in a loop until a time slice is used up.
    pub fn step(&mut self) -> Option<Verdict> {
        let next = match &mut self.phase {
            Phase::Done(verdict) => return Some(verdict.clone()),
            Phase::Choosing => self.choose(),
            Phase::Playing(case, trial) => {
                let run = trial.step()?;
                if self.difference.is_none() {
                    self.difference = Difference::find(self.judge, run);
                }
                match (violations_in(self.judge, run), run.end().failed_decision()) {
                    (found, _) if !found.is_empty() => {
                        Phase::Shrinking(Box::new(Shrinker::new(case.clone(), run, found)))
                    }
                    (_, Some(_)) => Phase::Done(self.conclude()),
                    (_, None) => Phase::Choosing,
                }
            }
            Phase::Shrinking(shrinker) => match shrinker.step(self.judge, &self.rules).break_value()? {
                Some((case, violation)) => {
                    Phase::Recording(Box::new(Trial::recorded(&case, &self.rules)), case, violation)
                }
                None => Phase::Choosing,
            },
            Phase::Recording(trial, case, violation) => {
                let refutation = Refutation::new(trial.step()?.clone(), violation.clone());
                Phase::Tracing(Box::new(RootCauseSearch::new(case.clone(), refutation)))
            }
            Phase::Tracing(search) => Phase::Done(Verdict::Refuted(search.step(self.judge, &self.rules)?)),
        };
        self.phase = next;
        None
    }

    /// Does all of the remaining work.
    #[must_use]
    pub fn finish(mut self) -> Verdict {
        loop {
            if let Some(verdict) = self.step() {
                return verdict;
            }
        }
    }

    #[must_use]
    pub fn progress(&self) -> Progress {
        let cases = self.judge.case_count();
        // Each search counts for as much as all cases together.
        let searched: usize = self.searches.iter().map(|search| search.progress().min(100) * cases / 100).sum();
        let total = cases * (1 + self.searches.len());
        let activity = match self.phase {
            Phase::Done(_) => return Progress { done: total, total, activity: "Done".to_owned() },
            Phase::Shrinking(_) | Phase::Recording(..) | Phase::Tracing(_) => "Shortening a failing run".to_owned(),
            Phase::Choosing if self.cases_started == cases => "Searching for rarer failures".to_owned(),
            Phase::Choosing | Phase::Playing(..) => format!("Playing run {} of {cases}", self.cases_started.max(1)),
        };
        Progress { done: self.cases_started.saturating_sub(1) + searched, total, activity }
    }

    fn choose(&mut self) -> Phase {
        let case = if self.cases_started < self.judge.case_count() {
            self.cases_started += 1;
            self.judge.case(self.cases_started - 1)
        } else {
            match self.searches.get_mut(self.coverage.len()).map(|search| search.step()) {
                Some(SearchStep::Suspect(case)) => case,
                Some(SearchStep::Working) if self.rules.failure().is_none() => return Phase::Choosing,
                Some(SearchStep::Done(coverage)) => {
                    self.coverage.push(coverage);
                    return Phase::Choosing;
                }
                Some(SearchStep::Working) | None => return Phase::Done(self.conclude()),
            }
        };
        let trial = Box::new(Trial::with_code(&case, &self.rules));
        Phase::Playing(case, trial)
    }

    /// The verdict when there is no counterexample.
    fn conclude(&mut self) -> Verdict {
        if let Some(failure) = self.rules.failure() {
            return Verdict::CannotRun(failure);
        }
        let tried = self.judge.tried().into_iter().chain(self.coverage.clone()).collect();
        let warnings = self.searches.iter().flat_map(|search| search.warnings()).collect();
        Verdict::Passed(Pass { tried, warnings, difference: self.difference.take() })
    }
}

impl fmt::Debug for Attack {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Attack").field("progress", &self.progress()).finish_non_exhaustive()
    }
}

/// A run stops at a call that fails, so its judge isn't asked: it would only see the lack of progress.
fn violations_in(judge: &dyn Judge, run: &Run) -> Vec<Violation> {
    let Some(decision) = run.end().failed_decision() else { return judge.check(run) };
    let error = decision.answer.clone().err().filter(|error| error.kind == ErrorKind::Impossible);
    let (promise, moment) = (judge.promises().len(), decision.moment);
    Vec::from_iter(
        error.map(|error| Violation { decision: Some(decision), ..Violation::new(promise, error.message, moment) }),
    )
}
