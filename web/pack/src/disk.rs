//! Reads source files. Every error names its path.

use std::fs;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

use kafka_lab::text;
use kafka_lab_content::Sources;
use serde::de::DeserializeOwned;
use walkdir::{DirEntry, WalkDir};

/// The files and folders below `folder`, down to `depth` levels, sorted by name.
pub(crate) fn list(folder: &Path, depth: usize) -> Result<Vec<PathBuf>, String> {
    let entries = WalkDir::new(folder).min_depth(1).max_depth(depth).sort_by_file_name();
    let entries = entries.into_iter().filter_entry(|entry| !is_editor_file(entry));
    entries.map(|entry| entry.map(DirEntry::into_path).map_err(|error| error.to_string())).collect()
}

/// Swap files, backups and hidden files.
fn is_editor_file(entry: &DirEntry) -> bool {
    let name = entry.file_name().to_string_lossy();
    name.starts_with(['.', '#']) || name.ends_with('~')
}

/// Every file below `folder`.
pub(crate) fn read_folder(folder: &Path) -> Result<Sources, String> {
    let file = |path: PathBuf| {
        let relative = path.strip_prefix(folder).unwrap_or(&path).to_string_lossy().replace(MAIN_SEPARATOR, "/");
        Ok((relative, read(&path)?))
    };
    list(folder, usize::MAX)?.into_iter().filter(|path| path.is_file()).map(file).collect()
}

pub(crate) fn read(path: &Path) -> Result<Vec<u8>, String> {
    fs::read(path).map_err(|error| format!("{}: {error}", path.display()))
}

pub(crate) fn read_text(path: &Path) -> Result<String, String> {
    let bytes = read(path)?;
    let decoded = text::decode(&bytes).map_err(|error| format!("{}: {error}", path.display()))?;
    Ok(decoded.text.into_owned())
}

pub(crate) fn read_toml<T: DeserializeOwned>(path: &Path) -> Result<T, String> {
    toml::from_str(&read_text(path)?).map_err(|error| format!("{}: {error}", path.display()))
}
