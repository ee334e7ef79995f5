//! A recording, which grows while a server is attached, and the time that is shown of it.

use std::sync::Arc;

use gloo_timers::callback::Timeout;
use kafka_lab_model::ids::Tick;
use kafka_lab_play::served::recording::{Recording, Sample};
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::popup::Popup;
use super::{remote, words};
use crate::transport::STEP_MS;
use crate::words::{echo, time};
use web_drawing::paint::shape::Bounds;
use web_platform::animation::wants_motion;
use web_platform::signals::set_if_changed;
use web_playback::cursor::Cursor;

const RETRY_MS: u32 = 2_000;
/// How far the live picture may trail the latest sample, so that it keeps moving until the next one arrives.
const LIVE_DELAY_MS: i64 = 2 * Recording::INTERVAL_MS as i64;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    File,
    Connecting,
    Connected,
    Disconnected,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mode {
    Paused,
    Playing,
    /// It follows the end of the recording.
    Live,
}

#[derive(Clone, Copy)]
pub(super) struct Viewer {
    pub source: RwSignal<Source>,
    pub recording: RwSignal<Recording>,
    pub mode: RwSignal<Mode>,
    pub speed: RwSignal<f64>,
    time_ms: RwSignal<f64>,
    /// `None` if the recording is empty, or is damaged at this time.
    pub sample: Memo<Option<Arc<Sample>>>,
    pub record: web_widgets::record_viewer::SelectedRecord,
    pub popup: RwSignal<Option<(Popup, Bounds)>>,
    pub status: RwSignal<String>,
}

impl Viewer {
    pub(super) fn new(source: Source) -> Self {
        let (recording, time_ms) = (RwSignal::new(Recording::new(Tick::ZERO)), RwSignal::new(0.0));
        let packed = Memo::new(move |_| recording.read().at(Tick(time_ms.get() as i64)).cloned());
        Viewer {
            record: RwSignal::new(None),
            source: RwSignal::new(source),
            recording,
            mode: RwSignal::new(Mode::Paused),
            speed: RwSignal::new(1.0),
            time_ms,
            sample: Memo::new(move |_| packed.get()?.unpack().map(Arc::new)),
            popup: RwSignal::new(None),
            status: RwSignal::new(String::new()),
        }
    }

    pub(super) fn now(self) -> Tick {
        Tick(self.time_ms.get() as i64)
    }

    /// Also moves the clock back into the recording, if its start has passed it.
    fn advance_by(self, ms: f64) {
        let (start, end) = self.recording.with_untracked(|it| (it.start(), it.end()));
        let earliest =
            if self.mode.get_untracked() == Mode::Live { start.max(end.plus_ms(-LIVE_DELAY_MS)) } else { start };
        set_if_changed(self.time_ms, (self.time_ms.get_untracked() + ms).min(end.0 as f64).max(earliest.0 as f64));
    }

    pub(super) fn play_frame(self, elapsed_ms: f64) {
        self.advance_by(elapsed_ms * if self.mode.get() == Mode::Live { 1.0 } else { self.speed.get() });
        if self.is_at_end() {
            set_if_changed(self.mode, if self.source.get() == Source::Connected { Mode::Live } else { Mode::Paused });
        }
    }

    fn is_at_end(self) -> bool {
        self.now() >= self.recording.read().end()
    }

    pub(super) fn skip(self, ms: i64) {
        if self.mode.get_untracked() == Mode::Live && ms < 0 {
            self.mode.set(if wants_motion() { Mode::Playing } else { Mode::Paused });
        }
        self.advance_by(ms as f64);
    }

    pub(super) fn go_live(self) {
        self.mode.set(Mode::Live);
        self.advance_by(f64::INFINITY);
    }

    pub(super) fn replay(self, recording: Recording) {
        self.time_ms.set(recording.start().0 as f64);
        self.recording.set(recording);
        self.mode.set(if wants_motion() { Mode::Playing } else { Mode::Paused });
    }

    /// Keeps fetching new samples until the page is left.
    pub(super) fn poll(self) {
        let Some(after) = self.recording.try_with_untracked(Recording::end) else { return };
        let is_new = self.source.get_untracked() != Source::Connected;
        spawn_local(async move {
            let later = remote::recording(after).await;
            let address = if is_new && later.is_some() { remote::bootstrap_servers().await } else { None };
            if self.recording.is_disposed() {
                return;
            }
            Timeout::new(if later.is_some() { Recording::INTERVAL_MS } else { RETRY_MS }, move || self.poll()).forget();
            let Some(later) = later else { return set_if_changed(self.source, Source::Disconnected) };
            set_if_changed(self.source, Source::Connected);
            self.recording.write().extend(later);
            self.advance_by(0.0);
            if let Some(address) = address {
                self.status.set(words::hint(&address));
                self.go_live();
            }
        });
    }

    pub(super) fn execute(self, lines: String) {
        self.go_live();
        spawn_local(async move {
            self.status.try_set(remote::execute(&lines).await.err().unwrap_or_else(|| echo(&lines)));
        });
    }

    fn steps_to(self, time: Tick) -> usize {
        usize::try_from((time.0 - self.recording.read().start().0 + STEP_MS - 1) / STEP_MS).unwrap_or(0)
    }
}

impl Cursor for Viewer {
    fn is_playing(self) -> bool {
        self.mode.get() != Mode::Paused
    }

    fn position(self) -> usize {
        if self.mode.get() == Mode::Live { self.length() } else { self.steps_to(self.now()) }
    }

    fn length(self) -> usize {
        self.steps_to(self.recording.with(Recording::end))
    }

    fn label(self) -> String {
        time(self.now().plus_ms(-self.recording.read().started.0))
    }

    fn toggle(self) {
        let was_playing = self.is_playing();
        if !was_playing && self.offers_replay() {
            self.seek(0);
        }
        self.mode.set(if was_playing { Mode::Paused } else { Mode::Playing });
    }

    fn seek(self, position: usize) {
        self.mode.set(Mode::Paused);
        let time = self.recording.with_untracked(|it| it.start().plus_ms(position as i64 * STEP_MS).min(it.end()));
        self.time_ms.set(time.0 as f64);
    }

    fn offers_replay(self) -> bool {
        self.source.get() != Source::Connected && self.is_at_end()
    }
}
