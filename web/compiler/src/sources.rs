//! The compiler's input: a folder of files, in memory.

use std::collections::BTreeMap;

use kafka_lab_model::text;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// File contents by relative path, with `/` as the separator: `prose.md`, `code/send.java`.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Sources(BTreeMap<String, Vec<u8>>);

impl Sources {
    /// Adds other files as a subfolder.
    pub fn mount(&mut self, folder: &str, files: Sources) {
        self.0.extend(files.0.into_iter().map(|(path, bytes)| (format!("{folder}/{path}"), bytes)));
    }

    /// Every path, in ascending order.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    pub(crate) fn contains(&self, path: &str) -> bool {
        self.0.contains_key(path)
    }

    /// Decodes a file, and ends every line with `\n`.
    ///
    /// # Errors
    /// The file is missing or has another encoding.
    pub(crate) fn text(&self, path: &str) -> Result<String, String> {
        let bytes = self.0.get(path).ok_or_else(|| format!("{path} is missing"))?;
        let decoded = text::decode(bytes).map_err(|error| format!("{path}: {error}"))?;
        Ok(text::lines(&decoded.text).flat_map(|line| [line, "\n"]).collect())
    }

    /// Parses a TOML file.
    ///
    /// # Errors
    /// The file can't be read as text, or doesn't match `T`.
    pub(crate) fn toml<T: DeserializeOwned>(&self, path: &str) -> Result<T, String> {
        let text = self.text(path)?;
        toml::from_str(&text).map_err(|error| {
            format!("{path}: line {}: {}", line_at(&text, error.span().unwrap_or_default().start), error.message())
        })
    }
}

/// The number of the line that contains a byte. The first line is 1.
pub(crate) fn line_at(text: &str, offset: usize) -> usize {
    1 + text.bytes().take(offset).filter(|byte| *byte == b'\n').count()
}

impl FromIterator<(String, Vec<u8>)> for Sources {
    fn from_iter<I: IntoIterator<Item = (String, Vec<u8>)>>(files: I) -> Self {
        Sources(files.into_iter().collect())
    }
}
