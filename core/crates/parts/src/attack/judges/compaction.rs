//! Judges `keep_record` by what each cleaning leaves in the log.

mod situation;

use super::{judged_partition, last_call};
use crate::Code;
use crate::attack::{Case, Judge, Probes, Random, Violation};
use kafka_lab_analysis::words::duration;
use kafka_lab_model::seam::Question;
use kafka_lab_sim::event::{ConsumerEvent, EventKind, LogEvent, ProducerEvent};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::Decision;
use std::collections::BTreeMap;

const KEEPS_LATEST: usize = 0;
const KEEPS_TOMBSTONES: usize = 1;
const DROPS_REPLACED: usize = 2;
const DROPS_TOMBSTONES: usize = 3;

/// How long code may keep a tombstone after its delete horizon.
const GRACE_MS: i64 = 7 * 86_400_000;

/// `delete.retention.ms` and steps, in the notation of [`case`].
const SCENARIOS: [(&str, &[&str]); 9] = [
    ("2d", &["ada=45", "ada=60", "1d"]),
    ("2d", &["ada=null", "1d", "1d"]),
    ("2d", &["1d", "ada=45", "8d", "30d"]),
    ("1d", &["ada=null", "1d", "9d"]),
    // A horizon belongs to a batch, so a value next to a tombstone has one too.
    ("2d", &["ada=null bo=25 cy=70", "1d", "cy=75", "1d", "2d"]),
    ("2d", &["ada=null", "ada=30", "1d", "10d"]),
    ("20d", &["ada=null", "1d", "19d", "9d"]),
    // The second cleaning starts exactly at the horizon, or one millisecond before it.
    ("86446000", &["ada=null", "1d", "1d"]),
    ("86446001", &["ada=null", "1d", "1d"]),
];
const RANDOM_CASES: usize = 30;

pub(super) struct Compaction;

impl Judge for Compaction {
    fn promises(&self) -> &'static [&'static str] {
        &[
            "Each key's latest value stays in the log",
            "A deleted key's tombstone stays until its delete horizon, so slow readers see it",
            "A cleaning removes the values that have been replaced",
            "No tombstone survives a cleaning more than a week after its delete horizon",
        ]
    }

    fn case_count(&self) -> usize {
        SCENARIOS.len() + RANDOM_CASES
    }

    fn case(&self, index: usize) -> Case {
        if let Some((retention, steps)) = SCENARIOS.get(index) {
            return case(retention, steps.iter().map(ToString::to_string));
        }
        let mut random = Random::new(index as u64);
        let retention = random.pick(&["1h", "1d", "3d", "10d"]);
        let step = |_| match random.below(4) {
            0 => random.pick(&["1d", "1d", "2d", "9d"]).to_owned(),
            records => {
                let keys = ["ada", "ada", "ada", "cy", "cy", "dee", "bo"];
                let record = |_| format!("{}={}", random.pick(&keys), random.pick(&["10", "40", "70", "null"]));
                (0..records).map(record).collect::<Vec<_>>().join(" ")
            }
        };
        case(retention, (0..index - 4).map(step).chain(["1d".to_owned()]))
    }

    fn check(&self, run: &Run) -> Vec<Violation> {
        Vec::from_iter(first_violation(run, GRACE_MS))
    }

    fn probes(&self, code: &Code) -> Option<Probes> {
        Some(Probes::new::<situation::Cleaning>(code))
    }

    fn tried(&self) -> Vec<String> {
        vec![
            format!(
                "{} runs in which keys are updated, deleted and written again between cleanings.",
                self.case_count()
            ),
            "Cleanings just before, exactly at and long after a tombstone's delete horizon.".to_owned(),
        ]
    }

    fn difference(&self, example: &Decision) -> Option<String> {
        let Question::KeepRecord { offset, latest_offset, .. } = example.question else { return None };
        let summary = if offset < latest_offset {
            "Your rule keeps a tombstone after its key has been written again. Kafka drops it right away."
        } else {
            "Your rule keeps a tombstone that has reached its delete horizon. Kafka drops it at that point."
        };
        Some(summary.to_owned())
    }
}

/// A tombstone may outlive its delete horizon by `grace_ms`.
pub(super) fn first_violation(run: &Run, grace_ms: i64) -> Option<Violation> {
    let (leader, _) = run.end().partition(judged_partition(run)).leader()?;
    let (retention_ms, log_start) = (leader.known.log?.delete_retention_ms, leader.log.log_start.0 as usize);
    // No write fails, so the nth record sent is at offset n.
    let (mut log, mut began_ms) = (Vec::new(), 0);
    for (moment, event) in (1..).zip(run.events()) {
        match &event.kind {
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
                let (key, value) = (record.key.as_deref()?, record.value.as_deref());
                log.push(Entry { key, value, horizon_ms: None, is_removed: false });
            }
            EventKind::Log(LogEvent::CleaningBegan { .. }) => began_ms = event.tick.0,
            EventKind::Log(LogEvent::LogCleaned { cleaned, .. }) => {
                let log = log.get_mut(..cleaned.next_dirty.0 as usize)?;
                for gone in cleaned.gone.iter() {
                    log.get_mut(gone.offset.0 as usize)?.is_removed = true;
                }
                let mut latest = BTreeMap::new();
                for (offset, entry) in (0..).zip(log.iter_mut()) {
                    entry.horizon_ms.get_or_insert(began_ms + retention_ms);
                    latest.insert(entry.key, offset);
                }
                let broken = log.iter().enumerate().skip(log_start).filter_map(|(offset, entry)| {
                    Some((entry.broken_promise(offset as i64, latest[entry.key], began_ms, grace_ms)?, offset))
                });
                if let Some(((promise, harm), offset)) = broken.min() {
                    let decision = last_call(run, moment, |call| is_about(call, offset));
                    let violation = Violation { decision, ..Violation::new(promise, harm, moment) };
                    let violation = violation.marked(leader.id, log[offset].mark());
                    return Some(with_stale_reader(violation, run, &log[offset]));
                }
            }
            _ => {}
        }
    }
    None
}

