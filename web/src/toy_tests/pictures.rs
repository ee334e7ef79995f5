//! A toy's picture is whole in every box, and nothing in it is scenery.

use std::collections::BTreeSet;

use kafka_lab_picture::cluster::Health;
use kafka_lab_picture::frame::picture::{Host, Instrument};
use kafka_lab_play::toy::{Game, Place};
use web_drawing::paint::shape::{Bounds, Role, collisions, grow, rect};
use web_drawing::pictures::toy::film::{picture_of, texts_of};
use web_drawing::pictures::toy::{Slot, ToyPicture};

use super::{FRAME_MS, games, play, turned};

pub(super) const PHONE: (f64, f64) = (390.0, 408.0);
pub(super) const DESKTOP: (f64, f64) = (1024.0, 660.0);
/// A phone, a course page's column, a laptop and a desktop have room for the text at its full size.
const FULL_SIZE: [(f64, f64); 4] = [PHONE, (760.0, 410.0), (864.0, 520.0), DESKTOP];
/// A small phone, a phone on its side, and a figure on a phone.
const SCALED: [(f64, f64); 3] = [(320.0, 312.0), (506.0, 340.0), (358.0, 310.0)];

fn problems(game: &Game, size: (f64, f64)) -> Vec<String> {
    let ToyPicture { readout, stages, slots, scale, size, .. } = picture_of(game, size);
    let least = if FULL_SIZE.iter().any(|it| it.0 == size.0) { 1.0 } else { 0.7 };
    let mut problems = Vec::from_iter((scale < least).then(|| format!("it is scaled to {scale:.2}")));
    let mut texts =
        Vec::from_iter(readout.iter().flat_map(|it| it.text_bounds().map(|(_, at)| (it.key.to_string(), at))));
    texts.extend(stages.iter().flat_map(texts_of));
    let texts = texts.into_iter().map(|(name, bounds)| (name, grow(bounds, -1.5)));
    let controls = slots.iter().filter(|(slot, _)| matches!(slot, Slot::Control(_) | Slot::Crash(_)));
    let things = Vec::from_iter(texts.chain(controls.map(|(slot, bounds)| (format!("{slot:?}"), *bounds))));
    let whole = rect(0.0, 0.0, size.0 / scale, size.1 / scale);
    let is_inside =
        |it: &Bounds| it.x >= 0.0 && it.y >= 0.0 && it.right() <= whole.width && it.bottom() <= whole.height;
    problems.extend(things.iter().filter(|(_, it)| !is_inside(it)).map(|(name, _)| format!("{name} is cut off")));
    problems.extend(collisions(&things));
    let is_placed = |index| slots.iter().any(|(slot, _)| *slot == Slot::Control(index));
    let hidden = game.hidden_controls();
    if (0..game.controls().len()).any(|index| is_placed(index) == hidden.contains(&index)) {
        problems.push("a control has no place, or one too soon".to_owned());
    }
    for shapes in stages.iter().map(|stage| &stage.shapes).chain([&readout]) {
        let keys = BTreeSet::from_iter(shapes.iter().map(|shape| &shape.key));
        problems.extend((keys.len() < shapes.len()).then(|| "two shapes have one key".to_owned()));
    }
    problems
}

/// Keeps the first two problems of each toy in each box.
fn assert_whole(states: impl Iterator<Item = (String, Game)>) {
    let mut found: Vec<(String, String)> = Vec::new();
    for (name, game) in states {
        for size in FULL_SIZE.into_iter().chain(SCALED) {
            let place = format!("{name} at {size:?}");
            let room = 2 - found.iter().filter(|(other, _)| *other == place).count();
            found.extend(problems(&game, size).into_iter().take(room).map(|problem| (place.clone(), problem)));
        }
    }
    found.dedup();
    assert!(found.is_empty(), "{}", String::from_iter(found.iter().map(|(place, it)| format!("\n{place}: {it}"))));
}

#[test]
fn a_toy_is_whole_on_the_way_to_its_goal() {
    assert_whole(games().flat_map(|(name, mut game)| {
        game.demonstrate();
        std::iter::from_fn(move || {
            let state = (name.clone(), game.clone());
            play(&mut game, 20 * FRAME_MS);
            Some(state)
        })
        .take(10)
    }));
}

#[test]
fn a_toy_is_whole_with_any_dial_at_either_end() {
    assert_whole(games().flat_map(|(name, start)| {
        turned(&start).into_iter().map(move |mut game| {
            play(&mut game, 8_000);
            (name.clone(), game)
        })
    }));
}

/// The classes of a wire, or of one machine's body, its wires and its badge.
fn look(game: &Game, place: Place) -> Vec<&'static str> {
    let shapes = picture_of(game, DESKTOP).stages.into_iter().flat_map(|stage| stage.shapes);
    let own = shapes.filter(|shape| match place {
        Place::Machine(id) => {
            let is_own_wire =
                shape.role == Role::Wire && shape.key.as_str().split(['/', '-']).any(|end| end == id.to_string());
            is_own_wire || [format!("body/{id}"), format!("cut-off/{id}")].iter().any(|key| shape.key == key.as_str())
        }
        Place::Wire(link) => {
            shape.key == format!("wire-line/{0}-{1}", link.min(link.back()).from, link.min(link.back()).to).as_str()
        }
    });
    own.map(|shape| shape.class).collect()
}

#[test]
fn every_machine_and_wire_can_be_broken_and_then_looks_it() {
    let mut states = Vec::new();
    for (name, start) in games().filter(|(_, game)| game.toy().picture.close_up.is_none()) {
        let places = picture_of(&start, DESKTOP).slots.into_iter().flat_map(|(slot, _)| match slot {
            Slot::Machine(id, link) => [Some(Place::Machine(id)), link.map(Place::Wire)],
            _ => [None, None],
        });
        let mut seen = Vec::new();
        for (place, fault) in places.flatten().flat_map(|it| start.faults(it).into_iter().map(move |fault| (it, fault)))
        {
            if seen.contains(&fault) {
                continue;
            }
            let (mut game, what) = (start.clone(), format!("{name}: {}", fault.label));
            game.inject(&fault);
            assert_ne!(look(&game, place), look(&start, place), "{what}");
            assert!(!game.faults(place).contains(&fault), "{what} can't be undone");
            play(&mut game, 4_000);
            let frame = game.frame();
            assert_ne!(frame.caption, start.frame().caption, "{what}");
            let stage = frame.worlds[0].stage.as_ref().expect("it has no close-up");
            let is_down = |host: &Host| {
                stage.unhealthy.iter().any(|(id, health)| *host == Host::Node(*id) && *health == Health::Crashed)
            };
            for (_, instrument) in stage.picture.instruments.iter().filter(|(host, _)| is_down(host)) {
                let is_empty = match instrument {
                    Instrument::Tray { records, .. } => records.is_empty(),
                    Instrument::Table { rows, .. } => rows.is_empty(),
                    _ => true,
                };
                assert!(is_empty, "{what}");
            }
            seen.push(fault);
            states.push((name.clone(), game));
        }
        assert!(seen.len() >= 5, "{name}");
    }
    assert_whole(states.into_iter());
}
