//! Judges `truncate_to`.
//!
//! Truncating too much loses records. Truncating too little can't, because the leader checks the epoch of every fetch,
//! but it leaves the follower stuck.

use super::builder::{Builder, UNCLEAN};
use super::loss::record_at;
use super::replay::Observation;
use super::situations::Divergence;
use super::{ReplicationJudge, returned};
use crate::attack::judges::taught::TaughtJudge;
use crate::attack::{Case, Probes, Violation};
use kafka_lab_checker::checker::durability::Bounds;
use kafka_lab_model::ids::{BrokerId, Offset};
use kafka_lab_model::seam::{Part, Question};
use kafka_lab_sim::event::{EventKind, LogEvent};
use kafka_lab_sim::world::Decision;
use std::sync::LazyLock;

pub(super) const KEEPS: usize = 1;
pub(super) const CATCHES_UP: usize = 2;

/// A follower that is asked the same question this often in a row is going round in circles.
const REPEATS_MAX: usize = 3;

const PROMISES: &[&str] = &[
    "No acknowledged record is lost, except in an unclean election",
    "An in-sync follower never deletes an acknowledged record",
    "A follower drops the records that its leader doesn't have, and catches up",
];

pub(crate) static JUDGE: ReplicationJudge = ReplicationJudge {
    part: Part::TruncateTo,
    promises: PROMISES,
    stories: LazyLock::new(stories),
    stories_cover: "back-to-back failovers, an unclean election and logs that diverge for up to 7 leader epochs",
    check,
    difference,
    probes: Probes::new::<Divergence>,
    bounds: Bounds { records: 1, epochs: 3, faults: 2 },
};

/// The follower has at most one epoch of its own, so the reply's offset is where the logs diverge.
pub(crate) static TAUGHT: TaughtJudge = TaughtJudge {
    part: Part::TruncateTo,
    promises: PROMISES,
    cases: LazyLock::new(|| {
        let one_term = [&[1, 1][..], &[3, 0], &[0, 1, 1]].into_iter().flat_map(|turns| reunions(turns, false));
        [second_failover(), former_leader_restarts()].into_iter().chain(one_term).collect()
    }),
    cases_cover: "back-to-back failovers, and logs that diverge for one leader's term",
};

/// Brokers 1 and 2 take turns to lead while they can't reach each other. Each number is the records in one turn.
const TURNS: [&[usize]; 10] = [
    &[1, 1],
    &[0, 1, 1],
    &[1, 1, 0],
    &[3, 0],
    &[0, 0, 0],
    &[2, 1, 1],
    &[0, 1, 1, 1, 1],
    &[1, 2, 1, 1],
    &[0, 1, 0, 1, 0, 1, 1],
    &[0, 1, 2, 1, 1, 2, 1],
];

/// KIP-101: a follower becomes the leader before it can fetch what it has just truncated.
fn second_failover() -> Case {
    Builder::new(3, 1, "").write(1).settle().write(1).step("hold 3-2").crash(1).crash(2).build()
}

/// It has a record that nobody else has.
fn former_leader_restarts() -> Case {
    Builder::new(2, 1, "").write(1).step("hold 1-2").write(1).crash(1).step("release 1-2").restart(1).build()
}

/// Diverged brokers get in touch again: for one fetch before the leader fails, and for good.
fn reunions(turns: &[usize], has_history: bool) -> [Case; 2] {
    let (leader, follower) = if turns.len() % 2 == 1 { (1, 2) } else { (2, 1) };
    let (up, down) = (format!("{follower}-{leader}"), format!("{leader}-{follower}"));
    let one_fetch = format!("release {up}\nwait 30\nhold {up}\nrelease {down}\nwait 30");
    [
        diverged(turns, has_history).step(one_fetch).crash(leader).build(),
        diverged(turns, has_history).step("release 1-2\nrelease 2-1").build(),
    ]
}

