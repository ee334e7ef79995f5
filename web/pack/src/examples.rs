//! Log files for the page about segments, gathered out of what a real Kafka wrote.

use std::path::{Path, PathBuf};

use kafka_lab_content::examples::{Bundled, Example};
use kafka_lab_inspect::inspect::CHECKPOINTS;
use serde::Deserialize;

use crate::{disk, fs};

/// `web/content/examples.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Manifest {
    example: Vec<Entry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    name: String,
    label: String,
    about: String,
    paths: Vec<String>,
}

/// The examples with their files, in order.
pub(crate) fn read(root: &Path) -> Result<Vec<Example>, String> {
    let manifest: Manifest = disk::read_toml(&root.join("web/content/examples.toml"))?;
    let fixtures = root.join("tests/fixtures/kafka-4.3.1");
    let example = |Entry { name, label, about, paths }| {
        let folders = paths.iter().map(|path| bundled(&fixtures, path)).collect::<Result<_, String>>()?;
        Ok(Example { name, label, about, folders })
    };
    manifest.example.into_iter().map(example).collect()
}

/// A partition's folder with the broker's checkpoints, or one file by itself.
fn bundled(root: &Path, path: &str) -> Result<Bundled, String> {
    let place = root.join(path);
    let mut files = if fs::is_dir(&place) { disk::list(&place, 1)? } else { vec![place.clone()] };
    if fs::is_dir(&place) {
        let above = place.parent().unwrap_or(root);
        files.extend(CHECKPOINTS.map(|name| above.join(name)).into_iter().filter(|file| fs::exists(file)));
    }
    let read = |file: PathBuf| {
        let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
        fs::read(&file).map(|bytes| (name, bytes))
    };
    let files: Vec<(String, Vec<u8>)> = files.into_iter().map(read).collect::<Result<_, _>>()?;
    if files.is_empty() {
        return Err(format!("{}: no files to show", place.display()));
    }
    // By the last two parts: of two replicas the folders alone are called the same.
    let parts: Vec<&str> = path.split('/').collect();
    Ok(Bundled { name: parts[parts.len().saturating_sub(2)..].join("/"), files })
}
