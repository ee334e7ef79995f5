//! What can be taken away: the diagram, the decision record, and a project that runs.

use std::io::Write;

use kafka_lab_design::design::ConfigFile;
use kafka_lab_design::topology::Project;
use leptos::prelude::*;
use leptos::task::spawn_local;
use rawzip::time::UtcDateTime;

use super::record::{FILE, PRINTED_WIDTH_PX, markdown, use_record};
use super::taking::{copy_button, save_link};
use crate::board::Board;
use crate::library::HeadingFields;
use crate::trade_off::Statement;
use crate::{diagram, tool_words, words};
use web_widgets::controls::guarded_button;
use web_widgets::share::{download_bytes, file_stem, picture_files};

#[component]
pub(super) fn Export(board: Board) -> impl IntoView {
    let files = Memo::new(move |_| {
        let ([title, lead], system) = (&board.exported_heading(), &board.system.get());
        Project { title, lead, system, verdicts: &board.attacking.verdicts() }.files()
    });
    let statement = Statement::new(board);
    let record = markdown(board, statement, use_record(board, statement).1);
    let (title, status) = (Memo::new(move |_| board.exported_heading()[0].clone()), RwSignal::new(None));
    let save = move || {
        let project = files.get().into_iter().map(|file| (file.name, file.text));
        let (title, texts) = (title.get(), project.chain([(FILE.to_owned(), record.get())]).collect());
        spawn_local(async move {
            let name = save_zip(&title, texts).await;
            status.try_set(Some(name.map_or(tool_words::NOT_SAVED.to_owned(), |name| tool_words::saved(&name))));
        });
    };
    let status = move || match statement.is_ready() {
        true => status.get().unwrap_or_else(|| tool_words::IN_THE_ZIP.to_owned()),
        false => words::ATTACKING.to_owned(),
    };
    view! {
        <HeadingFields board/>
        <div class="canvas-row">
            {guarded_button("button primary", tool_words::SAVE_ALL, move || statement.is_ready(), save)}
            {move || statement.is_ready().then(|| save_link(words::SAVE_RECORD.to_owned(), FILE.to_owned(), record))}
            <span class="note" role="status">{move || status()}</span>
        </div>
        <ol class="canvas-steps">
            {tool_words::STEPS.map(|(says, code)| view! { <li>{says} " " <code translate="no">{code}</code></li> })}
        </ol>
        <div class="design-still" role="group" aria-label=words::EXPORT tabindex="0"
            inner_html=move || diagram::titled_svg(&board.system.get(), PRINTED_WIDTH_PX, &title.get())></div>
        <h3>{tool_words::IN_THE_PROJECT}</h3>
        <div class="canvas-files">
            <For each=move || files.get().into_iter().map(|it| it.name) key=String::clone
                children=move |name| file(name, files)/>
        </div>
    }
}

fn file(path: String, files: Memo<Vec<ConfigFile>>) -> AnyView {
    let (name, wanted) = (path.rsplit('/').next().unwrap_or_default().to_owned(), path.clone());
    let text = Signal::derive(move || {
        files.read().iter().find(|it| it.name == wanted).map(|it| it.text.clone()).unwrap_or_default()
    });
    let was_opened = RwSignal::new(false);
    let body = move || {
        view! {
            <div class="canvas-row">
                {save_link(words::SAVE.to_owned(), name.clone(), text)}
                {copy_button(words::COPY.to_owned(), text)}
            </div>
            <pre translate="no" tabindex="0">{move || text.get()}</pre>
        }
    };
    view! {
        <details class="canvas-file" on:toggle=move |_| was_opened.set(true)>
            <summary translate="no">{path}</summary>
            {move || was_opened.get().then(&body)}
        </details>
    }
    .into_any()
}

/// Adds the diagram to these files. Returns the zip's name.
async fn save_zip(title: &str, texts: Vec<(String, String)>) -> Option<String> {
    let (name, [svg, png]) = (file_stem(title) + ".zip", picture_files(".design-still", title).await.ok()?);
    let pictures = [("diagram.svg", &svg[..]), ("diagram.png", &png[..])];
    let modified = UtcDateTime::from_unix((js_sys::Date::now() / 1_000.0) as i64);
    let mut archive = rawzip::ZipArchiveWriter::new(Vec::new());
    for (path, content) in pictures.into_iter().chain(texts.iter().map(|(path, text)| (&**path, text.as_bytes()))) {
        let mode = if content.starts_with(b"#!") { 0o100_755 } else { 0o100_644 };
        let file = archive.new_file(path).compression_method(rawzip::CompressionMethod::DEFLATE);
        let (mut entry, config) = file.unix_permissions(mode).last_modified(modified).start().ok()?;
        entry.write_all(&miniz_oxide::deflate::compress_to_vec(content, 6)).ok()?;
        let mut checksum = config.wrap(std::io::sink());
        checksum.write_all(content).ok()?;
        let (_, descriptor) = checksum.finish().ok()?;
        entry.finish(descriptor).ok()?;
    }
    download_bytes(&name, archive.finish().ok()?).await.ok().map(|()| name)
}
