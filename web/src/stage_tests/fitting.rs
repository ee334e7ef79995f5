//! At every stop, and at the end of every exercise, the picture is whole in each box and shows what the text names.

use std::sync::Arc;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_parts::attack::{Attack, Level, Verdict};
use kafka_lab_parts::{Code, Part};
use kafka_lab_picture::frame::picture::{Focus, Host};
use kafka_lab_picture::frame::{Frame, TapeId};
use kafka_lab_sim::timeline::Run;
use web_drawing::paint::shape::{Bounds, Plane, Role, Shape, collisions, grow, point};
use web_drawing::pictures::stage::layout::{Detail, Layout, Relevance, Stop, View};
use web_drawing::pictures::stage::{Subject, layers};
use web_platform::content::{self, ChallengeText, PictureText, PracticeText, SceneText};
use web_playback::player::Moment;
use web_playback::player::reel::Source;
use web_playback::player::storyboard::Panel;

use super::{BOXES, Problems, desktop, layouts, overflow, play, problems_in, scenes, stops_of, storyboard};
use crate::content_tests::file;

/// Other boxes that pictures get: on a 390 × 844 phone, in an embed, and on a tablet.
const BETWEEN: [(f64, f64); 3] = [(390.0, 430.0), (424.0, 568.0), (680.0, 330.0)];

/// Each challenge where the learner takes over and where it is solved, each myth at its end, and "Build it" where the
/// attack on its first code does harm.
fn exercise_panels(scene: &SceneText) -> Vec<Panel> {
    let Some(last) = scene.beats.iter().rfind(|step| !step.is_deeper).filter(|_| !scene.parts.is_empty()) else {
        return Vec::new();
    };
    let practice: PracticeText = file(&format!("{}-practice.bin", scene.slug));
    let challenges = practice.challenges.iter().flat_map(|it| {
        [it.script.clone(), format!("{}\n{}", it.script, it.solution)]
            .map(|script| (format!("challenge-{}", it.id), script))
    });
    let myths = practice.myths.iter().map(|myth| (format!("myth-{}", myth.id), myth.script.clone()));
    let runs = challenges.chain(myths).map(|(id, script)| (id, play(&script), usize::MAX));
    let attack = practice.build.as_ref().and_then(|build| {
        let part = Part::ALL.into_iter().find(|part| part.scene() == scene.slug)?;
        let code = Code::compile_part(part, &build.levels[0].starts[0].code).ok()?;
        let level = if build.levels.len() > 1 { Level::Taught } else { Level::Whole };
        let Verdict::Refuted(refutation) = Attack::at_level(level, part, &code).finish() else { return None };
        Some(("build".to_owned(), refutation.run, refutation.harm_moment))
    });
    let panel = |(id, run, moment): (String, Arc<Run>, usize)| {
        let (_, picture) = scene.exercise_pictures.iter().find(|(name, _)| *name == id).expect(&id);
        let start = run.moment_of_mark(PracticeText::SHOW).or_else(|| run.moment_of_mark(ChallengeText::HERE));
        let picture = PictureText { step_start: start.unwrap_or_default(), since: Some(id), ..picture.clone() };
        let (source, moment) = (Arc::new(Source::new(&run)), Moment(moment.min(run.len())));
        Panel { source, picture, moment, terms: last.terms, asking: false, question: None }
    };
    let is_on_stage = |panel: &Panel| matches!(panel.picture.view, content::View::Logs | content::View::Time);
    runs.chain(attack).map(panel).filter(is_on_stage).collect()
}

/// What the stop is about, or names, and isn't drawn in enough detail.
fn missing(Stop { frame, .. }: &Stop, view: &View, layout: &Layout, shapes: &[Shape], is_step: bool) -> Vec<String> {
    let mut missing = Vec::new();
    for tape in &frame.tapes {
        let host = tape.led_by.map_or(Host::Log(tape.id.clone()), Host::from);
        let host = if let TapeId::Broker(id) = tape.id { id.into() } else { host };
        if view.relevance(frame, &host, &[tape]) > Relevance::Other && layout.tape_row(&tape.id).is_none() {
            missing.push(format!("the log {:?} isn't drawn", tape.id));
        }
    }
    let is_selectable = |node: Endpoint| {
        let log = if let Endpoint::Broker(id) = node { Some(Subject::Tape(TapeId::Broker(id))) } else { None };
        let mut subjects = shapes.iter().filter_map(|shape| Some(&shape.target.as_ref()?.subject));
        subjects.any(|subject| *subject == Subject::Actor(node) || Some(subject) == log.as_ref())
    };
    let named = frame.actors.iter().map(|actor| actor.id);
    let named = named.filter(|node| view.relevance(frame, &Host::Node(*node), &[]) > Relevance::Other);
    let faulty = frame.unhealthy.iter().map(|(node, _)| *node).filter(|node| is_in_frame(frame, *node));
    for node in named.chain(faulty) {
        if layout.body(node).is_none_or(|body| body.is_folded) || !is_selectable(node) {
            missing.push(format!("{node} is named or faulty, but isn't drawn"));
        }
    }
    let has_named_instruments = frame.picture.instruments.iter().any(|(host, _)| {
        matches!(host, Host::Node(node) if view.mentions.includes(&frame.picture.cast.name(&node.to_string())))
    });
    // An exercise's caption only tells of its latest event.
    if is_step && layout.fit.detail() >= Some(Detail::SubjectOnly) && has_named_instruments {
        missing.push("what is named has lost its instruments".to_owned());
    }
    if frame.picture.subject == Some(Focus::Metadata) && layout.metadata.is_none() {
        missing.push("the metadata log isn't drawn".to_owned());
    }
    missing
}

