//! Frames as pictures: layouts, layers, shapes and the painter.

pub(crate) mod close_up;
pub(crate) mod cluster;
pub(crate) mod sentence;
pub mod stage;
