//! Picks a few neighbours that differ from each other, and attacks them.

use std::collections::VecDeque;
use std::sync::Arc;
use std::task::Poll;

use super::{Neighbour, changes};
use crate::design::{Check, Promise};
use crate::topology::{Aspect, Attack, AttackCache, RivalSearch, System};

const NEIGHBOURS_MAX: usize = 5;
/// After this many have failed their attacks, the others are likely to fail as well.
const FAILURES_MAX: usize = 12;

/// It takes seconds, so a page leaves it to its worker.
#[derive(Debug)]
pub struct NeighbourSearch {
    system: Arc<System>,
    launched: Option<Arc<System>>,
    promises: Vec<Promise>,
    /// The most useful first.
    candidates: Vec<Neighbour>,
    /// Those that have been proposed and haven't failed.
    proposed: Vec<Neighbour>,
    unproven: VecDeque<Neighbour>,
    failures: usize,
}

#[derive(Clone, Debug)]
pub enum SearchEvent {
    /// Its figures are within the promises, and its attack is still to come.
    Proposed(Neighbour),
    /// By its name, and whether it stays: it has kept every promise, and a trade-off can be watched.
    Attacked(String, bool),
}

/// The ways in which it is better and worse. Two neighbours that agree in these offer the same choice.
fn kind(neighbour: &Neighbour) -> Vec<(Aspect, bool)> {
    let mut all =
        Vec::from_iter(neighbour.differences.iter().filter(|it| it.is_notable).map(|it| (it.aspect, it.is_gain)));
    all.dedup();
    // One design that is simply better is enough.
    if neighbour.is_trade_off() { all } else { Vec::new() }
}

fn has_gain(neighbour: &Neighbour, other: &Neighbour) -> bool {
    neighbour.standing.against(&other.standing).iter().any(|it| it.is_gain && it.is_notable)
}

/// It offers another choice than `old`, which isn't simply better.
fn adds_to(neighbour: &Neighbour, old: &Neighbour) -> bool {
    has_gain(neighbour, old) && kind(neighbour) != kind(old) && neighbour.name != old.name
}

/// It turns the same knobs as `old` by another amount, and so offers more or less of the same trade.
fn extends(neighbour: &Neighbour, old: &Neighbour) -> bool {
    neighbour.is_trade_off() && neighbour.knobs == old.knobs && has_gain(neighbour, old) && has_gain(old, neighbour)
}

/// It has a gain, and if it has a price, that shows too.
fn is_worth_showing(neighbour: &Neighbour) -> bool {
    let has = |is_gain| neighbour.differences.iter().any(|it| it.is_gain == is_gain && it.is_notable);
    has(true) && (has(false) || !neighbour.is_trade_off())
}

impl NeighbourSearch {
    /// After a launch, a neighbour must also be reachable from the `launched` design.
    #[must_use]
    pub fn new(system: Arc<System>, promises: Vec<Promise>, launched: Option<Arc<System>>) -> NeighbourSearch {
        let all = changes::all(&system);
        let singles = all.iter().map(|one| vec![one]);
        let pairs = all.iter().enumerate().flat_map(|(index, one)| {
            all[..index].iter().filter(|other| other.0 != one.0).map(move |other| vec![other, one])
        });
        let neighbour = |changes: Vec<_>| Neighbour::new(&system, Arc::new(changes::applied(&system, &changes)?));
        let mut candidates = Vec::from_iter(singles.chain(pairs).filter_map(neighbour).filter(is_worth_showing));
        // Of those that are simply better, the cheapest counts. A trade-off is easier to judge with one knob.
        candidates.sort_by_key(|it| {
            let knobs = if it.is_trade_off() { it.knobs.len() } else { 0 };
            (knobs, it.differences.len().max(2) * knobs, it.standing.cost, it.standing.latency_ms, it.knobs.len())
        });
        let (proposed, unproven, failures) = Default::default();
        NeighbourSearch { system, launched, promises, candidates, proposed, unproven, failures }
    }

    /// Proposes one neighbour, or else attacks one. `None` once the search is over.
    pub fn next_event(&mut self, cache: &mut AttackCache) -> Option<SearchEvent> {
        if let Some(neighbour) = self.next_candidate(cache) {
            self.proposed.push(neighbour.clone());
            self.unproven.push_back(neighbour.clone());
            return Some(SearchEvent::Proposed(neighbour));
        }
        let neighbour = self.unproven.pop_front()?;
        let has_passed = self.keeps(&neighbour, |_| true, cache) && self.can_be_watched(&neighbour, cache);
        if !has_passed {
            self.failures += 1;
            self.proposed.retain(|it| it.name != neighbour.name);
        }
        Some(SearchEvent::Attacked(neighbour.name, has_passed))
    }

    fn next_candidate(&mut self, cache: &mut AttackCache) -> Option<Neighbour> {
        while self.proposed.len() < NEIGHBOURS_MAX && self.failures < FAILURES_MAX {
            let index = self.first(adds_to).or_else(|| self.first(|it, old| adds_to(it, old) || extends(it, old)))?;
            let candidate = self.candidates.remove(index);
            if self.may_be_durable(&candidate) && self.keeps(&candidate, is_quick, cache) {
                return Some(candidate);
            }
        }
        None
    }

    /// The first candidate that fits beside all that are proposed. It waits while its knobs have a better position.
    fn first(&self, fits: fn(&Neighbour, &Neighbour) -> bool) -> Option<usize> {
        let is_beaten = |it: &Neighbour| {
            let mut alike = self.candidates.iter().filter(|other| other.knobs == it.knobs && kind(other) == kind(it));
            alike.any(|other| has_gain(other, it) && !has_gain(it, other))
        };
        self.candidates.iter().position(|it| self.proposed.iter().all(|old| fits(it, old)) && !is_beaten(it))
    }

    /// A trade-off needs a pair of runs that tells the two designs apart.
    fn can_be_watched(&self, neighbour: &Neighbour, cache: &mut AttackCache) -> bool {
        if !neighbour.is_trade_off() {
            return true;
        }
        let mut search = RivalSearch::against(Arc::clone(&self.system), neighbour);
        loop {
            if let Poll::Ready(rival) = search.work(cache) {
                return rival.is_some_and(|rival| rival.duels().next().is_some());
            }
        }
    }

    /// Spares most of the searches that would find a loss. The attack still judges the rest.
    fn may_be_durable(&self, Neighbour { standing, .. }: &Neighbour) -> bool {
        let is_too_few =
            |it: &Promise| matches!(it.check, Check::Durable { failures } if standing.copies <= failures.min(1));
        !self.promises.iter().any(is_too_few)
    }

    fn keeps(&self, neighbour: &Neighbour, is_checked: fn(&Check) -> bool, cache: &mut AttackCache) -> bool {
        self.promises.iter().filter(|promise| is_checked(&promise.check)).all(|promise| {
            let mut attack = Attack::new(Arc::clone(&neighbour.system), &promise.check, self.launched.clone());
            std::iter::repeat_with(|| attack.work(cache)).flatten().next().is_some_and(|it| it.verdict.is_kept())
        })
    }
}

/// These are calculated, or need one short run.
fn is_quick(check: &Check) -> bool {
    use Check::{Available, Budget, Fits, KeepsUp, Latency, Recovers};
    matches!(check, Budget { .. } | Latency { .. } | Fits | KeepsUp | Recovers { .. } | Available { .. })
}
