//! Producers and consumers: who they are, what they hold and what they wait for.

use kafka_lab::frame::{Actor, Frame, PendingRecord};
use kafka_lab::ids::Endpoint;
use kafka_lab::words::{Noun, Sentence, Span};

use super::n;
use super::names::urgent_first;
use crate::stage::key_fill;
use crate::stage::labels;
use crate::stage::layout::{ActorRow, Layout, SizeClass};
use crate::stage::shape::{Anchor, Bounds, Line, Shape, TextStyle, point};
use crate::stage::subject::Subject;
use crate::stage::text;

const CHIP_HEIGHT: f64 = 22.0;
const CHIP_GAP: f64 = 4.0;
/// The words of a chip are cut to this.
const CHIP_ROOM: f64 = 80.0;
/// Between the records of two batches.
const BATCH_GAP: f64 = 8.0;
/// From one line of words to the next.
const LINE_PX: f64 = 15.0;
/// With less room than this nothing is said beside the chips.
const WORDS_LEAST: f64 = 40.0;
/// Sets the width of the clients' column on a phone.
const CLIENT_TITLE: &str = "producer p1";

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for row in &layout.actors {
        if let Some(actor) = frame.actors.iter().find(|actor| actor.id == row.id) {
            let (chips, chips_right) = chips(actor, row, layout);
            shapes.push(name(actor, row, chips_right, layout));
            shapes.extend(chips);
        }
    }
    shapes
}

/// Where what an actor holds begins: beside its name.
fn held_x(actor: &Actor, layout: &Layout) -> f64 {
    let metrics = layout.metrics;
    match layout.size {
        SizeClass::Phone => metrics.name_x + text::width_px(longest_name(actor), TextStyle::Bold) + 10.0,
        _ => metrics.tape_x,
    }
}

/// Clients share one column, controllers another.
fn longest_name(actor: &Actor) -> &'static str {
    if matches!(actor.id, Endpoint::Controller(_)) { "controller k1" } else { CLIENT_TITLE }
}

/// "producer checkout", or as much of the name alone as fits in the column.
pub(super) fn title(id: Endpoint, layout: &Layout) -> String {
    let (full, name) = (layout.names.resolve(labels::endpoint(id)), layout.names.resolve(id));
    let room = match layout.size {
        SizeClass::Phone => text::width_px(CLIENT_TITLE, TextStyle::Bold),
        _ => layout.metrics.tape_x - layout.metrics.name_x - 4.0,
    };
    let is_numbered = name == id.to_string();
    if is_numbered || text::width_px(&full, TextStyle::Bold) <= room {
        full
    } else {
        text::elide(&name, TextStyle::Bold, room)
    }
}

/// Its name, and what is said of it: under the chips where the row has a line for that, else after the last of them.
fn name(actor: &Actor, row: &ActorRow, chips_right: f64, layout: &Layout) -> Shape {
    let words = labels::endpoint(actor.id);
    let class = match actor.id {
        Endpoint::Producer(_) => "producer-words",
        Endpoint::Consumer(_) => "consumer-words",
        Endpoint::Broker(_) => "leader-words",
        Endpoint::Controller(_) => "quiet",
    };
    let at = point(layout.metrics.name_x, row.top + 17.0);
    // Chips take the first line where there are any.
    let below = CHIP_HEIGHT + 2.0;
    let (x, lower) = match actor.pending.is_empty() {
        true => (held_x(actor, layout), 0.0),
        false if at.y + below < row.bottom => (held_x(actor, layout), below),
        false => (chips_right + 6.0, 0.0),
    };
    let room = layout.width_px - layout.metrics.lane - x - 4.0;
    let bold = Line {
        at: point(0.0, 0.0),
        anchor: Anchor::Start,
        style: TextStyle::Bold,
        class,
        text: title(actor.id, layout),
    };
    let mut shape = Shape::new(format!("actor/{}", actor.id), at, "actor").fixed().text(bold);
    let mut y = lower;
    let is_tight = layout.size == SizeClass::Phone || flowed(said_of(&actor.lines), room).len() > 1;
    let lines = if is_tight { news_first(actor.lines.clone()) } else { actor.lines.clone() };
    let mut lines = said_of(&lines);
    if layout.size == SizeClass::Phone {
        // Its name already says "producer".
        lines.iter_mut().for_each(|line| *line = line.trim_start_matches("producer ").to_owned());
    }
    for shown in flowed(lines, room) {
        if at.y + y >= row.bottom || room < WORDS_LEAST {
            break;
        }
        shape = shape.text(Line {
            at: point(x - at.x, y),
            anchor: Anchor::Start,
            style: TextStyle::Small,
            class: "quiet",
            text: text::elide(&short_of(&shown, room), TextStyle::Small, room),
        });
        y += LINE_PX;
    }
    let said = said_of(&actor.lines).join(" · ");
    let label = if said.is_empty() { words } else { format!("{words}: {said}") };
    // What it holds is its own.
    let width = match actor.pending.is_empty() {
        true => text::width_px(longest_name(actor), TextStyle::Bold) + 8.0,
        false => chips_right - at.x + 4.0,
    };
    shape.target(Subject::Actor(actor.id), label, Bounds { x: -4.0, y: -17.0, width, height: 24.0 })
}

