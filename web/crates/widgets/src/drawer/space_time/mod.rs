//! Space-time: who there is, what travels between them and what happens where, up to the moment that is shown and as
//! far as it has been seen. What is still to come is not told: it would answer the questions of the lesson.

mod geometry;
mod picture;

use std::sync::Arc;

use kafka_lab_analysis::words;
use kafka_lab_model::ids::EventId;
use kafka_lab_picture::frame::{self, SpaceTimeWindow, chain};
use leptos::html::{Details, Div};
use leptos::prelude::*;
use web_sys::{HtmlElement, KeyboardEvent};

use geometry::{At, Geometry, Time};
use picture::{Thing, lanes, times};

use web_drawing::host::key_of;
use web_drawing::paint::element::number;
use web_drawing::sentence::sentence;
use web_platform::events::{consume, has_modifier, use_window_event};
use web_platform::focus::{blur, focus};
use web_platform::late::{Late, chunk};
use web_platform::words::{drawer as drawer_words, space_time as say};
use web_playback::player::{Moment, Schedule};
use web_playback::run::lab::Lab;

/// So many things are drawn before the moment that is shown, and a quarter as many after it.
const THINGS_MOST: usize = 120;
/// Narrower than this, time goes down.
const ACROSS_FROM_PX: f64 = 560.0;

/// The panel; its code is fetched when it is first opened. `to_why` opens the panel that tells the chain.
#[component]
pub(super) fn SpaceTime(lab: Lab, to_why: Callback<()>) -> impl IntoView {
    view! { <Late class="spacetime" part=move || diagram(lab, to_why)/> }
}

chunk! { spacetime:
fn diagram(lab: Lab, to_why: Callback<()>) -> AnyView {
    view! { <Diagram lab to_why/> }.into_any()
}
}

/// A handle that is copied freely.
#[derive(Clone, Copy)]
struct Panel {
    lab: Lab,
    routine: RwSignal<bool>,
    /// Where the reader looks, if not at the moment that is shown.
    around: RwSignal<Option<usize>>,
    window: Memo<SpaceTimeWindow>,
    geometry: Memo<Geometry>,
    /// The event that the drawer speaks of with its causes; nothing while the run plays.
    chain: Memo<(Option<EventId>, Vec<EventId>)>,
    /// The one thing that the Tab key reaches.
    stop: RwSignal<Option<String>>,
}

impl Panel {
    fn new(lab: Lab, width: ReadSignal<f64>) -> Self {
        let (routine, around) = (RwSignal::new(false), RwSignal::new(None::<usize>));
        let moment = lab.playback.moment;
        let diagram = Memo::new(move |_| Arc::new(frame::SpaceTime::of(&lab.run())));
        let seen = lab.use_furthest_moment();
        Effect::new(move |_| {
            moment.track();
            around.set(None);
        });
        let window = Memo::new(move |_| {
            let around = around.get().unwrap_or_else(|| moment.get().0);
            diagram.get().window(around, seen.get().1, THINGS_MOST, routine.get())
        });
        let clock = Memo::new(move |_| Arc::new(Schedule::of(lab.playback.reel.get().beats, routine.get())));
        let geometry = Memo::new(move |_| {
            let time = if width.get() < ACROSS_FROM_PX { Time::Down } else { Time::Across };
            window.with(|window| Geometry::new(window, clock.get(), time, width.get()))
        });
        let chain = Memo::new(move |_| {
            let event = if lab.playback.playing.get() { None } else { lab.event().map(|event| event.id) };
            (event, event.map(|event| chain(&lab.run(), event)).unwrap_or_default())
        });
        Panel { lab, routine, around, window, geometry, chain, stop: RwSignal::new(None) }
    }

    /// Where the Tab key enters: where it was last, or at the newest thing.
    fn stop(self) -> Option<String> {
        let stop = self.stop.get();
        self.window.with(|window| {
            let things = Thing::all(window);
            let kept = things.iter().position(|thing| Some(&thing.key) == stop.as_ref());
            things.get(kept.unwrap_or_else(|| things.len().saturating_sub(1))).map(|thing| thing.key.clone())
        })
    }

    fn choose(self, key: &Option<String>) {
        let things = self.window.with_untracked(Thing::all);
        let Some(thing) = things.iter().find(|thing| Some(&thing.key) == key.as_ref()) else { return };
        let event = thing.choice(untrack(|| self.lab.chosen()));
        self.stop.set(Some(thing.key.clone()));
        self.lab.choose(event);
    }

