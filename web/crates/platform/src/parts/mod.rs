//! A learner's parts in storage and in links.

pub mod link;
mod proving;
mod standing;
mod store;
#[path = "../../../../content/my_kafka.rs"]
pub mod words;

pub use self::link::{with_linked_rules, with_rules};
pub use self::proving::prove;
pub use self::standing::{SOLUTION_MARK, Standing, has_level_one, is_solution};
pub(crate) use self::store::Saved;
pub use self::store::Store;

/// The id of "Build it" in addresses and in the learner's progress.
pub const BUILD_STEP: &str = "build";
/// In the learner's progress, the first of two levels. It finishes the scene, but doesn't build the part.
pub const LEVEL_ONE: &str = "build-1";
