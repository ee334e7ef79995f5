//! Applies the events of replicas and their logs.

use crate::event::{LogEvent, ReplicaEvent};
use crate::ids::{BrokerId, BrokerSet, Offset, PartitionId};
use crate::rules::isr::Isr;
use crate::rules::replica::Follower;
use crate::state::{AnsweredPart, Asking, CleanedLog, Compaction, Replica, Role};
use crate::world::World;
use std::sync::Arc;

impl World {
    pub(super) fn apply_replica_event(&mut self, partition: PartitionId, event: &ReplicaEvent) {
        match event {
            ReplicaEvent::HighWatermarkAdvanced { broker, to, .. } => {
                self.note_unheard_minimum(partition, *broker);
                self.at_replica(partition, *broker, |at| at.set_high_watermark(*to));
            }
            ReplicaEvent::HighWatermarkLearned { broker, to, .. } => {
                self.at_replica(partition, *broker, |at| at.set_high_watermark(*to));
            }
            ReplicaEvent::FollowerNoted { leader, follower, known, .. }
            | ReplicaEvent::FollowerSeen { leader, follower, known } => {
                self.at_leader(partition, *leader, |at| {
                    at.followers.insert(*follower, *known);
                });
            }
            ReplicaEvent::RequestParked { broker, waiting } => {
                self.at_leader(partition, *broker, |at| at.waiting.push(*waiting))
            }
            ReplicaEvent::PartAnswered { broker, request, answer } => {
                let (request, answer) = (*request, *answer);
                self.at_broker(*broker, |at| at.answered.push(AnsweredPart { request, partition, answer }));
                self.at_leader(partition, *broker, |at| at.waiting.retain(|waiting| waiting.request != request));
            }
            ReplicaEvent::BackOffEnded { broker } => self.at_follower(partition, *broker, |at| at.fetch = Asking::Idle),
            ReplicaEvent::BecameLeader { broker, leading } => {
                self.note_missed_reign(partition, *broker, leading.epoch);
                self.at_replica(partition, *broker, |at| at.lead(leading));
            }
            ReplicaEvent::BecameFollower { broker, following } => {
                self.at_replica(partition, *broker, |at| at.role = Role::Follower(*following));
                self.forget_groups(partition, *broker);
                self.forget_transactions(partition, *broker);
            }
            ReplicaEvent::LostRole { broker } => {
                self.at_replica(partition, *broker, |at| at.role = Role::None);
                self.forget_groups(partition, *broker);
                self.forget_transactions(partition, *broker);
            }
            ReplicaEvent::IsrProposed { broker, isr } => self.at_leader(partition, *broker, |at| {
                at.isr.in_flight = Some(*isr);
                let members = at.followers.iter().filter(|(id, _)| isr.contains(**id));
                at.proposed_epochs = members.filter_map(|(id, follower)| Some((*id, follower.broker_epoch?))).collect();
            }),
            ReplicaEvent::IsrCommitted { broker, isr, partition_epoch } => {
                self.commit_isr(partition, *broker, *isr, *partition_epoch);
            }
            ReplicaEvent::IsrRefused { broker, falls_back, .. } => self.isr_refused(partition, *broker, *falls_back),
            ReplicaEvent::EpochEndTold { broker, ask_next } => {
                self.at_follower(partition, *broker, |at| at.asks_end_of = *ask_next);
            }
            ReplicaEvent::ReplicaStalled { broker } => {
                Arc::make_mut(&mut self.topic.config).stalled_replicas.push((partition, *broker));
            }
        }
    }

