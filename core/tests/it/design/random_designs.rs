//! Verdicts on random designs, tested with random faults.

use std::ops::Range;

use kafka_lab_design::topology::soak;

/// `./lab soak --designs` sets `DESIGN_SEEDS`.
fn seeds() -> Range<u64> {
    let seeds = std::env::var("DESIGN_SEEDS").unwrap_or_else(|_| "0..4".into());
    let (first, end) = seeds.split_once("..").expect("A..B");
    first.parse().expect("a seed")..end.parse().expect("a seed")
}

#[test]
fn the_verdicts_on_chains_hold_under_random_faults() {
    soak::check_chains(seeds());
}

#[test]
fn the_verdicts_on_graphs_hold_under_random_faults() {
    soak::check_graphs(seeds());
}

#[test]
fn any_edits_leave_a_design_that_prints_runs_and_can_be_completed_by_hints() {
    soak::check_edits(0..60.max(seeds().end));
}
