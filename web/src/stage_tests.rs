//! Checks the picture at every stop of every scene, and those on the way there, at the sizes they are read at.

mod buttons;
mod close_ups;
mod cluster;
mod fitting;
mod frames;
mod motion;

use std::collections::BTreeMap;
use std::sync::Arc;

use expect_test::expect;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::{Frame, Terms};
use kafka_lab_picture::ideas::illustrate;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

use crate::content_tests::{file, scenes};
use web_drawing::paint::shape::{Bounds, Plane, Role, collisions, point};
use web_drawing::pictures::close_up::problems_in_box;
use web_drawing::pictures::stage::layers;
use web_drawing::pictures::stage::layout::{Fit, Flanks, Layout, Stop, View, seen_texts};
use web_drawing::pictures::stage::{Subject, still};
use web_lesson::storyboard;
use web_platform::content::{self, SceneText};
use web_playback::player::reel::{Direction, Source};
use web_playback::player::storyboard::Panel;
use web_playback::player::{Beat, Moment};
use web_widgets::by_hand::Clip;

/// The stage in windows of 1366 × 768, 1440 × 900 and 1920 × 1080.
const DESKTOPS: [(f64, f64); 3] = [(893.0, 574.0), (967.0, 682.0), (1_447.0, 845.0)];
/// The least that the page gives a picture in windows of 390 × 664, 360 × 640, 844 × 390, 720 × 450, 1280 × 640 and
/// 1440 × 900. A browser test holds the page to these.
pub(super) const BOXES: [(f64, f64); 6] =
    [(390.0, 316.0), (360.0, 296.0), (500.0, 310.0), (430.0, 360.0), (863.0, 444.0), (967.0, 680.0)];
/// Stages that are as high as their picture, as in a growing embed.
const NARROW_WIDTHS: [f64; 3] = [390.0, 720.0, 820.0];

/// Each problem, with the first place where it was seen.
type Problems = BTreeMap<String, String>;

fn play(script: &str) -> Arc<Run> {
    Arc::new(Run::play(&Script::parse(script).script))
}

fn desktop((width_px, height_px): (f64, f64)) -> View {
    View { height_px: Some(height_px), ..View::of_width(width_px) }
}

fn views() -> impl Iterator<Item = View> {
    NARROW_WIDTHS.map(View::of_width).into_iter().chain(DESKTOPS.map(desktop))
}

fn stops_of(panels: &[Panel]) -> Vec<Stop> {
    panels.iter().map(|panel| panel.stop(Some(illustrate))).collect()
}

/// Each stop, as the stage lays it out.
fn layouts(stops: &[Stop], view: &View) -> Vec<Layout> {
    let view = &View { flanks: Flanks::of_stops(stops, view), ..view.clone() };
    let fits = Fit::of_stops(stops, view);
    let layout = |(stop, fit): (&Stop, Fit)| {
        Layout::of(&stop.frame, &View { fit: view.height_px.map(|_| fit), ..view.at(stop) })
    };
    stops.iter().zip(fits).map(layout).collect()
}

#[test]
fn no_label_overlaps_another_or_is_clipped() {
    let (mut problems, mut checked) = (Problems::new(), 0);
    for scene in scenes() {
        let run = play(&scene.script);
        let mut panels = storyboard::of_steps(&scene, &run);
        let events = Beat::all(&run);
        for panel in &panels {
            check_frames_on_the_way(&scene.slug, panel, &events, &mut problems);
        }
        panels.extend(summary_panel(&scene, &run));
        let stops = stops_of(&panels);
        checked += stops.len();
        for view in views() {
            for ((Stop { frame, .. }, layout), panel) in stops.iter().zip(layouts(&stops, &view)).zip(&panels) {
                for problem in problems_in(frame, &layout).into_iter().chain(overflow(&layout, &view)) {
                    let place = || format!("{}, {:?}, {} px", scene.slug, panel.moment, view.width_px);
                    problems.entry(problem).or_insert_with(place);
                }
            }
        }
    }
    assert!(checked > 200, "only {checked} stops were found");
    assert!(problems.is_empty(), "{problems:#?}");
}

/// The share of the stage that the bodies, the strips and the groups' lanes span.
fn coverage(layout: &Layout, (width_px, height_px): (f64, f64)) -> f64 {
    let boxes = layout.bodies.iter().map(|body| body.bounds).chain(layout.strips.iter().map(|(_, area)| *area));
    let boxes: Vec<Bounds> = boxes.chain(layout.metadata).collect();
    let top = boxes.iter().map(|it| it.y).chain(layout.groups.iter().map(|it| it.top)).fold(f64::MAX, f64::min);
    let bottom = boxes.iter().map(|it| it.bottom()).fold(0.0, f64::max);
    let (left, right) =
        boxes.iter().fold((f64::MAX, 0.0_f64), |(left, right), it| (left.min(it.x), right.max(it.right())));
    (right - left) * (bottom - top) * layout.fit.scale().powi(2) / (width_px * height_px)
}

