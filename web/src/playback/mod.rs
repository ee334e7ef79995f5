//! The run being shown, its cursor and its pace.

pub(crate) mod cursor;
pub(crate) mod player;
pub(crate) mod run;
pub(crate) mod synced;
