//! A truncation: a cut through the log, and the dropped records, which slide off its end.

use kafka_lab_model::ids::Offset;
use kafka_lab_picture::frame::picture::{Annotation, Tone};
use kafka_lab_picture::frame::{Frame, Tape, Term};

use super::{cells, epochs, tape_key};
use crate::kit::record::{self, tone_class};
use crate::paint::path::Path;
use crate::paint::shape::{Shape, TextStyle, label, point};
use crate::paint::text;
use crate::pictures::stage::epoch_stamp;
use crate::pictures::stage::layout::{Layout, TapeRow};

/// The caption counts them and the spoken text names them, so a long run of them needn't widen the picture.
const DROPPED_MAX: usize = 3;
/// How far the dropped records sink below the log.
const SINK_PX: f64 = 7.0;

/// The columns of a log's dropped records. An empty one separates them from the log, before and after it is refilled.
pub(in crate::pictures::stage) fn columns(frame: &Frame, tape: &Tape) -> impl Iterator<Item = Offset> + use<> {
    let dropped = frame.picture.annotations_of(&tape.id).find_map(|annotation| match annotation {
        Annotation::Truncation { at, dropped, .. } => Some((*at, dropped.len().min(DROPPED_MAX) as i64)),
        _ => None,
    });
    let (at, count) = dropped.unwrap_or_default();
    let first = at.plus(1).max(tape.drawn_end()).plus(1);
    (0..count).map(move |index| first.plus(index))
}

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let cuts = layout.rows(frame).flat_map(|(tape, row)| truncation(frame, tape, row, layout));
    epoch_end(frame, layout).into_iter().chain(cuts).collect()
}

/// It starts in the leader's log, and grows through the follower's when the answer arrives there.
fn epoch_end(frame: &Frame, layout: &Layout) -> Option<Shape> {
    let end_in = |tape: &Tape| {
        frame.picture.annotations_of(&tape.id).find_map(|annotation| match annotation {
            Annotation::EpochEnd { at } => Some(*at),
            _ => None,
        })
    };
    let rows: Vec<_> = layout.rows(frame).filter_map(|(tape, row)| Some((end_in(tape)?, row))).collect();
    let ((at, top), (_, bottom)) = (rows.first()?, rows.last()?);
    let line = Path::at(0.0, top.cell_top - 6.0).vertical_to(bottom.cell_bottom + 6.0);
    let shape = Shape::new(format!("epoch-end/{at}"), point(layout.border_x(*at), 0.0), tone_class(Tone::Accent));
    Some(shape.path(line, "tone-bar"))
}

fn truncation(frame: &Frame, tape: &Tape, row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for annotation in frame.picture.annotations_of(&tape.id) {
        let Annotation::Truncation { at, dropped, label: words } = annotation else { continue };
        let key = |kind: &str, offset: Offset| format!("{kind}/{}/{offset}", tape_key(&tape.id));
        let mut end = tape.drawn_end();
        for (index, ((record, epoch), column)) in (0..).zip(dropped.iter().zip(columns(frame, tape))) {
            let (offset, corner) = (at.plus(index), point(layout.x_from_offset(column), row.cell_top + SINK_PX));
            let shape =
                record::parcel(&layout.key_colours, key("dropped", offset), corner, record, layout.metrics.cell());
            let shape = record::strike(shape, layout.metrics.cell(), "tone-line");
            shapes.push(Shape { class: "tone-danger dropped", ..shape }.entering_from(cells::key(tape, offset)));
            if frame.picture.has_epoch_stamps {
                let stamp = epoch_stamp::on_record(key("dropped-stamp", offset), corner, *epoch, &layout.metrics);
                shapes.push(stamp.entering_from(epochs::stamp_key(tape, offset)));
            }
            end = column.plus(1);
        }
        let (x, height) = (layout.border_x(*at), layout.metrics.cell_height);
        let tone = if dropped.is_empty() { Tone::Accent } else { Tone::Danger };
        let mut cut = Shape::new(key("cut", *at), point(x, row.cell_top), tone_class(tone));
        if !dropped.is_empty() {
            cut = cut.path(Path::at(0.0, -6.0).vertical_to(height + 6.0), "tone-bar is-cut");
        }
        // The words for the log end and for a divergence go in the same place, as does a compact picture's answer.
        let is_asked = layout.metrics.detail.is_some() && layout.answer_span(&tape.id).is_some();
        let is_free = !tape.terms.contains(Term::LogEndOffset) && !is_asked;
        let words_x = layout.x_from_offset(end) + 14.0;
        let lines = text::wrap(words, TextStyle::Small, 110.0);
        let width = lines.iter().map(|line| text::width_px(line, TextStyle::Small)).fold(0.0, f64::max);
        if is_free && words_x + width <= layout.content_width_px - layout.metrics.log_inset - 4.0 {
            let top = height / 2.0 + 11.0 - 7.0 * lines.len() as f64;
            for (line, y) in lines.into_iter().zip((0_u8..).map(|index| top + 14.0 * f64::from(index))) {
                cut = cut.text(label(words_x - x, y, line, "tone-text"));
            }
        }
        shapes.push(cut);
    }
    shapes
}
