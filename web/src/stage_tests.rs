//! Checks the picture at every stop of every scene, and those on the way there, at the sizes they are read at.

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_lab_sim::scenario::Scenario;
use kafka_lab_sim::timeline::Run;
use kafka_lab_view::close_up::CloseUp;
use kafka_lab_view::frame::{Frame, Terms};
use kafka_lab_view::goal::{Measure, Sight};

use web_drawing::close_up::assert_legible;
use web_drawing::stage::layout::seen_texts;
use web_drawing::stage::layout::{Answer, Layout, View};
use web_drawing::stage::shape::{Plane, point};
use web_drawing::stage::{Question, layers, svg_text};
use web_lesson::question::stage_question;
use web_platform::content::{self, SceneText, packed};
use web_platform::course::SceneId;
use web_platform::fetch::read;
use web_playback::player::reel::{Direction, Source};
use web_playback::player::{Beat, Moment};

/// A phone, a tablet, and the stage's side of windows of 1440 × 900 and 1920 × 1080.
/// Between stops, only every other size is checked.
const SIZES: [(f64, Option<f64>); 4] = [(390.0, None), (820.0, None), (929.0, Some(690.0)), (1_409.0, Some(850.0))];

/// Each problem, with the first place where it was seen.
type Problems = BTreeMap<String, String>;

#[test]
fn no_label_overlaps_another_or_is_clipped() {
    let play = |script: &str| Arc::new(Scenario::parse(script).scenario.play());
    let mut problems = Problems::new();
    for scene in SceneId::lessons() {
        let name = format!("{scene}.bin");
        let scene: SceneText = read(&name, packed::file(&name).expect("it is built")).expect("it can be read");
        let run = play(&scene.script);
        let events = Beat::all(&run);
        let direct = |picture, terms, asking| Direction {
            picture,
            unfolded: None,
            terms,
            asking,
            illustrate: Some(kafka_lab_view::ideas::illustrate),
        };
        for step in &scene.beats {
            for (index, picture) in step.pictures.iter().enumerate() {
                let ask = step.ask.as_ref().filter(|_| index < step.text.len());
                let asked = ask.filter(|ask| run.moment_of_mark(&ask.at) == Some(picture.moments.end));
                let question = asked.and_then(|ask| {
                    stage_question(&Measure::parse(&ask.subject)?, &Sight::new(&run, picture.moments.end))
                });
                let place = format!("{}/{}", scene.slug, step.id);
                check(
                    &place,
                    (&run, &events),
                    direct(picture, step.terms, ask.is_some()),
                    question.as_ref(),
                    &mut problems,
                );
            }
        }
        if let Some((summary, last)) = scene.summary.as_ref().zip(scene.beats.iter().rfind(|step| !step.is_deeper)) {
            let (run, place) = (summary.script.as_deref().map_or(run, play), format!("{}/summary", scene.slug));
            check(&place, (&run, &[]), direct(&summary.picture, last.terms, false), None, &mut problems);
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn a_hidden_broker_still_counts_as_in_sync() {
    let run = Arc::new(Scenario::parse("cluster brokers=3").scenario.play());
    let picture = &content::PictureText { ideas: vec!["hide 2".into()], ..Default::default() };
    let direction = Direction {
        picture,
        unfolded: None,
        terms: Terms::ALL,
        asking: false,
        illustrate: Some(kafka_lab_view::ideas::illustrate),
    };
    let frame = Source::new(&run).lesson_frame(Moment(run.len()), direction);
    let svg = svg_text::picture(layers::STANDARD, &frame, &View::of_width(928.0), "");
    assert!(svg.contains(">ISR {1, 2, 3}<") && !svg.contains(">broker 2<"));
}

fn check(
    place: &str,
    (run, events): (&Arc<Run>, &[Beat]),
    direction: Direction<'_>,
    question: Option<&Question>,
    problems: &mut Problems,
) {
    let picture = direction.picture;
    if picture.view == content::View::Cluster {
        return;
    }
    if let Some(kind) = picture.view.close_up() {
        return assert_legible(&CloseUp::at(kind, run, picture.moments.end, picture.partition_in(run.end())));
    }
    let (source, direction) = (Source::new(run), Direction { unfolded: picture.partition_in(run.end()), ..direction });
    let shown = picture.moments.clone().filter(|event| events.get(*event).is_some_and(|event| !event.routine));
    let mut last = Frame::default();
    for moment in [picture.moments.end].into_iter().chain(shown.map(|event| event + 1)) {
        let frame = source.lesson_frame(Moment(moment), direction);
        let question = question.filter(|_| moment == picture.moments.end);
        let answer = question.map(|question| Answer::of(question.clone(), None, &frame));
        for (width_px, height_px) in
            SIZES.into_iter().step_by(if moment == picture.moments.end { 1 } else { 2 }).filter(|_| frame != last)
        {
            let layout = Layout::of(&frame, &View { answer: answer.clone(), height_px, ..View::of_width(width_px) });
            for problem in problems_in(&frame, &layout) {
                problems.entry(problem).or_insert_with(|| format!("{place}, event {moment}, {width_px} px"));
            }
        }
        last = frame;
    }
}

fn problems_in(frame: &Frame, layout: &Layout) -> Vec<String> {
    let shapes = layers::draw(layers::STANDARD, frame, layout);
    let (texts, mut problems) = (seen_texts(&shapes, layout), Vec::new());
    for (index, (first, area)) in texts.iter().enumerate() {
        let covered = texts[index + 1..].iter().filter(|(_, other)| area.overlaps(*other));
        problems.extend(covered.map(|(second, _)| format!("{first} overlaps {second}")));
    }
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
            let is_elided = text.ends_with('…') && shape.records.is_empty() && !shape.key.starts_with("cell/");
            if is_clipped || is_elided || area.y < 0.0 || area.bottom() > layout.height_px {
                problems.push(format!("{}: {text} is clipped", shape.key));
            }
        }
    }
    if frame.picture.subject.is_some() && shapes.iter().all(|shape| shape.key != "subject") {
        problems.push(format!("{:?} isn't drawn", frame.picture.subject));
    }
    problems
}
