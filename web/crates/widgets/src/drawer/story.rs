//! The story so far: each event as a sentence, the latest in full ink. What is still to come is not told:
//! it would answer the questions of the lesson.

use std::sync::Arc;

use kafka_lab_analysis::words::{lag_check, with_partitions};
use kafka_lab_model::ids::MessageKind;
use kafka_lab_sim::event::{ConsumerEvent, Event, EventKind, NetworkEvent, ProducerEvent};
use kafka_lab_sim::groups::member::MemberTurn;
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

use super::reveal::reveal;
use super::summary::RunSummary;
use web_drawing::sentence::{seconds, sentence};
use web_platform::events::{closest, consume};
use web_platform::focus::focus_element;
use web_platform::words::drawer as say;
use web_playback::player::Beat;
use web_playback::run::lab::Lab;

/// How many sentences are in the page at once: enough to scroll back through, few enough for any run.
const SHOWN_BEFORE: usize = 120;
const SHOWN_AFTER: usize = 30;
/// The window moves in steps of this size, so that it is not built anew at every event.
const STRIDE: usize = 30;

/// The stage moves a member's partitions all at once. The story names each one, and says whether the member has left.
fn told(run: &Run) -> Vec<Beat> {
    let mut beats = Beat::all(run);
    for (place, (beat, event)) in beats.iter_mut().zip(run.events()).enumerate() {
        beat.routine &= lag_check(run, event).is_none();
        // A "send" button also flushes, which does nothing if the record has already left.
        beat.routine |= matches!(event.kind, EventKind::Producer(_, ProducerEvent::FlushAsked))
            && run.event(place + 1).is_none_or(|next| matches!(next.kind, EventKind::Commanded(_)));
        beat.routine &= !matches!(
            event.kind,
            EventKind::Consumer(
                _,
                ConsumerEvent::PartitionAssigned { .. }
                    | ConsumerEvent::PartitionRevoked { .. }
                    | ConsumerEvent::MemberTurned { turn: MemberTurn::Ended, .. }
            )
        );
        // This event follows the ISR change that it causes, so listing it would put the effect before the cause.
        beat.routine |= matches!(
            &event.kind,
            EventKind::Network(NetworkEvent::MessageDelivered { message })
                if message.id.kind == MessageKind::AlterPartitionResponse
        );
    }
    beats
}

#[component]
pub(super) fn Story(lab: Lab, in_sandbox: bool) -> impl IntoView {
    let routine = RwSignal::new(false);
    let moment = lab.playback.moment;
    let beats = Memo::new(move |_| told(&lab.run()));
    // The latest event that is listed, by its place in the run.
    let current = Memo::new(move |_| {
        let (all, moment) = (routine.get(), moment.get().0);
        let run = lab.run();
        let is_listed = |(beat, event): (&Beat, &Arc<Event>)| (all || !beat.routine) && lab.can_tell(event);
        beats.with(|beats| beats.iter().zip(run.events()).take(moment).rposition(is_listed))
    });
    let around = Memo::new(move |_| moment.get().0 / STRIDE);
    let lines = move || {
        let mut lines = beats.with(|beats| listed(&lab.run(), beats, routine.get(), around.get() * STRIDE));
        lines.retain(|event| lab.can_tell(event));
        lines
    };
    Effect::new(move |_| {
        current.track();
        // Another run has its own sentences, where this one had others.
        let _ = lab.branch();
        // An outcome appears above the picture when a run ends, and pushes the list down.
        lab.playback.playing.track();
        reveal(".story li:has([aria-current])");
    });
    let nothing = move || current.get().is_none().then(|| view! { <p class="note">{say::NOTHING_YET}</p> }.into_any());
    view! {
        {in_sandbox.then(|| view! { <RunSummary lab/> })}
        {routine_checkbox(routine)}
        {move || nothing()}
        <ol class="story" on:keydown=move |event| walk(&event)>
            <For each=lines key=move |event| (lab.branch().0, event.id) let:event>
                <Line lab event current in_sandbox/>
            </For>
        </ol>
    }
}

pub(super) fn routine_checkbox(routine: RwSignal<bool>) -> impl IntoView {
    view! {
        <label class="story-routine">
            <input type="checkbox" prop:checked=move || routine.get()
                on:change=move |event| routine.set(event_target_checked(&event))/>
            {say::ROUTINE}
        </label>
    }
}

/// The events around the `middle` of the run that are worth a line.
fn listed(run: &Run, beats: &[Beat], all: bool, middle: usize) -> Vec<Arc<Event>> {
    let wanted = |place: &usize| all || beats.get(*place).is_some_and(|beat| !beat.routine);
    let before = (0..middle.min(beats.len())).rev().filter(wanted).take(SHOWN_BEFORE);
    let mut shown: Vec<usize> = before.collect();
    shown.reverse();
    shown.extend((middle..beats.len()).filter(wanted).take(STRIDE + SHOWN_AFTER));
    shown.into_iter().filter_map(|place| run.event(place).cloned()).collect()
}

#[component]
fn Line(lab: Lab, event: Arc<Event>, current: Memo<Option<usize>>, in_sandbox: bool) -> impl IntoView {
    let (id, told) = (event.id, Arc::clone(&event));
    let text = move || if in_sandbox { with_partitions(&told, lab.story(&told)) } else { lab.story(&told) };
    let place = usize::try_from(id.0).unwrap_or(usize::MAX);
    view! {
        <li hidden=move || lab.playback.moment.get().0 <= place>
            <button class="story-line" type="button"
                aria-current=move || (current.get() == Some(place)).then_some("true")
                tabindex=move || if current.get() == Some(place) { "0" } else { "-1" }
                on:click=move |_| lab.choose(id)>
                <span class="story-time">{seconds(event.tick)}</span>
                <span class="story-text">{move || sentence(text())}</span>
            </button>
        </li>
    }
}

/// The list is one stop of the Tab key. Arrows go from sentence to sentence, as in any list to choose from.
fn walk(event: &KeyboardEvent) {
    let Some(item) = closest(event, "li") else { return };
    let next = match event.key().as_str() {
        "ArrowUp" => item.previous_element_sibling(),
        "ArrowDown" => item.next_element_sibling(),
        _ => return,
    };
    consume(event);
    next.filter(|it| !it.has_attribute("hidden")).and_then(|it| it.first_element_child()).inspect(focus_element);
}
