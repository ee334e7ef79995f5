//! A cluster that isn't saved, on which a scene's commands run.

use kafka_lab_shell::Status;
use kafka_lab_shell::player::TABS_MAX;
use leptos::prelude::*;

use crate::widgets::sandbox::page::LiveSandbox;
use crate::widgets::sandbox::state::Sandbox;

/// Takes commands from `queue`, and types each into a tab that isn't busy.
#[component]
pub(super) fn PracticeCluster(script: String, queue: RwSignal<Vec<String>>) -> impl IntoView {
    let sandbox = Sandbox::new();
    sandbox.start(&script);
    sandbox.shell.is_open.set(true);
    let status = move |tab| sandbox.session.read().status(tab);
    let run = move |command: String| {
        let current = sandbox.shell.tab.get();
        let mut tabs = [current].into_iter().chain(0..TABS_MAX);
        let tab = tabs.find(|tab| matches!(status(*tab), Status::Prompt | Status::Exited)).unwrap_or(current);
        sandbox.shell.tab.set(tab);
        // With every tab busy, the command would be taken for a running one's input.
        if !matches!(status(tab), Status::Prompt | Status::Exited) {
            sandbox.status.set(super::words::ALL_BUSY.to_owned());
        } else if sandbox.submit(&command) && status(tab) == Status::Reading {
            sandbox.shell.open();
        }
    };
    Effect::new(move |_| {
        queue.track();
        untrack(|| queue.try_update_untracked(std::mem::take).into_iter().flatten().for_each(run));
    });
    view! { <LiveSandbox sandbox/> }
}
