//! A consumer stays away while retention and the log cleaner do their work.

use super::Verdict;
use super::trial::{C1, Trial, judge, script, wait};
use crate::design::knob::{Knob, Part};
use crate::design::sizing::Sizing;
use crate::design::units::{HOUR_MS, time};
use crate::goal::Quantity;

/// Several polls: the first may only find that its offset is gone, and each reads from one segment.
const CATCH_UP: &str = "poll c1\nwait 600\npoll c1\nwait 600\npoll c1\nwait 600\npoll c1\nwait 60";
const CONSUMER: &str = "consumer c1 poll=hand auto.offset.reset=earliest program=latest";
/// What the polls and the writes in between take, so that the consumer is back just before its time is up.
const MARGIN_MS: u64 = 240_000;

/// One broker with the design's topic. It closes and cleans its segments early, as a busy one does.
fn set_up(sizing: &Sizing) -> String {
    let topic = &sizing.design.topic;
    let (policy, retention, tombstones) = (topic.cleanup.word(), topic.retention_ms, topic.delete_retention_ms);
    format!(
        "cluster brokers=1 cleanup.policy={policy} retention.ms={retention} delete.retention.ms={tombstones} \
         segment.ms=30000 min.cleanable.dirty.ratio=0\nproducer p1"
    )
}

/// So many hours pass. Other records at their beginning and their end close segments, and give the cleaner work.
fn away(hours: u16) -> String {
    let waits = wait((u64::from(hours) * HOUR_MS).saturating_sub(MARGIN_MS));
    script!["wait 60000", "send p1 key=cy value=70", "{waits}", "send p1 key=dee value=40", "wait 60000"]
}

fn in_words(hours: u16) -> String {
    time(u64::from(hours) * HOUR_MS)
}

/// Whether retention removes a record in so many hours.
fn expires(sizing: &Sizing, hours: u16) -> bool {
    let topic = &sizing.design.topic;
    topic.cleanup.deletes() && u64::try_from(topic.retention_ms).is_ok_and(|ms| ms < u64::from(hours) * HOUR_MS)
}

fn retention(sizing: &Sizing) -> String {
    sizing.design.label(Part::Topic, Knob::Retention)
}

pub(super) fn replay(sizing: &Sizing, hours: u16) -> Verdict {
    let (set_up, away, long) = (set_up(sizing), away(hours), in_words(hours));
    let second = if sizing.key().is_some_and(|key| key.values.is_some()) { "ada" } else { "bo" };
    let script = script![
        "{set_up}",
        "{CONSUMER}",
        "send p1 key=ada value=50",
        "send p1 key={second} value=20",
        "wait 60",
        "mark show",
        "{away}{CATCH_UP}"
    ];
    let (knob, why) = match expires(sizing, hours) {
        true => (Knob::Retention, format!("Records are deleted after {}, read or not", retention(sizing))),
        false => (Knob::Cleanup, "Compaction keeps only the last record of each key".to_owned()),
    };
    let verdict =
        Verdict::broken(Part::Topic, knob, format!("{why}, so a consumer that is away for {long} misses some."));
    let steps = [
        "Records arrive while the consumer is away.",
        &format!("{why}."),
        "The consumer returns and carries on with what is left.",
    ];
    let trial = Trial {
        verdict: verdict.shown_by(script, &steps),
        breaks: |played| played.number(&Quantity::Read(C1)) < played.number(&Quantity::Acknowledged),
    };
    judge(vec![trial], &format!("A consumer that came back after {long} got every record."))
}

pub(super) fn rebuild(sizing: &Sizing, by: &str, hours: u16) -> Verdict {
    let (set_up, away, long) = (set_up(sizing), away(hours), in_words(hours));
    // Two different ones can have the same key, unless the key is theirs or each record has its own.
    let shared = sizing.key().filter(|key| key.name != by && key.values.is_some());
    let second = if shared.is_some() { "ada" } else { "bo" };
    let script = script![
        "{set_up}",
        "send p1 key=ada value=50",
        "send p1 key={second} value=20",
        "wait 60",
        "mark show",
        "{away}{CONSUMER}",
        "{CATCH_UP}"
    ];
    let (part, knob, why) = match shared.filter(|_| !expires(sizing, hours)) {
        Some(key) => {
            (Part::Producer, Knob::Key, format!("Compaction keeps one record per {}, not one per {by}", key.name))
        }
        None => (
            Part::Topic,
            Knob::Cleanup,
            format!("Retention deletes a record after {}, even if it is the last one for its {by}", retention(sizing)),
        ),
    };
    let written = format!("Two records are written, each for a different {by}, and neither changes for {long}.");
    let steps =
        [written.as_str(), &format!("{why}."), "A new consumer reads the whole log, and its table is incomplete."];
    let verdict = Verdict::broken(part, knob, format!("{why}.")).shown_by(script, &steps);
    let trial =
        Trial { verdict, breaks: |played| played.number(&Quantity::Read(C1)) < played.number(&Quantity::Acknowledged) };
    judge(vec![trial], &format!("After {long}, a new consumer still found the last value of each {by}."))
}

pub(super) fn deletes(sizing: &Sizing, hours: u16) -> Verdict {
    let (set_up, away, long) = (set_up(sizing), away(hours), in_words(hours));
    let script = script![
        "{set_up}",
        "{CONSUMER}",
        "send p1 key=ada value=50",
        "wait 60",
        "poll c1",
        "wait 60",
        "mark show",
        "send p1 key=ada",
        "{away}{CATCH_UP}"
    ];
    let knob = if expires(sizing, hours) { Knob::Retention } else { Knob::DeleteRetention };
    let kept = sizing.design.label(Part::Topic, knob);
    let says =
        format!("A tombstone is removed after {kept}, so a consumer that is away for {long} keeps the deleted row.");
    let steps = [
        "While the consumer is away, a tombstone deletes ada.",
        "The tombstone itself is removed from the log.",
        "The consumer returns, and ada stays in its table.",
    ];
    let verdict = Verdict::broken(Part::Topic, knob, says).shown_by(script, &steps);
    let trial = Trial { verdict, breaks: |played| played.number(&Quantity::Row(C1, "ada".to_owned())) != 0 };
    judge(vec![trial], &format!("A consumer that came back after {long} still found the tombstone."))
}
