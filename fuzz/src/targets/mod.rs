//! What each fuzz target does with an input; a panic is a finding.

mod audit;
mod batch_decode;
mod batch_decode_compressed;
mod inspect;
mod languages;
mod leader_epoch_checkpoint;
mod message_decode;
mod offset_checkpoint;
mod offset_index;
mod producer_snapshot;
mod properties;
mod records;
mod request;
mod round_trip;
mod segment_decode;
mod segment_decode_compressed;
mod shell;
mod time_index;
mod transaction_index;

pub use audit::{audit_terraform, audit_text, audit_yaml};
pub use batch_decode::batch_decode;
pub use batch_decode_compressed::batch_decode_compressed;
pub use inspect::inspect;
pub use languages::{brief, design, lesson, link, script};
pub use leader_epoch_checkpoint::leader_epoch_checkpoint;
pub use message_decode::message_decode;
pub use offset_checkpoint::offset_checkpoint;
pub use offset_index::offset_index;
pub use producer_snapshot::producer_snapshot;
pub use properties::properties;
pub use records::records;
pub use request::{request, request_sequence};
pub use round_trip::round_trip;
pub use segment_decode::segment_decode;
pub use segment_decode_compressed::segment_decode_compressed;
pub use shell::shell;
pub use time_index::time_index;
pub use transaction_index::transaction_index;

/// All of them, by name.
pub const TARGETS: &[(&str, fn(&[u8]))] = &[
    ("batch_decode", batch_decode),
    ("batch_decode_compressed", batch_decode_compressed),
    ("inspect", inspect),
    ("leader_epoch_checkpoint", leader_epoch_checkpoint),
    ("message_decode", message_decode),
    ("offset_checkpoint", offset_checkpoint),
    ("offset_index", offset_index),
    ("producer_snapshot", producer_snapshot),
    ("properties", properties),
    ("records", records),
    ("round_trip", round_trip),
    ("segment_decode", segment_decode),
    ("segment_decode_compressed", segment_decode_compressed),
    ("time_index", time_index),
    ("transaction_index", transaction_index),
    ("audit_terraform", audit_terraform),
    ("audit_text", audit_text),
    ("audit_yaml", audit_yaml),
    ("brief", brief),
    ("design", design),
    ("lesson", lesson),
    ("link", link),
    ("script", script),
    ("shell", shell),
    ("request", request),
    ("request_sequence", request_sequence),
];
