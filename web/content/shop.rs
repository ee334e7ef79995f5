//! The strings of the learner's shop.

use kafka_lab_model::seam::Part;
use kafka_lab_parts::rule_owner;

use crate::lineup::Author;

pub const STAGE: &str = "Your shop";
pub(crate) const STARTING: &str = "Starting your shop\u{2026}";
pub(crate) const NOT_CALLED: &str = "It hasn't been called yet.";
pub(crate) const CONTROLLER: &str = "controller";
pub(crate) const BUILD: &str = "Build it";
pub(crate) const EDIT: &str = "Edit";
pub(crate) const ONWARD: &str = "Move on";
pub(crate) const TO_OPENING_DAY: &str = "Opening day";

pub fn name(part: Part) -> &'static str {
    match part {
        Part::ApplyRecord => "table",
        Part::SegmentsToDelete => "retention",
        Part::PartitionForKey => "partitioner",
        Part::HighWatermark => "watermark",
        Part::ChooseLeader => "election",
        Part::HandleWrite => "acks",
        Part::KeepRecord => "cleaner",
        Part::TruncateTo => "truncation",
        Part::AssignPartitions => "assignor",
        Part::CheckBatch => "batch check",
    }
}

pub fn label(part: Part, author: Author) -> String {
    let (before, after) = match author {
        Author::Kafka => (rule_owner(part), ""),
        Author::Learner => ("your", ""),
        Author::LevelOne => ("your", " (level 1)"),
        Author::Lab => ("the lab's", ""),
        Author::Link => ("their", ""),
    };
    format!("{before} {}{after}", name(part))
}

pub fn capitalised(mut text: String) -> String {
    text.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    text
}

pub(crate) fn gains(what: &str) -> String {
    format!("Your shop gains {what}")
}

pub(crate) fn called_by(caller: &str) -> String {
    format!("Called by {caller} with:")
}

pub(crate) fn skipped(part: Part) -> String {
    capitalised(format!("{} own rule is running here.", rule_owner(part)))
}

pub(crate) fn returned(part: Part, answer: &str, reference: Option<String>) -> String {
    let owner = capitalised(rule_owner(part).to_owned());
    let other = reference.map(|answer| format!(" {owner} rule returns `{answer}`.")).unwrap_or_default();
    format!("It returned `{answer}`.{other}")
}
