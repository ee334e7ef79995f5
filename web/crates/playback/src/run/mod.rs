//! The run that a page shows: its state, its forks, and how it is played and announced.

pub mod lab;
pub mod moves;
pub mod pair;
pub mod reel;
pub mod rerun;
