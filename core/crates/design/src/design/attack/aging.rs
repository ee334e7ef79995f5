//! A consumer stays away while retention and the log cleaner do their work.

use super::trial::{Played, Trial, judge, script, wait, writer};
use super::{Failure, Finding, consumers};
use crate::design::knob::{Knob, Part};
use crate::design::sizing::Hop;
use crate::design::units::{HOUR_MS, time};
use crate::design::workload::Key;

/// Several polls: the first may only find that its offset is gone, and each reads from one segment.
const CATCH_UP: &str = "poll c1\nwait 600\npoll c1\nwait 600\npoll c1\nwait 600\npoll c1\nwait 60";
const CONSUMER: &str = "consumer c1 poll=hand auto.offset.reset=earliest program=latest";
/// What the polls and the writes in between take, so that the consumer is back just before its time is up.
const MARGIN_MS: u64 = 240_000;

/// One broker with the design's topic. It closes and cleans its segments early, as a busy one does.
fn set_up(sizing: &Hop) -> String {
    let topic = &sizing.design.topic;
    let writer = writer(&sizing.design);
    let (policy, retention, tombstones) = (topic.cleanup.word(), topic.retention_ms, topic.delete_retention_ms);
    let tiering = sizing.design.features.local_retention_ms.map_or_else(String::new, |ms| {
        format!(" remote.log.storage.system.enable=true\nconfig remote.storage.enable=true local.retention.ms={ms}")
    });
    format!(
        "version 1\ncluster brokers=1 cleanup.policy={policy} retention.ms={retention} \
         delete.retention.ms={tombstones} segment.ms=30000 min.cleanable.dirty.ratio=0{tiering}\n{writer}"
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
pub(crate) fn expires(sizing: &Hop, hours: u16) -> bool {
    let topic = &sizing.design.topic;
    topic.cleanup.deletes() && u64::try_from(topic.retention_ms).is_ok_and(|ms| ms < u64::from(hours) * HOUR_MS)
}

fn retention(sizing: &Hop) -> String {
    sizing.design.label(Part::Topic, Knob::Retention)
}

/// A warning, if this knob is set to exactly so many hours.
fn margin(sizing: &Hop, knob: Knob, hours: u16) -> &'static str {
    let is_in_use = sizing.design.knobs_in_use(Part::Topic, &sizing.workload).contains(&knob);
    let is_exact = sizing.design.get(Part::Topic, knob).parse() == Ok(u64::from(hours) * HOUR_MS);
    if is_in_use && is_exact { " But there is no time to spare." } else { "" }
}

/// The design's key, if two different `by` can have the same one.
fn shared<'a>(sizing: &'a Hop, by: &str) -> Option<&'a Key> {
    sizing.key().filter(|key| key.name != by && key.values.is_some())
}

pub(super) fn replay(sizing: &Hop, hours: u16) -> Finding {
    let (long, margin) = (in_words(hours), margin(sizing, Knob::Retention, hours));
    judge(vec![absence(sizing, hours)], &format!("A consumer that came back after {long} got every record.{margin}"))
}

pub(super) fn absence(sizing: &Hop, hours: u16) -> Trial {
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
        false => (Knob::Cleanup, "Compaction deletes each key's older records".to_owned()),
    };
    let finding = Finding::broken(
        Failure::Removed,
        Part::Topic,
        knob,
        format!("{why}, so a consumer that is away for {long} misses some."),
    );
    let steps = [
        "Four records arrive while the consumer is away.",
        "The broker cleans up its log without waiting for anyone.",
        "The consumer is back, but it never gets the first record, ada 50.",
    ];
    Trial { finding: finding.shown_by(script, &steps), breaks: Played::misses_one }
}

pub(super) fn rebuild(sizing: &Hop, by: &str, hours: u16) -> Finding {
    let (set_up, away, long, shared) = (set_up(sizing), away(hours), in_words(hours), shared(sizing, by));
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
            (Part::Producer, Knob::Key, format!("Compaction keeps one record per {}, not one per {by}.", key.name))
        }
        None => (
            Part::Topic,
            Knob::Cleanup,
            format!("Retention deletes a record after {}, even if it is the last one for its {by}.", retention(sizing)),
        ),
    };
    let written = format!("Three records are written, and a fourth one {long} later. Each is for a different {by}.");
    let steps = [
        written.as_str(),
        "In between, the broker cleans up its log.",
        "A new consumer has read the whole log, but it didn't get all four.",
    ];
    let trial = Trial {
        finding: Finding::broken(Failure::Removed, part, knob, why).shown_by(script, &steps),
        breaks: Played::misses_one,
    };
    let margin = margin(sizing, Knob::Retention, hours);
    judge(vec![trial], &format!("After {long}, a new consumer still found the last value of each {by}.{margin}"))
}

pub(super) fn deletes(sizing: &Hop, by: &str, hours: u16) -> Finding {
    let (set_up, away, long) = (set_up(sizing), away(hours), in_words(hours));
    let compacts = sizing.design.topic.cleanup.compacts() && !expires(sizing, hours);
    let shared = shared(sizing, by).filter(|_| compacts);
    let next = if shared.is_some() { "send p1 key=ada value=20\n" } else { "" };
    let script = script![
        "{set_up}",
        "{CONSUMER}",
        "send p1 key=ada value=50",
        "wait 60",
        "poll c1",
        "wait 60",
        "mark show",
        "send p1 key=ada",
        "{next}{away}{CATCH_UP}"
    ];
    let limit = if compacts { Knob::DeleteRetention } else { Knob::Retention };
    let (part, knob, why) = match shared {
        Some(key) => {
            (Part::Producer, Knob::Key, format!("The next record for the same {} replaces a tombstone", key.name))
        }
        None => {
            (Part::Topic, limit, format!("A tombstone is removed after {}", sizing.design.label(Part::Topic, limit)))
        }
    };
    let says = format!("{why}, so a consumer that is away for {long} keeps the deleted {by}.");
    let steps = [
        "While the consumer is away, a tombstone deletes ada 50. More records follow.",
        "The tombstone itself is removed from the log.",
        "The consumer is back, but it never learns that ada 50 was deleted.",
    ];
    let finding = Finding::broken(Failure::Removed, part, knob, says).shown_by(script, &steps);
    // The tombstone is the second record.
    let trial = Trial { finding, breaks: |played| played.read().iter().all(|record| record.count != 2) };
    let margin = margin(sizing, limit, hours);
    // A consumer can skip a tombstone like any other record.
    let crashes = (0..sizing.design.groups.len()).flat_map(|group| consumers::skips_on_crash(sizing, group));
    judge(
        crashes.chain([trial]).collect(),
        &format!("A consumer that came back after {long} still found the tombstone.{margin}"),
    )
}
