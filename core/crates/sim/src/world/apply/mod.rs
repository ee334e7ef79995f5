//! The one place where a world changes. A replay of a run is nothing but this, event after event.

mod changes;
mod machines;
mod parts;
mod transit;

use super::broker::follower::back_off;
use super::{PRODUCER_ID_EXPIRATION_MS, Premise, World};
use crate::command::{Acks, ConsumerSettings, ProducerSettings};
use crate::event::{Event, EventKind};
use crate::groups::GroupTurn;
use crate::ids::{
    BrokerId, BrokerSet, ConsumerIndex, ControllerId, Endpoint, LeaderEpoch, MessageKind, Offset, ProducerId,
    ProducerIdAndEpoch, ProducerIndex, RecordId, Tick,
};
use crate::rules::commit_rule::CommitRule;
use crate::rules::isr::Isr;
use crate::rules::produce_retry::retry_backoff_ms;
use crate::rules::replica::Follower;
use crate::rules::storage::StorageRule;
use crate::rules::truncation_rule::TruncationRule;
use crate::state::{
    AnsweredPart, Asking, CleanedLog, Compaction, Consumer, Folded, Image, MetadataRecord, Place, Process, Producer,
    Queue, Replica, Role, Written,
};
use litemap::LiteMap;
use std::sync::Arc;

impl World {
    /// Changes the world as the event says. Replaying the events of a run in order gives the same worlds.
    pub fn apply_event(&mut self, event: &Event) {
        self.tick = event.over_at();
        self.history.next_event = event.id.0 + 1;
        let shown = self.turn_to(event.partition.unwrap_or(self.shown));
        if !self.history.skips_causes {
            for subject in event.kind.subjects() {
                self.history.touched.insert_mut(self.named(subject), event.id);
            }
        }
        self.apply_kind(&event.kind);
        self.note_readers(&event.kind);
        self.turn_to(shown);
    }

