//! The pipelines that are attacked, and what is known of each.

use kafka_lab_model::ids::MessageKind;
use kafka_lab_model::rules::fences::Fences;
use kafka_lab_sim::command::TransactionVersion;
use kafka_lab_sim::pipeline::{Action, Found, Pipeline, PipelineSearch, PipelineState, Promise};

use super::words;

/// Kafka as it is, and what is left when one thing is taken away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Attack {
    Kafka,
    NoSequence,
    NoEpoch,
    NoGeneration,
    Version1,
}

impl Attack {
    pub(super) const ALL: [Attack; 5] =
        [Attack::Kafka, Attack::NoSequence, Attack::NoEpoch, Attack::NoGeneration, Attack::Version1];

    pub(super) fn name(self) -> &'static str {
        match self {
            Attack::Kafka => words::KAFKA,
            Attack::NoSequence => words::NO_SEQUENCE,
            Attack::NoEpoch => words::NO_EPOCH,
            Attack::NoGeneration => words::NO_GENERATION,
            Attack::Version1 => words::VERSION_1,
        }
    }

    pub(super) fn search(self, faults: u8) -> PipelineSearch {
        PipelineSearch::new(self.pipeline(), faults)
    }

    fn pipeline(self) -> Pipeline {
        let fences = Fences {
            sequence: self != Attack::NoSequence,
            producer_epoch: self != Attack::NoEpoch,
            generation: self != Attack::NoGeneration,
        };
        let version = if self == Attack::Version1 { TransactionVersion::V1 } else { TransactionVersion::V2 };
        Pipeline { fences, version }
    }
}

pub(super) fn name_of(promise: Promise) -> &'static str {
    match promise {
        Promise::NoDuplicate => words::DUPLICATE,
        Promise::NoLoss => words::LOSS,
        Promise::NoTornTransaction => words::TORN,
        Promise::NoDirtyRead => words::DIRTY,
    }
}

/// What has happened where it was broken.
pub(super) fn broken(promise: Promise) -> &'static str {
    match promise {
        Promise::NoDuplicate => words::HAS_DUPLICATE,
        Promise::NoLoss => words::HAS_LOSS,
        Promise::NoTornTransaction => words::IS_TORN,
        Promise::NoDirtyRead => words::IS_DIRTY,
    }
}

/// The failures in a run, a sentence for each.
pub(super) fn causes(attack: Attack, found: &Found) -> String {
    let (mut state, mut causes) = (PipelineState::begin(attack.pipeline()), Vec::new());
    for (at, action) in found.actions.iter().enumerate() {
        causes.extend(match action {
            Action::Fails(_) => Some(words::FAILS),
            Action::Disconnects(_) => Some(sent_again(&state, &found.actions[at..])),
            Action::IsReplaced { restarted: true } => Some(words::RESTARTED),
            Action::IsReplaced { restarted: false } | Action::GetsStuck => Some(words::REASSIGNED),
            Action::Deliver(_) | Action::Works(_) => None,
        });
        state = state.after(*action).0;
    }
    causes.join(" ")
}

/// Of the requests on a connection that breaks, names the last one that still arrives.
fn sent_again(state: &PipelineState, later: &[Action]) -> &'static str {
    let possible = state.enabled();
    let kind = |action: &Action| if let Action::Deliver(request) = action { Some(request.kind) } else { None };
    match later.iter().rev().filter(|action| possible.contains(action)).find_map(kind) {
        Some(MessageKind::EndTxn) => words::END_TWICE,
        Some(MessageKind::TxnOffsetCommit) => words::OFFSET_TWICE,
        Some(MessageKind::Produce) => words::BATCH_TWICE,
        _ => words::DISCONNECTS,
    }
}

/// What is known of a pipeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Answer {
    pub attack: Attack,
    pub states: usize,
    pub broken: Vec<Found>,
    /// There is no state left to look at.
    pub is_complete: bool,
}

impl Answer {
    pub(super) fn to(attack: Attack) -> Answer {
        Answer { attack, states: 0, broken: Vec::new(), is_complete: false }
    }

    pub(super) fn learn(&mut self, search: &PipelineSearch, is_complete: bool) {
        self.states = search.states();
        self.is_complete = is_complete;
        let new = search.found().iter().skip(self.broken.len());
        self.broken.extend(new.cloned());
    }
}
