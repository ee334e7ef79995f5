//! What typing into the terminal does to the sandbox.

use kafka_lab_shell::player::{Action, TABS_MAX};
use kafka_lab_shell::{Input, Status};
use kafka_lab_sim::command::{HELP, Script};
use leptos::prelude::*;

use super::{Awaited, player, words};
use crate::state::Sandbox;
use web_widgets::terminal::needless_election;

/// Keeps a session small enough to be saved and shared.
const DOCUMENT_BYTES_MAX: usize = 256 << 10;

impl Sandbox {
    /// Types into the current tab. Returns whether the text was accepted; otherwise the status line says why not.
    pub(super) fn submit(self, text: &str) -> bool {
        let (tab, session) = (self.shell.tab.get_untracked(), self.session.read_untracked());
        if session.document().len() + text.len() > DOCUMENT_BYTES_MAX {
            self.status.set(words::TOO_LONG.to_owned());
            return false;
        }
        let is_command = matches!(session.status(tab), Status::Prompt | Status::Exited)
            && !text.contains(['\n', ';', '&', '>', '|']);
        let statements = is_command.then(|| session.parse(text)).flatten().unwrap_or_default();
        let wait_ms = statements.first().and_then(|statement| statement.wait_ms());
        let is_change = !is_command || !is_read_only(text, !statements.is_empty());
        let remark = needless_election(session.live().world().clone(), &Script::of(0, statements));
        drop(session);
        let action = match wait_ms {
            Some(_) => Action::Echo(tab, text.to_owned()),
            None => Action::Input(tab, Input::Text(text.to_owned())),
        };
        let is_accepted = self.perform(action, is_change);
        match (wait_ms, remark) {
            (Some(ms), _) if is_accepted => self.skip(ms.into()),
            (_, Some(remark)) if is_accepted => self.status.set(remark),
            _ => {}
        }
        is_accepted
    }

    pub(crate) fn run_in_free_tab(self, command: &str) {
        let status = |tab| self.session.read_untracked().status(tab);
        let mut tabs = [self.shell.tab.get_untracked()].into_iter().chain(0..TABS_MAX);
        // In a busy tab, the command would be taken for a running one's input.
        let Some(tab) = tabs.find(|tab| matches!(status(*tab), Status::Prompt | Status::Exited)) else {
            return self.status.set(words::ALL_BUSY.to_owned());
        };
        self.shell.tab.set(tab);
        self.shell.pane.set(None);
        if self.submit(command) && status(tab) == Status::Reading {
            self.shell.open();
        }
    }

    /// Ctrl-C or Ctrl-D, which only mean something to a command.
    pub(super) fn signal(self, input: Input) {
        let tab = self.shell.tab.get_untracked();
        if !matches!(self.session.read_untracked().status(tab), Status::Prompt | Status::Exited) {
            self.perform(Action::Input(tab, input), true);
        }
    }

    pub(super) fn perform(self, action: Action, is_change: bool) -> bool {
        let awaited = Awaited { tab: self.shell.tab.get_untracked(), since: self.now() };
        let result = self.change(|session| {
            session.perform(action, is_change, player::attach);
            Ok(())
        });
        let is_accepted = result.is_ok();
        if is_accepted && !self.playing.get_untracked() && !awaited.is_over(&self.session.read_untracked()) {
            self.shell.awaited.set(Some(awaited));
        }
        self.status.set(result.err().unwrap_or_else(|| words::HINT.to_owned()));
        is_accepted
    }
}

/// Whether a single command is known to leave the cluster alone, so that Undo and Compare can pass over it.
fn is_read_only(command: &str, is_valid_statement: bool) -> bool {
    const QUERIES: [&str; 7] =
        ["--describe", "--list", "--help", "--generate", "--dry-run", "describe", "find-hanging"];
    let mut words = command.split_whitespace().skip_while(|word| *word == "$");
    match words.next() {
        None | Some("help" | "clear" | "wait" | "cat" | "ls" | "settings") => true,
        Some(tool) if tool.contains("kafka-get-offsets") || tool.contains("kafka-dump-log") => true,
        Some(tool) if tool.contains("kafka-") => words.any(|word| QUERIES.contains(&word)),
        // The shell may still make a statement of a line with variables or its own quotes.
        Some(word) => !is_valid_statement && !command.contains(['$', '\'']) && HELP.iter().any(|it| it.word == word),
    }
}
