//! The steps of the design canvas's guided brief.

use kafka_lab_analysis::words::{count, counted};

use super::Step;

pub(super) const GUIDE: &str = "Guide";
pub(super) const CONSUMERS: &str = "Consumers needed";
pub(super) const CHECK: &str = "Check";
pub(super) const SHOW_ME: &str = "Show me";
pub(super) const WHOLE_NUMBER: &str = "Enter a whole number of consumers.";
pub(super) const FINISHED: &str = "Your answer is in its decision record, and the brief is complete. For one more \
                                   twist, press \u{201c}Put it into production\u{201d}.";
pub(super) const ADAPTED: &str = "You have built, sized, attacked, defended and launched a system.";

pub(super) fn progress(step: usize, steps: usize) -> String {
    format!("Step {step} of {steps}")
}

pub(super) fn uneven_split(partitions: u64, consumers: u64) -> String {
    if partitions <= consumers || partitions.is_multiple_of(consumers) {
        return "That is enough on average, but the busiest consumer still falls behind. Add partitions and consumers."
            .into();
    }
    format!(
        "{partitions} partitions don't divide evenly among {consumers} consumers. One of them gets {}, and falls \
         behind. Give each the same number, for example with {partitions} consumers.",
        partitions.div_ceil(consumers)
    )
}

/// Its heading and its instructions.
pub(super) fn step(step: Step, (peak, speed): (u64, u64)) -> (&'static str, String) {
    let (needed, peak, speed) = (peak.div_ceil(speed), counted(peak), counted(speed));
    let (heading, text): (_, &str) = match step {
        Step::Topic => (
            "Store the orders",
            "Add a topic. Then drag checkout's round handle onto it, or press the handle and then the topic.",
        ),
        Step::Consumer => (
            "Get them into the ledger",
            "A topic only stores orders. Add a consumer, and connect the topic to it, and it to the ledger.",
        ),
        Step::Estimate => (
            "Work out the size",
            &format!("How many consumers does it take for {peak} orders a second, if each can write {speed}?"),
        ),
        Step::Size => (
            "Make it keep up",
            &format!(
                "Select the group, and give it at least {needed} consumers. Each needs its own partition of the topic."
            ),
        ),
        Step::Crash => (
            "Crash something",
            "It keeps up as long as nothing fails. Press \u{201c}Crash\u{201d} on the consumers, and watch the \
             ledger's rows.",
        ),
        Step::Attack => (
            "Try to break it",
            "Your crash came at just one moment. Press \u{201c}Attack this design\u{201d} to try the worst ones.",
        ),
        Step::Watch => (
            "Watch a promise break",
            "Each red number is a broken promise. Press one on the drawing, and watch the replay to its end.",
        ),
        Step::Repair => (
            "Keep every promise",
            "Change a setting and attack again, until nothing breaks. Select a broken promise for a hint.",
        ),
        Step::Defend => ("Defend your design", "Every promise is kept, but there is more than one way to keep them."),
        Step::Adapt => (
            "Meet the surprise",
            "Find out what breaks in production, repair it, and attack again. This part isn't scored.",
        ),
    };
    (heading, text.to_owned())
}

pub(super) fn wrong_estimate(answer: u64, peak: u64, speed: u64) -> String {
    let capacity = format!("{} can write {} a second", count(answer, "consumer"), counted(answer * speed));
    match peak.checked_sub(answer * speed) {
        Some(lag) => format!("{capacity}, so the lag would grow by {} every second.", counted(lag)),
        None => format!("{capacity}. That keeps up, but so would fewer."),
    }
}
