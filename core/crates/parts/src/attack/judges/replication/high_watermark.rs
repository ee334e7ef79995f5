//! Judges `high_watermark`.

use super::replay::Observation;
use super::situations::Replication;
use super::{ReplicationJudge, returned, stories};
use crate::attack::{Probes, Violation};
use kafka_lab_checker::checker::durability::Bounds;
use kafka_lab_model::seam::Part;
use kafka_lab_sim::event::{EventKind, ReplicaEvent};
use kafka_lab_sim::world::Decision;
use std::sync::LazyLock;

pub(super) const MONOTONIC: usize = 1;
pub(super) const COMMITS: usize = 2;

pub(crate) static JUDGE: ReplicationJudge = ReplicationJudge {
    part: Part::HighWatermark,
    promises: &[
        "No committed record is lost",
        "A leader's high watermark never moves backwards",
        "With enough replicas in sync, a record is committed once they all have it",
    ],
    stories: LazyLock::new(stories::commit_stories),
    stories_cover: stories::COVER,
    check,
    difference,
    probes: Probes::new::<Replication>,
    bounds: Bounds { records: 2, epochs: 3, faults: 1 },
};

fn check(now: &Observation<'_>) -> Option<Violation> {
    if let EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { broker, from, to, .. }) = now.event
        && to < from
    {
        let harm = format!(
            "Broker {broker} moved its high watermark back from {from} to {to}. Consumers could already read offset \
             {to}, and now they can't."
        );
        return Some(now.violation_by(*broker, MONOTONIC, harm).marked(*broker, "the high watermark went back"));
    }
    let (leader, leading) = now.partition.leader().filter(|_| now.is_settled)?;
    // A leader may also wait for a live follower that is about to rejoin the ISR.
    let mut followers =
        leading.followers.iter().filter(|(id, _)| leading.isr.maximal().contains(**id) || now.is_live(**id));
    let offset = leader.high_watermark;
    let is_copied = offset < leader.log.log_end() && followers.all(|(_, follower)| follower.log_end > Some(offset));
    (is_copied && leading.isr.committed.len() >= leader.known.min_in_sync()).then(|| {
        let harm = format!(
            "Every in-sync replica has the record at offset {offset}, but the high watermark is stuck at {offset}. So \
             no consumer can read that record."
        );
        now.violation_by(leader.id, COMMITS, harm).marked(leader.id, "the high watermark is stuck")
    })
}

fn difference(example: &Decision) -> &'static str {
    if returned(example) > example.question.kafka_answer().as_int() {
        "Your rule sometimes commits a record earlier than Kafka does."
    } else {
        "Your rule sometimes commits a record later than Kafka does."
    }
}
