//! Every fault has a look, in every view. These checks only read shapes, so they don't know how a picture is made.

use std::collections::BTreeSet;
use std::sync::Arc;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::on_stage;
use kafka_lab_picture::ideas::OFF_STORY;
use kafka_lab_play::actions::{Action, Kind, Mode, Offer, Target};
use kafka_lab_play::experiment::Experiment;
use kafka_lab_sim::command::{Command, Link};
use web_drawing::paint::shape::{Bounds, Ink, Point, Role, Shape, grow, point, rect};
use web_drawing::paint::subject::{Subject, endpoint};
use web_drawing::pictures::stage::layers;
use web_drawing::pictures::stage::layout::{Layout, View};
use web_drawing::pictures::{close_up, cluster};
use web_platform::content;
use web_playback::player::storyboard::mentions;
use web_widgets::lesson_cluster::lesson_frame;

use super::picture;
use super::programs::is_down;
use super::trial::Stop;
use crate::content_tests::scenes;

/// The picture's box on a desktop and on a phone.
pub(super) const SIZES: [(f64, f64); 2] = [(967.0, 680.0), (390.0, 316.0)];

/// Boxes that stand for no single process.
const NO_PROCESS: [&str; 7] =
    ["body/metadata", "group ", "consumer group ", "share group ", "remote store", "reader", "service/"];

pub(super) struct Drawn(pub Vec<Shape>);

impl Drawn {
    pub(super) fn at(stop: &Stop, folded: &mut FoldedRun, size @ (width, height): (f64, f64)) -> Drawn {
        folded.follow(&stop.run);
        let moment = stop.picture.moments.end;
        Drawn(if let Some(close_up) = stop.picture.close_up(folded, moment, None) {
            close_up::lesson_picture(&close_up, (width, Some(height))).0
        } else if stop.picture.view == content::View::Cluster {
            cluster::legibility::lesson_picture(&lesson_frame(folded, (moment, None), &stop.picture, stop.terms), size)
        } else {
            let frame = picture::frame_at(stop, moment);
            let view = View { mentions: mentions(&stop.picture, &frame), ..View::of_width(width) };
            layers::draw(layers::STANDARD, &frame, &Layout::of(&frame, &View { height_px: Some(height), ..view }))
        })
    }

    fn boxes(&self) -> impl Iterator<Item = (&Shape, Bounds)> {
        self.0.iter().filter_map(|shape| {
            shape.inks.iter().find_map(|ink| match ink {
                Ink::Rect { bounds, class: "machine-body", .. } => Some((shape, bounds.moved(shape.at))),
                _ => None,
            })
        })
    }

    pub(super) fn boxes_of(&self, node: Endpoint) -> impl Iterator<Item = (&Shape, Bounds)> {
        self.boxes().filter(move |(shape, _)| process_of(shape) == Some(node))
    }

    fn is_at(&self, node: Endpoint, at: Point) -> bool {
        self.boxes_of(node).any(|(_, area)| grow(area, 7.0).overlaps(rect(at.x, at.y, 0.0, 0.0)))
    }

    /// The wires that run between the two, or else those that have an end at the first.
    pub(super) fn wires(&self, node: Endpoint, other: Option<Endpoint>) -> Vec<&Shape> {
        let joins = |[from, to]: [Point; 2]| {
            self.is_at(node, from) && !self.is_at(node, to) && other.is_none_or(|other| self.is_at(other, to))
        };
        self.0.iter().filter(|shape| ends(shape).is_some_and(|[a, b]| joins([a, b]) || joins([b, a]))).collect()
    }

    fn has_badge(&self, node: Endpoint, fault: &str) -> bool {
        self.0.iter().any(|shape| shape.key.as_str().starts_with(fault) && self.is_at(node, shape.at))
    }
}

fn process_of(shape: &Shape) -> Option<Endpoint> {
    if let Role::Machine(entity) = shape.role { endpoint(entity) } else { None }
}

fn ends(shape: &Shape) -> Option<[Point; 2]> {
    let (Role::Wire, Some(Ink::Path { path, .. })) = (shape.role, shape.inks.first()) else { return None };
    let &[x0, y0, .., x1, y1] = path.numbers() else { return None };
    Some([point(x0, y0) + shape.at, point(x1, y1) + shape.at])
}

fn is_fault(command: &Command) -> bool {
    matches!(
        command,
        Command::Crash { .. }
            | Command::Freeze { .. }
            | Command::SlowDisk { ms: 1.., .. }
            | Command::Cut { .. }
            | Command::Hold { .. }
    )
}