    pub(super) fn apply_log_event(&mut self, partition: PartitionId, event: &LogEvent) {
        match event {
            LogEvent::BatchAppended { broker, batch } | LogEvent::BatchCopied { broker, batch } => {
                let compressed = self.partition(partition).compressed_records(batch);
                self.at_replica(partition, *broker, |at| at.write(batch, compressed));
                self.note_doomed_records(partition, *broker, &batch.names);
            }
            LogEvent::LogStartMoved { broker, to, .. } => self.start_log_at(partition, *broker, *to),
            LogEvent::SegmentRolled { broker, base, .. } => self.roll_segment(partition, *broker, *base),
            LogEvent::SegmentsDeleted { broker, to, .. } => {
                self.start_log_at(partition, *broker, (*to).max(self.log_start_of(partition, *broker)));
                let state = self.partition_mut(partition);
                state.deleted_below = state.deleted_below.max(*to);
                // A tiered log's local files go separately.
                if self.tier_config(partition.topic).is_none() {
                    self.at_replica(partition, *broker, |at| {
                        at.log.segments.delete_below(*to);
                        at.producers.delete_snapshots_before(*to);
                    });
                }
            }
            LogEvent::CleaningBegan { broker, cleaning, .. } => {
                self.at_replica(partition, *broker, |at| at.compaction.running = Some(Arc::clone(cleaning)));
            }
            LogEvent::LogCleaned { broker, cleaned } => self.replace_log(partition, *broker, cleaned),
            LogEvent::DuplicateFound { .. } => {}
            LogEvent::ProducersExpired { broker } => {
                let expiration_ms = self.producer_id_expiration_ms();
                self.at_replica_now(partition, *broker, |at, now_ms| {
                    at.producers.remove_expired(now_ms, expiration_ms)
                });
            }
            LogEvent::ReplicaDeleted { broker } => self.at_replica(partition, *broker, Replica::delete),
            LogEvent::Flushed { broker, to } => self.at_replica(partition, *broker, |at| at.disk.flushed = *to),
            LogEvent::MarkCheckpointed { broker, to } => {
                self.at_replica(partition, *broker, |at| at.disk.checkpointed = *to)
            }
            LogEvent::LogTruncated { broker, to, .. } => {
                let expiration_ms = self.producer_id_expiration_ms();
                self.at_replica_now(partition, *broker, |at, now_ms| at.cut(*to, now_ms, expiration_ms))
            }
            LogEvent::LogDeleted { broker } => self.delete_log(partition, *broker),
        }
    }

    pub(in crate::world) fn roll_segment(&mut self, partition: PartitionId, id: BrokerId, base: Offset) {
        self.at_replica(partition, id, |at| {
            at.log.segments.roll(base);
            at.producers.take_snapshot();
        });
    }

    fn replace_log(&mut self, partition: PartitionId, id: BrokerId, cleaned: &CleanedLog) {
        if let Some(ledger) = self.record_ledger(partition) {
            cleaned.gone.iter().for_each(|gone| ledger.cleaned.insert_mut(gone.record, ()));
        }
        let now = self.tick;
        self.at_replica(partition, id, |at| {
            at.log.replace(cleaned);
            at.compaction = Compaction { clean_to: Some(cleaned.next_dirty), running: None };
        });
        self.at_broker(id, |at| at.duties.cleaned_at = Some(now));
    }

    fn log_start_of(&self, partition: PartitionId, id: BrokerId) -> Offset {
        self.partition(partition).broker(id).map_or(Offset::ZERO, |broker| broker.log.log_start)
    }

    fn start_log_at(&mut self, partition: PartitionId, id: BrokerId, to: Offset) {
        if self.partition(partition).leading(id).is_some() {
            self.partition_mut(partition).deleted_below = to;
        }
        self.at_replica(partition, id, |at| {
            if to > at.log.log_end() {
                at.epochs.truncate_from_end(Offset::ZERO);
            }
            at.log.start_at(to);
            at.epochs.truncate_from_start(to);
            at.set_high_watermark(at.high_watermark.max(to));
        });
    }

    /// The leader learns of replicas that a reassignment has added with the ISR. Those that it takes out are gone with
    /// a new leader epoch.
    fn commit_isr(&mut self, partition: PartitionId, id: BrokerId, isr: BrokerSet, partition_epoch: i32) {
        let known = self
            .partition(partition)
            .broker(id)
            .map(|broker| broker.known.partition.replicas.clone())
            .unwrap_or_default();
        // New metadata is what a leader waits for whose proposal came too late.
        self.at_replica(partition, id, |at| {
            if at.alter_partition == Asking::AwaitsMetadata {
                at.alter_partition = Asking::Idle;
            }
        });
        self.at_leader(partition, id, |at| {
            at.isr = Isr { committed: isr, in_flight: None };
            at.partition_epoch = partition_epoch;
            for replica in known.into_iter().filter(|replica| *replica != id) {
                if !at.followers.contains_key(&replica) {
                    at.followers.insert(replica, Follower::default());
                }
            }
        });
    }

    fn isr_refused(&mut self, partition: PartitionId, id: BrokerId, falls_back: bool) {
        self.at_replica(partition, id, |at| {
            if !falls_back {
                at.alter_partition = Asking::AwaitsMetadata;
            } else if let Role::Leader(leading) = &mut at.role {
                leading.isr.in_flight = None;
            }
        });
    }
}
