//! The labels of the incidents' pages.

pub const HEADING: &str = "Incidents";
pub const LEAD: &str = "Things that go wrong on real clusters. Watch each one happen, side by side with its fix.";
pub(super) const SEARCH: &str = "Describe a symptom, or paste an error or a stack trace";
pub(super) const EXAMPLES: &str = "lag keeps growing, CommitFailedException, \u{2026}";
pub(super) const PRIVATE: &str = "What you paste stays in this page.";
pub(super) const NO_MATCH: &str = "No incident matches. Try fewer words, or look through the whole list below.";
pub(super) const WEAK: &str = "Weak match. This may not be your problem.";
pub(super) const NEEDS_ACTION: &str = "Needs attention";
pub(super) const IF_IT_LASTS: &str = "A problem if it persists";
pub(super) const ROUTINE: &str = "Usually harmless";
pub(super) const ALL: &str = "All incidents";
pub(super) const BROKEN: &str = "Problem: ";
pub(super) const FIXED: &str = "Fix: ";
pub(super) const CAUSE: &str = "The cause";
pub(super) const FIX: &str = "The fix";
pub(super) const ERRORS: &str = "What to look for";
pub(super) const LESSON: &str = "Learn how it works";
pub(super) const TAKE_THE_CALL: &str = "Fix it yourself, in a drill";
pub(super) const SOURCES: &str = "Sources";
pub(super) const OPEN_BROKEN: &str = "Open the problem in the sandbox";
pub(super) const OPEN_FIXED: &str = "Open the fix in the sandbox";
pub(super) const SIMULATED: &str = "This is a small simulation of one cause. The same symptom can have others.";

pub(super) fn step(scene: &str, title: &str) -> String {
    format!("Scene {scene}: {title}")
}
