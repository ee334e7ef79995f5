//! Progress through the stages of a toy's goal.

use super::expression::{Comparison, Scope, Value, all_hold, fill, holds};
use super::{Stage, Toy};
use crate::narration::duration;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GoalState {
    /// How many stages are done.
    pub stage: usize,
    pub is_won: bool,
    pub text: String,
    /// Of the whole goal.
    pub percent: i64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    pub(super) stage: usize,
    /// The first, the highest and the latest value of what the stage watches.
    watched: Option<[i64; 3]>,
    before: i64,
    held_ms: i64,
}

impl Progress {
    /// Returns whether the stage has changed.
    pub(super) fn advance(&mut self, toy: &Toy, ms: i64, scope: Scope<'_>) -> bool {
        let Some(stage) = toy.stages.get(self.stage) else { return false };
        if stage.unless.iter().any(|condition| holds(condition, scope)) {
            self.restart_stage();
            self.stage = if stage.falls_back { 0 } else { self.stage };
            return stage.falls_back;
        }
        if let Some(now) = stage.watch.as_deref().and_then(scope).map(|it| it.number) {
            let [first, peak, _] = self.watched.unwrap_or([now; 3]);
            self.watched = Some([first, peak.max(now), now]);
        }
        let is_met = all_hold(&stage.until, &|name| self.read(stage, name).or_else(|| scope(name)));
        self.held_ms = if is_met { self.held_ms + ms } else { 0 };
        let is_done = is_met && self.held_ms >= stage.for_ms.into();
        if is_done {
            let before = self.watched.map_or(0, |[_, peak, _]| peak);
            *self = Progress { stage: self.stage + 1, before, ..Progress::default() };
        }
        is_done
    }

    pub(super) fn restart_stage(&mut self) {
        (self.watched, self.held_ms) = (None, 0);
    }

    pub(super) fn read(&self, stage: &Stage, name: &str) -> Option<Value> {
        let [first, peak, now] = self.watched.unwrap_or_default();
        let number = match name {
            "peak" => peak,
            "gain" => now - first,
            "before" => self.before,
            _ => return None,
        };
        let is_duration = stage.watch.as_deref().is_some_and(|it| it.ends_with("wait"));
        Some(if is_duration { Value { number, text: duration(number) } } else { number.into() })
    }

    pub(super) fn state(&self, toy: &Toy, scope: Scope<'_>) -> GoalState {
        let Some(stage) = toy.stages.get(self.stage) else {
            return GoalState { stage: self.stage, is_won: true, text: toy.won.clone(), percent: 100 };
        };
        let scope: Scope<'_> = &|name| self.read(stage, name).or_else(|| scope(name));
        let first = stage.until.first().and_then(|it| Comparison::evaluate(it, scope));
        let rising = first.filter(|it| it.sign.starts_with('>') && it.right > 1);
        // The last fifth is for the other conditions, and for keeping them up.
        let reached = rising.map_or(0, |it| 80 * it.left.clamp(0, it.right) / it.right);
        let percent = reached + (100 - reached) * self.held_ms / i64::from(stage.for_ms).max(1);
        let percent = (100 * self.stage as i64 + percent) / toy.stages.len() as i64;
        let text = stage.hints.iter().find(|hint| all_hold(&hint.when, scope)).map_or(&stage.text, |hint| &hint.text);
        GoalState { stage: self.stage, is_won: false, text: fill(text, scope), percent }
    }
}
