//! A leader epoch as a coloured disc, which looks the same in the controller, in a leader and on a record.

use kafka_lab_analysis::cast::Cast;
use kafka_lab_model::ids::LeaderEpoch;
use kafka_lab_picture::frame::picture::EpochTick;

use super::instruments::Block;
use super::layout::Metrics;
use crate::paint::path::Path;
use crate::paint::shape::{Point, Shape, TextStyle, label, point, rect};
use crate::paint::text::width_px;

const ON_RECORD_PX: f64 = 8.0;
const PAST_PX: f64 = 11.0;
const ARROW_PX: f64 = 18.0;

/// Neighbouring epochs get different colours.
pub(super) fn class(epoch: LeaderEpoch) -> &'static str {
    const CLASSES: [&str; 5] = ["tone-quiet", "tone-transaction", "tone-accent", "tone-good", "cv-producer"];
    CLASSES[epoch.0.unsigned_abs() as usize % CLASSES.len()]
}

pub(crate) fn disc(key: String, centre: Point, radius: f64, epoch: LeaderEpoch, is_solid: bool) -> Shape {
    let style = if radius > PAST_PX + 4.0 { TextStyle::Large } else { TextStyle::SmallBold };
    let (fill, ink) = if is_solid { ("tone-fill epoch-disc", "flag-words") } else { ("epoch-unused", "tone-fill") };
    Shape::new(key, centre, class(epoch))
        .rect(rect(-radius, -radius, 2.0 * radius, 2.0 * radius), radius, fill)
        .text(label(0.0, style.size_px() * 0.35, epoch.to_string(), ink).styled(style).centred())
}

/// The stamp of the record whose top left corner is at `cell`.
pub(super) fn on_record(key: String, cell: Point, epoch: LeaderEpoch, metrics: &Metrics) -> Shape {
    let corner = metrics.pick(point(-5.0, -1.0), point(-7.5, -4.0)) + point(cell.x + metrics.cell_width, cell.y);
    disc(key, corner, metrics.pick(ON_RECORD_PX, 7.5), epoch, true)
}

fn counter_key(epoch: LeaderEpoch) -> String {
    format!("epoch-tick/{epoch}")
}

pub(super) fn leader_key(epoch: LeaderEpoch) -> String {
    format!("leader-stamp/{epoch}")
}

/// A leader's own stamp, which it gets from the counter.
pub(super) fn of_leader(epoch: LeaderEpoch) -> Block {
    let radius = PAST_PX;
    let stamp = disc(leader_key(epoch), point(radius, radius), radius, epoch, true).entering_from(counter_key(epoch));
    Block::of(stamp, 2.0 * radius, 2.0 * radius)
}

/// The latest ticks that fit, from left to right. A past epoch without records is hollow.
pub(super) fn counter(ticks: &[EpochTick], width: f64, metrics: &Metrics, cast: &Cast) -> Block {
    let radius = metrics.pick(21.0, 14.0);
    let Some((current, past)) = ticks.split_last() else { return Block::default() };
    let leader = current.leader.map_or("no leader".to_owned(), |id| cast.label(format!("broker {id} leads")));
    let words_px = width_px("broker 1 leads", TextStyle::Bold).max(width_px(&leader, TextStyle::Bold)) + 8.0;
    let step = 2.0 * PAST_PX + ARROW_PX;
    let shown = (((width - 2.0 * radius - words_px) / step).max(0.0) as usize).min(past.len());
    let (mut block, mut x) = (Block::default(), 0.0);
    for tick in &past[past.len() - shown..] {
        let arrow = Path::at(PAST_PX + 4.0, 0.0).glyph("h10m-4 -4l4 4l-4 4");
        let shape = disc(counter_key(tick.epoch), point(PAST_PX, radius), PAST_PX, tick.epoch, tick.has_records);
        block.add(Block::of(shape.path(arrow, "epoch-arrow"), step, 2.0 * radius), x, 0.0);
        x += step;
    }
    let mut shape = disc(counter_key(current.epoch), point(radius, radius), radius, current.epoch, true);
    if let Some(previous) = past.last() {
        shape = shape.entering_from(counter_key(previous.epoch));
    }
    block.add(Block::of(shape, 2.0 * radius, 2.0 * radius), x, 0.0);
    let words = Shape::new("epoch-counter".to_owned(), point(8.0, radius), class(current.epoch))
        .text(label(0.0, -3.0, "leader epoch".to_owned(), "quiet"))
        .text(label(0.0, metrics.pick(13.0, 11.0), leader, "tone-fill").styled(TextStyle::Bold));
    block.add(Block::of(words, words_px, 2.0 * radius), block.width, 0.0);
    block
}
