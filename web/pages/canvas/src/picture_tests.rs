//! Every brief's diagrams, at the widths that they are read at: their buttons, and their motion.

use std::sync::Arc;

use kafka_lab_design::brief::Brief;
use kafka_lab_design::topology::{Edit, LiveModel, NodeKind, System};

use super::diagram::{self, Contents, Layout};
use web_drawing::animator::continuity::assert_glides;
use web_drawing::paint::shape::{Ink, Shape, collisions, grow, rect};
use web_platform::content::{CanvasText, packed};

/// In windows of 1440 × 900, 1280 × 640 and 390 × 664, and in an embed that is 720 px wide. The height follows.
const WIDTHS: [f64; 4] = [1_050.0, 933.0, 390.0, 720.0];
/// Half of the style sheet's `.design-port`.
const PORT_RADIUS: f64 = 18.0;

/// Each brief's solutions, and then its start.
fn systems() -> Vec<(String, Vec<System>)> {
    let content: CanvasText = postcard::from_bytes(packed::file(CanvasText::FILE).unwrap()).unwrap();
    assert!(content.briefs.len() > 5);
    let all = content.briefs.into_iter().map(|(slug, source)| {
        let brief = Brief::parse(&source).unwrap();
        let topologies = brief.solutions().into_iter().chain([brief.start_topology()]);
        (slug, topologies.map(|it| System::new(it, brief.context(true))).collect())
    });
    all.collect()
}

fn problems(layout: &Layout, shapes: &[Shape]) -> Vec<String> {
    // A note has an opaque plate.
    let labels =
        Vec::from_iter(shapes.iter().filter(|it| !it.key.as_str().starts_with("note-")).flat_map(Shape::text_bounds));
    let (mut boxes, mut ports, mut problems) = (Vec::new(), Vec::new(), Vec::new());
    for placed in &layout.nodes {
        let (name, at) = (placed.node.name.as_str(), layout.port(placed));
        let (machine, dot) = (
            shapes.iter().find(|it| it.key.as_str() == placed.node.id.to_string()).unwrap(),
            rect(at.x, at.y, 0.0, 0.0),
        );
        let Ink::Rect { bounds: body, class: "machine-body", .. } = machine.inks[1] else { panic!("{machine:?}") };
        let (body, port) = (body.moved(machine.at), grow(dot, PORT_RADIUS));
        problems.extend((body != placed.bounds).then(|| format!("{name}'s button isn't on its box")));
        problems.extend((!body.overlaps(grow(dot, 1.0))).then(|| format!("{name}'s port isn't on its box")));
        let covered = layout.nodes.iter().filter(|it| it.node.id != placed.node.id && it.bounds.overlaps(port));
        problems.extend(covered.map(|it| format!("{name}'s port covers {}", it.node.name)));
        boxes.push((name, body));
        ports.push((name, port));
    }
    assert!(labels.len() > 1 && boxes.len() > 1 && ports.len() > 1);
    [problems, collisions(&labels), collisions(&boxes), collisions(&ports)].concat()
}

#[test]
fn nothing_collides_and_every_button_lies_on_its_box() {
    let mut all = Vec::new();
    for (slug, systems) in systems() {
        for system in systems.into_iter().map(Arc::new) {
            let mut model = LiveModel::new(Arc::clone(&system));
            model.advance(3_000);
            let contents = Contents { nodes: model.frame().nodes, ..Contents::default() };
            for layout in WIDTHS.map(|width| Layout::new(&system, width)) {
                let found = problems(&layout, &diagram::shapes(&layout, &contents));
                all.extend(found.iter().map(|it| format!("{slug} at {}: {it}", layout.width)));
            }
        }
    }
    assert!(all.is_empty(), "{all:#?}");
}

/// Backwards, the edits are undone.
#[test]
fn nothing_jumps_when_boxes_are_added_and_swapped() {
    for (slug, systems) in systems() {
        for width in WIDTHS {
            let mut system = systems[0].with_topology(systems[0].topology.clone());
            let pictures = (0..6).map(|turn| {
                let (layout, mut topology) = (Layout::new(&system, width), system.topology.clone());
                let [one, other] = [turn, turn + 1].map(|index| &layout.nodes[index % layout.nodes.len()]);
                let swap = layout.moved(one.node.id, other.cell, &[]).filter(|_| turn != 2);
                _ = topology.apply(&swap.map_or(Edit::Add(NodeKind::Consumer), Edit::Arrange), &system.context);
                system = system.with_topology(topology);
                diagram::shapes(&layout, &Contents::default())
            });
            let name = format!("{slug} at {width}");
            assert!(assert_glides(&name, &Vec::from_iter(pictures), |_| true) > 36, "{name}: hardly anything moves");
        }
    }
}
