//! The transport: play, back, step, speed, jump by kind, fork, and the track.

use kafka_lab::frame::Term;
use kafka_lab::words::clock;
use leptos::ev::{self, KeyboardEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use crate::drawing::stage::element::number;
use crate::platform::events::use_window_event;
use crate::playback::player::beat::{BeatKind, Moment};
use crate::playback::player::keys::{KeyAction, action_of};
use crate::playback::player::playback::Playback;
use crate::playback::player::player::{PlayerCommand, SPEEDS};
use crate::playback::player::track::{TRACK_HEIGHT, TRACK_WIDTH, TickStyle, Track};
use crate::playback::player::words::transport as words;
use crate::widgets::inside::Inside;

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

/// The controls under a stage. Listens to the keys of [`crate::playback::player::keys::KEYS`] as long as it is there.
#[component]
pub fn Transport(playback: Playback, forking: Option<Forking>) -> impl IntoView {
    let kind = RwSignal::new(BeatKind::JUMPS[0]);
    let is_open = RwSignal::new(false);
    use_window_event(ev::keydown, move |event| on_key(playback, forking, kind, &event));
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
            <TrackView playback forked_at=forking.map(|forking| forking.forked_at)/>
            <span class="transport-clock" aria-hidden="true">{move || clock(playback.frame().get().tick)}</span>
            <div class="transport-row">
                <PlayButton playback/>
                <button class="button transport-back" type="button" aria-keyshortcuts="ArrowLeft"
                    aria-label=words::BACK on:click=move |_| playback.back()>
                    <Icon d="M7 1L2 5L7 9z"/>
                    {words::EVENT_BUTTON}
                </button>
                <button class="button transport-step" type="button" aria-keyshortcuts="ArrowRight"
                    aria-label=words::STEP on:click=move |_| playback.step()>
                    {words::EVENT_BUTTON}
                    <Icon d="M3 1L8 5L3 9z"/>
                </button>
                <button class="button-plain transport-more" type="button" aria-label=words::MORE
                    aria-expanded=move || is_open.get().to_string()
                    on:click=move |_| is_open.update(|open| *open = !*open)>
                    "\u{22ef}"
                </button>
                <div class="transport-extra" class:open=move || is_open.get()>
                    <Speeds playback/>
                    <Jump playback kind/>
                    <Place playback forking/>
                    {forking.map(|forking| view! { <Fork forking/> })}
                </div>
            </div>
            {inside}
        </div>
    }
}

#[component]
fn Icon(#[prop(into)] d: Signal<&'static str>) -> impl IntoView {
    view! {
        <svg class="icon" width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">
            <path d=move || d.get()></path>
        </svg>
    }
}

#[component]
fn PlayButton(playback: Playback) -> impl IntoView {
    let playing = playback.playing();
    let d = move || if playing.get() { "M1 1H4V9H1zM6 1H9V9H6z" } else { "M2 0.5L9 5L2 9.5z" };
    view! {
        <button class="button primary transport-play" type="button" aria-keyshortcuts="Space"
            on:click=move |_| playback.toggle()>
            <Icon d=Signal::derive(d)/>
            {move || if playing.get() { words::PAUSE } else { words::PLAY }}
        </button>
    }
}

/// A list to choose from: `chosen` is the place of what is chosen, `choose` is told another. Only what `offers` allows
/// is in it.
#[component]
fn Choice(
    label: &'static str,
    options: Vec<&'static str>,
    #[prop(into)] chosen: Signal<usize>,
    #[prop(into)] choose: Callback<usize>,
    #[prop(into)] offers: Callback<usize, bool>,
) -> impl IntoView {
    let options = options.into_iter().enumerate().map(|(at, shown)| {
        view! {
            <option value=at.to_string() selected=move || chosen.get() == at hidden=move || !offers.run(at)>
                {shown}
            </option>
        }
    });
    view! {
        <select class="transport-select" aria-label=label on:change=move |event| {
            if let Ok(at) = event_target_value(&event).parse() {
                choose.run(at);
            }
        }>
            {options.collect_view()}
        </select>
    }
}

