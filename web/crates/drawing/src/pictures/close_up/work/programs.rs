//! A program, with the order that its poll loop or each of its workers has in hand.

use kafka_lab_picture::close_up::{Hand, HandState, Timer, WorkProgram};
use kafka_lab_picture::cluster::Health;
use kafka_lab_picture::record_card::RecordLocation;

use super::super::drawing::{BAND, Drawing, Status, style};
use super::super::tight::GAP;
use super::layout::{CARD_HEIGHT_MIN, ROW_HEIGHT_MAX, SLIM_BAND};
use super::logs::order_shape;
use crate::kit::log;
use crate::kit::machine::{self, Band};
use crate::kit::mark::meter;
use crate::kit::record::State;
use crate::paint::shape::{Bounds, Line, Origin, Point, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::width_px;

/// A narrower hand has no room for words beside its order.
const WORDS_WIDTH: f64 = 140.0;
/// A lower one only has its headline.
const TWO_LINES_HEIGHT: f64 = 38.0;

/// One program takes the whole area, and several are rows.
pub(super) fn places(area: Bounds, count: usize) -> impl Iterator<Item = Bounds> {
    let pitch = (area.height + GAP) / count.max(1) as f64;
    let height = if count > 1 { (pitch - GAP).min(ROW_HEIGHT_MAX) } else { area.height };
    let y = move |index: usize| area.y + pitch * index as f64 + (pitch - GAP - height) / 2.0;
    (0..count).map(move |index| Bounds { y: y(index), height, ..area })
}

/// Returns the orders in hand, which have to lie on top of everything that they pass.
pub(super) fn add(drawing: &mut Drawing, program: &WorkProgram, bounds: Bounds) -> Vec<Shape> {
    let body = add_machine(drawing, program, bounds);
    let pitch = body.width / program.hands.len().max(1) as f64;
    let mut held = Vec::new();
    for (index, hand) in program.hands.iter().enumerate() {
        let key = format!("hand/{}/{index}", program.body.name);
        let area = Bounds { x: body.x + pitch * index as f64, width: pitch, ..body };
        let layout = match program.hands.len() {
            1 if area.width >= WORDS_WIDTH => HandLayout::with_words(hand, area),
            1 => HandLayout::without_words(area, String::new()),
            _ => HandLayout::without_words(area, format!("worker {}", index + 1)),
        };
        let slot = layout.slot;
        if matches!(program.body.health, Health::Up | Health::Frozen) {
            drawing.add(log::slot(Shape::new(key.clone(), Point::default(), ""), slot));
            drawing.add_from(Some(Point::default()), progress(&key, hand, layout.track));
        }
        // Each line is a shape of its own, so that none slides over another.
        for (name, line) in layout.lines {
            let shape = Shape::new(format!("{key}/{name}"), Point::default(), tone(hand));
            drawing.add_from(Some(Point::default()), shape.text(line));
        }
        let Some(order) = &hand.order else { continue };
        let cell =
            drawing.records.iter().find(|it| it.location == RecordLocation::new(order.partition, None, order.offset));
        let from = cell.filter(|_| !drawing.is_flowing()).map_or(slot, |cell| cell.bounds);
        let shape = order_shape(format!("{key}/{}", order.origin), order, ("", State::Plain), slot);
        let origin = Some(Origin::Offset(point(from.x - slot.x, from.y - slot.y)));
        held.push(Shape { origin, ..shape.holding(Some(order.origin), Point::default()) });
        drawing.add_copy(Some(order.partition), order.offset, slot);
    }
    held
}

/// Returns the area of its hands.
fn add_machine(drawing: &mut Drawing, program: &WorkProgram, bounds: Bounds) -> Bounds {
    let it = &program.body;
    if bounds.height <= ROW_HEIGHT_MAX {
        let band = if bounds.width < 160.0 { machine::ROW_BAND } else { 98.0 };
        return grow(drawing.add_row(it, bounds, band), -3.0);
    }
    let (band, padding) = if bounds.height >= CARD_HEIGHT_MIN { (BAND, machine::PADDING) } else { (SLIM_BAND, 5.0) };
    if band == BAND && bounds.width >= 216.0 {
        drawing.add_body(it, bounds, Status::Beside, "");
    } else {
        let ((class, icon), marked) = (style(it), drawing.marked(it));
        let texts = [drawing.cast.name(&it.name), drawing.cast.label(&marked.status)];
        let chassis = machine::chassis(it.full_name(), bounds, Band::Top(band), class);
        let shape = machine::band_nameplate(chassis, icon, [&texts[0], &texts[1]], (bounds.width, band));
        drawing.add(drawing.with_alert(it, shape));
        drawing.machines.push((it.target, bounds));
        drawing.add_button(it, bounds);
    }
    grow(Bounds { y: bounds.y + band, height: bounds.height - band, ..bounds }, -padding)
}

fn tone(hand: &Hand) -> &'static str {
    match hand.state {
        HandState::Crashed { .. } => "tone-danger",
        HandState::Backoff(_) | HandState::Delayed(_) | HandState::Forwarding => "tone-warning",
        _ => "tone-good",
    }
}

