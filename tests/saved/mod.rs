//! Whatever people have saved opens whole. Each format has a folder, with its samples and their tests.
//!
//! The samples stand for other people's files, so nothing here rewrites them. See docs/compatibility.md.

mod attempts;
mod briefs;
mod designs;
mod lessons;
mod links;
mod outline;
mod parts;
mod program;
mod scripts;

use kafka_lab::link::read_document;
use serde_json::Value;

fn sample(name: &str) -> String {
    let path = format!("{}/saved/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// The lines of a file with tab-separated columns.
fn rows<const COLUMNS: usize>(file: &str) -> Vec<[String; COLUMNS]> {
    let cells = |row: &str| row.split('\t').map(str::to_owned).collect::<Vec<_>>().try_into().expect("every column");
    let rows: Vec<_> = sample(file).lines().filter(|row| !row.starts_with('#')).map(cells).collect();
    assert!(!rows.is_empty(), "{file}");
    rows
}

/// Names are unique across the releases.
fn address(name: &str) -> String {
    let saved = ["43066f8", "62dffd37", "b0d71e13"].into_iter().find_map(|release| {
        let addresses: Value = serde_json::from_str(&sample(&format!("links/{release}.json"))).expect("JSON");
        addresses[name].as_str().map(str::to_owned)
    });
    saved.expect("a saved address")
}

/// The document in one parameter of a saved address.
fn linked(name: &str, parameter: &str) -> String {
    let address = address(name);
    let packed = address.split(['?', '&']).find_map(|pair| pair.strip_prefix(parameter)?.strip_prefix('='));
    read_document(packed.expect("the parameter")).expect("a whole document")
}
