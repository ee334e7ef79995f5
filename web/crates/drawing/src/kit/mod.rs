//! The visual language: what a machine, a log, a record, a wire, a mark and a button look like.
//!
//! A part is given its place and returns shapes. It keeps its inks in the same order in every state, so that the
//! animator can blend them. Colours are in `web/style/kit.css`.

pub mod badge;
pub mod button;
pub(crate) mod clearance;
pub(crate) mod fault;
pub mod key_fill;
pub mod log;
pub mod machine;
pub mod mark;
pub mod record;
pub(crate) mod trip;
pub mod wire;
