//! Frames as pictures, in layers: `paint`, the `animator`, the `host` that puts both on a page, the `kit`, and the
//! `pictures` that arrange it.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

pub mod animator;
pub mod caption;
pub mod host;
pub mod kit;
pub mod paint;
pub mod pictures;
pub mod sentence;
