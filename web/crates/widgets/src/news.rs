//! What a screen reader says by itself once a run stands still. At a lesson's stop, that is the caption. Elsewhere
//! it is what happened last, and before that, that the run plays if it does so for long.

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

use web_platform::dom::find;
use web_playback::player::Moment;
use web_playback::player::words::stage as say;
use web_playback::run::lab::Lab;

const LONG_MS: u32 = 1_000;
const TOLD_MOST: usize = 3;
const CAPTION: &str = ".stage-top :is(.stage-caption, .cluster-caption)";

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
            return Told { at: last.at, has_played: true, said: Said::Nothing };
        }
        let now = lab.playback.moment.get();
        if now == last.at {
            return Told { has_played: false, ..last.clone() };
        }
        // A jump says only where it led.
        let (from, most) =
            if last.has_played && last.at < now { (last.at, TOLD_MOST) } else { (step_start(lab).min(now), 1) };
        let said = match untrack(|| lab.experiment_caption().filter(|_| lab.playback.is_at_end())) {
            Some(outcome) => Said::Events(outcome),
            None if untrack(|| lesson_stop(lab)).is_some_and(|stop| last.has_played || stop == now) => Said::Caption,
            None => Said::Events(happened(lab, from, now, most)),
        };
        Told { at: now, has_played: false, said }
    });
    // Each kind of picture makes its own caption, so it is read from the page once that is up to date.
    let caption = RwSignal::new(String::new());
    Effect::new(move |_| {
        if told.read().said == Said::Caption {
            let shown = || find(CAPTION).and_then(|caption| caption.text_content()).unwrap_or_default();
            request_animation_frame(move || _ = caption.try_set(shown().trim().to_owned()));
        } else {
            caption.set(String::new());
        }
    });
    // Of two runs beside each other, what differs is said.
    let said = Memo::new(move |_| match &told.read().said {
        _ if lab.is_comparing() => String::new(),
        _ if plays_long.get() && lesson_stop(lab).is_none() => say::PLAYS.to_owned(),
        Said::Nothing => String::new(),
        Said::Caption => caption.get(),
        Said::Events(events) => events.clone(),
    });
    view! { <p class="unseen news" role="status">{move || said.get()}</p> }
}

/// Where the paragraph that is being read ends, while a lesson's own run is shown.
fn lesson_stop(lab: Lab) -> Option<Moment> {
    lab.playback.picture().filter(|_| !lab.is_forked()).map(|picture| Moment(picture.moments.end))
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
    said: Said,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Said {
    #[default]
    Nothing,
    Caption,
    Events(String),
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
