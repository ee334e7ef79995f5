//! What a reader can do with a run: act on it, compare it, share it, and search for others.

pub(super) mod acting;
pub(super) mod compare;
pub(super) mod deployment;
pub(super) mod pipeline;
pub(super) mod sharing;
pub(super) mod terminal;
pub(super) mod unfolding;
