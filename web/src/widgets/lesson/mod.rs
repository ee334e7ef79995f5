//! What a scene teaches: its opener, steps, prose, questions and practice.

mod explanation;
pub(crate) mod hook;
pub(crate) mod loading;
pub(crate) mod open_batch;
pub(crate) mod picture_column;
pub(crate) mod practice;
pub(crate) mod prose;
pub(crate) mod question;
pub(crate) mod steps;
mod wires;
