//! A toy in play: its clock, its controls and its goal.

use std::collections::VecDeque;
use std::sync::Arc;

use super::expression::{Comparison, Value, all_hold, fill};
use super::faults::{self, Fault, Place};
use super::goal::{GoalState, Progress};
use super::simulation::{SAMPLE_MS, Simulation};
use super::tally::remember;
use super::{Control, ControlKind, Toy};
use crate::cast::Cast;
use crate::command::Script;
use crate::frame::Term;
use crate::ids::{Endpoint, Tick};
use crate::narration::endpoint_name;

/// Orders, holds and the goal are looked at this often. It divides [`SAMPLE_MS`].
pub(super) const STEP_MS: i64 = 50;
/// A run starts over after this many orders.
const ORDERS_MAX: usize = 1_000;
/// In real time.
const HOLD_MS: i64 = 4_000;
const NOTICE_MS: i64 = 2_500;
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

#[derive(Clone, Debug)]
pub struct Game {
    pub(super) toy: Arc<Toy>,
    pub(super) cast: Cast,
    pub(super) worlds: Vec<Simulation>,
    /// For each control: a dial's position, or how often a button was pressed in this stage.
    positions: Vec<usize>,
    pub(super) progress: Progress,
    /// Simulated time since the orders began.
    pub(super) elapsed_ms: i64,
    /// Real microseconds that have passed, but are worth less than a simulated millisecond.
    pub(super) owed_us: i64,
    /// The learner's latest, oldest first.
    pub(super) moves: VecDeque<Made>,
    placed: usize,
    /// How many of the orders the customers have placed in turn, and the first one's credit towards another.
    turns: (usize, i64),
    /// The hold whose conditions were met last, and the real time that is left of it.
    hold: Option<(usize, i64)>,
    /// The next move of the way to win, and the real time since the last.
    demonstration: Option<(usize, i64)>,
    /// The real time for which the caption still tells of a redeployment.
    pub(super) redeployed_ms: i64,
}

impl Game {
    #[must_use]
    pub fn new(toy: Arc<Toy>) -> Game {
        let positions = toy.controls.iter().map(|control| control.start).collect();
        Game::deployed(toy, positions)
    }

    /// With orders already flowing.
    fn deployed(toy: Arc<Toy>, positions: Vec<usize>) -> Game {
        let mut game = Game {
            cast: Cast::new(&toy.cast).unwrap_or_default(),
            toy,
            worlds: Vec::new(),
            positions,
            progress: Progress::default(),
            elapsed_ms: 0,
            owed_us: 0,
            moves: VecDeque::new(),
            placed: 0,
            turns: (0, 0),
            hold: None,
            demonstration: None,
            redeployed_ms: 0,
        };
        game.worlds = game.scripts().iter().map(|script| Simulation::start(&game.toy, script)).collect();
        game.begin_step();
        for _ in 0..i64::from(game.toy.warm_up_ms) / STEP_MS {
            game.play(STEP_MS);
        }
        (game.progress, game.hold) = (Progress::default(), None);
        game
    }

    fn scripts(&self) -> Vec<String> {
        let own_lines = |index: usize| self.toy.worlds.get(index).map_or("", |world| &world.script);
        let script = |index| self.toy.script.replace("{world}", own_lines(index));
        (0..self.toy.worlds.len().max(1)).map(|index| fill(&script(index), &|name| self.dial(name, true))).collect()
    }

    #[must_use]
    pub fn toy(&self) -> &Arc<Toy> {
        &self.toy
    }

    pub fn start_over(&mut self) {
        *self = Game::new(Arc::clone(&self.toy));
    }

    /// Starts over, and plays a way to win until a control is touched.
    pub fn demonstrate(&mut self) {
        self.start_over();
        self.demonstration = Some((0, 0));
    }

    /// Lets real time pass. Returns whether there is news that the picture has to show at once.
    pub fn advance(&mut self, real_ms: i64) -> bool {
        self.redeployed_ms = (self.redeployed_ms - real_ms).max(0);
        let has_moved = self.play_demonstration(real_ms);
        if let Some((_, left_ms @ 1..)) = &mut self.hold {
            *left_ms = (*left_ms - real_ms).max(0);
            return has_moved;
        }
        let has_news = self.run_clock(real_ms) || self.holding().is_some();
        if self.placed >= ORDERS_MAX || self.worlds.iter().any(|world| world.cluster.is_at_limit()) {
            let won = self.goal().is_won.then(|| self.progress.clone());
            self.start_over();
            self.progress = won.unwrap_or_default();
            return true;
        }
        has_moved || has_news
    }

