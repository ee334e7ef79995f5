//! What the learner does to a toy, and the way to win that does it for them.

use std::sync::Arc;

use super::faults::{Change, Fault, Place};
use super::game::{Game, HOLD_MS};
use super::simulation::{Simulation, remember};
use super::{Control, ControlKind};
use crate::ids::Tick;

/// The real time between two moves of the way to win.
const MOVE_MS: i64 = 1_000;
/// Turns of one dial that are this close in simulated time are one move.
const DRAG_MS: i64 = 2_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControlState {
    pub label: String,
    /// A dial's position.
    pub position: usize,
    pub is_enabled: bool,
}

/// A move that has been made.
#[derive(Clone, Debug)]
pub(super) struct Made {
    pub(super) at: Tick,
    pub(super) label: String,
    /// The dial that was turned.
    dial: Option<usize>,
}

pub(super) enum Action {
    Turn { control: usize, to: usize },
    Press { control: usize },
    Send { control: usize, key: String },
    Inject(Fault),
}

impl Game {
    /// Whatever the learner does ends a hold and the demonstration, and is marked in the chart. `name` is what a
    /// [`super::When`] calls it.
    fn take_over(&mut self, name: &str, label: String, dial: Option<usize>) {
        let at = self.worlds[0].now();
        self.moves.pop_back_if(|last| dial.is_some() && last.dial == dial && at.0 - last.at.0 < DRAG_MS);
        remember(&mut self.moves, Made { at, label, dial });
        self.last_move = Some((name.to_owned(), at));
        (self.demonstration_ms, self.redeployed_ms, self.progress.just_done) = (None, 0, None);
        self.hold.iter_mut().for_each(|(_, left_ms)| *left_ms = 0);
        self.worlds.iter_mut().for_each(Simulation::begin_move);
        self.outcome_caption.take();
    }

    fn can_turn(&self, index: usize, to: usize) -> bool {
        let Some(control) = self.toy.controls.get(index).filter(|control| to < control.values.len()) else {
            return false;
        };
        to > self.positions[index] || to < self.positions[index] && control.kind != ControlKind::Ratchet
    }

    pub fn turn(&mut self, index: usize, to: usize) {
        if !self.can_turn(index, to) {
            return;
        }
        let toy = Arc::clone(&self.toy);
        let (control, from) = (&toy.controls[index], self.positions[index]);
        self.take_over(&control.id, format!("{} {}", control.label, control.values[to]), Some(index));
        self.positions[index] = to;
        match control.kind {
            ControlKind::Redeploy => self.redeploy(&control.id),
            ControlKind::Count => {
                let (script, numbers) = if to > from { (&control.script, from..to) } else { (&control.undo, to..from) };
                for value in &control.values[numbers.start + 1..=numbers.end] {
                    self.run(&script.replace("{n}", value), control.world);
                }
            }
            ControlKind::Restart => {
                let script = toy.fill_dials(&control.script, &self.positions);
                self.worlds.iter_mut().for_each(|world| world.restart_writer(&script));
            }
            _ => {
                let script = toy.fill_dials(&control.script, &self.positions);
                for (number, world) in self.worlds.iter_mut().enumerate() {
                    if control.world.is_none_or(|only| only == number) {
                        world.apply_dial(index, &script);
                    }
                }
            }
        }
    }

    pub fn press(&mut self, index: usize) {
        let toy = Arc::clone(&self.toy);
        let Some(control) = toy.controls.get(index) else { return };
        let (label, script) = match &control.otherwise {
            _ if self.judge().holds(&control.when) => (&control.label, &control.script),
            Some(other) => (&other.name, &other.script),
            None => return,
        };
        self.take_over(&control.id, label.clone(), None);
        self.run(script, control.world);
    }

    /// Places an order with any text as its key.
    pub fn send(&mut self, key: &str) {
        self.take_over("", key.to_owned(), None);
        self.typed_key = Some(key.to_owned());
        self.place_order("typed", Some(key));
    }

