//! A scene's opener: its `toy.toml`, or `wires = true` in `scene.toml`.

use std::sync::Arc;

use kafka_lab_play::toy::{Game, Toy};

use crate::Sources;
use crate::model::OpenerText;
use crate::picture::View;

const FILE: &str = "toy.toml";

pub(super) fn read(sources: &Sources, has_wires: bool) -> Result<Option<OpenerText>, String> {
    if !sources.contains(FILE) {
        return Ok(has_wires.then_some(OpenerText::Wires));
    }
    let toy: Toy = sources.toml(FILE)?;
    let view = toy.picture.close_up.iter().filter(|name| View::close_up_named(name).is_none());
    let problems = view.map(|name| format!("there is no close-up `{name}`"));
    // The tests play it. Here it only has to start.
    let game = Game::new(Arc::new(Toy { warm_up_ms: 0, ..toy.clone() }));
    match problems.chain(game.problems()).next() {
        Some(problem) => Err(format!("{FILE}: {problem}")),
        None => Ok(Some(OpenerText::Toy(Box::new(toy)))),
    }
}
