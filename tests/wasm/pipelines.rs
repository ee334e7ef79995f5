//! What "Break my pipeline" finds, as text: whoever searches has to print the same bytes.

use kafka_lab::command::TransactionVersion;
use kafka_lab::rules::fences::Fences;
use kafka_lab_sim::pipeline::{Pipeline, PipelineSearch};
use std::fmt::Write;

/// With all fences, without each of them, and by the older version of the protocol: the shortest run that breaks each
/// promise, and among how many states it was found.
pub(crate) fn answers() -> String {
    let all = Fences::default();
    let mut text = String::new();
    for (fences, version) in [
        (all, TransactionVersion::V2),
        (Fences { sequence: false, ..all }, TransactionVersion::V2),
        (Fences { producer_epoch: false, ..all }, TransactionVersion::V2),
        (Fences { generation: false, ..all }, TransactionVersion::V2),
        (all, TransactionVersion::V1),
    ] {
        let mut search = PipelineSearch::new(Pipeline { fences, version }, 1);
        while search.work(100) {}
        // Writing to a string cannot fail.
        writeln!(text, "{fences:?}, {version:?}: {} states", search.states()).ok();
        for found in search.found() {
            writeln!(text, "{:?}: {:?}, {:?}\n{}", found.promise, found.cost, found.actions, found.script).ok();
        }
    }
    text
}
