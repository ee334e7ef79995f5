//! The stage in the document: it follows a playback, and reacts to the pointer and the keyboard.

mod controller;
mod fitting;
mod pointing;
mod view;

pub use view::Stage;
