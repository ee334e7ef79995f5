//! What identifies a shape from one picture to the next.

use std::fmt;
use std::sync::Arc;

use rustc_hash::FxHashMap;

use super::shape::Shape;

/// Only ever compared as a whole. What a shape is for is its [`Role`](super::shape::Role).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(Arc<str>);

impl Key {
    /// For the `data-key` attribute, which leads from an element back to its shape.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl From<String> for Key {
    fn from(name: String) -> Key {
        Key(name.into())
    }
}

impl PartialEq<&str> for Key {
    fn eq(&self, name: &&str) -> bool {
        *self.0 == **name
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Where each key stands among these shapes.
pub(crate) fn index(shapes: &[Shape]) -> FxHashMap<&Key, usize> {
    shapes.iter().enumerate().map(|(place, shape)| (&shape.key, place)).collect()
}
