//! Adds things to a picture together with their text for screen readers, so that the two can't disagree.

use std::fmt::Display;
use std::ops::Range;

use crate::frame::picture::{Annotation, Counter, Host, Instrument, Parcel, Tone, Verdict};
use crate::frame::{Frame, TapeId};
use crate::ids::{Endpoint, Offset};
use crate::words::{Sentence, partition_name, sentence_case};

/// Stands in for a value that doesn't exist yet.
pub(super) const NO_VALUE: &str = "–";

pub(super) fn name(frame: &Frame, node: impl Into<Endpoint>) -> String {
    match node.into() {
        Endpoint::Broker(id) => format!("broker {id}"),
        node => frame.names.resolve(node),
    }
}

/// "ada +50".
pub(super) fn record_name(record: &Parcel) -> String {
    let value = record.value.as_deref().unwrap_or("null");
    record.key.as_ref().map_or_else(|| value.to_owned(), |key| format!("{key} {value}"))
}

pub(super) fn caption(frame: &mut Frame, text: impl Into<String>) {
    frame.caption = Sentence::new().say(text);
}

pub(super) fn speak(frame: &mut Frame, host: &Host, text: &str) {
    let owner = match host {
        Host::Node(node) => name(frame, *node),
        Host::Log(TapeId::Broker(id)) => format!("broker {id}'s log"),
        Host::Log(TapeId::Partition(id)) => partition_name(*id),
        _ => return frame.picture.spoken.push(format!("{text}.")),
    };
    frame.picture.spoken.push(format!("{owner}: {text}."));
}

/// Removes a body's small print, to make room for instruments.
pub(super) fn clear_notes(frame: &mut Frame, node: impl Into<Endpoint>) {
    let node = node.into();
    frame.actors.iter_mut().filter(|actor| actor.id == node).for_each(|actor| actor.lines.clear());
}

/// Whether a client or controller is still in the frame.
pub(super) fn is_drawn(frame: &Frame, node: impl Into<Endpoint>) -> bool {
    let node = node.into();
    frame.actors.iter().any(|actor| actor.id == node)
}

pub(super) fn counter(frame: &mut Frame, host: impl Into<Host>, label: &str, value: Option<impl Display>, tone: Tone) {
    let host = host.into();
    let counter = match value {
        Some(value) => {
            speak(frame, &host, &format!("{label} {value}"));
            Counter::new(label, value, tone)
        }
        None => Counter::new(label, NO_VALUE, Tone::Quiet),
    };
    frame.picture.add(host, Instrument::Counter(counter));
}

/// `fill` is the value and its maximum.
pub(super) fn gauge(frame: &mut Frame, host: impl Into<Host>, label: &str, text: String, fill: (i64, i64), tone: Tone) {
    let (host, (value, max)) = (host.into(), fill);
    speak(frame, &host, format!("{label} {text}").trim());
    frame.picture.add(host, Instrument::Gauge { label: label.into(), text, value: value.min(max).max(0), max, tone });
}

pub(super) fn note(frame: &mut Frame, host: impl Into<Host>, text: String, tone: Tone) {
    let host = host.into();
    speak(frame, &host, &text);
    frame.picture.add(host, Instrument::Note { text, tone });
}

/// Ignores empty ranges.
pub(super) fn annotate(frame: &mut Frame, log: &TapeId, annotation: Annotation) {
    let text = match &annotation {
        Annotation::Span { offsets, label, .. } | Annotation::Region { offsets, label, .. } => {
            match offsets.end.0 - offsets.start.0 {
                ..=0 => return,
                1 => format!("offset {}, {label}", offsets.start),
                _ => format!("offsets {} to {}, {label}", offsets.start, offsets.end.plus(-1)),
            }
        }
        Annotation::Cut { at, label, .. } => format!("offset {at}, {label}"),
        Annotation::Stamp { at, lines, .. } => format!("offset {at}, {}", lines.join(", ")),
        Annotation::Ghost { at, record } => format!("{} is missing from offset {at}", record_name(record)),
        Annotation::Truncation { at, dropped, label } => {
            let records = dropped.iter().map(|(record, _)| format!(", dropping {}", record_name(record)));
            format!("offset {at}, {label}{}", records.collect::<String>())
        }
        Annotation::Replacement { old, new, key } => format!("{key} at offset {old} is replaced by offset {new}"),
        Annotation::Ring { .. } | Annotation::EpochEnd { .. } => return frame.picture.annotate(log, annotation),
    };
    speak(frame, &Host::Log(log.clone()), &text);
    frame.picture.annotate(log, annotation);
}

pub(super) fn span(frame: &mut Frame, log: &TapeId, offsets: Range<Offset>, label: impl Into<String>, tone: Tone) {
    annotate(frame, log, Annotation::Span { offsets, label: label.into(), tone });
}

/// A verdict without an arrow or a record.
pub(super) fn headline(to: impl Into<Endpoint>, text: impl Into<String>, detail: String, tone: Tone) -> Verdict {
    Verdict { from: None, to: to.into(), record: None, blocked: false, headline: text.into(), detail, tone }
}

/// Also makes the verdict the caption.
pub(super) fn verdict(frame: &mut Frame, verdict: Verdict) {
    let text = uncaptioned_verdict(frame, verdict);
    caption(frame, text);
}

/// Returns the verdict as a sentence.
pub(super) fn uncaptioned_verdict(frame: &mut Frame, mut verdict: Verdict) -> String {
    let mut text = match &mut verdict.record {
        Some(record) => {
            // It is a copy, so the record itself stays in its log.
            record.record = None;
            format!("{}: {}", record_name(record), verdict.headline)
        }
        None => sentence_case(verdict.headline.clone()),
    };
    if !verdict.detail.is_empty() {
        text = format!("{text} ({})", verdict.detail);
    }
    if !text.ends_with('?') {
        text.push('.');
    }
    frame.picture.spoken.push(text.clone());
    frame.picture.verdicts.push(verdict);
    text
}
