//! Frames as pictures: layouts, layers, shapes and the painter.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

pub mod close_up;
pub mod cluster;
pub mod sentence;
pub mod stage;
