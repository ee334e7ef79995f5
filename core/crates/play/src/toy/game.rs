//! A toy in play: its worlds, their orders, and the steps in which its goal is judged.

use std::collections::VecDeque;
use std::sync::{Arc, OnceLock};

use super::goal::Progress;
use super::moves::Made;
use super::simulation::{SAMPLE_MS, Simulation};
use super::template::fill;
use super::when::{Goals, parse_goals};
use super::{Control, ControlKind, Toy};
use crate::cast::Cast;
use crate::ids::Tick;

/// Orders, holds and the goal are looked at this often. It divides [`SAMPLE_MS`].
pub(super) const STEP_MS: i64 = 50;
/// A run starts over after this many orders.
const ORDERS_MAX: usize = 1_000;
/// In real time.
pub(super) const HOLD_MS: i64 = 4_000;
const NOTICE_MS: i64 = 2_500;
/// The experiments' caption is costly, so it stands for this much real time.
const OUTCOME_MS: i64 = 500;

#[derive(Clone, Debug)]
pub struct Game {
    pub(super) toy: Arc<Toy>,
    pub(super) goals: Arc<Goals>,
    pub(super) cast: Cast,
    pub(super) worlds: Vec<Simulation>,
    /// For each control: a dial's position, or 0.
    pub(super) positions: Vec<usize>,
    pub(super) progress: Progress,
    /// Simulated time since the orders began.
    pub(super) elapsed_ms: i64,
    /// Real microseconds that have passed, but are worth less than a simulated millisecond.
    pub(super) owed_us: i64,
    /// The learner's latest, oldest first.
    pub(super) moves: VecDeque<Made>,
    /// Its control's id or its fault's label, and its time.
    pub(super) last_move: Option<(String, Tick)>,
    pub(super) typed_key: Option<String>,
    placed: usize,
    /// How many of the orders the customers have placed in turn, and the first one's credit towards another.
    turns: (usize, i64),
    /// The hold whose conditions were met last, and the real time that is left of it.
    pub(super) hold: Option<(usize, i64)>,
    /// While the way to win is played: the real time since its last move.
    pub(super) demonstration_ms: Option<i64>,
    /// The real time for which the caption still tells of a redeployment.
    pub(super) redeployed_ms: i64,
    pub(super) outcome_caption: OnceLock<String>,
    outcome_age_ms: i64,
}

impl Game {
    #[must_use]
    pub fn new(toy: Arc<Toy>) -> Game {
        let (positions, progress) = (toy.controls.iter().map(|control| control.start).collect(), Progress::new(&toy));
        Game { progress, ..Game::deployed(toy, positions) }
    }

    /// With orders already flowing, and no progress to judge yet.
    fn deployed(toy: Arc<Toy>, positions: Vec<usize>) -> Game {
        let worlds: Vec<_> = toy.scripts(&positions).iter().map(|script| Simulation::start(&toy, script)).collect();
        let mut game = Game {
            cast: Cast::new(&toy.cast).unwrap_or_default().with_programs(worlds[0].world()),
            goals: Arc::new(parse_goals(&toy, worlds[0].world().names())),
            toy,
            worlds,
            positions,
            progress: Progress::default(),
            elapsed_ms: 0,
            owed_us: 0,
            moves: VecDeque::new(),
            last_move: None,
            typed_key: None,
            placed: 0,
            turns: (0, 0),
            hold: None,
            demonstration_ms: None,
            redeployed_ms: 0,
            outcome_caption: OnceLock::new(),
            outcome_age_ms: 0,
        };
        game.begin_step();
        for _ in 0..i64::from(game.toy.warm_up_ms) / STEP_MS {
            game.play(STEP_MS);
        }
        game.worlds.iter_mut().for_each(Simulation::begin_move);
        game.hold = None;
        game
    }

    #[must_use]
    pub fn toy(&self) -> &Arc<Toy> {
        &self.toy
    }

    #[must_use]
    pub fn uses_features(&self) -> bool {
        self.worlds.iter().any(|world| world.world().features().is_some())
    }

    pub fn start_over(&mut self) {
        *self = Game::new(Arc::clone(&self.toy));
    }

