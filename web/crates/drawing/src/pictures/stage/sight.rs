//! Which part of a stage counts now: on a low screen it scrolls there by itself.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::picture::{Focus, Host};
use kafka_lab_picture::frame::{Frame, TapeId};

use super::layout::Layout;
use super::question::Place;
use crate::paint::key::index;
use crate::paint::shape::{Bounds, Role, Shape, grow, rect};
use crate::paint::subject::Subject;
use crate::pictures::stage::naming::Naming;

/// From one height on the stage down to another.
pub type Heights = (f64, f64);

/// The row that is asked about. Where all brokers are, none counts more.
#[must_use]
pub fn asked(layout: &Layout) -> Option<Heights> {
    match &layout.answer.as_ref()?.question.place {
        Place::OnTape { tape, .. } => layout.tape_row(tape).map(|row| (row.top, row.bottom)),
        Place::InTable { consumer, .. } => layout.body((*consumer).into()).map(|body| heights(body.bounds)),
        Place::OfRecord { producer } => layout.body((*producer).into()).map(|body| heights(body.bounds)),
        Place::AtBrokers { .. } | Place::AtPartitions | Place::Count | Place::OneOf(_) => None,
    }
}

pub fn heights(area: Bounds) -> Heights {
    (area.y, area.bottom())
}

pub fn union(a: Heights, b: Heights) -> Heights {
    (a.0.min(b.0), a.1.max(b.1))
}

/// Where the step's subject is drawn. One that isn't there yet is represented by the logs.
pub fn subject(frame: &Frame, layout: &Layout) -> Vec<Bounds> {
    let across = |top: f64, height| {
        rect(layout.metrics.margin - 3.0, top, layout.width_px - 2.0 * layout.metrics.margin + 6.0, height)
    };
    let mut areas = Vec::new();
    match &frame.picture.subject {
        None => return areas,
        Some(Focus::Logs) => {}
        Some(Focus::Metadata) => areas.extend(layout.metadata),
        Some(Focus::Verdict) => areas.extend(layout.verdicts.iter().map(|place| place.bounds)),
        Some(Focus::Host(Host::Log(id))) => {
            areas.extend(layout.tape_row(id).map(|row| layout.log_bounds(row)));
            let lanes = layout.groups.iter().flat_map(|group| &group.lanes);
            let lanes = lanes.filter(|(partition, _)| TapeId::Partition(*partition) == *id);
            areas.extend(lanes.map(|(_, top)| across(*top, layout.lane_height())));
        }
        Some(Focus::Host(host)) => {
            areas.extend(layout.bodies.iter().find(|body| body.host == *host).map(|body| body.bounds));
            areas.extend(layout.strips.iter().find(|(at, _)| at == host).map(|(_, area)| grow(*area, 2.0)));
        }
    }
    if areas.is_empty() {
        areas.extend(layout.bodies.iter().filter(|body| body.has_logs).map(|body| body.bounds));
        areas.extend(layout.groups.iter().map(|group| across(group.top - 2.0, group.bottom - group.top)));
    }
    areas
}

/// The clients that the caption names.
pub fn captioned(frame: &Frame, layout: &Layout) -> Option<Heights> {
    let caption = frame.caption.to_string().to_ascii_lowercase();
    let clients = frame.actors.iter().filter(|it| matches!(it.id, Endpoint::Producer(_) | Endpoint::Consumer(_)));
    let named = clients.filter(|client| caption.contains(&Naming::of(frame).resolve(client.id)));
    named.filter_map(|client| Some(heights(layout.body(client.id)?.bounds))).reduce(union)
}

/// The least of the subject that has to be in view. Of the logs, that is their records.
#[must_use]
pub fn essence(frame: &Frame, layout: &Layout) -> Option<Heights> {
    let records = layout.tapes.iter().map(|row| (row.cell_top, row.cell_bottom)).reduce(union);
    records
        .filter(|_| frame.picture.subject == Some(Focus::Logs))
        .or_else(|| subject(frame, layout).into_iter().map(heights).reduce(union))
}

