//! The bracket that holds the in-sync replicas together. It is dashed beside one that is joining or leaving.

use kafka_lab_view::frame::{Frame, Membership, TapeId};
use kafka_lab_view::words::{in_sync_floor, in_sync_set};

use super::n;
use crate::stage::layout::Layout;
use crate::stage::shape::{Shape, TextStyle, grow, label, point, rect};
use crate::stage::subject::Subject;
use crate::stage::{labels, text};

pub fn layer(frame: &Frame, layout: &Layout) -> Vec<Shape> {
    let first = layout.bodies.iter().find(|body| body.has_logs).filter(|_| !frame.has_lanes());
    let (Some(set), Some(first)) = (in_sync_set(frame), first) else { return Vec::new() };
    let words = in_sync_floor(frame).map_or_else(|| set.clone(), |floor| format!("{set}, {floor}"));
    let words = frame.names.resolve(words);
    let (x, top) = (layout.metrics.margin * 0.4, first.bounds.y - 10.0);
    let reach = n(layout.metrics.margin - x);
    let mut shape = Shape::new("isr".into(), point(x, top), "isr").fixed();
    let mut start = format!("M{reach} 0H0");
    for tape in &frame.tapes {
        let (TapeId::Broker(id), Some(standing)) = (&tape.id, &tape.standing) else { continue };
        let Some(body) = layout.body((*id).into()) else { continue };
        let y = body.bounds.center().y - top;
        let class = match standing.membership {
            Membership::InSync => "isr-bracket",
            Membership::Joining | Membership::Leaving => "isr-bracket changing",
            Membership::Eligible => {
                shape = shape.rect(grow(rect(0.0, y, 0.0, 0.0), 3.0), 3.0, "isr-eligible");
                continue;
            }
            Membership::Outside | Membership::NoReplica => continue,
        };
        let dot = grow(rect(layout.metrics.margin - x, y, 0.0, 0.0), 3.5);
        shape = shape.path(format!("{start}V{}H{reach}", n(y)), class).rect(dot, 3.5, "leader-words");
        start = format!("M0 {}", n(y));
    }
    let line = label(layout.metrics.margin - x + 4.0, 3.0, words.clone(), "isr-words").styled(TextStyle::SmallBold);
    let hit = grow(text::bounds(&line), 3.0).moved(point(0.0, -1.0));
    vec![shape.text(line).target(Subject::Isr, labels::in_sync(&words), hit)]
}
