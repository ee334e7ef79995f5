//! The file system: the standard library's natively, and Node's as wasm. Errors name their path.

#[cfg(not(target_family = "wasm"))]
mod native;
#[cfg(target_family = "wasm")]
mod node;

use std::path::Path;

#[cfg(not(target_family = "wasm"))]
use native as backend;
#[cfg(target_family = "wasm")]
use node as backend;

pub(crate) use self::backend::{exists, is_dir};

pub(crate) fn read(path: &Path) -> Result<Vec<u8>, String> {
    backend::read(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// The names in a folder, in no particular order.
pub(crate) fn read_dir(path: &Path) -> Result<Vec<String>, String> {
    backend::read_dir(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// The file's folder must exist.
pub(crate) fn write(path: &Path, bytes: &[u8]) -> Result<(), String> {
    backend::write(path, bytes).map_err(|error| format!("{}: {error}", path.display()))
}
