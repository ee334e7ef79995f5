//! A goal at the end of a step: an unscored experiment. The page and the tests play and judge by the same functions.

use kafka_lab_analysis::goal::{Goal, Sight};
use kafka_lab_picture::frame::{Terms, on_stage};
use kafka_lab_play::actions::{Action, Mode, Offer, Target};
use kafka_lab_sim::world::World;
use serde::{Deserialize, Serialize};

use crate::model::Inline;
use crate::picture::PictureText;

/// A table of `goals.toml`, where its sentences are still Markdown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StepGoal<Text = Vec<Inline>> {
    pub goal: Text,
    /// How far it has been reached, with quantities to fill in.
    pub progress: Text,
    /// Conditions that must come true.
    pub wins: Vec<String>,
    /// Conditions that hold at the start, and must still hold then.
    #[serde(default)]
    pub keeps: Vec<String>,
    pub hint: Text,
    /// True of every run that wins.
    pub told: Text,
    /// True of every run that breaks one of `keeps`.
    #[serde(default)]
    pub missed: Text,
    /// Moves that reach it, by the names of their buttons.
    pub win: Vec<String>,
    /// Plausible moves that don't.
    pub lose: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    NotYet,
    /// Something that had to stay true no longer is.
    Missed,
    Won,
}

impl StepGoal {
    /// `start` is the end of the goal's step.
    #[must_use]
    pub fn judge(&self, start: &Sight, now: &Sight) -> Verdict {
        let parse = |lines| Goal::parse_with_names(lines, start.world.names());
        let (Ok(wins), Ok(keeps)) = (parse(&self.wins), parse(&self.keeps)) else { return Verdict::NotYet };
        let kept = keeps.outcomes(start, now);
        // A quantity without a value, as while nobody leads, proves nothing either way.
        if kept.iter().any(|it| !it.holds && it.left.is_some() && it.right.is_some()) {
            Verdict::Missed
        } else if kept.iter().all(|it| it.holds) && wins.is_reached(start, now) {
            Verdict::Won
        } else {
            Verdict::NotYet
        }
    }
}

/// The action with this name, if a button, a machine's card or a position's card offers it.
#[must_use]
pub fn offered_move(name: &str, world: &World, picture: &PictureText, terms: Terms) -> Option<Action> {
    let frame = &on_stage(world, picture.partition_in(world));
    let offer = Offer { frame, world, terms, mode: Mode::Experiment, listed: &[] };
    let buttons = offer.targets().into_iter().chain(picture.view.own_targets(world)).filter_map(|it| offer.primary(it));
    let cards = offer.targets().into_iter().chain([Target::Isr]).flat_map(|target| offer.on(target));
    let positions = frame.tapes.iter().flat_map(|tape| tape.marks.iter().map(|mark| (mark.consumer, &tape.id)));
    let seeks = positions.flat_map(|(consumer, tape)| offer.on_position(consumer, tape));
    let mut all = offer.general().into_iter().chain(buttons).chain(cards).chain(seeks);
    all.find(|action| picture.cast.label(action.name()) == name)
}
