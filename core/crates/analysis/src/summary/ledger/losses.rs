//! The list of lost records. As it fills up, it stops keeping their contents, and at last only counts them.

use std::fmt;
use std::ops::RangeInclusive;
use std::sync::Arc;

use super::Writer;
use crate::bytes::{Bytes, Record};
use crate::command::Acks;
use crate::ids::{Names, Offset, PartitionId};
use crate::narration::printable::{NAME_CHARS_MAX, printable, printable_start};
use crate::summary::finding::Reason;
use crate::summary::words::FindingText;
use crate::summary::{Cause, Finding, FindingKind};

const LOSSES_MAX: usize = 10_000;
const RANGES_MAX: usize = 1_000_000;
const RECORDS_MAX: usize = 100_000;
/// How much of a key or a value is kept.
const CONTENT_BYTES_MAX: usize = 256;

/// The acknowledged records that one client lost in one partition through one event.
#[derive(Clone, Debug)]
pub struct Loss {
    pub client_id: Arc<str>,
    pub acks: Acks,
    pub partition: PartitionId,
    pub finding: Finding,
    /// As they were acknowledged. Other records may have these offsets now.
    pub offsets: Vec<RangeInclusive<i64>>,
    pub records: Vec<Arc<RecordExcerpt>>,
}

#[derive(Debug)]
pub struct RecordExcerpt {
    pub offset: Offset,
    pub timestamp_ms: i64,
    pub key: Option<Vec<u8>>,
    pub value: Option<Vec<u8>>,
    /// Its key or its value was longer.
    pub is_truncated: bool,
}

impl RecordExcerpt {
    pub fn new(offset: Offset, record: &Record) -> Self {
        let start = |bytes: &Bytes| bytes[..bytes.len().min(CONTENT_BYTES_MAX)].to_vec();
        RecordExcerpt {
            offset,
            timestamp_ms: record.timestamp_ms,
            key: record.key.as_ref().map(start),
            value: record.value.as_ref().map(start),
            is_truncated: record.key.iter().chain(&record.value).any(|it| it.len() > CONTENT_BYTES_MAX),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Losses {
    pub by_cause: Vec<Loss>,
    ranges: usize,
    records: usize,
}

impl Losses {
    pub(super) fn add<'a>(
        &mut self,
        partition: PartitionId,
        writer: &Writer,
        reason: Reason,
        records: impl ExactSizeIterator<Item = (Offset, Option<&'a Record>)>,
    ) {
        let Some(loss) = self.index_of(partition, writer, reason).map(|index| &mut self.by_cause[index]) else {
            return;
        };
        loss.finding.records += records.len();
        for (offset, record) in records {
            match loss.offsets.last_mut() {
                Some(last) if last.end() + 1 == offset.0 => *last = *last.start()..=offset.0,
                _ if self.ranges == RANGES_MAX => return,
                _ => {
                    self.ranges += 1;
                    loss.offsets.push(offset.0..=offset.0);
                }
            }
            if let Some(record) = record.filter(|_| self.records < RECORDS_MAX) {
                self.records += 1;
                loss.records.push(Arc::new(RecordExcerpt::new(offset, record)));
            }
        }
    }

    /// Adds an empty loss if none matches and there is room.
    fn index_of(&mut self, partition: PartitionId, writer: &Writer, Reason { cause, at }: Reason) -> Option<usize> {
        let key = (at.event, partition, cause, writer.acks, &writer.name);
        let matches = |it: &Loss| (it.finding.event, it.partition, it.finding.cause, it.acks, &it.client_id) == key;
        self.by_cause.iter().rposition(matches).or_else(|| {
            let index = Some(self.by_cause.len()).filter(|count| *count < LOSSES_MAX)?;
            let (kind, partitions) = (FindingKind::Lost, [partition].into());
            self.by_cause.push(Loss {
                client_id: Arc::clone(&writer.name),
                acks: writer.acks,
                partition,
                finding: Finding { partitions, ..Finding::new(kind, None, cause.at(at)) },
                offsets: Vec::new(),
                records: Vec::new(),
            });
            Some(index)
        })
    }
}

impl Loss {
    /// A stable name for its cause.
    #[must_use]
    pub fn cause_id(&self) -> &'static str {
        match self.finding.cause {
            Cause::NotReplicated { .. } => "not_replicated",
            Cause::UncleanElection { .. } => "unclean_election",
            Cause::CommittedTooEarly { .. } => "committed_too_early",
            Cause::PowerLoss { .. } => "power_loss",
            Cause::ReplicaErased { .. } | Cause::AllReplicasErased { .. } => "replica_erased",
            Cause::Truncated { .. } => "truncated",
            Cause::MistakenForDuplicate => "mistaken_for_duplicate",
            Cause::CustomRule(_) => "custom_rule",
            _ => "unexplained",
        }
    }

    #[must_use]
    pub fn describe(&self, names: &Names) -> FindingText {
        FindingText::about(format!("client {}", printable_start(&self.client_id, NAME_CHARS_MAX)), &self.finding, names)
    }
}

impl fmt::Display for RecordExcerpt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |name, bytes: &Option<Vec<u8>>| match bytes {
            Some(bytes) => format!("{name} {}", printable(&String::from_utf8_lossy(bytes))),
            None => format!("no {name}"),
        };
        write!(f, "Offset {}: {}, {}", self.offset, text("key", &self.key), text("value", &self.value))
    }
}
