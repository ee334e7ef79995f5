//! "Break my pipeline", counted by another checker, which has a search and a table of states of its own.

use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};
use std::sync::Mutex;

use kafka_lab::command::TransactionVersion;
use kafka_lab::rules::fences::Fences;
use kafka_lab_sim::pipeline::{Action, Pipeline, PipelineSearch, PipelineState};

use stateright::Checker as _;

/// As in the scene.
const MOST_FAULTS: u8 = 1;

/// A moment, and how many faults it took to get there.
#[derive(Clone, Debug)]
struct Reached {
    state: PipelineState,
    faults: u8,
}

impl PartialEq for Reached {
    fn eq(&self, other: &Self) -> bool {
        (self.state.fingerprint(), self.faults) == (other.state.fingerprint(), other.faults)
    }
}

impl Hash for Reached {
    fn hash<H: Hasher>(&self, into: &mut H) {
        (self.state.fingerprint(), self.faults).hash(into);
    }
}

struct Other {
    pipeline: Pipeline,
    /// However many faults it took: a search counts a state once.
    seen: Mutex<BTreeSet<u64>>,
}

impl stateright::Model for Other {
    type State = Reached;
    type Action = Action;

    fn init_states(&self) -> Vec<Reached> {
        vec![Reached { state: PipelineState::begin(self.pipeline), faults: 0 }]
    }

    fn actions(&self, reached: &Reached, actions: &mut Vec<Action>) {
        self.seen.lock().expect("one thread").insert(reached.state.fingerprint());
        actions.extend(reached.state.enabled());
    }

    fn next_state(&self, reached: &Reached, action: Action) -> Option<Reached> {
        let faults = reached.faults + u8::from(action.is_fault());
        (faults <= MOST_FAULTS).then(|| Reached { state: reached.state.after(action).0, faults })
    }

    /// It stops as soon as nothing is left to be found out, so it is asked for what there is not.
    fn properties(&self) -> Vec<stateright::Property<Self>> {
        vec![stateright::Property::sometimes("what never is", |_: &Self, _| false)]
    }
}

#[test]
fn another_checker_counts_what_can_happen_to_a_pipeline() {
    for (fences, version) in [
        (Fences::default(), TransactionVersion::V2),
        (Fences { producer_epoch: false, ..Fences::default() }, TransactionVersion::V1),
    ] {
        let pipeline = Pipeline { fences, version };
        let mut search = PipelineSearch::new(pipeline, MOST_FAULTS);
        while search.work(100) {}
        let other = Other { pipeline, seen: Mutex::default() };
        let other = stateright::Model::checker(other).spawn_bfs().join();
        let seen = other.model().seen.lock().expect("one thread").len();
        assert_eq!(search.states(), seen, "{pipeline:?}");
        assert!(seen > 400, "{seen}");
    }
}