fn is_in_frame(frame: &Frame, node: Endpoint) -> bool {
    frame.actors.iter().any(|actor| actor.id == node)
        || frame.tapes.iter().any(|tape| matches!(tape.id, TapeId::Broker(id) if node == id.into()))
}

/// Machines and verdicts keep apart and inside the picture, no text is half scrolled away, and an answer that waits
/// to be dragged is in view.
fn misplaced(layout: &Layout, shapes: &[Shape]) -> Vec<String> {
    let bodies = layout.bodies.iter().map(|body| (format!("{:?}", body.host), body.bounds));
    let verdicts = layout.verdicts.iter().filter(|_| layout.fit.detail().is_some());
    let boxes: Vec<(String, Bounds)> = bodies.chain(verdicts.map(|it| ("a verdict".to_owned(), it.bounds))).collect();
    let mut problems = collisions(&boxes);
    let outside = boxes.iter().filter(|(_, area)| area.x < 0.0 || area.right() > layout.width_px);
    problems.extend(outside.map(|(name, _)| format!("{name} leaves the picture")));
    let texts = shapes.iter().filter(|shape| shape.plane == Plane::Scrolled).flat_map(Shape::text_bounds);
    let edges = [layout.clip_window().x, layout.clip_window().right()].map(|x| x + layout.scroll_px);
    let is_cut = |area: &Bounds| edges.iter().any(|edge| area.x + 1.0 < *edge && *edge < area.right() - 1.0);
    let cut = texts.filter(|(_, area)| layout.content_width_px > layout.width_px && is_cut(area));
    problems.extend(cut.map(|(text, _)| format!("{text} is cut by the end of its log")));
    let slider = shapes.iter().find(|shape| shape.role == Role::Slider && shape.plane == Plane::Scrolled);
    let window = grow(layout.log_window(), 1.0);
    if slider.is_some_and(|shape| !(window.x..window.right()).contains(&(shape.at - point(layout.scroll_px, 0.0)).x)) {
        problems.push("the answer is out of view".to_owned());
    }
    problems
}

#[test]
fn every_picture_is_whole_in_every_box_and_shows_what_is_named() {
    let (mut problems, mut checked) = (Problems::new(), 0);
    for scene in scenes() {
        for (panels, is_step) in
            [(storyboard::of_steps(&scene, &play(&scene.script)), true), (exercise_panels(&scene), false)]
        {
            let stops = stops_of(&panels);
            for view in BOXES.into_iter().chain(BETWEEN).map(desktop) {
                for ((stop, layout), panel) in stops.iter().zip(layouts(&stops, &view)).zip(&panels) {
                    let shapes = layers::draw(layers::STANDARD, &stop.frame, &layout);
                    // A roomy picture leaves out a dimmed client that it has no room for, whatever is said.
                    let missing = layout.fit.detail().map(|_| missing(stop, &view.at(stop), &layout, &shapes, is_step));
                    let all =
                        [problems_in(&stop.frame, &layout), misplaced(&layout, &shapes)].into_iter().chain(missing);
                    for problem in all.flatten().chain(overflow(&layout, &view)) {
                        let step = panel.picture.since.as_deref().unwrap_or_default();
                        problems
                            .entry(format!("{}/{step}: {problem}", scene.slug))
                            .or_insert(view.width_px.to_string());
                    }
                    checked += 1;
                }
            }
        }
    }
    assert!(checked > 2_000, "only {checked} pictures were found");
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn no_step_is_compact_in_a_large_window() {
    for scene in scenes() {
        let stops = stops_of(&storyboard::of_steps(&scene, &play(&scene.script)));
        for layout in layouts(&stops, &desktop(BOXES[5])) {
            assert_eq!(layout.fit.detail(), None, "{}", scene.slug);
        }
    }
}
