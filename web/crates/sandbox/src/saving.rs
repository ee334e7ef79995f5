//! Saves the sandbox once a change has been painted, when its clock stops, and when it is left.

use kafka_lab_model::ids::Tick;
use kafka_lab_parts::LINK_PARAMETER;
use kafka_lab_play::link;
use kafka_lab_shell::player::Journal;
use leptos::prelude::*;

use super::session::Session;
use super::state::Sandbox;
use super::words;
use web_platform::animation::after_paint;
use web_platform::build::IS_BROWSER;
use web_platform::events::use_window_event;
use web_platform::history;
use web_platform::route::Query;
use web_platform::storage::Keep;
use web_platform::work::{self, Replaced, Snapshot, Work, checksum, in_memory};

#[derive(Clone, Copy, Default)]
pub(super) struct Saving {
    pub keep: Keep,
    work: StoredValue<Option<Work>>,
    /// A link is only saved once it has been changed.
    is_fresh_link: StoredValue<bool>,
    /// The changes from an earlier visit to this link.
    offer: RwSignal<Option<Snapshot>>,
    /// The clusters, or the tries at a drill, that a new start has replaced.
    pub replaced: Replaced,
    saved_time: StoredValue<Tick>,
    has_unsaved_change: StoredValue<bool>,
    /// In the lesson editor, how many of the script's actions are already part of the lesson.
    pub marked_actions: StoredValue<usize>,
}

/// The session that was left last, so that coming back to it needs no simulation.
#[derive(Clone, Copy, Default)]
struct Parked(StoredValue<Option<Session>>);

impl Saving {
    pub(super) fn new() -> Self {
        Saving { keep: Keep::use_context(), ..Saving::default() }
    }
}

/// Call it in the component that made the sandbox.
pub(super) fn use_saving(sandbox: Sandbox) {
    Effect::new(move |_| {
        if !sandbox.is_running() {
            sandbox.save_time();
        }
    });
    for name in ["pagehide", "visibilitychange"] {
        use_window_event(leptos::ev::Custom::<web_sys::Event>::new(name), move |_| sandbox.save_now());
    }
    on_cleanup(move || {
        sandbox.stop_saving();
        if sandbox.rules.read_untracked().is_none() {
            let session = std::mem::replace(&mut *sandbox.session.write_untracked(), Session::start("", None));
            in_memory::<Parked>().0.set_value(Some(session));
        }
    });
}

#[component]
pub(super) fn RestoreButton(sandbox: Sandbox) -> impl IntoView {
    let offer = sandbox.saving.offer;
    let restore = move |_| {
        let offered = offer.write().take();
        if offered.is_some_and(|snapshot| sandbox.restore(&snapshot)) {
            sandbox.save_soon();
            web_platform::focus::catch_focus(".live .transport-play");
        }
    };
    view! {
        <Show when=move || offer.read().is_some()>
            <button class="button" type="button" on:click=restore>{words::RESTORE}</button>
        </Show>
    }
}

fn is_link(query: &Query) -> bool {
    query.get(link::LIVE_SCRIPT).or(query.get(LINK_PARAMETER)).or(query.get(super::START)).is_some()
}

impl Sandbox {
    fn work_at(self, query: &Query) -> Work {
        let name =
            if is_link(query) { format!("link.{}", checksum(&query.to_string())) } else { work::SANDBOX.to_owned() };
        Work::new(self.saving.keep, &name)
    }

    pub(super) fn has_saved_journal(self, query: &Query) -> bool {
        let work = self.work_at(query);
        let mut saved = work.load().into_iter().chain(untrack(|| Replaced::of(&work).all()));
        saved.any(|saved| saved.versions.last().is_some_and(|(_, text)| Journal::is_in(text)))
    }

