//! Looks for a mistake before the call that did the harm: the first call whose correction alone prevents it.

use std::sync::Arc;

use kafka_lab_model::seam::{CodeError, Part, Question, Rules, SharedRules, Value};
use kafka_lab_sim::world::Decision;

use super::metered::Metered;
use super::trial::Trial;
use super::{Case, Judge, Refutation, violations_in};

/// Each suspect costs a run.
const SUSPECTS_MAX: usize = 8;

/// These have many right answers, so another one could avoid the harm by luck. Their judges stop at the first mistake.
const FREE_CHOICES: [Part; 3] = [Part::PartitionForKey, Part::ChooseLeader, Part::AssignPartitions];

pub(super) struct RootCauseSearch {
    case: Case,
    refutation: Refutation,
    /// The earliest is last.
    suspects: Vec<Arc<Decision>>,
    trial: Option<Trial>,
}

impl RootCauseSearch {
    pub(super) fn new(case: Case, refutation: Refutation) -> Self {
        let until = refutation.decision.as_ref().map_or(refutation.harm_moment, |call| call.moment);
        let mut suspects: Vec<Arc<Decision>> = Vec::new();
        for call in refutation.run.end().decisions().into_iter().take_while(|call| call.moment < until) {
            let is_new = suspects.len() < SUSPECTS_MAX && suspects.iter().all(|it| it.question != call.question);
            if is_new && !FREE_CHOICES.contains(&call.question.part()) && call.differs() {
                suspects.insert(0, call);
            }
        }
        RootCauseSearch { case, refutation, suspects, trial: None }
    }

    pub(super) fn step(&mut self, judge: &dyn Judge, rules: &Arc<Metered>) -> Option<Refutation> {
        let Some(suspect) = self.suspects.last() else { return Some(self.refutation.clone()) };
        // The same mistake would often just be made again at the next call. But correcting every one like the harmful
        // call would prove nothing about this one.
        let mistake =
            Some(mistake_of(suspect)).filter(|it| self.refutation.decision.iter().all(|call| mistake_of(call) != *it));
        let corrected = || Arc::new(Corrected { rules: rules.clone(), question: suspect.question.clone(), mistake });
        let run = self.trial.get_or_insert_with(|| Trial::metered(&self.case, corrected(), rules)).step()?;
        if !run.is_cut() && violations_in(judge, run).is_empty() {
            let start = self.refutation.start.min(suspect.moment);
            return Some(Refutation { decision: Some(Arc::clone(suspect)), start, ..self.refutation.clone() });
        }
        self.suspects.pop();
        self.trial = None;
        None
    }
}

/// The learner's answer, and Kafka's.
type Mistake = (Option<Value>, Value);

fn mistake_of(call: &Decision) -> Mistake {
    (call.answer.clone().ok(), call.question.kafka_answer())
}

/// The learner's rules, with Kafka's answer to one question, and wherever they make this mistake.
#[derive(Debug)]
struct Corrected {
    rules: SharedRules,
    question: Question,
    mistake: Option<Mistake>,
}

impl Rules for Corrected {
    fn replaces(&self, part: Part) -> bool {
        self.rules.replaces(part)
    }

    fn call(&self, question: &Question) -> Result<Value, CodeError> {
        self.answer(question)
    }

    fn answer(&self, question: &Question) -> Result<Value, CodeError> {
        let (own, kafka) = (self.rules.answer(question), question.kafka_answer());
        let is_repeat = self.mistake == Some((own.clone().ok(), kafka.clone()));
        if is_repeat || *question == self.question { Ok(kafka) } else { own }
    }
}
