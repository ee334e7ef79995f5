//! The story with its repetitions folded.
//!
//! Lines that differ only in their offsets, counts and records have the same *pattern*. A long stretch without a new
//! pattern is folded. That takes one pass, and works for cycles that interleave, as retries and steady traffic do.

use super::partitions::{with_partitions, without_partition};
use super::{Noun, Span, count, story};
use crate::command::Command;
use crate::event::{
    ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent, ProducerEvent, ReplicaEvent,
};
use crate::ids::{Endpoint, MessageKind};
use crate::world::{Body, Message};
use std::collections::BTreeMap;
use std::fmt;

/// A pattern is shown this often before it counts as repetition.
const SHOWN_FIRST: usize = 2;
/// A fold has to save this many lines.
const MIN_LINES_SAVED: usize = 16;

/// A part of a folded story. It prints as one or more lines, each with its newline.
#[derive(Debug)]
pub enum Passage<'a> {
    Line(&'a Event),
    Folded(Fold<'a>),
}

/// A stretch of the story that only repeats earlier lines.
#[derive(Debug)]
pub struct Fold<'a> {
    pub events: Vec<&'a Event>,
    /// Each pattern other than routine traffic: its last occurrence and its count.
    pub patterns: Vec<(&'a Event, usize)>,
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Pattern {
    /// A step of ordinary traffic. These are most of a run, so they are recognised without writing their sentences.
    Routine(&'static str, Option<MessageKind>, Option<Endpoint>),
    Text(String),
}

/// The story of these events, without bookkeeping and with repetitions folded.
#[must_use]
pub fn folded_story<'a>(events: impl IntoIterator<Item = &'a Event>) -> Vec<Passage<'a>> {
    let mut passages = Vec::new();
    // Each pattern's number, and how often it has occurred.
    let mut seen: BTreeMap<Pattern, (usize, usize)> = BTreeMap::new();
    let mut stretch = Vec::new();
    for event in events {
        if matches!(&event.kind, EventKind::Commanded(command) if !is_workload(command)) {
            // What follows a fault or a change is news again.
            end_stretch(&mut stretch, &mut passages);
            seen.clear();
        }
        if event.kind.is_bookkeeping() {
            continue;
        }
        let (pattern, next) = (routine(event).unwrap_or_else(|| Pattern::Text(outline(event))), seen.len());
        let is_listed = matches!(pattern, Pattern::Text(_));
        let (number, occurrences) = seen.entry(pattern).or_insert((next, 0));
        *occurrences += 1;
        if *occurrences > SHOWN_FIRST {
            stretch.push((event, is_listed.then_some(*number)));
        } else {
            end_stretch(&mut stretch, &mut passages);
            passages.push(Passage::Line(event));
        }
    }
    end_stretch(&mut stretch, &mut passages);
    passages
}

fn end_stretch<'a>(stretch: &mut Vec<(&'a Event, Option<usize>)>, passages: &mut Vec<Passage<'a>>) {
    let mut patterns = BTreeMap::new();
    for (event, number) in stretch.iter().filter_map(|(event, number)| Some((*event, (*number)?))) {
        let (last, count) = patterns.entry(number).or_insert((event, 0));
        (*last, *count) = (event, *count + 1);
    }
    let events = stretch.drain(..).map(|(event, _)| event);
    if events.len() > patterns.len() + MIN_LINES_SAVED {
        passages.push(Passage::Folded(Fold { events: events.collect(), patterns: patterns.into_values().collect() }));
    } else {
        passages.extend(events.map(Passage::Line));
    }
}

fn is_workload(command: &Command) -> bool {
    ["send", "flush", "wait", "step", "mark", "poll", "commit", "transaction", "add-offsets"].contains(&command.word())
}

