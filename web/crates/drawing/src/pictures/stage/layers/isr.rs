//! The bracket that holds the in-sync replicas together. It is dashed beside one that is joining or leaving.

use kafka_lab_picture::frame::{Frame, Membership, TapeId, in_sync_floor, in_sync_set};

use super::wires;
use crate::kit::mark;
use crate::paint::path::Path;
use crate::paint::shape::{Shape, grow, point, rect};
use crate::paint::subject::Subject;
use crate::pictures::stage::labels;
use crate::pictures::stage::layout::Layout;
use crate::pictures::stage::naming::Naming;

/// The bracket stops this far from a wire that passes it.
const BRIDGE: f64 = 4.5;

fn words(frame: &Frame) -> Option<String> {
    let mut set = in_sync_set(frame)?;
    // A broker with a name has no number in the picture. The bracket shows which ones these are.
    if frame.picture.cast.names_brokers() {
        let replicas =
            || frame.tapes.iter().chain(&frame.picture.hidden_logs).filter_map(|tape| tape.standing.as_ref());
        let in_sync = replicas().filter(|standing| standing.membership.is_in()).count();
        set = format!("ISR: {in_sync} of {}", replicas().count());
    }
    Some(Naming::of(frame).resolve(in_sync_floor(frame).map_or_else(|| set.clone(), |floor| format!("{set}, {floor}"))))
}

pub(in crate::pictures::stage) fn tag_width(frame: &Frame) -> f64 {
    words(frame).map_or(0.0, |words| mark::tag_area(0.0, 0.0, &words).width)
}

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let first =
        layout.bodies.iter().find(|body| body.has_logs).filter(|_| !frame.has_lanes() && layout.shows_isr(frame));
    let (Some(words), Some(first)) = (words(frame), first) else { return Vec::new() };
    let reach = (layout.metrics.gutters[1] * 0.32).clamp(layout.metrics.pick(8.0, 5.0), 14.0);
    // The tag goes above the first member, unless something else is there.
    let member = frame.tapes.iter().find(|tape| tape.in_sync).and_then(|tape| layout.tape_row(&tape.id));
    let is_free = |top: &f64| {
        let others = layout.bodies.iter().map(|it| it.bounds).chain(layout.verdicts.iter().map(|it| it.bounds));
        { others }.all(|it| !it.overlaps(rect(first.bounds.right() - 1.0, top - 16.0, 1.0, 20.0)))
    };
    let (x, top) = (
        first.bounds.right() + reach,
        layout.metrics.pick(
            member.map(|row| row.top - 11.0).filter(is_free).unwrap_or(first.bounds.y - 8.0),
            first.bounds.y - 6.0,
        ),
    );
    let mut shape = Shape::new("isr".into(), point(x, top), "isr").fixed();
    let ports = wires::drawn(frame, layout).into_iter().flat_map(|(_, route)| route.ends());
    let ports = ports.filter(|port| (port.x - first.bounds.right()).abs() < 0.5);
    let (mut crossings, mut start): (Vec<f64>, _) = (ports.map(|port| port.y - top).collect(), 0.0);
    crossings.sort_by(f64::total_cmp);
    for tape in &frame.tapes {
        let (TapeId::Broker(id), Some(standing)) = (&tape.id, &tape.standing) else { continue };
        let Some(body) = layout.body((*id).into()) else { continue };
        let y = body.bounds.y + layout.metrics.pick(layout.metrics.band / 2.0, 7.0) - top;
        let class = match standing.membership {
            Membership::InSync => "isr-bracket",
            Membership::Joining | Membership::Leaving => "isr-bracket changing",
            Membership::Eligible => {
                shape = shape.rect(grow(rect(0.0, y, 0.0, 0.0), 3.0), 3.0, "isr-eligible");
                continue;
            }
            Membership::Outside | Membership::NoReplica => continue,
        };
        let mut path = Path::at(0.0, start);
        for crossing in crossings.iter().filter(|at| start + BRIDGE < **at && **at < y - BRIDGE) {
            path = path.vertical_to(crossing - BRIDGE).move_to(0.0, crossing + BRIDGE);
        }
        shape = shape.path(path.vertical_to(y).horizontal_to(-reach), class);
        start = y;
    }
    let area = mark::tag_area(0.0, 4.0 - mark::TAG_HEIGHT, &words);
    let area = area.moved(point(1.5 - area.width, 0.0));
    let name = labels::in_sync(&words);
    vec![mark::tag(shape, area, words).target(Subject::Isr, name, area.moved(point(0.0, -1.0)))]
}
