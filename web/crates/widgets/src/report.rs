//! What follows an experiment's caption: the scene that explains it, and the list of everything that changed.

use kafka_lab_play::outcome::Report;
use leptos::prelude::*;

use crate::popover::{Anchor, Kind, popover};
use web_drawing::sentence::with_identifiers;
use web_platform::course::SceneId;
use web_platform::late::{chunk, prerendered};
use web_platform::links::{Frame, href};
use web_platform::route::Route;
use web_platform::words::handling as words;
use web_playback::run::lab::Lab;

pub fn report_links(lab: Lab) -> AnyView {
    let report = Memo::new(move |_| lab.report().filter(|_| lab.playback.is_at_end()));
    (move || report.get().map(|report| prerendered(move || links(report.clone())))).into_any()
}

chunk! { panels:
fn links(report: Report) -> AnyView {
    // An embed can't follow a link to another scene.
    let slug = report.later.filter(|_| use_context::<Frame>().is_none()).map(words::scene_of);
    let link = slug.and_then(SceneId::from_slug).filter(|it| Some(*it) != use_context()).map(|scene| {
        view! { " " <a class="caption-link" href=href(&Route::scene(scene))>{words::LATER} {scene.entry().slug}</a> }
    });
    let list = Some(report.list).filter(|list| !list.is_empty());
    (link, list.map(|list| (" ", change_list(list, "caption-link", words::CHANGES.into_any())))).into_any()
}
}

/// A button that opens the list.
pub fn change_list(changes: Vec<String>, class: &'static str, label: AnyView) -> AnyView {
    let anchor: Anchor = RwSignal::new_local(None);
    let card = move || {
        anchor.get()?;
        let items = changes.iter().map(|text| view! { <li>{with_identifiers(text)}</li> }).collect_view();
        let body = view! { <ul class="bullets">{items}</ul> }.into_any();
        Some(popover(anchor, Kind::Dialog, words::CHANGES.to_owned(), body, None))
    };
    view! {
        <button class=class type="button" aria-haspopup="dialog"
            on:click=move |event| anchor.set(Some(event_target(&event)))>{label}</button>
        {card}
    }
    .into_any()
}
