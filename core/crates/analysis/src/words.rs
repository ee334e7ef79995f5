//! The English that describes a run, gathered from each subject.

pub use crate::explain::words::{because, question, remedy, why_not};
pub use crate::goal::words::{comparison, condition, fate, fate_sentence, quantity, value};
pub use crate::narration::*;
pub use crate::summary::words::causes::explain as explain_cause;
pub use crate::summary::words::{
    FindingText, NO_FINDINGS, describe_account, describe_counts, describe_finding, describe_signals, describe_summary,
    finding_headline,
};
