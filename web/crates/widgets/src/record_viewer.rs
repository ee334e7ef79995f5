//! One record of a log, with controls to reach any other.

#[path = "../../../content/record_viewer.rs"]
mod words;

use kafka_lab_analysis::cleanup::{Answer, Removals};
use kafka_lab_picture::record_card::{RecordCard, RecordLocation};
use kafka_lab_sim::world::World;
use leptos::prelude::*;

use crate::popover::{Anchor, Kind, popover};
use web_drawing::sentence::with_identifiers;
use web_platform::dom::find;
use web_platform::late::{Late, chunk};

pub type SelectedRecord = RwSignal<Option<RecordLocation>>;
/// The world on screen, and what has left its logs.
pub type Logs = Callback<(), (World, Removals)>;

/// `None` if no record is selected.
pub fn record_viewer(selected: SelectedRecord, read: Callback<RecordLocation, RecordCard>) -> Option<AnyView> {
    let start = selected.get_untracked()?;
    let offset = move || selected.get().map_or(0, |record| record.offset);
    let go_to = move |offset: i64| selected.set(Some(RecordLocation { offset: offset.max(0), ..start }));
    let step = move |label, sign, by: i64| {
        let go = move |_| go_to(offset().saturating_add(by));
        view! { <button class="button" type="button" aria-label=label on:click=go>{sign}</button> }
    };
    let card = Memo::new(move |_| selected.get().map(|at| read.run(at)).unwrap_or_default());
    // The answer can hold a countdown, which a screen reader shouldn't announce.
    let facts = Memo::new(move |_| RecordCard { answer: None, ..card.get() });
    let viewer = view! {
        <div class="live-record">
            <div>
                <label>
                    {words::OFFSET}
                    <input type="number" min="0" prop:value=move || offset().to_string()
                        on:input=move |event| event_target_value(&event).parse().into_iter().for_each(go_to)/>
                </label>
                {step(words::OLDER, "\u{2190}", -1)} {step(words::NEWER, "\u{2192}", 1)}
            </div>
            <div aria-live="polite">{move || contents(facts.get())}</div>
            {move || card.get().answer.map(answer)}
        </div>
    };
    Some(viewer.into_any())
}

fn contents(RecordCard { fields, sentences, .. }: RecordCard) -> AnyView {
    let fields = fields.into_iter().map(|(name, text)| view! { <dt>{name}</dt><dd translate="no">{text}</dd> });
    view! { <dl>{fields.collect_view()}</dl><p>{with_identifiers(&sentences.join(" "))}</p> }.into_any()
}

fn answer(Answer { question, text }: Answer) -> AnyView {
    view! { <p class="cleanup-answer"><em>{question}</em>" "{with_identifiers(&text)}</p> }.into_any()
}

/// For a picture without cards of its own. It opens at the button that has the focus.
pub fn record_popover(selected: SelectedRecord, logs: Logs) -> impl IntoView {
    let log = Memo::new(move |_| selected.get().map(|it| (it.log, it.holder)));
    move || {
        log.get()?;
        let anchor = RwSignal::new_local(find(".cluster-button:focus"));
        Some(view! { <Late class="explanation-late" part=move || opened(selected, logs, anchor)/> })
    }
}

chunk! { panels:
fn opened(selected: SelectedRecord, logs: Logs, anchor: Anchor) -> AnyView {
    view! { <Opened selected logs anchor/> }.into_any()
}
}

#[component]
fn Opened(selected: SelectedRecord, logs: Logs, anchor: Anchor) -> impl IntoView {
    Effect::new(move |_| anchor.read().is_none().then(|| selected.set(None)));
    let read = Callback::new(move |at| {
        let (world, removals) = logs.run(());
        RecordCard::read(&world, at, Some(&removals))
    });
    let title = selected.get_untracked().map(RecordLocation::title).unwrap_or_default();
    popover(anchor, Kind::Aside, title, record_viewer(selected, read).into_any(), None)
}