#[test]
fn each_scenes_fullest_step_covers_half_of_the_stage() {
    for scene in scenes() {
        let stops = stops_of(&storyboard::of_steps(&scene, &play(&scene.script)));
        for size in DESKTOPS.into_iter().filter(|_| !stops.is_empty()) {
            let fullest = layouts(&stops, &desktop(size)).iter().map(|it| coverage(it, size)).fold(0.0, f64::max);
            assert!(fullest >= 0.5, "{} at {size:?}: {fullest}", scene.slug);
        }
    }
}

#[test]
fn logs_stay_in_place_from_stop_to_stop() {
    let mut table = String::new();
    for scene in scenes() {
        let stops = stops_of(&storyboard::of_steps(&scene, &play(&scene.script)));
        let close_ups = close_ups::of_steps(&scene);
        let moves = DESKTOPS.map(|size| {
            let places = |layout: Layout| {
                let scale = layout.fit.scale();
                let rows = layout.tapes.iter().map(|row| (row.id.clone(), (row.cell_top * scale).round() as i64));
                (rows.unzip::<_, _, Vec<_>, Vec<_>>(), (layout.metrics.tape_x * scale).round() as i64, scale)
            };
            let places: Vec<_> = layouts(&stops, &desktop(size)).into_iter().map(places).collect();
            let has_same_logs = |pair: &&[((Vec<_>, _), _, _)]| !pair[0].0.0.is_empty() && pair[0].0.0 == pair[1].0.0;
            places.windows(2).filter(has_same_logs).filter(|pair| pair[0] != pair[1]).count()
                + close_ups::moves_of_logs(&close_ups, size)
        });
        table.push_str(&format!("{}: {moves:?} moves in {} stops\n", scene.slug, stops.len() + close_ups.len()));
    }
    // A log only moves where the stage has no room for what the steps before and after draw around it.
    expect![[r#"
        tracer: [0, 0, 0] moves in 12 stops
        01: [0, 0, 0] moves in 18 stops
        01a: [0, 0, 0] moves in 17 stops
        02: [0, 0, 0] moves in 17 stops
        02a: [0, 0, 0] moves in 17 stops
        03: [1, 1, 1] moves in 16 stops
        04: [2, 1, 4] moves in 23 stops
        04a: [0, 0, 0] moves in 23 stops
        05: [2, 2, 2] moves in 27 stops
        05a: [1, 3, 4] moves in 15 stops
        06: [1, 0, 1] moves in 29 stops
        07: [0, 0, 0] moves in 25 stops
        08: [2, 2, 2] moves in 25 stops
        failing-work: [0, 0, 0] moves in 33 stops
        share-groups: [0, 0, 0] moves in 13 stops
        tiered-storage: [2, 2, 2] moves in 10 stops
        follower-reads: [0, 0, 0] moves in 11 stops
        why-fast: [0, 0, 0] moves in 10 stops
        streams-and-tables: [0, 0, 0] moves in 18 stops
    "#]]
    .assert_eq(&table);
}

#[test]
fn a_knob_keeps_its_place_from_stop_to_stop() {
    let scene: SceneText = file("05.bin");
    let stops = stops_of(&storyboard::of_steps(&scene, &play(&scene.script)));
    let rows = stops.iter().zip(layouts(&stops, &desktop(DESKTOPS[1]))).map(|(Stop { frame, .. }, layout)| {
        let middles = layers::draw(layers::STANDARD, frame, &layout).into_iter().filter_map(|shape| {
            let hit = shape.target.filter(|it| matches!(it.subject, Subject::Knob(_)))?.hit.moved(shape.at);
            Some([hit.center().x, hit.y].map(|px| (px * layout.fit.scale()).round()))
        });
        Vec::from_iter(middles)
    });
    let mut rows = Vec::from_iter(rows.filter(|row| !row.is_empty()));
    assert!(rows.len() > 10, "only {} stops have knobs", rows.len());
    rows.dedup();
    assert_eq!(rows.len(), 1, "{rows:?}");
}

#[test]
fn compacted_records_stay_large_to_the_end_of_their_scene() {
    let scene: SceneText = file("05a.bin");
    let stops = stops_of(&storyboard::of_steps(&scene, &play(&scene.script)));
    for layout in layouts(&stops, &desktop(DESKTOPS[1])) {
        assert!(layout.metrics.cell_width * layout.fit.scale() >= 64.0, "{}", layout.fit.scale());
        assert_eq!(layout.content_width_px, layout.width_px, "the whole log is in view");
    }
}

#[test]
fn a_hidden_broker_still_counts_as_in_sync() {
    let run = Arc::new(Run::play(&Script::parse("version 1\ncluster brokers=3").script));
    let picture = &content::PictureText { ideas: vec!["hide 2".into()], ..Default::default() };
    let direction =
        Direction { picture, unfolded: None, terms: Terms::ALL, asking: false, illustrate: Some(illustrate) };
    let frame = Source::new(&run).lesson_frame(Moment(run.len()), direction);
    let svg = still::picture(layers::STANDARD, &frame, &View::of_width(928.0), "");
    assert!(svg.contains(">ISR {1, 2, 3}<") && !svg.contains(">broker 2<"));
}

fn summary_panel(scene: &SceneText, lesson: &Arc<Run>) -> Option<Panel> {
    let summary =
        scene.summary.as_ref().filter(|it| matches!(it.picture.view, content::View::Logs | content::View::Time))?;
    Some(Panel {
        source: Arc::new(Source::new(&summary.script.as_deref().map_or_else(|| Arc::clone(lesson), play))),
        picture: summary.picture.clone(),
        moment: Moment(summary.picture.moments.end),
        terms: scene.beats.iter().rfind(|step| !step.is_deeper)?.terms,
        asking: false,
        question: None,
    })
}

/// Checks the frames that lead up to a stop, on a phone and on a desktop.
fn check_frames_on_the_way(slug: &str, panel: &Panel, events: &[Beat], problems: &mut Problems) {
    let mut last = Frame::default();
    let phone = View { answer: None, ..desktop(BOXES[1]).at(&panel.stop(Some(illustrate))) };
    for event in panel.picture.moments.clone().filter(|event| !events[*event].routine) {
        let frame = Panel { moment: Moment(event + 1), question: None, ..panel.clone() }.stop(Some(illustrate)).frame;
        for view in [&phone, &desktop(DESKTOPS[1])].into_iter().filter(|_| frame != last) {
            let layout = Layout::of(&frame, view);
            for problem in problems_in(&frame, &layout).into_iter().chain(overflow(&layout, view)) {
                problems.entry(problem).or_insert_with(|| format!("{slug}, event {event}, {} px", view.width_px));
            }
        }
        last = frame;
    }
}

/// Checks a clip's last picture on a phone and on a desktop. Returns what a phone's stage writes in red.
pub(crate) fn assert_clip_fits(clip: &Clip) -> Vec<String> {
    let close_up = clip.picture.close_up(&mut FoldedRun::new(Arc::clone(&clip.run)), clip.moments.end, None);
    let (frame, mut warnings) = (clip.last_frame(), Vec::new());
    for size in [BOXES[5], BOXES[0]] {
        let view = desktop(size).without_buttons();
        let layout = Layout::of(&frame, &view);
        let problems = match &close_up {
            Some(close_up) => problems_in_box(close_up, size),
            None => problems_in(&frame, &layout).into_iter().chain(overflow(&layout, &view)).collect(),
        };
        assert!(problems.is_empty(), "{problems:?} at {size:?}, after {:?} in\n{}", clip.captions, clip.run.script());
        let shapes = layers::draw(layers::STANDARD, &frame, &layout);
        let red = shapes.iter().filter(|shape| close_up.is_none() && shape.class.contains("danger"));
        warnings = red.flat_map(|shape| shape.text_bounds().map(|(text, _)| text.to_owned())).collect();
    }
    warnings
}

fn overflow(layout: &Layout, view: &View) -> Option<String> {
    let height = layout.viewport().height;
    view.height_px.filter(|room| height > room + 0.5).map(|room| format!("{height} px don't fit into {room}"))
}

fn problems_in(frame: &Frame, layout: &Layout) -> Vec<String> {
    let shapes = layers::draw(layers::STANDARD, frame, layout);
    let texts = seen_texts(&shapes, layout);
    let mut problems = collisions(&texts);
    let is_at_end = layout.scroll_px + layout.width_px >= layout.content_width_px;
    for shape in &shapes {
        for (text, area) in shape.text_bounds() {
            let is_clipped = match shape.plane {
                Plane::Scrolled => {
                    is_at_end && area.moved(point(-layout.scroll_px, 0.0)).right() > layout.log_window().right()
                }
                _ => area.x < 0.0 || area.right() > layout.width_px,
            };
            // A record's key and value may be too long for it. Nothing else may lose its end.
            let is_elided = text.ends_with('…') && shape.records.is_empty() && shape.role != Role::Cell;
            if is_clipped || is_elided || area.y < 0.0 || area.bottom() > layout.height_px {
                problems.push(format!("{}: {text} is clipped", shape.key));
            }
        }
    }
    problems.extend(buttons::problems(&shapes, &texts, frame, layout));
    if frame.picture.subject.is_some() && shapes.iter().all(|shape| shape.key != "subject") {
        problems.push(format!("{:?} isn't drawn", frame.picture.subject));
    }
    problems
}