    fn on_key(self, event: &KeyboardEvent) {
        let Some(key) = key_of(event).filter(|_| !has_modifier(event)) else { return };
        let things = self.window.with_untracked(Thing::all);
        let Some(here) = things.iter().position(|thing| thing.key == key) else { return };
        let is_down = self.geometry.with_untracked(|geometry| geometry.time == Time::Down);
        let next = match (event.key().as_str(), is_down) {
            ("Enter" | " ", _) => {
                self.choose(&Some(key));
                None
            }
            ("ArrowRight", false) | ("ArrowDown", true) => things.get(here + 1),
            ("ArrowLeft", false) | ("ArrowUp", true) => here.checked_sub(1).and_then(|before| things.get(before)),
            ("ArrowUp", false) | ("ArrowLeft", true) => self.beside(&things, here, false),
            ("ArrowDown", false) | ("ArrowRight", true) => self.beside(&things, here, true),
            ("Home", _) => things.first(),
            ("End", _) => things.last(),
            ("Escape", _) => {
                blur(event);
                None
            }
            _ => return,
        };
        consume(event);
        if let Some(next) = next {
            self.stop.set(Some(next.key.clone()));
            focus(&format!(".spacetime-svg [data-key=\"{}\"]", next.key));
        }
    }

    /// The nearest thing on the line of another end: the next one that way.
    fn beside(self, things: &[Thing], here: usize, after: bool) -> Option<&Thing> {
        self.geometry.with_untracked(|geometry| {
            let place = |thing: &Thing| geometry.across(thing.end());
            let (from, along) = (place(&things[here]), geometry.of_event(things[here].event()));
            let is_that_way = |thing: &&Thing| if after { place(thing) > from } else { place(thing) < from };
            let far = |thing: &Thing| {
                (place(thing) - from).abs() * 1_000.0 + (geometry.of_event(thing.event()) - along).abs()
            };
            things.iter().filter(is_that_way).min_by(|one, other| far(one).total_cmp(&far(other)))
        })
    }
}

#[component]
fn Diagram(lab: Lab, to_why: Callback<()>) -> impl IntoView {
    let frame: NodeRef<Div> = NodeRef::new();
    let (width, set_width) = signal(0.0);
    let measure = move || {
        // The frame may be wider than what is around it: it scrolls.
        let around = frame.get_untracked().and_then(|frame| frame.parent_element());
        around.into_iter().for_each(|around| set_width.set(f64::from(around.client_width())));
    };
    Effect::new(move |_| {
        frame.track();
        measure();
    });
    use_window_event(leptos::ev::resize, move |_| measure());
    let panel = Panel::new(lab, width);
    let is_down = Memo::new(move |_| panel.geometry.with(|geometry| geometry.time == Time::Down));
    view! {
        {super::story::routine_checkbox(panel.routine)}
        <Said lab to_why/>
        <div class="spacetime-frame" class:down=move || is_down.get() node_ref=frame>
            <Names panel/>
            <Picture panel/>
        </div>
        <Further panel/>
        <InWords panel/>
    }
}

/// The event that the drawer speaks of, and the way to why.
#[component]
fn Said(lab: Lab, to_why: Callback<()>) -> impl IntoView {
    let said = move || match lab.event() {
        Some(event) => sentence(lab.playback.cast().sentence(words::story(&event))),
        None => drawer_words::NOTHING_YET.into_any(),
    };
    view! {
        <p class="spacetime-said">
            <span>{move || said()}</span> " "
            <button class="button-plain" type="button" on:click=move |_| to_why.run(())>{say::WHY}</button>
        </p>
    }
}

/// Who there is, at the beginning of their lines.
#[component]
fn Names(panel: Panel) -> impl IntoView {
    let names = move || {
        let (ends, whole) = panel.geometry.with(|geometry| (geometry.ends.clone(), geometry.has_room_for_names()));
        let names = ends.into_iter().map(|end| {
            let name =
                panel.lab.playback.cast().label(panel.lab.run().end().names().resolve(words::endpoint_name(end)));
            if whole {
                return view! { <li>{name}</li> }.into_any();
            }
            let letters = short(&name);
            view! { <li><abbr title=name>{letters}</abbr></li> }.into_any()
        });
        names.collect_view()
    };
    view! { <ol class="spacetime-names">{move || names()}</ol> }
}

/// A thing of the diagram where it is drawn.
#[derive(Clone)]
struct Placed {
    /// Changes when it must be drawn anew.
    key: String,
    thing: Thing,
    label: String,
    geometry: Geometry,
}

impl Placed {
    fn all(panel: Panel) -> Vec<Placed> {
        let geometry = panel.geometry.get();
        let (run, branch) = (panel.lab.run(), panel.lab.branch().0);
        let (place, size) = (geometry.along(Moment(0)), geometry.size());
        let things = panel.window.with(Thing::all).into_iter().map(|thing| {
            let key = format!("{branch} {} {} {}", thing.key, number(place), number(size.across));
            let open = matches!(&thing.what, picture::What::Message(line) if line.ended.is_none());
            // What is on its way is drawn to the edge, which moves.
            let key = if open { format!("{key} {}", number(size.along)) } else { key };
            Placed { key, label: thing.label(&run), thing, geometry: geometry.clone() }
        });
        things.collect()
    }
}

