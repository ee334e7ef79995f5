//! The strings of the contents, the glossary and the last page.

use super::{Path, SceneId};

pub(crate) const CONTENTS: &str = "The course";
pub(crate) const CHOOSE_PATH: &str = "Choose a route";
/// The first is the default.
pub(crate) const PATHS: [Path; 3] = [
    Path {
        id: "all",
        name: "The whole course",
        about: "Thirteen scenes of about seven minutes each. In the last one, you design a system of your own.",
        slugs: None,
    },
    Path {
        id: "developer",
        name: "For application developers",
        about: "Seven scenes and a drill, on keys, offsets, groups and transactions. It skips the brokers' internals.",
        slugs: Some("01 01a 02 02a 03 07 late-invoices 08"),
    },
    Path {
        id: "operator",
        name: "For operators",
        about: "Seven scenes and two drills, on retention, replication, failover and rebalances.",
        slugs: Some("01 02a 03 04 04a 05 patch-night 07 repeated-work"),
    },
];
/// The slug of each drill on a path, and the label of its link.
pub(crate) const DRILLS: [(&str, &str); 3] = [
    ("late-invoices", "Some invoices are late"),
    ("patch-night", "Every broker needs a restart"),
    ("repeated-work", "Customers get the same email again and again"),
];
pub(crate) const DRILL: &str = "drill";
pub(crate) const NEXT: &str = "Next: ";
pub(crate) const NEXT_DRILL: &str = "Next, a drill: ";

pub(crate) const PARTS_HEADING: &str = "Ten parts to build";
pub(crate) const PARTS_LEAD: &str =
    "You write ten of Kafka's rules, by typing code or choosing between lines. Then the lab tries to break each one.";
/// In the order of `Part::ALL`.
pub(crate) const PARTS: [&str; 10] = [
    "Table",
    "Retention",
    "Partitioner",
    "High watermark",
    "Leader election",
    "Write acks",
    "Log cleaner",
    "Truncation",
    "Assignor",
    "Batch check",
];
pub(crate) const TO_BUILD: &str = "to build";
pub(crate) const BUILT: &str = "built";
pub(crate) const TO_MY_KAFKA: &str = "Run them in My Kafka";

/// Each chapter's title, and how many scenes it has.
pub(crate) const CHAPTERS: [(&str, usize); 5] = [
    ("First steps", 2),
    ("Logs and partitions", 3),
    ("Inside the cluster", 5),
    ("Groups and transactions", 2),
    ("Your own system", 1),
];
pub(crate) const OPTIONAL: &str = "Optional lessons";
/// In place of a scene's number.
pub(crate) const OPTIONAL_SIGN: &str = "+";
pub(crate) const START: &str = "Start: ";
pub(crate) const CONTINUE: &str = "Continue: ";
pub(crate) const FINISH: &str = "Review the course";
pub(crate) const FINISHED: &str = "finished";
pub(crate) const STARTED: &str = "started";

pub(crate) fn scenes_finished(finished: usize, all: usize) -> String {
    format!("You have finished {finished} of {all} scenes.")
}

pub(crate) const GLOSSARY: &str = "Glossary";
pub(crate) const GLOSSARY_LEAD: &str = "Kafka's terms, each with a link to the step that shows it at work.";
pub(crate) const SEARCH: &str = "Search the glossary";
pub(crate) const SEARCH_EXAMPLES: &str = "commit, epoch, ISR";
pub(crate) const NO_MATCH: &str = "No term matches. Try a shorter word.";
pub(crate) const AMBIGUOUS: &str = "Kafka uses this word for several different things.";
pub(crate) const DEFINITION: &str = "Definition";
pub(crate) const CLOSE: &str = "Close";

pub(crate) fn step(scene: &str, title: &str) -> String {
    match SceneId::from_slug(scene).filter(|scene| scene.is_optional()) {
        Some(lesson) => format!("{}: {title}", lesson.entry().title.split(':').next().unwrap_or(scene)),
        None => format!("Scene {scene}: {title}"),
    }
}

pub(crate) fn other_meanings(word: &str) -> String {
    format!("Other meanings of \u{201c}{word}\u{201d}")
}

pub(crate) const CLIENTS: &str = "Write a client";
pub(crate) const CLIENTS_LEAD: &str =
    "Three complete programs that use a real Kafka client, and a cluster to run them on.";
pub(crate) const DOWNLOAD: &str = "Download";
pub(crate) const EXPECTED_OUTPUT: &str = "On a new cluster, it prints:";
pub(crate) const RUN_ON_MY_KAFKA: &str = "Next, run them on the rules that you wrote: My Kafka";

pub(crate) const REVIEW: &str = "Review and next steps";
pub(crate) const REVIEW_LEAD: &str = "What you built, where to go next, and the whole course on one sheet.";
pub(crate) const CARDS: &str = "Kafka on one sheet";
pub(crate) const PRINT: &str = "Print the cards";
pub(crate) const MISSED: &str = "Questions to try again";
pub(crate) const NOTHING_ANSWERED: &str =
    "Questions that you get wrong or skip with \u{201c}Show me\u{201d} appear here.";
pub(crate) const TRY_AGAIN: &str = "Try again";
pub(crate) const BACK_TO_REVIEW: &str = "Back to your review";
pub(crate) const DESIGNS: &str = "Your designs";
pub(crate) const NO_DESIGNS: &str = "The systems that you design in scene 09 appear here, with their settings.";
pub(crate) const DESIGN_SETTINGS: &str = "Its settings";
pub(crate) const DESIGN_FILES: &str = "Configuration files";
pub(crate) const MORE_QUESTIONS: &str = "Show more questions";
pub(crate) const NEXT_STEPS: &str = "What to do next";

pub(crate) fn score(right: usize, answered: usize) -> String {
    format!("You have {right} of {answered} right so far.")
}

/// An address, its label and a sentence about it.
pub(crate) const SUGGESTIONS: [(&str, &str, &str); 6] = [
    ("#/drills", "Take the call", "Start from an alert, find the cause and fix it."),
    ("#/sandbox", "Break a running cluster", "Predict what a crash will do, then try it."),
    ("#/09", "Design another system", "Each brief calls for different trade-offs."),
    ("#/audit", "Audit your own cluster", "Paste its settings and see which failures it survives."),
    ("#/segments", "Open a real log file", "Find the batches, offsets and epochs in a broker's files."),
    ("#/clients", CLIENTS, "Run complete programs in Python or Java against the lab's brokers."),
];
/// A sentence about each optional lesson, in their order.
pub(crate) const ABOUT_OPTIONAL: [&str; 3] = [
    "Let many workers share one partition, and give up its order.",
    "Keep more history than fits on your brokers.",
    "Cut the cost of traffic between zones.",
];
pub(crate) const NOT_COVERED: &str =
    "The course doesn't cover security, quotas, schemas, Kafka Connect or Kafka Streams.";
