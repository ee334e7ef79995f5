//! The lab's core: a log, its bytes and its replication, as Apache Kafka does them.
//!
//! Nothing in here knows that a browser, a wall clock, a thread or a colour exists:
//! time, randomness and the order of the network are arguments.

#[cfg(feature = "cli")]
pub mod cli;

#[doc(inline)]
pub use kafka_lab_checker::{checker, worst_case};
#[cfg(feature = "design")]
#[doc(inline)]
pub use kafka_lab_design::{audit, design};
#[cfg(feature = "codecs")]
#[doc(inline)]
pub use kafka_lab_inspect::cleanup;
#[doc(inline)]
pub use kafka_lab_inspect::inspect;
#[doc(inline)]
pub use kafka_lab_model::{assignors, bytes, files, ids, log, random, records, rules, settings, text};
#[doc(inline)]
pub use kafka_lab_sim::{
    command, deployment, event, fingerprint, groups, pipeline, sample, soak, state, timeline, transactions, world,
};
#[cfg(feature = "link")]
#[doc(inline)]
pub use kafka_lab_view::link;
#[doc(inline)]
pub use kafka_lab_view::{explain, frame, goal, metrics};

/// The core's English text: stories, captions, descriptions of frames, and findings in files.
pub mod words {
    #[cfg(feature = "codecs")]
    #[doc(inline)]
    pub use kafka_lab_inspect::words::finding_words;
    #[doc(inline)]
    pub use kafka_lab_view::words::*;
}
