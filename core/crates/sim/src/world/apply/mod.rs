//! The one place where a world changes. A replay of a run is nothing but this, event after event.

mod application;
mod changes;
mod client_metadata;
mod cluster;
mod connections;
mod consumer;
mod consumer_requests;
mod faults;
mod fetch_sessions;
mod machines;
mod partitions;
mod parts;
mod postpone;
mod producer;
mod producer_metadata;
mod routine;
mod stores;
mod transit;

use super::broker::follower::back_off;
use super::{Premise, World};
use crate::command::Command;
use crate::event::{Event, EventKind};
use crate::groups::GroupTurn;
use crate::ids::{BrokerId, BrokerSet, ControllerId, Endpoint, MessageKind, Offset, PartitionId};
use crate::rules::commit_rule::CommitRule;
use crate::rules::isr::Isr;
use crate::rules::replica::Follower;
use crate::rules::storage::StorageRule;
use crate::rules::truncation_rule::TruncationRule;
use crate::state::{
    AnsweredPart, Asking, CleanedLog, Compaction, Known, MetadataRecord, Process, Replica, Role, Written,
};
use std::sync::Arc;

impl World {
    /// Changes the world as the event says. Replaying the events of a run in order gives the same worlds.
    pub fn apply_event(&mut self, event: &Event) {
        self.apply(event);
        self.refresh_copies();
    }