    /// Lets simulated time pass, up to the end of a step at most.
    pub(super) fn play(&mut self, ms: i64) {
        self.elapsed_ms += ms;
        self.worlds.iter_mut().for_each(|world| world.advance(ms));
        if self.elapsed_ms % STEP_MS == 0 {
            self.end_step();
            self.begin_step();
        }
    }

    fn begin_step(&mut self) {
        let toy = Arc::clone(&self.toy);
        let elapsed_ms = self.elapsed_ms;
        let is_due = |every_ms: u32| elapsed_ms % i64::from(every_ms).max(1) < STEP_MS;
        if is_due(toy.orders.every_ms) {
            let key = self.next_customer();
            self.place_order(&key, None);
        }
        if let Some(chore) = toy.chore.as_ref().filter(|it| is_due(it.every_ms)) {
            self.run(&chore.script, None);
        }
    }

    fn end_step(&mut self) {
        let toy = Arc::clone(&self.toy);
        self.run_agendas();
        if self.elapsed_ms % SAMPLE_MS == 0 {
            self.worlds.iter_mut().for_each(Simulation::sample);
        }
        let mut progress = self.progress.clone();
        if progress.advance(&toy, STEP_MS, &|name| self.value(name)) {
            let buttons = self.positions.iter_mut().zip(&toy.controls).filter(|(_, it)| !it.kind.is_dial());
            buttons.for_each(|(presses, _)| *presses = 0);
        }
        self.progress = progress;
        let met = toy.holds.iter().position(|hold| self.all_hold(&hold.when));
        if met != self.hold.map(|(index, _)| index) {
            self.hold = met.map(|index| (index, HOLD_MS));
        }
    }

    fn next_customer(&mut self) -> String {
        let customers = &self.toy.orders.customers;
        let number = |name| self.dial(name, true).map(|it| it.number);
        let (hot, count) = (number("hot"), number("keys").map_or(customers.len(), |it| it as usize));
        let (turn, credit) = &mut self.turns;
        *credit += hot.unwrap_or(0);
        if *credit >= 100 {
            *credit -= 100;
            return customers.first().cloned().unwrap_or_default();
        }
        *turn += 1;
        // The first customer has a share instead of a turn.
        let mut in_turn = customers.iter().take(count).skip(usize::from(hot.is_some())).cycle();
        in_turn.nth(*turn - 1).cloned().unwrap_or_default()
    }

    fn place_order(&mut self, key: &str, typed_key: Option<&str>) {
        self.placed += 1;
        let amount = 10 + 5 * (self.placed * 7 % 17);
        let line = self.toy.orders.script.replace("{key}", key).replace("{amount}", &amount.to_string());
        for world in self.worlds.iter_mut().filter(|it| it.takes_orders()) {
            world.execute(&line, typed_key);
        }
    }

    fn run(&mut self, script: &str, only: Option<usize>) {
        for (_, world) in self.worlds.iter_mut().enumerate().filter(|(index, _)| only.is_none_or(|it| it == *index)) {
            world.schedule(script);
        }
        self.run_agendas();
    }

    fn run_agendas(&mut self) {
        for index in 0..self.worlds.len() {
            while let Some(line) = self.worlds[index].take_due() {
                let line = fill(&line, &|name| self.dial(name, true).or_else(|| self.worlds[index].read(name)));
                self.worlds[index].execute(&line, None);
            }
        }
    }

    /// Whatever the learner does ends a hold and the demonstration, and is marked in the chart.
    fn take_over(&mut self, label: String, dial: Option<usize>) {
        let at = self.worlds[0].now();
        self.moves.pop_back_if(|last| dial.is_some() && last.dial == dial && at.0 - last.at.0 < DRAG_MS);
        remember(&mut self.moves, Made { at, label, dial });
        (self.demonstration, self.redeployed_ms) = (None, 0);
        self.hold.iter_mut().for_each(|(_, left_ms)| *left_ms = 0);
    }

