//! How things are called.

use super::{Noun, Sentence, Span};
pub(crate) use crate::format::brokers_listed;
use crate::ids::{BrokerId, BrokerSet, Endpoint, Offset, PartitionId, TopicName};
use crate::rules::alter_partition_check::AlterCheck;
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::world::{Body, ControllerError, ErrorCode, HeartbeatAnswer, Message, Part, StoredBatch};
use std::sync::Arc;

/// "broker 2". Who knows its role gives it that role's colour (`Sentence::with_roles`).
pub fn broker(id: BrokerId) -> Span {
    Span::Noun(Noun::Broker(id), format!("broker {id}"))
}

pub fn endpoint(end: Endpoint) -> Span {
    match end {
        Endpoint::Broker(id) => broker(id),
        Endpoint::Producer(id) => Span::Noun(Noun::Producer, format!("producer {id}")),
        Endpoint::Consumer(id) => Span::Noun(Noun::Consumer, format!("consumer {id}")),
        Endpoint::Controller(id) => Span::Noun(Noun::Data, format!("controller {id}")),
    }
}

/// Begins a sentence with a broker, a client or a controller.
pub fn subject(who: impl Into<Endpoint>) -> Sentence {
    Sentence::new().span(endpoint(who.into()))
}

/// "broker 1 to broker 2".
pub fn route(from: Endpoint, to: Endpoint) -> Sentence {
    subject(from).say(" to ").span(endpoint(to))
}

/// "partition 0"; of another topic than the first "orders-0".
#[must_use]
pub fn partition_name(id: PartitionId) -> String {
    if id.topic == TopicName::FIRST { format!("partition {}", id.index) } else { id.to_string() }
}

pub fn offset(offset: Offset) -> Span {
    Span::Noun(Noun::Data, offset.to_string())
}

pub fn high_watermark() -> Span {
    Span::Noun(Noun::HighWatermark, String::from("high watermark"))
}

/// "offset 4", or "offsets 4 to 6".
pub fn offsets(first: Offset, last: Offset) -> String {
    match last.0 - first.0 {
        0 => format!("offset {first}"),
        1 => format!("offsets {first} and {last}"),
        _ => format!("offsets {first} to {last}"),
    }
}

/// "1 record", "3 records".
pub(crate) fn records(count: usize) -> String {
    if count == 1 { String::from("1 record") } else { format!("{count} records") }
}

/// "1 metadata record", "3 metadata records".
pub(crate) fn metadata_records(count: usize) -> String {
    match count {
        0 => "no new metadata".to_owned(),
        1 => "1 metadata record".to_owned(),
        _ => format!("{count} metadata records"),
    }
}

/// "1st", "12th", "23rd".
pub(crate) fn ordinal(number: u32) -> String {
    let ending = match (number % 100, number % 10) {
        (11..=13, _) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        (_, 3) => "rd",
        _ => "th",
    };
    format!("{number}{ending}")
}

pub(crate) fn text(text: Option<&str>) -> &str {
    text.map_or("null", |text| if text.is_empty() { "\"\"" } else { text })
}

/// "ada +50": a record's key and value. A long value is abbreviated.
pub fn key_and_value(key: Option<&str>, value: Option<&str>) -> String {
    let value = match text(value) {
        long if long.len() > 80 => {
            let start: String = long.chars().take(16).collect();
            format!("{}… ({} bytes)", start.trim_end_matches('_'), long.len())
        }
        short => short.to_owned(),
    };
    match key {
        Some(key) => format!("{key} {value}"),
        None => value,
    }
}

pub(crate) fn error(error: ErrorCode) -> Span {
    Span::Noun(Noun::Danger, error.name().to_owned())
}

/// An error's name as a label: "not coordinator".
pub(super) fn in_words(name: &str) -> String {
    name.to_ascii_lowercase().replace('_', " ")
}

/// A sentence that begins with a capital letter.
pub fn capital(mut sentence: Sentence) -> Sentence {
    if let Some(Span::Plain(words) | Span::Noun(_, words)) = sentence.spans.first_mut() {
        raise(words);
    }
    sentence
}

/// A partition at the beginning of a sentence. A topic keeps its name.
pub fn partition_first(id: PartitionId) -> String {
    if id.topic == TopicName::FIRST { sentence_case(partition_name(id)) } else { partition_name(id) }
}

/// The same of text.
#[must_use]
pub fn sentence_case(mut text: String) -> String {
    raise(&mut text);
    text
}

fn raise(words: &mut str) {
    // Our sentences begin in ASCII; all of Unicode's cases would be 6 KiB of the wasm.
    if let Some(first) = words.get_mut(..1) {
        first.make_ascii_uppercase();
    }
}

const MARK_ONLY: &str = "high watermark only";
const AND_MARK: &str = " + high watermark";

/// A message's label for who has not been told yet what a high watermark is.
pub fn without_high_watermark(label: &mut String) {
    if label == MARK_ONLY {
        *label = "nothing new".to_owned();
    } else if let Some(rest) = label.strip_suffix(AND_MARK) {
        label.truncate(rest.len());
    }
}

