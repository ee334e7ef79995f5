//! Wherever a picture has to scroll, it comes to rest on the step's subject. A machine's button is inside it.

use std::collections::BTreeSet;

use web_drawing::paint::shape::Ink;
use web_drawing::pictures::close_up::lesson_picture;
use web_drawing::pictures::stage::sight;

use super::{
    DESKTOPS, SMALL_LAPTOP, View, close_ups, desktop, layouts, play, problems_in, scenes, stops_of, storyboard,
};

/// The stage in a window of 390 × 664, and in Share's frame in a 720 px column.
const PHONE: (f64, f64) = (390.0, 347.0);
/// During a question, the score and the caption make way.
const PHONE_ASKING_PX: f64 = 400.0;
const EMBED: (f64, f64) = (424.0, 568.0);

#[test]
fn every_stops_subject_is_in_view() {
    let (mut problems, mut checked) = (Vec::new(), 0);
    for scene in scenes() {
        let panels = storyboard::of_steps(&scene, &play(&scene.script));
        let stops = stops_of(&panels);
        for size in [DESKTOPS[1], SMALL_LAPTOP, PHONE, EMBED] {
            let view = if size == PHONE { View::of_width(size.0) } else { desktop(size) };
            for (((frame, _), layout), panel) in stops.iter().zip(layouts(&stops, &view)).zip(&panels) {
                let Some((top, bottom)) = sight::essence(frame, &layout) else {
                    continue;
                };
                let seen = if size == PHONE && layout.answer.is_some() { PHONE_ASKING_PX } else { size.1 }
                    / layout.fit.scale();
                let scroll = sight::scrolled_to(&sight::priorities(frame, &layout), seen)
                    .unwrap()
                    .min(layout.height_px - seen)
                    .max(0.0);
                let hidden = (scroll - top).max(0.0) + (bottom - scroll - seen).max(0.0);
                checked += 1;
                // The other sizes are checked for collisions with the frames in between.
                problems.extend((size == EMBED).then(|| problems_in(frame, &layout)).into_iter().flatten());
                if hidden > 0.5 {
                    let (step, subject) =
                        (panel.picture.since.clone().unwrap_or_default(), panel.picture.subjects.join(", "));
                    problems.push(format!("{}/{step} at {}: {hidden:.0} px of {subject} hidden", scene.slug, size.0));
                }
            }
        }
    }
    assert!(checked > 700, "only {checked} subjects were found");
    assert!(problems.is_empty(), "{problems:#?}");
}

/// A close-up scrolls to its subject, so that only has to be drawn, and to fit.
#[test]
fn every_close_ups_subject_is_drawn_and_fits_the_stage() {
    let (mut problems, mut checked) = (BTreeSet::new(), 0);
    for (step, close_up) in scenes().iter().flat_map(close_ups::of_steps) {
        for size @ (width, height) in [DESKTOPS[1], SMALL_LAPTOP, PHONE, EMBED] {
            let (shapes, viewport) = lesson_picture(&close_up, (width, (size != PHONE).then_some(height)));
            match shapes.iter().find(|it| it.key == "subject").and_then(|it| it.inks.first()) {
                Some(Ink::Rect { bounds, .. }) if bounds.height * viewport.scale <= height => checked += 1,
                Some(Ink::Rect { bounds, .. }) => {
                    _ = problems.insert(format!("{step} at {width}: {} px", bounds.height))
                }
                _ => _ = problems.insert(format!("{step}: {:?} isn't drawn", close_up.subject)),
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
    assert!(checked > 500, "only {checked} subjects were found");
}
