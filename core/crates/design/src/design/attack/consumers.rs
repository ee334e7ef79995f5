//! Consumers crash, are restarted, or meet slow records.

use super::trial::{C1, Played, SHARE_GROUP, Trial, judge, script, wait, writer};
use super::{Failure, Finding, Work, aging, order, searches};
use crate::command::{Acks, Command, ConsumerSettings, OffsetReset};
use crate::deployment::{Restarts, Rollout};
use crate::design::knob::{Knob, Part};
use crate::design::model::{Commit, Rebalance};
use crate::design::sizing::Hop;
use crate::design::units::{HOUR_MS, MILLION, percent, scaled, time};
use crate::design::workload::SinkKind;
use crate::event::{ConsumerEvent, EventKind};
use crate::goal::Quantity;
use crate::groups::member::MemberTurn;
use crate::ids::ConsumerIndex;
use crate::words::count;

pub(super) fn at_least_once(sizing: &Hop, place: usize) -> Finding {
    let caveat = match sizing.design.producer.acks {
        Acks::None => " With acks=0, that only covers records that reach the log.",
        Acks::Leader | Acks::All => "",
    };
    let held = format!("The lab crashed a consumer after each step of its work. No record was skipped.{caveat}");
    judge(skips(sizing, place), &held)
}

/// A sink is not part of a world. It gets each record as often as the consumer processes it, unless it ignores repeats.
pub(super) fn exactly_once(sizing: &Hop, place: usize) -> Work {
    let group = &sizing.design.groups[place];
    if sizing.ignores_repeats(group) || sizing.is_atomic(group) {
        let held = "The lab crashed a consumer after each step of its work. No record was skipped, and the upsert \
                    makes repeats harmless.";
        let finding = match sizing.is_atomic(group) {
            true => judge(vec![order::duplicate(sizing), aging::absence(sizing, 1)], ""),
            false => judge(skips(sizing, place), held),
        };
        return match finding.verdict.is_kept() {
            true if sizing.design.producer.acks == Acks::None => searches::for_a_loss(&sizing.design, 1),
            true if sizing.is_atomic(group) => searches::for_a_zombie(place),
            _ => Work::Done(finding),
        };
    }
    let sink = sizing.workload.reader(&group.name).sink;
    let (part, knob) = if sink == SinkKind::Database {
        (Part::Sink(place), Knob::Upserts)
    } else {
        (Part::Group(place), Knob::Commit)
    };
    let outside = if group.commit == Commit::InTransaction {
        " A Kafka transaction can't undo a write outside Kafka."
    } else {
        ""
    };
    let says = format!(
        "A consumer that crashes before its commit does the work again, so the {} gets it twice.{outside}",
        sink.word()
    );
    let steps = [
        "The consumer processes the first record, ada +50.",
        "It crashes before it commits.",
        "The consumer has started over, so ada +50 is processed twice.",
    ];
    let repeats =
        crashes(sizing, place, &Finding::broken(Failure::Repeated(place), part, knob, says), &steps, |played| {
            played.number(&Quantity::Repeated(C1)) > 0
        });
    let trials = skips(sizing, place).into_iter().chain(repeats).chain([order::duplicate(sizing)]);
    Work::Done(judge(trials.collect(), "Crashes and lost replies neither skipped nor repeated a record."))
}

fn skips(sizing: &Hop, place: usize) -> Vec<Trial> {
    skips_on_crash(sizing, place).into_iter().chain([aging::absence(sizing, 1)]).collect()
}

pub(super) fn skips_on_crash(sizing: &Hop, place: usize) -> Vec<Trial> {
    let says = "A consumer that commits first and then crashes skips the records it just polled.".to_owned();
    let steps = [
        "The consumer polls a record and commits its offset.",
        "It crashes before the work is done.",
        "The consumer has moved on. It received ada +50, but never processed it.",
    ];
    let finding = Finding::broken(Failure::Skipped(place), Part::Group(place), Knob::Commit, says);
    crashes(sizing, place, &finding, &steps, |played| played.number(&Quantity::Skipped(C1)) > 0)
}

