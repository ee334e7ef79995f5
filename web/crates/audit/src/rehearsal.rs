//! Opens the audited cluster in the live sandbox.

use kafka_lab_audit::Rehearsal;
use kafka_lab_play::link;
use kafka_lab_sim::command::Script;
use leptos::prelude::*;

use super::words;
use web_platform::links::{Frame, href};
use web_platform::route::{Query, Route};
use web_widgets::script_notes;

pub(super) fn route(Rehearsal { script, notes, .. }: &Rehearsal) -> Route {
    let time_ms = Script::parse(script).script.duration_ms();
    let document = link::write_document(&script_notes::prepend(notes, script));
    Route::Sandbox {
        query: Query(vec![(link::LIVE_SCRIPT.to_owned(), document), (link::LIVE_TIME.to_owned(), time_ms.to_string())]),
    }
}

pub(super) fn offer(rehearsal: &Rehearsal) -> Option<AnyView> {
    let offer = view! {
        <p class="canvas-row">
            <a class="button" href=href(&route(rehearsal))>{words::REHEARSE}</a>
            <span class="note">{rehearsal.notes.first().cloned()}" "{words::REHEARSAL_IS_A_LINK}</span>
        </p>
    };
    use_context::<Frame>().is_none().then(|| offer.into_any())
}
