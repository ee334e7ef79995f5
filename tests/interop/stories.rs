//! Holds what was seen on a real cluster against the lab's runs of the same scripts, mark by mark.

use crate::Outcome;
use crate::facts::{Facts, facts};
use crate::recorded::{self, KnownDifferences};
use kafka_lab::command::Command;
use kafka_lab::event::{ControllerEvent, EventKind};
use kafka_lab::timeline::{Moment, Run};
use kafka_lab::world::MetadataRecord;
use kafka_lab_sim::command::Script;
use serde::{Deserialize, Serialize};
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

const RECORDINGS: &str = "interop/recorded/stories.jsonl";
const RESULTS: &str = "results/stories.json";

/// A broker sends its heartbeats two seconds apart, so a controller may hear of a fault that much sooner or later. A
/// busy machine takes the third.
const CLOCK_MS: i64 = 3_000;

/// As much more where the controllers elect one of them first: time-outs are drawn, and a vote may be split.
const QUORUM_MS: i64 = 6_000;

/// What the part with the brokers notes.
#[derive(Serialize, Deserialize)]
struct Seen {
    story: String,
    /// The version of Kafka that played it, and the day.
    kafka: String,
    date: String,
    marks: Vec<SeenMark>,
}

#[derive(Serialize, Deserialize)]
struct SeenMark {
    mark: String,
    facts: Facts,
    led: Option<Led>,
}

/// How long after an act the last leader was written down.
#[derive(Serialize, Deserialize)]
struct Led {
    after: String,
    ms: i64,
    /// The controllers elected one of them in between.
    #[serde(skip)]
    by_new_controller: bool,
}

/// What the conformance page shows: `web/pack/src/conformance.rs` reads it.
#[derive(Serialize)]
struct Stories {
    kafka: String,
    date: String,
    command: String,
    played: Vec<Played>,
}

#[derive(Serialize)]
struct Played {
    story: String,
    says: String,
    marks: Vec<Compared>,
}

#[derive(Serialize)]
struct Compared {
    mark: String,
    agreed: usize,
    differences: Vec<Difference>,
    #[serde(skip_serializing_if = "Option::is_none")]
    led: Option<LedInBoth>,
}

#[derive(Serialize)]
struct Difference {
    fact: String,
    kafka: String,
    lab: String,
    reason: String,
}

#[derive(Serialize)]
struct LedInBoth {
    after: String,
    kafka_ms: i64,
    lab_ms: i64,
}

fn script_path(story: &str) -> PathBuf {
    recorded::path(&format!("interop/scripts/{story}.lab"))
}

/// Compares the lab with the recordings in a file.
pub(crate) fn check(seen: &Path) -> Outcome<String> {
    Ok(compare(&recorded::read(seen)?)?.summary())
}

/// Adds the recordings in a file to the repository's, then compares the lab with all of them.
pub(crate) fn write(seen: &Path) -> Outcome<String> {
    let mut all: Vec<Seen> = recorded::read(seen)?;
    all.extend(recorded::read(&recorded::path(RECORDINGS))?);
    all.retain(|seen| script_path(&seen.story).exists());
    all.sort_by(|left, right| left.story.cmp(&right.story));
    all.dedup_by(|old, new| old.story == new.story);
    recorded::write(&recorded::path(RECORDINGS), &all)?;
    let stories = compare(&all)?;
    fs::write(recorded::path(RESULTS), recorded::results_text(&stories)?)?;
    Ok(stories.summary())
}

/// Fails with every unexplained difference.
fn compare(recordings: &[Seen]) -> Outcome<Stories> {
    let known = KnownDifferences::read()?;
    let oldest = recordings.iter().min_by_key(|seen| &seen.date).ok_or("no story was recorded")?;
    let (mut played, mut unexplained) = (Vec::new(), String::new());
    for seen in recordings {
        if seen.kafka != oldest.kafka {
            return Err(format!("some stories were played with Kafka {}: play them all", oldest.kafka).into());
        }
        let story = play(seen, &known)?;
        for compared in &story.marks {
            for Difference { fact, kafka, lab, .. } in compared.differences.iter().filter(|at| at.reason.is_empty()) {
                write!(unexplained, "\n{}, {}: {fact}\n  Kafka  {kafka}\n  lab    {lab}", story.story, compared.mark)?;
            }
        }
        played.push(story);
    }
    if !unexplained.is_empty() {
        return Err(format!("a real cluster and the lab differ:{unexplained}").into());
    }
    let command = "./lab interop cluster --write".to_owned();
    Ok(Stories { kafka: oldest.kafka.clone(), date: oldest.date.clone(), command, played })
}

impl Stories {
    fn summary(&self) -> String {
        let marks = || self.played.iter().flat_map(|story| &story.marks);
        let facts: usize = marks().map(|compared| compared.agreed).sum();
        format!("{} stories, {} marks, {facts} answers agree", self.played.len(), marks().count())
    }
}