/// A run for each step of the consumer's loop, with a crash after that step.
fn crashes(sizing: &Hop, place: usize, finding: &Finding, steps: &[&str], breaks: fn(&Played) -> bool) -> Vec<Trial> {
    let (commit, writer) = (sizing.design.groups[place].commit, writer(&sizing.design));
    let (polls, works, commits) = ("poll c1\nwait 60\n", "wait 1000\n", "commit c1\nwait 60\n");
    let program = if commit == Commit::BeforeWork { [polls, commits, works] } else { [polls, works, commits] };
    let trial = |done: usize| {
        let (before, after) = (program[..done].concat(), program.concat());
        let script = script![
            "version 1",
            "cluster brokers=1",
            "{writer}",
            "consumer c1 poll=hand auto.offset.reset=earliest max.poll.records=1 work.ms=1000",
            "send p1 key=ada value=+50",
            "send p1 key=bo value=+20",
            "wait 60",
            "mark show",
            "{before}restart c1",
            "{after}",
        ];
        Trial { finding: finding.clone().shown_by(script, steps), breaks }
    };
    (1..=program.len()).map(trial).collect()
}

/// A deployment is played in one go, so it has to be small.
const MEMBERS_MOST: u8 = 48;
const PARTITIONS_MOST: u16 = 200;

pub(super) fn deploys(sizing: &Hop, place: usize, seconds: u16) -> Finding {
    let (group, partitions) = (&sizing.design.groups[place], sizing.design.topic.partitions);
    let members =
        u8::try_from(group.consumers).ok().filter(|members| *members <= MEMBERS_MOST && partitions <= PARTITIONS_MOST);
    let Some(members) = members else {
        return Finding::unknown(&format!(
            "The canvas plays deployments of up to {MEMBERS_MOST} consumers and {PARTITIONS_MOST} partitions. Scene \
             07 handles larger ones."
        ));
    };
    let restarts = Restarts::OneByOne { pause_ms: 10_000 };
    let rollout = Rollout {
        members,
        partitions,
        settings: group.membership(),
        restarts,
        down_ms: 10_000,
        kills: false,
        works_ms: 2_000,
    };
    let rolled = rollout.play();
    let stopped_ms = rolled.stopped_ms.unsigned_abs() / u64::from(partitions);
    let (consumers, rebalances) = (count(members, "consumer"), count(rolled.rebalances, "rebalance"));
    let says = format!(
        "Restarting {consumers} one by one takes {rebalances} and stops the average partition for {} in total.",
        time(stopped_ms)
    );
    if stopped_ms <= u64::from(seconds) * 1_000 {
        return Finding::kept(format!(
            "{says} Checked with one run, in which a restart takes 10 s and work between polls takes 2 s."
        ));
    }
    let knob = if group.rebalance == Rebalance::Eager && !group.is_static { Knob::Rebalance } else { Knob::Static };
    let small = Rollout { members: members.min(3), partitions: partitions.min(6), ..rollout };
    let steps = [
        "A smaller group with the same settings is restarted, one consumer at a time.",
        "Each restart leaves partitions without a reader for a while.",
    ];
    Finding::broken(Failure::OverLimit, Part::Group(place), knob, says)
        .measured("the average pause", stopped_ms, time)
        .shown_by(small.script().unwrap_or_default(), &steps)
}

/// One record stands for a full poll.
pub(super) fn slow_records(sizing: &Hop, place: usize, seconds: u16) -> Finding {
    let group = &sizing.design.groups[place];
    let (poll_ms, allowed_ms) =
        (u64::from(group.max_poll_records) * u64::from(seconds) * 1_000, u64::from(group.max_poll_interval_ms));
    let takes = format!("Processing {} takes {}", count(group.max_poll_records, "record"), time(poll_ms));
    let timeout_ms = u64::from(group.transaction_timeout_ms());
    if group.commit == Commit::InTransaction && timeout_ms < poll_ms.min(allowed_ms) {
        return slow_transaction(place, &takes, poll_ms, timeout_ms);
    }
    // A static member's partition only moves once its session has run out, too.
    let lasts_ms = poll_ms.min(allowed_ms) + if group.is_static { 60_000 } else { 10_000 };
    if lasts_ms > HOUR_MS {
        return Finding::unknown("The lab can't play a poll that takes an hour or more.");
    }
    let (member, work_ms) = (Some(group.membership()), u32::try_from(poll_ms.min(24 * HOUR_MS)).unwrap_or(u32::MAX));
    let settings =
        ConsumerSettings { member, work_ms, auto_offset_reset: OffsetReset::Earliest, ..ConsumerSettings::default() };
    let [slow, spare] = [C1, ConsumerIndex(2)].map(|id| Command::consumer(id, settings));
    let (writer, waits) = (writer(&sizing.design), wait(lasts_ms));
    let script = script![
        "version 1",
        "cluster brokers=1 offsets.topic.num.partitions=1",
        "{writer}",
        "{slow}",
        "wait 10000",
        "{spare}",
        "wait 10000",
        "mark show",
        "send p1 key=ada value=slow",
        "{waits}",
    ];
    let says = format!(
        "{takes}, but after {} the consumer drops out of its group and loses its partitions.",
        time(allowed_ms)
    );
    let steps = [
        "A consumer polls. One slow record stands in for a full poll.",
        "It keeps sending heartbeats, but it doesn't poll again in time.",
        "It is out of the group and can't commit, so another consumer starts the same work again.",
    ];
    let finding = overdue(place, poll_ms, allowed_ms, says).shown_by(script, &steps);
    let trial = Trial {
        finding,
        breaks: |played| {
            played.has(|kind| {
                matches!(kind, EventKind::Consumer(_, ConsumerEvent::MemberTurned { turn: MemberTurn::FellOut, .. }))
            })
        },
    };
    judge(vec![trial], &format!("{takes}, and the consumer stays in its group."))
}

