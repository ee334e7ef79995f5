//! Random client scripts: `RandomScripts.java` records them on a real cluster, and the lab is compared with that.

mod comparison;
mod generator;
mod observer;
#[cfg(test)]
mod tests;

use crate::Outcome;
use crate::facts::Facts;
use crate::recorded::{self, KnownDifferences};
use generator::{BATCH_SIZE, FIRST_SHARE_SEED, script};
use kafka_lab::rules::partition_for_key::murmur2;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

const RECORDINGS: &str = "interop/recorded/random";
const RESULTS: &str = "results/random.json";

/// What Kafka did with one script.
#[derive(Serialize, Deserialize)]
struct Recording {
    seed: u64,
    kafka: String,
    date: String,
    /// Set when the recording is saved, to detect a later change to the generator.
    checksum: Option<i32>,
    marks: Vec<Facts>,
}

/// What the conformance page shows.
#[derive(Default, Serialize)]
struct Results {
    kafka: String,
    date: String,
    command: &'static str,
    scripts: usize,
    /// How many of them have a share consumer.
    share_scripts: usize,
    agreed: usize,
    /// Counts only the scripts that agree.
    observations: usize,
    /// The reasons why the others don't.
    differences: BTreeSet<String>,
}

/// Writes `SEED.lab` for each seed in `A..B,C..D`, and returns a line of seeds for each batch.
pub(crate) fn generate(ranges: &str, folder: &Path) -> Outcome<String> {
    let mut batches: BTreeMap<u64, Vec<String>> = BTreeMap::new();
    for range in ranges.split(',') {
        let (start, end) = range.split_once("..").ok_or("expected seeds such as 0..100")?;
        for seed in start.parse()?..end.parse()? {
            fs::write(folder.join(format!("{seed}.lab")), script(seed))?;
            batches.entry(seed / BATCH_SIZE).or_default().push(seed.to_string());
        }
    }
    Ok(batches.values().map(|seeds| seeds.join(" ")).collect::<Vec<_>>().join("\n"))
}

/// Compares the lab with the recordings in a file.
pub(crate) fn check(seen: &Path) -> Outcome<String> {
    Ok(compare(&recorded::read(seen)?)?.summary())
}

/// Adds the recordings in a file to the repository's, then compares the lab with all of them.
pub(crate) fn write(seen: &Path) -> Outcome<String> {
    let mut by_seed: BTreeMap<u64, Recording> = saved()?.into_iter().map(|old| (old.seed, old)).collect();
    for new in recorded::read::<Recording>(seen)? {
        by_seed.insert(new.seed, Recording { checksum: Some(checksum(&script(new.seed))), ..new });
    }
    let all: Vec<Recording> = by_seed.into_values().collect();
    for batch in all.chunk_by(|left, right| left.seed / BATCH_SIZE == right.seed / BATCH_SIZE) {
        let name = format!("batch-{}.jsonl", batch[0].seed / BATCH_SIZE);
        recorded::write(&recorded::path(RECORDINGS).join(name), batch)?;
    }
    let results = compare(&all)?;
    fs::write(recorded::path(RESULTS), recorded::results_text(&results)?)?;
    Ok(results.summary())
}

fn saved() -> Outcome<Vec<Recording>> {
    let mut all: Vec<Recording> = Vec::new();
    for entry in fs::read_dir(recorded::path(RECORDINGS))? {
        all.extend(recorded::read(&entry?.path())?);
    }
    all.sort_by_key(|recording| recording.seed);
    Ok(all)
}

/// Leaves out the waits, which the real cluster ignores.
fn checksum(script: &str) -> i32 {
    murmur2(script.lines().filter(|line| !line.starts_with("wait ")).collect::<String>().as_bytes())
}

/// Fails with every script that has an unexplained difference.
fn compare(recordings: &[Recording]) -> Outcome<Results> {
    let known = KnownDifferences::read()?;
    let oldest = recordings.iter().min_by_key(|recording| &recording.date).ok_or("no script was recorded")?;
    let mut results = Results {
        kafka: oldest.kafka.clone(),
        date: oldest.date.clone(),
        command: "./lab interop random",
        scripts: recordings.len(),
        share_scripts: recordings.iter().filter(|recording| recording.seed >= FIRST_SHARE_SEED).count(),
        ..Results::default()
    };
    let mut report = String::new();
    for recording in recordings {
        let (name, text) = (format!("seed {}", recording.seed), script(recording.seed));
        if recording.kafka != oldest.kafka || recording.checksum.is_some_and(|saved| saved != checksum(&text)) {
            return Err(format!("the recording of {name} is out of date: run ./lab interop random --write").into());
        }
        match comparison::first_divergence(&text, &recording.marks) {
            Ok(None) => {
                results.agreed += 1;
                results.observations += recording.marks.iter().map(Facts::len).sum::<usize>();
            }
            Ok(Some(divergence)) => {
                let reason = |fact: &String| known.reason(&name, &divergence.mark, fact).map(str::to_owned);
                match divergence.facts().into_iter().map(reason).collect::<Option<Vec<_>>>() {
                    Some(reasons) => results.differences.extend(reasons),
                    None => writeln!(report, "# {name} differs at {}\n{divergence}", divergence.mark)?,
                }
            }
            Err(error) => writeln!(report, "# {name} can't be played: {error}\n")?,
        }
    }
    if report.is_empty() {
        Ok(results)
    } else {
        Err(format!("a real cluster and the lab differ\n\n{report}{}", results.summary()).into())
    }
}

impl Results {
    fn summary(&self) -> String {
        format!("{} of {} scripts agree, with {} observations", self.agreed, self.scripts, self.observations)
    }
}
