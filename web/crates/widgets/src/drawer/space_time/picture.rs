//! The diagram as SVG: lines of the ends, times, messages, marks, and where the stage stands.

use kafka_lab_analysis::words;
use kafka_lab_model::ids::{Endpoint, EventId};
use kafka_lab_picture::frame;
use kafka_lab_picture::frame::{Line, Mark, Passed, SpaceTimeWindow};
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;

use super::geometry::{At, Geometry, Time};
use web_drawing::paint::element::number;
use web_drawing::sentence::seconds;
use web_playback::player::BeatKind;
use web_playback::run::lab::event_at;

/// Idle time from here on is said in the diagram, as on the stage.
const SAID_IDLE_MS: i64 = 1_000;
/// Two times nearer to each other are one.
const TIME_PX: f64 = 66.0;

/// One thing that can be pointed at and focused.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Thing {
    /// Its name in the document.
    pub(super) key: String,
    pub(super) what: What,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum What {
    Message(Line),
    Event(Mark),
}

impl Thing {
    /// Everything of a window, in the order in which it happened.
    pub(super) fn all(window: &SpaceTimeWindow) -> Vec<Thing> {
        let lines = window.lines.iter().map(|line| {
            let ended = line.ended.map_or_else(String::new, |ended| ended.event.0.to_string());
            Thing { key: format!("m{}-{ended}", line.sent.0), what: What::Message(line.clone()) }
        });
        let marks =
            window.marks.iter().map(|mark| Thing { key: format!("e{}", mark.event.0), what: What::Event(*mark) });
        let mut things: Vec<Thing> = lines.chain(marks).collect();
        things.sort_by_key(Thing::event);
        things
    }

    /// The event that it begins with.
    pub(super) fn event(&self) -> EventId {
        match &self.what {
            What::Message(line) => line.sent,
            What::Event(mark) => mark.event,
        }
    }

    /// The events that it is made of.
    pub(super) fn is_of(&self, event: EventId) -> bool {
        match &self.what {
            What::Message(line) => line.sent == event || line.ended.is_some_and(|ended| ended.event == event),
            What::Event(mark) => mark.event == event,
        }
    }

    /// Where a choice leads: a message first to where it leaves, then to where it ends.
    pub(super) fn choice(&self, chosen: Option<EventId>) -> EventId {
        match &self.what {
            What::Message(line) if chosen == Some(line.sent) => line.ended.map_or(line.sent, |ended| ended.event),
            _ => self.event(),
        }
    }

    /// On whose line it begins.
    pub(super) fn end(&self) -> Endpoint {
        match &self.what {
            What::Message(line) => line.message.from,
            What::Event(mark) => mark.at,
        }
    }

    pub(super) fn label(&self, run: &Run) -> String {
        match &self.what {
            What::Message(line) => run.end().names().resolve(frame::line_words(line)),
            What::Event(mark) => event_at(run, mark.event).map(|it| words::story(it).to_string()).unwrap_or_default(),
        }
    }

    /// Its class and its shapes.
    pub(super) fn draw(&self, geometry: &Geometry) -> (String, AnyView) {
        match &self.what {
            What::Message(line) => message(line, geometry),
            What::Event(mark) => event(mark, geometry),
        }
    }
}

/// Whose colour a message and a mark wear.
fn of_end(end: Endpoint) -> &'static str {
    match end {
        Endpoint::Producer(_) => "producer",
        Endpoint::Consumer(_) => "consumer",
        _ => "broker",
    }
}

fn message(line: &Line, geometry: &Geometry) -> (String, AnyView) {
    let (start, end) = geometry.way(line);
    let d = format!("M{}L{}", geometry.point(start), geometry.point(end));
    let (x, y) = geometry.xy(end);
    let (x, y) = (number(x), number(y));
    let tip = match line.ended {
        Some(ended) if ended.delivered => view! { <circle class="tip" cx=x cy=y r="3"></circle> }.into_any(),
        Some(_) => view! { <path class="cross" d=format!("M{x} {y}m-5 -5l10 10m0 -10l-10 10")></path> }.into_any(),
        None => view! { <circle class="tip open" cx=x cy=y r="4"></circle> }.into_any(),
    };
    let middle = At { along: f64::midpoint(start.along, end.along), across: f64::midpoint(start.across, end.across) };
    let (middle_x, middle_y) = geometry.xy(middle);
    let shapes = view! {
        <path class="hit" d=d.clone()></path>
        <path class="way" d=d></path>
        {tip}
        <text class="said" x=number(middle_x + 6.0) y=number(middle_y - 3.0) aria-hidden="true">
            {line.label.clone()}
        </text>
    };
    (format!("message {}", of_end(line.message.from)), shapes.into_any())
}

