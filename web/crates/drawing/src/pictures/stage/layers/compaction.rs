//! What the log cleaner makes of a compacted log: how far it is clean, what is dirty, and, while it is at work, the
//! latest offset of each key.

use kafka_lab_analysis::words::clock;
use kafka_lab_model::ids::Offset;
use kafka_lab_picture::frame::{CompactionView, Frame, Tape, dirty_words};

use super::tape_key;
use crate::kit::key_fill;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Line, Shape, TextStyle, label, point};
use crate::paint::text;
use crate::pictures::stage::layout::{Layout, SizeClass, TapeRow};

/// From the row's top to the line that a part is, to its words, and to what stands below.
const LINE_Y: f64 = 4.0;
const WORDS_Y: f64 = 17.0;
const BELOW_Y: f64 = 26.0;
const CHIP_HEIGHT: f64 = 18.0;

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (tape, row) in layout.rows(frame) {
        if let Some(view) = &tape.compaction {
            shapes.extend(parts(tape, view, row, layout));
            match &view.latest {
                Some(latest) => shapes.extend(offset_map(tape, latest, row, layout)),
                None => shapes.extend(horizons(tape, view, row, layout)),
            }
        }
    }
    shapes
}

/// Under the cells: what is clean, what is dirty, and what is still being written.
fn parts(tape: &Tape, view: &CompactionView, row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    let begin = tape.log_start.max(layout.origin);
    let dirty = dirty_words(view);
    let parts = [
        ("clean", begin, view.clean_to, vec!["clean".to_owned()]),
        ("dirty", view.clean_to.max(begin), view.cleanable_to, vec![dirty, "dirty".to_owned()]),
        (
            "active",
            view.cleanable_to.max(begin),
            tape.log_end,
            vec!["being written to".to_owned(), "written to".to_owned()],
        ),
    ];
    let seen_from = if layout.scroll_px > 0.0 { layout.scroll_px + layout.metrics.tape_x } else { f64::MIN };
    let drawn = parts.into_iter().filter(|(_, from, to, _)| from < to).map(|(name, from, to, wordings)| {
        let left = layout.x_from_offset(from);
        let right = layout.x_from_offset(to) - (layout.metrics.pitch - layout.metrics.cell_width);
        let class = match name {
            "clean" => "clean-part",
            "dirty" => "dirty-part",
            _ => "active-part",
        };
        let key = format!("compaction/{}/{name}", tape_key(&tape.id));
        let shape = Shape::new(key, point(left, row.clean_top), "compaction")
            .path(Path::at(0.0, LINE_Y).horizontal_to(right - left), class);
        // A part that begins out of sight has its words where they can be seen.
        let words_x = left.max(seen_from);
        let fits = |words: &String| words_x + text::width_px(words, TextStyle::Small) <= right + 4.0;
        match wordings.into_iter().find(fits) {
            Some(words) => shape.text(line(words, words_x - left, WORDS_Y)),
            None => shape,
        }
    });
    drawn.collect()
}

/// The cleaner's notes: each key, and where it stands last.
fn offset_map(tape: &Tape, latest: &[Offset], row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    const GAP: f64 = 6.0;
    const PADDING: f64 = 6.0;
    let mut x = layout.metrics.tape_x;
    let end = layout.log_window().right();
    let mut shapes = Vec::new();
    if layout.size == SizeClass::Wide {
        let shape = Shape::new(format!("latest-words/{}", tape_key(&tape.id)), point(0.0, row.clean_top), "compaction");
        let words = line("latest offsets".to_owned(), x, BELOW_Y + 13.0);
        x = text::bounds(&words).right() + GAP;
        shapes.push(shape.fixed().text(words));
    }
    for cell in tape.cells.iter().filter(|cell| latest.contains(&cell.offset)) {
        let key = cell.key.as_deref();
        let words = format!("{} {}", text::elide(key.unwrap_or("null"), TextStyle::Small, 60.0), cell.offset);
        let width = text::width_px(&words, TextStyle::Small) + 2.0 * PADDING;
        if x + width > end {
            break;
        }
        let box_ = Bounds { x: 0.5, y: 0.5, width: width - 1.0, height: CHIP_HEIGHT - 1.0 };
        let name = format!("latest/{}/{}", tape_key(&tape.id), key.unwrap_or("null"));
        let shape = Shape::new(name, point(x, row.clean_top + BELOW_Y), "compaction").fixed();
        shapes.push(
            shape
                .rect(box_, 2.5, key_fill::hue_in(&layout.key_colours, key).face)
                .text(Line { class: "cell-key on-key", ..line(words, PADDING, CHIP_HEIGHT - 5.0) }),
        );
        x += width + GAP;
    }
    shapes
}

/// Until when a tombstone is safe, as far as there is room for it.
fn horizons(tape: &Tape, view: &CompactionView, row: &TapeRow, layout: &Layout) -> Vec<Shape> {
    let mut free_from = f64::MIN;
    let mut shapes = Vec::new();
    for (offset, from) in view.horizons.iter().filter(|(offset, _)| layout.shows(*offset)) {
        let x = layout.x_from_offset(*offset);
        let words = format!("can be removed after {}", clock(*from));
        let x =
            x.min(layout.content_width_px - layout.metrics.log_inset - 4.0 - text::width_px(&words, TextStyle::Small));
        if x < free_from {
            continue;
        }
        free_from = x + text::width_px(&words, TextStyle::Small) + 8.0;
        let key = format!("horizon/{}/{offset}", tape_key(&tape.id));
        let shape = Shape::new(key, point(x, row.clean_top), "compaction");
        shapes.push(shape.text(line(words, 0.0, BELOW_Y + 9.0)));
    }
    shapes
}

fn line(text: String, x: f64, y: f64) -> Line {
    label(x, y, text, "quiet")
}