/// A step is a batch (`ada=45 bo=null`), or a time after which a new key rolls the segment and the cleaner runs.
fn case(delete_retention: &str, steps: impl Iterator<Item = String>) -> Case {
    let mut new_keys = ["eve", "fay", "gus", "hal", "ivy", "jo", "kim", "lee"].into_iter().cycle();
    let expand = |step: String| {
        if step.contains('=') {
            let sends = step.split(' ').map(|record| format!("send p1 key={}\n", record.replace('=', " value=")));
            sends.collect::<String>() + "wait 40"
        } else {
            format!("wait {step}\nsend p1 key={} value=10\nwait 1m", new_keys.next().unwrap_or_default())
        }
    };
    let setup = format!(
        "cluster brokers=1 cleanup.policy=compact segment.ms=12h min.cleanable.dirty.ratio=0 \
         delete.retention.ms={delete_retention}
         producer p1
         consumer c1 poll=hand auto.offset.reset=earliest program=latest
         send p1 key=ada value=50
         send p1 key=bo value=20
         wait 40
         poll c1
         wait 40"
    );
    Case { setup, steps: steps.map(expand).collect(), ending: "poll c1\nwait 40".to_owned() }
}

struct Entry<'a> {
    key: &'a str,
    value: Option<&'a str>,
    /// Set by the first cleaning that reaches it.
    horizon_ms: Option<i64>,
    is_removed: bool,
}

impl Entry<'_> {
    /// `latest` is the last offset with this key that was ever in the cleaned range.
    fn broken_promise(&self, offset: i64, latest: i64, now_ms: i64, grace_ms: i64) -> Option<(usize, String)> {
        let Entry { key, value, horizon_ms, is_removed } = *self;
        let overdue_ms = now_ms - horizon_ms?;
        Some(match (value, is_removed) {
            (Some(value), true) if offset == latest => (
                KEEPS_LATEST,
                format!("The cleaner removed {key}'s latest value, {value}, so a new reader will never see it."),
            ),
            (None, true) if offset == latest && overdue_ms < 0 => (
                KEEPS_TOMBSTONES,
                format!("The cleaner removed {key}'s tombstone {} too early.", duration(-overdue_ms)),
            ),
            (Some(_), false) if offset < latest => (
                DROPS_REPLACED,
                format!("The cleaner kept {key}'s old value at offset {offset}, although offset {latest} replaces it."),
            ),
            (None, false) if overdue_ms > grace_ms => (
                DROPS_TOMBSTONES,
                format!("The cleaner kept {key}'s tombstone, although it expired {} ago.", duration(overdue_ms)),
            ),
            _ => return None,
        })
    }

    /// What was wrong about it, given that it broke a promise.
    fn mark(&self) -> String {
        let key = self.key;
        match (self.value, self.is_removed) {
            (Some(_), true) => format!("{key}'s latest value is gone"),
            (None, true) => format!("{key}'s tombstone went too early"),
            (Some(_), false) => format!("{key}'s old value is still here"),
            (None, false) => format!("kept {key}'s expired tombstone"),
        }
    }
}

fn is_about(call: &Decision, record: usize) -> bool {
    matches!(call.question, Question::KeepRecord { offset, .. } if offset.0 as usize == record)
}

/// Plays on to the final poll, if the reader came back before the horizon and still missed the tombstone.
fn with_stale_reader(mut violation: Violation, run: &Run, entry: &Entry<'_>) -> Violation {
    let updates_key = |kind: &EventKind| match kind {
        EventKind::Consumer(_, ConsumerEvent::RowChanged { key, .. }) => key == entry.key,
        _ => false,
    };
    if violation.promise == KEEPS_TOMBSTONES
        && Some(run.end().tick.0) < entry.horizon_ms
        && !run.events()[violation.moment..].iter().any(|event| updates_key(&event.kind))
        && let Some((id, row)) = run.end().consumers.iter().find_map(|(id, it)| Some((id, it.table.get(entry.key)?)))
    {
        let (harm, key) = (&violation.harm, entry.key);
        violation.harm = format!("{harm} Consumer {id} never saw it, so its table still says that {key} has {row}.");
        violation.moment = run.len();
        violation.mark = None;
    }
    violation
}