#[component]
fn Speeds(playback: Playback) -> impl IntoView {
    let chosen = move || {
        let speed = playback.speed().get();
        SPEEDS.iter().position(|(other, _)| (speed - other).abs() < f64::EPSILON).unwrap_or(0)
    };
    let choose = move |at: usize| {
        if let Some((speed, _)) = SPEEDS.get(at) {
            playback.set_speed(*speed);
        }
    };
    let options = SPEEDS.iter().map(|(_, shown)| *shown).collect();
    view! { <Choice label=words::SPEED options chosen=Signal::derive(chosen) choose offers=|_| true/> }
}

/// Which kind of event is jumped to, and there and back.
#[component]
fn Jump(playback: Playback, kind: RwSignal<BeatKind>) -> impl IntoView {
    let jump = move |command: fn(BeatKind) -> PlayerCommand| playback.command(command(kind.get_untracked()));
    let chosen = move || BeatKind::JUMPS.iter().position(|jump| *jump == kind.get()).unwrap_or(0);
    let choose = move |at: usize| {
        if let Some(jump) = BeatKind::JUMPS.get(at) {
            kind.set(*jump);
        }
    };
    let options = BeatKind::JUMPS.iter().map(|jump| words::kind(*jump)).collect();
    let offers = move |at: usize| {
        BeatKind::JUMPS.get(at).and_then(|jump| term_of(*jump)).is_none_or(|term| playback.knows(term))
    };
    view! {
        <span class="transport-jump">
            <button class="button-plain" type="button" aria-label=words::PREVIOUS aria-keyshortcuts="["
                on:click=move |_| jump(PlayerCommand::Previous)>
                <Icon d="M1 1H2.5V9H1zM9 1L3.5 5L9 9z"/>
            </button>
            <Choice label=words::KIND options chosen=Signal::derive(chosen) choose offers/>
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
fn Place(playback: Playback, forking: Option<Forking>) -> impl IntoView {
    let forked = move || {
        // A script of its own forks from nothing.
        let at = forking.and_then(|forking| forking.forked_at.get()).filter(|at| *at > Moment::START);
        at.map_or_else(String::new, |at| format!(" \u{b7} {} {}", words::FORKED, at.0))
    };
    view! { <span class="transport-place">{move || place_words(playback)} " " {move || forked()}</span> }
}

fn place_words(playback: Playback) -> String {
    let (moment, end) = (playback.moment().get(), playback.end().get());
    if let Some(place_at) = playback.reel().with(|reel| reel.place_at.clone()) {
        return place_at(moment);
    }
    let at = clock(playback.frame().get().tick);
    format!("{at} \u{b7} {} {} {} {}", words::EVENT, moment.0, words::OF, end.0)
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

/// Forks, or goes back.
fn turn(forking: Forking) {
    match forking.forked_at.get_untracked() {
        None => forking.fork.run(()),
        Some(_) => forking.back.run(()),
    }
}

/// The run as a line of ticks, and where it stands: a slider.
#[component]
fn TrackView(playback: Playback, forked_at: Option<Signal<Option<Moment>>>) -> impl IntoView {
    let track = Memo::new(move |_| {
        let _ = (playback.reel().get(), playback.shows_routine().get());
        playback.with_player(|player| Track::of(player.schedule()))
    });
    let node: NodeRef<Div> = NodeRef::new();
    let is_held = StoredValue::new(false);
    let seek_to = move |event: &PointerEvent| {
        let Some(node) = node.get_untracked() else { return };
        let bounds = node.get_bounding_client_rect();
        if bounds.width() > 0.0 {
            let share = (f64::from(event.client_x()) - bounds.left()) / bounds.width();
            let moment = track.with_untracked(|track| track.moment_at(share));
            if playback.moment().get_untracked() != moment || playback.playing().get_untracked() {
                playback.seek(moment);
            }
        }
    };
    let press = move |event: PointerEvent| {
        if event.button() == 0 {
            is_held.set_value(true);
            // A pointer that is gone already needs no capture.
            let _ = node.get_untracked().map(|node| node.set_pointer_capture(event.pointer_id()));
            seek_to(&event);
        }
    };
    let drag = move |event: PointerEvent| {
        if is_held.get_value() {
            seek_to(&event);
        }
    };
    let paths = TickStyle::ALL
        .map(|style| view! { <path class=style.class() d=move || track.with(|track| track.path(style))></path> });
    let fork = move || {
        let at = forked_at?.get()?;
        let x = track.with(|track| track.share_of(at)) * f64::from(TRACK_WIDTH);
        Some(view! { <path class="tick fork" d=format!("M{} 0V{TRACK_HEIGHT}", number(x))></path> }.into_any())
    };
    let left = move || format!("{}%", number(track.with(|track| track.share_of(playback.moment().get())) * 100.0));
    view! {
        <div class="track" role="slider" tabindex="0" node_ref=node
            aria-label=words::TRACK
            aria-valuemin="0"
            aria-valuemax=move || playback.end().get().0.to_string()
            aria-valuenow=move || playback.moment().get().0.to_string()
            aria-valuetext=move || place_words(playback)
            on:keydown=move |event| on_track_key(playback, &event)
            on:pointerdown=press
            on:pointermove=drag
            on:pointerup=move |_| is_held.set_value(false)
            on:pointercancel=move |_| is_held.set_value(false)
        >
            <svg class="track-ticks" viewBox=format!("0 0 {TRACK_WIDTH} {TRACK_HEIGHT}") preserveAspectRatio="none"
                aria-hidden="true">
                <path class="track-line" d=format!("M0 {}H{TRACK_WIDTH}", TRACK_HEIGHT / 2)></path>
                {paths.into_iter().collect_view()}
                {move || fork()}
            </svg>
            <Thumb left=Signal::derive(left)/>
        </div>
    }
}

/// Its place is the CSSOM's: the content security policy forbids style attributes, which a built page would have.
#[component]
fn Thumb(left: Signal<String>) -> impl IntoView {
    let thumb: NodeRef<Div> = NodeRef::new();
    Effect::new(move |_| {
        if let Some(thumb) = thumb.get() {
            let _ = web_sys::HtmlElement::style(&thumb).set_property("left", &left.get());
        }
    });
    view! { <div class="track-thumb" node_ref=thumb></div> }
}

/// A slider's own keys; Home, End and the arrows mean the same everywhere.
fn on_track_key(playback: Playback, event: &KeyboardEvent) {
    const LEAP: usize = 10;
    let moment = playback.moment().get_untracked();
    match event.key().as_str() {
        "ArrowUp" => playback.step(),
        "ArrowDown" => playback.back(),
        "PageUp" => playback.seek(Moment(moment.0 + LEAP)),
        "PageDown" => playback.seek(Moment(moment.0.saturating_sub(LEAP))),
        _ => return,
    }
    event.prevent_default();
    event.stop_propagation();
}

/// What a key asks for, if it is for those who play and not for where it was pressed.
pub(crate) fn asked_by(event: &KeyboardEvent) -> Option<KeyAction> {
    if event.default_prevented() || event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    action_of(&event.key()).filter(|action| !belongs_elsewhere(event, *action))
}

fn on_key(playback: Playback, forking: Option<Forking>, kind: RwSignal<BeatKind>, event: &KeyboardEvent) {
    let Some(action) = asked_by(event).filter(|action| *action != KeyAction::Compare) else { return };
    event.prevent_default();
    match action {
        KeyAction::Compare => {}
        KeyAction::Toggle => playback.toggle(),
        KeyAction::Step => playback.step(),
        KeyAction::Back => playback.back(),
        KeyAction::Next => playback.next_of_kind(kind.get_untracked()),
        KeyAction::Previous => playback.command(PlayerCommand::Previous(kind.get_untracked())),
        KeyAction::Start => playback.seek(Moment::START),
        KeyAction::End => playback.seek_end(),
        KeyAction::Fork => forking.into_iter().for_each(turn),
    }
}

/// Where keys write, choose or press something, they do that and do not play.
fn belongs_elsewhere(event: &KeyboardEvent, action: KeyAction) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let Some(target) = target else { return false };
    let is_in = |selector: &str| target.closest(selector).ok().flatten().is_some();
    if is_in("input, textarea, select, dialog, [contenteditable]") {
        return true;
    }
    match action {
        KeyAction::Toggle => is_in("button, a[href], summary, label, [role='button'], [role='tab']"),
        KeyAction::Step | KeyAction::Back | KeyAction::Start | KeyAction::End => is_in("[role='tab'], [role='radio']"),
        KeyAction::Next | KeyAction::Previous | KeyAction::Fork | KeyAction::Compare => false,
    }
}
