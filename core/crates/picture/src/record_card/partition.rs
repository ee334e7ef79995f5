//! A record of a topic's partition.

use super::{NOT_HERE, RecordCard, RecordLocation};
use crate::bytes::Record;
use crate::cleanup::{Removals, about_record};
use crate::cluster::{RecordKind, Slot, records_from};
use crate::ids::{BrokerId, Endpoint, Offset};
use crate::narration::count;
use crate::queries::readable_replica;
use crate::world::{PartitionView, Replica, StoredBatch};

const TEXT_BYTES_MAX: usize = 2_000;
const HEADERS_MAX: usize = 50;
pub(super) const DELETED: &str = "This offset is below the log start, so its record has been deleted.";

fn replica(view: PartitionView<'_>, holder: Option<Endpoint>) -> Option<(BrokerId, &Replica)> {
    match holder {
        Some(Endpoint::Broker(id)) => Some((id, view.state.replicas.get(&id)?)),
        _ => readable_replica(view),
    }
}

fn stored(replica: &Replica, offset: i64) -> Option<(&StoredBatch, &Record)> {
    records_from(&replica.log, Offset(offset)).next().filter(|(_, record)| record.offset.0 == offset)
}

pub(super) fn holders(view: PartitionView<'_>, at: RecordLocation) -> Vec<Option<Endpoint>> {
    let identity = |holder| {
        let (batch, record) = stored(replica(view, holder)?.1, at.offset)?;
        Some((batch.name_at(record.offset), record))
    };
    let on_disk = view.state.replicas.iter().filter(|(_, it)| it.log.local_start().0 <= at.offset);
    let (all, own) = (on_disk.map(|(id, _)| Some(Endpoint::from(*id))).chain([None]), identity(at.holder));
    all.filter(|holder| own.is_some() && identity(*holder) == own).collect()
}

pub(super) fn card(view: PartitionView<'_>, at: RecordLocation, removals: Option<&Removals>) -> Option<RecordCard> {
    let ((broker, replica), offset) = (replica(view, at.holder)?, Offset(at.offset));
    let card = match Slot::read(&replica.log, offset) {
        Slot::Deleted => RecordCard::saying(DELETED),
        Slot::Compacted => RecordCard::saying("Compaction has removed this record."),
        Slot::NotWritten => RecordCard::saying(NOT_HERE),
        Slot::Record(record, kind) => {
            let is_marker = matches!(kind, RecordKind::CommitMarker | RecordKind::AbortMarker);
            let writer = match stored(replica, at.offset)?.0.name_at(offset) {
                _ if is_marker => Some("the transaction coordinator".to_owned()),
                _ if view.id.topic.is_internal() => Some("a coordinator".to_owned()),
                name => name.map(|name| name.producer.to_string()),
            };
            let notes = [
                status(kind, offset < replica.high_watermark),
                (offset < replica.log.local_start())
                    .then_some("It has left the disk, and is read from the remote store."),
            ];
            let writer = writer.map(|writer| format!("Written by {writer}."));
            let sentences = writer.into_iter().chain(notes.into_iter().flatten().map(str::to_owned)).collect();
            RecordCard { fields: if is_marker { Vec::new() } else { fields(&record) }, sentences, answer: None }
        }
    };
    Some(RecordCard { answer: removals.and_then(|removals| about_record(view, broker, offset, removals)), ..card })
}

pub(super) fn status(kind: RecordKind, is_committed: bool) -> Option<&'static str> {
    Some(match kind {
        RecordKind::CommitMarker => "A marker that commits a transaction. Applications never see it.",
        RecordKind::AbortMarker => "A marker that aborts a transaction. Applications never see it.",
        RecordKind::Aborted => "Its transaction was aborted, so read_committed consumers skip it.",
        RecordKind::InOpenTransaction => "Its transaction is open, so read_committed consumers wait.",
        RecordKind::InCommittedTransaction => "Its transaction was committed.",
        RecordKind::Plain if is_committed => return None,
        RecordKind::Plain => "This replica's high watermark hasn't passed it yet.",
    })
}

fn fields(record: &Record) -> Vec<(&'static str, String)> {
    let headers = record.headers.iter().take(HEADERS_MAX);
    let headers = headers.map(|it| ("header", format!("{}: {}", text(Some(&it.key)), text(it.value.as_deref()))));
    [("key", text(record.key.as_deref())), ("value", text(record.value.as_deref()))]
        .into_iter()
        .chain(headers)
        .collect()
}

/// Quotes tell the text "null" from a null.
fn text(bytes: Option<&[u8]>) -> String {
    let Some(bytes) = bytes else { return "null".to_owned() };
    let (shown, rest) = bytes.split_at(bytes.len().min(TEXT_BYTES_MAX));
    let more = if rest.is_empty() { String::new() } else { format!(" and {}", count(rest.len(), "more byte")) };
    format!("\u{201c}{}\u{201d}{more}", String::from_utf8_lossy(shown))
}
