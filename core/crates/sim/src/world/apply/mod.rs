//! The one place where a world changes. A replay of a run is nothing but this, event after event.

mod application;
mod changes;
mod client_metadata;
mod cluster;
mod connections;
mod consumer;
mod consumer_requests;
mod controller;
mod coordinator;
mod faults;
mod fetch_sessions;
mod machines;
mod network;
mod operations;
mod partitions;
mod parts;
mod postpone;
mod producer;
mod producer_metadata;
mod replica;
mod routine;
mod stores;
mod transit;

use super::{Premise, World};
use crate::command::Command;
use crate::event::{Event, EventKind};
use crate::ids::{ControllerId, Offset, PartitionId};
use crate::state::{MetadataRecord, Written};
use crate::world::handlers;
use std::sync::Arc;

impl World {
    /// Changes the world as the event says. Replaying the events of a run in order gives the same worlds.
    pub fn apply_event(&mut self, event: &Event) {
        self.tick = event.over_at();
        self.history.next_event = event.id.0.wrapping_add(1);
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        if !self.history.skips_causes {
            self.history.recorded_bytes += super::recording::recorded_bytes(&event.kind);
            for subject in event.kind.subjects() {
                self.history.touched.insert(subject, partition, event.id);
            }
        } else if self.is_served() {
            self.history.recorded_bytes += super::recording::stored_bytes(&event.kind) as u64;
        } else if self.history.is_live {
            self.history.recorded_bytes += super::recording::retained_bytes(&event.kind);
        }
        let log_bytes = self.affected_log_bytes(partition, &event.kind);
        self.prepare_sessions(&event.kind);
        self.end_interceptions(&event.kind);
        self.apply_to_features(partition, &event.kind);
        self.apply_kind(partition, &event.kind);
        self.update_page_cache(partition, &event.kind);
        self.update_sessions(&event.kind);
        if let Some(before) = log_bytes
            && let Some(after) = self.affected_log_bytes(partition, &event.kind)
        {
            self.history.recorded_bytes = (self.history.recorded_bytes + after).saturating_sub(before);
            self.history.freed_bytes += before.saturating_sub(after);
        }
        self.extend_timeline(partition, event);
    }

    fn apply_kind(&mut self, partition: PartitionId, kind: &EventKind) {
        match kind {
            EventKind::Commanded(Command::Name { id, name }) => self.names.insert(*id, name),
            // Of passing time only the tick is left, and every event sets that.
            EventKind::Commanded(_) | EventKind::Refused(_) | EventKind::TimePassed { .. } => {}
            EventKind::Routine(event) => self.apply_routine(event),
            EventKind::Cluster(event) => self.apply_cluster_event(event),
            EventKind::Network(event) => self.apply_network_event(partition, event),
            EventKind::Process(event) => self.apply_process_event(partition, event),
            EventKind::Broker(event) => self.apply_broker_event(partition, event),
            EventKind::Replica(event) => self.apply_replica_event(partition, event),
            EventKind::Log(event) => self.apply_log_event(partition, event),
            EventKind::Controller(event) => self.apply_controller_event(partition, event),
            EventKind::Client(event) => self.apply_client_event(partition, event),
            EventKind::Group(event) => self.apply_group_event(partition, event),
            EventKind::Transaction(event) => self.apply_transaction_event(partition, event),
            EventKind::Producer(producer, event) => self.apply_producer_event(partition, *producer, event),
            EventKind::Consumer(consumer, event) => self.apply_consumer_event(partition, *consumer, event),
            EventKind::Share(group, event) => (handlers::features().apply_share)(self, partition, group, event),
            EventKind::Tier(event) => (handlers::features().apply_tier)(self, partition, event),
            EventKind::Zone(event) => self.apply_zone(partition, *event),
            EventKind::Cache(broker, event) => self.apply_cache(partition, *broker, event),
            EventKind::Fault(event) => self.apply_fault(event),
            EventKind::Noted(note) => self.apply_note(partition, note),
        }
    }

    /// Nothing of the kind can be promised for any partition.
    fn give_up_premise(&mut self, premise: Premise) {
        self.for_each_partition(|world, partition| world.partition_mut(partition).ledger.given_up.insert(premise));
    }

    fn write_metadata(
        &mut self,
        partition: PartitionId,
        id: ControllerId,
        offset: Offset,
        epoch: i32,
        record: &Arc<MetadataRecord>,
    ) {
        let written = Written { epoch, partition, record: Arc::clone(record) };
        self.at_controller(id, |at| at.write(offset, written));
        self.replay_metadata(partition, id.into(), record);
    }
}
