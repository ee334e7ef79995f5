//! The signals that the sandbox's components share, and the actions that change them.

use kafka_lab_analysis::refusal::describe_refusal;
use kafka_lab_model::ids::PartitionId;
use kafka_lab_model::ids::Tick;
use kafka_lab_model::seam::SharedRules;
use kafka_lab_picture::close_up::Focus;
use kafka_lab_picture::record_card::RecordLocation;
use kafka_lab_play::actions::menu::words as menu_words;
use kafka_lab_play::link;
use kafka_lab_shell::player::Journal;
use kafka_lab_sim::command::{Command, Script};
use leptos::prelude::*;

use super::drill::OnCall;
use super::popup::Popup;
use super::replay::{Excerpt, Inspection, Replay, percent};
use super::saving::Saving;
use super::session::Session;
use super::shell::ShellState;
use super::words;
use web_drawing::paint::shape::Bounds;
use web_platform::animation::wants_motion;
use web_platform::build::IS_BROWSER;
use web_platform::dom::matches_media;
use web_platform::parts;
use web_platform::parts::{with_linked_rules, with_rules};
use web_platform::route::{Query, Route};
use web_widgets::remedies::Fix;
use web_widgets::script_notes;

pub(super) const ROOM_FOR_GRAPHS: &str = "(min-width: 48rem) and (min-height: 50rem)";

/// A jump of the clock that takes several frames to simulate.
#[derive(Clone, Copy)]
pub(super) struct Seek {
    pub from: Tick,
    pub to: Tick,
    /// It returns to a time that was shown before, so the times on the way aren't drawn.
    pub is_return: bool,
}

#[derive(Clone, Copy)]
pub(super) struct Sandbox {
    pub session: RwSignal<Session>,
    pub playing: RwSignal<bool>,
    pub speed: RwSignal<f64>,
    pub seeking: RwSignal<Option<Seek>>,
    /// With the bounds of what opened it, in the viewport.
    pub popup: RwSignal<Option<(Popup, Bounds)>>,
    /// The record that a partition's popup shows.
    pub record: RwSignal<Option<RecordLocation>>,
    /// Shown instead of the whole cluster, if the cluster has one of its kind.
    pub close_up: RwSignal<Option<Focus>>,
    /// The only partition that the cluster's picture shows.
    pub isolated: RwSignal<Option<PartitionId>>,
    pub has_graphs: RwSignal<bool>,
    /// Prepares the `excerpt` that the inspector shows.
    pub replay: RwSignal<Option<Replay>>,
    pub excerpt: RwSignal<Option<Excerpt>>,
    /// The outcome of the last action.
    pub status: RwSignal<String>,
    /// What the link that was opened says about its cluster.
    pub notes: RwSignal<Vec<String>>,
    /// A learner's parts, which every starting point then runs on.
    pub rules: RwSignal<Option<SharedRules>>,
    /// In the lesson editor, everything before this time is part of the lesson and can't be changed here.
    pub recording_from: RwSignal<Option<Tick>>,
    pub on_call: RwSignal<Option<OnCall>>,
    pub saving: Saving,
    pub shell: ShellState,
}

impl Sandbox {
    pub(super) fn new() -> Self {
        Sandbox {
            session: RwSignal::new(Session::new(&Script::default(), None)),
            playing: RwSignal::new(false),
            speed: RwSignal::new(1.0),
            seeking: RwSignal::new(None),
            popup: RwSignal::new(None),
            record: RwSignal::new(None),
            close_up: RwSignal::new(None),
            isolated: RwSignal::new(None),
            has_graphs: RwSignal::new(IS_BROWSER && matches_media(ROOM_FOR_GRAPHS)),
            replay: RwSignal::new(None),
            excerpt: RwSignal::new(None),
            recording_from: RwSignal::new(None),
            rules: RwSignal::new(None),
            status: RwSignal::new(String::new()),
            notes: RwSignal::default(),
            on_call: RwSignal::new(None),
            saving: Saving::new(),
            shell: ShellState::default(),
        }
    }

    pub(super) fn start(self, script: &str) {
        self.notes.set(Vec::new());
        self.load(Session::start(script, self.rules.get_untracked()));
        self.playing.set(wants_motion());
    }

    pub(super) fn show_view_of(self, start: words::Start) {
        self.close_up.set(start.close_up.map(|kind| Focus { kind, partition: None, group: None }));
    }