    /// Like [`World::apply_event`] for each event, but faster.
    pub(crate) fn apply_events<'a>(&mut self, events: impl IntoIterator<Item = &'a Arc<Event>>) {
        events.into_iter().for_each(|event| self.apply(event));
        self.refresh_copies();
    }

    pub(super) fn apply(&mut self, event: &Event) {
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
        self.note_readers(partition, &event.kind);
    }

    /// Every event has its line here, so that none changes nothing unnoticed.
    #[expect(clippy::too_many_lines, reason = "a list: every event stands in it once")]
    fn apply_kind(&mut self, partition: PartitionId, kind: &EventKind) {
        match kind {
            EventKind::Commanded(Command::Name { id, name }) => self.names.insert(*id, name),
            // Of passing time only the tick is left, and every event sets that.
            EventKind::Commanded(_) | EventKind::Refused(_) | EventKind::TimePassed { .. } => {}
            EventKind::Routine(event) => self.apply_routine(partition, event),
            EventKind::ScheduleSet(schedule) => self.schedule = *schedule,
            EventKind::Cluster(event) => self.apply_to_cluster(partition, *event),
            EventKind::ClusterStarted(settings) => self.start_cluster(settings),

            // Links, and messages with who waits for their answers.
            EventKind::NetworkSet { latency_ms, jitter_ms } => self.network.set(*latency_ms, *jitter_ms),
            EventKind::LinkSet { link, latency_ms } => self.network.set_link(*link, *latency_ms),
            EventKind::LinkHeld { link } => self.network.hold(*link),
            EventKind::LinkReleased { link } => self.network.release(*link),
            EventKind::LinkCut { link } => {
                self.network.cut.insert(*link, ());
            }
            EventKind::LinkHealed { link } => {
                self.network.cut.remove(link);
            }
            EventKind::NextWillBeLost { kind, link } => {
                self.network.drop_next.insert((*kind, link.from, link.to), ());
            }
            EventKind::MessageSent { message, due } => self.send(partition, message, *due),
            EventKind::MessageDelivered { message } => self.arrive(partition, message),
            EventKind::MessageDropped { message } => {
                self.network.forget(message.id);
                self.network.unanswered.remove(&message.id);
                self.network.drop_next.remove(&(message.id.kind, message.id.from, message.id.to));
            }
            EventKind::RequestGivenUp { request, retry_at, .. } => self.give_up(partition, *request, *retry_at),
            EventKind::AskLater { request, until } => {
                self.forget_request(partition, *request, back_off(*until), true);
                match (request.from, until) {
                    (Endpoint::Broker(id), _) if request.kind == MessageKind::BrokerHeartbeat => {
                        self.at_broker(id, |at| at.duties.has_to_wait = at.duties.stopping);
                    }
                    (Endpoint::Consumer(id), Some(until)) if request.kind == MessageKind::Fetch => {
                        self.at_consumer(id, |at| at.fetcher.back_off(*until));
                    }
                    _ => {}
                }
            }

            // Logs, marks and what a leader keeps.
            EventKind::BatchAppended { broker, batch } | EventKind::BatchCopied { broker, batch } => {
                let compressed = self.partition(partition).compressed_records(batch);
                self.at_replica(partition, *broker, |at| at.write(batch, compressed));
                self.note_doomed_records(partition, *broker, &batch.names);
            }
            EventKind::HighWatermarkAdvanced { broker, to, .. } => {
                self.note_unheard_minimum(partition, *broker);
                self.at_replica(partition, *broker, |at| at.set_high_watermark(*to));
            }
            EventKind::HighWatermarkLearned { broker, to, .. } => {
                self.at_replica(partition, *broker, |at| at.set_high_watermark(*to));
            }
            EventKind::StorageSet(rule) => {
                self.topic.storage = *rule;
                if *rule != StorageRule::Keep {
                    self.give_up_premise(Premise::KeptRecords);
                }
            }
            EventKind::FencingSet(fences) => self.topic.fences = *fences,
            EventKind::CommitRuleSet(rule) => {
                self.topic.commit_rule = *rule;
                if *rule != CommitRule::InSyncReplicas {
                    self.give_up_premise(Premise::KafkasCommitRule);
                }
            }
            EventKind::TruncationRuleSet(rule) => {
                self.topic.truncation_rule = *rule;
                if *rule != TruncationRule::Kip320 {
                    self.give_up_premise(Premise::KafkasTruncation);
                }
            }
            EventKind::LogStartMoved { broker, to, .. } => self.start_log_at(partition, *broker, *to),
            EventKind::SegmentRolled { broker, base, .. } => self.roll_segment(partition, *broker, *base),
            EventKind::SegmentsDeleted { broker, to, .. } => {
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
            EventKind::CleaningBegan { broker, cleaning, .. } => {
                self.at_replica(partition, *broker, |at| at.compaction.running = Some(Arc::clone(cleaning)));
            }
            EventKind::LogCleaned { broker, cleaned } => self.replace_log(partition, *broker, cleaned),
            EventKind::FollowerNoted { leader, follower, known, .. }
            | EventKind::FollowerSeen { leader, follower, known } => {
                self.at_leader(partition, *leader, |at| {
                    at.followers.insert(*follower, *known);
                });
            }
            EventKind::RequestParked { broker, waiting } => {
                self.at_leader(partition, *broker, |at| at.waiting.push(*waiting))
            }
            EventKind::PartAnswered { broker, request, answer } => {
                let (request, answer) = (*request, *answer);
                self.at_broker(*broker, |at| at.answered.push(AnsweredPart { request, partition, answer }));
                self.at_leader(partition, *broker, |at| at.waiting.retain(|waiting| waiting.request != request));
            }
            EventKind::OffsetCommitted { consumer, offset, .. } => {
                self.store_committed_offset(partition, self.group_of(*consumer), *offset);
            }
            EventKind::OffsetExpired { group, .. } => {
                self.partition_mut(partition).committed.remove(group);
                self.partition_mut(partition).committed_at.remove(group);
            }
            EventKind::OffsetLoaded { group, committed, .. } => {
                self.partition_mut(partition).committed.remove(group);
                self.partition_mut(partition).committed_at.remove(group);
                if let Some((offset, at)) = committed {
                    self.partition_mut(partition).committed.insert(*group, *offset);
                    self.partition_mut(partition).committed_at.insert(*group, *at);
                }
            }

            // Groups and their members.
            EventKind::GroupTurned { broker, group, turn, coordinated } => {
                self.at_broker(*broker, |at| {
                    match turn {
                        GroupTurn::Deleted => at.groups.remove(group),
                        _ => at.groups.insert(*group, Arc::clone(coordinated)),
                    };
                });
            }
            EventKind::MemberTurned { consumer, turn, member } => self.apply_member_turn(*consumer, *turn, member),
            EventKind::BackOffEnded { broker } => self.at_follower(partition, *broker, |at| at.fetch = Asking::Idle),

            // Producers and consumers.
            EventKind::DuplicateFound { .. } => {}
            EventKind::TransactionTurned { broker, id, coordinated, .. } => {
                let ids = coordinated.transaction.metadata();
                let last = ids.producer.id.max(ids.next_producer);
                self.claim_producer_id(*broker, last);
                self.at_broker(*broker, |at| _ = at.transactions.insert(*id, Arc::clone(coordinated)));
            }
            EventKind::BatchHeld { broker, held } => {
                self.at_replica_now(partition, *broker, |at, now_ms| at.hold(held, now_ms))
            }
            EventKind::ProducersExpired { broker } => {
                let expiration_ms = self.producer_id_expiration_ms();
                self.at_replica_now(partition, *broker, |at, now_ms| {
                    at.producers.remove_expired(now_ms, expiration_ms)
                });
            }
            EventKind::BatchReleased { broker, request } => self.at_leader(partition, *broker, |at| {
                at.held.retain(|held| held.produced.request != *request);
                at.waiting.retain(|waiting| waiting.request != *request);
            }),
            EventKind::Producer { .. }
            | EventKind::ProducerAdded { .. }
            | EventKind::ProducerIdAssigned { .. }
            | EventKind::ProducerTurned { .. }
            | EventKind::ProducerEnded { .. }
            | EventKind::RecordAccumulated { .. }
            | EventKind::StuckTo { .. }
            | EventKind::FlushAsked { .. }
            | EventKind::Acknowledged { .. }
            | EventKind::SendFailed { .. }
            | EventKind::SentWithoutAnswer { .. }
            | EventKind::SendWillBeRetried { .. } => self.apply_to_producer(partition, kind),
            EventKind::LeaderLearnt { client, leader, epoch } => self.learn_leader(partition, *client, *leader, *epoch),
            EventKind::LeaderDoubted { client } => self.doubt_leader(partition, *client),
            EventKind::ConsumerAdded { consumer, .. }
            | EventKind::PartitionAssigned { consumer, .. }
            | EventKind::PartitionRevoked { consumer, .. }
            | EventKind::ConsumerRestarted { consumer, .. }
            | EventKind::ProgramDeployed { consumer, .. }
            | EventKind::PositionSought { consumer, .. }
            | EventKind::PositionReset { consumer, .. }
            | EventKind::TruncationDetected { consumer, .. }
            | EventKind::PositionValidated { consumer }
            | EventKind::ConsumerStopped { consumer, .. } => self.apply_to_subscription(partition, *consumer, kind),
            EventKind::RecordsFetched { consumer, .. }
            | EventKind::RecordsRead { consumer, .. }
            | EventKind::RecordsSkipped { consumer, .. }
            | EventKind::RowChanged { consumer, .. }
            | EventKind::RowLeft { consumer, .. } => self.apply_to_poll(partition, *consumer, kind),
            EventKind::AutoCommitted { consumer } => self.begin_auto_commit(*consumer),
            EventKind::CommitConfirmed { consumer, offset } => {
                self.at_place(partition, *consumer, |at| at.confirmed = Some(*offset));
            }
            EventKind::CommitRefused { consumer, .. } => self.at_consumer(*consumer, |at| at.commits.drop_failed()),
            EventKind::Consumer(consumer, event) => self.apply_consumer_event(partition, *consumer, event),

            // Machines, metadata and roles.
            EventKind::Crashed { at, log_end, lost_power } => self.crash(partition, *at, *log_end, *lost_power),
            EventKind::Stopped { broker } => self.stop_process(*broker),
            EventKind::Started { at } => self.start_process(*at),
            EventKind::Froze { at } => self.set_process(*at, Process::Frozen),
            EventKind::Thawed { at } => self.set_process(*at, Process::Up),
            EventKind::StopAsked { broker } => self.at_broker(*broker, |at| at.duties.stopping = true),
            EventKind::DiskWiped { broker } => self.wipe(*broker),
            EventKind::ReplicaDeleted { broker } => self.at_replica(partition, *broker, Replica::delete),
            EventKind::DiskSlowed { broker, ms } => {
                self.for_each_partition(|world, partition| {
                    world.at_replica(partition, *broker, |at| at.disk.slow_ms = *ms)
                });
            }
            EventKind::Flushed { broker, to } => self.at_replica(partition, *broker, |at| at.disk.flushed = *to),
            EventKind::MarkCheckpointed { broker, to } => {
                self.at_replica(partition, *broker, |at| at.disk.checkpointed = *to)
            }
            EventKind::ClockSet { broker, ahead_ms } => {
                self.at_broker(*broker, |at| at.clock_ahead_ms = *ahead_ms);
            }

            EventKind::MetadataReplayed { broker, record, .. } => {
                self.at_broker(*broker, |at| at.image.replay_cluster(record));
                self.replay_metadata(partition, (*broker).into(), record);
            }
            EventKind::MetadataCaughtUp { broker } => self.at_broker(*broker, |at| at.duties.caught_up = true),
            EventKind::Registered { broker, epoch } => self.at_broker(*broker, |at| at.duties.epoch = Some(*epoch)),
            EventKind::ControllerKnown { broker, controller } => {
                self.at_broker(*broker, |at| at.duties.controller = *controller);
            }
            EventKind::DutiesPlanned { broker, next_isr_check, next_checkpoint } => self.at_broker(*broker, |at| {
                at.duties.next_isr_check = *next_isr_check;
                at.duties.next_checkpoint = *next_checkpoint;
            }),

            EventKind::BecameLeader { broker, leading } => {
                self.note_missed_reign(partition, *broker, leading.epoch);
                self.at_replica(partition, *broker, |at| at.lead(leading));
            }
            EventKind::BecameFollower { broker, following } => {
                self.at_replica(partition, *broker, |at| at.role = Role::Follower(*following));
                self.forget_groups(partition, *broker);
                self.forget_transactions(partition, *broker);
            }
            EventKind::LostRole { broker } => {
                self.at_replica(partition, *broker, |at| at.role = Role::None);
                self.forget_groups(partition, *broker);
                self.forget_transactions(partition, *broker);
            }
            EventKind::LogTruncated { broker, to, .. } => {
                let expiration_ms = self.producer_id_expiration_ms();
                self.at_replica_now(partition, *broker, |at, now_ms| at.cut(*to, now_ms, expiration_ms))
            }
            EventKind::IsrProposed { broker, isr } => self.at_leader(partition, *broker, |at| {
                at.isr.in_flight = Some(*isr);
                let members = at.followers.iter().filter(|(id, _)| isr.contains(**id));
                at.proposed_epochs = members.filter_map(|(id, follower)| Some((*id, follower.broker_epoch?))).collect();
            }),
            EventKind::IsrCommitted { broker, isr, partition_epoch } => {
                self.commit_isr(partition, *broker, *isr, *partition_epoch);
            }
            EventKind::IsrRefused { broker, falls_back, .. } => self.isr_refused(partition, *broker, *falls_back),
            EventKind::EpochEndTold { broker, ask_next } => {
                self.at_follower(partition, *broker, |at| at.asks_end_of = *ask_next);
            }

            // What controllers keep.
            EventKind::MetadataAppended { controller, offset, epoch, record } => {
                self.note_premises(partition, record);
                self.write_metadata(partition, *controller, *offset, *epoch, record);
                self.at_controller(*controller, |at| at.voter.wrote(offset.plus(1)));
            }
            EventKind::MetadataCopied { controller, offset, epoch, record } => {
                self.write_metadata(partition, *controller, *offset, *epoch, record);
            }
            EventKind::MetadataTruncated { controller, to, .. } => {
                self.at_controller(*controller, |at| at.cut(*to));
                // What the rest of the log comes to is worked out anew.
                self.for_each_partition(|world, partition| {
                    let log = world.controllers.get(controller).into_iter().flat_map(|at| at.log.values());
                    let known = Known::of(log, partition);
                    world.at_known(partition, (*controller).into(), |at| *at = known);
                });
            }
            EventKind::MetadataCommitted { controller, to } => self.at_controller(*controller, |at| {
                at.committed = *to;
                at.voter.committed(*to);
            }),
            EventKind::MetadataMarkLearned { controller, to } => {
                self.at_controller(*controller, |at| at.committed = *to);
            }
            EventKind::QuorumTurned { controller, voter, .. } => self.at_controller(*controller, |at| at.turn(voter)),
            EventKind::ControllerActivated { controller } => {
                let now = self.tick;
                self.at_controller(*controller, |at| at.begin_sessions(now, Offset::ZERO));
            }
            EventKind::MetadataRequestParked { controller, waiting } => {
                self.at_controller(*controller, |at| at.waiting.push(waiting.clone()));
            }
            EventKind::HeartbeatNoted { controller, broker, session } => self.at_controller(*controller, |at| {
                at.sessions.insert(*broker, *session);
            }),
        }
    }

    pub(super) fn roll_segment(&mut self, partition: PartitionId, id: BrokerId, base: Offset) {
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