fn routine(event: &Event) -> Option<Pattern> {
    let of_message = |step, message: &Message| {
        let is_client = |end: &Endpoint| matches!(end, Endpoint::Producer(_) | Endpoint::Consumer(_));
        Pattern::Routine(step, Some(message.id.kind), [message.id.from, message.id.to].into_iter().find(is_client))
    };
    let (step, client) = match &event.kind {
        EventKind::Network(NetworkEvent::MessageSent { message, .. })
            if message.parts().all(|(_, body)| is_routine(body)) =>
        {
            return Some(of_message("send", message));
        }
        EventKind::Network(NetworkEvent::MessageDelivered { message }) => return Some(of_message("deliver", message)),
        EventKind::Producer(producer, ProducerEvent::RecordAccumulated { .. }) => {
            ("accumulate", Some((*producer).into()))
        }
        EventKind::Producer(producer, ProducerEvent::Acknowledged { .. }) => ("acknowledge", Some((*producer).into())),
        EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { .. }) => ("read", Some((*consumer).into())),
        EventKind::Consumer(consumer, ConsumerEvent::RowChanged { .. } | ConsumerEvent::RowLeft { .. }) => {
            ("apply", Some((*consumer).into()))
        }
        EventKind::Log(LogEvent::BatchAppended { .. }) => ("append", None),
        EventKind::Log(LogEvent::BatchCopied { .. }) => ("copy", None),
        EventKind::Replica(ReplicaEvent::FollowerNoted { .. }) => ("note", None),
        EventKind::Replica(ReplicaEvent::RequestParked { .. }) => ("park", None),
        EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { .. }) => ("advance", None),
        EventKind::Replica(ReplicaEvent::HighWatermarkLearned { .. }) => ("learn", None),
        EventKind::Group(GroupEvent::OffsetCommitted { .. }) => ("commit", None),
        EventKind::Consumer(_, ConsumerEvent::CommitConfirmed { .. }) => ("confirm", None),
        _ => return None,
    };
    Some(Pattern::Routine(step, None, client))
}

fn is_routine(body: &Body) -> bool {
    match body {
        Body::Produce { .. } | Body::Fetch { .. } | Body::OffsetCommit { .. } => true,
        Body::ProduceResponse { answer, .. } | Body::OffsetCommitResponse { answer, .. } => answer.is_ok(),
        Body::FetchResponse { answer: Ok(fetched), .. } => fetched.diverging.is_none(),
        _ => false,
    }
}

/// The event's sentence without its numbers and records. Who acts is kept, and so is who is in an ISR.
fn outline(event: &Event) -> String {
    let quotes_records = matches!(
        event.kind,
        EventKind::Producer(_, ProducerEvent::SendWillBeRetried { .. })
            | EventKind::Network(NetworkEvent::MessageDropped { .. })
    );
    let lists_brokers = matches!(
        event.kind,
        EventKind::Controller(ControllerEvent::MetadataAppended { .. })
            | EventKind::Replica(ReplicaEvent::IsrCommitted { .. })
    );
    let mut text = String::new();
    for span in without_partition(event, story(event)).spans {
        match span {
            Span::Noun(Noun::Data, _) if quotes_records => {}
            Span::Plain(words) | Span::Noun(Noun::Data | Noun::Aside(_), words) if !lists_brokers => {
                text.extend(words.chars().filter(|letter| !letter.is_ascii_digit()));
            }
            Span::Plain(words) | Span::Noun(_, words) => text.push_str(&words),
        }
    }
    text
}

impl fmt::Display for Passage<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sentence = |event| with_partitions(event, story(event));
        let Fold { events, patterns } = match self {
            Passage::Line(event) => return writeln!(f, "{:>10}  {}", event.tick.to_string(), sentence(event)),
            Passage::Folded(fold) => fold,
        };
        let (Some(first), Some(last)) = (events.first(), events.last()) else { return Ok(()) };
        write!(
            f,
            "{:>10}  … {} like those above, until {}",
            first.tick.to_string(),
            count(events.len(), "more line"),
            last.tick
        )?;
        let (mut sent, mut acknowledged, mut read) = (0, 0, 0);
        for event in events {
            match &event.kind {
                EventKind::Producer(_, ProducerEvent::RecordAccumulated { .. }) => sent += 1,
                EventKind::Producer(_, ProducerEvent::Acknowledged { records, .. }) => acknowledged += records.len(),
                EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => read += records.len(),
                _ => {}
            }
        }
        let totals = [(sent, "sent"), (acknowledged, "acknowledged"), (read, "read")];
        for (index, (total, what)) in totals.into_iter().filter(|(total, _)| *total > 0).enumerate() {
            write!(f, "{} {} {what}", if index == 0 { ":" } else { "," }, count(total, "record"))?;
        }
        writeln!(f, ".")?;
        patterns.iter().try_for_each(|(event, count)| writeln!(f, "{count:>17} × {}", sentence(event)))
    }
}
