//! The lesson as text, with a reference for everything that it can contain.

use kafka_lab_analysis::goal::reference::QUANTITIES;
use kafka_lab_sim::command::reference::REFERENCE;
use leptos::html::Textarea;
use leptos::prelude::*;

use super::editor::Editor;
use super::words;
use web_widgets::code_editor::{CodeEditor, Diagnostic, Language};

#[component]
pub(super) fn Source(editor: Editor, area: NodeRef<Textarea>) -> impl IntoView {
    let text = Signal::derive(move || editor.document.get().0);
    let on_input = Callback::new(move |text: String| editor.type_in(&|lesson| lesson.0.clone_from(&text)));
    let diagnostics = Signal::derive(move || {
        editor
            .problem
            .get()
            .into_iter()
            .chain(editor.warnings.get())
            .map(|it| Diagnostic { line: it.line, message: it.message })
            .collect::<Vec<_>>()
    });
    let commands = REFERENCE.iter().map(|it| (it.help.usage.to_owned(), it.help.says));
    let quantities = QUANTITIES.iter().map(|it| (format!("{} {}", it.word, it.argument), it.meaning));
    view! {
        {reference(words::FORMAT, words::SYNTAX.map(|(example, meaning)| (example.to_owned(), meaning)).into())}
        {reference(words::ALL_COMMANDS, commands.collect())}
        {reference(words::ALL_QUANTITIES, quantities.collect())}
        <CodeEditor text on_input label=words::SOURCE_LABEL language=Language::Lesson diagnostics node_ref=area/>
    }
}

fn reference(title: &'static str, rows: Vec<(String, &'static str)>) -> AnyView {
    let row = |(example, meaning): (String, &str)| {
        view! { <dt><code translate="no">{example}</code></dt><dd>{meaning.replace('`', "")}</dd> }
    };
    view! { <details><summary>{title}</summary><dl>{rows.into_iter().map(row).collect_view()}</dl></details> }
        .into_any()
}
