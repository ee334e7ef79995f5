//! The files that let the lab be compared with Kafka without running it.

use crate::Outcome;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::fs;
use std::path::{Path, PathBuf};

/// A path under `tests/`.
pub(crate) fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(relative)
}

/// Reads one JSON value per line.
pub(crate) fn read<T: DeserializeOwned>(file: &Path) -> Outcome<Vec<T>> {
    let text = fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
    Ok(text.lines().map(serde_json::from_str).collect::<Result<_, _>>()?)
}

pub(crate) fn write<T: Serialize>(file: &Path, values: &[T]) -> Outcome<()> {
    let lines = values.iter().map(|value| serde_json::to_string(value).map(|line| line + "\n"));
    Ok(fs::write(file, lines.collect::<Result<String, _>>()?)?)
}

/// The text of a file in `tests/results/`.
pub(crate) fn results_text(results: &impl Serialize) -> Outcome<String> {
    Ok(serde_json::to_string_pretty(results)? + "\n")
}

/// A row of `differences.csv`. A random script is named `seed N`, and the mark `*` matches every mark.
#[derive(Deserialize)]
struct KnownDifference {
    story: String,
    mark: String,
    fact: String,
    reason: String,
}

/// Differences that have been explained, and don't fail a comparison.
pub(crate) struct KnownDifferences(Vec<KnownDifference>);

impl KnownDifferences {
    pub(crate) fn read() -> Outcome<Self> {
        let mut reader = csv::Reader::from_path(path("interop/differences.csv"))?;
        Ok(Self(reader.deserialize().collect::<Result<_, _>>()?))
    }

    pub(crate) fn reason(&self, script: &str, mark: &str, fact: &str) -> Option<&str> {
        let matches = |known: &&KnownDifference| {
            known.story == script && (known.mark == mark || known.mark == "*") && known.fact == fact
        };
        self.0.iter().find(matches).map(|known| known.reason.as_str())
    }
}
