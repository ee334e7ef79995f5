//! A record of an attached or recorded cluster, of which the page only has the picture.

use super::partition::{DELETED, status};
use super::{Log, NOT_HERE, RecordCard, RecordLocation, other_holders};
use crate::cluster::{Cell, ClusterState, Entity, ReplicaRow};
use crate::ids::{BrokerId, PartitionId};

impl ClusterState {
    fn row(&self, at: RecordLocation) -> Option<&ReplicaRow> {
        let broker = self.brokers.iter().find(|it| Some(it.node.entity) == at.holder.map(Entity::from))?;
        broker.replicas.iter().find(|row| Log::Partition(row.partition) == at.log)
    }

    fn cell(&self, at: RecordLocation) -> Option<&Cell> {
        self.row(at)?.tail.iter().find(|cell| cell.offset == at.offset)
    }

    /// Like [`RecordLocation::nearest`].
    #[must_use]
    pub fn nearest_record(&self, partition: PartitionId, (broker, offset): (BrokerId, Option<i64>)) -> RecordLocation {
        let at = RecordLocation::new(partition, Some(broker), 0);
        at.clamped(offset, self.row(at).map_or(0, |row| row.log_end))
    }

    /// Like [`RecordLocation::copies`], among the records that are drawn.
    #[must_use]
    pub fn copies(&self, at: RecordLocation) -> Vec<RecordLocation> {
        let all = self.brokers.iter().filter_map(|broker| match broker.node.entity {
            Entity::Broker(id) => Some(RecordLocation { holder: Some(id.into()), ..at }),
            _ => None,
        });
        let is_same = |own: &Cell, other: &Cell| !own.diverged && !other.diverged && own.key == other.key;
        all.filter(|it| self.cell(at).zip(self.cell(*it)).is_some_and(|(own, other)| *it == at || is_same(own, other)))
            .collect()
    }

    #[must_use]
    pub fn record_card(&self, at: RecordLocation) -> RecordCard {
        let Some(row) = self.row(at).filter(|row| at.offset < row.log_end) else { return RecordCard::saying(NOT_HERE) };
        let Some(cell) = self.cell(at) else {
            let unknown = "This page only knows the records that it draws.";
            return RecordCard::saying(if at.offset < row.log_start { DELETED } else { unknown });
        };
        let state = match cell.diverged {
            true => "The leader doesn't have this record.",
            false => status(cell.kind, at.offset < row.high_watermark).unwrap_or("It is below the high watermark."),
        };
        let mut card = RecordCard::saying(state);
        // A replica that is far ahead may have it without drawing it.
        card.sentences.extend(Some(self.copies(at)).filter(|it| it.len() > 1).and_then(|it| other_holders(at, &it)));
        card.sentences.push("The server doesn't tell this page who wrote a record, or what it holds.".to_owned());
        card
    }
}
