//! Writers in a column to the left of the logs, and readers in one to their right, where a scene has the width.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::picture::Host;
use kafka_lab_picture::frame::{Frame, Tape};

use super::cast::Member;
use super::{Fit, Layout, SizeClass, Stop, TapeRow, View};
use crate::paint::shape::rect;

pub(super) const WIDTH: f64 = 146.0;

/// Whether writers, and readers, have a column. Those that don't share a row above the logs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Flanks(pub(crate) [bool; 2]);

fn side_of(node: Endpoint) -> Option<usize> {
    match node {
        Endpoint::Producer(_) => Some(0),
        Endpoint::Consumer(_) => Some(1),
        _ => None,
    }
}

impl Flanks {
    /// One choice for a whole scene. Columns only pay beside three logs or more.
    pub fn of_stops(stops: &[Stop], view: &View) -> Flanks {
        let is_tall = 2 * stops.iter().filter(|stop| stop.frame.tapes.len() > 2).count() > stops.len();
        if is_tall { Flanks::that_fit(stops, view) } else { Flanks::default() }
    }

    /// They must leave the logs whole. Without buttons, clients are too small to fill one, but a projector needs the
    /// height.
    pub fn that_fit(stops: &[Stop], view: &View) -> Flanks {
        if !view.has_buttons && view.readable_zoom() == 0
            || view.height_px.is_none()
            || view.size_class() == SizeClass::Phone
        {
            return Flanks::default();
        }
        let is_drawn = |frame: &Frame, node| view.draws_idle_clients() || !frame.picture.quiet.contains(&node);
        let has = |side| {
            stops.iter().any(|Stop { frame, .. }| {
                frame.actors.iter().any(|it| side_of(it.id) == Some(side) && is_drawn(frame, it.id))
            })
        };
        let suits = |flanks: &Flanks| {
            let (view, zoom) = (View { flanks: *flanks, answer: None, ..view.clone() }, view.readable_zoom());
            let is_cramped = |Stop { frame, .. }: &&Stop| {
                let layout = Layout::unspaced(frame, &view, Fit::new(zoom, true));
                layout.content_width_px > layout.width_px
            };
            // A compact picture has no columns, and the clients shouldn't move from stop to stop.
            let is_compact =
                |stop: &Stop| Layout::of(&stop.frame, &View { fit: None, ..view.at(stop) }).fit.detail().is_some();
            // A few stops may scroll to the end of their logs.
            stops.iter().filter(is_cramped).nth(stops.len() / 3).is_none()
                && (view.is_large() || !stops.iter().any(is_compact))
        };
        [has(1), false].map(|readers| Flanks([has(0), readers])).into_iter().find(suits).unwrap_or_default()
    }
}

impl Layout {
    pub(super) fn flank_of(&self, member: &Member<'_>) -> Option<usize> {
        let Host::Node(node) = member.host else { return None };
        side_of(node).filter(|side| self.metrics.flanks[*side] > 0.0)
    }

    /// Each column starts level with the first broker.
    pub(super) fn stack_flanks(&mut self, frame: &Frame, members: &[Member<'_>]) {
        let Some(first) = self.bodies.iter().find(|body| body.has_logs) else { return };
        let (band, mut tops) = (first.band, [first.bounds.y; 2]);
        for member in members {
            let Some(side) = self.flank_of(member) else { continue };
            let x = [self.metrics.margin, self.width_px - self.metrics.margin - WIDTH][side];
            let content = self.fill_client(frame, member, WIDTH, true);
            let is_read = |tape: &&Tape| tape.marks.iter().any(|mark| member.host == mark.consumer.into());
            let read = frame.tapes.iter().filter(|_| self.flow.is_some() && frame.has_lanes()).find(is_read);
            let source_y = read.and_then(|tape| self.tape_row(&tape.id)).map(TapeRow::middle);
            let body = self.add_body(member, rect(x, tops[side], WIDTH, content.height), content);
            (body.band, body.is_in_flank, body.source_y) = (band, true, source_y);
            tops[side] = body.bounds.bottom() + self.metrics.gap;
            self.height_px = self.height_px.max(tops[side]);
        }
    }
}
