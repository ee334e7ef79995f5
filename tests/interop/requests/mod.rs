//! The differential test: a seed gives a sequence of requests, which the lab has to answer as a real Kafka does.
//!
//! `record` plays a sequence against a broker that `Requests.java` has just started. `check` plays it against the lab,
//! and compares every field of every response. `request-differences.csv` lists what may differ.

/// A struct literal for `kafka-protocol`'s non-exhaustive types. The other fields keep their defaults.
macro_rules! message {
    ($($type:ident)::+ { $($field:ident $(: $value:expr)?),* $(,)? }) => {{
        let mut message = $($type)::+::default();
        $(message.$field = message!(@value $field $($value)?);)*
        message
    }};
    (@value $field:ident) => { $field };
    (@value $field:ident $value:expr) => { $value };
}

mod fields;
mod generator;
mod session;
mod target;

use crate::{Outcome, recorded};
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use regex::Regex;
use serde::Deserialize;
use serde_json::Value;
use session::Exchange;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs::{self, File};
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use target::{Kafka, Lab};

const SAMPLE: &str = "interop/recorded/requests";
/// The seeds below this are recorded in the repository.
const SAMPLE_SEEDS: u64 = 3;
const LISTED_PERCENT_MAX: usize = 5;

fn file(folder: &Path, seed: u64) -> PathBuf {
    folder.join(format!("{seed}.json.gz"))
}

pub(crate) fn record(seed: u64, port: u16, folder: &Path) -> Outcome<String> {
    let exchanges = generator::play(&mut Kafka::on_port(port), seed)?;
    let mut packed = GzEncoder::new(Vec::new(), Compression::best());
    packed.write_all(&serde_json::to_vec(&exchanges)?)?;
    fs::write(file(folder, seed), packed.finish()?)?;
    Ok(format!("seed {seed}: {} requests", exchanges.len()))
}

fn read(folder: &Path) -> Outcome<BTreeMap<u64, Vec<Exchange>>> {
    let mut recordings = BTreeMap::new();
    for entry in fs::read_dir(folder)? {
        let (name, mut json) = (entry?.file_name(), Vec::new());
        let seed = name.to_string_lossy().trim_end_matches(".json.gz").parse()?;
        GzDecoder::new(File::open(file(folder, seed))?).read_to_end(&mut json)?;
        recordings.insert(seed, serde_json::from_slice(&json)?);
    }
    Ok(recordings)
}

pub(crate) fn check(folder: &Path) -> Outcome<String> {
    compare(&read(folder)?)
}

pub(crate) fn write(folder: &Path) -> Outcome<String> {
    let summary = check(folder)?;
    for seed in (0..SAMPLE_SEEDS).filter(|seed| file(folder, *seed).exists()) {
        fs::copy(file(folder, seed), file(&recorded::path(SAMPLE), seed))?;
    }
    Ok(summary)
}

/// A row of `request-differences.csv`. Its columns are regular expressions, apart from the reason.
#[derive(Deserialize)]
struct Listed {
    api: String,
    field: String,
    kafka: String,
    lab: String,
}

/// Matches the text of the differences that are listed.
fn listed_differences() -> Outcome<Regex> {
    let mut rows = Vec::new();
    for row in csv::Reader::from_path(recorded::path("interop/request-differences.csv"))?.deserialize() {
        let Listed { api, field, kafka, lab } = row?;
        rows.push(format!("(?:{api}) (?:{field}): Kafka has (?:{kafka}), the lab (?:{lab})"));
    }
    Ok(Regex::new(&format!("^(?:{})$", rows.join("|")))?)
}

fn find_differences(path: &str, kafka: Option<&Value>, lab: Option<&Value>, found: &mut Vec<String>) {
    match (kafka, lab) {
        _ if kafka == lab => {}
        (Some(Value::Object(kafka)), Some(Value::Object(lab))) => {
            for name in kafka.keys().chain(lab.keys()).collect::<BTreeSet<_>>() {
                find_differences(&format!("{path}/{name}"), kafka.get(name), lab.get(name), found);
            }
        }
        _ => {
            let [kafka, lab] = [kafka, lab].map(|it| it.map_or("nothing".into(), Value::to_string));
            found.push(format!("{path}: Kafka has {kafka}, the lab {lab}"));
        }
    }
}

fn compare(recordings: &BTreeMap<u64, Vec<Exchange>>) -> Outcome<String> {
    let (listed, mut report, mut apis) = (listed_differences()?, String::new(), BTreeSet::new());
    let (mut total, mut excused, mut wrong) = (0, 0, 0);
    for (seed, recording) in recordings {
        let played = generator::play(&mut Lab::start(), *seed)?;
        for index in 0..recording.len().max(played.len()) {
            let pair = recording.get(index).zip(played.get(index));
            let Some((kafka, lab)) = pair.filter(|(kafka, lab)| kafka.api == lab.api) else {
                writeln!(report, "seed {seed}: from request {index} on, the recording is of other requests")?;
                break;
            };
            let mut found = Vec::new();
            find_differences(&format!("{} ", lab.api), Some(&kafka.response), Some(&lab.response), &mut found);
            let differs = !found.is_empty();
            found.retain(|it| !listed.is_match(it));
            if !found.is_empty() {
                writeln!(report, "seed {seed}, request {index}, v{}: {:.1500}", lab.version, lab.request.to_string())?;
                found.iter().try_for_each(|it| writeln!(report, "    {it:.600}"))?;
                wrong += 1;
            }
            (total, excused) = (total + 1, excused + usize::from(differs && found.is_empty()));
            apis.insert(&kafka.api);
        }
    }
    let summary = format!(
        "{total} requests of {} APIs: {} agree, {excused} have a listed difference, and {wrong} have another",
        apis.len(),
        total - excused - wrong
    );
    if total > 0 && report.is_empty() && excused * 100 <= total * LISTED_PERCENT_MAX {
        Ok(summary)
    } else {
        Err(format!("{report}{summary}. At most {LISTED_PERCENT_MAX}% may have a listed one.").into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lab_answers_the_recorded_requests_as_kafka_did() -> Outcome<()> {
        let recordings = read(&recorded::path(SAMPLE))?;
        assert!(recordings.keys().copied().eq(0..SAMPLE_SEEDS));
        compare(&recordings).unwrap_or_else(|report| panic!("{report}"));
        Ok(())
    }

    #[test]
    fn a_difference_is_only_excused_with_the_listed_values() -> Outcome<()> {
        let is_listed = |field: &str, kafka: Value, lab: Value| {
            let mut found = Vec::new();
            let [kafka, lab] = [kafka, lab].map(|it| serde_json::json!({ field: it }));
            find_differences("Fetch ", Some(&kafka), Some(&lab), &mut found);
            listed_differences().map(|listed| listed.is_match(&found[0]))
        };
        assert!(is_listed("session_id", "(some)".into(), 0.into())?);
        assert!(!is_listed("session_id", 0.into(), "(some)".into())?);
        assert!(!is_listed("error_code", 3.into(), 0.into())?);
        Ok(())
    }
}
