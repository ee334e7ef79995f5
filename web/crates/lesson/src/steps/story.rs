//! Plays a scene's script, and finds its steps in the run. An opener needs neither, so its page starts without them.

use std::sync::Arc;

use kafka_lab_content::picture::Pacing;
use kafka_lab_sim::command::Script;
use leptos::prelude::*;

use super::reading::Stretch;
use super::{Steps, names_opener};
use web_platform::content::SceneText;
use web_platform::course::SceneId;
use web_platform::route::Route;
use web_platform::signals::set_if_changed;
use web_playback::player::Moment;
use web_playback::run::lab::Lab;

impl Steps {
    /// `lab` has played the scene's script.
    pub fn new(lab: Lab, scene: SceneId, text: Arc<SceneText>, route: Signal<Route>) -> Steps {
        let stretches = stage_story(lab, &text);
        Steps::of_stretches(lab, scene, text, route, stretches)
    }

    /// With a lab of its own, which stays empty until the route leaves the opener.
    pub fn with_own_lab(scene: SceneId, text: Arc<SceneText>, route: Signal<Route>) -> Steps {
        if !names_opener(&text, &route.read_untracked()) {
            return Steps::new(Lab::new(&text.script), scene, text, route);
        }
        // The steps only hear of a route once they are ready for it.
        let followed = RwSignal::new(route.get_untracked());
        let steps = Steps::of_stretches(Lab::new(""), scene, Arc::clone(&text), followed.into(), Vec::new());
        Effect::new(move |_| {
            let next = route.get();
            let needs_story = next.same_page(&Route::scene(scene)) && !names_opener(&text, &next);
            if needs_story && steps.stretches.read_value().is_empty() {
                untrack(|| steps.play_story(&text));
            }
            set_if_changed(followed, next);
        });
        steps
    }

    #[must_use]
    pub fn lab(self) -> Lab {
        self.lab
    }

    fn play_story(self, text: &SceneText) {
        self.lab.begin_anew(&Script::parse(&text.script).script);
        self.lab.playback.seek(Moment::START);
        self.stretches.set_value(stage_story(self.lab, text));
    }
}

/// Gives the player the story's pacing and pictures, and returns each step's stretch of the run.
fn stage_story(lab: Lab, text: &SceneText) -> Vec<Stretch> {
    lab.set_pacing(Pacing::of(&text.beats));
    lab.playback.storyboard.set_value(crate::storyboard::of_steps(text, &lab.lesson()));
    Stretch::all(text, &lab.lesson())
}