    /// Every event has its line here, so that none changes nothing unnoticed.
    #[expect(clippy::too_many_lines, reason = "a list: every event stands in it once")]
    fn apply_kind(&mut self, kind: &EventKind) {
        match kind {
            // Of passing time only the tick is left, and every event sets that.
            EventKind::Commanded(_) | EventKind::Refused(_) | EventKind::TimePassed { .. } => {}
            EventKind::ScheduleSet(schedule) => self.schedule = *schedule,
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
            EventKind::MessageSent { message, due } => self.send(message, *due),
            EventKind::MessageDelivered { message } => self.arrive(message),
            EventKind::MessageDropped { message } => {
                self.network.forget(message.id);
                self.network.drop_next.remove(&(message.id.kind, message.id.from, message.id.to));
            }
            EventKind::RequestGivenUp { request, retry_at, .. } => self.give_up(*request, *retry_at),
            EventKind::AskLater { request, until } => {
                self.forget_request(*request, back_off(*until), true);
                match (request.from, until) {
                    (Endpoint::Broker(id), _) if request.kind == MessageKind::BrokerHeartbeat => {
                        self.at_broker(id, |at| at.duties.has_to_wait = at.duties.stopping);
                    }
                    (Endpoint::Consumer(id), Some(until)) if request.kind == MessageKind::Fetch => {
                        self.at_consumer(id, |at| at.busy_until = at.busy_until.max(*until));
                    }
                    _ => {}
                }
            }

            // Logs, marks and what a leader keeps.
            EventKind::BatchAppended { broker, batch } | EventKind::BatchCopied { broker, batch } => {
                self.at_replica(*broker, |at| at.write(batch));
            }
            EventKind::HighWatermarkAdvanced { broker, to, .. } => {
                self.note_unheard_minimum(*broker);
                self.at_replica(*broker, |at| at.set_high_watermark(*to));
            }
            EventKind::HighWatermarkLearned { broker, to, .. } => {
                self.at_replica(*broker, |at| at.set_high_watermark(*to));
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
            EventKind::LogStartMoved { broker, to, .. } => self.start_log_at(*broker, *to),
            EventKind::SegmentRolled { broker, base, .. } => {
                self.at_replica(*broker, |at| {
                    at.log.segments.roll(*base);
                    at.producers.take_snapshot();
                });
            }
            EventKind::SegmentsDeleted { broker, to, .. } => {
                self.start_log_at(*broker, (*to).max(self.log_start_of(*broker)));
                self.topic.deleted_below = self.topic.deleted_below.max(*to);
                self.at_replica(*broker, |at| at.log.segments.delete_below(*to));
            }
            EventKind::CleaningBegan { broker, cleaning, .. } => {
                self.at_replica(*broker, |at| at.compaction.running = Some(Arc::clone(cleaning)));
            }
            EventKind::LogCleaned { broker, cleaned } => self.replace_log(*broker, cleaned),
            EventKind::FollowerNoted { leader, follower, known, .. }
            | EventKind::FollowerSeen { leader, follower, known } => {
                self.at_leader(*leader, |at| {
                    at.followers.insert(*follower, *known);
                });
            }
            EventKind::RequestParked { broker, waiting } => self.at_leader(*broker, |at| at.waiting.push(*waiting)),
            EventKind::PartAnswered { broker, request, answer } => {
                let (request, partition, answer) = (*request, self.shown, *answer);
                self.at_broker(*broker, |at| at.answered.push(AnsweredPart { request, partition, answer }));
                self.at_leader(*broker, |at| at.waiting.retain(|waiting| waiting.request != request));
            }
            EventKind::StuckTo { producer, sticky } => {
                let topic = self.shown.topic;
                self.at_producer(*producer, |at| {
                    at.sticky.insert(topic, *sticky);
                });
            }
            EventKind::OffsetCommitted { consumer, offset, .. } => {
                let group = self.group_of(*consumer);
                self.topic.committed.insert(group, *offset);
                if self.has_offsets_topic() {
                    self.topic.committed_at.insert(group, self.tick);
                }
            }
            EventKind::OffsetExpired { group, .. } => {
                self.topic.committed.remove(group);
                self.topic.committed_at.remove(group);
            }
            EventKind::OffsetLoaded { group, committed, .. } => {
                self.topic.committed.remove(group);
                self.topic.committed_at.remove(group);
                if let Some((offset, at)) = committed {
                    self.topic.committed.insert(*group, *offset);
                    self.topic.committed_at.insert(*group, *at);
                }
            }
            EventKind::CommitRefused { .. } => {}

            // Groups and their members.
            EventKind::GroupTurned { broker, group, turn, coordinated } => {
                self.at_broker(*broker, |at| {
                    match turn {
                        GroupTurn::Deleted => at.groups.remove(group),
                        _ => at.groups.insert(*group, Arc::clone(coordinated)),
                    };
                });
            }
            EventKind::MemberTurned { consumer, member, .. } => {
                self.at_membership(*consumer, |at| at.member = (**member).clone());
            }
            EventKind::PartitionAssigned { consumer, position, unstable } => {
                let known = self.first_known();
                self.at_consumer(*consumer, |at| {
                    at.place = Place { unstable: *unstable, ..at.place.assigned_at(*position, known) };
                });
            }
            EventKind::PartitionRevoked { consumer, .. } => {
                self.at_consumer(*consumer, |at| at.place = Place::new(at.place.leader));
            }
            EventKind::BackOffEnded { broker } => self.at_follower(*broker, |at| at.fetch = Asking::Idle),

            // Producers and consumers.
            EventKind::ProducerAdded { producer, settings } => self.add_producer(*producer, *settings),
            EventKind::ProducerIdAssigned { producer, identity } => self.assign_producer_id(*producer, *identity),
            EventKind::DuplicateFound { .. } => {}
            EventKind::ProducerTurned { producer, transacting, .. } => {
                self.at_producer(*producer, |at| at.transacting = Some(Arc::clone(transacting)));
            }
            EventKind::TransactionTurned { broker, id, coordinated, .. } => {
                let ids = coordinated.transaction.metadata();
                let last = ids.producer.id.max(ids.next_producer);
                self.next_producer_id = self.next_producer_id.max(ProducerId(last.0 + 1));
                self.at_broker(*broker, |at| _ = at.transactions.insert(*id, Arc::clone(coordinated)));
            }
            EventKind::BatchHeld { broker, held } => self.at_replica_now(*broker, |at, now_ms| at.hold(held, now_ms)),
            EventKind::ProducersExpired { broker } => self.at_replica_now(*broker, |at, now_ms| {
                at.producers.remove_expired(now_ms, PRODUCER_ID_EXPIRATION_MS);
            }),
            EventKind::BatchReleased { broker, request } => self.at_leader(*broker, |at| {
                at.held.retain(|held| held.produced.request != *request);
                at.waiting.retain(|waiting| waiting.request != *request);
            }),
            EventKind::ProducerEnded { producer, .. } => {
                self.on_each(|world| world.at_producer(*producer, Producer::start_anew));
            }
            EventKind::RecordAccumulated { producer, record } => self.at_producer(*producer, |at| {
                at.given = record.name.count;
                at.ended = false;
                at.queue.open.push(record.clone());
                at.failed = None;
            }),
            EventKind::FlushAsked { producer } => self.on_each(|world| {
                world.at_producer(*producer, |at| at.queue.flushing = !at.queue.open.is_empty());
            }),
            EventKind::Acknowledged { producer, records, base } => self.acknowledge(*producer, records, *base),
            EventKind::SendFailed { producer, records, error } => {
                let now = self.tick;
                self.at_producer(*producer, |at| {
                    at.queue.give_up(records, now);
                    at.failed = Some(*error);
                    at.given_up += records.len();
                });
            }
            EventKind::SentWithoutAnswer { producer, records } => {
                self.at_producer(*producer, |at| at.queue.forget(records));
            }
            EventKind::SendWillBeRetried { producer, again, .. } => {
                self.at_producer(*producer, |at| at.queue.send_again(again));
            }
            EventKind::LeaderLearnt { client, leader, epoch } => self.learn_leader(*client, *leader, *epoch),
            EventKind::LeaderDoubted { client } => self.doubt_leader(*client),
            EventKind::PositionValidated { consumer } => self.at_consumer(*consumer, |at| at.place.validates = false),
            EventKind::TruncationDetected { consumer, to, .. } => {
                self.at_consumer(*consumer, |at| at.place.move_to(*to))
            }
            EventKind::ConsumerAdded { consumer, settings, position } => {
                self.add_consumer(*consumer, *settings, *position);
            }
            EventKind::RecordsFetched { consumer, batches } => {
                self.at_consumer(*consumer, |at| at.place.buffer.clone_from(batches));
            }
            EventKind::RecordsRead { consumer, records, position, epoch, busy_until } => {
                for (offset, record) in records {
                    if !self.ledger.read.contains_key(offset) {
                        self.ledger.read.insert_mut(*offset, *record);
                    }
                }
                let now = self.tick;
                self.at_consumer(*consumer, |at| {
                    at.take(records.len(), *position, *busy_until);
                    at.place.position_epoch = Some(*epoch);
                });
                self.at_membership(*consumer, |at| at.member.polled = now);
            }
            EventKind::RowChanged { consumer, offset, key, to, .. } => self.at_consumer(*consumer, |at| {
                at.set_row(key, *to);
                at.folded = Some(Folded { offset: *offset, key: key.clone(), changed: true });
            }),
            EventKind::RowLeft { consumer, offset, key, .. } => self.at_consumer(*consumer, |at| {
                at.folded = Some(Folded { offset: *offset, key: key.clone(), changed: false });
            }),
            EventKind::ProgramDeployed { consumer, program, to } => {
                self.at_consumer(*consumer, |at| at.deploy(*program, *to));
            }
            EventKind::RecordsSkipped { consumer, to, .. } => self.at_consumer(*consumer, |at| at.place.position = *to),
            EventKind::PositionReset { consumer, to, .. } | EventKind::PositionSought { consumer, to, .. } => {
                self.at_consumer(*consumer, |at| {
                    at.place.move_to(*to);
                    at.stopped = None;
                });
            }
            EventKind::ConsumerStopped { consumer, why } => {
                self.at_consumer(*consumer, |at| at.stopped = Some(*why));
            }
            EventKind::AutoCommitted { consumer } => {
                let now = self.tick;
                self.at_consumer(*consumer, |at| at.auto_committed = now);
            }
            EventKind::CommitConfirmed { consumer, offset } => {
                self.at_consumer(*consumer, |at| at.place.confirmed = Some(*offset));
            }
            EventKind::ConsumerRestarted { consumer, to, .. } => self.at_consumer(*consumer, |at| at.start_anew(*to)),

            // Machines, metadata and roles.
            EventKind::Crashed { at, log_end, lost_power } => self.crash(*at, *log_end, *lost_power),
            EventKind::Stopped { broker } => self.stop_process(*broker),
            EventKind::Started { at } => self.start_process(*at),
            EventKind::Froze { at } => self.set_process(*at, Process::Frozen),
            EventKind::Thawed { at } => self.set_process(*at, Process::Up),
            EventKind::StopAsked { broker } => self.at_broker(*broker, |at| at.duties.stopping = true),
            EventKind::DiskWiped { broker } => self.wipe(*broker),
            EventKind::ReplicaDeleted { broker } => self.at_replica(*broker, Replica::delete),
            EventKind::DiskSlowed { broker, ms } => {
                self.on_each(|world| world.at_replica(*broker, |at| at.disk.slow_ms = *ms));
            }
            EventKind::Flushed { broker, to } => self.at_replica(*broker, |at| at.disk.flushed = *to),
            EventKind::MarkCheckpointed { broker, to } => self.at_replica(*broker, |at| at.disk.checkpointed = *to),
            EventKind::ClockSet { broker, ahead_ms } => {
                self.at_broker(*broker, |at| at.clock_ahead_ms = *ahead_ms);
            }

            EventKind::MetadataReplayed { broker, record, .. } => {
                self.at_broker(*broker, |at| at.image.replay(record));
                self.share_topic((*broker).into(), record);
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
                self.note_missed_reign(*broker, leading.epoch);
                self.at_replica(*broker, |at| at.lead(leading));
            }
            EventKind::BecameFollower { broker, following } => {
                self.at_replica(*broker, |at| at.role = Role::Follower(*following));
                self.forget_groups(*broker);
                self.forget_transactions(*broker);
            }
            EventKind::LostRole { broker } => {
                self.at_replica(*broker, |at| at.role = Role::None);
                self.forget_groups(*broker);
                self.forget_transactions(*broker);
            }
            EventKind::LogTruncated { broker, to, .. } => {
                self.at_replica_now(*broker, |at, now_ms| at.cut(*to, now_ms))
            }
            EventKind::IsrProposed { broker, isr } => self.at_leader(*broker, |at| {
                at.isr.in_flight = Some(*isr);
                let members = at.followers.iter().filter(|(id, _)| isr.contains(**id));
                at.proposed_epochs = members.filter_map(|(id, follower)| Some((*id, follower.broker_epoch?))).collect();
            }),
            EventKind::IsrCommitted { broker, isr, partition_epoch } => {
                self.commit_isr(*broker, *isr, *partition_epoch);
            }
            EventKind::IsrRefused { broker, falls_back, .. } => self.isr_refused(*broker, *falls_back),
            EventKind::EpochEndTold { broker, ask_next } => {
                self.at_follower(*broker, |at| at.asks_end_of = *ask_next);
            }

            // What controllers keep.
            EventKind::MetadataAppended { controller, offset, epoch, record } => {
                self.note_premises(record);
                self.write_metadata(*controller, *offset, *epoch, record);
                self.at_controller(*controller, |at| at.voter.wrote(offset.plus(1)));
            }
            EventKind::MetadataCopied { controller, offset, epoch, record } => {
                self.write_metadata(*controller, *offset, *epoch, record);
            }
            EventKind::MetadataTruncated { controller, to, .. } => {
                self.at_controller(*controller, |at| at.cut(*to));
                // What the rest of the log comes to is worked out anew.
                self.on_each(|world| {
                    let shown = world.shown;
                    world.at_controller(*controller, |at| at.image = Image::of(at.log.values(), shown));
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

    fn replace_log(&mut self, id: BrokerId, cleaned: &CleanedLog) {
        for gone in &cleaned.gone {
            self.ledger.cleaned.insert_mut(gone.record, ());
        }
        let now = self.tick;
        self.at_broker(id, |at| {
            at.replica.log.replace(cleaned);
            at.replica.compaction = Compaction { clean_to: Some(cleaned.next_dirty), running: None };
            at.duties.cleaned_at = Some(now);
        });
    }

    fn log_start_of(&self, id: BrokerId) -> Offset {
        self.brokers.get(&id).map_or(Offset::ZERO, |broker| broker.log.log_start)
    }

    fn start_log_at(&mut self, id: BrokerId, to: Offset) {
        if self.leading(id).is_some() {
            self.topic.deleted_below = to;
        }
        self.at_replica(id, |at| {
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
    fn commit_isr(&mut self, id: BrokerId, isr: BrokerSet, partition_epoch: i32) {
        let known = self.brokers.get(&id).map(|broker| broker.image.partition.replicas.clone()).unwrap_or_default();
        // New metadata is what a leader waits for whose proposal came too late.
        self.at_replica(id, |at| {
            if at.alter_partition == Asking::AwaitsMetadata {
                at.alter_partition = Asking::Idle;
            }
        });
        self.at_leader(id, |at| {
            at.isr = Isr { committed: isr, in_flight: None };
            at.partition_epoch = partition_epoch;
            for replica in known.into_iter().filter(|replica| *replica != id) {
                if !at.followers.contains_key(&replica) {
                    at.followers.insert(replica, Follower::default());
                }
            }
        });
    }

    fn isr_refused(&mut self, id: BrokerId, falls_back: bool) {
        self.at_replica(id, |at| {
            if !falls_back {
                at.alter_partition = Asking::AwaitsMetadata;
            } else if let Role::Leader(leading) = &mut at.role {
                leading.isr.in_flight = None;
            }
        });
    }

    /// Who was told nothing new a moment ago waits before it asks again (Kafka: `Metadata.timeToAllowUpdate`).
    fn doubt_leader(&mut self, client: Endpoint) {
        let now = self.tick;
        self.at_client(client, |known| {
            known.stale = true;
            if !matches!(known.asks, Asking::BackOff { until } if until > now) {
                known.asks = Asking::Idle;
            }
        });
    }

    fn learn_leader(&mut self, client: Endpoint, leader: Option<BrokerId>, epoch: LeaderEpoch) {
        let fences = self.topic.truncation_rule.fetch_names_epochs();
        let is_new = self.leader_known(client).is_some_and(|known| known.epoch != epoch);
        let now = self.tick;
        self.at_client(client, |known| {
            if (known.leader, known.epoch) == (leader, epoch) {
                known.asks = Asking::BackOff { until: now.plus_ms(retry_backoff_ms(known.in_vain)) };
                known.in_vain += 1;
            } else {
                (known.asks, known.in_vain) = (Asking::Idle, 0);
            }
            (known.leader, known.epoch, known.stale, known.answered) = (leader, epoch, false, now);
        });
        if let Endpoint::Consumer(id) = client {
            self.at_consumer(id, |at| at.place.validates |= fences && is_new && at.place.position_epoch.is_some());
        }
    }

    fn add_producer(&mut self, id: ProducerIndex, settings: ProducerSettings) {
        if settings.acks != Acks::All {
            self.give_up_premise(Premise::AcksAll);
        }
        let queue = Queue::new(settings, self.first_known());
        // Names of records are never used again.
        let given = self.producers.get(&id).map_or(0, |ended| ended.given);
        let had = self.producers.get(&id).map_or(ProducerIdAndEpoch::NONE, |ended| ended.had);
        let given_up = self.producers.get(&id).map_or(0, |ended| ended.given_up);
        let (sticky, ended, failed) = (LiteMap::new(), false, None);
        let transacting = None;
        self.producers.insert(id, Producer { id, given, queue, sticky, ended, failed, given_up, had, transacting });
        self.on_each(|world| {
            let known = world.first_known();
            world.at_producer(id, |at| at.queue = Queue::new(settings, known));
        });
    }

    fn acknowledge(&mut self, producer: ProducerIndex, records: &[RecordId], base: Offset) {
        for (offset, record) in (base.0..).zip(records) {
            self.ledger.acknowledged.insert_mut(*record, Offset(offset));
        }
        self.at_producer(producer, |at| {
            at.queue.confirm(records);
            at.failed = None;
        });
    }

    /// Once for each partition that it reads.
    fn add_consumer(&mut self, id: ConsumerIndex, settings: ConsumerSettings, position: Offset) {
        if !self.consumers.contains_key(&id) {
            let place = Place::new(self.first_known());
            let (table, folded, read) = (LiteMap::new(), None, 0);
            let (busy_until, auto_committed, stopped) = (Tick::ZERO, self.tick, None);
            let membership = self.first_membership(id, settings);
            let consumer =
                Consumer { id, settings, place, table, folded, read, busy_until, auto_committed, stopped, membership };
            self.consumers.insert(id, consumer);
            // It has a place everywhere, whenever the world turns there next.
            self.on_each(|_| {});
            if settings.member.is_some() {
                return;
            }
        }
        let known = self.first_known();
        self.at_consumer(id, |at| {
            at.place.leader = known;
            (at.place.assigned, at.place.position) = (true, position);
        });
    }

    /// Nothing of the kind can be promised for any partition.
    fn give_up_premise(&mut self, premise: Premise) {
        self.on_each(|world| world.ledger.given_up.insert(premise));
    }

    fn write_metadata(&mut self, id: ControllerId, offset: Offset, epoch: i32, record: &Arc<MetadataRecord>) {
        let written = Written { epoch, partition: self.shown, record: Arc::clone(record) };
        self.at_controller(id, |at| at.write(offset, written));
        self.share_topic(id.into(), record);
    }
}
