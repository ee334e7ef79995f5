//! The strings of the contents, the glossary and the last page.

pub(crate) const CONTENTS: &str = "The course";
pub(crate) const INTRODUCTION: &str =
    "Thirteen scenes of about seven minutes each. In the last one, you design a system of your own.";
/// Each chapter's title, and how many scenes it has.
pub(crate) const CHAPTERS: [(&str, usize); 5] = [
    ("First steps", 2),
    ("Logs and partitions", 3),
    ("Inside the cluster", 5),
    ("Groups and transactions", 2),
    ("Your own system", 1),
];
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
    format!("Scene {scene}: {title}")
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
pub(crate) const REVIEW_LEAD: &str = "The whole course on one sheet, the questions you missed, and where to go next.";
pub(crate) const CARDS: &str = "Kafka on one sheet";
pub(crate) const PRINT: &str = "Print the cards";
pub(crate) const MISSED: &str = "Questions to try again";
pub(crate) const NOTHING_ANSWERED: &str =
    "Questions that you get wrong or skip with \u{201c}Show me\u{201d} appear here.";
pub(crate) const TRY_AGAIN: &str = "Try again";
pub(crate) const BACK_TO_REVIEW: &str = "Back to your review";
pub(crate) const DESIGNS: &str = "Your designs";
pub(crate) const NEXT_STEPS: &str = "What to do next";

pub(crate) fn score(right: usize, answered: usize) -> String {
    format!("You have {right} of {answered} right so far.")
}

/// An address, its label and a sentence about it.
pub(crate) const SUGGESTIONS: [(&str, &str, &str); 5] = [
    ("#/sandbox", "Break a running cluster", "Predict what a crash will do, then try it."),
    ("#/09", "Design another system", "Each brief calls for different trade-offs."),
    ("#/audit", "Audit your own cluster", "Paste its settings and see which failures it survives."),
    ("#/segments", "Open a real log file", "Find the batches, offsets and epochs in a broker's files."),
    ("#/clients", CLIENTS, "Run complete programs in Python or Java against the lab's brokers."),
];
pub(crate) const NOT_COVERED: &str = "The course doesn't cover security, quotas, schemas, Kafka Connect or Kafka \
    Streams, and only mentions share groups and tiered storage.";
