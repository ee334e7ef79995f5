//! Sentences about producers.

use super::names::{error, key_and_value, label_of_batch, offsets, records, subject};
use super::{Noun, Sentence, Term};
use crate::event::{EventKind, ProducerEvent};
use crate::ids::{Offset, ProducerIndex, RecordId};
use crate::state::{BlockedOn, BlockingCall, Destination};
use crate::world::ErrorCode;

pub(super) fn at_producers(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Producer(producer, ProducerEvent::StuckTo { sticky }) => subject(*producer)
            .say(" sends keyless records to partition ")
            .noun(Noun::Data, sticky.index)
            .say(" for now."),
        EventKind::Producer(producer, ProducerEvent::ProducerAdded { settings }) => {
            subject(*producer).say(" starts with ").noun(Noun::Data, format!("acks={}", settings.acks)).say(".")
        }
        EventKind::Producer(producer, ProducerEvent::ProducerIdAssigned { identity }) => subject(*producer)
            .say(" now uses producer id ")
            .noun(Noun::Data, identity.id)
            .noun(Noun::Aside(Term::ProducerEpoch), format!(", epoch {}", identity.epoch))
            .say("."),
        EventKind::Producer(producer, ProducerEvent::RecordAccumulated { record, .. }) => subject(*producer)
            .say(" puts ")
            .noun(Noun::Data, key_and_value(record.key.as_deref(), record.value.as_deref()))
            .say(" into its open batch."),
        EventKind::Producer(producer, ProducerEvent::ProducerEnded { unsent }) => {
            let ends = subject(*producer).say("'s program ends abruptly");
            match unsent.len() {
                0 => ends.say("."),
                unsent => ends.say(format!(", with {} unsent.", records(unsent))),
            }
        }
        EventKind::Producer(producer, ProducerEvent::FlushAsked) => {
            subject(*producer).say("'s program calls flush(), so no record is held back.")
        }
        EventKind::Producer(producer, ProducerEvent::Acknowledged { records, base }) => {
            subject(*producer).say(" learns that ").say(stands(records, *base)).say(".")
        }
        EventKind::Producer(producer, ProducerEvent::SendFailed { records, error: code }) => subject(*producer)
            .say(" gives up on ")
            .say(super::names::records(records.len()))
            .say(" (")
            .span(error(*code))
            .say(").")
            .then(exceeded_limit(*code))
            .say(may_be_stored(*code, records)),
        EventKind::Producer(producer, ProducerEvent::SendWillBeRetried { again, error: code }) => subject(*producer)
            .say("'s write of ")
            .noun(Noun::Data, label_of_batch(&again.batch))
            .say(" failed (")
            .span(error(*code))
            .say("), so the producer will retry.")
            .say(may_be_stored(*code, &again.batch.names)),
        EventKind::Producer(producer, ProducerEvent::SentWithoutAnswer { records }) => subject(*producer)
            .say(" doesn't wait for a reply, so it forgets about ")
            .say(if records.len() == 1 { "the record" } else { "the records" })
            .say("."),
        EventKind::Producer(producer, event) => describe(*producer, event)?,
        _ => return None,
    })
}

