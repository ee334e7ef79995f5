//! The signals that the sandbox's components share, and the actions that change them.

use kafka_lab::command::{Command, Script};
use kafka_lab::ids::Tick;
use kafka_lab::link;
use kafka_lab::timeline::LiveRun;
use leptos::prelude::*;

use super::inspector::Inspection;
use super::popup::{Anchor, Popup};
use super::session::Session;
use super::words;
use crate::route::{Query, Route};
use crate::scene::describe_refusal;
use crate::stage::wants_motion;

/// A link's parameters: the packed script, and the time to show.
const LINK_SCRIPT: &str = "live";
const LINK_TIME: &str = "ms";

#[derive(Clone, Copy)]
pub(super) struct Sandbox {
    pub session: RwSignal<Session>,
    pub playing: RwSignal<bool>,
    pub speed: RwSignal<f64>,
    /// A time that the clock is fast-forwarding to.
    pub destination: RwSignal<Option<Tick>>,
    pub popup: RwSignal<Option<(Popup, Anchor)>>,
    pub inspection: RwSignal<Option<Inspection>>,
    /// The outcome of the last action.
    pub status: RwSignal<String>,
}

impl Sandbox {
    pub(super) fn new() -> Self {
        Sandbox {
            session: RwSignal::new(Session::new(&Script::of(0, Vec::new()))),
            playing: RwSignal::new(false),
            speed: RwSignal::new(1.0),
            destination: RwSignal::new(None),
            popup: RwSignal::new(None),
            inspection: RwSignal::new(None),
            status: RwSignal::new(String::new()),
        }
    }

    pub(super) fn start(self, script: &str) {
        self.load(Session::start(script));
        self.playing.set(wants_motion());
    }

    /// Opens a shared cluster, paused at its time, or else the first starting point.
    pub(super) fn open(self, query: &Query) {
        let script = query.get(LINK_SCRIPT).map(|packed| {
            let parsed = Script::parse_saved(&link::read_document(packed).map_err(|problem| problem.to_string())?);
            parsed.problems.first().map_or(Ok(parsed.script), |problem| Err(problem.to_string()))
        });
        match script {
            Some(Ok(script)) => {
                self.load(Session::new(&script));
                self.seek(Tick(query.get(LINK_TIME).and_then(|ms| ms.parse::<u32>().ok()).unwrap_or(0).into()));
            }
            Some(Err(problem)) => {
                self.start(words::STARTS[0].1);
                self.status.set(format!("{}: {problem}.", words::BAD_LINK));
            }
            None => self.start(words::STARTS[0].1),
        }
    }

    fn load(self, session: Session) {
        self.pause();
        self.session.set(session);
        self.popup.set(None);
        self.inspection.set(None);
        self.status.set(words::HINT.to_owned());
        self.remember_for_panic();
    }

    /// The address of what is shown now.
    pub(super) fn route(self) -> Route {
        let script = link::write_document(&self.session.read_untracked().live().script().to_string());
        let query = Query(vec![(LINK_SCRIPT.to_owned(), script), (LINK_TIME.to_owned(), self.now().0.to_string())]);
        Route::Sandbox { query }
    }

    fn remember_for_panic(self) {
        crate::shell::panic::remember_route(Some(self.route()));
    }

    pub(super) fn now(self) -> Tick {
        self.session.read_untracked().live().now()
    }

    pub(super) fn pause(self) {
        self.playing.set(false);
        self.destination.set(None);
    }

    /// Whether the clock is playing or fast-forwarding.
    pub(super) fn is_running(self) -> bool {
        self.playing.get() || self.destination.get().is_some()
    }

    pub(super) fn toggle(self) {
        if untrack(|| self.is_running()) { self.pause() } else { self.playing.set(true) }
    }

    /// Jumps within what has been simulated, and fast-forwards beyond it.
    pub(super) fn seek(self, to: Tick) {
        let head = self.session.read_untracked().live().head();
        self.session.write().seek(to.min(head));
        self.destination.set((to > head).then_some(to));
    }

    pub(super) fn skip(self, ms: i64) {
        self.seek(self.destination.get_untracked().unwrap_or_else(|| self.now()).plus_ms(ms));
    }

    /// Carries out commands now, or says why not. A `wait` only moves the clock.
    pub(super) fn act(self, commands: &[Command]) -> Result<(), String> {
        match commands {
            [] => {}
            _ if self.session.read_untracked().is_at_limit() => return Err(words::AT_LIMIT.to_owned()),
            [Command::Wait { ms }] => self.skip(i64::from(*ms)),
            _ if !commands.iter().all(LiveRun::accepts) => return Err(words::NO_STEPS.to_owned()),
            _ => {
                let result = self.session.write().act(commands);
                let session = self.session.read_untracked();
                result.map_err(|refusal| describe_refusal(session.live().world(), commands, refusal))?;
                self.remember_for_panic();
            }
        }
        Ok(())
    }

    /// Carries out a menu item. The cluster may have changed since its menu opened.
    pub(super) fn choose(self, lines: &str) {
        self.popup.set(None);
        let commands = self.session.read_untracked().parse(lines);
        let result = commands.ok_or_else(|| words::menu::NOTHING.to_owned()).and_then(|commands| self.act(&commands));
        self.status.set(result.err().unwrap_or_else(|| words::echo(lines)));
    }

    pub(super) fn undo(self) {
        let Some(at) = self.session.write().undo() else { return };
        self.seek(at);
        self.status.set(words::UNDONE.to_owned());
        self.remember_for_panic();
    }

    pub(super) fn inspect(self, inspection: Inspection) {
        self.pause();
        self.popup.set(None);
        self.inspection.set(Some(inspection));
    }
}
