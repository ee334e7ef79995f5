//! A toy's readout: its figures, and the chart under them.

use std::ops::Range;

use kafka_lab_play::toy::{Bar, Chart, ChartKind, Lane, MoveMark, Toy, WorldFrame};

use super::{GAP, columns, stack, take_top};
use crate::kit::record::{Face, Record};
use crate::kit::{key_fill, machine};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Line, Point, Shape, TextStyle, grow, label, point, rect};
use crate::paint::text::{self, width_px};
use crate::pictures::stage::layout::NARROW_WORLD_PX;

const LINE: f64 = 18.0;
/// For figures that must leave room for the ISR's tag under them.
const TIGHT_LINE: f64 = 14.0;
const INSET: f64 = 8.0;
const FIGURE_GAP: f64 = 14.0;
/// Left of a chart, for the numbers of its scale.
const AXIS: f64 = 32.0;
const LANE_NAME: f64 = 68.0;
/// From a narrow world's edge to the end of its producer's chip.
const WRITER_PX: f64 = 121.0;
const PLOT_PX_MIN: f64 = 28.0;

fn tone(toy: &Toy, index: usize) -> &'static str {
    match (toy.readout.figures[index].is_harm, toy.readout.chart, index) {
        (true, ..) => "tone-danger",
        (false, Some(ChartKind::Trend), 0) => "tone-accent",
        (false, Some(ChartKind::Trend), _) => "tone-warning",
        (false, ..) => "tone-normal",
    }
}

/// Each figure, centred on its own height, with its width.
fn figures(prefix: &str, toy: &Toy, world: &WorldFrame, style: TextStyle) -> Vec<(Shape, f64)> {
    let is_legend = toy.readout.chart == Some(ChartKind::Trend);
    let figures = toy.readout.figures.iter().zip(&world.figures).enumerate();
    let figure = figures.map(|(index, (figure, (number, text)))| {
        let is_calm = figure.is_harm && *number == 0 && !is_legend;
        let class = if is_calm { "tone-normal" } else { tone(toy, index) };
        // A label stays in place while its number grows to two digits.
        let x = width_px(text, style).max(width_px("00", style));
        let baseline = 0.35 * style.size_px();
        let shape = Shape::new(format!("{prefix}figure/{index}"), Point::default(), class)
            .text(label(x, baseline, text.clone(), "tone-fill").styled(style).right_aligned())
            .text(label(x + 5.0, baseline, figure.label.clone(), if is_legend { "tone-fill" } else { "tone-text" }));
        (shape, x + 5.0 + width_px(&figure.label, TextStyle::Small))
    });
    figure.collect()
}

fn total_width(figures: &[(Shape, f64)]) -> f64 {
    figures.iter().map(|(_, width)| width + FIGURE_GAP).sum::<f64>() - FIGURE_GAP
}

/// From the left, and on further lines where the area is too narrow. Returns how many lines they take.
fn place(shapes: &mut Vec<Shape>, figures: Vec<(Shape, f64)>, line: Bounds) -> f64 {
    let (mut x, mut lines) = (line.x, 1.0);
    for (mut shape, width) in figures {
        if x > line.x && x + width > line.right() + 0.5 {
            (x, lines) = (line.x, lines + 1.0);
        }
        shape.at = point(x, line.center().y + (lines - 1.0) * line.height);
        shapes.push(shape);
        x += width + FIGURE_GAP;
    }
    lines
}

fn title(key: String, text: &str, line: Bounds, style: TextStyle) -> Shape {
    let text = label(0.0, 0.35 * style.size_px(), text.to_owned(), "tone-fill").styled(style);
    Shape::new(key, point(line.x, line.center().y), "tone-normal").text(text)
}

/// A world's name and its figures, in one line if they fit and else in two. Returns their height, and whether each line
/// has room.
pub(super) fn heading(
    shapes: &mut Vec<Shape>,
    prefix: &str,
    toy: &Toy,
    world: &WorldFrame,
    area: Bounds,
) -> (f64, bool) {
    let (style, height) = if area.width < 420.0 { (TextStyle::Bold, LINE) } else { (TextStyle::Large, 26.0) };
    let name_style = if area.width < 420.0 { TextStyle::Bold } else { TextStyle::Medium };
    let (figures, line) = (figures(prefix, toy, world, style), Bounds { height, ..area });
    let (width, name) = (total_width(&figures), width_px(&world.name, name_style));
    if world.name.is_empty() {
        let x = (line.center().x - width / 2.0).max(line.x);
        return (height * place(shapes, figures, Bounds { x, width: line.right() - x, ..line }), true);
    }
    shapes.push(title(format!("{prefix}name"), &world.name, line, name_style));
    // A narrow world has room for short figures beside its producer, one above the other.
    if line.width + GAP < NARROW_WORLD_PX && figures.iter().all(|(_, width)| *width <= line.width - WRITER_PX) {
        let widest = figures.iter().map(|(_, width)| *width).fold(0.0, f64::max);
        place(shapes, figures, rect(line.right() - widest, line.bottom() - 1.0, widest, TIGHT_LINE));
        // The stage begins with a gap, which may lie under the name's descenders.
        return (height - 3.0, name <= line.width);
    }
    let lines = match name + width + FIGURE_GAP <= line.width {
        true => place(shapes, figures, Bounds { x: line.right() - width, width, ..line }),
        false => 1.0 + place(shapes, figures, line.moved(point(0.0, height))),
    };
    (height * lines, name.max(width) <= line.width)
}

