//! What a part's judge has found in a run, as that run's picture shows it.
//!
//! A scene's ideas were written for Kafka's own decisions. They give Kafka's reason for a refusal, and draw every
//! refusal, cut and cleaning in red. In a round, red has to mean harm.

use kafka_lab_analysis::words::{Noun, sentence_case};
use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::picture::{Annotation, Instrument, Parcel, ParcelState, Tone, Verdict};
use kafka_lab_picture::frame::{Frame, TapeId};
use kafka_lab_sim::world::ErrorCode;

/// The errors that stand in for a part's refusal, whatever its reason was.
const REFUSALS: [ErrorCode; 3] =
    [ErrorCode::NotEnoughReplicas, ErrorCode::NotEnoughReplicasAfterAppend, ErrorCode::InvalidProducerEpoch];

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ruling {
    Harmless,
    /// The ideas show the harm by themselves.
    Harmful,
    Marked {
        at: Endpoint,
        text: String,
    },
}

impl Ruling {
    /// It never removes what an idea has found to be lost, doubled or stale.
    pub fn apply(&self, frame: &mut Frame, is_over: bool) {
        self.drop_reasons(frame);
        match self {
            Ruling::Harmless if is_over => calm(frame),
            Ruling::Marked { at, text } if is_over => mark(frame, *at, text),
            _ => {}
        }
    }

    fn drop_reasons(&self, frame: &mut Frame) {
        let picture = &mut frame.picture;
        for verdict in &mut picture.verdicts {
            if REFUSALS.iter().any(|error| verdict.detail == error.name()) {
                picture.spoken.retain(|line| !line.contains(&verdict.detail));
                picture.spoken.push("The write was refused.".to_owned());
                verdict.headline = "refused".to_owned();
                verdict.detail.clear();
                verdict.tone = if *self == Ruling::Harmless { Tone::Accent } else { Tone::Danger };
            }
        }
        for (_, instrument) in &mut picture.instruments {
            if let Instrument::Counter(counter) = instrument
                && counter.tone == Tone::Danger
            {
                counter.tone = Tone::Accent;
            }
        }
        for (_, annotation) in &mut picture.annotations {
            if let Annotation::Truncation { at, label, .. } = annotation {
                let plain = format!("cut at {at}");
                picture.spoken.iter_mut().for_each(|line| *line = line.replace(label.as_str(), &plain));
                *label = plain;
            }
        }
    }
}

/// Takes the red off what a broker has removed on purpose, and off the producers whose writes it rightly didn't keep.
fn calm(frame: &mut Frame) {
    for actor in frame.actors.iter_mut().filter(|actor| matches!(actor.id, Endpoint::Producer(_))) {
        actor.lines.retain(|line| !line.speaks_of(Noun::Danger));
    }
    let picture = &mut frame.picture;
    for verdict in &mut picture.verdicts {
        if verdict.tone == Tone::Danger && verdict.record.is_none() && matches!(verdict.to, Endpoint::Broker(_)) {
            verdict.tone = Tone::Accent;
        }
    }
    for (log, annotation) in std::mem::take(&mut picture.annotations) {
        match annotation {
            Annotation::Span { offsets, label, tone: Tone::Danger } => {
                picture.annotate(&log, Annotation::Span { offsets, label, tone: Tone::Quiet });
            }
            Annotation::Region { offsets, label, tone: Tone::Danger } => {
                picture.annotate(&log, Annotation::Region { offsets, label, tone: Tone::Quiet });
            }
            Annotation::Truncation { at, dropped, label } if !dropped.is_empty() => {
                picture.annotate(&log, Annotation::Cut { at, label, tone: Tone::Accent });
                for (index, (record, _)) in (0..).zip(dropped) {
                    let record = Parcel { state: ParcelState::Removed, ..record };
                    picture.annotate(&log, Annotation::Ghost { at: at.plus(index), record });
                }
            }
            other => picture.annotate(&log, other),
        }
    }
}

/// It takes the place of other verdicts, because a phone only has room for one.
fn mark(frame: &mut Frame, at: Endpoint, text: &str) {
    let has_log = matches!(at, Endpoint::Broker(id) if frame.tapes.iter().any(|tape| tape.id == TapeId::Broker(id)));
    if !has_log && frame.actors.iter().all(|actor| actor.id != at) {
        return;
    }
    // Messages that are held would touch it.
    frame.messages.clear();
    frame.picture.quiet.retain(|node| *node != at);
    frame.picture.spoken.push(format!("{}.", sentence_case(text.to_owned())));
    frame.picture.verdicts = vec![Verdict {
        from: None,
        to: at,
        record: None,
        blocked: false,
        headline: text.to_owned(),
        detail: String::new(),
        tone: Tone::Danger,
    }];
}
