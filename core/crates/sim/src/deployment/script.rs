//! A rollout as a script, so that it can be watched in a world.

use std::fmt::Write;

use super::{Restarts, Rollout};
use crate::command::{Command, ConsumerSettings, OffsetReset};
use crate::ids::ConsumerIndex;

/// More would not fit on a stage.
const MEMBERS_MOST: u8 = 6;
const PARTITIONS_MOST: u16 = 12;

/// Enough records in each partition to keep a program busy with one after the other.
const RECORDS: i64 = 20;

/// Long enough for a group to settle.
const SETTLES_MS: i64 = 15_000;

impl Rollout {
    /// What its programs work on.
    fn records(&self) -> String {
        if self.works_ms == 0 {
            return String::new();
        }
        let partitions = (0..RECORDS).flat_map(|_| 0..self.partitions);
        let sends = partitions.map(|partition| format!("send p1 partition=t1-{partition} value=+1\n"));
        format!("producer p1\n{}", sends.collect::<String>())
    }

    /// The same rollout in a world, from `mark show` on; none if it has too many members or partitions to be watched.
    #[must_use]
    pub fn script(&self) -> Option<String> {
        if self.members > MEMBERS_MOST || self.partitions > PARTITIONS_MOST {
            return None;
        }
        let members = || (1..=self.members).map(ConsumerIndex);
        let mut script = format!(
            "version 1\ncluster brokers=1 partitions={} offsets.topic.num.partitions=1\nnetwork latency.ms=2\n",
            self.partitions
        );
        for id in members() {
            let settings = ConsumerSettings {
                member: Some(self.settings),
                max_poll_records: if self.works_ms > 0 { 1 } else { 500 },
                work_ms: u32::try_from(self.works_ms).unwrap_or(u32::MAX),
                auto_offset_reset: OffsetReset::Earliest,
                ..ConsumerSettings::default()
            };
            let _ = writeln!(script, "{}", Command::consumer(id, settings));
        }
        script.push_str(&self.records());
        let _ = writeln!(script, "wait {}\nmark show", SETTLES_MS * 2);
        let ends = if self.kills { "crash" } else { "close" };
        match self.restarts {
            Restarts::OneByOne { pause_ms } => members().for_each(|id| {
                let _ = writeln!(script, "{ends} {id}\nwait {}\nstart {id}\nwait {pause_ms}", self.down_ms);
            }),
            Restarts::Together => {
                members().for_each(|id| {
                    let _ = writeln!(script, "{ends} {id}");
                });
                let _ = writeln!(script, "wait {}", self.down_ms);
                members().for_each(|id| {
                    let _ = writeln!(script, "start {id}");
                });
            }
        }
        // Who was killed is missed when its session is over.
        let _ = writeln!(script, "wait {}", if self.kills { SETTLES_MS * 5 } else { SETTLES_MS });
        Some(script)
    }
}
