//! The programs of scene 01a: what the lab says that they store and print, by the run that the scene plays.

use std::path::Path;
use std::sync::Arc;

use kafka_lab::command::Script;
use kafka_lab::event::{ConsumerEvent, Event, EventKind, ProducerEvent};
use kafka_lab::ids::RecordId;
use kafka_lab::timeline::Run;
use kafka_lab_picture::frame::readable;

use crate::{Outcome, stored};

const SCRIPT: &str = include_str!("../../web/content/01a/script.lab");

/// What a program prints: the sender the offset of its first record, the reader what it gets until it commits, and what
/// it gets once it has started again.
pub(crate) fn printed(program: &str) -> Outcome<String> {
    let run = played()?;
    let restarted =
        |event: &Arc<Event>| matches!(event.kind, EventKind::Consumer(_, ConsumerEvent::ConsumerRestarted { .. }));
    let committed =
        |event: &Arc<Event>| matches!(event.kind, EventKind::Consumer(_, ConsumerEvent::CommitConfirmed { .. }));
    let events = run.events();
    let after_restart = events.iter().position(restarted).ok_or("nobody restarts in the scene")?;
    let until_commit = events.iter().position(committed).ok_or("nobody commits in the scene")?;
    let lines = match program {
        "send" => vec![first_offset(events)?.to_string()],
        "read" => read(&run, &events[..until_commit]),
        "restarted" => read(&run, &events[after_restart..]),
        _ => return Err(format!("there is no program `{program}`: send, read, restarted").into()),
    };
    Ok(lines.join("\n"))
}

/// Holds the records that the broker has of a topic against those of the scene, partition by partition.
pub(crate) fn check(data: &Path, topic: &str) -> Outcome<String> {
    let broker: Vec<(u16, String)> = stored::of_topic(data, topic)?
        .into_iter()
        .flat_map(|(partition, batch)| batch.records.into_iter().map(move |record| (partition, record)))
        .map(|(partition, record)| (partition, said(record.key.as_deref(), record.value.as_deref())))
        .collect();
    let run = played()?;
    let mut lab: Vec<(u16, String)> = run.events().iter().filter_map(accumulated).collect();
    lab.sort_by_key(|(partition, _)| *partition);
    if broker != lab {
        return Err(format!("{topic}: the broker has {broker:?}, the lab {lab:?}").into());
    }
    Ok(format!("{} records, each where the lab has it", broker.len()))
}

fn played() -> Outcome<Run> {
    let parsed = Script::parse(SCRIPT);
    match parsed.problems.first() {
        Some(problem) => Err(format!("the lab does not understand the scene's script: {problem:?}").into()),
        None => Ok(Run::play(&parsed.script)),
    }
}

/// A record that was handed to the producer, and its partition.
fn accumulated(event: &Arc<Event>) -> Option<(u16, String)> {
    match &event.kind {
        EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
            let text = |text: &Option<String>| text.clone().map(String::into_bytes);
            Some((event.partition?.index, said(text(&record.key).as_deref(), text(&record.value).as_deref())))
        }
        _ => None,
    }
}

/// Where the record is stored that was handed over first.
fn first_offset(events: &[Arc<Event>]) -> Outcome<i64> {
    let of_first = |event: &Arc<Event>| match &event.kind {
        EventKind::Producer(_, ProducerEvent::Acknowledged { records, base, .. }) => {
            let place = records.iter().position(|record| record.count == 1)?;
            Some(base.0 + i64::try_from(place).ok()?)
        }
        _ => None,
    };
    events.iter().find_map(of_first).ok_or_else(|| "the first record is never acknowledged".into())
}

/// What a consumer got in these events.
fn read(run: &Run, events: &[Arc<Event>]) -> Vec<String> {
    let of = |record: &RecordId| {
        run.events().iter().find_map(|event| match &event.kind {
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record: sent, .. }) if sent.name == *record => {
                accumulated(event)
            }
            _ => None,
        })
    };
    let read = events.iter().filter_map(|event| match &event.kind {
        EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => Some(records),
        _ => None,
    });
    // The programs print the value.
    let value = |said: String| said.split_once(' ').map(|(_, value)| value.to_owned());
    read.flatten().filter_map(|(_, record)| of(record)).filter_map(|(_, said)| value(said)).collect()
}

/// A record as text.
fn said(key: Option<&[u8]>, value: Option<&[u8]>) -> String {
    let text = |bytes: Option<&[u8]>| bytes.map_or_else(|| String::from("null"), readable);
    format!("{} {}", text(key), text(value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_scene_says_what_its_programs_print() {
        let printed = ["send", "read", "restarted"].map(|program| printed(program).expect("it plays"));
        assert_eq!(printed, ["0", "+10", "+40"]);
    }
}
