//! Finds and reads submissions.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

const FILE_BYTES_MAX: u64 = 1_000_000;

/// The file itself, or everything in a folder and its subfolders, by name. An error says why an entry can't be read.
pub(super) fn list(path: &Path) -> Vec<(PathBuf, io::Result<()>)> {
    if !path.is_dir() {
        return vec![(path.to_owned(), Ok(()))];
    }
    let entry = |entry: PathBuf| match fs::metadata(&entry) {
        Ok(found) if found.is_file() || found.is_dir() && !entry.is_symlink() => list(&entry),
        // Reading a pipe could block, and a link to a folder could form a cycle.
        found => vec![(entry, found.and(Err(io::Error::other("it isn't a regular file"))))],
    };
    match visible_entries(path) {
        Ok(entries) => entries.into_iter().flat_map(entry).collect(),
        Err(error) => vec![(path.to_owned(), Err(error))],
    }
}

fn visible_entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut names = fs::read_dir(folder)?.map(|entry| Ok(entry?.file_name())).collect::<io::Result<Vec<_>>>()?;
    names.retain(|name| !name.as_encoded_bytes().starts_with(b".") && name != "__MACOSX");
    names.sort();
    if names.is_empty() {
        return Err(io::Error::other("it is an empty folder"));
    }
    Ok(names.iter().map(|name| folder.join(name)).collect())
}

pub(in crate::cli) fn read(path: &Path) -> io::Result<String> {
    let input: Box<dyn Read> = if path == Path::new("-") { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    let mut bytes = Vec::new();
    if input.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes)? as u64 > FILE_BYTES_MAX {
        return Err(io::Error::other(format!("it is larger than {} MB", FILE_BYTES_MAX / 1_000_000)));
    }
    Ok(crate::text::decode(&bytes).map_err(io::Error::other)?.text.into_owned())
}