    /// Opens a shared cluster, paused at its time, or else the reader's own.
    pub(super) fn open(self, query: &Query) {
        if self.shell.open_journal.read_value().is_none()
            && (linked_journal(query).is_some() || self.has_saved_journal(query))
        {
            return self.open_with_shell(query.clone());
        }
        self.shell.loading.set(None);
        self.show_view_of(linked_start(query));
        let linked = query.clone();
        with_linked_rules(query, move |rules| {
            self.rules.set(rules.clone().ok().flatten());
            self.notes.set(script_notes::of_link(&linked));
            self.restore_or(&linked, || self.open_script(&linked));
            match rules {
                Ok(None) => {}
                Ok(Some(_)) => self.status.set(parts::words::LINKED_CLUSTER.to_owned()),
                Err(reason) => self.status.set(reason),
            }
        });
    }

    /// Why the clock can't advance, if it can't.
    pub(super) fn limit(self) -> Option<String> {
        let session = self.session.read();
        let error = session.live().world().failed_decision().and_then(|call| {
            Some(parts::words::stopped(call.question.part().name(), &call.answer.as_ref().err()?.message))
        });
        error.or_else(|| session.live().is_at_limit().then(|| words::AT_LIMIT.to_owned()))
    }

    fn open_script(self, query: &Query) {
        if let Some(document) = linked_journal(query) {
            let Some(session) = self.restore_session(&[(0, document)]) else {
                self.start(words::STARTS[0].script);
                return self.status.set(format!("{}: {}.", words::BAD_LINK, words::BAD_JOURNAL));
            };
            self.load(session);
            return self.seek(link::live_time(query.get(link::LIVE_TIME)));
        }
        match query.get(link::LIVE_SCRIPT).map(|script| link::unpack_live(script, query.get(link::LIVE_TIME))) {
            Some(Ok((script, time))) => {
                self.load(Session::new(&script, self.rules.get_untracked()));
                self.seek(time);
                // A pasted cluster has no particular moment to show.
                self.playing.set(!self.notes.read_untracked().is_empty() && wants_motion());
            }
            Some(Err(problem)) => {
                self.start(words::STARTS[0].script);
                self.status.set(format!("{}: {problem}.", words::BAD_LINK));
            }
            None => self.start(linked_start(query).script),
        }
    }

    pub(super) fn restore_session(self, versions: &[(usize, String)]) -> Option<Session> {
        Session::restore(versions, self.rules.get_untracked(), self.shell.open_journal.get_value())
    }

    pub(super) fn load(self, session: Session) {
        self.pause();
        if session.player().is_some() {
            self.shell.is_open.set(true);
        }
        self.shell.reset.notify();
        self.session.set(session);
        self.popup.set(None);
        self.excerpt.set(None);
        self.isolated.set(None);
        self.status.set(words::HINT.to_owned());
        self.save_soon();
    }

    /// The address of what is shown now.
    pub(super) fn route(self) -> Route {
        let script = link::write_document(&self.session.read_untracked().document());
        let parameters =
            vec![(link::LIVE_SCRIPT.to_owned(), script), (link::LIVE_TIME.to_owned(), self.shown_time().0.to_string())];
        Route::Sandbox { query: with_rules(parameters, self.session.read_untracked().live().world()) }
    }

    pub(super) fn now(self) -> Tick {
        self.session.read_untracked().live().now()
    }

    fn shown_time(self) -> Tick {
        untrack(|| self.returning_to()).unwrap_or_else(|| self.now())
    }

    pub(super) fn earliest(self) -> Tick {
        self.recording_from.get_untracked().unwrap_or(Tick::ZERO)
    }

    pub(super) fn pause(self) {
        self.playing.set(false);
        self.seeking.set(None);
        self.shell.awaited.set(None);
        self.replay.set(None);
    }

    /// Whether the clock is playing, seeking, replaying or finishing a command.
    pub(super) fn is_running(self) -> bool {
        self.playing.get()
            || self.seeking.get().is_some()
            || self.replay.read().is_some()
            || self.shell.awaited.get().is_some()
    }

    pub(super) fn toggle(self) {
        if untrack(|| self.is_running()) { self.pause() } else { self.playing.set(true) }
    }

    /// Jumps to the nearest checkpoint, and leaves the rest of the way to the clock.
    pub(super) fn seek(self, to: Tick) {
        let to = to.max(self.earliest());
        self.shell.awaited.set(None);
        self.replay.set(None);
        self.session.write().jump_towards(to);
        let is_return = to <= self.session.read_untracked().horizon();
        self.seeking.set(Some(Seek { from: self.now(), to, is_return }).filter(|seek| seek.from < to));
    }

