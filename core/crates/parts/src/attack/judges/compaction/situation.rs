//! One record at its first cleaning, or at a later one near its delete horizon.

use super::{Entry, GRACE_MS};
use crate::attack::probe::{Ask, LARGE_BATCHES, Situation, fill, wait};
use crate::attack::{Case, Random};
use kafka_lab_model::ids::Offset;
use kafka_lab_model::seam::{Question, Value};

/// The cleaner looks for work this often, and a cleaning delays all of its later looks.
const BACKOFF_MS: i64 = 15_000;
const CLEANING_MS: i64 = 1_000;
/// Ends the active segment, and takes 200 ms.
const ROLL: &str = "wait 100\nsend p1 key=eve value=10\nwait 100";

pub(super) struct Cleaning {
    offset: i64,
    is_tombstone: bool,
    /// How many offsets later its key is written again, or 0.
    distance: i64,
    first_cleaning_ms: i64,
    /// The time from the first cleaning to a second one.
    interval_ms: Option<i64>,
    delete_retention_ms: i64,
}

impl Cleaning {
    fn case(&self) -> Case {
        // Earlier records are deleted, so that the cleaner isn't asked about each of them.
        let mut setup = fill("send p1 key=old", self.offset, 40);
        let elapsed_ms = 40 * setup.len() as i64;
        setup.extend((self.offset > 0).then(|| "delete-records\ncheck-retention 1".to_owned()));
        let setup = format!(
            "cluster brokers=1 cleanup.policy=compact,delete retention.ms=-1 segment.ms=50 min.cleanable.dirty.ratio=0 \
             delete.retention.ms={}\nproducer p1 {LARGE_BATCHES}\n{}\n{}",
            self.delete_retention_ms,
            setup.join("\n"),
            wait(self.first_cleaning_ms - 1_000 - elapsed_ms)
        );
        let mut lines = vec![format!("send p1 key=ada value={}", if self.is_tombstone { "null" } else { "50" })];
        let mut between = self.distance - 1;
        if let Some(interval_ms) = self.interval_ms {
            // A tombstone gives its whole batch a horizon.
            lines.push(format!("send p1 key=bo value=null\n{ROLL}\n{}", wait(interval_ms - 200)));
            between -= 2;
        }
        lines.extend(fill("send p1 key=cy", between, 40));
        lines.extend((self.distance > 0).then(|| "send p1 key=ada value=60".to_owned()));
        Case { setup, steps: Vec::new(), ending: format!("{}\n{ROLL}\nwait 3s", lines.join("\n")) }
    }
}

impl Situation for Cleaning {
    const VARIES: &'static str = "long logs, distant updates and times from milliseconds to a year";

    fn generate(random: &mut Random) -> Self {
        let [first_cleaning_ms, idle_ms] = [(); 2].map(|()| BACKOFF_MS * random.number(1, 1 << 21));
        let interval_ms = (!random.one_in(3)).then_some(idle_ms + CLEANING_MS);
        let overdue_ms = random.pick(&[0, 0, GRACE_MS]) + random.number(0, 1 << 35) * random.pick(&[1, -1]);
        let distance_min = if interval_ms.is_some() { 3 } else { 1 };
        Cleaning {
            offset: random.offset(),
            is_tombstone: random.one_in(2),
            distance: if random.one_in(2) { 0 } else { random.number(distance_min, 11_000) },
            first_cleaning_ms,
            interval_ms,
            delete_retention_ms: (idle_ms + CLEANING_MS - overdue_ms).max(1),
        }
    }

    fn size(&self) -> i64 {
        self.offset + self.distance + (self.first_cleaning_ms + self.interval_ms.unwrap_or(0)) / GRACE_MS
    }

    fn probe(&self, ask: Ask<'_>) -> Option<Case> {
        let Cleaning { offset, is_tombstone, first_cleaning_ms, interval_ms, .. } = *self;
        let (latest, now_ms) = (offset + self.distance, first_cleaning_ms + interval_ms.unwrap_or(0));
        let horizon_ms = Some(first_cleaning_ms + self.delete_retention_ms);
        let answer = ask(&Question::KeepRecord {
            offset: Offset(offset),
            is_tombstone,
            delete_horizon_ms: interval_ms.and(horizon_ms),
            latest_offset: Offset(latest),
            now_ms,
        });
        let (value, is_removed) = ((!is_tombstone).then_some("50"), answer == Some(Value::Bool(false)));
        let entry = Entry { key: "ada", value, horizon_ms, is_removed };
        (answer.is_none() || entry.broken_promise(offset, latest, now_ms, GRACE_MS).is_some()).then(|| self.case())
    }
}
