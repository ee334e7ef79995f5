//! Every schedule, fewest faults first, then fewest steps.

use super::state::{Action, PipelineState};
use super::{Pipeline, Promise};
use crate::command::{Command, Script};
use std::collections::BTreeMap;

/// What it takes to get somewhere: faults, then steps, faults among them.
pub type Cost = (u8, u8);

/// The shortest run that breaks a promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    pub promise: Promise,
    pub cost: Cost,
    pub actions: Vec<Action>,
    /// The same as a script that plays.
    pub script: Script,
}

/// What is kept of a state that was found.
#[derive(Clone, Copy, Debug)]
struct Seen {
    parent: u32,
    action: Option<Action>,
    cost: Cost,
}

/// A search under way, in pieces.
#[derive(Debug)]
pub struct PipelineSearch {
    pipeline: Pipeline,
    most_faults: u8,
    /// By what of a state matters.
    numbers: BTreeMap<u64, u32>,
    seen: Vec<Seen>,
    /// Found, and not looked at, by what it takes to get there.
    frontier: BTreeMap<Cost, Vec<(u32, PipelineState)>>,
    found: Vec<Found>,
}

impl PipelineSearch {
    /// Looks for runs with at most so many faults that break a promise.
    #[must_use]
    pub fn new(pipeline: Pipeline, most_faults: u8) -> PipelineSearch {
        let begin = PipelineState::begin(pipeline);
        let numbers = BTreeMap::from([(begin.fingerprint(), 0)]);
        let seen = vec![Seen { parent: 0, action: None, cost: (0, 0) }];
        let frontier = BTreeMap::from([((0, 0), vec![(0, begin)])]);
        PipelineSearch { pipeline, most_faults, numbers, seen, frontier, found: Vec::new() }
    }

    #[must_use]
    pub fn most_faults(&self) -> u8 {
        self.most_faults
    }

    /// How many distinct states have been found.
    #[must_use]
    pub fn states(&self) -> usize {
        self.seen.len()
    }

    /// The shortest run that breaks each promise, as far as one was found.
    #[must_use]
    pub fn found(&self) -> &[Found] {
        &self.found
    }

    /// Looks at so many more states. Says whether there is more to do.
    pub fn work(&mut self, states: usize) -> bool {
        for _ in 0..states {
            let Some(mut cheapest) = self.frontier.first_entry() else { return false };
            let cost = *cheapest.key();
            let Some((number, state)) = cheapest.get_mut().pop() else {
                cheapest.remove();
                continue;
            };
            // One that a cheaper way was found to has been looked at already.
            if self.seen(number).is_some_and(|seen| seen.cost == cost) {
                self.look_at(number, cost, &state);
            }
        }
        true
    }

    fn seen(&self, number: u32) -> Option<&Seen> {
        self.seen.get(usize::try_from(number).ok()?)
    }

    fn look_at(&mut self, number: u32, cost: Cost, state: &PipelineState) {
        for promise in state.broken() {
            if !self.found.iter().any(|found| found.promise == promise) {
                let actions = self.way_to(number);
                let script = self.script_of(&actions);
                self.found.push(Found { promise, cost, actions, script });
            }
        }
        for action in state.enabled() {
            let next_cost = (cost.0 + u8::from(action.is_fault()), cost.1.saturating_add(1));
            if next_cost.0 > self.most_faults {
                continue;
            }
            let (next, _) = state.after(action);
            let seen = Seen { parent: number, action: Some(action), cost: next_cost };
            let new = u32::try_from(self.seen.len()).unwrap_or(u32::MAX);
            let known = *self.numbers.entry(next.fingerprint()).or_insert(new);
            match self.seen.get_mut(usize::try_from(known).unwrap_or(usize::MAX)) {
                None => self.seen.push(seen),
                Some(before) if next_cost < before.cost => *before = seen,
                Some(_) => continue,
            }
            self.frontier.entry(next_cost).or_default().push((known, next));
        }
    }

    fn way_to(&self, mut number: u32) -> Vec<Action> {
        let mut actions = Vec::new();
        while let Some(Seen { parent, action: Some(action), .. }) = self.seen(number) {
            actions.push(*action);
            number = *parent;
        }
        actions.reverse();
        actions
    }

    fn script_of(&self, actions: &[Action]) -> Script {
        let mut script = self.pipeline.set_up();
        let mut state = PipelineState::begin(self.pipeline);
        for action in actions {
            let (next, commands) = state.after(*action);
            commands.into_iter().for_each(|command: Command| script.push(command));
            state = next;
        }
        script
    }
}