/// The same for a share group whose consumers don't renew their locks.
pub(super) fn slow_locked_records(sizing: &Hop, place: usize, seconds: u16, lock_ms: u32) -> Finding {
    let (records, writer) = (sizing.design.groups[place].max_poll_records, writer(&sizing.design));
    let poll_ms = u64::from(records) * u64::from(seconds) * 1_000;
    let (takes, work_ms) =
        (format!("Processing {} takes {}", count(records, "record"), time(poll_ms)), poll_ms.min(HOUR_MS));
    let script = script![
        "version 1",
        "cluster brokers=1",
        "{writer}",
        "{SHARE_GROUP} share.record.lock.duration.ms={lock_ms}",
        "share-consumer c1 group=g1 work.ms={work_ms}",
        "share-consumer c2 group=g1 work.ms={work_ms}",
        "wait 10000",
        "mark show",
        "send p1 key=ada value=slow",
        "wait {lock_ms}",
        "wait 600",
    ];
    let says =
        format!("{takes}, but after {} the locks expire and the work is handed out again.", time(lock_ms.into()));
    let steps = [
        "A consumer polls. One slow record stands in for a full poll.",
        "The first consumer didn't finish in time, so another has started the same work.",
    ];
    let finding = overdue(place, poll_ms, lock_ms.into(), says).shown_by(script, &steps);
    judge(vec![Trial { finding, breaks: |played| played.read().len() > 1 }], &format!("{takes}, and no lock expires."))
}

fn overdue(place: usize, poll_ms: u64, limit_ms: u64, says: String) -> Finding {
    let finding = Finding::broken(Failure::OverLimit, Part::Group(place), Knob::MaxPollRecords, says);
    finding.measured("a poll's share of its time limit", scaled(poll_ms, MILLION, limit_ms), percent)
}

/// A transaction that is still open at its timeout (Kafka: `TransactionCoordinator.abortTimedOutTransactions`).
fn slow_transaction(place: usize, takes: &str, poll_ms: u64, timeout_ms: u64) -> Finding {
    let script = script![
        "version 1",
        "cluster brokers=1 transaction.state.log.num.partitions=1",
        "producer p1 transactional.id=x1 transaction.timeout.ms={timeout_ms}",
        "wait 1000",
        "mark show",
        "transaction p1 begin",
        "send p1 key=ada value=result",
        "wait {timeout_ms}",
        "wait 11000",
    ];
    let says = format!(
        "{takes}, but the transaction times out after {}, the longest that brokers allow by default.",
        time(timeout_ms)
    );
    let steps = [
        "The program begins a transaction and sends its first result.",
        "It is still working on the rest of the poll when the transaction times out.",
        "The coordinator has aborted the transaction, so the work has to be done again.",
    ];
    let finding = overdue(place, poll_ms, timeout_ms, says).shown_by(script, &steps);
    // The script never ends the transaction, so anything after the result is an abort marker.
    let trial = Trial { finding, breaks: |played| played.number(&Quantity::Stored) > 1 };
    judge(vec![trial], &format!("{takes}, and the transaction stays open."))
}
