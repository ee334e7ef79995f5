//! A toy can be won after any moves, or says why it can't. `./lab soak --toys` also prints everything that it said.
//! `TOY=04` plays only that one.

use std::collections::BTreeMap;
use std::fs;
use std::mem::discriminant;
use std::sync::Arc;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_play::toy::{ControlKind, Game, Place};

const FRAME_MS: i64 = 100;
const TRIPLES: u64 = 500;
/// In real time.
const WAITS_MS: [i64; 2] = [500, 7_000];
const RECOVER_AND_WIN_MS: i64 = 90_000;
/// CI plays one of so many cases.
const SAMPLE: usize = 2_003;

/// Moves, each with the real time that passes after it.
type Case = Vec<(String, i64)>;

/// Each with its scene's name.
fn games() -> Vec<(String, Game)> {
    let mut games = Vec::new();
    for folder in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../content")).expect("the folder").flatten() {
        let Ok(text) = fs::read_to_string(folder.path().join("toy.toml")) else { continue };
        let toy = toml::from_str(&text).expect("a toy");
        games.push((folder.file_name().display().to_string(), Game::new(Arc::new(toy))));
    }
    games.sort_by(|one, other| one.0.cmp(&other.0));
    assert!(!games.is_empty());
    games
}

/// The dials' ends, the buttons, and a typed key.
fn control_moves(game: &Game) -> Vec<String> {
    let mut moves = Vec::new();
    for control in &game.toy().controls {
        match control.kind {
            ControlKind::Button => moves.push(control.id.clone()),
            ControlKind::Key => moves.push(format!("{}: zoe", control.id)),
            _ => {
                let ends = [control.values.first(), control.values.last()];
                moves.extend(ends.into_iter().flatten().map(|value| format!("{}: {value}", control.id)));
            }
        }
    }
    moves
}

fn fault_moves(game: &Game, machine: Endpoint) -> Vec<String> {
    game.faults(Place::Machine(machine)).into_iter().map(|fault| fault.label).collect()
}

/// Every pair has one fault for each kind of machine, and a leader's cut. A triple may have any fault.
fn cases(game: &Game) -> Vec<Case> {
    let (mut basic, mut all, mut kinds) = (control_moves(game), control_moves(game), game.machines());
    kinds.reverse();
    kinds.dedup_by_key(|machine| discriminant(machine));
    basic.extend(kinds.iter().map(|machine| fault_moves(game, *machine).remove(0)));
    basic.extend(fault_moves(game, game.machines()[0]).pop());
    all.extend(game.machines().into_iter().flat_map(|machine| fault_moves(game, machine)));
    let mut cases = Vec::new();
    for first in &basic {
        for second in &basic {
            cases.extend(WAITS_MS.map(|ms| vec![(first.clone(), ms), (second.clone(), ms)]));
        }
    }
    for seed in 0..TRIPLES {
        let mut state = seed;
        let mut pick = |count: usize| {
            state = state.wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29);
            (state >> 33) as usize % count
        };
        cases.push((0..3).map(|_| (all[pick(all.len())].clone(), WAITS_MS[pick(2)])).collect());
    }
    cases
}

/// Where a sentence was seen after the fewest moves.
struct Sighting {
    text: String,
    moves: Vec<String>,
    picture: String,
}

/// By their kind and their words, without the numbers.
type Sightings = BTreeMap<(&'static str, String), Sighting>;

struct Session<'a> {
    game: Game,
    moves: Vec<String>,
    sightings: &'a mut Sightings,
}