fn event(mark: &Mark, geometry: &Geometry) -> (String, AnyView) {
    let (x, y) = geometry.xy(geometry.mark(mark));
    let (class, form) = form(geometry.kind(mark.event));
    let at = format!("M{} {}{form}", number(x), number(y));
    let shapes = view! {
        <rect class="hit" x=number(x - 12.0) y=number(y - 12.0) width="24" height="24"></rect>
        <path class="form" d=at></path>
    };
    (format!("event {}", class.unwrap_or(of_end(mark.at))), shapes.into_any())
}

/// What a mark looks like, by form and not by colour alone: a square for an append, a flag for a mark that moved, a
/// diamond for what a client was told or did, a small bar for the rest.
fn form(kind: BeatKind) -> (Option<&'static str>, &'static str) {
    match kind {
        BeatKind::Append => (None, "m-4.5 -4.5h9v9h-9z"),
        BeatKind::MarkMoved => (Some("high-watermark"), "m-1 6v-13l9 4.5l-7.5 4v4.5z"),
        BeatKind::Acknowledged | BeatKind::Read | BeatKind::Committed | BeatKind::Leadership => {
            (None, "m0 -6l5 6l-5 6l-5 -6z")
        }
        BeatKind::Dropped | BeatKind::Fault => (Some("lost"), "m-5 -5l10 10m0 -10l-10 10"),
        BeatKind::Command | BeatKind::Sent | BeatKind::Arrived | BeatKind::Applied | BeatKind::Other => {
            (None, "m-1.5 -5h3v10h-3z")
        }
    }
}

/// The lines of the ends, from edge to edge.
pub(super) fn lanes(geometry: &Geometry) -> AnyView {
    let size = geometry.size();
    let lanes = geometry.ends.iter().map(|end| {
        let across = geometry.across(*end);
        let to = |along| geometry.point(At { along, across });
        let d = format!("M{}L{}", to(0.0), to(size.along));
        view! { <path class=format!("lane {}", of_end(*end)) d=d></path> }
    });
    view! { <g aria-hidden="true">{lanes.collect_view()}</g> }.into_any()
}

/// When virtual time goes on, and how much of it passes where it is much.
pub(super) fn times(window: &SpaceTimeWindow, geometry: &Geometry) -> AnyView {
    let size = geometry.size();
    let room = if geometry.time == Time::Across { TIME_PX } else { TIME_PX / 3.0 };
    let mut said: Vec<(&Passed, f64, bool)> = Vec::new();
    for passed in &window.passed {
        let (along, is_long) = (geometry.of_event(passed.event), passed.passed_ms >= SAID_IDLE_MS);
        let before = said.last().filter(|(_, before, _)| along < before + room);
        match before {
            // Where there is room for one of them, the one after much time is said.
            Some((.., false)) if is_long => drop(said.pop()),
            Some(_) => continue,
            None => {}
        }
        said.push((passed, along, is_long));
    }
    let times = said.into_iter().map(|(passed, along, is_long)| time(passed, along, is_long, size.across, geometry));
    let times: Vec<AnyView> = times.collect();
    view! { <g aria-hidden="true">{times}</g> }.into_any()
}

fn time(passed: &Passed, along: f64, is_long: bool, to: f64, geometry: &Geometry) -> AnyView {
    let (first, anchor) = match geometry.time {
        Time::Across => (16.0, "middle"),
        Time::Down => (0.0, "start"),
    };
    let head = if geometry.time == Time::Across { 20.0 } else { 54.0 };
    let edge = |across| geometry.point(At { along, across });
    let (x, y) = geometry.xy(At { along, across: first });
    let y = if geometry.time == Time::Down { y + 4.0 } else { y - 4.0 };
    // The first one stands whole, too.
    let x = if geometry.time == Time::Across { x.max(TIME_PX / 2.0 - 4.0) } else { x };
    // The time before it was skipped: a gap in all lines.
    let skipped = is_long.then(|| {
        let gap = geometry.point(At { along: along - 16.0, across: head });
        let down = if geometry.time == Time::Across { "v" } else { "h" };
        view! { <path class="skipped" d=format!("M{gap}{down}{}", number(to - head))></path> }
    });
    view! {
        <g class="time-of">
            <path class="time" d=format!("M{}L{}", edge(head), edge(to))></path>
            <text x=number(x) y=number(y) text-anchor=anchor>{seconds(passed.tick)}</text>
            {skipped}
        </g>
    }
    .into_any()
}
