//! What a learner still has to do to finish a scene: its main questions, and its "Build it".

use leptos::prelude::*;

use super::{Step, Steps};
use web_platform::course::{Stop, words::BUILT};
use web_platform::links::{Frame, href};
use web_platform::parts::{BUILD_STEP, LEVEL_ONE, words::REVEALED};
use web_platform::query::RESUME;
use web_platform::route::Route;
use web_platform::words::scene as words;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Task {
    Missing,
    Done(&'static str),
}

impl Steps {
    fn is_build(self, step: Step) -> bool {
        matches!(step, Step::Part(part) if self.part(part, |part| part.id == BUILD_STEP) == Some(true))
    }

    fn task(self, step: Step) -> Option<Task> {
        let done = match step {
            Step::Beat(beat) if self.asks(beat) && !self.is_deeper(beat) => {
                self.first_answer(beat).map(|_| words::ANSWERED)
            }
            _ if !self.is_build(step) => return None,
            _ if self.progress.is_solved(self.scene, BUILD_STEP) => Some(BUILT),
            _ if self.progress.answer(self.scene, BUILD_STEP).is_some() => Some(REVEALED),
            _ => self.progress.is_solved(self.scene, LEVEL_ONE).then_some(words::LEVEL_ONE_PASSED),
        };
        Some(done.map_or(Task::Missing, Task::Done))
    }

    pub(super) fn is_missing(self, step: Step) -> bool {
        self.task(step) == Some(Task::Missing)
    }

    fn first_missing(self) -> Option<Step> {
        self.path().into_iter().find(|step| self.is_missing(*step))
    }

    /// The note beside a step's heading, once the scene is started. In an embed, the host decides what has to be done.
    pub(super) fn mark(self, step: Step) -> Option<AnyView> {
        let is_shown = use_context::<Frame>().is_none() && self.progress.is_started(self.scene);
        let (class, label) = match self.task(step).filter(|_| is_shown)? {
            Task::Missing => ("beat-mark is-missing", words::TO_DO),
            Task::Done(label) => ("beat-mark", label),
        };
        Some(view! { <small class=class>{label}</small> }.into_any())
    }

    /// The last main step has been read.
    pub(super) fn reach_end(self) {
        self.progress.mark_read(self.scene);
        if use_context::<Frame>().is_some() || self.first_missing().is_none() {
            self.progress.finish(self.scene);
        }
    }

    /// Finishes the scene once nothing is missing, saves where to continue, and follows a link that resumes it.
    pub fn track_progress(self) {
        // Without a part to build, the learner also has to get to the end of the steps.
        let has_build = self.path().into_iter().any(|step| self.is_build(step));
        Effect::new(move |_| {
            if !self.route.read().same_page(&Route::scene(self.scene)) {
                return;
            }
            let (step, missing) = (self.current.get(), self.first_missing());
            if missing.is_none() && (has_build || matches!(step, Step::Part(_) | Step::More)) {
                self.progress.finish(self.scene);
            }
            let is_aside = !matches!(step, Step::Beat(_)) && !self.is_missing(step);
            if is_aside && self.progress.is_under_way(self.scene) {
                self.progress.stand_at(&self.progress.route_to(Stop::Scene(self.scene)));
            } else if let Some(here) = self.here() {
                self.progress.stand_at(&here);
            }
            if self.route.read().query().is_some_and(|query| query.get(RESUME).is_some())
                && let Some(route) = self.route_of(missing.unwrap_or(Step::Beat(self.main_count().saturating_sub(1))))
            {
                // Only the fragment changes, which is always allowed.
                let _ = window().location().replace(&href(&route));
            }
        });
    }
}
