//! The cluster view as a step's picture. It follows the lesson's player.

use std::sync::Arc;

use kafka_lab::cluster::{Activity, ClusterFrame, Entity, Lesson};
use kafka_lab::frame::{TapeId, Terms};
use kafka_lab::ids::Tick;
use kafka_lab::summary::Summarizer;
use kafka_lab::timeline::{Run, Walk};
use kafka_lab_content::picture::cluster_entities;
use leptos::prelude::*;

use crate::drawing::cluster::{ClusterView, Selection};
use crate::drawing::stage::Subject;
use crate::platform::late::chunk;
use crate::playback::player::Playback;
use crate::playback::run::lab::Lab;

/// After the browser has been in the background, playback resumes where it was.
const FRAME_MS_MAX: f64 = 100.0;

chunk! { lesson_cluster:
pub(crate) fn lesson_cluster(lab: Lab) -> AnyView {
    view! { <LessonCluster lab/> }.into_any()
}
}

/// Builds cluster frames along a run. Going forwards only costs the new events.
pub(crate) struct Replay {
    run: Arc<Run>,
    walk: Walk,
    activity: Activity,
    summarizer: Summarizer,
    moment: usize,
}

impl Replay {
    pub(crate) fn new(run: &Arc<Run>) -> Self {
        let (activity, summarizer) = Default::default();
        Replay { run: Arc::clone(run), walk: Walk::along(Arc::clone(run)), activity, summarizer, moment: 0 }
    }

    /// `now` is the simulated time during playback, and `None` at rest.
    pub(crate) fn frame(
        &mut self,
        moment: usize,
        now: Option<Tick>,
        subjects: &[String],
        terms: Terms,
    ) -> ClusterFrame {
        if moment < self.moment {
            *self = Replay::new(&self.run);
        }
        for event in self.run.events().get(self.moment..moment).unwrap_or_default() {
            self.activity.push(event);
            self.summarizer.push(event);
        }
        self.moment = moment;
        let world = self.walk.to(moment);
        let mut frame = ClusterFrame::new(world, &self.activity, &self.summarizer, now.unwrap_or(world.tick));
        // A single record that stopped halfway would seem not to have arrived.
        if now.is_none() && world.producers.values().all(|producer| producer.traffic().is_none()) {
            frame.transfers.clear();
        }
        let subjects = subjects.iter().filter_map(|name| cluster_entities(name, self.run.end())).flatten().collect();
        frame.adapt_to(Lesson { terms, subjects });
        frame
    }
}

#[component]
fn LessonCluster(lab: Lab) -> impl IntoView {
    let playback = lab.playback;
    playback.set_in_sight(true);
    let now = RwSignal::new(None);
    let is_animating = StoredValue::new(false);
    Effect::new(move |_| {
        playback.commands().track();
        if !is_animating.get_value() {
            animate(playback, now, is_animating, None);
        }
    });
    let replay = StoredValue::new(Replay::new(&untrack(|| lab.run())));
    let frame = Memo::new(move |_| {
        let (run, mut replay) = (lab.run(), replay.write_value());
        if !Arc::ptr_eq(&run, &replay.run) {
            *replay = Replay::new(&run);
        }
        let picture = playback.picture().unwrap_or_default();
        let mut frame = replay.frame(playback.moment().get().0, now.get(), &picture.subjects, playback.known_terms());
        if let Some(caption) = playback.caption_override() {
            frame.caption = caption;
        }
        Arc::new(frame)
    });
    let clicked = RwSignal::new(None);
    let selected = Signal::derive(move || clicked.get().filter(|_| playback.selected.with(Option::is_some)));
    let on_select = move |Selection { entity, .. }: Selection| {
        clicked.set(Some(entity));
        playback.selected.set(stage_subject(entity));
    };
    view! { <ClusterView frame selected on_select playing=playback.playing()/> }
}

/// Advances the player on every animation frame, until it stops or the view is gone.
fn animate(playback: Playback, now: RwSignal<Option<Tick>>, is_animating: StoredValue<bool>, last_ms: Option<f64>) {
    if is_animating.try_get_value().is_none() {
        return;
    }
    let now_ms = window().performance().map_or(0.0, |performance| performance.now());
    let is_moving = playback.advance(last_ms.map_or(0.0, |last_ms| (now_ms - last_ms).min(FRAME_MS_MAX)));
    is_animating.set_value(is_moving);
    now.set(is_moving.then(|| playback.with_player(|player| player.schedule().tick_at(player.clock_ms()))));
    if is_moving {
        request_animation_frame(move || animate(playback, now, is_animating, Some(now_ms)));
    }
}

fn stage_subject(entity: Entity) -> Option<Subject> {
    Some(match entity {
        Entity::Broker(id) => Subject::Actor(id.into()),
        Entity::Controller(id) => Subject::Actor(id.into()),
        Entity::Producer(id) => Subject::Actor(id.into()),
        Entity::Member(id) => Subject::Actor(id.into()),
        Entity::Partition(id) => Subject::Tape(TapeId::Partition(id)),
        _ => return None,
    })
}