/// Draws the title and the figures, and returns their height. The title is left out if they don't fit in one line.
fn head(shapes: &mut Vec<Shape>, toy: &Toy, world: &WorldFrame, area: Bounds, is_large: bool) -> f64 {
    let (style, height) = if is_large { (TextStyle::Large, 24.0) } else { (TextStyle::Bold, LINE) };
    let (figures, line) = (figures("", toy, world, style), Bounds { height, ..area });
    let (text, width) = (&toy.readout.title, total_width(&figures));
    if width_px(text, TextStyle::Bold) + width + FIGURE_GAP > area.width {
        return height * place(shapes, figures, line);
    }
    shapes.push(title("title".to_owned(), text, line, TextStyle::Bold));
    height * place(shapes, figures, Bounds { x: line.right() - width, width, ..line })
}

/// Returns whether its chart has the height that it needs.
pub(super) fn card(shapes: &mut Vec<Shape>, toy: &Toy, world: &WorldFrame, place: Bounds) -> bool {
    let ground = Shape::new("readout".to_owned(), point(place.x, place.y), "");
    shapes.push(ground.rect(Bounds { x: 0.0, y: 0.0, ..place }, machine::RADIUS, "machine-body"));
    let is_large = place.width >= 560.0 && place.height >= 120.0;
    let mut area = grow(place, if is_large { -INSET } else { -5.0 });
    let height = head(shapes, toy, world, area, is_large);
    take_top(&mut area, height, 2.0);
    let plot = rect(area.x + AXIS, area.y + 5.0, area.width - AXIS, area.height - 9.0);
    let share_of_time = |period: &Range<i64>, mark: &MoveMark| share_of(period, mark.at);
    match &world.chart {
        Some(Chart::Bars { bars, slots, top, line, moves }) => {
            let has_labels = bars.iter().any(|bar| !bar.label.is_empty());
            let plot = Bounds { height: plot.height - if has_labels { 12.0 } else { 0.0 }, ..plot };
            shapes.push(axis(plot, &top.1));
            shapes.extend(bars.iter().zip(columns(plot, *slots, 0.0)).map(|(it, place)| bar(it, place, top.0)));
            let line = line.as_ref().map(|(value, text)| threshold(plot, *value as f64 / top.0 as f64, text));
            let taken = Vec::from_iter(line.iter().flat_map(|it| it.text_bounds().map(|(_, area)| area)));
            shapes.extend(line);
            shapes.extend(marks(moves, plot, taken, &|mark| mark.at as f64 / *slots as f64));
            plot.height >= PLOT_PX_MIN
        }
        Some(Chart::Lines { lines, period, top, moves }) => {
            shapes.push(axis(plot, &top.to_string()));
            let line = |(index, points): (usize, &Vec<_>)| trend(index, tone(toy, index), points, plot, period, *top);
            shapes.extend(lines.iter().enumerate().map(line));
            shapes.extend(marks(moves, plot, Vec::new(), &|mark| share_of_time(period, mark)));
            plot.height >= PLOT_PX_MIN
        }
        Some(Chart::Lanes { lanes, period, moves }) => {
            for (it, place) in lanes.iter().zip(stack(area, lanes.len(), 1.0)) {
                lane(shapes, it, place, period);
            }
            // The lanes leave no room for a mark's label.
            let plot = Bounds { x: area.x + LANE_NAME, width: area.width - LANE_NAME, ..area };
            shapes.extend(marks(moves, plot, vec![area], &|mark| share_of_time(period, mark)));
            area.height >= 14.0 * lanes.len() as f64
        }
        None => true,
    }
}

