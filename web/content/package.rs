//! The package builder, and the package in a lesson's Share dialog.

pub(super) const SCENES: &str = "Scenes";
pub(super) const PARTS: &str = "Build it";
pub(super) const CHALLENGES: &str = "Challenges";
pub(super) const BRIEFS: &str = "Design briefs";
pub(super) const DRILLS: &str = "Drills";
pub(super) const OPTIONAL: &str = "Optional lessons";
pub(super) const OWN: &str = "Your own lessons";
pub(super) const OWN_NOTE: &str = "Your own lessons are listed once you have written or opened them in the ";
pub(super) const EDITOR: &str = "lesson editor";
pub(super) const ALL: &str = "Select all";
pub(super) const LOADING: &str = "Loading the list…";
pub(super) const NOT_LOADED: &str = "The list couldn't be loaded. ";

pub(super) const TITLE: &str = "Title for students";
pub(super) const DEFAULT_TITLE: &str = "Kafka practice";
pub(super) const CREDIT: &str = "Scenes and lessons earn credit for";
/// Each choice, and the percentage of a lesson's score that it gives for finishing.
pub(super) const CREDITS: [(&str, u8); 3] = [("Right answers", 0), ("Finishing", 100), ("Both, half each", 50)];
pub(super) const SEED: &str = "Drill seed, which varies the names and the culprit";

pub(super) const DOWNLOAD: &str = "Download the SCORM package";
pub(super) const NOTHING: &str = "Select at least one item.";
pub(super) const WORKING: &str = "Making the package…";
pub(super) const DOWNLOADING: &str = "Downloading ";
pub(super) const FAILED: &str = "The package couldn't be made. Check your connection and try again.";
pub(super) const DEVELOPMENT: &str =
    "A development build can't make packages. Start the lab with ./lab serve --release, or use the hosted site.";

pub(super) const GRADEBOOK: &str = "In a gradebook";
pub(super) const LESSON_NOTE: &str = "The package reports one score for this lesson and its challenges. To add other \
    items or give credit for finishing, build a package on the page for teachers.";

pub(super) fn selected(count: usize, all: usize) -> String {
    format!("{count} of {all}")
}

pub(super) fn summary(count: usize) -> String {
    match count {
        0 => "Nothing is selected yet.".to_owned(),
        1 => "One item makes up the score.".to_owned(),
        _ => format!("{count} items count equally towards one score."),
    }
}

pub(super) fn unusable(title: &str, problem: &str) -> String {
    format!("\u{201c}{title}\u{201d} can't be included yet: {problem}")
}
