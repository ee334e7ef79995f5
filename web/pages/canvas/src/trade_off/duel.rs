//! Plays two designs side by side, on one clock.

use std::sync::Arc;

use kafka_lab_design::topology::{Duel, Flow, Rival};
use leptos::prelude::*;

use super::words;
use crate::diagram::{self, Contents, Excerpt, brokers};
use web_drawing::host::{Host, Picture, Transition};
use web_drawing::paint::viewport::Viewport;
use web_platform::animation::{use_animation_frames, wants_motion};
use web_playback::cursor::Cursor;
use web_widgets::transport::{play_button, scrubber};

const STEP_MS: usize = 1_000;
/// A longer run is played faster.
const LENGTH_MS_MAX: f64 = 15_000.0;

#[derive(Clone, Copy)]
struct Clock {
    ms: RwSignal<usize>,
    is_playing: RwSignal<bool>,
    length_ms: usize,
}

/// Until they are revealed, the boxes are empty, and nothing says what will happen to them.
pub(super) fn runs(rival: &Rival, is_revealed: bool) -> AnyView {
    let (mut duels, chosen, values) = (Vec::from_iter(rival.duels().cloned()), RwSignal::new(0), rival.values.clone());
    // A run that ends in harm says the most, so it is shown first.
    duels.sort_by_cached_key(|duel| duel.replays.iter().all(|it| it.frame(it.duration_ms()).harm.is_none()));
    let tab = |(index, duel): (usize, &Duel)| {
        view! {
            <button class="button" type="button" aria-pressed=move || (chosen.get() == index).to_string()
                on:click=move |_| chosen.set(index)>{duel.title.clone()}</button>
        }
    };
    let tabs = duels.iter().enumerate().map(tab).collect_view();
    view! {
        <div class="rival-runs" hidden=duels.is_empty()>
            {is_revealed.then(|| view! { <div class="rival-tabs" role="group" aria-label=words::RUNS>{tabs}</div> })}
            <For each=move || [chosen.get()] key=|index| *index children={
                let duels = duels.clone();
                move |index| duels.get(index).map(|duel| pair(duel, &values, is_revealed))
            }/>
        </div>
    }
    .into_any()
}

fn pair(duel: &Duel, values: &[String; 2], is_revealed: bool) -> AnyView {
    let length_ms = duel.replays[0].duration_ms().max(duel.replays[1].duration_ms()) as usize;
    let plays = is_revealed && wants_motion();
    let clock =
        Clock { ms: RwSignal::new(if plays { 0 } else { length_ms }), is_playing: RwSignal::new(plays), length_ms };
    use_animation_frames(clock.is_playing.into(), move |ms| {
        let now = clock.ms.get_untracked() + (ms * (length_ms as f64 / LENGTH_MS_MAX).max(1.0)) as usize;
        if now < length_ms { clock.ms.set(now) } else { clock.seek(length_ms) }
    });
    let sides = [0, 1].map(|index| {
        let replay = Arc::clone(&duel.replays[index]);
        let flow = Memo::new(move |_| if is_revealed { replay.frame(clock.ms.get() as u32) } else { Flow::default() });
        let caption = Memo::new(move |_| flow.read().caption.clone());
        view! {
            <figure>
                <figcaption>{words::SIDES[index]}<b>{values[index].clone()}</b></figcaption>
                {picture(Excerpt::new(duel, index), flow)}
                <p class="rival-caption" hidden=!is_revealed>{move || caption.get()}</p>
            </figure>
        }
    });
    let transport = is_revealed.then(|| {
        let scale = view! { <p class="canvas-scale">{duel.replays[0].scale()}</p> };
        view! { <div class="rival-transport">{play_button(clock)} {scrubber(clock, ().into_any())} {scale}</div> }
    });
    view! { <div class="rival-pair">{sides}</div> {transport} }.into_any()
}

fn picture(excerpt: Excerpt, flow: Memo<Flow>) -> AnyView {
    let (host, loads, focus) = (Host::animated(), excerpt.system.brokers(), excerpt.focus.clone());
    let width = Memo::new(move |_| host.size.get().map(|size| size.width));
    let layout = Memo::new(move |_| width.get().map(|width| excerpt.layout(width)));
    Effect::new(move |_| {
        let (Flow { nodes, harm, survived, transfers, .. }, Some(layout)) = (flow.get(), &*layout.read()) else {
            return;
        };
        let contents = Contents { nodes, harm, survived, focus: Some(focus.clone()), ..Contents::default() };
        let (shapes, viewport) =
            (diagram::shapes(layout, &contents), Viewport::scaled(layout.width, layout.height, 1.0));
        host.update(|surface| {
            surface.show(Picture { shapes, viewport, ..Picture::default() }, Transition::Cut);
            surface.show_clocked(diagram::transfers(layout, &transfers, true));
        });
    });
    let machines = Memo::new(move |_| {
        let (flow, width) = (flow.read(), (width.get().unwrap_or_default() - 32.0).max(100.0));
        let each = flow.brokers.iter().filter_map(|it| Some(brokers::replayed(loads.get(it.broker)?, it, width, None)));
        each.take(3).collect::<String>()
    });
    view! {
        <div class="rival-picture" aria-hidden="true">
            <div node_ref=host.frame>{host.view(&|_| String::new(), None)}</div>
            <div class="rival-brokers" inner_html=move || machines.get()></div>
        </div>
    }
    .into_any()
}

impl Cursor for Clock {
    fn is_playing(self) -> bool {
        self.is_playing.get()
    }

    fn position(self) -> usize {
        self.ms.get()
    }

    fn length(self) -> usize {
        self.length_ms
    }

    fn label(self) -> String {
        format!("{}%", 100 * self.position() / self.length_ms.max(1))
    }

    fn toggle(self) {
        if self.offers_replay() {
            self.ms.set(0);
        }
        self.is_playing.set(!self.is_playing());
    }

    fn seek(self, position: usize) {
        self.is_playing.set(false);
        self.ms.set(position);
    }

    fn step(self) {
        self.seek((self.position() + STEP_MS).min(self.length_ms));
    }

    fn back(self) {
        self.seek(self.position().saturating_sub(STEP_MS));
    }

    fn offers_replay(self) -> bool {
        self.position() >= self.length_ms
    }
}