    /// Sets every world up again, because this dial was turned.
    pub(super) fn redeploy(&mut self, dial: &str) {
        let kept = |(control, position): (&Control, &usize)| match control.kind {
            ControlKind::Redeploy => *position,
            _ => control.start,
        };
        let positions = self.toy.controls.iter().zip(&self.positions).map(kept).collect();
        *self = Game { progress: self.progress.clone(), ..Game::deployed(Arc::clone(&self.toy), positions) };
        self.last_move = Some((dial.to_owned(), self.worlds[0].now()));
        self.redeployed_ms = NOTICE_MS;
    }

    /// Lets real time pass. Returns whether there is news that the picture has to show at once.
    pub fn advance(&mut self, real_ms: i64) -> bool {
        self.redeployed_ms = (self.redeployed_ms - real_ms).max(0);
        self.outcome_age_ms += real_ms;
        if self.outcome_age_ms >= OUTCOME_MS {
            (self.outcome_caption, self.outcome_age_ms) = (OnceLock::new(), 0);
        }
        let has_moved = self.play_demonstration(real_ms);
        if let Some((_, left_ms @ 1..)) = &mut self.hold {
            *left_ms = (*left_ms - real_ms).max(0);
            return has_moved;
        }
        let has_news = self.run_clock(real_ms) || self.holding().is_some();
        if self.placed >= ORDERS_MAX || self.worlds.iter().any(|world| world.cluster.is_at_limit()) {
            *self = Game { progress: self.progress.clone(), ..Game::new(Arc::clone(&self.toy)) };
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
        self.worlds.iter_mut().for_each(Simulation::run_agenda);
        if self.elapsed_ms % SAMPLE_MS == 0 {
            self.worlds.iter_mut().for_each(Simulation::retry_dials);
            self.worlds.iter_mut().for_each(Simulation::sample);
        }
        self.progress = self.progress_after(STEP_MS);
        let judge = self.judge();
        let met = self.toy.holds.iter().position(|hold| judge.applies(hold));
        if met != self.hold.map(|(index, _)| index) {
            self.hold = met.map(|index| (index, HOLD_MS));
        }
    }

    fn next_customer(&mut self) -> String {
        let customers = &self.toy.orders.customers;
        let number = |id| self.toy.dial_meaning(id, &self.positions)?.parse::<i64>().ok();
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

    pub(super) fn place_order(&mut self, key: &str, typed_key: Option<&str>) {
        self.placed += 1;
        let amount = 10 + 5 * (self.placed * 7 % 17);
        let line = self.toy.orders.script.replace("{key}", key).replace("{amount}", &amount.to_string());
        for world in self.worlds.iter_mut().filter(|it| it.takes_orders()) {
            world.execute(&line, typed_key);
        }
    }

    /// Its quantities are each world's own, as they are before its first line.
    pub(super) fn run(&mut self, script: &str, only: Option<usize>) {
        let script = self.toy.fill_dials(script, &self.positions);
        for (_, world) in self.worlds.iter_mut().enumerate().filter(|(index, _)| only.is_none_or(|it| it == *index)) {
            let script = fill(&script, &|name| Some(world.read(name)?.to_string()));
            world.run(&script);
        }
    }

    /// What a dial shows.
    pub(super) fn dial_value(&self, id: &str) -> Option<&String> {
        let (control, position) = self.toy.controls.iter().zip(&self.positions).find(|(it, _)| it.id == id)?;
        control.values.get(*position)
    }

    pub(super) fn fill_text(&self, text: &str) -> String {
        fill(text, &|name| self.dial_value(name).cloned().or_else(|| Some(self.read(name)?.to_string())))
    }

    pub(super) fn world_name(&self, index: usize) -> String {
        self.toy.worlds.get(index).map(|world| self.fill_text(&world.name)).unwrap_or_default()
    }

    /// A quantity of the first world.
    #[must_use]
    pub fn read(&self, quantity: &str) -> Option<i64> {
        self.read_in(0, quantity)
    }

    #[must_use]
    pub fn read_in(&self, world: usize, quantity: &str) -> Option<i64> {
        self.worlds.get(world)?.read(quantity)
    }

    /// The hold that the clock is standing still for.
    pub(super) fn holding(&self) -> Option<usize> {
        self.hold.filter(|(_, left_ms)| *left_ms > 0).map(|(index, _)| index)
    }
}
