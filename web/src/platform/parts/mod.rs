//! A learner's parts in storage and in links.

pub(crate) mod link;
mod standing;
mod store;
#[path = "../../../content/my_kafka.rs"]
pub(crate) mod words;

pub(crate) use self::link::{with_linked_rules, with_rules};
pub(crate) use self::standing::{SOLUTION_MARK, Standing, is_solution};
pub(crate) use self::store::Store;

/// The id of "Build it" in addresses and in the learner's progress.
pub(crate) const BUILD_STEP: &str = "build";
