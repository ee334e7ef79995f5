//! The learner's shop. A `lineup` says whose code each part runs, a `replay` turns a run on that code into pictures,
//! and the `stage` plays them, at the `closing` of each scene.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

pub mod closing;
pub mod inspector;
pub mod lineup;
pub mod replay;
mod stage;
#[path = "../../../content/shop.rs"]
pub mod words;
