//! Playing a run: which moment is shown, and how presentation time passes.

mod ideas;
pub mod keys;
pub mod playback;
#[expect(clippy::module_inception, reason = "the player is what this module is about")]
pub mod player;
pub mod reel;
pub mod storyboard;
pub mod track;
#[path = "../../../../content/playing.rs"]
pub mod words;

pub use beat::{Beat, BeatKind, Moment};
pub use clock::{Idle, Schedule};
pub use kafka_lab_content::pacing::{beat, clock};
pub use keys::{KEYS, KeyAction};
pub use playback::Playback;
pub use player::{Excerpt, Player};
pub use reel::Reel;
