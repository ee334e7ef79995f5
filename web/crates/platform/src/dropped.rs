//! The files in what was dropped: a folder is gone through, with all that is in it.
//!
//! Browsers name what was dropped by the interface `FileSystemEntry`, with callbacks; everything here is looked up by
//! name, as in the rest of this page, for the same reason: see [`crate::worker::part`].

use js_sys::{Function, Promise};
use kafka_lab_model::text;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::worker::part;

#[path = "../../../content/dropped.rs"]
mod words;

/// A file with its path.
pub type Picked = (String, JsValue);

/// What was dropped, by name; it can only be asked for while the event lasts.
pub fn entries(transfer: &JsValue) -> Vec<JsValue> {
    let items = listed(&part(transfer, "items"));
    items.iter().map(|item| call(item, "webkitGetAsEntry", &[])).filter(JsValue::is_object).collect()
}

/// All files in the entries, those of folders with their paths. `tell` hears how many there are so far: a data folder
/// may have a hundred thousand.
pub async fn files(entries: Vec<JsValue>, tell: impl Fn(usize)) -> Vec<Picked> {
    let (mut waiting, mut files) = (entries, Vec::new());
    while let Some(entry) = waiting.pop() {
        if part(&entry, "isDirectory").as_bool() == Some(true) {
            tell(files.len());
            let reader = call(&entry, "createReader", &[]);
            // It hands out some at a time, and none at the end.
            loop {
                let some = listed(&promised(&reader, "readEntries").await);
                if some.is_empty() {
                    break;
                }
                waiting.extend(some);
            }
        } else {
            let path = part(&entry, "fullPath").as_string().unwrap_or_default();
            let file = promised(&entry, "file").await;
            if file.is_object() {
                files.push((path.trim_start_matches('/').to_owned(), file));
            }
        }
    }
    files.sort_by(|a, b| a.0.cmp(&b.0));
    files
}

/// Files of a field or of a drop, with their paths where a folder was chosen.
pub fn picked(files: &JsValue) -> Vec<Picked> {
    let path = |file: &JsValue| {
        let path = part(file, "webkitRelativePath").as_string().filter(|path| !path.is_empty());
        path.or_else(|| part(file, "name").as_string()).unwrap_or_default()
    };
    listed(files).into_iter().map(|file| (path(&file), file)).collect()
}

/// Takes the files out of the field that has changed, so that the same ones can be chosen again.
pub fn take_chosen(event: &web_sys::Event) -> Vec<Picked> {
    let field: web_sys::HtmlInputElement = part(event, "target").unchecked_into();
    let files = picked(&part(&field, "files"));
    field.set_value("");
    files
}

pub fn file_size(file: &JsValue) -> u64 {
    part(file, "size").as_f64().unwrap_or_default() as u64
}

pub async fn read_file(file: &JsValue) -> Option<Vec<u8>> {
    let buffer = JsFuture::from(call(file, "arrayBuffer", &[]).dyn_into::<Promise>().ok()?).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

/// A file's text, decoded as the program does.
///
/// # Errors
/// A sentence that names the file, and says what to do.
pub async fn read_text(name: &str, file: &JsValue) -> Result<String, String> {
    let bytes = read_file(file).await.ok_or_else(|| words::unreadable(name))?;
    Ok(text::decode(&bytes).map_err(|error| words::not_text(name, error))?.text.into_owned())
}

/// What is in one of the browser's lists.
fn listed(list: &JsValue) -> Vec<JsValue> {
    let items = (0_u32..).map(|place| part(list, &place.to_string()));
    items.take_while(|item| !item.is_undefined()).collect()
}

pub fn call(of: &JsValue, name: &str, arguments: &[&JsValue]) -> JsValue {
    let Ok(function) = part(of, name).dyn_into::<Function>() else { return JsValue::UNDEFINED };
    let none = JsValue::UNDEFINED;
    let [first, second] = [0, 1].map(|at| arguments.get(at).copied().unwrap_or(&none));
    function.call2(of, first, second).unwrap_or(JsValue::UNDEFINED)
}

/// What a method gives to its callback; undefined if it fails.
async fn promised(of: &JsValue, name: &str) -> JsValue {
    let promise = Promise::new(&mut |resolve, reject| {
        call(of, name, &[&resolve, &reject]);
    });
    JsFuture::from(promise).await.unwrap_or(JsValue::UNDEFINED)
}
