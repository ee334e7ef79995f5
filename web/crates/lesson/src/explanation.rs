//! The card of whatever was clicked in the picture: what can be done to it, and why it is as it is.

use kafka_lab_view::words::sentence_case;
use leptos::prelude::*;

use crate::steps::Steps;
use web_drawing::sentence::{seconds, sentence};
use web_drawing::stage::Subject;
use web_platform::dom::find;
use web_platform::late::{Late, chunk};
use web_platform::signals::on_change;
use web_platform::words::{acting::NOTHING, handling::PREDICT_FIRST};
use web_playback::player::words::explanation as words;
use web_playback::run::lab::Lab;
use web_widgets::acting::has_menu;
use web_widgets::drawer::{first_reason, touched};
use web_widgets::inside::Inside;
use web_widgets::popover::{Anchor, Kind, close, popover};

/// `inside` is given where there is a drawer to lead on to, and `steps` where experiments are allowed.
#[component]
pub fn Explanation(lab: Lab, inside: Option<Inside>, #[prop(optional)] steps: Option<Steps>) -> impl IntoView {
    let anchor: Anchor = RwSignal::new_local(None);
    Effect::new(move |_| {
        // Controls elsewhere can select things too. Zones and groups have a button but no subject.
        let selector = match lab.playback.selected.get() {
            // These open their own popovers.
            Some(Subject::Knob(_)) if find(".knobs-late").is_some() => return anchor.set(None),
            Some(subject) if has_menu(lab, &subject) => return anchor.set(None),
            Some(_) => ".stage g[role=button]:focus, .cluster-button:focus",
            None => ".cluster-button:focus",
        };
        anchor.set(find(selector));
    });
    let shown = move || {
        let part = move || explained(lab, inside, steps, anchor);
        anchor.get().map(|_| view! { <Late class="explanation-late" part/> })
    };
    view! { {move || shown()} }
}

chunk! { panels:
fn explained(lab: Lab, inside: Option<Inside>, steps: Option<Steps>, anchor: Anchor) -> AnyView {
    view! { <Popover lab inside steps anchor/> }.into_any()
}
}

#[component]
fn Popover(lab: Lab, inside: Option<Inside>, steps: Option<Steps>, anchor: Anchor) -> impl IntoView {
    // While a click also chooses what the tools act on, the popover must not take the focus or catch clicks.
    let is_dialog = untrack(|| inside.is_none_or(|inside| !inside.is_open()) && !lab.has_acts_at_hand.get());
    if is_dialog && steps.is_some() {
        lab.finish_act();
        lab.playback.pause();
    }
    on_change(move || lab.playback.moment.get(), move |_| close(anchor));

    // A shape's name also has the text that is drawn on it, which the title needn't repeat.
    let label = anchor.get_untracked().and_then(|it| it.get_attribute("data-label").or(it.get_attribute("aria-label")));
    let label = label.unwrap_or_default();
    let subject = lab.playback.selected.get_untracked();
    let event = untrack(|| touched(lab, subject.as_ref()?).filter(|event| lab.can_tell(event)));
    // A reason could give away the answer to an open question.
    let reason = untrack(|| first_reason(lab, subject.as_ref().filter(|_| lab.playback.question().get().is_none())?));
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
    let kind = if is_dialog { Kind::Dialog } else { Kind::Tooltip };
    let actions = steps
        .zip(subject)
        .filter(|_| is_dialog)
        .and_then(|(steps, subject)| untrack(|| actions(steps, &subject, anchor)));
    let is_empty = actions.is_none() && last_change.is_none() && reason.is_none();
    let nothing = (is_empty && is_dialog).then(|| view! { <p class="note">{NOTHING}</p> });
    popover(anchor, kind, sentence_case(label), view! { {actions} {last_change} {reason} {nothing} }.into_any(), why)
}

fn actions(steps: Steps, subject: &Subject, anchor: Anchor) -> Option<AnyView> {
    if steps.is_predicting() {
        return Some(view! { <p class="note">{PREDICT_FIRST}</p> }.into_any());
    }
    let actions = Some(steps.actions_on(subject)).filter(|actions| !actions.is_empty())?;
    let buttons = actions.into_iter().map(|action| {
        let (label, name) = (action.label.clone(), action.name.clone());
        let take = move |_| {
            close(anchor);
            steps.take(&action);
        };
        view! { <button class="button" type="button" aria-label=name on:click=take>{label}</button> }
    });
    Some(view! { <div class="card-actions">{buttons.collect_view()}</div> }.into_any())
}
