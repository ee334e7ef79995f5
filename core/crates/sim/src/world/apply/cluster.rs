//! Applies the events of the cluster, its processes and its brokers.

use crate::application::Outage;
use crate::event::{BrokerEvent, ClusterEvent, ProcessEvent};
use crate::ids::PartitionId;
use crate::rules::commit_rule::CommitRule;
use crate::rules::storage::StorageRule;
use crate::rules::truncation_rule::TruncationRule;
use crate::state::{DiskSpace, Process};
use crate::world::{Premise, World};
use std::sync::Arc;

impl World {
    pub(super) fn apply_cluster_event(&mut self, event: &ClusterEvent) {
        match event {
            ClusterEvent::ScheduleSet(schedule) => self.schedule = *schedule,
            ClusterEvent::ClusterStarted(settings) => self.start_cluster(settings),
            ClusterEvent::ServiceSet { service, outage, ms } => {
                let until = ms.map(|ms| self.tick.plus_ms(ms.into()));
                self.stores.services.entry(*service).or_default().outage = outage.map(|kind| Outage { kind, until });
            }
            ClusterEvent::StorageSet(rule) => {
                self.topic.storage = *rule;
                if *rule != StorageRule::Keep {
                    self.give_up_premise(Premise::KeptRecords);
                }
            }
            ClusterEvent::FencingSet(fences) => self.topic.fences = *fences,
            ClusterEvent::CommitRuleSet(rule) => {
                self.topic.commit_rule = *rule;
                if *rule != CommitRule::InSyncReplicas {
                    self.give_up_premise(Premise::KafkasCommitRule);
                }
            }
            ClusterEvent::TruncationRuleSet(rule) => {
                self.topic.truncation_rule = *rule;
                if *rule != TruncationRule::Kip320 {
                    self.give_up_premise(Premise::KafkasTruncation);
                }
            }
            ClusterEvent::NodeIdsSet(ids) => {
                Arc::make_mut(&mut self.topic.config).node_ids = *ids;
                if self.brokers.is_empty() {
                    ids.declare_in(&mut self.names);
                }
            }
            ClusterEvent::InternalTopicMissing { topic, .. } => {
                for internal in &mut Arc::make_mut(&mut self.topic.config).internal_topics {
                    internal.reported_missing |= internal.name == *topic;
                }
            }
        }
    }

    pub(super) fn apply_process_event(&mut self, partition: PartitionId, event: &ProcessEvent) {
        match event {
            ProcessEvent::Crashed { at, log_end, lost_power } => self.crash(partition, *at, *log_end, *lost_power),
            ProcessEvent::Stopped { broker } => self.stop_process(*broker),
            ProcessEvent::Started { at } => self.start_process(*at),
            ProcessEvent::Froze { at } => self.set_process(*at, Process::Frozen),
            ProcessEvent::Thawed { at } => self.set_process(*at, Process::Up),
            ProcessEvent::StopAsked { broker } => self.at_broker(*broker, |at| at.duties.stopping = true),
            ProcessEvent::StartFailed { .. } => {}
        }
    }

    pub(super) fn apply_broker_event(&mut self, partition: PartitionId, event: &BrokerEvent) {
        match event {
            BrokerEvent::DiskWiped { broker } => self.wipe(*broker),
            BrokerEvent::DiskSlowed { broker, ms } => {
                self.for_each_partition(|world, partition| {
                    world.at_replica(partition, *broker, |at| at.disk.slow_ms = *ms)
                });
            }
            BrokerEvent::ClockSet { broker, ahead_ms } => {
                self.at_broker(*broker, |at| at.clock_ahead_ms = *ahead_ms);
            }
            BrokerEvent::MetadataReplayed { broker, record, .. } => {
                self.at_broker(*broker, |at| at.image.replay_cluster(record));
                self.replay_metadata(partition, (*broker).into(), record);
            }
            BrokerEvent::MetadataCaughtUp { broker } => self.at_broker(*broker, |at| at.duties.caught_up = true),
            BrokerEvent::Registered { broker, epoch } => self.at_broker(*broker, |at| at.duties.epoch = Some(*epoch)),
            BrokerEvent::ControllerKnown { broker, controller } => {
                self.at_broker(*broker, |at| at.duties.controller = *controller);
            }
            BrokerEvent::DutiesPlanned { broker, next_isr_check, next_checkpoint } => self.at_broker(*broker, |at| {
                at.duties.next_isr_check = *next_isr_check;
                at.duties.next_checkpoint = *next_checkpoint;
            }),
            BrokerEvent::BrokerAdded { broker, rack, starts } => self.insert_broker(*broker, *rack, *starts),
            BrokerEvent::BrokerRemoved { broker, replicas, .. } => {
                self.brokers.remove(broker);
                self.for_each_partition(|world, partition| {
                    let state = world.partition_mut(partition);
                    state.replicas.remove(broker);
                    state.known.remove(&(*broker).into());
                });
                if *replicas > 0 {
                    self.give_up_premise(Premise::NoWipedDisk);
                }
            }
            BrokerEvent::DiskFilled { broker } => self.at_broker(*broker, |at| at.disk_space = DiskSpace::Full),
            BrokerEvent::DiskFreed { broker } => self.at_broker(*broker, |at| at.disk_space = DiskSpace::Available),
            BrokerEvent::LogDirFailed { broker } => self.at_broker(*broker, |at| at.disk_space = DiskSpace::Failed),
            BrokerEvent::DiskResized { broker, bytes } => {
                self.partitions.track_log_sizes();
                self.at_broker(*broker, |at| {
                    (at.host.capacity_bytes, at.disk_space) = (Some(*bytes), DiskSpace::Available)
                });
            }
            BrokerEvent::AddressConfigured { broker, address } => self.configure_address(*broker, *address),
        }
    }
}
