//! The scripts of each round. They only need what the scene's main steps teach.
//!
//! [`super::cast`] names their clients. In every round, doing nothing does harm at least once, and so does the part's
//! naive version.

mod clients;
mod replication;

use std::fmt::{Display, Write};

use kafka_lab_model::seam::Part;

use super::Stop;
use crate::attack::Random;

const KEYS: [&str; 5] = ["ada", "bo", "cy", "dee", "eve"];
const AMOUNTS: [u8; 7] = [50, 20, 70, 40, 10, 90, 30];

#[derive(Clone, Debug)]
pub(super) struct Situation {
    /// It ends just after the deciding call.
    pub opening: String,
    /// Other endings, for answers whose harm the usual one wouldn't show.
    pub attacks: Vec<String>,
    pub ending: String,
}

type Generator = fn(&mut Random) -> Vec<Situation>;

pub(super) fn generator(part: Part) -> Option<Generator> {
    Some(match part {
        Part::HighWatermark => replication::commits,
        Part::ChooseLeader => replication::elections,
        Part::HandleWrite => replication::writes,
        Part::TruncateTo => replication::cuts,
        Part::KeepRecord => clients::cleanings,
        Part::AssignPartitions => clients::assignments,
        Part::CheckBatch => clients::batches,
        Part::ApplyRecord | Part::SegmentsToDelete | Part::PartitionForKey => return None,
    })
}

pub(super) fn draw(part: Part, seed: u64) -> Vec<Situation> {
    let mut random = Random::new(seed);
    let mut situations = generator(part).map(|generate| generate(&mut random)).unwrap_or_default();
    random.shuffle(&mut situations);
    situations
}

/// A script that is being written. Its records all look different.
struct Draft {
    text: String,
    records: usize,
}

impl Draft {
    /// Version 2 has no internal topics, so a picture only has `t1`.
    fn new(random: &mut Random, setup: impl Display) -> Draft {
        Draft { text: format!("version 2\n{setup}\n"), records: random.below(KEYS.len() * AMOUNTS.len()) }
    }

    fn then(&mut self, lines: impl Display) -> &mut Draft {
        _ = writeln!(self.text, "{lines}");
        self
    }

    /// The options of a new record's `send`.
    fn record(&mut self) -> String {
        self.records += 1;
        format!("key={} value=+{}", KEYS[self.records % KEYS.len()], AMOUNTS[self.records % AMOUNTS.len()])
    }

    /// Sends one batch, and waits long enough for its acknowledgement.
    fn write(&mut self, producer: &str, records: i64) -> &mut Draft {
        for _ in 0..records {
            let record = self.record();
            self.then(format_args!("send {producer} {record}"));
        }
        self.then("wait 100")
    }

    fn write_singly(&mut self, producer: &str, records: i64) -> &mut Draft {
        (0..records).fold(self, |draft, _| draft.write(producer, 1))
    }

    /// These lines lead to the deciding call.
    fn decide(&mut self, lines: impl Display) -> &mut Draft {
        self.then(format_args!("mark {}\n{lines}", Stop::MARK))
    }

    fn finish(&self, attacks: &[String], ending: impl Display) -> Situation {
        Situation { opening: self.text.clone(), attacks: attacks.to_vec(), ending: ending.to_string() }
    }
}