    /// In every world.
    pub fn inject(&mut self, fault: &Fault) {
        self.take_over(&fault.label, fault.label.clone(), None);
        match fault.change {
            Change::Script(ref script) => self.run(script, None),
            Change::CutOff(id) => self.worlds.iter_mut().for_each(|world| world.cut_off(id)),
            Change::Reconnect(id) => self.worlds.iter_mut().for_each(|world| world.reconnect(id)),
        }
    }

    /// Makes a [`super::Move`]. Returns whether there is such a thing to do.
    pub fn make(&mut self, text: &str) -> bool {
        match self.action(text) {
            Some(Action::Turn { control, to }) => self.turn(control, to),
            Some(Action::Press { control }) => self.press(control),
            Some(Action::Send { key, .. }) => self.send(&key),
            Some(Action::Inject(fault)) => self.inject(&fault),
            None => return false,
        }
        true
    }

    /// Whether the learner could make this move now, and would change something by it.
    #[must_use]
    pub fn offers(&self, text: &str) -> bool {
        match self.action(text) {
            Some(Action::Turn { control, to }) => self.progress.shown[control] && self.can_turn(control, to),
            Some(Action::Press { control } | Action::Send { control, .. }) => {
                self.progress.shown[control] && self.controls()[control].is_enabled
            }
            Some(Action::Inject(_)) => true,
            None => false,
        }
    }

    pub(super) fn action(&self, text: &str) -> Option<Action> {
        let (id, value) = text.split_once(": ").unwrap_or((text, ""));
        let Some(control) = self.toy.controls.iter().position(|control| control.id == id) else {
            let mut faults = self.machines().into_iter().flat_map(|id| self.faults(Place::Machine(id)));
            return faults.find(|fault| fault.label == text).map(Action::Inject);
        };
        let Control { kind, values, .. } = &self.toy.controls[control];
        Some(match kind {
            ControlKind::Button => Action::Press { control },
            ControlKind::Key => Action::Send { control, key: value.to_owned() },
            _ => Action::Turn { control, to: values.iter().position(|it| it == value)? },
        })
    }

    #[must_use]
    pub fn controls(&self) -> Vec<ControlState> {
        let judge = self.judge();
        let state = |(index, control): (usize, &Control)| {
            let is_usual = judge.holds(&control.when);
            let label = control.otherwise.as_ref().filter(|_| !is_usual).map_or(&control.label, |other| &other.name);
            ControlState {
                label: label.clone(),
                position: self.positions[index],
                is_enabled: is_usual || control.otherwise.is_some(),
            }
        };
        self.toy.controls.iter().enumerate().map(state).collect()
    }

    /// Those that haven't appeared yet, by their indexes.
    #[must_use]
    pub fn hidden_controls(&self) -> Vec<usize> {
        (0..self.toy.controls.len()).filter(|index| !self.progress.shown[*index]).collect()
    }

    /// Starts over, and plays the way to win until a control is touched.
    pub fn demonstrate(&mut self) {
        self.start_over();
        self.demonstrate_from_here();
    }

    pub fn demonstrate_from_here(&mut self) {
        self.demonstration_ms = Some(0);
    }

    /// Returns whether it has made a move.
    pub(super) fn play_demonstration(&mut self, real_ms: i64) -> bool {
        let Some(waited_ms) = self.demonstration_ms.map(|ms| ms + real_ms) else { return false };
        // What time holds for has to be seen first.
        let has_been_seen = self.hold.is_none_or(|(_, left_ms)| left_ms <= HOLD_MS / 2);
        let is_due = waited_ms >= MOVE_MS && has_been_seen && !self.progress.is_won();
        let next = if is_due { self.winning_move() } else { None };
        let has_moved = next.is_some_and(|text| self.make(&text));
        self.demonstration_ms = Some(if has_moved { 0 } else { waited_ms });
        has_moved
    }

    #[must_use]
    pub fn winning_move(&self) -> Option<String> {
        let judge = self.judge();
        let apt = self.toy.win.iter().filter(|it| judge.holds(&it.when));
        apt.map(|it| self.fill_text(&it.make)).find(|text| self.offers(text))
    }
}
