//! Choosing what is read: by the buttons, by dropping it, or one of the examples that ship with the site.

use std::sync::Arc;

use kafka_lab_analysis::words::count;
use kafka_lab_inspect::inspect::{data_folder, partitions};
use leptos::attr::custom::custom_attribute;
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::examples::{self, Examples};
use super::reading::Reading;
use super::sources::Sources;
use super::words;
use web_platform::dropped::{self, Picked};
use web_platform::events::use_window_event;
use web_platform::worker::part;

/// The buttons and the examples.
#[component]
pub(super) fn Opening(reading: Reading, examples: Examples) -> impl IntoView {
    let buttons = move || {
        let all = examples.get().and_then(Result::ok).unwrap_or_default();
        let button = |place: usize| {
            let (label, all) = (all[place].label.clone(), Arc::clone(&all));
            let open = move |_| examples::open(reading, &all[place]);
            view! { <button class="button" type="button" on:click=open>{label}</button> }
        };
        (0..all.len()).map(button).collect_view()
    };
    let gathered = move || {
        let said = |files| format!("{} {}", count(files, "file"), words::GATHERED);
        reading.gathered.get().map_or_else(String::new, said)
    };
    view! {
        <p class="segments-open">
            <FileField reading label=words::CHOOSE_FOLDER class="button primary" of_folder=true/>
            <FileField reading label=words::CHOOSE class="button" of_folder=false/>
            <span>{words::DROP}</span>
            {move || buttons()}
            <span class="note" role="status">{move || gathered()}</span>
        </p>
    }
}

/// A button that lets files be chosen, or a folder with all that is in it.
#[component]
fn FileField(reading: Reading, label: &'static str, class: &'static str, of_folder: bool) -> impl IntoView {
    let choose = move |event| take(reading, dropped::take_chosen(&event));
    // Leptos has no name for it, but browsers agree on it.
    let folder = custom_attribute("webkitdirectory", of_folder.then_some(""));
    view! {
        <label class=class data-takes=of_folder.then_some("folder")>
            <input {..folder} class="unseen" type="file" multiple=true on:change=choose/>
            {label}
        </label>
    }
}

/// Takes what is dropped anywhere on the page.
pub(super) fn take_drops(reading: Reading) {
    // Else the browser would leave the page for the file.
    use_window_event(leptos::ev::dragover, |event| event.prevent_default());
    use_window_event(leptos::ev::drop, move |event| {
        event.prevent_default();
        let transfer = part(&event, "dataTransfer");
        let (entries, files) = (dropped::entries(&transfer), dropped::picked(&part(&transfer, "files")));
        spawn_local(async move {
            let tell = |count| {
                // The reader may have left the page.
                reading.gathered.try_set(Some(count));
            };
            let inside = dropped::files(entries, tell).await;
            if !reading.is_gone() {
                reading.gathered.set(None);
                take(reading, if inside.is_empty() { files } else { inside });
            }
        });
    });
}

/// Opens the data folder or the partitions that are among the files, or says that there are none.
fn take(reading: Reading, picked: Vec<Picked>) {
    let sizes: Vec<(String, u64)> =
        picked.iter().map(|(path, file)| (path.clone(), dropped::file_size(file))).collect();
    let sources = || Sources::Browser(picked.iter().map(|(_, file)| file).collect());
    if let Some(folder) = data_folder(&sizes).filter(|_| sizes.len() > 1) {
        return reading.take_data_folder(folder, sources());
    }
    let found = partitions(&sizes);
    let said = match (found.as_slice(), sizes.as_slice()) {
        (_, []) => Some(words::NO_FILES.to_owned()),
        (_, [(path, _)]) => beside(path),
        ([], _) => Some(words::NO_SEGMENT.to_owned()),
        _ => None,
    };
    if said.is_some() {
        return reading.notice.set(said);
    }
    reading.take(found, sources());
}

/// What a file is that has no records in it.
fn beside(path: &str) -> Option<String> {
    let name = path.rsplit('/').next().unwrap_or(path);
    let Some((_, what)) = words::BESIDE.iter().find(|(ending, _)| name.ends_with(ending)) else {
        // A broker appends to a segment's name while it cleans or deletes it. The metadata log's snapshots are batches.
        let has_batches =
            name.to_ascii_lowercase().split('.').skip(1).any(|part| ["log", "checkpoint"].contains(&part));
        return (!has_batches).then(|| format!("{name}: {}", words::NOT_NAMED_AS_SEGMENT));
    };
    let (is, expected) = words::NO_RECORDS;
    Some(format!("{name}: {is}{what}{expected}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_file_that_is_named_as_a_segment_is_read_as_one() {
        for name in ["orders-0/00000000000000000000.log", "5.log.deleted", "Copy.LOG", "0-1.checkpoint"] {
            assert_eq!(beside(name), None, "{name}");
        }
        for name in ["compose.yml", "logs.d/log", "catalog.txt"] {
            assert!(beside(name).is_some_and(|said| said.ends_with(words::NOT_NAMED_AS_SEGMENT)), "{name}");
        }
        assert!(beside("0.index").is_some_and(|said| said.contains("an offset index")));
    }
}
