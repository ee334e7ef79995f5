//! What a screen reader says by itself: that the run plays, if it does so for long, and what happened last once it
//! stands still. All that is on the stage is there to be read, too, but not read out at every step.

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

use web_playback::player::Moment;
use web_playback::player::words::stage as say;
use web_playback::run::lab::Lab;

const LONG_MS: u32 = 1_000;
const TOLD_MOST: usize = 3;

#[component]
pub fn News(lab: Lab) -> impl IntoView {
    let playing = lab.playback.playing;
    let plays_long = RwSignal::new(false);
    let patience = StoredValue::new_local(None::<Timeout>);
    Effect::new(move |_| {
        let waits = playing.get().then(|| Timeout::new(LONG_MS, move || plays_long.set(true)));
        plays_long.set(false);
        // Dropped, the one before does not go off any more.
        patience.set_value(waits);
    });
    let told = Memo::new(move |last: Option<&Told>| {
        let Some(last) = last else { return Told { at: lab.playback.moment.get(), ..Told::default() } };
        if playing.get() {
            return Told { at: last.at, has_played: true, said: String::new() };
        }
        let now = lab.playback.moment.get();
        if now == last.at {
            return Told { has_played: false, ..last.clone() };
        }
        // A jump says only where it led.
        let (from, most) =
            if last.has_played && last.at < now { (last.at, TOLD_MOST) } else { (step_start(lab).min(now), 1) };
        let outcome = untrack(|| lab.experiment_caption().filter(|_| lab.playback.is_at_end()));
        Told { at: now, has_played: false, said: outcome.unwrap_or_else(|| happened(lab, from, now, most)) }
    });
    // Of two runs beside each other, what differs is said.
    let said = move || match (lab.is_comparing(), plays_long.get()) {
        (true, _) => String::new(),
        (false, true) => say::PLAYS.to_owned(),
        (false, false) => told.with(|told| told.said.clone()),
    };
    view! { <p class="unseen" role="status">{move || said()}</p> }
}

/// What happened before the step, such as a scene's set-up, is no news.
fn step_start(lab: Lab) -> Moment {
    Moment(untrack(|| lab.playback.picture()).map_or(0, |picture| picture.step_start))
}

/// What was said last, and where the run stood still then.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Told {
    at: Moment,
    has_played: bool,
    said: String,
}

/// The last few events between two moments, as far as the reader has been told the meaning of them.
fn happened(lab: Lab, from: Moment, to: Moment, most: usize) -> String {
    let run = untrack(|| lab.run());
    let between = run.events().get(from.0..to.0).unwrap_or_default();
    let seen = between.iter().rev().filter(|event| !event.kind.is_bookkeeping());
    let known = seen.filter(|event| untrack(|| lab.can_tell(event)));
    let mut said: Vec<String> = known.take(most).map(|event| untrack(|| lab.story(event)).to_string()).collect();
    said.reverse();
    said.join(" ")
}
