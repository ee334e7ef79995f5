//! What a selected record says: what it holds, where it came from, who has a copy, and why it is still there.

mod metadata;
mod observed;
mod partition;
#[cfg(test)]
mod tests;

pub(crate) use metadata::is_committed;

use crate::cleanup::{Answer, Removals};
use crate::cluster::ClusterState;
use crate::ids::{BrokerId, Endpoint, PartitionId};
use crate::queries::readable_replica;
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Log {
    Partition(PartitionId),
    Metadata,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordLocation {
    pub log: Log,
    /// The server with this copy. `None` means the copy that readers get.
    pub holder: Option<Endpoint>,
    pub offset: i64,
}

impl RecordLocation {
    #[must_use]
    pub fn new(partition: PartitionId, broker: Option<BrokerId>, offset: i64) -> Self {
        RecordLocation { log: Log::Partition(partition), holder: broker.map(Endpoint::from), offset }
    }

    /// The record at an offset of a replica. By default, and past the end, it is the newest.
    #[must_use]
    pub fn nearest(world: &World, partition: PartitionId, at: Option<(BrokerId, Option<i64>)>) -> Option<Self> {
        let view = world.partition(partition);
        let (broker, offset) = at.or_else(|| Some((readable_replica(view)?.0, None)))?;
        Some(Self::new(partition, Some(broker), 0).clamped(offset, view.broker(broker)?.log.log_end().0))
    }

    fn clamped(self, offset: Option<i64>, log_end: i64) -> Self {
        let newest = (log_end - 1).max(0);
        RecordLocation { offset: offset.unwrap_or(newest).min(newest), ..self }
    }

    /// Every location of this very record. A replica that has diverged has another one at the same offset.
    #[must_use]
    pub fn copies(self, world: &World) -> Vec<RecordLocation> {
        let holders = match self.log {
            Log::Partition(id) => partition::holders(world.partition(id), self),
            Log::Metadata => metadata::holders(world, self),
        };
        holders.into_iter().map(|holder| RecordLocation { holder, ..self }).collect()
    }

    /// The name of its log, before names are resolved.
    #[must_use]
    pub fn title(self) -> String {
        let holder = self.holder.map(|it| format!(" on {}", server_name(it))).unwrap_or_default();
        match self.log {
            Log::Partition(id) => format!("Partition {id}{holder}"),
            Log::Metadata => format!("The metadata log{holder}"),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecordCard {
    /// The user's own text.
    pub fields: Vec<(&'static str, String)>,
    pub sentences: Vec<String>,
    pub answer: Option<Answer>,
}

impl RecordCard {
    /// Without `removals`, it doesn't say why the record is there or gone.
    #[must_use]
    pub fn read(world: &World, at: RecordLocation, removals: Option<&Removals>) -> Self {
        let card = match at.log {
            Log::Partition(id) => partition::card(world.partition(id), at, removals),
            Log::Metadata => metadata::card(world, at),
        };
        let mut card = card.unwrap_or_else(|| Self::saying(NOT_HERE));
        card.answer.take_if(|_| removals.is_none());
        card.sentences.extend(other_holders(at, &at.copies(world)));
        card.sentences.iter_mut().for_each(|sentence| world.names().resolve_in(sentence));
        card
    }

    fn saying(sentence: &str) -> Self {
        RecordCard { sentences: vec![sentence.to_owned()], ..RecordCard::default() }
    }
}

const NOT_HERE: &str = "This replica has no record here yet.";

fn server_name(server: Endpoint) -> String {
    let kind = if matches!(server, Endpoint::Controller(_)) { "controller" } else { "broker" };
    format!("{kind} {server}")
}

fn other_holders(at: RecordLocation, copies: &[RecordLocation]) -> Option<String> {
    let others = Vec::from_iter(copies.iter().filter(|it| **it != at).filter_map(|it| it.holder).map(server_name));
    let start = if at.holder.is_some() { "Also on" } else { "Stored on" };
    match &others[..] {
        [] => (at.holder.is_some() && !copies.is_empty()).then(|| "No other server has it.".to_owned()),
        [only] => Some(format!("{start} {only}.")),
        [rest @ .., last] => Some(format!("{start} {} and {last}.", rest.join(", "))),
    }
}

impl ClusterState {
    /// Highlights these records.
    pub fn mark(&mut self, copies: &[RecordLocation]) {
        for broker in &mut self.brokers {
            for copy in copies.iter().filter(|it| it.holder.map(Into::into) == Some(broker.node.entity)) {
                let rows = broker.replicas.iter_mut().filter(|row| Log::Partition(row.partition) == copy.log);
                rows.for_each(|row| row.marked = Some(copy.offset));
            }
        }
    }
}