    pub(super) fn skip(self, ms: i64) {
        self.seek(self.target_time().plus_ms(ms));
    }

    /// The earlier time that the clock is on its way back to.
    pub(super) fn returning_to(self) -> Option<Tick> {
        self.seeking.get().filter(|seek| seek.is_return).map(|seek| seek.to)
    }

    /// How much of a seek or a replay is done, in percent.
    pub(super) fn progress(self) -> Option<i64> {
        let seek = self.seeking.get().map(|seek| percent(seek.from, self.session.read().live().now(), seek.to));
        seek.or_else(|| self.replay.read().as_ref().map(Replay::percent))
    }

    pub(super) fn is_busy(self) -> bool {
        self.progress().is_some() || self.shell.is_busy()
    }

    /// Carries out commands now, or says why not. A `wait` only moves the clock.
    pub(super) fn act(self, commands: &[Command]) -> Result<(), String> {
        match commands {
            [] => Ok(()),
            [Command::Wait { ms }] if untrack(|| self.limit()).is_none() => {
                self.skip(i64::from(*ms));
                Ok(())
            }
            _ if commands.iter().any(Command::counts_steps) => Err(words::NO_STEPS.to_owned()),
            _ => self.change(|session| {
                session.act(commands).map_err(|refusal| describe_refusal(session.live().world(), commands, refusal))
            }),
        }
    }

    /// Changes the session at the current time and saves it, or says why not.
    pub(super) fn change(self, edit: impl FnOnce(&mut Session) -> Result<(), String>) -> Result<(), String> {
        let at = self.now();
        if let Some(limit) = untrack(|| self.limit()) {
            return Err(limit);
        }
        if untrack(|| self.returning_to()).is_some() || at < self.earliest() {
            return Err(words::STILL_SEEKING.to_owned());
        }
        self.on_call.read_untracked().iter().try_for_each(|on_call| on_call.check_time(at))?;
        self.replay.set(None);
        edit(&mut self.session.write())?;
        if self.now() < at {
            self.seek(at);
        }
        self.save_soon();
        Ok(())
    }

    /// Carries out a menu item. The cluster may have changed since its menu opened.
    pub(super) fn choose(self, lines: &str) {
        self.popup.set(None);
        let commands = self.session.read_untracked().parse(lines);
        let result = commands.ok_or_else(|| menu_words::NOTHING.to_owned()).and_then(|commands| self.act(&commands));
        self.status.set(result.err().unwrap_or_else(|| words::echo(lines)));
    }

    /// Reactive.
    pub(super) fn can_undo(self) -> bool {
        self.session.read().change_times().next().is_some() || !self.saving.replaced.is_empty()
    }

    /// Takes back the last change or, if there is none, the last new start.
    pub(super) fn undo(self) {
        let undone = self.session.write().undo();
        if let Some(at) = undone {
            self.seek(at);
            self.status.set(words::UNDONE.to_owned());
        } else if self.saving.replaced.pop().is_some_and(|snapshot| self.restore(&snapshot)) {
            self.close_up.set(None);
            self.status.set(words::START_UNDONE.to_owned());
        }
        self.save_soon();
    }

    pub(super) fn try_fix(self, fix: Fix) {
        self.pause();
        self.popup.set(None);
        self.replay.set(Some(Replay::with_fix(&self.session.read_untracked(), fix)));
    }

    /// A journal or a lesson's recording can't have its start changed.
    pub(super) fn can_keep_fix(self) -> bool {
        self.session.read_untracked().player().is_none() && self.recording_from.get_untracked().is_none()
    }

    pub(super) fn keep_fix(self, fix: &Fix) {
        let result = self.change(|session| {
            session.replace_script(&fix.script);
            Ok(())
        });
        self.status.set(result.err().unwrap_or_else(|| format!("{}.", fix.remedy.text)));
    }

    pub(super) fn inspect(self, inspection: Inspection) {
        self.pause();
        self.popup.set(None);
        self.replay.set(Some(Replay::new(&self.session.read_untracked(), inspection)));
    }
}

fn linked_start(query: &Query) -> words::Start {
    words::STARTS.into_iter().find(|start| query.get(super::START) == Some(start.id)).unwrap_or(words::STARTS[0])
}

fn linked_journal(query: &Query) -> Option<String> {
    link::read_document(query.get(link::LIVE_SCRIPT)?).ok().filter(|document| Journal::is_in(document))
}
