//! The panel that opens next to whatever was selected. On a phone, it is a sheet at the bottom.

use kafka_lab::cluster::Series;
use kafka_lab::world::World;
use kafka_lab_shell::kafka_equivalent;
use leptos::html::Dialog;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, MouseEvent};

use super::counters::{Counter, explanation};
use super::record::record_viewer;
use super::replay::Inspection;
use super::state::Sandbox;
use super::{SCRIPT_VIEW, details, forms, words};
use crate::drawing::cluster::Entity;
use crate::drawing::stage::shape::Bounds;
use crate::platform::dom::set_style_px;
use crate::platform::events::closest;
use crate::platform::links::href;
use crate::platform::route::{Query, Route};
use crate::widgets::menu::{Item, Row, Target, words as menu_words};

const GAP_PX: f64 = 8.0;

#[derive(Clone, Copy, Debug)]
pub(super) enum Popup {
    Menu(Target),
    Starts,
    Counter(Counter),
    Metric(Series),
}

impl Sandbox {
    /// Opens a popup beside the button that was pressed.
    pub(super) fn open_popup(self, popup: Popup, event: &MouseEvent) {
        let at = closest(event, "button").map(|button| button.get_bounding_client_rect());
        self.popup.set(at.map(|at| (popup, Bounds { x: at.x(), y: at.y(), width: at.width(), height: at.height() })));
    }
}

#[component]
pub(super) fn PopupButton(sandbox: Sandbox, popup: Popup, #[prop(into)] label: String) -> impl IntoView {
    let open = move |event| sandbox.open_popup(popup, &event);
    view! { <button class="button" type="button" aria-haspopup="dialog" on:click=open>{label}</button> }
}

#[component]
pub(super) fn PopupDialog(sandbox: Sandbox) -> impl IntoView {
    let dialog = NodeRef::<Dialog>::new();
    Effect::new(move |_| match (dialog.get(), sandbox.popup.get()) {
        // Its size is only known once the content has been rendered.
        (Some(dialog), Some(_)) => request_animation_frame(move || {
            if let Some((_, anchor)) = sandbox.popup.try_get_untracked().flatten() {
                show(&dialog, anchor);
            }
        }),
        (Some(dialog), None) => dialog.close(),
        (None, _) => {}
    });
    let content = move || {
        let (popup, _) = sandbox.popup.get()?;
        let (title, body) = untrack(|| content(sandbox, popup));
        Some(view! {
            <div class="live-popup-body">
                <h2 id="live-popup-title">{title}</h2>
                {body}
                <button class="button-plain live-popup-close" type="button" on:click=move |_| sandbox.popup.set(None)>
                    {words::CLOSE}
                </button>
            </div>
        })
    };
    let close_on_backdrop = move |event: MouseEvent| {
        if event.target().is_some_and(|target| target.has_type::<HtmlDialogElement>()) {
            sandbox.popup.set(None);
        }
    };
    view! {
        <dialog class="live-popup" aria-labelledby="live-popup-title" node_ref=dialog on:click=close_on_backdrop
            on:cancel=move |_: web_sys::Event| sandbox.popup.set(None)>
            {move || content()}
        </dialog>
    }
}

/// Opens below the anchor, or else above it, or else beside it.
fn show(dialog: &HtmlDialogElement, anchor: Bounds) -> Option<()> {
    dialog.show_modal().ok()?;
    let (size, viewport) = (dialog.get_bounding_client_rect(), document().document_element()?);
    let left_max = f64::from(viewport.client_width()) - size.width() - GAP_PX;
    let top_max = f64::from(viewport.client_height()) - size.height() - GAP_PX;
    let tops = [anchor.y + anchor.height + GAP_PX, anchor.y - GAP_PX - size.height()];
    let top = tops.into_iter().find(|top| (GAP_PX..=top_max).contains(top));
    let sides = [anchor.x + anchor.width + GAP_PX, anchor.x - GAP_PX - size.width()];
    let beside = sides.into_iter().find(|left| (GAP_PX..=left_max).contains(left)).unwrap_or(left_max);
    set_style_px(dialog, "--popup-left", top.map_or(beside, |_| anchor.x.min(left_max)).max(GAP_PX));
    set_style_px(dialog, "--popup-top", top.unwrap_or(top_max).max(GAP_PX));
    dialog.set_scroll_top(0);
    Some(())
}

