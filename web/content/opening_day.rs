//! The strings of opening day.

use kafka_lab_analysis::words::count;
use kafka_lab_model::seam::{Part, Question};
use kafka_lab_parts::rule_owner;
use web_platform::progress::Survival;

pub const LEAD: &str = "The shop runs on your code, and you decide the rest. Get it through the day.";
pub(crate) const LEAD_WITHOUT_PARTS: &str = "Get the shop through the day. Most chapters stop for a decision of yours.";
pub(crate) const LEAD_OF_LINK: &str = "This replays someone's day. Nothing that you do here changes your own parts.";
pub(crate) const TO_OWN_DAY: &str = "Open your own shop";
pub(crate) const JUDGING: &str = "Judging the day…";
pub(crate) const START: &str = "Open the doors";
pub(crate) const TO_DECISION: &str = "Skip to the decision";
pub(crate) const LEAVE_TO_KAFKA: &str = "Leave it to Kafka";
pub(crate) const CALL: &str = "Its inputs";
pub(crate) const PLAY_ON: &str = "Play on";
pub(crate) const EDIT: &str = "Edit this part";
pub(crate) const WRITE: &str = "Write your own";
pub(crate) const DECIDE_AGAIN: &str = "Decide again";
pub(crate) const YOUR_DECISION: &str = "Your decision is to blame.";
pub(crate) const KEPT: &str = "Kept:";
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
pub(crate) const EDITS_APART: &str =
    "Edits here are saved separately. They don't change the code that passed its exercise.";

pub(crate) const SAVE_PICTURE: &str = "Save the picture";
pub(crate) const PICTURE_FILE: &str = "opening-day.png";
pub(crate) const SHARE: &str = "Share a replay";
pub(crate) const TO_CANVAS: &str = "Next: design a system of your own";
pub(crate) const LIMITS: &str = "Opening day only tests what the main steps taught.";
pub(crate) const SECOND_LEVELS: &str = "These parts have a harder second level:";

pub(crate) fn ownership(own: usize, is_shared: bool) -> String {
    let (verb, whose) = (if own == 1 { "is" } else { "are" }, if is_shared { "theirs" } else { "yours" });
    format!("{own} of {} parts {verb} {whose}", Part::ALL.len())
}

pub(crate) fn blame(labels: &[String]) -> String {
    match labels {
        [] => "Kafka's own rules fail here too. That is a fault in the lab.".to_owned(),
        [one] => format!("{one} is to blame: the chapter still fails when the other nine parts are the lab's own."),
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

pub(crate) fn by_hand(part: Part) -> String {
    format!("{} by hand", web_shop::words::name(part))
}

/// For a part without a board: what it is asked, who decides, and what their result means.
pub(crate) fn decides(who: &str, question: &Question) -> [String; 2] {
    let (asked, meaning) = match question {
        Question::ApplyRecord { balance: Some(balance), amount: Some(amount) } => {
            (format!("The next record adds {amount:+} to a balance of {balance}."), "That is the new balance.")
        }
        Question::SegmentsToDelete { .. } => {
            ("It is time to check for expired segments.".to_owned(), "That is how many segments are deleted.")
        }
        _ => (String::new(), ""),
    };
    [format!("{asked} {who} decides."), meaning.to_owned()]
}

pub(crate) fn result(day: Survival, is_shared: bool) -> &'static str {
    match (day.by_code, day.by_hand) {
        (0, 0) => "You watched opening day",
        (0, _) => "You survived opening day",
        _ if is_shared => "Their Kafka survived opening day",
        _ => "Your Kafka survived opening day",
    }
}

/// Who decided for the ten parts.
pub(crate) fn credit(Survival { by_code, by_hand }: Survival, is_shared: bool) -> String {
    let (whose, rest) = (if is_shared { "their" } else { "your" }, Part::ALL.len() - by_code - by_hand);
    format!("Ten parts: {by_code} by {whose} code, {by_hand} by hand, {rest} by Kafka")
}

pub(crate) fn totals(records: usize) -> String {
    format!("{}, none lost or stored twice", count(records, "record"))
}