fn play(seen: &Seen, known: &KnownDifferences) -> Outcome<Played> {
    let text = fs::read_to_string(script_path(&seen.story))?;
    let says = text.lines().next().and_then(|line| line.strip_prefix("# ")).unwrap_or_default().to_owned();
    let parsed = Script::parse(&text);
    if let Some(problem) = parsed.problems.first() {
        return Err(format!("{}: {problem:?}", seen.story).into());
    }
    let run = Run::play(&parsed.script);
    let mut marks = Vec::new();
    for at in &seen.marks {
        let moment = run.moment_of_mark(&at.mark).ok_or_else(|| format!("{} has no mark {}", seen.story, at.mark))?;
        let mut compared = compare_facts(&at.facts, &facts(&run, moment));
        compare_led(at.led.as_ref(), led(&run, moment).as_ref(), &mut compared);
        let reason = |fact: &str| known.reason(&seen.story, &at.mark, fact).unwrap_or_default().to_owned();
        compared.differences.iter_mut().for_each(|difference| difference.reason = reason(&difference.fact));
        marks.push(Compared { mark: at.mark.clone(), ..compared });
    }
    Ok(Played { story: seen.story.clone(), says, marks })
}

fn compare_facts(kafka: &Facts, lab: &Facts) -> Compared {
    let names = kafka.keys().chain(lab.keys().filter(|name| !kafka.contains_key(*name)));
    let mut compared = Compared { mark: String::new(), agreed: 0, differences: Vec::new(), led: None };
    for name in names {
        let value = |facts: &Facts| facts.get(name).cloned().unwrap_or_default();
        if kafka.get(name) == lab.get(name) {
            compared.agreed += 1;
        } else {
            compared.differences.push(differ(name, value(kafka), value(lab)));
        }
    }
    compared
}

fn differ(fact: &str, kafka: String, lab: String) -> Difference {
    Difference { fact: fact.to_owned(), kafka, lab, reason: String::new() }
}

/// Times are the same if they are as near as the clocks behind them allow.
fn compare_led(kafka: Option<&Led>, lab: Option<&Led>, compared: &mut Compared) {
    match (kafka, lab) {
        (None, None) => {}
        (Some(kafka), Some(lab)) if kafka.after == lab.after && (kafka.ms - lab.ms).abs() <= bound_ms(lab) => {
            compared.agreed += 1;
            compared.led = Some(LedInBoth { after: lab.after.clone(), kafka_ms: kafka.ms, lab_ms: lab.ms });
        }
        _ => {
            let told =
                |led: Option<&Led>| led.map_or_else(String::new, |led| format!("{} ms after {}", led.ms, led.after));
            compared.differences.push(differ("when the leader was elected", told(kafka), told(lab)));
        }
    }
}

fn bound_ms(lab: &Led) -> i64 {
    if lab.by_new_controller { CLOCK_MS + QUORUM_MS } else { CLOCK_MS }
}

/// When the leader of this moment was written down.
fn led(run: &Run, moment: Moment) -> Option<Led> {
    let events = &run.events()[..moment];
    let elects = |kind: &EventKind| match kind {
        EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) => {
            matches!(&**record, MetadataRecord::PartitionChange { elected: Some(_), .. })
        }
        _ => false,
    };
    let watched = run.world_at(moment).default_partition().id;
    let elected =
        events.iter().rposition(|event| elects(&event.kind) && event.partition.is_none_or(|id| id == watched))?;
    let act = |kind: &EventKind| match kind {
        EventKind::Commanded(command) if is_act(command) => Some(command.unscoped().to_string()),
        _ => None,
    };
    let from = events[..elected].iter().rposition(|event| act(&event.kind).is_some())?;
    let is_new = |kind: &EventKind| match kind {
        EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) => {
            matches!(&**record, MetadataRecord::LeaderChange { .. })
        }
        _ => false,
    };
    Some(Led {
        after: act(&events[from].kind)?,
        ms: events[elected].tick.0 - events[from].tick.0,
        by_new_controller: events[from..elected].iter().any(|event| is_new(&event.kind)),
    })
}

/// It does something to the cluster.
fn is_act(command: &Command) -> bool {
    let others = ["cluster", "network", "producer", "consumer", "send", "wait", "mark"];
    !others.contains(&command.word())
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect_file;

    #[test]
    fn the_lab_agrees_with_every_recorded_story() -> Outcome<()> {
        let recordings = recorded::read(&recorded::path(RECORDINGS))?;
        let scripts = fs::read_dir(recorded::path("interop/scripts"))?.count();
        assert_eq!(recordings.len(), scripts, "record new stories with ./lab interop cluster --write STORY");
        let stories = compare(&recordings).unwrap_or_else(|report| panic!("{report}"));
        expect_file![recorded::path(RESULTS)].assert_eq(&recorded::results_text(&stories)?);
        Ok(())
    }
}
