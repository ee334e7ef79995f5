//! What stands around every page: the header with the course tape, search, settings and help.

mod header;
mod help;
mod manual;
mod progress_file;
mod search;
mod settings;

pub use header::Header;
pub use help::{Help, HelpOpen};
pub(crate) use progress_file::ProgressDialog;
pub use search::ManualSearch;
