//! A shell with one session per tab, which can be saved and restored while nothing is running.

use super::{SessionId, Shell};
use crate::terminal::{SessionMode, Status};
use kafka_lab_model::ids::Tick;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::gateway::Gateway;
use std::collections::BTreeMap;

pub const TABS_MAX: u8 = 6;

/// All that an idle shell remembers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Snapshot {
    files: BTreeMap<String, String>,
    draws: u64,
    /// Each session's variables and last exit code.
    sessions: Vec<(BTreeMap<String, String>, u8)>,
}

impl SessionId {
    pub(crate) fn of_tab(tab: u8) -> Self {
        SessionId(tab.into())
    }
}

impl Shell {
    /// Its gateway has no cluster until it borrows one.
    pub(crate) fn restore(snapshot: Snapshot) -> Self {
        let mut shell = Shell::new(Gateway::start(&Script::default(), Tick::ZERO));
        (0..TABS_MAX).for_each(|tab| shell.reset(tab));
        shell.host.files.replace(snapshot.files);
        shell.host.draws.set(snapshot.draws);
        for (session, (variables, exit_code)) in shell.sessions.values().zip(snapshot.sessions) {
            session.terminal.variables.replace(variables);
            session.terminal.exit_code.set(exit_code);
        }
        shell
    }

    pub(crate) fn snapshot(&self) -> Snapshot {
        let terminals = self.sessions.values().map(|session| &session.terminal);
        let sessions = terminals.map(|it| (it.variables.borrow().clone(), it.exit_code.get())).collect();
        Snapshot { files: self.host.files.borrow().clone(), draws: self.host.draws.get(), sessions }
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.sessions.values().all(|it| it.terminal.status.get() == Status::Prompt && it.tasks.len() == 1)
    }

    /// Replaces a tab's session, killing whatever it is running.
    pub(crate) fn reset(&mut self, tab: u8) {
        self.next_session = tab.into();
        self.open(SessionMode::Live);
    }
}
