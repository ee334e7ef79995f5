//! What can be taken away: the diagram, the decision record, and files that a real Kafka accepts.

use std::io::Write;

use kafka_lab_design::design::ConfigFile;
use leptos::prelude::*;
use leptos::task::spawn_local;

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
    let file = move |ConfigFile { name, text }| {
        let content = Signal::stored(text.clone());
        view! {
            <div class="canvas-file" role="group" aria-label=name.clone()>
                <div class="canvas-row">
                    <h3>{name.clone()}</h3>
                    {save_link(words::SAVE.to_owned(), name.clone(), content)}
                    {copy_button(words::COPY.to_owned(), content)}
                </div>
                <pre translate="no">{text}</pre>
            </div>
        }
    };
    let files = move || board.system.get().configuration();
    let statement = Statement::new(board);
    let record = markdown(board, statement, use_record(board).1);
    let (title, status) = (Memo::new(move |_| board.exported_heading()[0].clone()), RwSignal::new(None));
    let save = move || {
        let own = [(FILE.to_owned(), record.get()), ("design.txt".to_owned(), board.system.get().topology.to_string())];
        let configuration = files().into_iter().map(|file| (format!("configuration/{}", file.name), file.text));
        let (title, texts) = (title.get(), own.into_iter().chain(configuration).collect());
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
        <div class="design-still" role="group" aria-label=words::EXPORT tabindex="0"
            inner_html=move || diagram::titled_svg(&board.system.get(), PRINTED_WIDTH_PX, &title.get())></div>
        <p class="note">{words::FOR_KAFKA}</p>
        {move || files().into_iter().map(file).collect_view()}
    }
}

/// Adds the diagram to these files. Returns the zip's name.
async fn save_zip(title: &str, texts: Vec<(String, String)>) -> Option<String> {
    let (name, [svg, png]) = (file_stem(title) + ".zip", picture_files(".design-still", title).await.ok()?);
    let pictures = [("diagram.svg", &svg[..]), ("diagram.png", &png[..])];
    let mut archive = rawzip::ZipArchiveWriter::new(Vec::new());
    for (path, content) in pictures.into_iter().chain(texts.iter().map(|(path, text)| (&**path, text.as_bytes()))) {
        let mode = if content.starts_with(b"#!") { 0o100_755 } else { 0o100_644 };
        let file = archive.new_file(path).compression_method(rawzip::CompressionMethod::DEFLATE);
        let (mut entry, config) = file.unix_permissions(mode).start().ok()?;
        entry.write_all(&miniz_oxide::deflate::compress_to_vec(content, 6)).ok()?;
        let mut checksum = config.wrap(std::io::sink());
        checksum.write_all(content).ok()?;
        let (_, descriptor) = checksum.finish().ok()?;
        entry.finish(descriptor).ok()?;
    }
    download_bytes(&name, archive.finish().ok()?).await.ok().map(|()| name)
}
