//! Handling a picture: the handles that are always on it, the `card` of whatever is selected, and the `controls` for
//! what belongs to nothing in it. All three show the core's [`Offer`].

mod card;
mod controls;
mod forked;
mod recorded;
mod switches;
mod targets;
mod time;

pub use card::Card;
pub(crate) use controls::ActingPanel;
pub use controls::ChallengeControls;

use kafka_lab_play::actions::{Action, Cue, Mode, Offer, Target};
use leptos::prelude::*;

use web_drawing::host::{Handle, Handles};
use web_drawing::pictures::stage::{MarkName, Subject};
use web_platform::animation::effect_after_paint;
use web_platform::late::{Late, chunk};
use web_platform::signals::set_if_changed;
use web_playback::run::lab::Lab;

/// How a page lets its picture be handled.
#[derive(Clone, Copy)]
pub struct Handling {
    pub lab: Lab,
    /// `None` while nothing may be done.
    pub mode: Signal<Option<Mode>>,
    /// The story's next action while it waits for that, and how to take it.
    pub story: Option<(Signal<Option<Cue>>, Callback<()>)>,
}

impl Handling {
    /// For a run without a story.
    pub fn by_moves(lab: Lab) -> Self {
        Handling { lab, mode: Signal::stored(Some(Mode::Move)), story: None }
    }

    /// The buttons on the picture.
    pub fn handles(self) -> ViewFn {
        (move || view! { <Late class="handles-late" part=move || handles(self)/> }).into()
    }

    /// An experiment's scrubber, and the button that lets time pass.
    pub fn time_controls(self) -> AnyView {
        view! { <Late class="wait-late" part=move || time::controls(self)/> }.into_any()
    }

    fn offer<T>(self, choose: impl FnOnce(Offer<'_>) -> T) -> Option<T> {
        let (mode, playback, moment) = (self.mode.get()?, self.lab.playback, self.lab.action_moment());
        let frame = &playback.reel.read().frame_at(moment, playback.unfolded.get());
        let (world, listed) = (&self.lab.run().world_at(moment.0), &self.lab.challenge.get().unwrap_or_default());
        Some(choose(Offer { frame, world, terms: playback.terms.get(), mode, listed }))
    }

    fn actions_on(self, subject: &Subject) -> Vec<Action> {
        let actions = self.offer(|offer| match subject {
            Subject::Cell { tape, offset } => offer.on_record(tape, *offset),
            Subject::Mark { tape, mark: MarkName::Position(consumer) } => offer.on_position(*consumer, tape),
            _ => targets::target_of(subject, offer.frame).map(|target| offer.on(target)).unwrap_or_default(),
        });
        actions.unwrap_or_default()
    }

    fn cue(self) -> Option<Cue> {
        self.story?.0.get()
    }

    /// The story's own action continues the story, wherever it was pressed.
    fn take(self, action: &Action) {
        let lab = self.lab;
        lab.playback.selected.set(None);
        match (self.mode.get(), self.story) {
            (_, Some((_, follow))) if self.cue().is_some_and(|cue| cue.is(action)) => follow.run(()),
            (Some(Mode::Experiment), _) => lab.experiment(action),
            (Some(Mode::Move), _) => {
                lab.finish_act();
                let mut commands = action.commands.clone();
                let has_wait = commands.iter().any(|command| command.wait_ms().is_some());
                commands.extend(lab.what_comes().filter(|_| !has_wait));
                if action.is_possible(&lab.world()) {
                    lab.act(&commands);
                }
            }
            (None, _) => {}
        }
    }

    /// A challenge that was recorded in the sandbox is solved with the sandbox's menus.
    fn has_menus(self) -> bool {
        self.lab.is_in_challenge() && self.lab.playback.picture().is_some_and(|picture| picture.is_recorded)
    }

    fn handle_list(self) -> Vec<Handle> {
        let cast = self.lab.playback.cast();
        let offered = self.offer(|offer| {
            let extra = self.lab.playback.picture().map(|it| it.view.own_targets(offer.world)).unwrap_or_default();
            let targets = offer.targets().into_iter().chain(extra);
            let handle = |target| {
                let action = offer.primary(target)?;
                Some(Handle { target, name: cast.label(action.name()), label: cast.label(action.label), is_cue: false })
            };
            Vec::from_iter(targets.filter_map(handle))
        });
        offered.unwrap_or_default()
    }

    /// The story's action takes the place of its target's usual one.
    fn with_cue(self, mut handles: Vec<Handle>) -> Vec<Handle> {
        let starts_consumer = self.cue().is_some_and(|cue| cue.starts_consumer());
        if let Some(Cue { target: Some(target), label, .. }) = self.cue() {
            let cue = Handle { target, name: label.clone(), label, is_cue: true };
            // A member that has yet to join has no box, so the group's button starts it.
            let is_new = starts_consumer && handles.iter().any(|it| it.target == Target::Group);
            match handles.iter_mut().find(|other| other.target == if is_new { Target::Group } else { target }) {
                Some(other) => *other = Handle { target: other.target, ..cue },
                None => handles.push(cue),
            }
        }
        handles
    }
}

chunk! { panels:
fn handles(handling: Handling) -> AnyView {
    view! { <PictureHandles handling/> }.into_any()
}
}

#[component]
fn PictureHandles(handling: Handling) -> impl IntoView {
    let playback = handling.lab.playback;
    let is_busy = Memo::new(move |_| playback.playing.get() && !handling.lab.is_showing_act());
    // Offers are tried on a copy of the world, which is too slow for every event. They only follow faults and repairs.
    let faults = Memo::new(move |_| playback.frame.with(|it| (it.unhealthy.clone(), it.wires.clone())));
    let is_settled = Memo::new(move |_| !is_busy.get() && !handling.lab.is_settling());
    let (offered, offered_for) = (RwSignal::new(Vec::new()), StoredValue::new(None));
    effect_after_paint(move || {
        let state = Some((faults.get(), handling.mode.get()));
        let is_new = std::mem::replace(&mut *offered_for.write_value(), state.clone()) != state;
        if is_settled.get() {
            set_if_changed(offered, handling.handle_list());
        } else if is_new {
            set_if_changed(offered, untrack(|| handling.handle_list()));
        }
    });
    let handles = Memo::new(move |_| handling.with_cue(handling.mode.get().map(|_| offered.get()).unwrap_or_default()));
    let take = move |action: Option<Option<Action>>| action.flatten().iter().for_each(|action| handling.take(action));
    let on_press = Callback::new(move |Handle { target, is_cue, .. }| match handling.story.filter(|_| is_cue) {
        Some((_, follow)) => follow.run(()),
        None => {
            handling.lab.settle();
            take(handling.offer(|offer| offer.primary(target)));
        }
    });
    let seek =
        Callback::new(move |(consumer, tape, offset)| take(handling.offer(|it| it.seek(consumer, &tape, offset))));
    Effect::new(move |_| playback.on_seek.set_value(handling.mode.get().map(|_| seek)));
    view! { <Handles handles is_busy on_press/> }
}
