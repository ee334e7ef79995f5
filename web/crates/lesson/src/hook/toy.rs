//! An opener's worlds, and the round that is being played in them.

use kafka_lab_content::picture::Pacing;
use kafka_lab_content::toy::Control;
use kafka_lab_view::actions::Action;
use leptos::prelude::*;

use crate::storyboard::of_opener;
use web_platform::content::{HookText, PictureText, WorldText};
use web_platform::signals::set_if_changed;
use web_playback::player::Moment;
use web_playback::player::clock::HOOK_SPEED;
use web_playback::run::lab::Lab;

/// Every move replays the round, so its length is limited.
const MOVES_MAX: usize = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Ready,
    Playing,
    /// No world could do the last move.
    Refused,
    /// The next move starts another round.
    Over,
    Demonstrating,
}

#[derive(Clone, Copy)]
pub(super) struct Toy {
    pub(super) text: StoredValue<HookText>,
    /// One for each world.
    pub(super) labs: StoredValue<Vec<Lab>>,
    pub(super) phase: RwSignal<Phase>,
    /// The code that judges a round is only loaded from then on.
    pub(super) is_touched: RwSignal<bool>,
    /// For each move of this round: the moment at which it began in each world.
    pub(super) moves: RwSignal<Vec<Vec<Moment>>>,
    /// The next move replaces whatever comes after the moments on screen.
    pub(super) is_rewound: RwSignal<bool>,
}

fn start_of(hook: &HookText, lab: Lab) -> Moment {
    Moment(lab.lesson().moment_of_mark(&hook.press).unwrap_or(0))
}

fn lab_of(hook: &HookText, world: &WorldText) -> Lab {
    let lab = Lab::new(&world.script);
    let start = start_of(hook, lab);
    lab.set_pacing(Pacing::of_opener(&hook.picture));
    lab.playback.keep_to(hook.terms);
    let picture = PictureText { step_start: start.0, ..hook.picture.clone() };
    lab.playback.set_picture(Some(picture.clone()));
    Effect::new(move |_| {
        let off_story = lab.report().map(|report| picture.clone().of_experiment(report, lab.run().len()));
        lab.playback.set_picture(off_story.or_else(|| Some(picture.clone())));
    });
    lab.playback.seek(start);
    lab.playback.set_speed(HOOK_SPEED);
    // A stage that is off the screen doesn't play, and the verdict mustn't wait for it.
    Effect::new(move |_| {
        if lab.playback.playing.get() && !lab.playback.in_sight.get() {
            lab.playback.seek_end();
        }
    });
    lab
}

impl Toy {
    pub(super) fn new(hook: &HookText) -> Self {
        let labs: Vec<_> = hook.worlds.iter().map(|world| lab_of(hook, world)).collect();
        // The worlds share their proportions, so that their logs line up.
        let panels: Vec<_> = labs.iter().flat_map(|lab| of_opener(hook, &lab.lesson())).collect();
        labs.iter().for_each(|lab| lab.playback.storyboard.set_value(panels.clone()));
        Toy {
            text: StoredValue::new(hook.clone()),
            labs: StoredValue::new(labs),
            phase: RwSignal::new(Phase::Ready),
            is_touched: RwSignal::new(false),
            moves: RwSignal::new(Vec::new()),
            is_rewound: RwSignal::new(false),
        }
    }

    pub(super) fn press(self, control: &Control, value: Option<&str>) {
        self.make_move(control.is_final, &|lab, moment| {
            let value = value.unwrap_or(control.value(self.moves.read_untracked().len()));
            control.apply(&lab.run(), moment.0, value).map(|run| lab.branch_off(run.into(), moment)).is_some()
        });
    }

    /// Does what a handle of one world offers.
    pub(super) fn take(self, action: &Action) {
        self.make_move(false, &|lab, moment| {
            lab.playback.seek(moment);
            action.is_possible(&lab.world()).then(|| lab.experiment(action)).is_some()
        });
    }

    /// Makes the same move in every world. `make` returns whether a world allows it.
    fn make_move(self, is_final: bool, make: &dyn Fn(Lab, Moment) -> bool) {
        if self.is_rewound.get_untracked() {
            self.drop_the_rest();
        }
        // A move after the end of a round starts the next.
        if matches!(self.phase.get_untracked(), Phase::Over | Phase::Demonstrating) {
            self.reset();
        }
        let (mut starts, mut is_made) = (Vec::new(), false);
        for lab in self.labs.get_value() {
            let start = if lab.is_forked() { Moment(lab.run().len()) } else { start_of(&self.text.read_value(), lab) };
            is_made |= make(lab, start);
            starts.push(start);
        }
        self.moves.write().extend(is_made.then_some(starts));
        let is_last = is_final || self.moves.read_untracked().len() == MOVES_MAX;
        self.enter(match is_made {
            true if is_last => Phase::Over,
            true => Phase::Playing,
            false => Phase::Refused,
        });
    }

    /// Ends every world at the moment that it was rewound to.
    fn drop_the_rest(self) {
        let labs = self.labs.get_value();
        let shown = Vec::from_iter(labs.iter().map(|lab| lab.playback.moment.get_untracked()));
        let has_begun = |starts: &Vec<Moment>| starts.iter().zip(&shown).any(|(start, shown)| start < shown);
        if !self.moves.read_untracked().iter().all(has_begun) {
            self.moves.write().retain(has_begun);
            self.phase.set(Phase::Playing);
        }
        for (lab, moment) in labs.into_iter().zip(shown).filter(|(lab, _)| lab.is_forked()) {
            let (scenario, end) = lab.run().scenario_to(moment.0);
            lab.branch_off(lab.run().resume(&scenario).into(), Moment(end));
        }
        self.is_rewound.set(false);
    }

    pub(super) fn reset(self) {
        for lab in self.labs.get_value() {
            lab.back_to_lesson();
            lab.playback.seek(start_of(&self.text.read_value(), lab));
        }
        self.moves.set(Vec::new());
        self.is_rewound.set(false);
        self.phase.set(Phase::Ready);
    }

    /// Plays a way to win.
    pub(super) fn demonstrate(self) {
        self.reset();
        self.labs.read_value().iter().for_each(|lab| lab.playback.play());
        self.enter(Phase::Demonstrating);
    }

    fn enter(self, phase: Phase) {
        self.phase.set(phase);
        set_if_changed(self.is_touched, true);
    }
}
