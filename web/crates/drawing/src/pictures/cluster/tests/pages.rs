//! The clusters of the sandbox, the drills and the front page: at the sizes that those give them, and in motion.

use kafka_lab_content::incidents::{FILE, Incident};
use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::{ClusterFrame, Entity, Lesson};
use kafka_lab_picture::frame::Terms;
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::command::Script;
use web_platform::content::packed;
use web_platform::fetch::read;

use super::{Layout, assert_legible_at, buttons, changes, contains, grow, layers};
use crate::animator::continuity::assert_glides;
use crate::paint::shape::{Ink, Shape};

/// The picture's box in windows of 1440 × 900, 1280 × 640 and 390 × 664, and in an embed that is 720 px wide.
const SANDBOX: [(f64, f64); 4] = [(1_430.0, 591.0), (1_270.0, 382.0), (380.0, 209.0), (710.0, 402.0)];
const DRILL: [(f64, f64); 4] = [(768.0, 556.0), (681.0, 347.0), (380.0, 197.0), (380.0, 340.0)];
/// It can't be embedded.
const FRONT_PAGE: [(f64, f64); 3] = [(1_430.0, 583.0), (1_270.0, 365.0), (380.0, 509.0)];

const FAILOVER: [&str; 3] = ["crash 1\nwait 4s", "wait 7s", "start 1\nwait 3s"];
const NEW_MACHINES: [&str; 3] = ["add-broker\nwait 500", "producer extra\nwait 100", "add-broker\nwait 500"];

fn content(name: &str) -> std::path::PathBuf {
    [env!("CARGO_MANIFEST_DIR"), "../../content", name].iter().collect()
}

/// At the end of the script, and after each change.
fn frames(script: &str, changes: &[&str]) -> Vec<ClusterFrame> {
    let with = |count| {
        let parsed = Script::parse(&[script, &changes[..count].join("\n")].join("\n"));
        assert_eq!(parsed.problems, []);
        parsed.script
    };
    let mut live = LiveCluster::start(&with(changes.len()), None);
    let frames = (0..=changes.len()).map(|count| {
        live.seek(Tick(with(count).duration_ms() - 1));
        live.frame()
    });
    frames.collect()
}

/// Goes by the shapes that are drawn, not by the layout that both come from.
fn assert_buttons_on_their_things(frame: &ClusterFrame, layout: &Layout, shapes: &[Shape]) {
    let (state, all) = (&frame.state, buttons(&frame.state, layout));
    let shape =
        |key: String| shapes.iter().find(|it| it.key.as_str() == key).unwrap_or_else(|| panic!("{key} isn't drawn"));
    assert!(
        state.nodes().count() > 2 && state.nodes().all(|node| all.iter().any(|it| it.entity() == Some(node.entity)))
    );
    for button in &all {
        let node = state.nodes().find(|it| Some(it.entity) == button.machine).unwrap();
        let machine = shape(node.full_name());
        let Ink::Rect { bounds: body, class: "machine-body", .. } = machine.inks[1] else { panic!("{machine:?}") };
        assert!(
            contains(body.moved(machine.at), button.bounds),
            "{button:?} leaves its machine in {:?}",
            layout.bounds
        );
        let thing = match button.entity().unwrap() {
            Entity::Partition(id) => shape(format!("{}/{id}", node.name)),
            Entity::Zone(_) => machine,
            _ => shape(format!("name/{}", node.full_name())),
        };
        let is_on_it = thing.text_bounds().any(|(_, text)| contains(grow(button.bounds, 1.0), text));
        assert!(is_on_it, "{button:?} isn't on its label in {:?}", layout.bounds);
    }
}

/// Returns how many frames moved something.
fn check_at(name: &str, frames: &[ClusterFrame], (width, height): (f64, f64)) -> usize {
    let picture = |frame: &ClusterFrame| {
        let layout = Layout::new(&frame.state, width, height);
        let shapes = layers::still(&frame.state, &layout);
        assert_legible_at(frame, &[], &[(width, height)]);
        assert_buttons_on_their_things(frame, &layout, &shapes);
        (layout, shapes)
    };
    let (layouts, pictures): (Vec<_>, Vec<_>) = frames.iter().map(picture).unzip();
    let moves = |stops: [usize; 2]| changes::is_rearranged(stops.map(|it| (&layouts[it], &pictures[it][..])));
    assert_glides(&format!("{name} at {width}"), &pictures, moves)
}

fn check(name: &str, frames: &[ClusterFrame], sizes: &[(f64, f64)]) {
    let moving_frames: usize = sizes.iter().map(|size| check_at(name, frames, *size)).sum();
    // Not for each size, because a machine that joins the end of a scrolling column moves no other.
    assert!(moving_frames > 6 * frames.len(), "{name}: {moving_frames}");
}

#[test]
fn every_starting_point_of_the_sandbox_is_legible_and_moves_without_a_jump() {
    let files = std::fs::read_dir(content("")).unwrap().map(|it| it.unwrap().file_name().into_string().unwrap());
    let names = Vec::from_iter(files.filter(|name| name.starts_with("sandbox-")));
    assert!(names.len() >= 10);
    for name in names {
        let script = std::fs::read_to_string(content(&name)).unwrap();
        check(&name, &frames(&script, &[NEW_MACHINES, FAILOVER].concat()), &SANDBOX);
    }
}

#[test]
fn every_drill_is_legible_and_moves_without_a_jump() {
    let incidents: Vec<Incident> = read(FILE, packed::file(FILE).unwrap()).unwrap();
    let drills = Vec::from_iter(incidents.into_iter().filter_map(|it| it.drill));
    assert!(drills.len() >= 10);
    for drill in drills {
        check(&drill.slug, &frames(&drill.case(1).script, &NEW_MACHINES), &DRILL);
    }
}

#[test]
fn the_front_page_is_legible_and_moves_without_a_jump() {
    let mut frames = frames(&std::fs::read_to_string(content("sandbox-shop.lab")).unwrap(), &FAILOVER);
    frames.iter_mut().for_each(|it| it.adapt_to(Lesson::new(Terms::ALL, Vec::new())));
    check("the front page", &frames, &FRONT_PAGE);
}
