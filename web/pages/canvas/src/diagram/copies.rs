//! A topic's copies: a frame for each broker, with a row for each partition that it keeps.

use kafka_lab_design::topology::{Chip, CrashTarget, Mark, NodeFlow, ReplicaFlow, ReplicaState};

use super::Contents;
use super::interior::{Control, Site};
use super::layout::PlacedNode;
use super::records::{Style, tape};
use crate::{live_words, words};
use web_drawing::kit::log;
use web_drawing::paint::path::Path;
use web_drawing::paint::shape::{Bounds, Shape, TextStyle, label, point, rect};
use web_drawing::paint::text::{elide, width_px};

const HEADING: f64 = 30.0;
const ROW: f64 = 17.0;
const PITCH: f64 = ROW + 2.0;
const INSET: f64 = 5.0;
const BADGE: f64 = 28.0;
const STAR: &str = "l1.3 3.2 3.5.3-2.7 2.2.8 3.4-2.9-1.8-2.9 1.8.8-3.4-2.7-2.2 3.5-.3z";

pub(super) fn site_height(rows: u16) -> f64 {
    HEADING + f64::from(rows) * PITCH + 3.0
}

pub(super) fn sites(placed: &PlacedNode, flow: Option<&NodeFlow>, contents: &Contents, style: Style) -> Shape {
    let records = flow.into_iter().flat_map(|flow| &flow.lanes).flat_map(|lane| &lane.records);
    let ghosts: Vec<_> = records.filter(|chip| chip.mark == Mark::Missing).cloned().collect();
    let corner = point(placed.bounds.x, placed.bounds.y);
    let mut shape = Shape::new(format!("copies-{}", placed.node.id), corner, "design-records");
    for site in &placed.interior.sites {
        let held = contents.replicas.iter().filter(|it| it.topic == placed.node.id && it.broker == site.broker);
        let is_down = contents.down.contains(&CrashTarget::Broker(site.broker))
            || held.clone().any(|replica| replica.state == ReplicaState::Down);
        shape = shape.rect(site.bounds, 7.0, if is_down { "design-site is-down" } else { "design-site" });
        let is_behind = held.clone().any(|replica| replica.state == ReplicaState::OutOfSync);
        let fault = contents.faults.iter().find(|(target, _)| *target == CrashTarget::Broker(site.broker));
        let state = match fault {
            Some((_, what)) => Some(*what),
            None if is_down => Some(words::DOWN),
            None => is_behind.then_some(live_words::BEHIND),
        };
        shape = heading(shape, placed, site, state);
        if held.clone().next().is_none() && contents.replicas.iter().any(|it| it.topic == placed.node.id) {
            let (x, y) = (site.bounds.x + INSET + 2.0, site.bounds.y + HEADING + 11.0);
            shape = shape.text(label(x, y, live_words::NO_COPIES.to_owned(), "quiet"));
        }
        for replica in held {
            let y = site.bounds.y + HEADING + f64::from(replica.partition) * PITCH;
            let line = rect(site.bounds.x + INSET, y, site.bounds.width - 2.0 * INSET, ROW);
            if line.bottom() < site.bounds.bottom() {
                shape = row(shape, line, replica, &ghosts, style);
            }
        }
    }
    shape
}

/// A replay has no button there, which leaves room for the broker's fault.
fn heading(shape: Shape, placed: &PlacedNode, site: &Site, state: Option<&str>) -> Shape {
    let mut buttons = placed.interior.slots.iter().filter(|slot| matches!(slot.control, Control::Crash(_)));
    let right = buttons.next().map_or(site.bounds.right() - INSET, |slot| slot.bounds.x - 2.0);
    let (x, y) = (site.bounds.x + INSET + 2.0, site.bounds.y + 19.0);
    let named = site.zone.as_ref().map_or(site.name.clone(), |zone| live_words::with_state(&site.name, zone));
    let texts = [named, site.name.clone()].map(|name| match state {
        Some(state) => live_words::with_state(&name, state),
        None => name,
    });
    let fitting = texts.iter().find(|text| width_px(text, TextStyle::SmallBold) <= right - x).unwrap_or(&texts[1]);
    let ink = if state.is_some() { "cv-danger" } else { "" };
    shape.text(label(x, y, elide(fitting, TextStyle::SmallBold, right - x), ink).styled(TextStyle::SmallBold))
}

/// A leader also has the `ghosts` of the records that a replay has lost.
fn row(shape: Shape, line: Bounds, replica: &ReplicaFlow, ghosts: &[Chip], style: Style) -> Shape {
    let (fill, ink) = match replica.state {
        ReplicaState::Leader => ("design-leader", "design-on-leader"),
        ReplicaState::InSync => ("design-follower", ""),
        ReplicaState::OutOfSync | ReplicaState::Down => ("design-lagging", ""),
    };
    let number = label(line.x + BADGE - 5.0, line.y + 13.0, replica.partition.to_string(), ink);
    let mut shape = shape.rect(Bounds { width: BADGE, ..line }, 4.0, fill).text(number.right_aligned());
    let mut records = replica.records.clone();
    if replica.state == ReplicaState::Leader {
        records.extend_from_slice(ghosts);
        shape = shape.path(Path::at(line.x + 8.5, line.y + 3.5).glyph(STAR), ink);
    }
    let track = Bounds { x: line.x + BADGE + 3.0, width: line.width - BADGE - 3.0, ..line };
    let (shape, _) = tape(log::slot(shape, track), track, &records, style);
    if replica.state == ReplicaState::Down { shape.rect(line, 0.0, "design-veil") } else { shape }
}
