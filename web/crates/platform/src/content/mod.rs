//! The words of the scenes and the text of the rules: files of their own, fetched when they are first needed.

pub mod authored;
mod loading;
#[cfg(not(target_family = "wasm"))]
pub mod packed;
mod store;

pub use kafka_lab_content::activity::Activity;
pub use kafka_lab_content::model::{
    Ask, BeatText, Block, BuildText, CanvasText, ChallengeText, Change, ChoiceText, GoalText, Inline, LanguageText,
    LevelText, LineText, MythText, OpenerText, PartHead, PartKind, PieceText, PracticeText, ProgramText, RoundText,
    RuleText, SceneText, SearchText, WayText, WrongText,
};
pub use kafka_lab_content::noun_class;
pub use kafka_lab_content::picture::{PictureText, View};
pub use loading::{fetch_error, with_file};
#[cfg(not(target_family = "wasm"))]
pub use store::file_for;
pub use store::{Content, Fetched};

pub use crate::fetch::NotFetched;
