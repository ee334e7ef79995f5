//! Rebuilds a handler's stores (Kafka Streams: `StoreChangelogReader`).
//!
//! A changelog is read by the consumer's own fetches, which list it beside its inputs.

use std::sync::Arc;

use crate::application::{Entry, Handler, HandlerEvent};
use crate::bytes::Record;
use crate::ids::{ConsumerIndex, Offset, PartitionId, RecordId, Tick};
use crate::state::{ErrorCode, Fetched, Restore};
use crate::world::{Acting, World};

impl World {
    /// A join doesn't go on while one of its tables is incomplete.
    pub(super) fn awaits_position(&self, id: ConsumerIndex) -> bool {
        self.places(id).any(|(_, place)| place.unstable)
    }

    fn entry_of(&self, id: RecordId, record: &Record) -> Arc<Entry> {
        Arc::new(Entry { record: id, row: self.row_of(id, record), timestamp: Tick(record.timestamp_ms) })
    }

    /// What a join has read of a partition up to its position. It is taken from the leader's log in one step.
    pub(super) fn entries_behind(&self, id: ConsumerIndex, partition: PartitionId) -> Option<Vec<Arc<Entry>>> {
        let (_, replica) = self.leader_of(partition)?;
        let position = self.place(id, partition).filter(|place| place.assigned)?.position;
        let records: Vec<_> = match self.consumers.get(&id)?.settings.reads_committed {
            true => replica.committed_records().collect(),
            false => {
                let batches = replica.log.batches().filter(|it| !it.batch.attributes.is_control());
                batches.flat_map(|it| it.batch.records.iter().zip(it.offsets_and_names().map(|(_, id)| id))).collect()
            }
        };
        let behind = records.into_iter().filter(|(record, _)| record.offset < position);
        Some(behind.map(|(record, name)| self.entry_of(name, record)).collect())
    }

    /// The offsets to fetch for a partition's store. `None` until the changelog's leader can tell them.
    ///
    /// The end includes open transactions, because one of them may have committed without its marker being here yet.
    pub(super) fn restore_range(&self, id: ConsumerIndex, handler: &Handler, store: PartitionId) -> Option<Restore> {
        let changelog = handler.settings.operator.changelog_of(store)?;
        let (start, mut end) = self.partition(changelog).offset_range(id)?;
        // A table's later records are still to be read as input.
        if changelog == store {
            end = end.min(self.place(id, store).filter(|place| place.has_position())?.position);
        }
        Some(Restore { store, next: start, end })
    }
}

impl Acting<'_> {
    pub(super) fn start_restore(&mut self, id: ConsumerIndex, Restore { store, next, end }: Restore) {
        self.on(store, |acting| acting.emit_handler(id, HandlerEvent::RestoreStarted { from: next, to: end }));
        self.finish_restore_at(id, store, next, end);
    }

    fn finish_restore_at(&mut self, id: ConsumerIndex, store: PartitionId, next: Offset, end: Offset) {
        if let Some(state) = self.world.handler(id).filter(|_| next >= end).and_then(|it| it.stores.get(&store)) {
            let entries = state.entries.size();
            self.on(store, |acting| acting.emit_handler(id, HandlerEvent::RestoreFinished { entries }));
        }
    }

    /// Takes a changelog's part of a fetch response. Returns any error that isn't about the changelog's offsets.
    pub(in crate::world) fn on_changelog_fetched(
        &mut self,
        id: ConsumerIndex,
        Restore { store, next, end }: Restore,
        answer: &Result<Fetched, ErrorCode>,
    ) -> Result<(), ErrorCode> {
        let fetched = match answer {
            Ok(fetched) if fetched.high_watermark >= end => fetched,
            // Retention or a truncation has moved an end of the log.
            Ok(_) | Err(ErrorCode::OffsetOutOfRange) => {
                let range = self.world.handler(id).and_then(|handler| self.world.restore_range(id, handler, store));
                range.into_iter().for_each(|range| self.start_restore(id, range));
                return Ok(());
            }
            Err(error) => return Err(*error),
        };
        let Some(to) = fetched.batches.last().map(|batch| batch.next_offset()) else { return Ok(()) };
        let visible = fetched.batches.iter().filter(|batch| batch.is_for_reader(&fetched.aborted));
        let records = visible.flat_map(|batch| batch.batch.records.iter().zip(batch.offsets_and_names()));
        let wanted = records.filter(|(record, _)| (next..end).contains(&record.offset));
        let entries = wanted.map(|(record, (_, name))| self.world.entry_of(name, record)).collect();
        self.on(store, |acting| acting.emit_handler(id, HandlerEvent::RestoreFetched { entries, to }));
        self.finish_restore_at(id, store, to, end);
        Ok(())
    }
}
