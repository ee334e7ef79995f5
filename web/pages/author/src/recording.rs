//! The sandbox, with the buttons that turn what happened in it into a step, a challenge or the setup.

use kafka_lab_analysis::words::sentence_case;
use kafka_lab_content::lesson::Document;
use leptos::prelude::*;

use super::challenge::{add_goal, goal_offers};
use super::editor::Editor;
use super::words;
use web_platform::focus::focus_soon;

/// Adds the recorded commands to a lesson. Returns the id of what it made, or why it can't.
type Use = fn(Editor, &mut Document, &str) -> Result<String, String>;

#[component]
pub(super) fn Recording(editor: Editor) -> impl IntoView {
    let recorder = editor.recorder;
    let error = RwSignal::new(String::new());
    let has_steps = Memo::new(move |_| !editor.checked.read().steps().is_empty());
    let extent = Memo::new(move |_| words::recorded(recorder.extent()));
    let is_ready = Memo::new(move |_| editor.checked.with(|it| it.is_editable() && recorder.continues(it.script())));
    let button = move |class: &'static str, label: &'static str, make: Use| {
        view! {
            <button class=class type="button" disabled=move || recorder.is_busy() || !is_ready.get()
                on:click=move |_| error.set(untrack(|| record(editor, make)).err().unwrap_or_default())>{label}</button>
        }
    };
    view! {
        <Show when=move || is_ready.get() fallback=|| view! { <p class="note author-empty">{words::FIX_FIRST}</p> }>
            {recorder.view()}
        </Show>
        <div class="author-recorder">
            <p>{move || extent.get()}</p>
            {move || match has_steps.get() {
                true => button("button", words::MAKE_CHALLENGE, add_challenge),
                false => button("button", words::USE_AS_SETUP, add_setup),
            }}
            {button("button primary", words::MARK_STEP, add_step)}
            <p class="author-problem" role="alert">{move || error.get()}</p>
        </div>
    }
}

fn record(editor: Editor, make: Use) -> Result<(), String> {
    editor.finish_typing();
    let (old, mut new) = (editor.document.get(), editor.document.get());
    let id = make(editor, &mut new, &editor.recorder.stop())?;
    editor.play(new.script()).map_err(advise)?;
    // A challenge's solution isn't part of the script, so the sandbox goes back to before it.
    if new.script() == old.script() {
        editor.recorder.discard();
    } else {
        editor.recorder.commit(new.script());
    }
    editor.edit(&|lesson| lesson.clone_from(&new));
    editor.selected.set(id);
    focus_soon(".author-outline .is-open textarea");
    Ok(())
}

/// The recording isn't in the source yet, so an error's line number would mean nothing.
fn advise(error: String) -> String {
    let reason = error.split_once(": ").map_or(error.as_str(), |(_line, reason)| reason);
    sentence_case(format!("{}. {}", reason.trim_end_matches('.'), words::REWIND))
}

fn add_step(_: Editor, lesson: &mut Document, commands: &str) -> Result<String, String> {
    Ok(lesson.add_step(commands))
}

fn add_setup(_: Editor, lesson: &mut Document, commands: &str) -> Result<String, String> {
    lesson.set_setup(&format!("{}\n{commands}", lesson.setup()));
    Ok(String::new())
}

fn add_challenge(editor: Editor, lesson: &mut Document, commands: &str) -> Result<String, String> {
    if editor.recorder.extent().0 == 0 {
        editor.recorder.discard();
        return Err(words::NO_SOLUTION.to_owned());
    }
    let id = lesson.add_challenge(commands);
    let offers = goal_offers(editor, &lesson.challenges().pop().unwrap_or_default().solved_script()).map_err(advise)?;
    lesson.update_challenge(&id, &|challenge| add_goal(challenge, &offers));
    Ok(id)
}
