//! Results of earlier runs, so that editing one scene compiles only that scene.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{env, fs};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::encode;

/// A folder with the latest result for each name. The default cache stores nothing.
#[derive(Debug, Default)]
pub struct Cache(Option<Store>);

#[derive(Debug)]
struct Store {
    folder: PathBuf,
    /// When this program was linked. Results depend on the engine, so a rebuild invalidates them all.
    built_at: SystemTime,
}

impl Cache {
    #[must_use]
    pub fn in_folder(folder: &Path) -> Self {
        let built_at = env::current_exe().and_then(fs::metadata).and_then(|program| program.modified());
        Cache(built_at.ok().map(|built_at| Store { folder: folder.to_owned(), built_at }))
    }

    /// Returns the stored result if it was computed from the same `input`. Otherwise computes and stores it.
    pub(crate) fn get_or_compute<T: Serialize + DeserializeOwned>(
        &self,
        name: &str,
        input: &impl Serialize,
        compute: impl FnOnce() -> Result<T, String>,
    ) -> Result<T, String> {
        let Some(Store { folder, built_at }) = &self.0 else { return compute() };
        let mut hasher = DefaultHasher::new();
        (built_at, encode(input)?).hash(&mut hasher);
        let key = hasher.finish().to_le_bytes();
        let path = folder.join(name);
        let entry = fs::read(&path).unwrap_or_default();
        if let Some(Ok(result)) = entry.strip_prefix(&key).map(postcard::from_bytes) {
            return Ok(result);
        }
        let result = compute()?;
        let entry = [key.as_slice(), &encode(&result)?].concat();
        let stored = fs::create_dir_all(folder).and_then(|()| fs::write(&path, entry));
        stored.map_err(|error| format!("{}: {error}", path.display()))?;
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
        let cache = Cache::in_folder(folder.path());
        assert_eq!(get(&cache, "a", "first"), "first");
        assert_eq!(get(&cache, "a", "second"), "first");
        assert_eq!(get(&cache, "b", "third"), "third");
        let rebuilt = Cache(Some(Store { folder: folder.path().to_owned(), built_at: SystemTime::UNIX_EPOCH }));
        assert_eq!(get(&rebuilt, "b", "fourth"), "fourth");
    }

    #[test]
    fn a_truncated_entry_is_computed_again() {
        let folder = tempfile::tempdir().unwrap();
        let cache = Cache::in_folder(folder.path());
        get(&cache, "a", "first");
        let path = folder.path().join("scene");
        fs::write(&path, &fs::read(&path).unwrap()[..10]).unwrap();
        assert_eq!(get(&cache, "a", "second"), "second");
    }
}
