//! An inner join of two tables, like Kafka Streams' `KTable.join` with the input topics as its changelogs.

use crate::application::{Handler, HandlerEvent, Row, Task};
use crate::ids::{ConsumerIndex, PartitionId, RecordId, TopicName};
use crate::world::{Acting, World};

impl World {
    /// A join doesn't go on while one of its tables is incomplete.
    pub(super) fn awaits_position(&self, id: ConsumerIndex) -> bool {
        self.places(id).any(|(_, place)| place.unstable)
    }

    /// What a consumer has read of a partition up to its position. It is taken from the leader's log in one step.
    pub(super) fn rows_behind(&self, id: ConsumerIndex, partition: PartitionId) -> Option<Vec<(RecordId, Row)>> {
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
        Some(behind.map(|(record, name)| (name, self.row_of(name, record))).collect())
    }
}

impl Acting<'_> {
    /// `topics` are the consumer's own and the joined one. Returns the output's row, if there is a partner.
    pub(super) fn join(
        &mut self,
        id: ConsumerIndex,
        (handler, task): (&Handler, &Task),
        topics: [TopicName; 2],
        output: Option<(RecordId, TopicName)>,
    ) -> Option<Row> {
        let (offset, is_left) = (task.offset, task.partition.topic == topics[0]);
        let partner = handler.tables.partner(task.partition, &task.row, topics[usize::from(is_left)]);
        let Some(((partner, row), output)) = partner.zip(output) else {
            self.emit_handler(id, HandlerEvent::Unmatched { offset });
            return None;
        };
        let (left, rows) = if is_left { (task.record, [&task.row, row]) } else { (*partner, [row, &task.row]) };
        self.emit_handler(id, HandlerEvent::Joined { offset, left, output });
        let value = rows.map(|row| row.value.as_deref().unwrap_or_default()).join(",");
        Some(Row { value: Some(value), ..rows[0].clone() })
    }
}
