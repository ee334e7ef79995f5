//! The examples that ship with the site: fetched with the page, and opened like files of the reader's own.

use std::sync::Arc;

use kafka_lab_content::examples::{Example, FILE};
use kafka_lab_inspect::inspect::{FileGiven, FolderGiven};
use leptos::prelude::*;

use super::reading::Reading;
use super::sources::Sources;
use super::words;
use web_platform::build::IS_PRERENDER;
use web_platform::content::NotFetched;
use web_platform::fetch;

type Fetched = Result<Arc<Vec<Example>>, NotFetched>;

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Examples(LocalResource<Fetched>);

impl Examples {
    pub(super) fn new() -> Examples {
        Examples(LocalResource::new(|| async { fetch::read(FILE, &fetch::fetch(FILE).await?).map(Arc::new) }))
    }

    /// None until they have come.
    pub(super) fn get(self) -> Option<Fetched> {
        // A page that is rendered at build time does not wait.
        #[cfg(not(target_family = "wasm"))]
        if let Some(bytes) = web_platform::content::packed::file(FILE) {
            return Some(fetch::read(FILE, bytes).map(Arc::new));
        }
        self.0.get()
    }

    /// Opens the example that the address names, or the first: once they have come, if nobody was quicker, and
    /// whenever another address is entered.
    pub(super) fn follow(self, reading: Reading, asked: Memo<Option<String>>) {
        if IS_PRERENDER {
            let examples = untrack(|| self.get()).and_then(Result::ok);
            examples.iter().for_each(|examples| open_named(reading, examples, None));
        }
        Effect::new(move |last: Option<Option<String>>| {
            let name = asked.get();
            let is_entered = last.is_some_and(|last| last != name);
            match self.get() {
                Some(Ok(examples)) if is_entered || reading.sources.with_value(Option::is_none) => {
                    open_named(reading, &examples, name.as_deref());
                }
                Some(Err(_)) if is_entered => self.0.refetch(),
                Some(Err(_)) => reading.notice.set(Some(words::NO_EXAMPLE.to_owned())),
                Some(Ok(_)) | None => {}
            }
            name
        });
    }
}

/// Opens the example of this name, or the first.
fn open_named(reading: Reading, examples: &[Example], name: Option<&str>) {
    let named = examples.iter().find(|example| Some(example.name.as_str()) == name);
    named.or(examples.first()).into_iter().for_each(|example| open(reading, example));
}

pub(super) fn open(reading: Reading, example: &Example) {
    let mut files = Vec::new();
    let folders = example.folders.iter().map(|folder| {
        let given = folder.files.iter().map(|(name, bytes)| {
            let handle = u32::try_from(files.len()).unwrap_or(u32::MAX);
            files.push(bytes.clone());
            FileGiven { handle, name: name.clone(), size_bytes: bytes.len() as u64 }
        });
        FolderGiven { files: given.collect(), name: folder.name.clone() }
    });
    let folders = folders.collect();
    reading.take_example(folders, Sources::of_bytes(files), example.about.clone());
}
