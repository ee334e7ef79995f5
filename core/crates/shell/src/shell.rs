//! The interface for a terminal: sessions, their input and output, and the clock.

mod tabs;

pub(crate) use tabs::Snapshot;
pub use tabs::TABS_MAX;

use crate::host::{Host, Task};
use crate::terminal::{Output, SessionMode, Status, Terminal};
use crate::{complete, interpreter};
use kafka_lab_model::ids::Tick;
use kafka_lab_sim::command::Command;
use kafka_lab_sim::gateway::Gateway;
use std::collections::BTreeMap;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;
use std::task::{Context, Waker};

/// Three empty brokers with Kafka's defaults.
pub const DEFAULT_CLUSTER: &str = "version 4\ncluster brokers=3";
/// 2026-01-01T00:00:00Z, so that timestamps look real and are the same in every run.
pub const START_TIME: Tick = Tick(1_767_225_600_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SessionId(u32);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// A line or a pasted block. Whatever isn't read at once is queued.
    Text(String),
    /// Ctrl-C. The first lets a console client close cleanly, and the second kills it.
    Interrupt,
    /// Ctrl-D.
    EndOfInput,
}

struct Session {
    terminal: Rc<Terminal>,
    /// The interpreter, and the background jobs.
    tasks: Vec<Task<'static, ()>>,
}

/// Sessions that share a cluster and files. Their output depends on when each input was sent, but not on the steps in
/// which time advanced.
pub struct Shell {
    pub(crate) host: Rc<Host>,
    sessions: BTreeMap<SessionId, Session>,
    next_session: u32,
}

impl fmt::Debug for Shell {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Shell").field("now", &self.now()).finish_non_exhaustive()
    }
}

impl Shell {
    #[must_use]
    pub fn new(gateway: Gateway) -> Self {
        Shell { host: Rc::new(Host::new(gateway)), sessions: BTreeMap::new(), next_session: 0 }
    }

    #[must_use]
    pub fn now(&self) -> Tick {
        self.host.now()
    }

    #[must_use]
    pub fn gateway(&self) -> impl Deref<Target = Gateway> {
        self.host.gateway.borrow()
    }

    /// See [`Gateway::take_inputs`].
    pub fn take_commands(&mut self) -> Vec<Command> {
        self.host.gateway.borrow_mut().take_inputs()
    }

    pub fn open(&mut self, mode: SessionMode) -> SessionId {
        let (id, terminal) = (SessionId(self.next_session), Rc::new(Terminal::new(Rc::clone(&self.host), mode)));
        self.next_session += 1;
        self.sessions.insert(id, Session { tasks: vec![Box::pin(interpreter::run(Rc::clone(&terminal)))], terminal });
        self.poll();
        id
    }

    pub fn send(&mut self, session: SessionId, input: &Input) {
        let Some(terminal) = self.terminal(session) else { return };
        match input {
            Input::Text(text) => terminal.type_text(text),
            Input::Interrupt => terminal.interrupt(),
            Input::EndOfInput => terminal.end_input(),
        }
        self.poll();
    }

    pub fn advance_to(&mut self, time: Tick) {
        while self.now() < time && self.step(time) {}
    }

    /// Advances until the session needs input, but no further than `limit`.
    pub fn run_until_idle(&mut self, session: SessionId, limit: Tick) -> Status {
        while self.status(session) == Status::Running && self.now() < limit && self.step(limit) {}
        self.status(session)
    }

    #[must_use]
    pub fn status(&self, session: SessionId) -> Status {
        self.terminal(session).map_or(Status::Exited, |terminal| terminal.status.get())
    }

    /// That of the last command.
    #[must_use]
    pub fn exit_code(&self, session: SessionId) -> u8 {
        self.terminal(session).map_or(0, |terminal| terminal.exit_code.get())
    }

    pub fn take_output(&mut self, session: SessionId) -> Vec<Output> {
        self.terminal(session).map(Terminal::take_output).unwrap_or_default()
    }

    /// The words that could replace the last word of this line.
    #[must_use]
    pub fn complete(&self, line: &str) -> Vec<String> {
        complete::complete(&self.host, line)
    }

    pub(crate) fn terminal(&self, session: SessionId) -> Option<&Terminal> {
        Some(&self.sessions.get(&session)?.terminal)
    }

    /// Returns false if the run has stopped for good.
    pub(crate) fn step(&mut self, limit: Tick) -> bool {
        let Some(activity) = self.gateway().next_activity() else {
            for session in self.sessions.values_mut().filter(|session| !session.tasks.is_empty()) {
                session.tasks.clear();
                session.terminal.fail("The run has reached its memory limit, or a custom rule has failed.");
                session.terminal.status.set(Status::Exited);
            }
            return false;
        };
        let timer = self.host.next_timer.get();
        self.host.gateway.borrow_mut().advance_to(activity.min(timer.unwrap_or(limit)).min(limit));
        if self.host.receive() || timer.is_some_and(|timer| timer <= self.now()) {
            self.poll();
        }
        true
    }

    /// Polls every task until none can go on.
    pub(crate) fn poll(&mut self) {
        let mut context = Context::from_waker(Waker::noop());
        loop {
            self.host.next_timer.set(None);
            for Session { terminal, tasks } in self.sessions.values_mut() {
                terminal.status.set(if tasks.is_empty() { Status::Exited } else { Status::Running });
                tasks.retain_mut(|task| task.as_mut().poll(&mut context).is_pending());
                tasks.extend(terminal.spawned.take());
            }
            let has_received = self.host.receive();
            if !self.host.has_progressed.take() && !has_received {
                return;
            }
        }
    }
}
