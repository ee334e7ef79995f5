//! Applies the events of group and transaction coordinators.

use crate::event::{GroupEvent, TransactionEvent};
use crate::groups::GroupTurn;
use crate::ids::PartitionId;
use crate::world::World;
use std::sync::Arc;

impl World {
    pub(super) fn apply_group_event(&mut self, partition: PartitionId, event: &GroupEvent) {
        match event {
            GroupEvent::OffsetExpired { group, .. } => {
                self.partition_mut(partition).committed.remove(group);
                self.partition_mut(partition).committed_at.remove(group);
            }
            GroupEvent::OffsetLoaded { group, committed, .. } => {
                self.partition_mut(partition).committed.remove(group);
                self.partition_mut(partition).committed_at.remove(group);
                if let Some((offset, at)) = committed {
                    self.partition_mut(partition).committed.insert(*group, *offset);
                    self.partition_mut(partition).committed_at.insert(*group, *at);
                }
            }
            GroupEvent::GroupTurned { broker, group, turn, coordinated } => {
                self.at_broker(*broker, |at| {
                    match turn {
                        GroupTurn::Deleted => at.groups.remove(group),
                        _ => at.groups.insert(*group, Arc::clone(coordinated)),
                    };
                });
            }
            GroupEvent::OffsetCommitted { group, offset, .. } => {
                self.store_committed_offset(partition, *group, *offset)
            }
            GroupEvent::CoordinatorBelowMinIsr { broker, .. } => {
                let epoch = self.leads(*broker, partition).map(|leading| leading.partition_epoch);
                self.partition_mut(partition).reported_below_min_isr = epoch;
            }
        }
    }

    pub(super) fn apply_transaction_event(&mut self, partition: PartitionId, event: &TransactionEvent) {
        match event {
            TransactionEvent::TransactionTurned { broker, id, coordinated, .. } => {
                let ids = coordinated.transaction.metadata();
                let last = ids.producer.id.max(ids.next_producer);
                self.claim_producer_id(*broker, last);
                self.at_broker(*broker, |at| _ = at.transactions.insert(*id, Arc::clone(coordinated)));
            }
            TransactionEvent::BatchHeld { broker, held } => {
                self.at_replica_now(partition, *broker, |at, now_ms| at.hold(held, now_ms))
            }
            TransactionEvent::BatchReleased { broker, request } => self.at_leader(partition, *broker, |at| {
                at.held.retain(|held| held.produced.request != *request);
                at.waiting.retain(|waiting| waiting.request != *request);
            }),
            TransactionEvent::TransactionalIdExpired { broker, id, .. } => {
                self.at_broker(*broker, |at| _ = at.transactions.remove(id));
            }
        }
    }
}
