//! What a panel begins with: the page's own has everything, a scene's what its content names.

use kafka_lab::worst_case::{Asked, Knob};
use leptos::prelude::*;

use crate::content::SearchText;

#[derive(Clone, Debug)]
pub(super) struct Begins {
    pub(super) asked: Asked,
    /// The knobs that are shown; none of them: all.
    pub(super) knobs: Vec<Knob>,
    /// Whether the matrix stands under the answer.
    pub(super) has_matrix: bool,
    /// Whether the stage shows the settings while no run is on it.
    pub(super) sets_stage: bool,
    /// A question that is to be put at once: a cell of the matrix.
    pub(super) wanted: RwSignal<Option<Asked>>,
}

impl Begins {
    /// The page of its own has the matrix in another place.
    pub(super) fn anew(wanted: RwSignal<Option<Asked>>) -> Begins {
        Begins { asked: Asked::default(), knobs: Vec::new(), has_matrix: false, sets_stage: true, wanted }
    }

    /// As a scene's content has it.
    pub(super) fn of(text: &SearchText) -> Begins {
        // The content compiler has read it.
        let (asked, _) = Asked::read(&text.question, &Asked::default());
        let is_named = |knob: &Knob| text.knobs.iter().any(|name| name == knob.name());
        let knobs = Knob::ALL.into_iter().filter(is_named).collect();
        Begins { asked, knobs, has_matrix: text.has_matrix, sets_stage: false, wanted: RwSignal::new(None) }
    }
}
