//! English about events and worlds: stories, captions and labels. Frames and pictures are built with it.
//!
//! Other crates find it in `words`.

mod actors;
pub(crate) mod aging;
mod applications;
mod captions;
mod cluster;
mod connections;
pub(crate) mod consumer;
mod faults;
mod features;
mod folding;
mod groups;
mod lag_check;
mod limits;
mod members;
pub(crate) mod names;
mod operations;
pub(crate) mod partitions;
pub(crate) mod producers;
mod promises;
mod quorum;
mod refusals;
mod roles;
mod routine;
mod sentence;
mod story;
pub(crate) mod terms;
pub(crate) mod time;
mod transactions;
pub(crate) mod waits;

pub use actors::{consumer_lines, producer_lines};
pub(crate) use actors::{consumer_lines_in, controller_lines_in, producer_lines_in};
pub(crate) use captions::caption_in;
pub use captions::{caption, caption_of_partitions, differs_caption};
pub(crate) use cluster::metadata_label;
pub use folding::{Fold, Passage, folded_story};
pub use lag_check::{lag_check, story_in};
pub use limits::describe_limit;
pub(crate) use members::coordinator_lines;
pub use members::{stopped_words, turn_words};
pub use names::{count, counted, endpoint_name, message_label, partition_name, sentence_case, size};
pub(crate) use names::{label, label_for, says_nothing_new, without_high_watermark};
pub use partitions::with_partitions;
pub use promises::{premise_words, property_words, violation_words};
pub use refusals::refused;
pub use sentence::{Noun, Sentence, Span};
pub use story::story;
pub use time::{clock, duration};
pub use transactions::promise_words;

use terms::{Term, Terms};