/// What doesn't show of an action's fault. `stop` is right after it, or later.
pub(super) fn unseen(action: &Action, stop: &Stop, folded: &mut FoldedRun) -> Option<Vec<String>> {
    let command = action.command().filter(|it| is_fault(it) && action.kind != Kind::Restart)?;
    let mut problems = Vec::new();
    for size in SIZES {
        let drawn = Drawn::at(stop, folded, size);
        let mut expect = |holds: bool, problem: String| {
            if !holds {
                problems.push(format!("look: {problem}, {} px", size.0));
            }
        };
        match *command {
            // Its supervisor has started it again.
            Command::Crash { at: at @ Endpoint::Consumer(_), .. } if !is_down(stop.run.end(), at) => {}
            Command::Crash { at, .. } | Command::Freeze { at } => {
                let class = if matches!(command, Command::Crash { .. }) { "cv-crashed" } else { "cv-frozen" };
                for (shape, _) in drawn.boxes_of(at) {
                    expect(shape.class == class, format!("{} is {:?}", shape.key, shape.class));
                }
            }
            Command::SlowDisk { broker, .. } if drawn.boxes_of(broker.into()).count() > 0 => {
                let says_so = drawn.0.iter().flat_map(Shape::text_bounds).any(|(text, area)| {
                    (text.contains("slow disk") || text.contains("disk +")) && drawn.is_at(broker.into(), area.center())
                });
                expect(says_so || drawn.has_badge(broker.into(), "slow/"), format!("{broker} doesn't look slow"));
            }
            Command::Cut { link, .. } | Command::Hold { link } => {
                for Link { from, to } in links_of(action) {
                    for wire in drawn.wires(from, Some(to)).into_iter().filter(|it| !is_of_another(it, stop)) {
                        expect(matches!(wire.class, "wire cut" | "wire amiss"), format!("{} looks whole", wire.key));
                    }
                }
                if action.kind != Kind::Command && drawn.boxes_of(link.from).count() > 0 {
                    let has_cut_wire = drawn.wires(link.from, None).iter().any(|wire| wire.class == "wire cut");
                    let is_cut = has_cut_wire || drawn.has_badge(link.from, "cut-off/");
                    expect(is_cut, format!("{} doesn't look cut off", link.from));
                }
            }
            _ => {}
        }
    }
    Some(problems)
}

/// Whether a wire belongs to something other than the box that it touches: a broker's leads to all controllers, and a
/// program reads with its consumer and writes with its producer.
fn is_of_another(wire: &Shape, stop: &Stop) -> bool {
    match stop.picture.view {
        content::View::Quorum => wire.key.as_str().starts_with("wire/"),
        content::View::Fences => wire.key.as_str().starts_with("reads/"),
        content::View::Work => wire.key.as_str().starts_with("writes/"),
        _ => false,
    }
}

fn links_of(action: &Action) -> impl Iterator<Item = Link> {
    action.commands.iter().filter_map(|command| match command.unscoped() {
        Command::Cut { link, .. } | Command::Hold { link } => Some(*link),
        _ => None,
    })
}

pub(super) fn card(stop: &Stop, target: Target) -> Vec<Action> {
    let world = &stop.run.world_at(stop.picture.moments.end);
    let frame = &on_stage(world, stop.picture.partition_in(world));
    Offer { frame, world, terms: stop.terms, mode: Mode::Experiment, listed: &[] }.on(target)
}

/// Each drawn machine's faults and each drawn wire's, and what is drawn but can't be broken.
fn faults(stop: &Stop, drawn: &Drawn) -> (Vec<Action>, Vec<String>) {
    let (mut actions, mut problems) = (Vec::new(), Vec::new());
    for (shape, _) in drawn.boxes().filter(|(shape, _)| process_of(shape).is_none()) {
        if shape.class != "cv-crashed" && !NO_PROCESS.iter().any(|name| shape.key.as_str().starts_with(name)) {
            problems.push(format!("{} is scenery", shape.key));
        }
    }
    let nodes: BTreeSet<Endpoint> = drawn.0.iter().filter_map(process_of).collect();
    for &node in &nodes {
        let offered = card(stop, node.into());
        let is_down = drawn.boxes_of(node).any(|(shape, _)| matches!(shape.class, "cv-crashed" | "cv-stopped"));
        if !is_down && !offered.iter().any(|it| matches!(it.command(), Some(Command::Crash { .. }))) {
            problems.push(format!("{node} can't be crashed"));
        }
        actions.extend(offered);
        for link in nodes.iter().filter(|to| node < **to).map(|to| Link { from: node, to: *to }) {
            if drawn.wires(link.from, Some(link.to)).is_empty() {
                continue;
            }
            // Elsewhere, a wire may be too short to press, and is cut from the card of a machine at its end.
            let is_stage = matches!(stop.picture.view, content::View::Logs | content::View::Time);
            let selects = |shape: &Shape| shape.target.as_ref().is_some_and(|it| it.subject == Subject::Link(link));
            if is_stage && !drawn.0.iter().any(selects) {
                problems.push(format!("{link} can't be selected"));
            }
            actions.extend(card(stop, Target::Link(link)).into_iter().take(1));
        }
    }
    actions.retain(|action| action.command().is_some_and(is_fault));
    (actions, problems)
}

/// With `WHAT_IFS`, at every stop. Otherwise, at the first stop of each view in each scene.
#[test]
fn whatever_is_drawn_can_be_broken_and_then_looks_broken() {
    let (is_thorough, mut problems, mut views) = (std::env::var("WHAT_IFS").is_ok(), BTreeSet::new(), BTreeSet::new());
    for scene in scenes() {
        let (stops, mut seen) = (Stop::all(&scene), BTreeSet::new());
        let mut folded = FoldedRun::new(Arc::clone(&stops[0].run));
        for stop in stops.iter().filter(|it| seen.insert(format!("{:?}", it.picture.view)) || is_thorough) {
            let moment = stop.picture.moments.end;
            let (actions, scenery) = faults(stop, &Drawn::at(stop, &mut folded, SIZES[0]));
            problems.extend(scenery.into_iter().map(|it| format!("{}: {it}", stop.name)));
            for action in actions {
                let mut next = Stop { run: Experiment::begin(&stop.run, moment, &action).run, ..stop.clone() };
                next.picture.moments.end = next.run.len();
                next.picture.ideas.push(OFF_STORY.to_owned());
                let unseen = unseen(&action, &next, &mut folded).unwrap_or_default();
                problems.extend(unseen.into_iter().map(|it| format!("{} > {}: {it}", stop.name, action.name())));
            }
        }
        views.append(&mut seen);
    }
    assert!(problems.is_empty(), "{} problems: {problems:#?}", problems.len());
    assert_eq!(views.len(), 13, "{views:?}");
}