    pub fn turn(&mut self, index: usize, to: usize) {
        let toy = Arc::clone(&self.toy);
        let Some(control) = toy.controls.get(index).filter(|it| to < it.values.len()) else { return };
        let from = self.positions[index];
        if to == from || (control.kind == ControlKind::Ratchet && to < from) {
            return;
        }
        self.take_over(format!("{} {}", control.label, control.values[to]), Some(index));
        self.positions[index] = to;
        match control.kind {
            ControlKind::Redeploy => self.redeploy(),
            ControlKind::Count => {
                let (script, numbers) = if to > from { (&control.script, from..to) } else { (&control.undo, to..from) };
                for value in &control.values[numbers.start + 1..=numbers.end] {
                    self.run(&script.replace("{n}", value), control.world);
                }
            }
            ControlKind::Restart => {
                self.worlds.iter_mut().for_each(|world| world.restarts_until = world.schedule(&control.script));
                self.run_agendas();
            }
            _ => self.run(&control.script, control.world),
        }
    }

    fn redeploy(&mut self) {
        let kept = |(control, position): (&Control, &usize)| match control.kind {
            ControlKind::Redeploy => *position,
            _ => control.start,
        };
        let positions = self.toy.controls.iter().zip(&self.positions).map(kept).collect();
        *self = Game { progress: self.progress.clone(), ..Game::deployed(Arc::clone(&self.toy), positions) };
        self.progress.restart_stage();
        self.redeployed_ms = NOTICE_MS;
    }

    pub fn press(&mut self, index: usize) {
        let toy = Arc::clone(&self.toy);
        let Some(control) = toy.controls.get(index) else { return };
        let (label, script) = match &control.otherwise {
            _ if self.all_hold(&control.when) => (&control.label, &control.script),
            Some(other) => (&other.name, &other.script),
            None => return,
        };
        self.take_over(label.clone(), None);
        self.positions[index] += 1;
        self.run(script, control.world);
    }

    /// Places an order with any text as its key.
    pub fn send(&mut self, key: &str) {
        self.take_over(key.to_owned(), None);
        self.place_order("typed", Some(key));
    }

    /// What can be done there, as the first world has it.
    #[must_use]
    pub fn faults(&self, place: Place) -> Vec<Fault> {
        let world = self.worlds[0].world();
        // A program that reads and writes is one process.
        let place = match place {
            Place::Machine(Endpoint::Producer(id)) if let Some(own) = world.handler_with(id) => {
                Place::Machine(own.into())
            }
            place => place,
        };
        faults::offered(world, &self.toy.script, place, &|id| self.name(id))
    }

    /// In every world.
    pub fn inject(&mut self, fault: &Fault) {
        self.take_over(fault.label.clone(), None);
        self.run(&fault.script, None);
    }

    /// Returns whether it has made a move.
    fn play_demonstration(&mut self, real_ms: i64) -> bool {
        let Some((next, waited_ms)) = self.demonstration.map(|(next, ms)| (next, ms + real_ms)) else { return false };
        let toy = Arc::clone(&self.toy);
        // What time holds for has to be seen first.
        let has_been_seen = self.hold.is_none_or(|(_, left_ms)| left_ms <= HOLD_MS / 2);
        let due = toy.win.get(next).filter(|it| waited_ms >= MOVE_MS && has_been_seen && self.all_hold(&it.when));
        let has_moved = due.is_some_and(|it| self.make(&it.make));
        self.demonstration = Some(if has_moved { (next + 1, 0) } else { (next, waited_ms) });
        has_moved
    }

    /// Makes a [`super::Move`]. Returns whether there is such a thing to do.
    pub fn make(&mut self, text: &str) -> bool {
        let (id, value) = text.split_once(": ").unwrap_or((text, ""));
        let Some(index) = self.toy.controls.iter().position(|control| control.id == id) else {
            let machines = faults::endpoints(self.worlds[0].world()).map(Place::Machine);
            let fault = machines.flat_map(|place| self.faults(place)).find(|fault| fault.label == text);
            return fault.map(|fault| self.inject(&fault)).is_some();
        };
        match (self.toy.controls[index].kind, self.toy.controls[index].values.iter().position(|it| it == value)) {
            (ControlKind::Button, _) => self.press(index),
            (ControlKind::Key, _) => self.send(value),
            (_, Some(to)) => self.turn(index, to),
            (_, None) => return false,
        }
        true
    }