fn stories() -> Vec<Case> {
    let mut cases = vec![second_failover()];
    for has_history in [false, true] {
        cases.extend(TURNS.into_iter().flat_map(|turns| reunions(turns, has_history)));
    }
    cases.push(former_leader_restarts());
    // The follower's log skips an epoch, in which a third broker led.
    let mut case = Builder::new(3, 1, "");
    case.write(1).step("hold 1-2\nhold 1-3\nhold 2-1\nhold 3-1").write(1).hand_over(3).hand_over(2);
    cases.push(case.producer("all").write(1).hand_over(1).step("release 1-2\nrelease 2-1").build());
    // The logs differ from their very first record, so they have no epoch in common.
    let mut case = Builder::new(2, 1, "");
    case.step("hold 1-2\nhold 2-1").write(1).hand_over(2).producer("all").write(1).hand_over(1);
    cases.push(case.step("release 1-2\nrelease 2-1").build());
    // After an unclean election, a follower has to truncate below its own high watermark.
    cases.push(
        Builder::new(2, 1, UNCLEAN)
            .write(1)
            .disconnect(2)
            .pause(2)
            .write(1)
            .pause(1)
            .resume(2)
            .step("heal 2-1 both=true")
            .resume(1)
            .build(),
    );
    cases
}

/// The last shared record is acknowledged, but broker 2's high watermark doesn't cover it yet.
fn diverged(turns: &[usize], has_history: bool) -> Builder {
    let mut case = Builder::new(2, 1, "");
    if has_history {
        case.write(2).hand_over(2).producer("all").write(1).hand_over(1).producer("all");
    }
    case.write(1).step("hold 1-2\nhold 2-1");
    for (turn, &records) in turns.iter().enumerate() {
        if turn > 0 {
            case.hand_over(1 + turn % 2);
        }
        if turn > 0 && records > 0 {
            case.producer("all");
        }
        if records > 0 {
            case.write(records);
        }
    }
    case
}

fn check(now: &Observation<'_>) -> Option<Violation> {
    match *now.event {
        EventKind::Log(LogEvent::LogTruncated { broker, to, .. }) => check_truncation(now, broker, to),
        _ if now.is_settled => now.partition.brokers().find_map(|broker| check_progress(now, broker.id)),
        _ => None,
    }
}

/// Catches a loss that the run was lucky to avoid.
fn check_truncation(now: &Observation<'_>, broker: BrokerId, to: Offset) -> Option<Violation> {
    let replica = now.partition.broker(broker)?;
    now.metadata().filter(|metadata| metadata.partition.isr.contains(&broker))?;
    let mut acknowledged =
        now.partition.state.ledger.acknowledged.iter().filter(|(_, offset)| **offset >= replica.log.log_start.min(to));
    let (_, offset) = acknowledged
        .find(|(id, offset)| now.uses_acks_all(id.producer) && record_at(&replica.log, **offset) != Some(**id))?;
    let harm = format!(
        "Broker {broker} truncated to offset {to}, deleting the acknowledged record at offset {offset}. Broker \
         {broker} is in the ISR, so it could be elected now, and then that record would be lost."
    );
    Some(now.violation_by(broker, KEEPS, harm).marked(broker, "cut off an acknowledged record"))
}

fn check_progress(now: &Observation<'_>, broker: BrokerId) -> Option<Violation> {
    let calls: Vec<_> = now.decisions.iter().filter(|call| call.by == broker.into()).collect();
    let repeats = calls.windows(REPEATS_MAX).find(|calls| {
        matches!(calls[0].question, Question::TruncateTo { reply: Some(_), .. })
            && calls.iter().all(|call| call.question == calls[0].question)
    })?;
    let harm = format!(
        "Broker {broker}'s log has diverged from its leader's, but it didn't truncate far enough. The leader gives the \
         same reply to every fetch, so broker {broker} never catches up."
    );
    let violation = Violation::new(CATCHES_UP, harm, repeats.last()?.moment).marked(broker, "can't catch up");
    Some(Violation { decision: Some(repeats[0].clone()), ..violation })
}

fn difference(example: &Decision) -> &'static str {
    if returned(example) > example.question.kafka_answer().as_int() {
        "Your rule sometimes truncates less than Kafka does, so it can need more fetches to catch up."
    } else {
        "Your rule sometimes truncates more at once than Kafka does."
    }
}
