//! The `process`, `save` and `relay` commands, which set up a client's application.

mod operator;
pub(super) mod options;
pub(super) mod parse;
mod print;