fn content(sandbox: Sandbox, popup: Popup) -> (String, AnyView) {
    match popup {
        Popup::Menu(target) => menu(sandbox, target),
        Popup::Starts => (words::START_FROM.to_owned(), starts(sandbox)),
        Popup::Metric(series) => details::metric(sandbox, series),
        Popup::Counter(counter) => explanation(sandbox, counter),
    }
}

fn starts(sandbox: Sandbox) -> AnyView {
    let starts = words::STARTS.map(|words::Start { name, note, script }| {
        view! {
            <div>
                <button class="button" type="button" on:click=move |_| sandbox.start(script)>{name}</button>
                <p class="note">{note}</p>
            </div>
        }
    });
    let query = Query(vec![(SCRIPT_VIEW.0.to_owned(), SCRIPT_VIEW.1.to_owned())]);
    let editor = href(&Route::Sandbox { query });
    view! { {starts.collect_view()} <a class="button-plain" href=editor>{words::OWN_SCRIPT}</a> }.into_any()
}

fn menu(sandbox: Sandbox, target: Target) -> (String, AnyView) {
    let session = sandbox.session.read();
    let (menu, world) = (session.menu(target), session.live().world());
    let (above, below) = match target {
        Target::Entity(Entity::Partition(id)) => (vec![record_viewer(sandbox), details::log(world, id)], None),
        Target::Entity(Entity::Group(id)) => (vec![Some(details::offsets(world, id))], None),
        Target::Entity(Entity::Producer(id)) => (Vec::new(), forms::send_record(sandbox, world, id)),
        Target::Entity(Entity::Broker(id)) => (Vec::new(), details::replicas(sandbox, world, id)),
        Target::NewTopic => (Vec::new(), Some(forms::new_topic(sandbox, world))),
        _ => (Vec::new(), None),
    };
    let details = match target {
        Target::Entity(Entity::Partition(id)) => Some((words::SHOW_REPLICAS, Inspection::Partition(id))),
        Target::Entity(Entity::Group(id)) => Some((words::SHOW_LANES, Inspection::Group(id))),
        _ => None,
    };
    let details = details.map(|(label, inspection)| {
        let open = move |_| sandbox.inspect(inspection);
        view! { <button class="button primary" type="button" on:click=open>{label}</button> }
    });
    let nothing =
        (menu.rows.is_empty() && below.is_none()).then(|| view! { <p class="note">{menu_words::NOTHING}</p> });
    let choose = move |item: &Item| match item.is_current {
        Some(true) => sandbox.popup.set(None),
        _ => sandbox.choose(&item.script),
    };
    let commands = kafka_commands(world, &menu.rows);
    let rows = menu.rows.into_iter().map(|row| row.view(choose));
    (menu.title, view! { {details} {above} {nothing} {rows.collect_view()} {below} {commands} }.into_any())
}

fn kafka_commands(world: &World, rows: &[Row]) -> Option<AnyView> {
    let items = rows.iter().flat_map(|row| row.items.iter().map(move |item| (row, item)));
    let entries = items.filter(|(_, item)| item.is_current != Some(true)).filter_map(|(row, item)| {
        let command = kafka_equivalent(world, &item.script)?;
        let label = if row.label.is_empty() { item.label.clone() } else { format!("{}: {}", row.label, item.label) };
        Some(view! { <dt>{label}</dt><dd><code>{command}</code></dd> })
    });
    let entries = Some(entries.collect::<Vec<_>>()).filter(|entries| !entries.is_empty())?;
    Some(view! { <details><summary>{words::KAFKA_COMMANDS}</summary><dl>{entries}</dl></details> }.into_any())
}
