//! How much, in words: what a run costs, how far a question looks, how long it took.

use kafka_lab_analysis::words::{count, counted};
use kafka_lab_checker::worst_case::{Asked, Knob, Looked};

use super::words;

/// "2 failures, 7 steps".
pub(super) fn cost(faults: u8, steps: u8) -> String {
    format!("{}, {}", count(faults, "failure"), count(steps, "step"))
}

/// How far a question looks.
pub(super) fn bounds(asked: &Asked) -> String {
    let bounds = asked.knobs.bounds;
    let (faults, records, epochs) = (bounds.faults, bounds.records, bounds.epochs);
    let left_out = asked.without.iter().map(|fault| words::of_value(Knob::Without, fault.word()));
    let left_out: String = left_out.map(|faults| format!(", no {faults}")).collect();
    format!("{}, {}, {}{left_out}", count(faults, "failure"), count(records, "record"), count(epochs, "leader epoch"))
}

/// "73,404 states checked". Those that were found and still wait don't count, as in an answer.
pub(super) fn checked(looked: Looked) -> String {
    format!("{} states checked", counted(looked.states.saturating_sub(looked.waiting)))
}

/// "0.4 s".
pub(super) fn seconds(ms: f64) -> String {
    format!("{:.1}\u{a0}s", ms / 1_000.0)
}
