//! A design that keeps its promises, among other designs that do. The worker finds and attacks them.

mod layout;
#[path = "../../../../worker/src/message/neighbours.rs"]
mod message;
mod view;
#[path = "../../../../content/frontier.rs"]
mod words;

pub(crate) use view::{Neighbourhood, plot};

use std::sync::Arc;

use kafka_lab_design::topology::{Neighbour, System, Topology};
use leptos::prelude::*;
use wasm_bindgen::JsValue;

use self::message::{NeighbourReply, NeighbourRequest};
use super::attacking::Target;
use super::board::Board;
use web_platform::worker::{LazyWorker, Trade};

/// An attack counts as long once one of its searches has seen this many.
const LONG_ATTACK_STATES: usize = 5_000;

#[derive(Clone, PartialEq)]
struct Point {
    neighbour: Neighbour,
    has_passed: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Status {
    #[default]
    Searching,
    Done,
    Failed,
}

#[derive(Clone, Default)]
struct Search {
    target: Option<Target>,
    points: Vec<Point>,
    status: Status,
}

/// A handle that is copied freely.
#[derive(Clone, Copy, Default)]
pub(super) struct Frontier(RwSignal<Search>);

impl Board {
    /// A pasted cluster's verdicts depend on its ISRs, which another design wouldn't have.
    fn solved_target(self) -> Option<Target> {
        self.score().filter(|score| score.is_clear && !self.is_pasted())?;
        self.attacking.target.get()
    }

    /// The solved design, or one that has withstood a long attack so far. The worker then starts while that goes on.
    fn promising_target(self) -> Option<Target> {
        let attacking = self.attacking;
        let is_long = attacking.is_running.get() && attacking.states.get() >= LONG_ATTACK_STATES;
        // On two cores, the search would only delay the verdicts.
        let has_spare_core = || window().navigator().hardware_concurrency() > 2.0;
        if is_long && !self.has_broken_promise() && !self.is_pasted() && has_spare_core() {
            return attacking.target.get();
        }
        self.solved_target()
    }

    /// `None` unless the design as it is now keeps every promise.
    fn search(self) -> Option<Search> {
        let (target, search) = (self.solved_target()?, self.frontier.0.get());
        Some(if search.target == Some(target) { search } else { Search::default() })
    }

    fn has_broken_promise(self) -> bool {
        self.attacking.findings.read().iter().any(|(_, finding)| !finding.verdict.is_kept())
    }

    pub(super) fn is_seeking_neighbours(self) -> bool {
        self.search().is_some_and(|search| search.status == Status::Searching)
    }

    /// Those that have passed their attacks.
    pub(super) fn neighbours(self) -> Vec<Neighbour> {
        let points = self.search().into_iter().flat_map(|search| search.points);
        points.filter(|point| point.has_passed).map(|point| point.neighbour).collect()
    }
}

/// Searches again whenever another design may keep every promise.
fn use_search(board: Board) {
    let (worker, Frontier(search)) = (LazyWorker::default(), board.frontier);
    let promising = Memo::new(move |_| board.promising_target());
    Effect::new(move |_| {
        let Some(target) = promising.get() else {
            if board.has_broken_promise() && search.read_untracked().status == Status::Searching {
                worker.stop();
                search.set(Search::default());
            }
            return;
        };
        if search.read_untracked().target.as_ref() == Some(&target) {
            return;
        }
        let request = NeighbourRequest {
            brief: board.opened.read_value().source.clone(),
            design: target.system.topology.to_string(),
            launched: target.launched.as_ref().map(|it| it.topology.to_string()),
        };
        let own = Arc::clone(&target.system);
        search.set(Search { target: Some(target), ..Search::default() });
        worker.stop();
        worker.ask(Trade::Neighbours, &request, &JsValue::UNDEFINED, move |reply| {
            search.update(|search| search.take(&own, reply));
        });
    });
    // The worker's memory is given back, but not from inside its own listener.
    Effect::new(move |_| (search.read().status == Status::Done).then(|| worker.stop()));
}

impl Search {
    fn take(&mut self, own: &System, reply: Result<NeighbourReply, String>) {
        match reply {
            Ok(NeighbourReply::Proposed { design, facts, own: own_facts }) => {
                let system = Topology::parse(&design, &own.context).ok().map(|it| Arc::new(own.with_topology(it)));
                let neighbour = system.and_then(|system| Neighbour::new((own, own_facts), (system, facts)));
                self.points.extend(neighbour.map(|neighbour| Point { neighbour, has_passed: false }));
            }
            Ok(NeighbourReply::Passed(name, bargains)) => {
                if let Some(point) = self.points.iter_mut().find(|point| point.neighbour.name == name) {
                    (point.has_passed, point.neighbour.bargains) = (true, bargains);
                }
            }
            Ok(NeighbourReply::Failed(name)) => self.points.retain(|point| point.neighbour.name != name),
            Ok(NeighbourReply::Done) => self.status = Status::Done,
            Err(_) => self.status = Status::Failed,
        }
    }
}
