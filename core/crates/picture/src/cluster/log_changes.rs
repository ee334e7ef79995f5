//! Recent changes to a leader's log that are no fault: a record sent by hand, compaction and deletion.

use super::Note;
use super::activity::RECENT_MS;
use crate::command::Command;
use crate::event::{Event, EventKind, LogEvent};
use crate::ids::{BrokerId, PartitionId, ProducerIndex, Tick};
use crate::narration::count;

#[derive(Clone, Debug, Default)]
pub(super) struct LogChanges {
    /// The producer, key and value of the last `send`, until a leader appends it.
    pending: Option<(ProducerIndex, [Option<String>; 2])>,
    /// At most one for each partition, oldest first.
    notes: Vec<(Tick, PartitionId, Note)>,
}

impl LogChanges {
    pub(super) fn push(&mut self, event: &Event, partition: PartitionId, leads: impl Fn(BrokerId) -> bool) {
        if let Some(note) = self.note_for(&event.kind, leads) {
            self.notes.retain(|(at, other, _)| *other != partition && event.tick < at.plus_ms(RECENT_MS));
            self.notes.push((event.tick, partition, note));
        }
    }

    fn note_for(&mut self, kind: &EventKind, leads: impl Fn(BrokerId) -> bool) -> Option<Note> {
        match kind {
            EventKind::Commanded(command) => {
                if let Command::Send { producer, key, value } = command.unscoped() {
                    self.pending = Some((*producer, [key.clone(), value.clone()]));
                }
                None
            }
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => {
                let (producer, fields) = self.pending.as_ref()?;
                let fields = fields.each_ref().map(|text| text.as_deref().map(str::as_bytes));
                let mut records = batch.batch.records.iter().zip(&batch.names);
                let (record, _) = records
                    .rfind(|(it, id)| id.producer == *producer && [it.key.as_deref(), it.value.as_deref()] == fields)?;
                self.pending = None;
                Some(Note::Sent(record.offset.0))
            }
            EventKind::Log(LogEvent::LogCleaned { broker, cleaned }) if leads(*broker) && !cleaned.gone.is_empty() => {
                Some(Note::Compacted(cleaned.gone.len()))
            }
            EventKind::Log(
                LogEvent::SegmentsDeleted { broker, to, .. } | LogEvent::LogStartMoved { broker, to, .. },
            ) => leads(*broker).then_some(Note::DeletedBelow(to.0)),
            _ => None,
        }
    }

    /// Newest first.
    fn recent(&self, now: Tick) -> impl Iterator<Item = (PartitionId, &Note)> {
        self.notes.iter().rev().take_while(move |(at, ..)| now < at.plus_ms(RECENT_MS)).map(|(_, id, note)| (*id, note))
    }

    pub(super) fn note(&self, partition: PartitionId, now: Tick) -> Option<Note> {
        self.recent(now).find(|(id, _)| *id == partition).map(|(_, note)| note.clone())
    }

    pub(super) fn sent_offset(&self, partition: PartitionId, now: Tick) -> Option<i64> {
        if let Note::Sent(offset) = self.note(partition, now)? { Some(offset) } else { None }
    }

    /// The latest change, with its time.
    pub(super) fn caption(&self, now: Tick) -> Option<(Tick, String)> {
        let (partition, latest) = self.recent(now).next()?;
        let alike = || self.recent(now).filter(|(_, it)| std::mem::discriminant(*it) == std::mem::discriminant(latest));
        let partitions = if alike().count() == 1 { partition.to_string() } else { count(alike().count(), "partition") };
        let text = match latest {
            Note::Sent(offset) => format!("the record was appended to {partition} at offset {offset}."),
            Note::DeletedBelow(offset) => {
                format!(
                    "the oldest records of {partitions} were deleted, so {partition} now starts at offset {offset}."
                )
            }
            _ => {
                let removed: usize =
                    alike().map(|(_, it)| if let Note::Compacted(records) = it { *records } else { 0 }).sum();
                format!(
                    "compaction removed {} from {partitions}. The rest keep their offsets.",
                    count(removed, "obsolete record")
                )
            }
        };
        Some((self.notes.last()?.0, text))
    }
}