fn said_of(lines: &[Sentence]) -> Vec<String> {
    lines.iter().map(ToString::to_string).collect()
}

/// An error's name says more than that something failed. If there is room, "last: " still says that it is in the past.
fn short_of(said: &str, room: f64) -> String {
    let Some((what, name)) = said.split_once(": ") else { return said.to_owned() };
    let first_word = what.split(' ').next().unwrap_or(what);
    let fits = |words: &String| text::width_px(words, TextStyle::Small) <= room;
    [said.to_owned(), format!("{first_word}: {name}")].into_iter().find(fits).unwrap_or_else(|| name.to_owned())
}

/// Where only some of it has room: what is amiss, then what became of a producer's records, which is said after its
/// settings and the leader that it knows otherwise.
fn news_first(mut said: Vec<Sentence>) -> Vec<Sentence> {
    let is_setting = |words: &Sentence| matches!(words.spans.as_slice(), [Span::Noun(Noun::Data, _)]);
    let names_leader = |words: &Sentence| words.spans.iter().any(|span| matches!(span, Span::Noun(Noun::Broker(_), _)));
    if let Some(last) = said.iter().position(is_setting).or_else(|| said.iter().position(names_leader)) {
        said.rotate_left(last + 1);
    }
    urgent_first(said)
}

/// What is said of an actor, each part on the first line that has room for it. Often only the first line is shown.
fn flowed(said: Vec<String>, room: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for words in said {
        let has_room = |line: &&mut String| text::width_px(&format!("{line} \u{b7} {words}"), TextStyle::Small) <= room;
        match lines.iter_mut().find(has_room) {
            Some(line) => {
                line.push_str(" \u{b7} ");
                line.push_str(&words);
            }
            None => lines.push(words),
        }
    }
    lines
}

/// The records in a producer's accumulator: in nobody's log yet, hence without an offset. With them, where they end.
fn chips(actor: &Actor, row: &ActorRow, layout: &Layout) -> (Vec<Shape>, f64) {
    let mut shapes = Vec::new();
    let mut x = held_x(actor, layout);
    let right = layout.width_px - layout.metrics.lane - 8.0;
    let width_of = |words: &str| text::width_px(words, TextStyle::Small) + 14.0;
    let whole: f64 = actor.pending.iter().map(|pending| width_of(&chip_words(pending)) + BATCH_GAP).sum();
    // Where there is no room for all, the keys say whose they are.
    let is_tight = x + whole > right;
    let mut batch_left = None;
    for (index, pending) in actor.pending.iter().enumerate() {
        let words = match &pending.key {
            Some(key) if is_tight => text::elide(key, TextStyle::Small, CHIP_ROOM),
            _ => chip_words(pending),
        };
        let width = width_of(&words);
        let left = actor.pending.len() - index;
        let more = format!("+{left} more");
        let tail = if left > 1 { text::width_px(&more, TextStyle::Small) + 8.0 } else { 0.0 };
        if pending.begins_batch {
            shapes.extend(batch_left.map(|left| bracket(actor, row, left, x)));
            x += if index == 0 { 0.0 } else { BATCH_GAP };
            batch_left = Some(x);
        }
        if x + width + tail > right {
            let key = format!("pending-more/{}", actor.id);
            shapes.push(Shape::new(key, point(x + 4.0, row.top + 17.0), "pending").fixed().text(Line {
                at: point(0.0, 0.0),
                anchor: Anchor::Start,
                style: TextStyle::Small,
                class: "quiet",
                text: more.clone(),
            }));
            x += text::width_px(&more, TextStyle::Small) + 8.0;
            break;
        }
        let area = Bounds { x: 0.5, y: 0.5, width: width - 1.0, height: CHIP_HEIGHT - 1.0 };
        let shape = Shape::new(format!("pending/{}", pending.record), point(x, row.top + 2.0), "pending").fixed();
        shapes.push(shape.rect(area, 2.5, key_fill::class(pending.key.as_deref())).text(Line {
            at: point(7.0, 15.0),
            anchor: Anchor::Start,
            style: TextStyle::Small,
            class: "cell-key",
            text: words,
        }));
        x += width + CHIP_GAP;
    }
    shapes.extend(batch_left.map(|left| bracket(actor, row, left, x)));
    (shapes, x)
}

/// Over the records of a batch, as on the tapes.
fn bracket(actor: &Actor, row: &ActorRow, left: f64, right: f64) -> Shape {
    let key = format!("pending-batch/{}/{}", actor.id, n(left));
    let width = (right - left - CHIP_GAP).max(0.0);
    Shape::new(key, point(left, row.top), "pending").fixed().path(format!("M0 0V-3H{}V0", n(width)), "batch-bracket")
}

/// Long keys and values are cut: a chip is a reminder, not the record.
fn chip_words(pending: &PendingRecord) -> String {
    let value = pending.value.as_deref().unwrap_or("null");
    let words = pending.key.as_deref().map_or_else(|| value.to_owned(), |key| format!("{key} {value}"));
    text::elide(&words, TextStyle::Small, CHIP_ROOM)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_past_error_is_only_reduced_to_its_name_as_a_last_resort() {
        let whole = "last error: NOT_ENOUGH_REPLICAS";
        for fits in [whole, "last: NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS"] {
            assert_eq!(short_of(whole, text::width_px(fits, TextStyle::Small)), fits);
        }
    }
}
