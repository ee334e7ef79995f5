//! The script of the run: the line at work marked; its text can be changed and played.

use kafka_lab_sim::command::Script;
use leptos::prelude::*;

use web_platform::storage::Keep;
use web_platform::words::drawer as say;
use web_platform::work::{Snapshot, Work};
use web_playback::player::Moment;
use web_playback::run::lab::Lab;

/// The name of what was typed last, on any page.
const DRAFT: &str = "script";

#[component]
pub(super) fn ScriptPanel(lab: Lab) -> impl IntoView {
    let editing = RwSignal::new(false);
    view! {
        <div class="script">
            <button class="button-plain" type="button" on:click=move |_| editing.update(|editing| *editing = !*editing)>
                {move || if editing.get() { say::SCRIPT_READ } else { say::SCRIPT_EDIT }}
            </button>
            <Show when=move || editing.get() fallback=move || view! { <Lines lab/> }>
                <Editor lab/>
            </Show>
        </div>
    }
}

/// The commands as buttons that lead to where they were carried out.
#[component]
fn Lines(lab: Lab) -> impl IntoView {
    // How many commands have been begun: the last of them is at work.
    let at_work = Memo::new(move |_| {
        let moment = lab.playback.moment.get().0;
        lab.run().executed().iter().take_while(|executed| executed.from < moment).count()
    });
    let lines = move || {
        let run = lab.run();
        let printed = run.executed().iter().zip(run.script().printed_lines()).enumerate();
        let lines = printed.filter_map(|(place, (executed, text))| {
            let (to, command) = (Moment(executed.to), text?);
            Some(view! {
                <li>
                    <button class="script-line" type="button" translate="no" on:click=move |_| lab.playback.seek(to)
                        aria-current=move || (at_work.get() == place + 1).then_some("true")>
                        {command}
                    </button>
                </li>
            })
        });
        lines.collect_view()
    };
    view! { <ol class="script-lines" aria-label=say::SCRIPT_LABEL>{move || lines()}</ol> }
}

/// The text, what of it is not understood, and the button that plays the rest.
#[component]
fn Editor(lab: Lab) -> impl IntoView {
    let written = RwSignal::new(untrack(move || lab.run().script().to_string()));
    let draft = StoredValue::new(Work::new(Keep::use_context(), DRAFT));
    let saved = draft.read_value().load().and_then(|mut saved| saved.versions.pop()).map(|(_, text)| text);
    let earlier = RwSignal::new(saved.filter(|text| *text != written.get_untracked()));
    let write = move |text: String| {
        draft.read_value().save(&Snapshot { numbers: Vec::new(), versions: vec![(0, text.clone())] });
        written.set(text);
    };
    // The two change places, so pressing it loses neither.
    let swap = move |_| {
        let Some(text) = earlier.get_untracked() else { return };
        earlier.set(Some(written.get_untracked()));
        write(text);
    };
    let problems = move || {
        let problems = Script::parse(&written.get()).problems;
        if problems.is_empty() {
            return view! { <p class="note">{say::SCRIPT_GOOD}</p> }.into_any();
        }
        let items = problems.iter().map(|problem| view! { <li>{problem.to_string()}</li> });
        view! { <ul class="problems">{items.collect_view()}</ul> }.into_any()
    };
    let play = move |_| {
        // What is not understood is listed above.
        let _ = lab.play_text(&written.get_untracked());
    };
    view! {
        <textarea class="script-text" aria-label=say::SCRIPT_LABEL rows="10" spellcheck="false" autocapitalize="off"
            prop:value=move || written.get()
            on:input=move |event| write(event_target_value(&event))
            on:keydown=|event| event.stop_propagation()></textarea>
        <div role="status">{move || problems()}</div>
        <button class="button" type="button" on:click=play>{say::SCRIPT_PLAY}</button>
        <Show when=move || earlier.read().is_some()>
            <button class="button-plain" type="button" on:click=swap>{say::SCRIPT_EARLIER}</button>
        </Show>
    }
}
