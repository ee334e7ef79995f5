//! What stands around every page: the header with the course tape, settings, help, notices, "not found".

mod header;
mod help;
mod settings;

pub use header::Header;
pub use help::{Help, HelpOpen};
