//! The strings of saving and loading a learner's progress.

use kafka_lab_analysis::words::count;

pub const OPEN: &str = "Save or load my progress";
pub const HEADING: &str = "Your progress";
pub const ABOUT: &str = "Your answers, parts, designs, drills and sandbox are only stored in this browser, which can \
    clear them: Safari does after seven days of browsing without a visit. Save them as one file to keep a copy, or to \
    continue somewhere else. Loading adds to what is here, and keeps newer work.";
pub const CAN_BE_CLEARED: &str = "Your work is only in this browser, which can clear it.";
pub const SAVE_NOW: &str = "Save my progress to a file";
pub const SAVE: &str = "Save to a file";
pub const LOAD: &str = "Load a file";
pub const UNDO: &str = "Undo";
pub const FILE_NAME: &str = "kafka-lab-progress.json";
pub const NOTHING_TO_SAVE: &str = "There is nothing to save yet.";
pub const SAVED: &str = "Saved as kafka-lab-progress.json.";
pub const LOADED: &str = "Your progress is loaded.";
pub const NOTHING_NEW: &str = "Nothing has changed, because the file has nothing new.";
pub const UNDONE: &str = "Your progress is back to what it was.";
pub const PROVING: &str = "Attacking your parts again. If you close this, My Kafka can attack the rest.";

pub const OTHER_FILE: &str = "That isn't a progress file. Choose one that was made with “Save to a file”.";
pub const TOO_LARGE: &str = "That file is larger than 10 MiB, which a progress file never is. Choose another.";
pub(super) const EDITED: &str = "it has been changed since it was saved";

pub(super) fn unreadable_line(line: usize) -> String {
    format!("it can't be read from line {line} on")
}

pub(super) fn unreadable_entry(name: &str) -> String {
    format!("its entry “{}” can't be read", name.chars().take(60).collect::<String>())
}

pub(super) fn damaged(reason: &str) -> String {
    format!("That file is damaged: {reason}. Nothing was loaded. Save it again, or use another copy.")
}

pub(super) fn other_version(version: u32) -> String {
    format!("That file has version {version}, and this copy of the lab only reads 1 to 3. Use a newer copy.")
}

pub fn kept(pieces: usize) -> String {
    format!("This browser had a newer version of {}, and keeps it.", count(pieces, "item"))
}

pub fn passed(parts: usize) -> String {
    format!("{} passed the attack again.", count(parts, "part"))
}

pub fn failed(scene: &str) -> String {
    format!("Your part for scene {scene} didn't pass here. Its code is in that scene's “Build it”.")
}
