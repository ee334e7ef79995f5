//! What the sandbox shows of a served cluster, live or from a file.

mod details;
mod file;
mod recorder;
mod sample;

pub use file::{PackedSample, Recording, RecordingError};
pub use recorder::Recorder;
pub use sample::{Details, Sample, Table};
