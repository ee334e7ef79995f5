//! What moves on the drawing: the live model, or a replay in its place.

use std::sync::Arc;

use kafka_lab_design::design::Promise;
use kafka_lab_design::topology::{CrashTarget, Flow, LiveModel, NodeId, Replay, System};
use leptos::prelude::*;

use super::diagram::Focus;
use super::inspection::Inspection;
use web_platform::animation::{after_paint, use_animation_frames, wants_motion};
use web_platform::lists::unique;
use web_platform::signals::set_if_changed;
use web_platform::slices::Slices;
use web_playback::cursor::Cursor;

/// A paused model is shown after this many steps, when any lag has had time to build up.
const STILL_STEPS: u32 = 100;
const STILL_STEP_MS: u32 = 100;

/// In an attack's show, a replay takes about this long, and then rests on its ending.
const SHOW_MS: u32 = 4_500;
const SHOW_REST_MS: u32 = 1_500;

#[derive(Clone)]
pub(super) struct Watched {
    /// The index of the promise that it is about.
    pub promise: Option<usize>,
    /// As it was attacked.
    pub system: Arc<System>,
    pub replay: Arc<Replay>,
    pub focus: Focus,
    /// Each topic and broker that has a copy in it.
    pub copies: Vec<(NodeId, usize)>,
    pub is_survived: bool,
    pub is_in_show: bool,
}

impl Watched {
    pub(super) fn new(system: Arc<System>, replay: Replay, shows_load: bool) -> Watched {
        let focus = Focus::of(&system, &replay, shows_load);
        let end = replay.frame(replay.duration_ms());
        let copies = unique(end.replicas.iter().map(|it| (it.topic, it.broker)), |one, other| one == other);
        let is_survived = end.survived.is_some();
        Watched { promise: None, system, replay: Arc::new(replay), focus, copies, is_survived, is_in_show: false }
    }

    fn speed(&self) -> u32 {
        if self.is_in_show { self.replay.duration_ms().div_ceil(SHOW_MS).clamp(1, 4) } else { 1 }
    }

    fn length_ms(&self) -> u32 {
        self.replay.duration_ms() + if self.is_in_show { SHOW_REST_MS * self.speed() } else { 0 }
    }
}

/// A handle that is copied freely.
#[derive(Clone, Copy, Default)]
pub(super) struct Player {
    pub flow: RwSignal<Flow>,
    pub watched: RwSignal<Option<Watched>>,
    pub inspection: Inspection,
    /// The learner has crashed something in the live picture, since this brief was opened.
    pub has_crashed: RwSignal<bool>,
    /// Of the design's own traffic. `None` for all of it.
    pub traffic_percent: RwSignal<Option<u32>>,
    model: StoredValue<Option<LiveModel>>,
    /// How many edits have yet to be painted. The model waits for them.
    unpainted_edits: StoredValue<u32>,
    is_model_running: RwSignal<bool>,
    /// The model is meant to run, but the drawing is out of view.
    is_off_screen: StoredValue<bool>,
    position_ms: RwSignal<u32>,
    /// Where the replay will pause, while it plays.
    until_ms: RwSignal<Option<u32>>,
    slices: Slices,
}

impl Player {
    /// Runs a model of each new version of the system, until the current component is gone.
    pub(super) fn run(self, system: Memo<Arc<System>>, promises: Memo<Vec<Promise>>, is_on_screen: RwSignal<bool>) {
        Effect::new(move |before: Option<()>| {
            if before.is_none() {
                self.is_model_running.set(wants_motion());
            }
            let checks = promises.get().into_iter().map(|promise| promise.check).collect();
            self.restart(LiveModel::new(system.get()).with_checks(checks));
        });
        Effect::new(move |_| self.is_off_screen.set_value(!is_on_screen.get() && self.is_model_running.get()));
        // A replay has an end, and the main button only comes back after it.
        let is_running = Signal::derive(move || (is_on_screen.get() || self.is_watching()) && self.is_playing());
        use_animation_frames(is_running, move |ms| self.advance(ms.round() as u32));
    }

    fn restart(self, model: LiveModel) {
        self.slices.stop();
        self.model.set_value(Some(model));
        self.show();
        *self.unpainted_edits.write_value() += 1;
        after_paint(move || {
            let unpainted = self.unpainted_edits.try_update_value(|edits| std::mem::replace(edits, *edits - 1));
            if unpainted == Some(1) {
                self.with_model(|model| model.set_traffic(self.traffic_percent.get_untracked().unwrap_or(100)));
                if !self.is_model_running.get_untracked() {
                    self.skip_ahead();
                }
            }
        });
    }

    /// For a model that stands still: shows what the next few seconds bring.
    fn skip_ahead(self) {
        let mut steps = 0;
        self.slices.run(move || {
            self.with_model(|model| model.advance(STILL_STEP_MS));
            steps += 1;
            if steps == STILL_STEPS {
                self.show();
            }
            steps < STILL_STEPS
        });
    }

