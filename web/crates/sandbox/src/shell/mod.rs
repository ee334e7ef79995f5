//! The sandbox's terminal, with Kafka's tools. Only this file is part of the sandbox's own download.

mod actions;
mod output;
pub(super) mod panel;
pub(super) mod player;
mod practice;
mod prompt;
#[cfg(test)]
mod tests;
#[path = "../../../../content/shell.rs"]
mod words;

use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::Entity;
use kafka_lab_shell::Status;
use leptos::prelude::*;
use leptos::task::spawn_local;

use self::panel::Panel;
use self::practice::PracticeCluster;
use super::session::Session;
use super::simulation::OpenJournal;
use super::state::Sandbox;
use web_platform::focus::focus_soon;
use web_platform::late::chunk;
use web_platform::route::Query;

const INPUT: &str = ".terminal-line";

/// The part of the terminal's state that outlives its panel.
#[derive(Clone, Copy, Default)]
pub(super) struct ShellState {
    pub is_open: RwSignal<bool>,
    /// The reader opened the panel, so it takes the focus once it has loaded.
    wants_focus: StoredValue<bool>,
    pub tab: RwSignal<u8>,
    /// The label of the pane that is shown instead of a terminal.
    pub pane: RwSignal<Option<&'static str>>,
    /// The subject of the row under the pointer.
    pub pointed: RwSignal<Option<Entity>>,
    pub awaited: RwSignal<Option<Awaited>>,
    /// The address that is waiting for the shell's code.
    pub loading: RwSignal<Option<Query>>,
    pub open_journal: StoredValue<Option<OpenJournal>>,
    /// Another session has replaced the one on the screen.
    pub reset: Trigger,
}

impl ShellState {
    pub(super) fn open(self) {
        self.wants_focus.set_value(!self.is_open.get_untracked());
        self.is_open.set(true);
        self.pane.set(None);
        focus_soon(INPUT);
    }

    pub(super) fn is_busy(self) -> bool {
        self.awaited.read().is_some() || self.loading.read().is_some()
    }
}

/// A command for which a paused clock runs on, because no request is answered unless time passes.
#[derive(Clone, Copy)]
pub(super) struct Awaited {
    tab: u8,
    since: Tick,
}

impl Awaited {
    pub(super) fn is_over(self, session: &Session) -> bool {
        let limit_ms = match session.status(self.tab) {
            // Enough for a consumer to join a new group, and for a producer's batch to be sent.
            Status::Running => 6_000,
            Status::Reading => 2_000,
            Status::Prompt | Status::Continuation | Status::Exited => 0,
        };
        session.live().now() >= self.since.plus_ms(limit_ms)
    }
}

chunk! { shell:
pub(super) fn shell_panel(sandbox: Sandbox) -> AnyView {
    view! { <Panel sandbox/> }.into_any()
}
}

chunk! { shell:
fn journal_opener() -> OpenJournal {
    player::open_journal as OpenJournal
}
}

chunk! { shell:
pub fn practice_cluster(script: String, queue: RwSignal<Vec<String>>) -> AnyView {
    view! { <PracticeCluster script queue/> }.into_any()
}
}

impl Sandbox {
    /// Fetches the shell's code, and then opens the address. Until then, nothing is saved over the reader's work.
    pub(super) fn open_with_shell(self, query: Query) {
        self.stop_saving();
        self.shell.loading.set(Some(query.clone()));
        spawn_local(async move {
            let opener = journal_opener().await;
            if self.shell.loading.try_get_untracked().flatten().as_ref() != Some(&query) {
                return;
            }
            self.shell.loading.set(None);
            self.shell.open_journal.set_value(opener.ok());
            match opener {
                Ok(_) => untrack(|| self.open(&query)),
                Err(_) => self.status.set(words::NOT_LOADED.to_owned()),
            }
        });
    }
}
