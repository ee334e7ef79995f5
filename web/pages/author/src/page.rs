//! The editor's layout: the lesson's text on one side, and the sandbox or the preview on the other.

use kafka_lab_content::lesson::{Document, Problem};
use kafka_lab_play::link::read_document;
use leptos::html::Textarea;
use leptos::prelude::*;

use super::editor::{Editor, new_id};
use super::fields::{button, tabs};
use super::library::Library;
use super::outline::Outline;
use super::preview::Preview;
use super::recording::Recording;
use super::source::Source;
use super::words;
use crate::package::lesson_section;
use web_platform::course::SceneId;
use web_platform::events::use_window_event;
use web_platform::query::RECORDING;
use web_platform::route::{Query, Route};
use web_widgets::code_editor::go_to_line;
use web_widgets::controls::guarded_button;
use web_widgets::share::words::SHARE;
use web_widgets::share::{ShareButton, ShareTarget, download};

#[component]
pub(super) fn EditorPage(route: Signal<Route>) -> impl IntoView {
    let (editor, notice) = (Editor::new(), RwSignal::new(String::new()));
    untrack(|| open_first(editor, &route.get(), notice));
    use_window_event(leptos::ev::Custom::<web_sys::Event>::new("storage"), move |_| editor.follow_storage(notice));
    use_undo_keys(editor);
    let (has_library, shows_preview, area) = (RwSignal::new(false), RwSignal::new(false), NodeRef::new());
    let is_editable = Memo::new(move |_| editor.checked.read().is_editable());
    let history = move |label: &'static str, from: RwSignal<Vec<Document>>, to| {
        guarded_button("button-plain", label, move || !from.read().is_empty(), move || editor.restore(from, to))
    };
    view! {
        <div class="author">
            <section class="author-text" aria-label=words::TEXT_PANE>
                <div class="author-bar">
                    {tabs(words::TEXT_TABS, editor.shows_source)}
                    {history(words::UNDO, editor.undo, editor.redo)}
                    {history(words::REDO, editor.redo, editor.undo)}
                    <button class="button" type="button" aria-expanded=move || has_library.get().to_string()
                        on:click=move |_| has_library.update(|is_open| *is_open = !*is_open)>{words::LESSONS}</button>
                </div>
                <Show when=move || has_library.get()><Library editor is_open=has_library notice/></Show>
                <p class="author-notice" role="status">{move || notice.get()}</p>
                <div class="author-forms" on:focusout=move |_| request_animation_frame(move || editor.finish_typing())
                    on:input=move |_| notice.set(String::new())>
                    <Show when=move || editor.shows_source.get()><Source editor area/></Show>
                    <Show when=move || !editor.shows_source.get() && is_editable.get()><Outline editor/></Show>
                </div>
                <Status editor area/>
            </section>
            <section class="author-stage" aria-label=words::STAGE_PANE>
                <div class="author-bar">{tabs(words::STAGE_TABS, shows_preview)} <Export editor/></div>
                <Show when=move || shows_preview.get() fallback=move || view! { <Recording editor/> }>
                    <Preview editor/>
                </Show>
            </section>
        </div>
    }
}

/// Opens the recording in the address as a new draft, or else the last draft.
fn open_first(editor: Editor, route: &Route, notice: RwSignal<String>) {
    let Some(packed) = route.query().and_then(|query| query.get(RECORDING)) else { return editor.open_current() };
    let recording = read_document(packed).ok();
    match recording.and_then(|script| Document::from_recording(&new_id(), words::UNTITLED, &script)) {
        Some(lesson) => editor.open(lesson),
        None => {
            notice.set(words::BAD_RECORDING.to_owned());
            editor.open_current();
        }
    }
    // A reload should return to the draft, not import it again.
    _ = window().location().replace(&Route::Author { query: Query::default() }.to_string());
}

/// Text fields keep the browser's own undo.
fn use_undo_keys(editor: Editor) {
    use_window_event(leptos::ev::keydown, move |event| {
        let is_in_text = event_target::<web_sys::Element>(&event).matches("input, textarea").unwrap_or(false);
        if (event.ctrl_key() || event.meta_key()) && event.key().eq_ignore_ascii_case("z") && !is_in_text {
            event.prevent_default();
            let (from, to) = if event.shift_key() { (editor.redo, editor.undo) } else { (editor.undo, editor.redo) };
            editor.restore(from, to);
        }
    });
}

/// The lesson's first mistake or its warnings, and whether the draft is saved.
#[component]
fn Status(editor: Editor, area: NodeRef<Textarea>) -> impl IntoView {
    let problem = Memo::new(move |_| {
        // A new lesson has no steps yet, which is no reason for alarm.
        let is_new =
            |it: &Document| it.is_editable() && it.steps().is_empty() && editor.recorder.continues(it.script());
        editor.problem.get().filter(|_| editor.shows_source.get() || !editor.checked.with(is_new))
    });
    let show = move |line: usize| {
        editor.shows_source.set(true);
        request_animation_frame(move || _ = area.try_get_untracked().flatten().map(|area| go_to_line(&area, line)));
    };
    let link = move |line| view! { <button type="button" on:click=move |_| show(line)>{words::line(line)}</button>" " };
    let warning = move |it: Problem| view! { <p class="author-warning">{it.line.map(link)} {it.message}</p> };
    view! {
        <div class="author-status" role="status">
            {move || problem.get().map(|it| view! { <p class="author-problem">{it.line.map(link)} {it.message}</p> })}
            {move || editor.warnings.get().into_iter().map(warning).collect_view()}
            <p hidden=move || editor.drafts.0.has_unsaved("")>{words::SAVED}</p>
        </div>
    }
}

#[component]
fn Export(editor: Editor) -> impl IntoView {
    let save = move || {
        let lesson = editor.document.get_untracked();
        download(&file_name(&lesson.setting("title")), "text/plain", &lesson.0);
    };
    let targets = move || {
        editor.finish_typing();
        let lesson = editor.document.get();
        let target = |scene| {
            ShareTarget::new(words::THIS_LESSON, lesson.setting("title"), Route::scene(scene))
                .with_section(lesson_section)
        };
        SceneId::from_slug(&lesson.to_slug()).map(target).into_iter().collect()
    };
    let unavailable = || {
        view! { <button class="button" type="button" disabled title=words::CANT_SHARE>{SHARE}</button> }
    };
    view! {
        {button("button", words::SAVE_FILE, save)}
        <Show when=move || editor.problem.read().is_none() fallback=unavailable>
            <ShareButton targets class="button"/>
        </Show>
    }
}

fn file_name(title: &str) -> String {
    let title: String = title.chars().take(60).collect();
    let words: Vec<_> = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if words.is_empty() { "lesson.txt".to_owned() } else { format!("{}.lesson.txt", words.join("-")) }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_file_name_has_no_stray_hyphens() {
        assert_eq!(["Lag: why?", "?"].map(super::file_name), ["Lag-why.lesson.txt", "lesson.txt"]);
    }
}