/// How many records a message carries.
pub(crate) fn records_of(body: &Body) -> usize {
    match body {
        Body::Produce { batch, .. } => batch.names.len(),
        Body::FetchResponse { answer: Ok(fetched), .. } => fetched.batches.iter().map(|batch| batch.names.len()).sum(),
        Body::Parts(parts) => parts.iter().map(|part| records_of(&part.body)).sum(),
        _ => 0,
    }
}

/// What is said of several partitions at once.
pub(crate) fn label_of_parts(parts: &[Part]) -> String {
    let of = format!("{} partitions", parts.len());
    match parts.first().map(|part| (&part.body, parts.iter().map(|part| records_of(&part.body)).sum())) {
        Some((Body::Produce { .. }, total)) => format!("{} for {of}", records(total)),
        Some((Body::ProduceResponse { .. }, _)) => format!("reply for {of}"),
        Some((Body::Fetch { .. }, _)) => format!("fetch {of}"),
        Some((Body::FetchResponse { .. }, 0)) => MARK_ONLY.to_owned(),
        Some((Body::FetchResponse { .. }, total)) => format!("{}{AND_MARK}", records(total)),
        Some((Body::OffsetCommit { .. }, _)) => format!("commit for {of}"),
        Some((Body::OffsetCommitResponse { .. }, _)) => format!("committed for {of}"),
        _ => format!("who leads {of}?"),
    }
}

/// A fetch that found nothing, or asks again.
pub fn says_nothing_new(body: &Body) -> bool {
    match body {
        Body::FetchResponse { answer: Ok(fetched), .. } => fetched.batches.is_empty() && fetched.diverging.is_none(),
        _ => false,
    }
}

/// What a message says, short enough to stand on it: "fetch offset 8".
#[must_use]
pub fn message_label(message: &Message) -> String {
    label_for(message.id.to, &message.body)
}

/// The label for one part of a message.
pub fn label_for(to: Endpoint, body: &Body) -> String {
    let mut said = label(body);
    // A consumer is told the high watermark, too, but goes by the records.
    if matches!(to, Endpoint::Consumer(_)) {
        without_high_watermark(&mut said);
    }
    said
}

/// "2 records", "2 records, 1 marker".
fn carried(batches: &[Arc<StoredBatch>]) -> String {
    let count = |control: bool| {
        let of_kind = batches.iter().filter(|batch| batch.batch.attributes.is_control() == control);
        of_kind.map(|batch| batch.names.len()).sum::<usize>()
    };
    match (count(false), count(true)) {
        (data, 0) => records(data),
        (0, 1) => String::from("1 marker"),
        (0, markers) => format!("{markers} markers"),
        (data, 1) => format!("{}, 1 marker", records(data)),
        (data, markers) => format!("{}, {markers} markers", records(data)),
    }
}

/// "ada +50", "3 records".
pub(crate) fn label_of_batch(batch: &StoredBatch) -> String {
    match batch.batch.records.as_slice() {
        [only] => {
            let text =
                |bytes: &Option<_>| bytes.as_ref().map(|bytes: &crate::bytes::Bytes| crate::format::readable(bytes));
            key_and_value(text(&only.key).as_deref(), text(&only.value).as_deref())
        }
        several => records(several.len()),
    }
}