/// How far its attempt or its wait has come. Each has its own key, so that the bar never runs backwards.
fn progress(key: &str, hand: &Hand, track: Bounds) -> Shape {
    let (stage, timer) = match hand.state {
        HandState::Working { timer, .. } => ("work", timer),
        HandState::Backoff(timer) | HandState::Delayed(timer) => ("wait", timer),
        _ => ("idle", Timer { left_ms: 1, total_ms: 1 }),
    };
    let offset = hand.order.as_ref().map_or(-1, |order| order.offset);
    let shape = Shape::new(format!("{key}/{stage}/{offset}/{}", hand.failed_attempts), Point::default(), tone(hand));
    meter(shape, track, (timer.total_ms - timer.left_ms, timer.total_ms), "tone-fill")
}

struct HandLayout {
    slot: Bounds,
    track: Bounds,
    /// Each with the name of its place.
    lines: Vec<(&'static str, Line)>,
}

impl HandLayout {
    /// The order is at the left.
    fn with_words(hand: &Hand, area: Bounds) -> HandLayout {
        let (is_high, has_crashed) = (area.height >= 74.0, matches!(hand.state, HandState::Crashed { .. }));
        let side = if is_high { 52.0 } else { area.height.min(44.0) };
        let top = area.y + ((area.height - side - if is_high { 22.0 } else { 0.0 }) / 2.0).floor();
        let slot = rect(area.x + 2.0, top, side.max(36.0), side);
        let x = slot.right() + 10.0;
        let (track, baselines) = match is_high {
            true => (rect(slot.x, slot.bottom() + 14.0, area.width - 4.0, 8.0), [top + 21.0, top + 41.0]),
            false => (rect(x, slot.bottom() - 5.0, area.right() - x - 2.0, 5.0), [top + 12.0, top + side - 12.0]),
        };
        let [headline, detail] = hand.lines();
        let headline = label(x, baselines[0], headline, if has_crashed { "tone-fill" } else { "" });
        let mut lines =
            vec![("headline", headline.styled(TextStyle::Bold)), ("detail", label(x, baselines[1], detail, "quiet"))];
        lines.truncate(if side < TWO_LINES_HEIGHT { 1 } else { 2 });
        lines.retain(|(_, line)| width_px(&line.text, line.style) <= area.right() - x);
        HandLayout { slot, track, lines }
    }

    /// The order is above its progress, and under its `name` if there is room.
    fn without_words(area: Bounds, name: String) -> HandLayout {
        const NAME_LINE: f64 = 18.0;
        let has_name = !name.is_empty() && area.height >= 70.0 && width_px(&name, TextStyle::Small) + 4.0 <= area.width;
        let (above, below) = (if has_name { NAME_LINE } else { 0.0 }, if area.height >= 50.0 { 12.0 } else { 5.0 });
        let height = (area.height - above - below).min(48.0);
        let width = (area.width - 4.0).min(height.max(40.0));
        let top = area.y + above + ((area.height - above - below - height) / 2.0).floor();
        let (slot, thickness) = (rect(area.center().x - width / 2.0, top, width, height), (below / 2.0).round());
        let track = rect(slot.x, slot.bottom() + below - thickness, width, thickness);
        let name = ("name", label(area.center().x, top - 7.0, name, "quiet").centred());
        HandLayout { slot, track, lines: if has_name { vec![name] } else { Vec::new() } }
    }
}
