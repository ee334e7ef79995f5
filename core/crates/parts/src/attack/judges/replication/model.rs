//! Exhaustive search of the checker's durability model, with the learner's rule in it.

use crate::attack::{Case, Search, SearchStep};
use kafka_lab_analysis::words::count;
use kafka_lab_checker::checker::durability::{Bounds, Found, Harm, Inquiry, Knobs, Question, in_causal_order, play};
use kafka_lab_model::seam::SharedRules;
use kafka_lab_sim::command::{Command, Script};

/// Any state can lead to new calls, and a search can't be interrupted within a step.
const STATES_PER_STEP: usize = 2;

/// An unusual rule can reach far more states than Kafka's does.
const STATES_MAX: usize = 150_000;

pub(super) struct ModelSearch {
    inquiry: Inquiry,
    percent: usize,
}

impl ModelSearch {
    pub(super) fn new(rules: &SharedRules, bounds: Bounds) -> Option<Self> {
        let question = Question::new(Knobs { bounds, ..Knobs::default() }).ok()?.with_rules(rules.clone());
        Some(ModelSearch { inquiry: Inquiry::new(question, Harm::Lost).ok()?, percent: 0 })
    }

    /// The search finds a shortest run, so the case has no steps to remove.
    fn case(&self, found: Found) -> Option<Case> {
        let question = self.inquiry.question();
        let actions = in_causal_order(question, &self.inquiry.run_to(found));
        let Script { seed, mut lines } = play(question, &actions).ok()?.script;
        let ending = lines.split_off(lines.iter().position(|line| matches!(line.command, Command::Wait { .. }))? + 1);
        let ending = ending.iter().map(|line| line.command.to_string()).collect::<Vec<_>>().join("\n");
        Some(Case { setup: Script { seed, lines }.to_string(), steps: Vec::new(), ending })
    }

    fn coverage(&self) -> String {
        let Knobs { replicas, min_isr, bounds, .. } = *self.inquiry.question().knobs();
        let (records, faults) = (count(bounds.records, "record"), count(bounds.faults, "fault"));
        let (states, epochs) = (self.inquiry.states(), bounds.epochs);
        let model = format!(
            "a model with {replicas} brokers, `min.insync.replicas={min_isr}`, {records}, {epochs} leader epochs and \
             up to {faults}"
        );
        if self.inquiry.found(Harm::Lost).is_some() {
            format!("A search of {model}. It stopped at a possible loss that the simulator couldn't reproduce.")
        } else if self.inquiry.is_over() {
            format!("An exhaustive search for a lost record: all {states} states of {model}.")
        } else {
            format!("A partial search for a lost record: the first {states} states of {model}.")
        }
    }
}

impl Search for ModelSearch {
    fn step(&mut self) -> SearchStep {
        if self.inquiry.is_over() || self.inquiry.states() >= STATES_MAX {
            return SearchStep::Done(self.coverage());
        }
        self.inquiry.advance(STATES_PER_STEP);
        // The total is unknown, so this is an estimate. The padding keeps the first few states from looking like all.
        let (states, waiting) = (self.inquiry.states(), self.inquiry.waiting());
        self.percent = self.percent.max(100 * states / (states + 5 * waiting + 2_000));
        self.inquiry
            .found(Harm::Lost)
            .and_then(|found| self.case(found))
            .map_or(SearchStep::Working, SearchStep::Suspect)
    }

    fn progress(&self) -> usize {
        self.percent
    }
}
