//! The "Lessons" panel: saved drafts, and lessons from a file or a link.

use kafka_lab_content::lesson::{Document, Problem};
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsValue;

use super::editor::{Editor, blank_lesson, new_id};
use super::fields::{Kind, button, text_field};
use super::words;
use web_platform::dropped::{file_size, read_text, take_chosen};
use web_platform::focus::catch_focus;

/// `notice` reports what came of opening a lesson.
#[component]
pub(super) fn Library(editor: Editor, is_open: RwSignal<bool>, notice: RwSignal<String>) -> impl IntoView {
    let open = move |result: Result<Document, Problem>| match result {
        Ok(lesson) => {
            editor.open(lesson);
            notice.set(words::OPENED.to_owned());
            is_open.set(false);
            catch_focus(".author-bar button");
        }
        Err(problem) => notice.set(problem.message),
    };
    let draft = move |(number, lesson): (usize, Document)| {
        let label = words::draft(&lesson.setting("title"), lesson.steps().len());
        view! {
            <li>
                <button class="button-plain" type="button" on:click=move |_| open(Ok(lesson.clone()))
                    aria-current=(number == editor.draft_number.get()).then_some("true")>{label}</button>
            </li>
        }
    };
    let drafts = move || {
        editor.document.track();
        editor.drafts.all().into_iter().rev().map(draft).collect_view()
    };
    let duplicate = move || {
        let mut copy = editor.document.get_untracked().with_id(&new_id());
        copy.set_setting("title", &format!("{} {}", copy.setting("title"), words::COPY));
        open(Ok(copy));
    };
    let delete = move || {
        let question = words::confirm_delete(&editor.document.read_untracked().setting("title"));
        if window().confirm_with_message(&question).unwrap_or(false) {
            editor.drafts.save(editor.draft_number.get_untracked(), &Document::default());
            editor.open_current();
        }
    };
    let pick = move |event| {
        let Some((name, file)) = take_chosen(&event).pop() else { return };
        spawn_local(async move {
            let result = read(&name, &file).await;
            if !notice.is_disposed() {
                open(result);
            }
        });
    };
    let link = RwSignal::new(String::new());
    let open_link = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        open(Document::from_slug(slug_in(&link.get_untracked())));
    };
    view! {
        <section class="author-library" aria-label=words::LESSONS>
            <ul>{move || drafts()}</ul>
            <div class="author-row">
                {button("button", words::NEW, move || open(Ok(blank_lesson())))}
                {button("button", words::DUPLICATE, duplicate)}
                {button("button", words::DELETE, delete)}
            </div>
            <label class="author-field"><span>{words::OPEN_FILE}</span><input type="file" on:change=pick/></label>
            <form class="author-row" on:submit=open_link>
                {text_field(Kind::Line, words::LINK, link.into(), Callback::new(move |text| link.set(text)))}
                <button class="button" type="submit">{words::OPEN}</button>
            </form>
        </section>
    }
}

/// Finds the lesson in an address or in an embed's HTML.
fn slug_in(text: &str) -> &str {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && !"._-".contains(letter));
    words.filter(|word| word.starts_with("lesson-")).max_by_key(|word| word.len()).unwrap_or_default()
}

async fn read(name: &str, file: &JsValue) -> Result<Document, Problem> {
    Document::check_file_size(file_size(file).try_into().unwrap_or(usize::MAX))?;
    Document::from_file(&read_text(name, file).await.map_err(|message| Problem { line: None, message })?)
}
