//! When a toy's tasks, texts and moves apply. What they ask of the run is a lesson's [`Goal`].

use std::cell::OnceCell;
use std::collections::BTreeMap;

use super::game::Game;
use super::{Conditional, Toy};
use crate::goal::{Goal, Sight};
use crate::ids::Names;

/// All of it has to hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct When {
    /// A goal's conditions, for the first world. `at-start` is the value just before the last move.
    pub run: Vec<String>,
    /// The same for the second world.
    pub other: Vec<String>,
    /// Each of these dials is at one of its values here.
    pub dials: BTreeMap<String, Vec<String>>,
    /// Tasks that are ticked, by id.
    pub done: Vec<String>,
    /// Tasks that aren't.
    pub open: Vec<String>,
    /// The last move is one of these: a control's id, or a fault's label.
    pub after: Vec<String>,
    /// At least so much simulated time has passed since the last move.
    pub after_ms: u32,
    /// At most so much.
    pub within_ms: Option<u32>,
}

/// A toy's conditions by their text, so that each is only parsed once. It lacks those that can't be.
pub(super) type Goals = BTreeMap<String, Goal>;

pub(super) fn parse_goals(toy: &Toy, names: &Names) -> Goals {
    let lines = toy.whens().flat_map(|when| when.run.iter().chain(&when.other));
    let parse = |line: &String| Some((line.clone(), Goal::parse_with_names(std::slice::from_ref(line), names).ok()?));
    lines.filter_map(parse).collect()
}

/// A game at one instant. It only looks at a world once a condition asks about it.
pub(super) struct Judge<'a> {
    game: &'a Game,
    sights: [OnceCell<Sight>; 2],
}

impl Game {
    pub(super) fn judge(&self) -> Judge<'_> {
        Judge { game: self, sights: Default::default() }
    }
}

impl Judge<'_> {
    pub(super) fn holds(&self, when: &When) -> bool {
        let game = self.game;
        let is_at = |(id, values): (&String, &Vec<String>)| game.dial_value(id).is_some_and(|it| values.contains(it));
        when.done.iter().all(|id| game.is_done(id))
            && !when.open.iter().any(|id| game.is_done(id))
            && when.dials.iter().all(is_at)
            && self.follows_its_move(when)
            && self.is_reached(0, &when.run)
            && self.is_reached(1, &when.other)
    }

    /// A written text only applies while it accounts for every fault that is at work.
    pub(super) fn applies(&self, text: &Conditional) -> bool {
        self.game.has_only_faults(&text.faults) && self.holds(&text.when)
    }

    fn follows_its_move(&self, when: &When) -> bool {
        let Some((name, at)) = &self.game.last_move else { return when.after.is_empty() && when.within_ms.is_none() };
        let age_ms = self.game.worlds[0].now().0 - at.0;
        (when.after.is_empty() || when.after.contains(name))
            && age_ms >= when.after_ms.into()
            && when.within_ms.is_none_or(|most_ms| age_ms <= most_ms.into())
    }

    fn is_reached(&self, index: usize, conditions: &[String]) -> bool {
        conditions.iter().all(|line| {
            let (Some(goal), Some(world)) = (self.game.goals.get(line), self.game.worlds.get(index)) else {
                return false;
            };
            goal.is_reached(&world.before_move, self.sights[index].get_or_init(|| world.sight()))
        })
    }
}
