//! Judges `choose_leader`.

use super::builder::{Builder, UNCLEAN};
use super::replay::Observation;
use super::situations::Outage;
use super::{ReplicationJudge, returned};
use crate::attack::judges::taught::TaughtJudge;
use crate::attack::{Case, Probes, Violation};
use kafka_lab_checker::checker::durability::Bounds;
use kafka_lab_model::ids::BrokerId;
use kafka_lab_model::seam::Part;
use kafka_lab_sim::world::Decision;
use std::sync::LazyLock;

pub(super) const AVAILABLE: usize = 1;
pub(super) const LAST_RESORT: usize = 2;

pub(crate) static JUDGE: ReplicationJudge = ReplicationJudge {
    part: Part::ChooseLeader,
    promises: &[
        "No acknowledged record is lost, except in a last-resort election",
        "Only a live broker leads, and one does whenever an in-sync or eligible replica is live",
        "An outage ends once every replica is back, or any one if unclean elections are allowed",
    ],
    stories: LazyLock::new(stories),
    stories_cover: "failovers, stale replicas, a power cut and full outages, with and without unclean elections",
    check,
    difference,
    probes: Probes::new::<Outage>,
    bounds: Bounds { records: 1, epochs: 3, faults: 2 },
};

/// Without eligible leader replicas, the ISR keeps its last member, so it alone decides who may lead.
pub(crate) static TAUGHT: TaughtJudge = TaughtJudge {
    part: Part::ChooseLeader,
    promises: &[
        "No acknowledged record is lost",
        "Only a live broker leads, and one does whenever an in-sync replica is live",
    ],
    cases: LazyLock::new(|| stale_replica_stories("elr=false")),
    cases_cover: "a failed leader and a replica that is behind, without eligible leader replicas or unclean elections",
};

fn stale_replica_stories(options: &str) -> Vec<Case> {
    let mut cases = Vec::new();
    for (stale, complete) in [(2, 3), (3, 2)] {
        let missed_a_record = || {
            let mut case = Builder::new(3, 2, options);
            case.write(1).disconnect(stale).pause(stale).write(1);
            case
        };
        cases.push(missed_a_record().resume(stale).crash(1).build());
        // The ISR empties, and the stale replica is the first to return.
        cases.push(missed_a_record().pause(complete).crash(1).resume(stale).resume(complete).build());
        // A stale replica and an eligible one are both live when the leader fails.
        cases.push(
            missed_a_record().disconnect(complete).pause(complete).resume(complete).resume(stale).crash(1).build(),
        );
    }
    cases
}

fn stories() -> Vec<Case> {
    let mut cases: Vec<Case> = ["", UNCLEAN, "elr=false"].into_iter().flat_map(stale_replica_stories).collect();
    // The last leader returns without its unflushed records, before an eligible replica does.
    cases.push(Builder::new(3, 2, "").write(1).crash(3).pause(2).step("crash 1 keep=0").restart(1).resume(2).build());
    cases.push(Builder::new(3, 2, "").write(1).crash(3).crash(2).pause(1).resume(1).build());
    // Nobody is eligible after an unclean shutdown, but the last leader still has every record.
    for (stale, last) in [(2, 1), (1, 2)] {
        cases.push(
            Builder::new(2, 1, "")
                .pause(stale)
                .producer("all")
                .write(1)
                .crash(last)
                .resume(stale)
                .restart(last)
                .build(),
        );
    }
    // The last leader fails again while the partition waits for an eligible replica, which then loses that status.
    cases.push(Builder::new(2, 2, "").write(1).crash(2).crash(1).restart(1).crash(1).restart(2).build());
    cases.push(Builder::new(5, 2, "").write(1).each(1..=5, |case, broker| case.crash(broker).settle()).build());
    cases.push(Builder::new(3, 2, "").write(1).hand_over(3).crash(2).crash(3).build());
    cases
}

fn check(now: &Observation<'_>) -> Option<Violation> {
    let metadata = now.metadata().filter(|_| now.is_settled)?;
    let partition = &metadata.partition;
    let controller = now.partition.world.active_controller()?.id;
    if let Some(leader) = partition.leader {
        if now.is_live(leader) {
            return None;
        }
        let harm = format!("The controller names broker {leader} as the leader, although it has declared it dead.");
        return Some(Violation::new(AVAILABLE, harm, now.moment).marked(controller, "elected a dead broker"));
    }
    let first_live = |brokers: &[BrokerId]| brokers.iter().copied().find(|id| now.is_live(*id));
    let (promise, reason) = if let Some(broker) = first_live(&partition.isr) {
        (AVAILABLE, format!("broker {broker} is live and in sync"))
    } else if let Some(broker) = first_live(&partition.elr) {
        (AVAILABLE, format!("broker {broker} is live and in `elr`, so it has every committed record"))
    } else if metadata.topic.unclean_elections {
        (LAST_RESORT, format!("broker {} is live and unclean elections are allowed", first_live(&partition.replicas)?))
    } else if partition.replicas.iter().all(|id| now.is_live(*id)) {
        (LAST_RESORT, "every replica is back, including the last leader".to_owned())
    } else {
        return None;
    };
    let harm = format!("The partition has no leader, although {reason}.");
    Some(Violation::new(promise, harm, now.moment).marked(controller, "the partition has no leader"))
}

fn difference(example: &Decision) -> &'static str {
    match (returned(example), example.question.kafka_answer().as_int()) {
        (Some(_), Some(_)) => "When several replicas could lead, your rule sometimes picks a different one from Kafka.",
        (Some(_), None) => "Your rule sometimes elects a leader when Kafka would wait.",
        (None, _) => "Your rule sometimes waits when Kafka would elect a leader.",
    }
}