/// What should be in view, the most important first.
#[must_use]
pub fn priorities(frame: &Frame, layout: &Layout) -> Vec<Heights> {
    let subject = subject(frame, layout).into_iter().map(heights).reduce(union);
    let verdict = layout.verdicts.first().map(|place| heights(place.bounds));
    let equipped =
        layout.bodies.iter().filter(|body| frame.picture.instruments.iter().any(|(host, _)| *host == body.host));
    let equipped =
        equipped.map(|body| body.bounds).chain(layout.strips.iter().map(|(_, area)| *area)).map(heights).reduce(union);
    let captioned = subject.and_then(|_| captioned(frame, layout));
    [asked(layout), essence(frame, layout), subject, captioned, verdict, equipped].into_iter().flatten().collect()
}

/// Where a thing is drawn.
#[must_use]
pub fn of_subject(shapes: &[Shape], subject: &Subject) -> Option<Heights> {
    let mut targets = shapes.iter().filter_map(|shape| Some((shape.at, shape.target.as_ref()?)));
    let (at, target) = targets.find(|(_, target)| target.subject == *subject)?;
    let Bounds { y, height, .. } = target.hit.moved(at);
    Some((y, y + height))
}

/// The rows in which a record, a mark or a table is another than before.
#[must_use]
pub fn changed(before: &[Shape], after: &[Shape], layout: &Layout) -> Option<Heights> {
    let old = index(before);
    let is_same = |shape: &Shape| {
        old.get(&shape.key)
            .is_some_and(|place| (&before[*place].inks, before[*place].at.x) == (&shape.inks, shape.at.x))
    };
    let counts = |shape: &&Shape| matches!(shape.role, Role::Cell | Role::Mark | Role::TableRow) && !is_same(shape);
    let rows = after.iter().filter(counts).map(|shape| row_at(shape.at.y, layout));
    rows.reduce(union)
}

fn row_at(y: f64, layout: &Layout) -> Heights {
    let tapes = layout.tapes.iter().map(|row| (row.top, row.bottom));
    tapes
        .chain(layout.bodies.iter().map(|body| heights(body.bounds)))
        .find(|(top, bottom)| (*top..=*bottom).contains(&y))
        .unwrap_or((y, y))
}

/// How far to scroll a picture of which `seen_px` are in view. `wanted` starts with what matters most, and as much
/// of it as fits is shown. `None` if there is nothing to show.
#[must_use]
pub fn scrolled_to(wanted: &[Heights], seen_px: f64) -> Option<f64> {
    const CLEAR: f64 = 6.0;
    let (mut least, mut most) = wanted.first().map(|_| (0.0_f64, f64::MAX))?;
    for (top, bottom) in wanted {
        let (shows_bottom, shows_top) = (bottom + CLEAR - seen_px, top - CLEAR);
        let allowed = |scroll: f64| scroll.min(most).max(least);
        (least, most) = (allowed(shows_bottom.min(shows_top)), allowed(shows_bottom.max(shows_top)));
    }
    Some(least)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pictures::stage::layout::View;
    use crate::pictures::stage::{layers, sample};
    use kafka_lab_model::ids::Offset;

    fn drawn(frame: &Frame) -> (Vec<Shape>, Layout) {
        let layout = Layout::of(frame, &View::of_width(390.0));
        (layers::draw(layers::STANDARD, frame, &layout), layout)
    }

    #[test]
    fn a_stage_scrolls_no_further_than_it_has_to_and_never_loses_what_matters_most() {
        assert_eq!(scrolled_to(&[], 200.0), None);
        assert_eq!(scrolled_to(&[(100.0, 180.0)], 200.0), Some(0.0));
        assert_eq!(scrolled_to(&[(150.0, 230.0)], 200.0), Some(36.0));
        assert_eq!(scrolled_to(&[(16.0, 100.0), (400.0, 450.0)], 200.0), Some(10.0));
        assert_eq!(scrolled_to(&[(56.0, 400.0)], 200.0), Some(50.0), "the top of what is too high");
    }

    #[test]
    fn what_counts_is_the_row_that_changed() {
        let before = sample::replication();
        let mut after = before.clone();
        after.tapes[1].high_watermark = Offset(7);
        let (was, _) = drawn(&before);
        let (is, layout) = drawn(&after);
        assert_eq!(changed(&was, &is, &layout), Some((layout.tapes[1].top, layout.tapes[1].bottom)));
        assert_eq!(changed(&is, &is, &layout), None);
    }
}
