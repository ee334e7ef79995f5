//! The picture: machines as boxes, their logs on one ruler, and the messages between them.
//!
//! A stage is a list of layers, each a pure function `fn(&Frame, &Layout) -> Vec<Shape>`. Layers return
//! plain data, not elements: it can be tested natively, a keyed difference of two pictures says what
//! moves, a thousand things move without a reactive node for each, and the same shapes are written into
//! a page at build time ([`still`]) and into the document's SVG (`painter`).

pub mod aim;
pub(crate) mod epoch_stamp;
pub mod focus;
mod instruments;
pub mod labels;
pub mod layers;
pub mod layout;
mod naming;
pub mod playing;
pub mod question;
mod routing;
pub mod sample;
pub mod sight;
pub mod still;

pub use crate::paint::subject::{MarkName, Subject};
pub use layout::{Layout, SizeClass, View};
pub use question::{Asks, Place, Question};
