//! The content files for native code, which can't fetch them: the page renderer and the tests.

use std::path::Path;
use std::sync::LazyLock;

pub use kafka_lab_pack::Files;
use kafka_lab_pack::{Cache, pack};

/// Packed once per process, from the sources as they are then.
pub static FILES: LazyLock<Result<Files, String>> =
    LazyLock::new(|| pack(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../.."), &Cache::default()));

/// # Panics
/// The content has a mistake.
pub fn file(name: &str) -> Option<&'static [u8]> {
    FILES.as_ref().unwrap_or_else(|error| panic!("{error}")).get(name).map(Vec::as_slice)
}
