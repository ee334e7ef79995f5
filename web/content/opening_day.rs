//! The strings of opening day.

use kafka_lab_model::seam::Part;
use kafka_lab_parts::rule_owner;
use kafka_lab_view::words::count;

pub const LEAD: &str = "The shop runs on your code. Get it through the day.";
pub(crate) const LEAD_WITHOUT_PARTS: &str = "Kafka's rules run the shop. Watch them, or swap in a part of your own.";
pub(crate) const LEAD_OF_LINK: &str = "This replays someone's day. Nothing that you do here changes your own parts.";
pub(crate) const TO_OWN_DAY: &str = "Open your own shop";
pub(crate) const JUDGING: &str = "Judging the day";
pub(crate) const START: &str = "Open the doors";
pub(crate) const SKIP: &str = "Skip to the result";
pub(crate) const NEXT: &str = "Next chapter";
pub(crate) const FINISH: &str = "Close the shop";
pub(crate) const PASSED: &str = "passed";
pub(crate) const FAILED: &str = "failed";
pub(crate) const PENDING: &str = "to come";
pub(crate) const PROMISE: &str = "The promise: ";
pub(crate) const FIX: &str = "Fix this part";
pub(crate) const PARTS: &str = "Edit a part";
pub(crate) const RETRY: &str = "Retry this chapter";
pub(crate) const RESTORE: &str = "Undo today's edits";
pub(crate) const BACK: &str = "Back to the day";
pub(crate) const INPUTS: &str = "What the inputs mean";
pub(crate) const RESULT: &str = "result";
pub(crate) const FIRST_TRY: &str = "This starts from a first try, which has a flaw.";
pub(crate) const EDITS_APART: &str = "Edits here are saved, and leave the code that passed its exercise as it is.";

pub(crate) const SAVE_PICTURE: &str = "Save the picture";
pub(crate) const PICTURE_FILE: &str = "opening-day.png";
pub(crate) const SHARE: &str = "Share a replay";
pub(crate) const TO_CANVAS: &str = "Next: design a system of your own";
pub(crate) const LIMITS: &str = "The day only asks for what the main steps taught.";
pub(crate) const SECOND_LEVELS: &str = "These parts have a harder second level:";

pub(crate) fn ownership(own: usize, is_shared: bool) -> String {
    let (verb, whose) = (if own == 1 { "is" } else { "are" }, if is_shared { "theirs" } else { "yours" });
    format!("{own} of {} parts {verb} {whose}", Part::ALL.len())
}

pub(crate) fn blame(labels: &[String]) -> String {
    match labels {
        [] => "Kafka's own rules fail here too. That is a fault in the lab.".to_owned(),
        [one] => format!("{one} is to blame: it also fails with the standard versions of the other nine parts."),
        _ => format!("{} each pass alone, but fail together.", labels.join(" and ")),
    }
}

pub(crate) fn not_compiled(label: &str, error: &str) -> String {
    format!("{label} doesn't compile. {error}")
}

pub(crate) fn fix(part: Part) -> String {
    format!("Fix the {}", web_shop::words::name(part))
}

pub(crate) fn use_reference(part: Part) -> String {
    format!("Use {}", rule_owner(part))
}

pub(crate) fn now_returns(answer: &str) -> String {
    format!("For that call, your edit returns `{answer}`.")
}

pub(crate) fn hints(part: Part) -> String {
    format!("Get hints in scene {}", part.scene())
}

pub(crate) fn result(own: usize, is_shared: bool) -> &'static str {
    match (own, is_shared) {
        (0, _) => "You watched opening day",
        (_, true) => "Their Kafka survived opening day",
        (_, false) => "Your Kafka survived opening day",
    }
}

pub(crate) fn totals(records: usize) -> String {
    format!("{}, none lost or stored twice", count(records, "record"))
}
