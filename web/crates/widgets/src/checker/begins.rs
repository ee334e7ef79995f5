//! What a panel begins with: the page's own has everything, a scene's what its content names.

use kafka_lab_checker::worst_case::{Asked, Knob};
use leptos::prelude::*;

use web_platform::content::SearchText;

#[derive(Clone, Debug)]
pub struct Begins {
    pub asked: Asked,
    /// The knobs that are shown; none of them: all.
    pub knobs: Vec<Knob>,
    /// Whether the matrix stands under the answer.
    pub(crate) has_matrix: bool,
    /// Whether the stage shows the settings while no run is on it.
    pub(crate) sets_stage: bool,
    /// A question that is to be put at once: a cell of the matrix.
    pub wanted: RwSignal<Option<Asked>>,
}

impl Begins {
    /// The page of its own has the matrix in another place.
    pub fn anew(wanted: RwSignal<Option<Asked>>) -> Begins {
        Begins { asked: Asked::default(), knobs: Vec::new(), has_matrix: false, sets_stage: true, wanted }
    }

    /// As a scene's content has it.
    pub fn of(text: &SearchText) -> Begins {
        // The content compiler has read it.
        let (asked, _) = Asked::read(&text.question, &Asked::default());
        let is_named = |knob: &Knob| text.knobs.iter().any(|name| name == knob.name());
        let knobs = Knob::ALL.into_iter().filter(is_named).collect();
        Begins { asked, knobs, has_matrix: text.has_matrix, sets_stage: false, wanted: RwSignal::new(None) }
    }
}
