//! Whether a part counts as built.

use kafka_lab_model::seam::Part;

use super::{BUILD_STEP, LEVEL_ONE, Store};
use crate::course::SceneId;
use crate::progress::Progress;

/// The first line of a revealed solution. As part of the code, it also reaches files and links.
pub const SOLUTION_MARK: &str = "// The lab's solution.";

pub fn is_solution(code: &str) -> bool {
    code.contains(SOLUTION_MARK)
}

pub fn has_level_one(progress: Progress, part: Part) -> bool {
    SceneId::from_slug(part.scene()).is_some_and(|scene| progress.is_solved(scene, LEVEL_ONE))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    ToBuild,
    Built,
    /// The learner saw the solution before passing.
    Revealed,
}

impl Standing {
    pub fn of(part: Part, store: Store, progress: Progress) -> Standing {
        let was_shown = |scene| progress.answer(scene, BUILD_STEP).is_some() && !progress.is_solved(scene, BUILD_STEP);
        match store.shared(part).passed {
            _ if SceneId::from_slug(part.scene()).is_some_and(was_shown) => Standing::Revealed,
            Some(code) if is_solution(&code) => Standing::Revealed,
            Some(_) => Standing::Built,
            None => Standing::ToBuild,
        }
    }
}
