//! The presenter's controls.

pub const PRESENT: &str = "Present";
pub const PRESS_AGAIN: &str = "Press Next again to show the answer.";
pub const SCENE_END: &str = "That was the last step.";

pub(super) const LABEL: &str = "Presentation";
pub(super) const PREVIOUS: &str = "Previous";
pub(super) const NEXT: &str = "Next";
pub(super) const TEXT: &str = "Text";
pub(super) const BLANK: &str = "Blank";
pub(super) const EXIT: &str = "Exit";
pub(super) const IS_BLANK: &str = "The screen is blank. Press any key to go back.";
pub(super) const KEYS: &str = "Use a clicker or the arrow keys. B blanks the screen, and Esc exits.";
