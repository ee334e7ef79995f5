//! Each broker's copy of each partition.

use super::{Chip, Trace};
use crate::ids::{BrokerId, Offset};
use crate::topology::NodeId;
use crate::world::{PartitionView, Process, World};

/// More than a box has room for.
const RECORDS_MAX: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaFlow {
    pub topic: NodeId,
    pub partition: u16,
    /// Its index in the design.
    pub broker: usize,
    pub state: ReplicaState,
    /// The latest ones, oldest first.
    pub records: Vec<Chip>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaState {
    Leader,
    InSync,
    OutOfSync,
    Down,
}

impl ReplicaState {
    pub(super) fn of(partition: PartitionView<'_>, id: BrokerId) -> ReplicaState {
        let is_in_sync = partition.active_controller().is_none_or(|it| it.known.partition.isr.contains(&id));
        match partition.leader() {
            _ if partition.world.process(id.into()) != Process::Up => ReplicaState::Down,
            Some((leader, _)) if leader.id == id && is_in_sync => ReplicaState::Leader,
            _ if is_in_sync => ReplicaState::InSync,
            _ => ReplicaState::OutOfSync,
        }
    }

    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            ReplicaState::Leader => "leader",
            ReplicaState::InSync => "in sync",
            ReplicaState::OutOfSync => "out of sync",
            ReplicaState::Down => "down",
        }
    }
}

impl Trace {
    /// `brokers` has the index in the design of brokers 1, 2 and so on.
    pub(super) fn replicas(&self, world: &World, brokers: &[usize]) -> Vec<ReplicaFlow> {
        let mut replicas = Vec::new();
        for partition in world.partition_views() {
            let Some(&topic @ NodeId::Topic(_)) = self.cast.topics.get(&partition.id.topic) else { continue };
            for (id, &broker) in (1..).map(BrokerId).zip(brokers) {
                let is_assigned =
                    partition.active_controller().is_none_or(|it| it.known.partition.replicas.contains(&id));
                let Some(copy) = partition.broker(id).filter(|_| is_assigned) else { continue };
                // Every other offset may be a transaction's marker.
                let from = Offset((copy.log.log_end().0 - 2 * RECORDS_MAX as i64).max(0));
                let (state, mut records) = (ReplicaState::of(partition, id), self.stored(copy.replica, from));
                records.drain(..records.len().saturating_sub(RECORDS_MAX));
                replicas.push(ReplicaFlow { topic, partition: partition.id.index, broker, state, records });
            }
        }
        replicas
    }
}