/// What a message says of one partition.
pub fn label(body: &Body) -> String {
    match body {
        Body::Group { said, .. } => super::groups::request_label(said),
        Body::GroupResponse { answer, .. } => super::groups::answer_label(answer),
        Body::Transaction { .. }
        | Body::TransactionResponse { .. }
        | Body::WriteTxnMarkers { .. }
        | Body::WriteTxnMarkersResponse { .. }
        | Body::TxnOffsetCommit { .. }
        | Body::TxnOffsetCommitResponse { .. } => super::transactions::label(body),
        Body::Parts(parts) => label_of_parts(parts),
        Body::Produce { batch, .. } => label_of_batch(batch),
        Body::ProduceResponse { answer: Ok(base), .. } => format!("stored at {base}"),
        Body::Fetch { offset, .. } => format!("fetch offset {offset}"),
        Body::FetchResponse { answer: Ok(fetched), .. } => match fetched.batches.as_slice() {
            // Which mark it tells is seen when it lands: a question about the mark is often asked while it flies.
            [] if fetched.diverging.is_some() => "the logs differ".to_owned(),
            [] => MARK_ONLY.to_owned(),
            batches => format!("{}{AND_MARK}", carried(batches)),
        },
        Body::ProduceResponse { answer: Err(error), .. }
        | Body::FetchResponse { answer: Err(error), .. }
        | Body::ShareAcknowledgeResponse { answer: Err(error), .. }
        | Body::OffsetForLeaderEpochResponse { answer: Err(error), .. } => in_words(error.name()),
        Body::OffsetCommit { offset, .. } => format!("commit {offset}"),
        Body::OffsetCommitResponse { answer: Ok(offset), .. } => format!("committed {offset}"),
        Body::OffsetCommitResponse { answer: Err(crate::world::ErrorCode::UnknownTopicId), .. } => {
            "unknown topic".to_owned()
        }
        Body::OffsetCommitResponse { answer: Err(error), .. } => error.name().to_owned(),
        Body::OffsetForLeaderEpoch { asked, .. } => format!("end of epoch {asked}?"),
        Body::OffsetForLeaderEpochResponse { answer: Ok(answer), .. } => match answer {
            LeaderAnswer::Ends { epoch, end } => format!("epoch {epoch} ended at {end}"),
            LeaderAnswer::EndsAt(end) => format!("epoch ended at {end}"),
            LeaderAnswer::Undefined => "unknown epoch".to_owned(),
        },
        Body::ShareAcknowledge { records: all, .. } => format!("acknowledge {}", records(all.len())),
        Body::ShareAcknowledgeResponse { answer: Ok(()), .. } => "acknowledged".to_owned(),
        Body::ShareFetchResponse { records: all, .. } => records(all.len()),
        Body::Metadata => "who leads?".to_owned(),
        Body::MetadataResponse { leader: Some(leader), leader_epoch, .. } => {
            format!("{leader} leads, epoch {leader_epoch}")
        }
        Body::MetadataResponse { leader: None, .. } => "no leader".to_owned(),
        Body::BrokerRegistration { .. } => "register".to_owned(),
        Body::BrokerRegistrationResponse { answer: Ok(_), .. } => "registered".to_owned(),
        Body::BrokerHeartbeat { wants_to_stop: true, .. } => "may I stop?".to_owned(),
        Body::BrokerHeartbeat { .. } => "heartbeat".to_owned(),
        Body::BrokerHeartbeatResponse { answer: Ok(answer), .. } => match answer {
            HeartbeatAnswer { may_stop: true, .. } => "ok to stop".to_owned(),
            HeartbeatAnswer { fenced: true, .. } => "fenced".to_owned(),
            HeartbeatAnswer { .. } => "heartbeat received".to_owned(),
        },
        Body::FetchMetadata { offset } => format!("metadata offset {offset}"),
        Body::FetchMetadataResponse { answer: Ok(fetched), .. } => metadata_records(fetched.records.len()),
        Body::BrokerRegistrationResponse { answer: Err(error), .. }
        | Body::BrokerHeartbeatResponse { answer: Err(error), .. }
        | Body::FetchMetadataResponse { answer: Err(error), .. } => controller_error(*error).to_owned(),
        Body::AlterPartition { proposal, .. } => format!("ISR {}?", brokers(proposal.isr)),
        Body::AlterPartitionResponse { proposal, answer: AlterCheck::Accept, .. } => {
            format!("ISR {}", brokers(proposal.isr))
        }
        Body::AlterPartitionResponse { .. } => "ISR change refused".to_owned(),
        body => label_of_quorum(body),
    }
}

fn label_of_quorum(body: &Body) -> String {
    match body {
        Body::Quorum(message) => super::quorum::said(message),
        Body::FetchQuorum(fetch) => format!("metadata offset {}", fetch.offset),
        Body::FetchQuorumResponse { answer, .. } => super::quorum::fetched(answer),
        // All others are named above.
        _ => String::new(),
    }
}

/// A controller's refusal, by Kafka's name.
pub(crate) fn controller_error(error: ControllerError) -> &'static str {
    match error {
        ControllerError::NotController(_) => "not controller",
        ControllerError::DuplicateBrokerRegistration => "duplicate broker registration",
        ControllerError::StaleBrokerEpoch => "stale broker epoch",
    }
}

/// "1, 2, 3", or "none".
pub(crate) fn brokers(set: BrokerSet) -> String {
    list_of(&set.iter().collect::<Vec<_>>())
}

/// The same for a list.
pub(crate) fn list_of(list: &[BrokerId]) -> String {
    if list.is_empty() {
        return String::from("none");
    }
    let ids: Vec<String> = list.iter().map(ToString::to_string).collect();
    ids.join(", ")
}

/// With a comma before each three digits: 1,048,576.
#[must_use]
pub fn counted(number: u64) -> String {
    let digits = number.to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3);
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// "1 broker", "3 brokers", "2 copies".
#[must_use]
pub fn count(number: impl TryInto<u64>, thing: &str) -> String {
    match (number.try_into().unwrap_or(u64::MAX), thing) {
        (1, _) => format!("1 {thing}"),
        (number, "copy") => format!("{} copies", counted(number)),
        (number, "entry") => format!("{} entries", counted(number)),
        (number, "batch") => format!("{} batches", counted(number)),
        (number, _) => format!("{} {thing}s", counted(number)),
    }
}

/// "consumer c1", for titles and lists.
#[must_use]
pub fn endpoint_name(end: Endpoint) -> String {
    subject(end).to_string()
}

/// "612 B", "1.2 kB".
#[must_use]
pub fn size(bytes: u64) -> String {
    match bytes {
        ..1_000 => format!("{bytes} B"),
        1_000..1_000_000 => format!("{}.{} kB", bytes / 1_000, bytes / 100 % 10),
        _ => format!("{}.{} MB", bytes / 1_000_000, bytes / 100_000 % 10),
    }
}
