//! Plays a replay: its totals, the cluster with its parts, and the transport.

use std::sync::Arc;

use kafka_lab_model::seam::Part;
use kafka_lab_picture::cluster::Entity;
use leptos::prelude::*;

use crate::inspector::inspector;
use crate::replay::Replay;
use web_drawing::pictures::cluster::{ClusterView, Selection};
use web_platform::animation::{use_animation_frames, wants_motion};
use web_platform::dom::{find, matches_media};
use web_playback::synced::SyncedRuns;
use web_widgets::cluster_player::{Clock, Counters};
use web_widgets::one_screen::use_one_screen;
use web_widgets::record_viewer::{SelectedRecord, record_popover};
use web_widgets::transport::{play_button, scrubber};

/// As in the style sheet.
const PHONE: &str = "(max-width: 40rem), (max-height: 40rem)";

#[derive(Clone, Copy)]
pub struct Player {
    pub replay: StoredValue<Replay>,
    pub clock: Clock,
}

impl Player {
    /// Paused at its start.
    pub fn new((replay, runs): (Replay, SyncedRuns)) -> Self {
        let (end_ms, time_ms, playing) = (replay.end_ms as f64, RwSignal::new(0.0), RwSignal::new(false));
        let clock = Clock { runs: StoredValue::new(runs), time_ms, end_ms, playing, stop_ms: StoredValue::new(end_ms) };
        Player { replay: StoredValue::new(replay), clock }
    }

    /// With reduced motion, it goes straight there.
    pub fn play_to(self, ms: f64) {
        self.clock.stop_ms.set_value(ms);
        self.clock.playing.set(wants_motion());
        if !wants_motion() {
            self.clock.time_ms.set(ms);
        }
    }

    pub fn now_ms(self) -> i64 {
        self.clock.time_ms.get() as i64
    }
}

/// `action` goes at the end of the transport.
pub fn stage(player: Player, heading: String, action: AnyView) -> AnyView {
    let Player { replay, clock } = player;
    use_animation_frames(clock.playing.into(), move |ms| {
        clock.advance(ms * replay.read_value().speed_at(untrack(|| player.now_ms())));
    });
    let is_one_screen = use_one_screen();
    let is_phone = Memo::new(move |_| is_one_screen.get() && matches_media(PHONE));
    let picture = Memo::new(move |_| {
        let picture = replay.read_value().picture(&mut clock.runs.write_value(), player.now_ms());
        if is_phone.get() { replay.read_value().for_phone(picture) } else { picture }
    });
    let (record, part, anchor) = (SelectedRecord::new(None), RwSignal::new(None), RwSignal::new_local(None));
    let logs = Callback::new(move |()| picture.with(|_| clock.runs.write_value().logs(0)));
    let frame = Signal::derive(move || {
        let mut frame = Arc::clone(&picture.read().frame);
        record.get().inspect(|it| Arc::make_mut(&mut frame).state.mark(&it.copies(&logs.run(()).0)));
        frame
    });
    let on_select = move |selection: Selection| {
        clock.playing.set(false);
        record.set(selection.record(&frame.get_untracked().state));
        part.set(selection.pin.map(|id| Part::ALL[id]));
        anchor.set(find(".cluster-button:focus"));
    };
    let selected = move || {
        let part = part.get().filter(|_| anchor.read().is_some())?;
        Some(untrack(|| inspector(&replay.read_value(), part, player.now_ms(), anchor)))
    };
    let (pins, counts) = (Memo::new(move |_| picture.read().pins.clone()), Memo::new(move |_| picture.read().counts));
    view! {
        <div class="shop-head"><h2>{heading}</h2><Counters counts/></div>
        <div class="stage-area">
            <ClusterView frame pins on_select playing=clock.playing selects=is_log folds=true/>
        </div>
        {record_popover(record, logs)}
        {move || selected()}
        <div class="shop-transport">{play_button(clock)} {scrubber(clock, ().into_any())} {action}</div>
    }
    .into_any()
}

fn is_log(entity: Entity) -> bool {
    matches!(entity, Entity::Partition(_))
}
