//! Leader epochs: a band under the cells that one leadership wrote, with its number (KIP-101). A leader's epoch that
//! has no record yet gets a dashed band where its first one will go.

use kafka_lab_model::ids::Offset;
use kafka_lab_picture::frame::{EpochBand, Frame, ReplicaRole, Tape, TapeId};

use super::{readers, tape_key};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Line, Shape, TextStyle, label, point};
use crate::paint::text;
use crate::pictures::stage::epoch_stamp;
use crate::pictures::stage::layout::{Layout, SizeClass, TapeRow};

/// Closer to a band's end, its words would run into the next one's.
const BETWEEN: f64 = 4.5;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let rows = layout.rows(frame).filter(|(tape, row)| has_bands(frame, tape, row.has_details, layout));
    rows.flat_map(|(tape, row)| bands(frame, tape, row, layout)).collect()
}

/// A brief picture leaves them out where the records' stamps say the same.
pub(in crate::pictures::stage) fn has_bands(frame: &Frame, tape: &Tape, has_details: bool, layout: &Layout) -> bool {
    !tape.epochs.is_empty() && has_details && !(layout.metrics.is_brief() && frame.picture.has_epoch_stamps)
}

pub(super) fn stamp_key(tape: &Tape, offset: Offset) -> String {
    format!("epoch-stamp/{}/{offset}", tape_key(&tape.id))
}

/// Each record's epoch, on its corner. A leader's new record gets it from the leader's own stamp.
pub fn stamps(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (tape, row) in layout.rows(frame).filter(|_| frame.picture.has_epoch_stamps) {
        for cell in tape.cells.iter().filter(|cell| cell.offset < tape.log_end && layout.shows(cell.offset)) {
            let Some(band) = tape.epochs.iter().rfind(|band| band.start <= cell.offset) else { continue };
            let corner = point(layout.x_from_offset(cell.offset), row.cell_top);
            let stamp = epoch_stamp::on_record(stamp_key(tape, cell.offset), corner, band.epoch, &layout.metrics);
            let is_leader = tape.role == ReplicaRole::Leader;
            shapes.push(if is_leader { stamp.entering_from(epoch_stamp::leader_key(band.epoch)) } else { stamp });
        }
    }
    shapes
}

fn bands(frame: &Frame, tape: &Tape, row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    let taken = readers::taken(tape, row, layout);
    let drop = baseline(layout);
    // A band that begins out of sight has its number where it can be seen.
    let seen_from = if layout.scroll_px > 0.0 { layout.scroll_px + layout.metrics.tape_x } else { f64::MIN };
    let empty = empty_epoch(tape);
    let all = || tape.epochs.iter().chain(&empty);
    let last_end = tape.log_end.plus(i64::from(empty.is_some()));
    let ends = all().skip(1).map(|band| band.start).chain([last_end]);
    let mut shapes = Vec::new();
    for (band, end) in all().zip(ends) {
        let start = band.start.max(Offset(layout.visible.start));
        if end <= start {
            continue;
        }
        let left = layout.x_from_offset(start);
        let right = layout.x_from_offset(end) - (layout.metrics.pitch - layout.metrics.cell_width);
        let key = format!("epoch/{}/{}", tape_key(&tape.id), band.epoch);
        let class = if end > tape.log_end { "epoch-band epoch-empty" } else { "epoch-band" };
        let colour = if frame.picture.has_epoch_stamps { epoch_stamp::class(band.epoch) } else { "epoch" };
        let mut shape = Shape::new(key, point(left, row.epoch_top), colour)
            .path(Path::at(0.0, drop - 11.5).horizontal_to(right - left), class);
        // A band of one narrow cell has room for less.
        let right = if end < last_end { right - BETWEEN } else { right };
        let right = right.min(layout.content_width_px - layout.metrics.log_inset - 2.0);
        let is_tight = layout.size == SizeClass::Phone && all().count() > 1;
        for name in ["epoch ", "ep. ", ""].into_iter().skip(is_tight.into()) {
            let words = format!("{name}{}", band.epoch);
            if let Some(x) = free_place(&words, left.max(seen_from), right, row.epoch_top + drop, &taken) {
                shape = shape.text(line(words, x - left, drop));
                break;
            }
        }
        shapes.push(shape);
    }
    shapes
}

