//! The English that describes a run: story sentences, captions, and the text of frames, explanations and summaries.

mod causes;
mod differences;
mod frames;
mod group_causes;
mod signals;
mod space_time;
mod standing;
mod stream_causes;
mod summary;
mod why;

pub use crate::goal::words::{comparison, condition, fate, fate_sentence, quantity, value};
pub use crate::narration::*;
pub(crate) use causes::explain as explain_cause;
pub use differences::{DifferenceRow, frame_difference};
pub use frames::{describe, describe_cell, describe_table, dirty_words};
pub use space_time::{describe_space_time, line_words};
pub use standing::{in_sync_floor, in_sync_set, standing_lines, wire_words};
pub(crate) use summary::finding_headline;
pub use summary::{
    FindingText, NO_FINDINGS, describe_account, describe_counts, describe_finding, describe_signals, describe_summary,
};
pub use why::{because, question, remedy, why_not};