    /// A dial's text is what a script needs, or else what is shown.
    fn dial(&self, name: &str, for_script: bool) -> Option<Value> {
        let (control, position) = self.toy.controls.iter().zip(&self.positions).find(|(it, _)| it.id == name)?;
        let Some(shown) = control.values.get(*position) else { return Some((*position as i64).into()) };
        let meant = control.means.get(*position).unwrap_or(shown);
        let number = meant.parse().unwrap_or(*position as i64);
        Some(Value { number, text: if for_script { meant } else { shown }.clone() })
    }

    /// A reading is the first world's, or the second's with `other.` before its name.
    pub(super) fn value(&self, name: &str) -> Option<Value> {
        match name.strip_prefix("other.") {
            Some(name) => self.worlds.get(1)?.read(name),
            None if name == "stage" => Some((self.progress.stage as i64).into()),
            None => self.dial(name, false).or_else(|| self.worlds[0].read(name)),
        }
    }

    /// A dial's value or a reading.
    #[must_use]
    pub fn read(&self, name: &str) -> Option<i64> {
        self.value(name).map(|it| it.number)
    }

    pub(super) fn all_hold(&self, conditions: &[String]) -> bool {
        all_hold(conditions, &|name| self.value(name))
    }

    /// The hold that the clock is standing still for.
    pub(super) fn holding(&self) -> Option<usize> {
        self.hold.filter(|(_, left_ms)| *left_ms > 0).map(|(index, _)| index)
    }

    pub(super) fn name(&self, id: Endpoint) -> String {
        self.cast.label_of(&id.to_string()).map_or_else(|| endpoint_name(id), str::to_owned)
    }

    #[must_use]
    pub fn goal(&self) -> GoalState {
        self.progress.state(&self.toy, &|name| self.value(name))
    }

    #[must_use]
    pub fn controls(&self) -> Vec<ControlState> {
        let state = |(control, position): (&Control, &usize)| {
            let is_usual = self.all_hold(&control.when);
            let label = control.otherwise.as_ref().filter(|_| !is_usual).map_or(&control.label, |it| &it.name);
            let position = if control.kind.is_dial() { *position } else { 0 };
            ControlState { label: label.clone(), position, is_enabled: is_usual || control.otherwise.is_some() }
        };
        self.toy.controls.iter().zip(&self.positions).map(state).collect()
    }

    /// What is wrong with the toy's scripts, conditions and texts.
    #[must_use]
    pub fn problems(&self) -> Vec<String> {
        let toy = &self.toy;
        let scope = |name: &str| toy.stages.first().and_then(|it| self.progress.read(it, name)).or(self.value(name));
        let scripts = self.scripts().into_iter().flat_map(|script| Script::parse(&script).problems);
        let told = || toy.captions.iter().chain(&toy.holds).chain(toy.stages.iter().flat_map(|it| &it.hints));
        let conditions = toy.stages.iter().flat_map(|it| [&it.until, &it.unless]).chain(told().map(|it| &it.when));
        let conditions = conditions.chain(toy.controls.iter().map(|it| &it.when));
        let conditions = conditions.chain(toy.win.iter().map(|it| &it.when)).flatten();
        let texts = toy.stages.iter().map(|it| &it.text).chain(told().map(|it| &it.text));
        let readings = toy.readout.figures.iter().map(|it| &it.reading);
        let readings = readings.chain(toy.stages.iter().filter_map(|it| it.watch.as_ref()));
        let unknown = conditions.filter(|it| Comparison::evaluate(it, &scope).is_none());
        let unknown = unknown.chain(texts.filter(|it| fill(it, &scope).contains('{')));
        let unknown = unknown.chain(readings.filter(|it| scope(it).is_none()));
        let terms = toy.picture.terms.iter().filter(|name| Term::ALL.iter().all(|term| term.name() != *name));
        let unknown = unknown.chain(terms);
        let cast = Cast::new(&toy.cast).err();
        scripts
            .map(|it| format!("script, {it}"))
            .chain(cast)
            .chain(unknown.map(|it| format!("can't read `{it}`")))
            .collect()
    }
}
