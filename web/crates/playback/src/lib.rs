//! The run being shown, its cursor and its pace.
#![allow(missing_debug_implementations, reason = "only the app uses these types")]

pub mod cursor;
pub mod player;
pub mod run;
pub mod synced;
