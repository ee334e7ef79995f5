//! The stage in the document: it follows a playback, and reacts to the pointer and the keyboard.

mod fitting;
mod pointing;
mod stagehand;
mod view;

pub use pointing::key_of;
pub use view::Stage;