/// A line for each of the learner's moves. The latest get their labels first, wherever nothing is `taken`.
fn marks(moves: &[MoveMark], plot: Bounds, mut taken: Vec<Bounds>, share: &dyn Fn(&MoveMark) -> f64) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for mark in moves.iter().rev() {
        let at = point(plot.x + plot.width * share(mark), plot.y);
        let shape = Shape::new(format!("move/{}", mark.id), at, "tone-normal");
        let shape = shape.path(Path::at(0.0, 0.0).vertical_to(plot.height), "move-line");
        let words = |x| label(x, 12.0, mark.label.clone(), "tone-text haloed");
        let is_free = |line: &Line| {
            let area = text::bounds(line).moved(at);
            area.x >= plot.x && area.right() <= plot.right() && taken.iter().all(|it| !it.overlaps(grow(area, 2.0)))
        };
        let line = [words(-4.0).right_aligned(), words(4.0)].into_iter().find(is_free);
        taken.extend(line.iter().map(|line| text::bounds(line).moved(at)));
        shapes.insert(0, line.into_iter().fold(shape, Shape::text));
    }
    shapes
}

fn axis(plot: Bounds, top: &str) -> Shape {
    let number = |y, text: &str| label(-5.0, y + 4.0, text.to_owned(), "tone-text").right_aligned();
    let lines = Path::at(0.0, 0.0).horizontal_to(plot.width).move_to(0.0, plot.height).horizontal_to(plot.width);
    let shape = Shape::new("axis".to_owned(), point(plot.x, plot.y), "").path(lines, "guide-line");
    shape.text(number(0.0, top)).text(number(plot.height, "0"))
}

fn bar(bar: &Bar, place: Bounds, top: i64) -> Shape {
    let (width, height) = ((place.width * 0.78).min(96.0), (place.height * bar.value as f64 / top as f64).max(2.0));
    let area = rect(-width / 2.0, -height, width, height);
    let class = if bar.has_failed { "tone-danger missing" } else { "tone-good" };
    let shape = Shape::new(format!("bar/{}", bar.id), point(place.center().x, place.bottom()), class);
    let hue = key_fill::hue(bar.key.as_deref());
    let shape = match () {
        () if !bar.label.is_empty() => shape.rect(area, 2.0, "tone-fill"),
        () if (bar.is_open || bar.has_failed) && height >= 8.0 => {
            Record::coloured(hue, Face::Blank).striped(!bar.has_failed).draw(shape, area)
        }
        () => shape.rect(area, 2.0, hue.swatch),
    };
    shape.text(label(0.0, 14.0, bar.label.clone(), "tone-text").centred())
}

fn threshold(plot: Bounds, share: f64, text: &str) -> Shape {
    let shape = Shape::new("threshold".to_owned(), point(plot.x, plot.bottom() - plot.height * share), "tone-normal");
    let baseline = if share > 0.7 { 14.0 } else { -5.0 };
    let text = label(plot.width, baseline, format!("goal: {text}"), "wire-words").right_aligned();
    shape.path(Path::at(0.0, 0.0).horizontal_to(plot.width), "turn-line").text(text)
}

/// From 0 to 1.
fn share_of(period: &Range<i64>, at: i64) -> f64 {
    ((at - period.start) as f64 / (period.end - period.start) as f64).clamp(0.0, 1.0)
}

fn trend(
    index: usize,
    class: &'static str,
    points: &[(i64, i64)],
    plot: Bounds,
    period: &Range<i64>,
    top: i64,
) -> Shape {
    let place = |(at, value): &(i64, i64)| {
        point(plot.width * share_of(period, *at), plot.height * (1.0 - *value as f64 / top as f64))
    };
    let path = Path::through(&Vec::from_iter(points.iter().map(place)));
    Shape::new(format!("trend/{index}"), point(plot.x, plot.y), class).path(path, "tone-bar")
}

fn lane(shapes: &mut Vec<Shape>, lane: &Lane, place: Bounds, period: &Range<i64>) {
    let name = Shape::new(format!("lane/{}", lane.name), point(place.x, place.center().y), "");
    shapes.push(name.text(label(0.0, 4.0, lane.name.clone(), "tone-text")));
    let height = place.height.min(26.0);
    for (index, span) in lane.spans.iter().enumerate() {
        let [left, right] =
            [span.period.start, span.period.end].map(|at| (place.width - LANE_NAME) * share_of(period, at));
        if right - left < 1.0 {
            continue;
        }
        // The oldest span's start moves with the chart, so it can't identify the span.
        let since = if left < 8.0 { -(index as i64) } else { span.period.start };
        let key = format!("lane/{}/{}/{since}", lane.name, span.label);
        let (class, fill) = match span.owner {
            Some(_) => ("tone-normal", key_fill::class_at(span.owner)),
            None => ("tone-danger", "tone-region"),
        };
        let shape = Shape::new(key, point(place.x + LANE_NAME + left, place.center().y), class);
        let fits = width_px(&span.label, TextStyle::Small) + 8.0 <= right - left;
        let text = label(5.0, 4.0, if fits { span.label.clone() } else { String::new() }, "tone-fill");
        shapes.push(shape.rect(rect(0.0, -height / 2.0, right - left, height), 3.0, fill).text(text));
    }
}