/// After these errors the records may be in the log all the same.
fn may_be_stored(error: ErrorCode, records: &[RecordId]) -> &'static str {
    match error {
        ErrorCode::RequestTimedOut
        | ErrorCode::DeliveryTimeout
        | ErrorCode::NetworkException
        | ErrorCode::NotEnoughReplicasAfterAppend => {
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

/// Names the setting behind an error, if there is one.
fn exceeded_limit(error: ErrorCode) -> Sentence {
    let (cause, setting) = match error {
        ErrorCode::MessageTooLarge => (" The batch is larger than the topic's ", "max.message.bytes"),
        ErrorCode::RecordTooLarge => (" The record is larger than ", "max.request.size"),
        ErrorCode::RecordExceedsBuffer => (" The record is larger than ", "buffer.memory"),
        ErrorCode::BatchExceedsBuffer => (" Its batch.size is larger than ", "buffer.memory"),
        ErrorCode::BufferExhausted => (" Its buffer was still full after ", "max.block.ms"),
        ErrorCode::MetadataTimeout => (" The metadata was still missing after ", "max.block.ms"),
        ErrorCode::DeliveryTimeout => (" The batch wasn't acknowledged within ", "delivery.timeout.ms"),
        ErrorCode::ExpiredUnsent => (" The batch couldn't be sent within ", "delivery.timeout.ms"),
        _ => return Sentence::new(),
    };
    Sentence::new().say(cause).noun(Noun::Data, setting).say(".")
}

fn destination(to: Destination) -> String {
    to.partition.map_or_else(|| to.topic.to_string(), |index| format!("{}-{index}", to.topic))
}

pub(crate) fn blocked_because(on: BlockedOn) -> Sentence {
    let because = Sentence::new().say(", because ");
    match on {
        BlockedOn::Metadata(to) => because.noun(Noun::Data, destination(to)).say(" isn't in the producer's metadata."),
        BlockedOn::Memory { .. } => because.noun(Noun::Data, "buffer.memory").say(" has no room for another batch."),
    }
}

fn describe(producer: ProducerIndex, event: &ProducerEvent) -> Option<Sentence> {
    let who = subject(producer);
    Some(match event {
        ProducerEvent::CallQueued(_) => who.say("'s program has another call to make."),
        ProducerEvent::CallDequeued => who.say("'s program moves on to its next call."),
        ProducerEvent::TrafficDue => who.say("'s program has more traffic to send."),
        ProducerEvent::SendBlocked(blocked) => who.say("'s send() blocks").then(blocked_because(blocked.on)),
        ProducerEvent::CallTimedOut { call, max_block_ms, has_coordinator } => {
            let method = match call {
                BlockingCall::InitTransactions => "initTransactions",
                BlockingCall::SendOffsets => "sendOffsetsToTransaction",
                BlockingCall::Commit => "commitTransaction",
                BlockingCall::Abort => "abortTransaction",
            };
            who.say(format!("'s {method}() throws a "))
                .noun(Noun::Danger, "TimeoutException")
                .say(" after ")
                .noun(Noun::Data, format!("max.block.ms={max_block_ms}"))
                .say(if *has_coordinator { "." } else { ", because it can't find a coordinator." })
                .say(" The producer keeps trying, so the call may still take effect.")
        }
        ProducerEvent::Closing => who.say(" calls close(), which waits for its remaining records."),
        ProducerEvent::External(event) => {
            super::connections::sentence(Sentence::new().say("client ").noun(Noun::Data, producer), event)?
        }
        ProducerEvent::Database(name, event) => super::applications::database_event(who, *name, event),
        ProducerEvent::Closed => who.say(" closes."),
        ProducerEvent::TrafficSet(None) => who.say(" stops its traffic."),
        ProducerEvent::TrafficSet(Some(traffic)) => who
            .say(" starts sending ")
            .noun(Noun::Data, traffic.rate)
            .say(if traffic.rate.thousandths == 1_000 { " record a second to " } else { " records a second to " })
            .noun(Noun::Data, destination(traffic.to))
            .say("."),
        ProducerEvent::ProducerIdUnavailable => who
            .say(" can't get a producer id, so its records will have to wait.")
            .say(" No running broker has a block of ids, or can get one from the controller."),
        ProducerEvent::BatchSplit(parts) => who
            .say("'s batch is larger than the topic's ")
            .noun(Noun::Data, "max.message.bytes")
            .say(match parts.len() {
                1 => ". Splitting it yields a single batch, which it sends again.".to_owned(),
                count => format!(", so it splits it into {count} batches."),
            }),
        ProducerEvent::RejectedSilently { broker: id, records: rejected, error: code } => subject(*id)
            .say(format!(" rejects {} from ", records(rejected.len())))
            .then(who)
            .say(" (")
            .span(error(*code))
            .say("). With acks=0 it can't reply, so it closes the connection.")
            .then(exceeded_limit(*code)),
        _ => return None,
    })
}