    /// Restores the work that was done at this address, or else calls `open`.
    pub(super) fn restore_or(self, query: &Query, open: impl FnOnce()) {
        self.stop_saving();
        let (is_link, work) = (is_link(query), self.work_at(query));
        let mut saved = work.load();
        self.saving.offer.set(saved.take_if(|_| is_link && !history::is_edited() && !history::is_framed()));
        let is_restored = saved.is_some_and(|snapshot| self.restore(&snapshot));
        if !is_restored {
            open();
            if !is_link && work.exists() {
                self.status.set(words::NOT_RESTORED.to_owned());
            }
        }
        self.saving.is_fresh_link.set_value(is_link && !is_restored);
        self.saving.replaced.open(&work);
        self.start_saving(work);
    }

    /// Returns whether the snapshot could be read. The clock then simulates its way to the saved time.
    pub(super) fn restore(self, snapshot: &Snapshot) -> bool {
        let [time_ms, is_playing, marked_actions] = snapshot.numbers[..] else { return false };
        let rules = self.rules.get_untracked();
        let parked = in_memory::<Parked>().0.write_value().take();
        let parked = parked.filter(|session| rules.is_none() && session.versions() == snapshot.versions);
        let Some(session) = parked.or_else(|| self.restore_session(&snapshot.versions)) else { return false };
        let is_changed = session.change_times().next().is_some();
        self.load(session);
        self.saving.marked_actions.set_value(marked_actions);
        self.seek(Tick(time_ms as i64));
        if is_changed {
            self.status.set(words::RESTORED.to_owned());
        } else {
            self.playing.set(is_playing == 1 && self.recording_from.get_untracked().is_none());
        }
        true
    }

    /// Starts another cluster. Undo leads back to this one, if the reader has done anything in it.
    pub(super) fn start_over(self, script: &str) {
        let has_work = self.session.read_untracked().has_work();
        if has_work {
            self.saving.replaced.push(self.take_snapshot());
        }
        self.start(script);
        if has_work {
            self.status.set(words::STARTED_OVER.to_owned());
        }
    }

    pub(super) fn start_saving(self, work: Work) {
        self.saving.work.set_value(Some(work));
        self.saving.saved_time.set_value(self.target_time());
    }

    pub(super) fn stop_saving(self) {
        self.save_now();
        self.saving.work.set_value(None);
    }

    /// Call it after every change. Leaving the page doesn't wait for the paint.
    pub(super) fn save_soon(self) {
        if self.saving.work.read_value().is_some() {
            self.saving.is_fresh_link.set_value(false);
            self.saving.has_unsaved_change.set_value(true);
            let declined = self.saving.offer.write().take();
            declined.into_iter().for_each(|snapshot| self.saving.replaced.push(snapshot));
            history::mark_edited();
        }
        if IS_BROWSER {
            after_paint(move || {
                if !self.saving.work.is_disposed() {
                    web_platform::panic::remember_route(Some(self.route()));
                    self.save_change();
                }
            });
        }
    }

    fn save_change(self) {
        let is_unsaved = std::mem::take(&mut *self.saving.has_unsaved_change.write_value());
        if let Some(work) = self.saving.work.get_value().filter(|_| is_unsaved) {
            work.save(&self.take_snapshot());
        }
    }

    fn save_now(self) {
        self.save_change();
        self.save_time();
    }

    fn save_time(self) {
        if let Some(work) = self.saving.work.get_value().filter(|_| !self.saving.is_fresh_link.get_value())
            && !self.saving.has_unsaved_change.get_value()
            && self.target_time() != self.saving.saved_time.get_value()
        {
            work.update(&self.take_snapshot());
        }
    }

    pub(super) fn target_time(self) -> Tick {
        self.seeking.get_untracked().map_or_else(|| self.now(), |seek| seek.to)
    }

    fn take_snapshot(self) -> Snapshot {
        let (time, is_playing) = (self.target_time(), self.playing.get_untracked());
        self.saving.saved_time.set_value(time);
        let numbers = vec![time.0 as usize, is_playing.into(), self.saving.marked_actions.get_value()];
        Snapshot { numbers, versions: self.session.read_untracked().versions() }
    }
}
