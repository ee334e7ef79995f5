//! The transport of a run that plays event by event. It adds stepping, jumping by kind, and forking.

use kafka_lab_analysis::words::clock;
use kafka_lab_picture::frame::Term;
use leptos::ev;
use leptos::prelude::*;

use super::{Icon, asked_by, mark_at, on_key, play_button, scrubber, speed_select};
use crate::inside::Inside;
use web_platform::events::use_window_event;
use web_playback::cursor::Cursor;
use web_playback::player::beat::{BeatKind, Moment};
use web_playback::player::keys::KeyAction;
use web_playback::player::playback::Playback;
use web_playback::player::player::{PlayerCommand, SPEEDS};
use web_playback::player::track::{TickStyle, Track};
use web_playback::player::words::transport as words;

/// How a page forks the run that is shown, and goes back.
#[derive(Clone, Copy, Debug)]
pub struct Forking {
    /// Where the run that is shown left the lesson; `None` is the lesson itself.
    pub forked_at: Signal<Option<Moment>>,
    pub fork: Callback<()>,
    pub back: Callback<()>,
    /// There is no lesson: what was forked is a run of the reader's own.
    pub is_sandbox: bool,
}

/// In a lesson's context. While it is offered, the play button replays the stop instead of going on to the next.
#[derive(Clone, Copy, Debug)]
pub struct StopReplay {
    pub is_offered: Signal<bool>,
    pub replay: Callback<()>,
}

/// Positions count moments from the first that can be shown, and only the events on the track take up room.
#[derive(Clone, Copy)]
struct EventCursor {
    playback: Playback,
    track: Memo<Track>,
    stop: Option<StopReplay>,
}

impl EventCursor {
    fn first(self) -> usize {
        self.playback.bounds().start.0
    }
}

impl Cursor for EventCursor {
    fn is_playing(self) -> bool {
        self.playback.playing.get()
    }

    fn position(self) -> usize {
        self.playback.moment.get().0.saturating_sub(self.first())
    }

    fn length(self) -> usize {
        self.playback.bounds().end.0 - self.first()
    }

    fn label(self) -> String {
        if let Some(place_at) = self.playback.reel.with(|reel| reel.place_at.clone()) {
            return place_at(self.playback.moment.get());
        }
        let at = clock(self.playback.frame.get().tick);
        format!("{at} \u{b7} {} {} {} {}", words::EVENT, self.position(), words::OF, self.length())
    }

    fn toggle(self) {
        match self.stop {
            Some(stop) if stop.is_offered.get_untracked() => stop.replay.run(()),
            _ => self.playback.command(PlayerCommand::Toggle),
        }
    }

    fn offers_replay(self) -> bool {
        let is_excerpt = self.playback.bounds() != (Moment::START..self.playback.end().get());
        self.stop.map_or_else(|| is_excerpt && self.playback.is_at_end(), |stop| stop.is_offered.get())
    }

    fn seek(self, position: usize) {
        self.playback.seek(Moment(untrack(|| self.first()) + position));
    }

    fn step(self) {
        self.playback.command(PlayerCommand::Step);
    }

    fn back(self) {
        self.playback.command(PlayerCommand::Back);
    }

    fn seek_end(self) {
        self.playback.seek_end();
    }

    fn fraction(self) -> f64 {
        self.track.read().share_of(self.playback.moment.get())
    }

    fn position_at(self, fraction: f64) -> usize {
        self.track.read().moment_at(fraction).0 - self.first()
    }
}

