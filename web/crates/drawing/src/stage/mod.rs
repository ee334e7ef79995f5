//! The picture: machines as boxes, their logs on one ruler, and the messages between them.
//!
//! A stage is a list of layers, each a pure function `fn(&Frame, &Layout) -> Vec<Shape>`. Layers return
//! plain data, not elements: it can be tested natively, a keyed difference of two pictures says what
//! moves, a thousand things move without a reactive node for each, and the same shapes are written into
//! a page at build time ([`svg_text`]) and into the document's SVG (`painter`).

pub mod body;
mod by_key;
pub mod crowd;
pub mod element;
mod epoch_stamp;
pub mod focus;
mod instruments;
pub mod key_fill;
pub mod labels;
pub mod layers;
pub mod layout;
pub mod motion;
pub mod painter;
pub mod placement;
pub mod question;
pub(crate) mod record;
pub mod route;
pub mod sample;
pub mod shape;
pub mod sight;
pub mod subject;
pub mod svg_text;
pub mod text;

pub use layout::{Layout, SizeClass, View};
pub use question::{Asks, Place, Question};
pub use subject::{MarkName, Subject};
