//! The card of whatever was clicked in the picture: what can be done to it, and why it is as it is.

use kafka_lab_analysis::cleanup::Removals;
use kafka_lab_analysis::words::sentence_case;
use kafka_lab_picture::record_card::{RecordCard, RecordLocation};
use kafka_lab_play::actions::Action;
use leptos::prelude::*;

use super::{Handling, recorded};
use crate::drawer::{cleanup_answer, first_reason, stored_record, touched};
use crate::inside::Inside;
use crate::popover::{Anchor, Kind, close, popover};
use crate::record_viewer::record_viewer;
use web_drawing::pictures::stage::Subject;
use web_drawing::sentence::{seconds, sentence};
use web_platform::dom::find;
use web_platform::late::{Late, chunk};
use web_platform::signals::on_change;
use web_platform::words::{acting::NOTHING, handling::PREDICT_FIRST};
use web_playback::player::words::explanation as words;
use web_playback::run::lab::Lab;

/// `inside` is given where there is a drawer to lead on to, and `handling` where actions are allowed.
#[component]
pub fn Card(lab: Lab, inside: Option<Inside>, #[prop(optional)] handling: Option<Handling>) -> impl IntoView {
    let anchor: Anchor = RwSignal::new_local(None);
    Effect::new(move |_| {
        // Controls elsewhere can select things too. Zones and groups have a button but no subject.
        let selector = match lab.playback.selected.get() {
            // It opens its own popover.
            Some(Subject::Knob(_)) if find(".knobs-late").is_some() => return anchor.set(None),
            Some(_) => ".stage g[role=button]:focus, .cluster-button:focus",
            // A machine's button only has the focus because its card has just closed.
            None => ".cluster-button:not([data-node]):focus",
        };
        anchor.set(find(selector));
    });
    on_change(move || anchor.read().is_some(), move |is_open| _ = (!is_open).then(|| lab.playback.record.set(None)));
    let shown = move || {
        let part = move || explained(lab, inside, handling, anchor);
        anchor.get().map(|_| view! { <Late class="explanation-late" part/> })
    };
    view! { {move || shown()} }
}

chunk! { panels:
fn explained(lab: Lab, inside: Option<Inside>, handling: Option<Handling>, anchor: Anchor) -> AnyView {
    view! { <Popover lab inside handling anchor/> }.into_any()
}
}

