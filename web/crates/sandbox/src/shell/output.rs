//! A tab's rows. Pointing at one marks its subject in the picture, and explains the column.

use std::sync::Arc;

use kafka_lab_shell::player::{Row, RowKind};
use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, PointerEvent};

use super::words;
use crate::state::Sandbox;
use web_platform::dom::find;
use web_platform::events::closest;
use web_platform::signals::set_if_changed;
use web_widgets::terminal::prompt::Editor;

/// A command's later rows aren't split into cells, so that a long listing is quick to show.
const EXPLAINED_ROWS_MAX: usize = 50;

/// A name and its meaning.
type Column = (&'static str, &'static str);

fn find_column(name: &str) -> Option<Column> {
    words::COLUMNS.iter().copied().find(|(other, _)| *other == name)
}

#[component]
pub(super) fn Output(sandbox: Sandbox, tab: u8, column: RwSignal<Option<Column>>, editor: Editor) -> impl IntoView {
    let revision = Memo::new(move |shown: Option<&u64>| {
        let session = sandbox.session.read();
        let latest = session.player().map_or(0, |player| player.screen(tab).revision(session.live().now()));
        shown.copied().filter(|_| latest > 0 && sandbox.returning_to().is_some()).unwrap_or(latest)
    });
    let screen = Memo::new(move |_| {
        revision.track();
        let session = sandbox.session.read_untracked();
        session.player().map(|player| player.screen(tab).rows(session.live().now())).unwrap_or_default()
    });
    let point = move |event: PointerEvent| {
        let attribute = |name| closest(&event, &format!("[{name}]"))?.get_attribute(name);
        let id = attribute("data-row").and_then(|id| id.parse().ok());
        let row = screen.read().0.iter().find(|row| Some(row.id) == id && row.kind != RowKind::Input).cloned();
        set_if_changed(sandbox.shell.pointed, row.and_then(|row| row.subject(sandbox.session.read().live().world())));
        set_if_changed(column, attribute("data-column").and_then(|name| find_column(&name)));
        request_animation_frame(|| _ = reveal_subject());
    };
    // A finger leaves as soon as it has tapped.
    let leave = move |event: PointerEvent| {
        if event.pointer_type() != "touch" {
            sandbox.shell.pointed.set(None);
            column.set(None);
        }
    };
    let log = NodeRef::<Div>::new();
    Effect::new(move |shown: Option<Vec<_>>| {
        log.get().map(|log| show_rows(&log, shown.unwrap_or_default(), &screen.read().0)).unwrap_or_default()
    });
    let columns = Memo::new(move |_| last_columns(&screen.read().0));
    view! {
        <Show when=move || revision.get() == 0>{welcome(sandbox, editor)}</Show>
        <Show when=move || screen.read().1><p class="shell-note">{words::DROPPED}</p></Show>
        <div class="shell-log" role="log" aria-label=words::OUTPUT tabindex=move || (revision.get() != 0).then_some("0")
            translate="no" class:has-subject=move || sandbox.shell.pointed.get().is_some()
            on:pointerover=point on:pointerleave=leave on:keydown=|event| event.stop_propagation() node_ref=log></div>
        {move || legend(columns.get())}
    }
}

fn explained_cells(row: &Row) -> Vec<(Option<Column>, &str)> {
    let cells = if row.kind == RowKind::Stdout && row.index <= EXPLAINED_ROWS_MAX { row.cells() } else { Vec::new() };
    cells.into_iter().map(|(name, text)| (name.and_then(find_column), text)).collect()
}

/// Updates the log, whose rows are in order of id. `<For>` took longer over a long listing than the command itself.
fn show_rows(log: &Element, shown: Vec<(u64, Element)>, rows: &[Arc<Row>]) -> Vec<(u64, Element)> {
    let is_kept = |(id, _): &(u64, Element)| rows.binary_search_by_key(id, |row| row.id).is_ok();
    let (kept, gone): (Vec<_>, Vec<_>) = shown.into_iter().partition(is_kept);
    if kept.is_empty() {
        // Leptos reuses the element, so it may still have another tab's rows.
        log.set_text_content(None);
    } else {
        gone.iter().for_each(|(_, element)| element.remove());
    }
    let mut kept = kept.into_iter().peekable();
    let show = |row: &Arc<Row>| {
        kept.next_if(|(id, _)| *id == row.id).or_else(|| {
            let element = row_element(row).ok()?;
            log.insert_before(&element, kept.peek().map(|(_, next)| &**next)).ok()?;
            Some((row.id, element))
        })
    };
    rows.iter().filter_map(show).collect()
}

fn row_element(row: &Row) -> Result<Element, JsValue> {
    let class = match row.kind {
        RowKind::Input => "is-input",
        RowKind::Stderr => "is-stderr",
        RowKind::Stdout if row.header.is_some() || row.text.starts_with('\t') => "is-table",
        RowKind::Stdout => "is-stdout",
    };
    let (element, cells) = (document().create_element("div")?, explained_cells(row));
    element.set_class_name(class);
    element.set_attribute("data-row", &row.id.to_string())?;
    if cells.iter().all(|(column, _)| column.is_none()) {
        element.set_text_content(Some(&row.text));
        return Ok(element);
    }
    for (column, text) in cells {
        let cell = document().create_element("span")?;
        column.map_or(Ok(()), |(name, _)| cell.set_attribute("data-column", name))?;
        cell.set_text_content(Some(text));
        element.append_child(&cell)?;
    }
    Ok(element)
}

/// The columns in the output of the last command.
fn last_columns(rows: &[Arc<Row>]) -> Vec<Column> {
    let (last, mut columns) = (rows.rsplit(|row| row.kind == RowKind::Input).next().unwrap_or_default(), Vec::new());
    for column in last.iter().flat_map(|row| explained_cells(row)).filter_map(|(column, _)| column) {
        if !columns.contains(&column) {
            columns.push(column);
        }
    }
    columns
}

/// The explanations, for readers without a pointer.
fn legend(columns: Vec<Column>) -> Option<AnyView> {
    let entry = |&(name, meaning): &Column| view! { <dt translate="no">{name}</dt><dd>{meaning}</dd> };
    let entries = columns.iter().map(entry).collect_view();
    let legend = view! { <details class="shell-note"><summary>{words::LEGEND}</summary><dl>{entries}</dl></details> };
    (!columns.is_empty()).then(|| legend.into_any())
}

fn welcome(sandbox: Sandbox, editor: Editor) -> AnyView {
    let is_drill = sandbox.on_call.read_untracked().is_some();
    let (greeting, examples) =
        if is_drill { (words::DRILL_WELCOME, words::DRILL_EXAMPLES) } else { (words::WELCOME, words::EXAMPLES) };
    let examples = examples.map(|line| {
        let choose = move |_| editor.set(line);
        view! { <button class="shell-choice" type="button" translate="no" on:click=choose>{line}</button> }
    });
    view! { <div class="shell-note"><p>{greeting}</p>{examples.collect_view()}</div> }.into_any()
}

/// Scrolls the picture, but never the page.
fn reveal_subject() -> Option<()> {
    let button: HtmlElement = find(".live .cluster-button.is-selected[tabindex='0']")?.unchecked_into();
    let canvas = button.closest(".cluster-canvas").ok()??;
    let lowest = button.offset_top() + button.offset_height() - canvas.client_height();
    canvas.set_scroll_top(canvas.scroll_top().max(lowest).min(button.offset_top()));
    Some(())
}
