//! The examples as the site has them: one file, packed by `web/pack`.

use serde::{Deserialize, Serialize};

/// The site's file of examples.
pub const FILE: &str = "examples.bin";

/// A small case that ships with the site. Its words come with it, since what the page says is downloaded with every
/// page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Example {
    /// In the address.
    pub name: String,
    pub label: String,
    /// What it is.
    pub about: String,
    /// One folder, or two.
    pub folders: Vec<Bundled>,
}

/// A partition's folder with its files, by their names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bundled {
    pub name: String,
    pub files: Vec<(String, Vec<u8>)>,
}