#[component]
fn Picture(panel: Panel) -> impl IntoView {
    let size = move |of: fn((f64, f64)) -> f64| panel.geometry.with(|all| number(of(all.xy(all.size()))));
    let back = move || {
        let geometry = panel.geometry.get();
        view! { {lanes(&geometry)} {panel.window.with(|window| times(window, &geometry))} }
    };
    let now = move || {
        panel.geometry.with(|geometry| {
            let along = geometry.along(panel.lab.playback.moment.get());
            let edge = |across| geometry.point(At { along: along + 5.0, across });
            format!("M{}L{}", edge(0.0), edge(geometry.size().across))
        })
    };
    let scroller: NodeRef<Div> = NodeRef::new();
    // What is shown now stays in view.
    Effect::new(move |_| {
        let moment = panel.lab.playback.moment.get();
        let (along, time) = panel.geometry.with(|geometry| (geometry.along(moment), geometry.time));
        let Some(scroller) = scroller.get() else { return };
        request_animation_frame(move || reveal(&scroller, along, time));
    });
    view! {
        <div class="spacetime-scroll" role="group" aria-label=say::LABEL node_ref=scroller>
            <svg class="spacetime-svg" role="none"
                width=move || size(|(x, _)| x) height=move || size(|(_, y)| y)
                on:click=move |event| panel.choose(&key_of(&event))
                on:keydown=move |event| panel.on_key(&event)>
                <g>{move || back()}</g>
                <path class="now" aria-hidden="true" d=move || now()></path>
                <g>
                    <For each=move || Placed::all(panel) key=|placed| placed.key.clone() let:placed>
                        <Drawn panel placed/>
                    </For>
                </g>
            </svg>
        </div>
    }
}

/// Something that can be pointed at, focused and chosen.
#[component]
fn Drawn(panel: Panel, placed: Placed) -> impl IntoView {
    let Placed { thing, label, geometry, .. } = placed;
    let title = label.clone();
    let (class, shapes) = thing.draw(&geometry);
    let (of_chain, of_current, key) = (thing.clone(), thing.clone(), thing.key.clone());
    let in_chain = move || panel.chain.with(|(_, chain)| chain.iter().any(|event| of_chain.is_of(*event)));
    let is_current = move || panel.chain.with(|(event, _)| event.is_some_and(|event| of_current.is_of(event)));
    let is_stop = move || panel.stop().as_deref() == Some(&key);
    view! {
        <g class=class class:in-chain=move || in_chain() data-key=thing.key role="button" aria-label=label
            aria-current=move || is_current().then_some("true") tabindex=move || if is_stop() { "0" } else { "-1" }>
            <title>{title}</title>
            {shapes}
        </g>
    }
}

/// Ways to what lies before and after what is drawn.
#[component]
fn Further(panel: Panel) -> impl IntoView {
    let to = move |label, around: usize| {
        view! {
            <button class="button" type="button" on:click=move |_| panel.around.set(Some(around))>{label}</button>
        }
    };
    let ways = move || {
        let window = panel.window.get();
        let before = window.more_before.then(|| to(say::EARLIER, window.from));
        let after = window.more_after.then(|| to(say::LATER, window.to + THINGS_MOST));
        let any = before.is_some() || after.is_some();
        any.then(|| view! { <p class="spacetime-further">{before} {after}</p> })
    };
    view! { {move || ways()} }
}

/// The diagram in words, for who does not see it and for who would rather read.
#[component]
fn InWords(panel: Panel) -> impl IntoView {
    let is_open = RwSignal::new(false);
    let details: NodeRef<Details> = NodeRef::new();
    let told = move || {
        let told = || panel.window.with(|window| frame::describe_space_time(window, &panel.lab.run()));
        if is_open.get() { told() } else { String::new() }
    };
    view! {
        <details class="spacetime-words" node_ref=details
            on:toggle=move |_| is_open.set(details.get_untracked().is_some_and(|details| details.open()))>
            <summary>{say::IN_WORDS}</summary>
            <p class="spacetime-told">{move || told()}</p>
        </details>
    }
}

/// "b1" for "broker 1", "p1" for "producer p1".
fn short(name: &str) -> String {
    let last = name.rsplit(' ').next().unwrap_or(name);
    let is_number = last.starts_with(|letter: char| letter.is_ascii_digit());
    name.chars().take(usize::from(is_number)).chain(last.chars()).collect()
}

fn reveal(place: &HtmlElement, along: f64, time: Time) {
    const MARGIN: f64 = 40.0;
    #[expect(clippy::cast_possible_truncation, reason = "a place on a screen")]
    match time {
        Time::Across => {
            let (from, width) = (f64::from(place.scroll_left()), f64::from(place.client_width()));
            if along < from + MARGIN || along > from + width - MARGIN {
                place.set_scroll_left((along - width * 0.75).round() as i32);
            }
        }
        Time::Down => {
            // The panel scrolls, not the picture.
            let Ok(Some(panel)) = place.closest(".drawer-panel") else { return };
            let (top, view) = (place.get_bounding_client_rect().top(), panel.get_bounding_client_rect());
            let y = top + along;
            if y < view.top() + MARGIN || y > view.bottom() - MARGIN {
                let to = f64::from(panel.scroll_top()) + y - view.top() - view.height() * 0.75;
                panel.set_scroll_top(to.round() as i32);
            }
        }
    }
}
