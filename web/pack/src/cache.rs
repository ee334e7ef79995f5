//! Results of earlier runs, so that editing one scene compiles only that scene.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{encode, fs};

/// A folder with the latest result for each name. The default cache stores nothing.
#[derive(Debug, Default)]
pub struct Cache(Option<Store>);

#[derive(Debug)]
struct Store {
    folder: PathBuf,
    build_id: String,
}

impl Cache {
    /// The folder must exist. Results depend on the engine, so another `build_id` invalidates them all.
    #[must_use]
    pub fn in_folder(folder: &Path, build_id: &str) -> Self {
        Cache(Some(Store { folder: folder.to_owned(), build_id: build_id.to_owned() }))
    }

    /// Returns the stored result if it was computed from the same `input`. Otherwise computes and stores it.
    pub(crate) fn get_or_compute<T: Serialize + DeserializeOwned>(
        &self,
        name: &str,
        input: &impl Serialize,
        compute: impl FnOnce() -> Result<T, String>,
    ) -> Result<T, String> {
        let Some(Store { folder, build_id }) = &self.0 else { return compute() };
        let mut hasher = DefaultHasher::new();
        (build_id, encode(input)?).hash(&mut hasher);
        let key = hasher.finish().to_le_bytes();
        let path = folder.join(name);
        let entry = fs::read(&path).unwrap_or_default();
        if let Some(Ok(result)) = entry.strip_prefix(&key).map(postcard::from_bytes) {
            return Ok(result);
        }
        let result = compute()?;
        fs::write(&path, &[key.as_slice(), &encode(&result)?].concat())?;
        Ok(result)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn get(cache: &Cache, input: &str, fresh: &str) -> String {
        cache.get_or_compute("scene", &input, || Ok(fresh.to_owned())).unwrap()
    }

    #[test]
    fn a_result_is_reused_until_its_input_or_the_program_changes() {
        let folder = tempfile::tempdir().unwrap();
        let cache = Cache::in_folder(folder.path(), "1");
        assert_eq!(get(&cache, "a", "first"), "first");
        assert_eq!(get(&cache, "a", "second"), "first");
        assert_eq!(get(&cache, "b", "third"), "third");
        let rebuilt = Cache::in_folder(folder.path(), "2");
        assert_eq!(get(&rebuilt, "b", "fourth"), "fourth");
    }

    #[test]
    fn a_truncated_entry_is_computed_again() {
        let folder = tempfile::tempdir().unwrap();
        let cache = Cache::in_folder(folder.path(), "1");
        get(&cache, "a", "first");
        let path = folder.path().join("scene");
        fs::write(&path, &fs::read(&path).unwrap()[..10]).unwrap();
        assert_eq!(get(&cache, "a", "second"), "second");
    }
}