/// The epoch in which this replica leads, if the last record of its log is from an earlier one.
fn empty_epoch(tape: &Tape) -> Option<EpochBand> {
    let belief = tape.standing.as_ref()?.belief.filter(|belief| tape.id == TapeId::Broker(belief.leader))?;
    // Otherwise the epoch's records may be out of sight, or cleaned away.
    let shows_last = tape.cells.iter().any(|cell| cell.offset.plus(1) == tape.log_end);
    (shows_last && tape.epochs.last()?.epoch < belief.epoch)
        .then_some(EpochBand { epoch: belief.epoch, start: tape.log_end })
}

/// From the row's top to the baseline of its words.
fn baseline(layout: &Layout) -> f64 {
    if layout.size == SizeClass::Phone { 14.0 } else { 17.0 }
}

fn line(text: String, x: f64, y: f64) -> Line {
    label(x, y, text, "epoch-number")
}

/// The first place in the band at which the words touch no reader's mark; `None` if there is none.
fn free_place(words: &str, left: f64, right: f64, y: f64, taken: &[Bounds]) -> Option<f64> {
    const CLEAR: f64 = 1.0;
    let mut x = left;
    // Each mark can push the words on once.
    for _ in 0..=taken.len() {
        let here = text::bounds(&line(words.to_owned(), x, y));
        let here = Bounds { width: here.width + CLEAR, ..here };
        match taken.iter().find(|mark| mark.overlaps(here)) {
            None => break,
            Some(mark) => x = mark.right() + 5.0,
        }
    }
    (x + text::width_px(words, TextStyle::Small) <= right).then_some(x)
}

#[cfg(test)]
mod tests {
    use kafka_lab_model::ids::LeaderEpoch;
    use kafka_lab_picture::frame::ReaderMarkKind;

    use super::*;
    use crate::pictures::stage::layout::View;
    use crate::pictures::stage::sample;

    #[test]
    fn an_epoch_keeps_its_number_when_a_reader_is_at_its_first_record() {
        let mut frame = sample::cluster();
        let tape = &mut frame.tapes[1];
        tape.epochs[1].epoch = LeaderEpoch(11);
        tape.marks = vec![sample::reader(1, ReaderMarkKind::Position, tape.epochs[1].start.0)];
        let shapes = layer(&frame, &Layout::of(&frame, &View::of_width(390.0)));
        let band = shapes.iter().filter(|shape| shape.key == "epoch/b2/11");
        assert_eq!(band.flat_map(Shape::text_bounds).map(|(words, _)| words).collect::<Vec<_>>(), ["11"]);
    }

    #[test]
    fn only_the_leader_shows_an_epoch_that_has_no_record_yet() {
        let mut frame = sample::cluster();
        assert!(frame.tapes.iter().all(|tape| empty_epoch(tape).is_none()), "epoch 5 has records");
        for belief in frame.tapes[1..].iter_mut().filter_map(|tape| tape.standing.as_mut()?.belief.as_mut()) {
            belief.epoch = LeaderEpoch(6);
        }
        let layout = Layout::of(&frame, &View::of_width(928.0));
        let shapes = layer(&frame, &layout);
        let drawn = shapes
            .iter()
            .filter(|shape| shape.key.as_str().ends_with("/6"))
            .map(|shape| (shape.key.as_str(), shape.at.x));
        assert_eq!(drawn.collect::<Vec<_>>(), [("epoch/b3/6", layout.x_from_offset(frame.tapes[2].log_end))]);
    }
}
