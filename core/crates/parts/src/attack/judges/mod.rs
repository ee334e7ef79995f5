//! Each part's promises, and the runs that test them.

mod assignor;
mod compaction;
mod idempotence;
mod partitioner;
mod replication;
mod retention;
mod table;
mod taught;
#[cfg(test)]
mod tests;

use crate::attack::{Judge, Violation};
use kafka_lab_model::ids::PartitionId;
use kafka_lab_model::seam::Part;
use kafka_lab_sim::timeline::{Moment, Run};
use kafka_lab_sim::world::Decision;
use std::sync::Arc;

pub(crate) fn judge(part: Part) -> &'static dyn Judge {
    match part {
        Part::ApplyRecord => &table::Table,
        Part::SegmentsToDelete => &retention::Retention,
        Part::PartitionForKey => &partitioner::Partitioner,
        Part::HighWatermark => &replication::high_watermark::JUDGE,
        Part::ChooseLeader => &replication::election::JUDGE,
        Part::HandleWrite => &replication::writes::JUDGE,
        Part::KeepRecord => &compaction::Compaction,
        Part::TruncateTo => &replication::truncation::JUDGE,
        Part::AssignPartitions => &assignor::Assignor,
        Part::CheckBatch => &idempotence::Idempotence,
    }
}

/// For a part whose scene leaves some of the rule to later steps.
pub(crate) fn taught_judge(part: Part) -> Option<&'static dyn Judge> {
    match part {
        Part::SegmentsToDelete => Some(&retention::TAUGHT),
        Part::ChooseLeader => Some(&replication::election::TAUGHT),
        Part::TruncateTo => Some(&replication::truncation::TAUGHT),
        Part::AssignPartitions => Some(&assignor::TAUGHT),
        Part::CheckBatch => Some(&idempotence::TAUGHT),
        _ => None,
    }
}

/// The clearest broken promise in a round, or in a chapter of opening day.
pub(crate) fn taught_violation(part: Part, run: &Run) -> Option<Violation> {
    // Code may keep an expired tombstone for a while, and its promises say so. A round's task allows no such delay.
    if part == Part::KeepRecord {
        return compaction::first_violation(run, 0);
    }
    taught_judge(part).unwrap_or_else(|| judge(part)).check(run).into_iter().next()
}

/// For a judge that only follows one partition.
fn judged_partition(run: &Run) -> PartitionId {
    run.end().partitions_of_users().first().copied().unwrap_or(PartitionId::FIRST)
}

/// The last matching call before a moment.
fn last_call(run: &Run, before: Moment, matches: impl Fn(&Decision) -> bool) -> Option<Arc<Decision>> {
    run.end().decisions().into_iter().rfind(|call| call.moment < before && matches(call))
}
