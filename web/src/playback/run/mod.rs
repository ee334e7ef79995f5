//! The run that a page shows: its state, its forks, and how it is played and announced.

pub(crate) mod lab;
pub(crate) mod moves;
pub(crate) mod pair;
pub(crate) mod reel;
pub(crate) mod rerun;