    fn with_model(self, change: impl FnOnce(&mut LiveModel)) {
        if let Some(model) = &mut *self.model.write_value() {
            change(model);
        }
    }

    /// Whoever has paused the picture by hand wants this very moment. Nobody else would see the outcome.
    fn act(self, action: impl FnOnce(&mut LiveModel)) {
        self.with_model(action);
        self.show();
        if self.is_off_screen.get_value() || !(wants_motion() || self.is_model_running.get_untracked()) {
            self.skip_ahead();
        }
    }

    pub(super) fn crash_or_start(self, target: CrashTarget) {
        if self.flow.read_untracked().down.contains(&target) {
            self.act(|model| model.start(target));
        } else {
            self.act(|model| model.crash(target));
            set_if_changed(self.has_crashed, true);
        }
    }

    pub(super) fn set_traffic(self, percent: u32) {
        set_if_changed(self.traffic_percent, Some(percent).filter(|it| *it != 100));
        self.act(|model| model.set_traffic(percent));
    }

    pub(super) fn needs_repair(self) -> bool {
        !self.flow.read().down.is_empty() || self.traffic_percent.get().is_some()
    }

    pub(super) fn repair(self) {
        self.with_model(LiveModel::start_all);
        self.set_traffic(100);
    }

    /// The system that is drawn for this design.
    pub(super) fn shown(self, design: Arc<System>) -> Arc<System> {
        match (self.watched.get(), self.traffic_percent.get()) {
            (Some(watched), _) => watched.system,
            (None, Some(percent)) => Arc::new(design.with_traffic(percent)),
            (None, None) => design,
        }
    }

    fn advance(self, ms: u32) {
        let ms = ms * self.watched.read_untracked().as_ref().map_or(1, Watched::speed);
        match self.until_ms.get_untracked() {
            Some(until_ms) if self.position_ms.get_untracked() + ms >= until_ms => return self.seek(until_ms as usize),
            Some(_) => *self.position_ms.write() += ms,
            None if self.unpainted_edits.get_value() > 0 => return,
            None => self.with_model(|model| model.advance(ms)),
        }
        self.show();
    }

    fn show(self) {
        let replayed = self.watched.get_untracked().map(|it| it.replay.frame(self.position_ms.get_untracked()));
        self.flow.set(replayed.or_else(|| self.model.read_value().as_ref().map(LiveModel::frame)).unwrap_or_default());
    }

    pub(super) fn promise(self) -> Option<usize> {
        self.watched.read().as_ref().and_then(|watched| watched.promise)
    }

    pub(super) fn is_watching(self) -> bool {
        self.watched.read().is_some()
    }

    pub(super) fn watch(self, watched: Watched) {
        let duration_ms = watched.length_ms();
        self.watched.set(Some(watched));
        self.seek(0);
        self.play_to(duration_ms as usize);
    }

    pub(super) fn close(self) {
        if self.watched.read_untracked().is_some() {
            self.watched.set(None);
            self.seek(0);
        }
    }

    /// With reduced motion, it jumps there.
    pub(super) fn play_to(self, position: usize) {
        if wants_motion() { self.until_ms.set(Some(position as u32)) } else { self.seek(position) }
    }

    pub(super) fn stops(self) -> Vec<usize> {
        self.watched.read().iter().flat_map(|watched| watched.replay.stops()).map(|ms| ms as usize).collect()
    }

    pub(super) fn next_stop(self) -> usize {
        self.stops().into_iter().find(|stop| *stop > self.position()).unwrap_or(self.length())
    }
}

impl Cursor for Player {
    fn is_playing(self) -> bool {
        if self.is_watching() { self.until_ms.get().is_some() } else { self.is_model_running.get() }
    }

    fn position(self) -> usize {
        self.position_ms.get() as usize
    }

    fn length(self) -> usize {
        self.watched.read().as_ref().map_or(0, |watched| watched.length_ms() as usize)
    }

    fn label(self) -> String {
        self.flow.read().caption.clone()
    }

    fn toggle(self) {
        let is_playing = self.is_playing();
        if !self.is_watching() {
            return self.is_model_running.set(!is_playing);
        }
        if self.offers_replay() {
            self.seek(0);
        }
        self.until_ms.set((!is_playing).then(|| self.length() as u32));
    }

    fn seek(self, position: usize) {
        self.until_ms.set(None);
        self.position_ms.set(position as u32);
        self.show();
    }

    fn step(self) {
        self.seek(self.next_stop());
    }

    fn back(self) {
        self.seek(self.stops().into_iter().rfind(|stop| *stop < self.position()).unwrap_or(0));
    }

    fn offers_replay(self) -> bool {
        self.is_watching() && self.position() >= self.length()
    }
}
