//! The drawer under the stage: the story, why, the bytes, the code, the script, space-time, metrics, and between two
//! runs what differs. Narrow, it is a sheet.

mod bytes;
mod code;
mod metrics;
mod reveal;
mod script;
mod space_time;
mod story;
mod summary;
mod tabs;
mod why;

pub use bytes::Inspector;
pub use tabs::Drawer;
pub(crate) use why::stored_record;
pub use why::{cleanup_answer, first_reason, touched};
