//! Findings in English: what is wrong with a file, and what a broker would do about it.

mod around;
mod beside;
mod findings;
mod indexes;
mod relations;

pub(crate) use beside::abort_command;
pub use findings::finding_words;
pub(crate) use findings::told_in;
