//! What there is to draw of a toy.

use super::Toy;
use super::caption::TellOutcome;
use super::chart::Chart;
use super::game::Game;
use super::simulation::Simulation;
use crate::close_up::{CloseUp, Focus, Kind};
use crate::frame::Frame;
use crate::ids::Tick;
use crate::narration::sentence_case;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ToyFrame {
    pub now: Tick,
    pub worlds: Vec<WorldFrame>,
    pub caption: String,
    /// The clock is standing still.
    pub is_holding: bool,
    /// The controls that haven't appeared yet, by their indexes.
    pub hidden_controls: Vec<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorldFrame {
    /// Empty for a single world.
    pub name: String,
    /// `None` where a close-up takes its place.
    pub stage: Option<Frame>,
    /// Each as a clause, such as "broker 2 is down".
    pub faults: Vec<String>,
    /// Each figure's number, and its text.
    pub figures: Vec<(i64, String)>,
    pub chart: Option<Chart>,
}

impl ToyFrame {
    /// For someone who can't see the picture.
    #[must_use]
    pub fn describe(&self, toy: &Toy) -> String {
        let mut clauses = Vec::new();
        for world in &self.worlds {
            clauses.extend((!world.name.is_empty()).then(|| world.name.clone()));
            let figures = toy.readout.figures.iter().zip(&world.figures);
            clauses.extend(figures.map(|(figure, (_, text))| format!("{}: {text}", figure.label)));
            clauses.extend(world.stage.iter().flat_map(|stage| stage.picture.spoken.iter().cloned()));
            clauses.extend(world.faults.iter().cloned());
        }
        clauses.into_iter().map(|clause| sentence_case(clause.trim_end_matches('.').to_owned()) + ". ").collect()
    }
}

impl Game {
    #[must_use]
    pub fn frame(&self) -> ToyFrame {
        self.frame_with(Some(Game::tell_outcome))
    }

    #[must_use]
    pub fn frame_with(&self, tell: Option<TellOutcome>) -> ToyFrame {
        let worlds = self.worlds.iter().enumerate().map(|(index, world)| self.world_frame(index, world)).collect();
        ToyFrame {
            now: self.worlds[0].now(),
            worlds,
            caption: self.caption(tell),
            is_holding: self.holding().is_some(),
            hidden_controls: self.hidden_controls(),
        }
    }

    /// Of the first world.
    #[must_use]
    pub fn close_up(&self, kind: Kind) -> CloseUp {
        let world = &self.worlds[0];
        // The fences stand before the log that is written last.
        let partition = world.partitions().last().map(|view| view.id).filter(|_| kind == Kind::Fences);
        let focus = Focus { kind, partition, group: None };
        CloseUp { cast: self.cast.clone(), ..world.cluster.close_up_after(focus, world.window.events()) }
    }

    fn world_frame(&self, index: usize, world: &Simulation) -> WorldFrame {
        WorldFrame {
            name: self.world_name(index),
            stage: self.toy.picture.close_up.is_none().then(|| self.stage(world)),
            faults: world.faults.present.iter().map(|fault| self.fault_clause(fault)).collect(),
            figures: world.figures(),
            chart: self.chart(world),
        }
    }
}
