//! The strings of the learner's shop.

use kafka_lab_model::seam::Part;

use crate::lineup::Author;

pub const STAGE: &str = "Your shop";
pub(crate) const STARTING: &str = "Starting your shop\u{2026}";
pub(crate) const NOT_CALLED: &str = "It hasn't been called yet.";
pub(crate) const SKIPPED: &str = "Kafka's own rule is running here.";
pub(crate) const CONTROLLER: &str = "controller";
pub(crate) const BUILD: &str = "Build it";
pub(crate) const EDIT: &str = "Edit";
pub(crate) const WRITE: &str = "Write your own";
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
        Author::Kafka => ("Kafka's", ""),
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

pub(crate) fn returned(answer: &str, kafka: Option<String>) -> String {
    let other = kafka.map(|answer| format!(" Kafka's rule returns `{answer}`.")).unwrap_or_default();
    format!("It returned `{answer}`.{other}")
}
