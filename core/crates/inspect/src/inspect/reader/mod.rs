//! The code that reads files. It needs the `codecs` feature; the requests and results next to it do not.

mod alone;
mod batch;
mod content;
mod desk;
mod finding;
mod folder;
mod framer;
mod index;
mod inspector;
mod latest;
mod look;
mod piece;
mod rebuild;
mod resync;
mod salvage;
mod snapshot_ends;
mod survey;
#[cfg(test)]
mod tests;
mod window;

pub use desk::{Desk, Want};
pub use finding::{Finding, Lack, Reaction, Recovery, Relation, Says, SnapshotPart, Why, Wrong};
pub use folder::name::{Kind, kind_of, offset_in};
pub use inspector::Inspector;
pub use piece::{Fed, Piece};
pub use salvage::{Salvage, SalvagedRecord};
pub use survey::Survey;
pub use window::COLUMNS;
