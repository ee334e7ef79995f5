//! The stage in the document: it follows a playback, and reacts to the pointer and the keyboard.

mod pointing;
mod stagehand;
mod turning;
mod view;

pub use view::Stage;
