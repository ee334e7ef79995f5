//! One partition of a cluster's picture, on its own.

use super::{ClusterFrame, Note, ReplicaCounts};
use crate::ids::PartitionId;

impl ClusterFrame {
    /// Leaves out the other partitions, and the brokers without a replica of this one. If it has none, nothing changes.
    pub fn isolate(&mut self, partition: PartitionId) {
        let state = &mut self.state;
        if state.brokers.iter().flat_map(|it| &it.replicas).all(|row| row.partition != partition) {
            return;
        }
        state.brokers.retain_mut(|broker| {
            broker.replicas.retain(|row| row.partition == partition);
            broker.node.notes.retain(|note| !matches!(note, Note::NotDrawn(_)));
            // Only the total is read while every replica has a row.
            broker.counts = ReplicaCounts { followers: broker.replicas.len(), ..ReplicaCounts::default() };
            !broker.replicas.is_empty()
        });
        for client in state.producers.iter_mut().chain(state.groups.iter_mut().flat_map(|it| &mut it.members)) {
            client.connections.retain(|(id, _)| *id == partition);
        }
        self.transfers.retain(|transfer| transfer.partition == partition);
    }
}
