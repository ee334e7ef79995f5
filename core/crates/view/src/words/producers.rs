//! Sentences about producers.

use super::names::{endpoint, error, key_and_value, label_of_batch, offsets};
use super::{Noun, Sentence};
use crate::event::EventKind;
use crate::frame::Term;
use crate::ids::{Offset, ProducerIndex, RecordId};
use crate::world::ErrorCode;

fn subject(producer: ProducerIndex) -> Sentence {
    Sentence::new().span(endpoint(producer.into()))
}

pub(super) fn at_producers(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::StuckTo { producer, sticky } => subject(*producer)
            .say(" sends keyless records to partition ")
            .noun(Noun::Data, sticky.index)
            .say(" for now."),
        EventKind::ProducerAdded { producer, settings } => {
            subject(*producer).say(" starts with ").noun(Noun::Data, format!("acks={}", settings.acks)).say(".")
        }
        EventKind::ProducerIdAssigned { producer, identity } => subject(*producer)
            .say(" now uses producer id ")
            .noun(Noun::Data, identity.id)
            .noun(Noun::Aside(Term::ProducerEpoch), format!(", epoch {}", identity.epoch))
            .say("."),
        EventKind::RecordAccumulated { producer, record } => subject(*producer)
            .say(" puts ")
            .noun(Noun::Data, key_and_value(record.key.as_deref(), record.value.as_deref()))
            .say(" into its open batch."),
        EventKind::ProducerEnded { producer, unsent } => {
            let ends = subject(*producer).say("'s program ends abruptly");
            match unsent.len() {
                0 => ends.say("."),
                1 => ends.say(", with 1 record unsent. That record existed nowhere else."),
                several => ends.say(format!(", with {several} records unsent. They existed nowhere else.")),
            }
        }
        EventKind::FlushAsked { producer } => {
            subject(*producer).say("'s program calls flush(), so no record is held back.")
        }
        EventKind::Acknowledged { producer, records, base } => {
            subject(*producer).say(" learns that ").say(stands(records, *base)).say(".")
        }
        EventKind::SendFailed { producer, records, error: code } => subject(*producer)
            .say(" gives up on ")
            .say(super::names::records(records.len()))
            .say(" (")
            .span(error(*code))
            .say(").")
            .say(may_be_stored(*code, records)),
        EventKind::SendWillBeRetried { producer, again, error: code } => subject(*producer)
            .say("'s write of ")
            .noun(Noun::Data, label_of_batch(&again.batch))
            .say(" failed (")
            .span(error(*code))
            .say("), so the producer will retry.")
            .say(may_be_stored(*code, &again.batch.names)),
        EventKind::SentWithoutAnswer { producer, records } => subject(*producer)
            .say(" doesn't wait for a reply, so it forgets about ")
            .say(if records.len() == 1 { "the record" } else { "the records" })
            .say("."),
        _ => return None,
    })
}

/// After these errors the records may be in the log all the same.
fn may_be_stored(error: ErrorCode, records: &[RecordId]) -> &'static str {
    match error {
        ErrorCode::RequestTimedOut | ErrorCode::NetworkException | ErrorCode::NotEnoughReplicasAfterAppend => {
            if records.len() == 1 {
                " It can't tell whether the record was stored."
            } else {
                " It can't tell whether the records were stored."
            }
        }
        _ => "",
    }
}

fn stands(records: &[RecordId], base: Offset) -> String {
    let last = base.plus(i64::try_from(records.len()).unwrap_or(1) - 1);
    match records.len() {
        1 => format!("its record is stored at {}", offsets(base, last)),
        several => format!("its {several} records are stored at {}", offsets(base, last)),
    }
}
