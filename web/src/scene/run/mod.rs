//! The run that a page shows: its state, its forks, and how it is played and announced.

pub(super) mod lab;
pub(super) mod moves;
pub(super) mod news;
pub(super) mod outcome;
pub(super) mod reel;
pub(super) mod refusal;
