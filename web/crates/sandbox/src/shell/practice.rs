//! A cluster that isn't saved, on which a scene's commands run.

use leptos::prelude::*;

use crate::page::LiveSandbox;
use crate::state::Sandbox;

/// Takes commands from `queue`, and types each into a tab that isn't busy.
#[component]
pub(super) fn PracticeCluster(script: String, queue: RwSignal<Vec<String>>) -> impl IntoView {
    let sandbox = Sandbox::new();
    sandbox.start(&script);
    sandbox.shell.is_open.set(true);
    let run = move |command: String| sandbox.run_in_free_tab(&command);
    Effect::new(move |_| {
        queue.track();
        untrack(|| queue.try_update_untracked(std::mem::take).into_iter().flatten().for_each(run));
    });
    view! { <LiveSandbox sandbox/> }
}
