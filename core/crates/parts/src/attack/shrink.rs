//! Removes steps from a failing case for as long as the code breaks the same promise and Kafka's rule keeps it.

use super::metered::Metered;
use super::trial::Trial;
use super::{Case, Judge, Violation, violations_in};
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;
use std::ops::ControlFlow;
use std::sync::Arc;

/// Shrinking stops after this many events, because a quick verdict matters more than a minimal one.
const EVENTS_MAX: usize = 60_000;

pub(super) struct Shrinker {
    /// The shortest counterexample so far. There is none until Kafka's rule has passed the original case.
    best: Option<(Case, Finding)>,
    candidate: Case,
    /// How the code has failed the candidate. If it has, the trial plays the candidate with Kafka's rule.
    findings: Vec<Finding>,
    trial: Trial,
    cursor: Cursor,
    events: usize,
}

struct Finding {
    violation: Violation,
    refusals: usize,
}

impl Finding {
    fn all(run: &Run, violations: Vec<Violation>) -> Vec<Self> {
        let refusals = run.events().iter().filter(|event| matches!(event.kind, EventKind::Refused(_))).count();
        violations.into_iter().map(|violation| Finding { violation, refusals }).collect()
    }

    fn reproduces(&self, original: &Finding) -> bool {
        self.violation.promise == original.violation.promise && self.refusals <= original.refusals
    }
}

/// Moves backwards through the steps, in chunks that halve with each pass.
struct Cursor {
    end: usize,
    chunk: usize,
    steps_before_pass: usize,
}

impl Cursor {
    fn start(steps: usize, chunk: usize) -> Self {
        Cursor { end: steps, chunk: chunk.max(1), steps_before_pass: steps }
    }

    fn next_candidate(&mut self, case: &Case) -> Option<Case> {
        let steps = case.steps.len();
        if self.end == 0 {
            if steps == 0 || self.chunk == 1 && steps == self.steps_before_pass {
                return None;
            }
            *self = Cursor::start(steps, self.chunk / 2);
        }
        let (mut candidate, start) = (case.clone(), self.end.saturating_sub(self.chunk));
        candidate.steps.drain(start..self.end);
        self.end = start;
        Some(candidate)
    }
}

impl Shrinker {
    pub(super) fn new(case: Case, run: &Run, violations: Vec<Violation>) -> Self {
        Shrinker {
            best: None,
            findings: Finding::all(run, violations),
            trial: Trial::with_kafka(&case),
            cursor: Cursor::start(case.steps.len(), case.steps.len() / 4),
            candidate: case,
            events: run.len(),
        }
    }

    /// Ends with the counterexample, or with none if Kafka's rule breaks the same promises in the original case.
    pub(super) fn step(&mut self, judge: &dyn Judge, rules: &Arc<Metered>) -> ControlFlow<Option<(Case, Violation)>> {
        let Some(run) = self.trial.step() else { return ControlFlow::Continue(()) };
        self.events += run.len();
        let violations = violations_in(judge, run);
        let kafka_keeps = |finding: &Finding| violations.iter().all(|it| it.promise != finding.violation.promise);
        if self.findings.is_empty() {
            self.findings = Finding::all(run, violations);
            self.findings.retain(|finding| self.best.as_ref().is_some_and(|(_, best)| finding.reproduces(best)));
            if !self.findings.is_empty() {
                self.trial = Trial::with_kafka(&self.candidate);
                return ControlFlow::Continue(());
            }
        } else if let Some(finding) = self.findings.drain(..).find(kafka_keeps) {
            self.best = Some((self.candidate.clone(), finding));
        }
        let best = self.best.as_ref().filter(|_| self.events < EVENTS_MAX);
        let Some(candidate) = best.and_then(|(case, _)| self.cursor.next_candidate(case)) else {
            return ControlFlow::Break(self.best.take().map(|(case, finding)| (case, finding.violation)));
        };
        self.trial = Trial::with_code(&candidate, rules);
        self.candidate = candidate;
        ControlFlow::Continue(())
    }
}
