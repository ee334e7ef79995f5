//! Reads source files. Every error names its path.

use std::path::{MAIN_SEPARATOR, Path, PathBuf};

use kafka_lab_content::Sources;
use kafka_lab_model::text;
use serde::de::DeserializeOwned;

use crate::fs;

/// The files and folders below `folder`, down to `depth` levels, sorted by name.
pub(crate) fn list(folder: &Path, depth: usize) -> Result<Vec<PathBuf>, String> {
    let mut names = fs::read_dir(folder)?;
    names.sort();
    let mut paths = Vec::new();
    for path in names.iter().filter(|name| !is_editor_file(name)).map(|name| folder.join(name)) {
        let below = if depth > 1 && fs::is_dir(&path) { list(&path, depth - 1)? } else { Vec::new() };
        paths.push(path);
        paths.extend(below);
    }
    Ok(paths)
}

/// Swap files, backups and hidden files.
fn is_editor_file(name: &str) -> bool {
    name.starts_with(['.', '#']) || name.ends_with('~')
}

/// Every file below `folder`.
pub(crate) fn read_folder(folder: &Path) -> Result<Sources, String> {
    let file = |path: PathBuf| {
        let relative = path.strip_prefix(folder).unwrap_or(&path).to_string_lossy().replace(MAIN_SEPARATOR, "/");
        Ok((relative, fs::read(&path)?))
    };
    list(folder, usize::MAX)?.into_iter().filter(|path| !fs::is_dir(path)).map(file).collect()
}

pub(crate) fn read_text(path: &Path) -> Result<String, String> {
    let bytes = fs::read(path)?;
    let decoded = text::decode(&bytes).map_err(|error| format!("{}: {error}", path.display()))?;
    Ok(decoded.text.into_owned())
}

pub(crate) fn read_toml<T: DeserializeOwned>(path: &Path) -> Result<T, String> {
    toml::from_str(&read_text(path)?).map_err(|error| format!("{}: {error}", path.display()))
}