#[component]
fn Popover(lab: Lab, inside: Option<Inside>, handling: Option<Handling>, anchor: Anchor) -> impl IntoView {
    let subject = lab.playback.selected.get_untracked();
    let has_drawer = untrack(|| inside.map_or_else(|| find(".drawer").is_some(), Inside::is_open));
    let record = lab.playback.record.get_untracked();
    let only_record = record.filter(|_| subject.is_none());
    let viewer = record_viewer(lab.playback.record, Callback::new(move |at| record_card(lab, at)));
    let actions = handling
        .filter(|_| only_record.is_none())
        .and_then(|handling| untrack(|| actions(handling, subject.clone(), anchor)));
    // An open drawer explains the selection, so a card without actions must not take the focus or catch clicks.
    let is_dialog = actions.is_some() || record.is_some() || !has_drawer;
    let is_predicting = is_dialog && handling.is_some() && lab.playback.question().read_untracked().is_some();
    let actions = actions.or_else(|| is_predicting.then(|| view! { <p class="note">{PREDICT_FIRST}</p> }.into_any()));
    if is_dialog && handling.is_some() {
        lab.settle();
        lab.pause_for_action();
    }
    on_change(move || lab.playback.moment.get(), move |_| close(anchor));

    // A shape's name also has the text that is drawn on it, which the title needn't repeat.
    let label = anchor.get_untracked().and_then(|it| it.get_attribute("data-label").or(it.get_attribute("aria-label")));
    let label = only_record.map(|it| lab.playback.cast().label(it.title())).or(label).unwrap_or_default();
    let event = untrack(|| touched(lab, subject.as_ref()?).filter(|event| lab.can_tell(event)));
    // A reason could give away the answer to an open question.
    let reason = untrack(|| first_reason(lab, subject.as_ref().filter(|_| lab.playback.question().get().is_none())?));
    let cleanup = untrack(|| {
        cleanup_answer(lab, subject.as_ref().filter(|_| is_dialog && lab.playback.question().get().is_none())?)
    });
    let why = event.as_ref().map(|event| event.id).filter(|_| is_dialog && inside.is_some()).map(|event| {
        let ask = move |_| {
            close(anchor);
            lab.ask_why(event);
        };
        view! { <button class="button" type="button" on:click=ask>{words::WHY}</button> }.into_any()
    });
    let last_change = event.map(|event| {
        view! { <p>{sentence(untrack(|| lab.story(&event)))} {format!(" ({})", seconds(event.tick))}</p> }
    });
    let kind = match subject {
        _ if !is_dialog => Kind::Tooltip,
        _ if record.is_some() => Kind::Aside,
        Some(Subject::Tape(_)) => Kind::Beside,
        _ => Kind::Dialog,
    };
    let id = match &subject {
        Some(Subject::Actor(node)) => Some(node.to_string()),
        _ => None,
    };
    let id = id.filter(|id| lab.playback.cast().label_of(id).is_some());
    let id = id.map(|id| view! { <p class="note">{words::ID} <code translate="no">{id}</code></p> });
    let writer = untrack(|| Some(lab.run().end().names().resolve(stored_record(lab, subject.as_ref()?)?.producer)));
    let writer = writer.map(|id| view! { <p class="note">{words::WRITER} {lab.playback.cast().name(&id)} "."</p> });
    let is_empty = actions.is_none() && last_change.is_none() && reason.is_none() && cleanup.is_none();
    let nothing = (is_empty && is_dialog && record.is_none()).then(|| view! { <p class="note">{NOTHING}</p> });
    popover(
        anchor,
        kind,
        sentence_case(label),
        view! { {actions} {writer} {last_change} {reason} {cleanup} {viewer} {nothing} {id} }.into_any(),
        why,
    )
}

fn record_card(lab: Lab, at: RecordLocation) -> RecordCard {
    // A segment's card already says why it is there, and during a question that could be the answer.
    let is_segment = matches!(*lab.playback.selected.read(), Some(Subject::Segment { .. }));
    let (run, explains) = (lab.run(), !is_segment && lab.playback.question().read().is_none());
    let removals = run.events().get(..lab.playback.moment.get().0).filter(|_| explains).map(Removals::of);
    let (mut card, cast) = (RecordCard::read(&lab.world(), at, removals.as_ref()), lab.playback.cast());
    card.sentences.iter_mut().for_each(|sentence| *sentence = cast.caption(&sentence));
    card
}

fn actions(handling: Handling, subject: Option<Subject>, anchor: Anchor) -> Option<AnyView> {
    if handling.has_menus() {
        let part = move || recorded::menus(handling, subject.clone(), anchor);
        return Some(view! { <Late class="menus-late" part/> }.into_any());
    }
    let actions = handling.actions_on(&subject?);
    (!actions.is_empty()).then(|| action_buttons(handling, actions, anchor))
}

pub(super) fn action_buttons(handling: Handling, actions: Vec<Action>, anchor: Anchor) -> AnyView {
    let cast = handling.lab.playback.cast();
    let buttons = actions.into_iter().map(|action| {
        let (label, name) = (cast.label(&action.label), cast.label(action.name()));
        let take = move |_| {
            close(anchor);
            handling.take(&action);
        };
        view! { <button class="button" type="button" aria-label=name on:click=take>{label}</button> }
    });
    view! { <div class="card-actions">{buttons.collect_view()}</div> }.into_any()
}
