//! The standard library's file system.

pub(super) use std::fs::{read, write};
use std::io;
use std::path::Path;

pub(super) fn read_dir(path: &Path) -> io::Result<Vec<String>> {
    path.read_dir()?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
}

pub(crate) fn exists(path: &Path) -> bool {
    path.exists()
}

pub(crate) fn is_dir(path: &Path) -> bool {
    path.is_dir()
}
