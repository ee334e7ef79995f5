//! What a frame says of itself.

pub(super) const ENGLISH_ONLY: (&str, &str) =
    ("The embedding page asked for the language \u{201c}", "\u{201d}. The lab is only available in English.");
pub(super) const STEPS: &str = "Steps";
pub(super) const BACK: &str = "Leave the sandbox";
pub(super) const NO_FIGURE: &str = "A figure shows one step of a lesson, or your own script. Give it a `scene` and a \
    `beat`, or a `script`. Anything else can be embedded without `figure`.";
pub(super) const DAMAGED_RUN: &str = "This run is damaged, or compares two runs. Copy it again, or use `script`.";
/// Who an author's commands are for, in a caption that has nothing else to say.
pub(super) const OWNER: &str = "the cluster";

/// Its name as an xAPI activity.
pub(super) const TOY: &str = "The opening toy";

pub(super) const BRING_IN: &str = "Bring it in";
pub(super) const LEAVE_OUT: &str = "No, thanks";

pub(super) fn earlier_work(site: &str) -> String {
    let site = site.split_once("://").map(|(_, host)| host).filter(|host| !host.is_empty()).unwrap_or("this page");
    format!("You have worked on this before. If you bring that work in, {site} can read it.")
}

pub(super) fn in_line(line: u32) -> String {
    format!("There is a mistake in line {line} of the script")
}

pub(super) fn in_attribute(attribute: &str) -> String {
    format!("There is a mistake in `{attribute}`")
}

pub(super) fn no_mark(mark: &str, known: &str) -> String {
    let known = if known.is_empty() { "none" } else { known };
    format!("This figure has no mark \u{201c}{mark}\u{201d}. It has {known}.")
}
