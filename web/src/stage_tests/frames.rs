//! Plays every step frame by frame, as the page does. No moving record hides anything, and none is in a log while it is
//! still on its way there.

use std::sync::Arc;

use kafka_lab_content::pacing::clock::Schedule;
use kafka_lab_content::picture::Pacing;
use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::{FlyingMessage, Frame, TapeId};
use kafka_lab_picture::ideas::illustrate;
use kafka_lab_sim::timeline::{Run, Side};
use web_drawing::animator::screen::Screen;
use web_drawing::pictures::close_up::lesson_picture;
use web_drawing::pictures::stage::layers;
use web_drawing::pictures::stage::layout::{Fit, Flanks, Layout, View};
use web_drawing::pictures::stage::playing::{Pace, Playing};
use web_platform::content::{PictureText, SceneText};
use web_playback::player::storyboard::Panel;
use web_playback::player::{Beat, Moment};

use super::{BOXES, DESKTOPS, Problems, desktop, play, scenes, stops_of, storyboard};

const FRAME_MS: usize = 20;
/// The stage in windows that are 1440 and 390 px wide.
const SIZES: [(f64, f64); 2] = [DESKTOPS[1], BOXES[0]];

/// Each picture with the index of each size. CI watches every ninth of these.
fn sample<T: Clone>(pictures: impl Iterator<Item = T>) -> impl Iterator<Item = (T, usize)> {
    let all = pictures.flat_map(|picture| [(picture.clone(), 0), (picture, 1)]);
    all.step_by(if std::env::var_os("LAB_FULL").is_some() { 1 } else { 9 })
}

fn schedule(scene: &SceneText, run: &Arc<Run>) -> Schedule {
    Schedule::of(Pacing::of(&scene.beats).apply(&Beat::all(run), run), false)
}

/// The clock of each frame, and the moment that it shows.
fn frames(schedule: &Schedule, picture: &PictureText) -> impl Iterator<Item = (f64, Moment)> {
    let [start, end] = [picture.moments.start, picture.moments.end].map(Moment);
    let clocks = (schedule.rest_ms(start) as usize..=schedule.rest_ms(end) as usize).step_by(FRAME_MS);
    clocks.map(move |ms| (ms as f64, schedule.moment_at(ms as f64).clamp(start, end)))
}

/// The messages whose records have entered a log since the earlier frame, although they haven't arrived.
fn early_copies(before: &Frame, frame: &Frame) -> Vec<String> {
    let has = |frame: &Frame, message: &FlyingMessage| {
        let own = frame.tapes.iter().filter(|tape| matches!(tape.id, TapeId::Broker(id) if message.id.to == id.into()));
        own.flat_map(|tape| &tape.cells).any(|cell| message.records.iter().any(|it| cell.record == Some(it.record)))
    };
    let copies = frame.messages.iter().filter(|it| matches!(it.id.from, Endpoint::Broker(_)));
    let early = copies.filter(|it| has(frame, it) && !has(before, it) && before.tapes.len() == frame.tapes.len());
    early.map(|it| format!("the records of {} are in the log before it", it.id)).collect()
}

/// Returns in how many frames a record was on its way.
fn watch(panel: &Panel, schedule: &Schedule, mut view: View, report: &mut dyn FnMut(String)) -> usize {
    let (mut screen, mut playing, mut travelled) = (Screen::default(), Playing::default(), 0);
    let mut shown: Option<(Moment, Frame, Layout)> = None;
    for (clock_ms, moment) in frames(schedule, &panel.picture) {
        let progress = |it: &FlyingMessage| schedule.progress((it.id, Side::Left), it.due.is_none(), clock_ms);
        if shown.as_ref().is_none_or(|(earlier, ..)| *earlier != moment) {
            let frame = Panel { moment, question: None, ..panel.clone() }.stop(Some(illustrate)).frame;
            let layout = Layout::of(&frame, &view);
            view.fit = Some(layout.fit.clone());
            let mut shapes = layers::shapes(layers::STANDARD, &frame, &layout);
            playing.follow(&mut shapes, screen.shapes(), (&frame, &layout), Pace::Playing, &progress);
            screen.show(shapes, layout.viewport());
            shown.iter().flat_map(|(_, before, _)| early_copies(before, &frame)).for_each(&mut *report);
            shown = Some((moment, frame, layout));
        }
        playing.places(&progress).for_each(|(key, at)| screen.steer(key, at));
        screen.advance(FRAME_MS as f64);
        let travellers = playing.travellers(&progress, screen.scroll_px());
        travelled += usize::from(!travellers.is_empty());
        screen.covered(&travellers, &[]).into_iter().for_each(&mut *report);
    }
    travelled
}

#[test]
fn every_frame_of_a_step_on_the_stage_is_true() {
    let (mut problems, mut travelled) = (Problems::new(), 0);
    for scene in scenes() {
        let run = play(&scene.script);
        let (panels, schedule) = (storyboard::of_steps(&scene, &run), schedule(&scene, &run));
        let stops = stops_of(&panels);
        let plans = SIZES.map(|size| {
            let view = View { flanks: Flanks::of_stops(&stops, &desktop(size)), ..desktop(size) };
            (Fit::of_stops(&stops, &view), view)
        });
        for (index, size) in sample(0..panels.len()) {
            let (fits, view) = &plans[size];
            let view = View { fit: Some(fits[index].clone()), answer: None, ..view.at(&stops[index]) };
            let place = format!("{}, {:?}, {} px", scene.slug, panels[index].moment, view.width_px);
            travelled +=
                watch(&panels[index], &schedule, view, &mut |it| _ = problems.entry(place.clone()).or_insert(it));
        }
    }
    assert!(travelled > 500, "records only travelled in {travelled} frames");
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn no_moving_record_hides_anything_in_a_steps_close_up() {
    let (mut problems, mut drawn) = (Problems::new(), 0);
    for scene in scenes() {
        let run = play(&scene.script);
        let (schedule, mut folded) = (schedule(&scene, &run), FoldedRun::new(run));
        let pictures = scene.beats.iter().flat_map(|step| &step.pictures).filter(|it| it.view.close_up().is_some());
        for (picture, size) in sample(pictures) {
            let (mut screen, mut shown, (width, height)) = (Screen::default(), None, SIZES[size]);
            for (clock_ms, moment) in frames(&schedule, picture) {
                if shown.replace(moment) != Some(moment) {
                    let close_up = picture.close_up(&mut folded, moment.0, Some(schedule.tick_at(clock_ms)));
                    let (shapes, viewport) = lesson_picture(&close_up.expect("it is one"), (width, Some(height)));
                    screen.show(shapes, viewport);
                    drawn += 1;
                }
                screen.advance(FRAME_MS as f64);
                if let Some(problem) = screen.covered(&[], &[]).pop() {
                    problems.entry(format!("{}, {}, {width} px", scene.slug, picture.moments.end)).or_insert(problem);
                }
            }
        }
    }
    assert!(drawn > 200, "only {drawn} pictures were drawn");
    assert!(problems.is_empty(), "{problems:#?}");
}
