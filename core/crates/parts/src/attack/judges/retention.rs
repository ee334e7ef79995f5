//! Judges `segments_to_delete`. A segment that is exactly at a limit may be kept or deleted.

mod situation;

use super::taught::TaughtJudge;
use crate::Code;
use crate::attack::{Case, Judge, Probes, Random, Violation};
use kafka_lab_analysis::words::{count, duration};
use kafka_lab_model::seam::{Part, Question, SegmentInput, Value};
use kafka_lab_sim::event::{EventKind, LogEvent};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::Decision;
use std::sync::LazyLock;

const KEEPS: usize = 0;
const DELETES: usize = 1;
const WAITS_FOR_REPLICAS: usize = 2;

/// How long the oldest segment may stay past a limit.
const GRACE_MS: i64 = 3_600_000;

/// A batch of 74 bytes.
const ORDER: &str = "send p1 key=ada value=+50\nwait 40";
/// The same, late enough to start a segment.
const NEXT_DAY: &str = "wait 25h\nsend p1 key=dee value=+40\nwait 40";
/// A regular check that deletes nothing isn't recorded, so there would be no call to show.
const CHECK: &str = "check-retention 1";

/// Cluster options and steps.
const SCENARIOS: [(&str, &[&str]); 16] = [
    ("brokers=1 retention.ms=3d", &[ORDER, "wait 20h", ORDER, NEXT_DAY, "wait 2d", CHECK, "wait 2d"]),
    ("brokers=1 retention.ms=10d", &[ORDER, NEXT_DAY, "wait 9d"]),
    ("brokers=1 retention.ms=-1", &[ORDER, NEXT_DAY, "wait 30d"]),
    ("brokers=1 retention.bytes=100", &[ORDER, NEXT_DAY, NEXT_DAY]),
    ("brokers=2 retention.ms=1d", &[ORDER, "wait 100", "crash 2", ORDER, NEXT_DAY, "wait 2d"]),
    ("brokers=2 retention.bytes=50", &[ORDER, "wait 100", "crash 2", NEXT_DAY, NEXT_DAY]),
    ("brokers=2 retention.ms=2d", &["crash 2", ORDER, "wait 3d"]),
    // One millisecond before, at and after the time limit.
    ("brokers=1 retention.ms=1d", &[ORDER, "wait 86399959", CHECK, "wait 1", CHECK, "wait 1", CHECK]),
    ("brokers=1 retention.ms=-1 retention.bytes=147", &[ORDER, NEXT_DAY, NEXT_DAY]),
    ("brokers=1 retention.ms=-1 retention.bytes=148", &[ORDER, NEXT_DAY, NEXT_DAY]),
    ("brokers=1 retention.ms=-1 retention.bytes=149", &[ORDER, NEXT_DAY, NEXT_DAY]),
    ("brokers=1 retention.ms=0", &[ORDER]),
    ("brokers=1 retention.bytes=0", &[ORDER, NEXT_DAY]),
    // A large segment that must stay, before a small one that could go.
    ("brokers=1 retention.bytes=200", &[ORDER, ORDER, ORDER, NEXT_DAY, NEXT_DAY]),
    // Both limits are reached between the same two checks.
    ("brokers=1 retention.ms=50h retention.bytes=140", &[ORDER, NEXT_DAY, NEXT_DAY]),
    ("brokers=1 retention.ms=12d", &[NEXT_DAY; 14]),
];
const RANDOM_CASES: usize = 20;

pub(super) static TAUGHT: TaughtJudge = TaughtJudge {
    part: Part::SegmentsToDelete,
    promises: &[
        "A segment stays until all its records are `retention_ms` old",
        "Once they are all that old, it is deleted within an hour",
    ],
    cases: LazyLock::new(|| {
        let has_only_time_limit = |options: &str| {
            options.starts_with("brokers=1 retention.ms=") && !options.contains("bytes") && !options.contains("-1")
        };
        let scenarios = SCENARIOS.iter().filter(|(options, _)| has_only_time_limit(options));
        scenarios.map(|(options, steps)| case(options, steps.iter().map(ToString::to_string).collect())).collect()
    }),
    cases_cover: "one broker and a time limit",
};

pub(super) struct Retention;

impl Judge for Retention {
    fn promises(&self) -> &'static [&'static str] {
        &[
            "A segment stays until all its records are `retention.ms` old, or the later ones fill `retention.bytes`",
            "Once the oldest segment is past either limit, it is deleted within an hour",
            "Records at or after the high watermark aren't readable yet, and are never deleted",
        ]
    }

    fn case_count(&self) -> usize {
        SCENARIOS.len() + RANDOM_CASES + 1
    }

    fn case(&self, index: usize) -> Case {
        if let Some((options, steps)) = SCENARIOS.get(index) {
            return case(options, steps.iter().map(ToString::to_string).collect());
        }
        if index == SCENARIOS.len() + RANDOM_CASES {
            return backfill();
        }
        let mut random = Random::new(index as u64);
        let (time, size) = (random.pick(&["-1", "6h", "2d", "3d", "7d"]), random.pick(&[-1, -1, 80, 200, 400, 1_000]));
        let step = |_| match random.below(8) {
            0 => format!("wait {}h\n{CHECK}", 2 + random.below(70)),
            1 => format!("wait {}h\n{ORDER}", 1 + random.below(20)),
            2 => format!("send p1 key=bo bytes={}\nwait 40", 100 + random.below(400)),
            3 => format!("crash 1\nwait {}d\nstart 1\nwait 1m", 1 + random.below(4)),
            _ => NEXT_DAY.to_owned(),
        };
        case(&format!("brokers=1 retention.ms={time} retention.bytes={size}"), (0..8).map(step).collect())
    }

    fn check(&self, run: &Run) -> Vec<Violation> {
        Vec::from_iter(first_violation(run))
    }

    fn probes(&self, code: &Code) -> Option<Probes> {
        Some(Probes::new::<situation::AgedLog>(code))
    }

    fn tried(&self) -> Vec<String> {
        vec![
            format!(
                "{} runs with a time limit, a size limit, both or neither, and with broker crashes.",
                self.case_count()
            ),
            "Segments just under, exactly at and just over each limit, and old records after new ones.".to_owned(),
        ]
    }

    fn difference(&self, example: &Decision) -> Option<String> {
        let summary = if example.answer.as_ref().ok()?.as_int() > example.question.kafka_answer().as_int() {
            "Your rule deletes a segment that is exactly `retention.ms` old. Kafka waits until it is older."
        } else {
            "Your rule keeps some segments longer than Kafka does, so the log uses more disk space."
        };
        Some(summary.to_owned())
    }
}