/// Listens to the playback keys for as long as it is shown.
#[component]
pub fn Transport(playback: Playback, forking: Option<Forking>) -> impl IntoView {
    let kind = RwSignal::new(BeatKind::JUMPS[0]);
    let is_open = RwSignal::new(false);
    let track = Memo::new(move |_| playback.with_player(|it| Track::within(&it.schedule, playback.bounds())));
    let cursor = EventCursor { playback, track, stop: use_context() };
    use_window_event(ev::keydown, move |event| {
        match (asked_by(&event), forking) {
            (Some(KeyAction::Next), _) => playback.command(PlayerCommand::Next(kind.get_untracked())),
            (Some(KeyAction::Previous), _) => playback.command(PlayerCommand::Previous(kind.get_untracked())),
            (Some(KeyAction::Fork), Some(it)) if it.forked_at.get_untracked().is_some() => it.back.run(()),
            (Some(KeyAction::Fork), Some(it)) => it.fork.run(()),
            _ => return on_key(cursor, &event),
        }
        event.prevent_default();
    });
    let ticks = TickStyle::ALL.map(|style| view! { <path class=style.class() d=move || track.read().path(style)/> });
    let fork = move || {
        let d = mark_at(track.read().share_of(forking?.forked_at.get()?));
        Some(view! { <path class="tick fork" d=d/> }.into_any())
    };
    let inside = use_context::<Inside>().map(|inside| {
        view! {
            <button class="button transport-inside" type="button" aria-expanded=move || inside.is_open().to_string()
                on:click=move |_| inside.toggle()>
                {words::INSIDE}
            </button>
        }
    });
    view! {
        <div class="transport" role="group" aria-label=words::LABEL>
            {scrubber(cursor, view! { {ticks.collect_view()} {move || fork()} }.into_any())}
            <span class="transport-clock" aria-hidden="true">{move || clock(playback.frame.get().tick)}</span>
            <div class="transport-row">
                {play_button(cursor)}
                <button class="button transport-back" type="button" aria-keyshortcuts="ArrowLeft"
                    aria-label=words::BACK on:click=move |_| cursor.back()>
                    <Icon d="M7 1L2 5L7 9z"/>
                    {words::EVENT_BUTTON}
                </button>
                <button class="button transport-step" type="button" aria-keyshortcuts="ArrowRight"
                    aria-label=words::STEP on:click=move |_| cursor.step()>
                    {words::EVENT_BUTTON}
                    <Icon d="M3 1L8 5L3 9z"/>
                </button>
                <button class="button-plain transport-more" type="button" aria-label=words::MORE
                    aria-expanded=move || is_open.get().to_string()
                    on:click=move |_| is_open.update(|open| *open = !*open)>
                    "\u{22ef}"
                </button>
                <div class="transport-extra" class:open=move || is_open.get()>
                    {speed_select(SPEEDS, playback.speed.into(), Callback::new(move |it| playback.set_speed(it)))}
                    <Jump playback kind/>
                    <Place cursor forking/>
                    {forking.map(|forking| view! { <Fork forking/> })}
                </div>
            </div>
            {inside}
        </div>
    }
}

/// Which kind of event is jumped to, and there and back.
#[component]
fn Jump(playback: Playback, kind: RwSignal<BeatKind>) -> impl IntoView {
    let jump = move |command: fn(BeatKind) -> PlayerCommand| playback.command(command(kind.get_untracked()));
    let choose = move |event| {
        if let Some(chosen) = BeatKind::JUMPS.into_iter().find(|it| words::kind(*it) == event_target_value(&event)) {
            kind.set(chosen);
        }
    };
    let options = BeatKind::JUMPS.map(|own| {
        let is_unknown = move || term_of(own).is_some_and(|term| !playback.knows(term));
        let name = words::kind(own);
        view! { <option value=name selected=move || kind.get() == own hidden=move || is_unknown()>{name}</option> }
    });
    view! {
        <span class="transport-jump">
            <button class="button-plain" type="button" aria-label=words::PREVIOUS aria-keyshortcuts="["
                on:click=move |_| jump(PlayerCommand::Previous)>
                <Icon d="M1 1H2.5V9H1zM9 1L3.5 5L9 9z"/>
            </button>
            <select class="transport-select" aria-label=words::KIND on:change=choose>{options.collect_view()}</select>
            <button class="button-plain" type="button" aria-label=words::NEXT aria-keyshortcuts="]"
                on:click=move |_| jump(PlayerCommand::Next)>
                <Icon d="M1 1L6.5 5L1 9zM7.5 1H9V9H7.5z"/>
            </button>
        </span>
    }
}

/// What a reader must have been told to look for events of this kind.
fn term_of(kind: BeatKind) -> Option<Term> {
    match kind {
        BeatKind::MarkMoved => Some(Term::HighWatermark),
        BeatKind::Committed => Some(Term::CommittedOffset),
        BeatKind::Leadership => Some(Term::Leader),
        _ => None,
    }
}

/// "1.240 s · event 37 of 112", and whose run it is.
#[component]
fn Place(cursor: EventCursor, forking: Option<Forking>) -> impl IntoView {
    let forked = move || {
        // A script of its own forks from nothing.
        let at = forking.and_then(|forking| forking.forked_at.get()).filter(|at| *at > Moment::START);
        at.map_or_else(String::new, |at| format!(" \u{b7} {} {}", words::FORKED, at.0))
    };
    view! { <span class="transport-place">{move || cursor.label()} " " {move || forked()}</span> }
}

/// The way back from a fork stands where it is said what differs, under the stage. Not `disabled`: who forks by
/// keyboard keeps the focus.
#[component]
fn Fork(forking: Forking) -> impl IntoView {
    let is_forked = move || forking.forked_at.get().is_some();
    let fork = move |_| {
        if !untrack(is_forked) {
            forking.fork.run(());
        }
    };
    view! {
        <button class="button-plain transport-fork" type="button" aria-keyshortcuts="F"
            aria-disabled=move || is_forked().to_string() on:click=fork>
            {words::FORK}
        </button>
    }
}
