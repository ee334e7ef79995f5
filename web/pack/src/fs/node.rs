//! Node's file system.

use std::path::Path;

use js_sys::Error;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(module = "node:fs")]
extern "C" {
    type Stats;
    #[wasm_bindgen(method, js_name = isDirectory)]
    fn is_directory(this: &Stats) -> bool;

    #[wasm_bindgen(catch, js_name = statSync)]
    fn stat(path: &str) -> Result<Stats, Error>;
    #[wasm_bindgen(catch, js_name = readFileSync)]
    fn read_file(path: &str) -> Result<Vec<u8>, Error>;
    #[wasm_bindgen(catch, js_name = readdirSync)]
    fn read_names(path: &str) -> Result<Vec<String>, Error>;
    #[wasm_bindgen(catch, js_name = writeFileSync)]
    fn write_file(path: &str, bytes: &[u8]) -> Result<(), Error>;
}

pub(super) fn read(path: &Path) -> Result<Vec<u8>, String> {
    read_file(&path.to_string_lossy()).map_err(|error| error.message().into())
}

pub(super) fn read_dir(path: &Path) -> Result<Vec<String>, String> {
    read_names(&path.to_string_lossy()).map_err(|error| error.message().into())
}

pub(super) fn write(path: &Path, bytes: &[u8]) -> Result<(), String> {
    write_file(&path.to_string_lossy(), bytes).map_err(|error| error.message().into())
}

pub(crate) fn exists(path: &Path) -> bool {
    stat(&path.to_string_lossy()).is_ok()
}

pub(crate) fn is_dir(path: &Path) -> bool {
    stat(&path.to_string_lossy()).is_ok_and(|stats| stats.is_directory())
}