impl Session<'_> {
    fn note(&mut self, kind: &'static str, text: String) {
        let key = (kind, text.replace(|letter: char| letter.is_ascii_digit(), ""));
        if text.is_empty() || self.sightings.get(&key).is_some_and(|known| known.moves.len() <= self.moves.len()) {
            return;
        }
        let (game, toy) = (&self.game, self.game.toy());
        let dials = toy.controls.iter().zip(game.controls()).filter(|(control, _)| control.kind.is_dial());
        let dials = dials.map(|(control, state)| format!("{} is {}. ", control.label, control.values[state.position]));
        let tasks = game.goal().tasks.into_iter().filter(|task| task.is_done);
        let ticked = tasks.map(|task| format!("Ticked: {} ", task.text));
        let picture = game.frame().describe(toy) + &dials.chain(ticked).collect::<String>();
        self.sightings.insert(key, Sighting { text, moves: self.moves.clone(), picture });
    }

    /// Returns whether it stopped early because of `is_over`.
    fn play(&mut self, real_ms: i64, is_over: impl Fn(&Game) -> bool) -> bool {
        for _ in 0..real_ms / (5 * FRAME_MS) {
            for _ in 0..5 {
                self.game.advance(FRAME_MS);
            }
            let goal = self.game.goal();
            self.note(if goal.is_won() { "win" } else { "note" }, goal.note);
            self.note("caption", self.game.written_caption().unwrap_or_default());
            if is_over(&self.game) {
                return true;
            }
        }
        false
    }

    fn make(&mut self, text: &str, wait_ms: i64) {
        let id = text.split(':').next().unwrap_or_default();
        let control = self.game.toy().controls.iter().position(|control| control.id == id);
        let is_there = |game: &Game| control.is_none_or(|index| !game.hidden_controls().contains(&index));
        if !is_there(&self.game) {
            self.moves.push(format!("(the way to win, until {id} appears)"));
            self.undo_faults_and_play_on(is_there);
        }
        if self.game.offers(text) {
            let label = control.map(|index| self.game.controls().remove(index).label);
            let shown = label.map_or_else(|| text.to_owned(), |label| text.replacen(id, &label, 1));
            self.moves.push(format!("{shown} (then up to {wait_ms} ms)"));
            self.game.make(text);
            self.play(wait_ms, |_| false);
            if self.game.written_caption().is_none() {
                self.note("experiment's caption", self.game.frame().caption);
            }
        }
    }

    fn undo_faults_and_play_on(&mut self, is_over: impl Fn(&Game) -> bool) -> bool {
        self.game.repairs().iter().for_each(|repair| self.game.inject(repair));
        self.game.demonstrate_from_here();
        self.play(RECOVER_AND_WIN_MS, |game| is_over(game) || game.goal().is_stuck)
    }
}

#[test]
fn a_toy_can_be_won_after_any_moves_or_says_why_not() {
    let every = std::env::var("TOY_SOAK").ok().map(|every| every.parse().expect("TOY_SOAK is a number"));
    let (mut failures, mut number) = (Vec::new(), 0_usize);
    let only = std::env::var("TOY").ok();
    for (name, start) in games().into_iter().filter(|(name, _)| only.as_ref().is_none_or(|only| only == name)) {
        let (mut sightings, mut played, mut stuck) = (Sightings::new(), 0, 0);
        for case in cases(&start) {
            number += 1;
            if !number.is_multiple_of(every.unwrap_or(SAMPLE)) {
                continue;
            }
            let mut session = Session { game: start.clone(), moves: Vec::new(), sightings: &mut sightings };
            session.play(5 * FRAME_MS, |_| false);
            case.iter().for_each(|(text, wait_ms)| session.make(text, *wait_ms));
            session.moves.push("(undo the faults, and play the way to win)".to_owned());
            if !session.undo_faults_and_play_on(|game| game.goal().is_won()) {
                let (goal, caption) = (session.game.goal(), session.game.frame().caption);
                failures.push(format!("{name}: {:?} ends on {goal:?}, under “{caption}”", session.moves));
            }
            (played, stuck) = (played + 1, stuck + usize::from(session.game.goal().is_stuck));
        }
        if every.is_some() {
            println!("\n# {name}: {}\n{played} cases, of which {stuck} said that they can't be won.", start.toy().goal);
            start.toy().tasks.iter().for_each(|task| println!("Task: {}", task.text));
            for ((kind, _), Sighting { text, moves, picture }) in sightings {
                println!("\n{kind}: {text}\n  after: {}\n  picture: {picture}", moves.join(", "));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
