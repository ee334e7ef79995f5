//! Draws an election between the controllers' bands and their logs. The candidate has a place for each vote that it
//! needs, and each vote travels there along an arrow.

use kafka_lab_model::ids::ControllerId;
use kafka_lab_picture::close_up::Election;

use super::drawing::{Drawing, around};
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Shape, label, point};

/// The width that it takes from the logs.
pub(super) fn width(is_tight: bool) -> f64 {
    if is_tight { 26.0 } else { 40.0 }
}

/// `cell` gives the part of a controller's row that the election has.
pub(super) fn add(
    drawing: &mut Drawing,
    election: &Election,
    cell: impl Fn(ControllerId) -> Option<Bounds>,
) -> Option<()> {
    let own = cell(election.candidate)?;
    let has_title = own.width >= 40.0;
    let places = election.needed.max(election.votes.len());
    let (top, height) = if has_title { (own.y + 17.0, own.height - 20.0) } else { (own.y + 1.0, own.height - 2.0) };
    let pitch = (height / places as f64).min(21.0);
    let radius = (pitch / 2.0 - 0.5).max(5.0);
    let place = |index: usize| {
        point(own.center().x, top + (height - pitch * places as f64) / 2.0 + pitch * (index as f64 + 0.5))
    };
    let tone = if election.counted() >= election.needed { "tone-good loud" } else { "tone-warning loud" };
    let title = label(0.0, 0.0, if has_title { "votes" } else { "" }.into(), "tone-text").centred();
    drawing.add(Shape::new("votes".into(), point(own.center().x, own.y + 14.0), tone).text(title));
    for index in 0..places {
        let vacancy = Shape::new(format!("vote-place/{index}"), place(index), tone);
        drawing.add(vacancy.rect(around(radius - 1.0), radius, "tone-line verdict-path"));
    }
    for (index, &(voter, has_arrived)) in election.votes.iter().enumerate() {
        let Some(from) = cell(voter).map(Bounds::center) else { continue };
        if voter != election.candidate {
            let (tip, head) =
                if from.y < own.y { (own.y + 1.0, "m-4 -6l4 6l4 -6") } else { (own.bottom() - 1.0, "m-4 6l4 -6l4 6") };
            let arrow = Shape::new(format!("vote-arrow/{voter}"), from, tone).rect(around(3.0), 3.0, "tone-fill");
            drawing.add(arrow.path(Path::at(0.0, 0.0).vertical_to(tip - from.y).glyph(head), "tone-line"));
        }
        let ballot = Shape::new(
            format!("vote/{}/{voter}", election.candidate),
            if has_arrived { place(index) } else { from },
            tone,
        );
        drawing.add_from(
            Some(from),
            ballot.rect(around(radius), radius, "tone-fill").path("M-3.5 0l2.5 3l4.5 -6", "badge-sign"),
        );
    }
    Some(())
}
