//! The `process`, `save` and `relay` commands, which set up a client's application.

pub(super) mod options;
pub(super) mod parse;
mod print;