fn first_violation(run: &Run) -> Option<Violation> {
    run.end().decisions().into_iter().find_map(|call| {
        let (promise, harm) = broken_promise(&call.question, call.answer.as_ref().ok()?)?;
        let mut later = run.events().iter().skip(call.moment);
        let deletion = later.position(|event| matches!(event.kind, EventKind::Log(LogEvent::SegmentsDeleted { .. })));
        let moment = if promise == DELETES { call.moment } else { call.moment + deletion? + 1 };
        let mark = if promise == DELETES { "kept an expired segment" } else { "deleted a segment too early" };
        let violation = Violation::new(promise, harm, moment).marked(call.by, mark);
        Some(Violation { decision: Some(call), ..violation })
    })
}

fn case(options: &str, steps: Vec<String>) -> Case {
    Case {
        setup: format!("cluster {options} segment.ms=1d\nproducer p1 acks=1"),
        steps,
        ending: format!("wait 3h\n{CHECK}"),
    }
}

/// Records with their own timestamps, so that an expired segment follows one that must stay. Each fills a segment.
fn backfill() -> Case {
    let topic = "topic t1 retention.ms=1d internal.segment.bytes=100";
    let old = "send p1 key=bo value=+20 timestamp=-2d\nwait 40";
    Case {
        setup: format!("version 4\ncluster brokers=1\n{topic}\nproducer p1 acks=1\nwait 3d"),
        steps: [old, ORDER, old, ORDER].map(String::from).into(),
        ending: CHECK.to_owned(),
    }
}

fn broken_promise(question: &Question, answer: &Value) -> Option<(usize, String)> {
    let Question::SegmentsToDelete { ref segments, retention_ms, retention_bytes, high_watermark } = *question else {
        return None;
    };
    let limits = Limits { retention_ms, retention_bytes };
    let deleted = usize::try_from(answer.as_int()?).ok()?;
    if deleted == 0 && segments.first()?.end_offset <= high_watermark {
        return Some((DELETES, limits.overdue(segments)?));
    }
    (0..deleted).find_map(|index| {
        if segments[index].end_offset > high_watermark {
            let harm =
                format!("Offset {high_watermark} was deleted before it had been copied, so nobody could ever read it.");
            return Some((WAITS_FOR_REPLICAS, harm));
        }
        Some((KEEPS, limits.premature(&segments[index..])?))
    })
}

/// A negative limit doesn't apply.
#[derive(Clone, Copy)]
struct Limits {
    retention_ms: i64,
    retention_bytes: i64,
}

impl Limits {
    /// The harm of deleting the log's oldest segment now, if any.
    fn premature(self, log: &[SegmentInput]) -> Option<String> {
        let (age_ms, rest) = (log.first()?.newest_age_ms, bytes_after_oldest(log));
        if (0..=age_ms).contains(&self.retention_ms) || (0..=rest).contains(&self.retention_bytes) {
            return None;
        }
        let time = match self.retention_ms {
            ..0 => "although the topic has no time limit".to_owned(),
            limit => format!("{} too early: the topic keeps records for {}", duration(limit - age_ms), duration(limit)),
        };
        let size = match self.retention_bytes {
            ..0 => String::new(),
            limit => format!(" That left only {}, and `retention.bytes` is {limit}.", count(rest, "byte")),
        };
        Some(format!("Offset {} was deleted {time}.{size}", log.first()?.end_offset.0 - 1))
    }

    /// The harm of still keeping the log's oldest segment, if any.
    fn overdue(self, log: &[SegmentInput]) -> Option<String> {
        let (age_ms, rest) = (log.first()?.newest_age_ms, bytes_after_oldest(log));
        let before_grace = &log[..log.partition_point(|segment| segment.newest_age_ms > GRACE_MS)];
        if (0..age_ms - GRACE_MS).contains(&self.retention_ms) {
            let (late, limit) = (duration(age_ms - self.retention_ms), duration(self.retention_ms));
            Some(format!(
                "The topic keeps records for {limit}, so the oldest segment expired {late} ago. It is still on disk."
            ))
        } else if (0..bytes_after_oldest(before_grace)).contains(&self.retention_bytes) {
            let (rest, limit) = (count(rest, "byte"), self.retention_bytes);
            Some(format!(
                "The oldest segment is still on disk, although the rest of the log has {rest} and `retention.bytes` is \
                 only {limit}."
            ))
        } else {
            None
        }
    }
}

fn bytes_after_oldest(log: &[SegmentInput]) -> i64 {
    log.iter().skip(1).map(|segment| segment.bytes.cast_signed()).sum()
}
