//! Shapes as plain data, and the two ways to output them: into the document, or as SVG text.

mod advances;
pub mod element;
pub mod key;
pub mod painter;
pub mod path;
pub mod shape;
pub mod subject;
pub mod svg_text;
pub mod text;
pub mod viewport;
