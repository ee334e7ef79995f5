//! What a broker owes the controller: it registers, sends heartbeats, replays the metadata, asks for another ISR.
//! Source: `BrokerLifecycleManager`, `BrokerMetadataPublisher`, `AlterPartitionManager`.

use crate::event::{BrokerEvent, EventKind, LogEvent, NetworkEvent, ReplicaEvent};
use crate::ids::{BrokerId, ControllerId, Endpoint, LeaderEpoch, MessageId, Offset};
use crate::pairs::InOrder;
use crate::rules::alter_partition::{AlterAnswer, AlterResponse, Proposal, alter_partition_answer};
use crate::rules::alter_partition_check::AlterCheck;
use crate::rules::controller_contact::{ControllerContact, next_contact_ms};
use crate::world::{
    Acting, Body, ControllerError, HeartbeatAnswer, MARK_CHECKPOINT_INTERVAL_MS, MetadataFetched, MetadataRecord,
};
use std::sync::Arc;

impl Acting<'_> {
    fn ask_controller(&mut self, id: BrokerId, body: Body, routine: bool) {
        let Some(broker) = self.world.brokers.get(&id) else { return };
        let to = Endpoint::Controller(broker.duties.controller);
        self.send(Endpoint::Broker(id), to, body, routine);
    }

    pub(in crate::world) fn register(&mut self, id: BrokerId) {
        let Some(broker) = self.world.brokers.get(&id) else { return };
        let body = Body::BrokerRegistration { start: broker.duties.start, clean: broker.duties.clean_start };
        self.ask_controller(id, body, false);
    }

    pub(in crate::world) fn heartbeat(&mut self, id: BrokerId) {
        let Some(broker) = self.world.brokers.get(&id) else { return };
        let Some(broker_epoch) = broker.duties.epoch else { return };
        let wants_to_stop = broker.duties.stopping;
        let registered = broker.image.brokers.get(&id);
        let routine = !wants_to_stop && registered.is_some_and(|known| known.epoch == broker_epoch && !known.fenced);
        let body = Body::BrokerHeartbeat { broker_epoch, metadata_end: broker.image.end, wants_to_stop };
        self.ask_controller(id, body, routine);
    }

    pub(in crate::world) fn fetch_metadata(&mut self, id: BrokerId) {
        let Some(broker) = self.world.brokers.get(&id) else { return };
        let body = Body::FetchMetadata { offset: broker.image.end };
        self.ask_controller(id, body, true);
    }

    /// Sends what the leader has in flight to the controller.
    pub(in crate::world) fn ask_for_isr(&mut self, id: BrokerId) {
        if self.world.controllers.is_empty() {
            return;
        }
        let Some((broker, leading)) = self.view().leading(id) else { return };
        let ready = broker.alter_partition.may_ask_at(self.world.tick).is_some_and(|at| at <= self.world.tick);
        let Some(isr) = leading.isr.in_flight.filter(|_| ready) else { return };
        let (leader_epoch, partition_epoch) = (leading.epoch, leading.partition_epoch);
        let proposal = Proposal { isr, leader_epoch, partition_epoch };
        let recovering = broker.known.partition.recovering && isr.len() == 1;
        let mut broker_epochs = leading.proposed_epochs.clone();
        broker_epochs.extend(broker.node.duties.epoch.map(|epoch| (id, epoch)));
        self.ask_controller(id, Body::AlterPartition { proposal, broker_epochs, recovering }, false);
    }

    pub(in crate::world) fn registration_answered(
        &mut self,
        id: BrokerId,
        request: MessageId,
        answer: Result<i64, ControllerError>,
    ) {
        match answer {
            Ok(epoch) => {
                self.emit(EventKind::Broker(BrokerEvent::Registered { broker: id, epoch }));
                self.maybe_caught_up(id);
            }
            Err(error) => self.refused_by_controller(id, request, error),
        }
    }

    pub(in crate::world) fn heartbeat_answered(
        &mut self,
        id: BrokerId,
        request: MessageId,
        answer: Result<HeartbeatAnswer, ControllerError>,
    ) {
        match answer {
            Ok(answer) if answer.may_stop => self.stop_cleanly(id),
            Ok(answer) => {
                let duties = self.world.brokers.get(&id).map(|broker| broker.duties);
                let contact = match duties {
                    _ if answer.fenced => ControllerContact::CatchesUp,
                    Some(duties) if duties.stopping && !duties.has_to_wait => ControllerContact::HasToWait,
                    _ => ControllerContact::Heard,
                };
                let until = Some(self.world.tick.plus_ms(self.world.next_contact_ms(contact)));
                self.emit(EventKind::Network(NetworkEvent::AskLater { request, until }));
            }
            Err(error) => self.refused_by_controller(id, request, error),
        }
    }

    pub(in crate::world) fn metadata_fetched(
        &mut self,
        id: BrokerId,
        request: MessageId,
        answer: &Result<MetadataFetched, ControllerError>,
    ) {
        let fetched = match answer {
            Ok(fetched) => fetched,
            Err(error) => return self.refused_by_controller(id, request, *error),
        };
        for (at, written) in (fetched.from.0..).zip(&fetched.records) {
            let Some(broker) = self.world.brokers.get(&id) else { return };
            if broker.image.end == Offset(at) {
                if let MetadataRecord::RemoveTopic { topic, .. } = *written.record {
                    self.delete_replicas(id, topic);
                }
                let record = Arc::clone(&written.record);
                let replayed =
                    EventKind::Broker(BrokerEvent::MetadataReplayed { broker: id, offset: Offset(at), record });
                self.on(written.partition, |acting| acting.emit(replayed));
            }
        }
        self.maybe_caught_up(id);
        let topics = fetched.records.iter().map(|written| match *written.record {
            MetadataRecord::RemoveTopic { topic, .. } => topic,
            _ => written.partition.topic,
        });
        let topics: std::collections::BTreeSet<_> = topics.in_order();
        let changed = topics.into_iter().flat_map(|topic| self.world.partitions_of(topic)).collect();
        self.on_each_of(changed, |acting| acting.take_up_role(id));
    }

    /// A start takes part once it is registered and has replayed its own registration: so it never acts on what was
    /// true of the process before it.
    fn maybe_caught_up(&mut self, id: BrokerId) {
        let Some(broker) = self.world.brokers.get(&id) else { return };
        let registered = broker.image.brokers.get(&id).map(|known| known.epoch);
        if !broker.duties.caught_up && registered.is_some() && broker.duties.epoch == registered {
            self.emit(EventKind::Broker(BrokerEvent::MetadataCaughtUp { broker: id }));
            self.on_each(|acting| acting.take_up_role(id));
        }
    }

    /// The controller has judged an ISR that this broker asked for.
    pub(in crate::world) fn alter_partition_answered(
        &mut self,
        id: BrokerId,
        request: MessageId,
        proposal: Proposal,
        (error, leader_epoch): (AlterCheck, LeaderEpoch),
    ) {
        let Some((_, leading)) = self.view().leading(id) else { return };
        let of_now = (proposal.leader_epoch, proposal.partition_epoch) == (leading.epoch, leading.partition_epoch);
        if !leading.isr.in_flight.is_some_and(|proposed| proposal.isr.is_subset(proposed)) || !of_now {
            return;
        }
        match alter_partition_answer(AlterResponse::from(error)) {
            // It leads on in another epoch, of which the metadata will tell (`Partition.handleAlterPartitionUpdate`).
            AlterAnswer::Commit if leader_epoch != leading.epoch => {
                self.emit(EventKind::Network(NetworkEvent::AskLater { request, until: None }));
            }
            AlterAnswer::Commit => {
                self.isr_committed(id, proposal.isr, proposal.partition_epoch.saturating_add(1));
            }
            AlterAnswer::FallBack => {
                self.emit(EventKind::Replica(ReplicaEvent::IsrRefused { broker: id, error, falls_back: true }));
            }
            AlterAnswer::AwaitMetadata => {
                self.emit(EventKind::Replica(ReplicaEvent::IsrRefused { broker: id, error, falls_back: false }));
            }
            // This refusal names no successor, so it mustn't turn the broker away from one that it has found meanwhile.
            AlterAnswer::SendAgain if self.has_left_controller(id, request.to) => {
                let until = Some(self.world.tick.plus_ms(self.world.next_contact_ms(ControllerContact::NoController)));
                self.emit(EventKind::Network(NetworkEvent::AskLater { request, until }));
            }
            AlterAnswer::SendAgain => self.refused_by_controller(id, request, ControllerError::NotController(None)),
        }
    }

    fn has_left_controller(&self, id: BrokerId, asked: Endpoint) -> bool {
        self.world.brokers.get(&id).is_some_and(|broker| Endpoint::Controller(broker.duties.controller) != asked)
    }

    fn refused_by_controller(&mut self, id: BrokerId, request: MessageId, error: ControllerError) {
        let contact = match error {
            ControllerError::NotController(hint) => {
                let leads = hint.filter(|hint| !self.world.is_down((*hint).into()));
                if let Some(controller) = leads.or_else(|| self.world.next_controller(id)) {
                    self.emit(EventKind::Broker(BrokerEvent::ControllerKnown { broker: id, controller }));
                }
                ControllerContact::NoController
            }
            ControllerError::DuplicateBrokerRegistration | ControllerError::StaleBrokerEpoch => {
                ControllerContact::Failed
            }
        };
        let until = Some(self.world.tick.plus_ms(self.world.next_contact_ms(contact)));
        self.emit(EventKind::Network(NetworkEvent::AskLater { request, until }));
    }

    /// The regular look at who is late, and the mark written down.
    pub(in crate::world) fn regular_work(&mut self, id: BrokerId) {
        let Some(broker) = self.world.brokers.get(&id) else { return };
        let now = self.world.tick;
        let (isr_due, checkpoint_due) = (broker.duties.next_isr_check <= now, broker.duties.next_checkpoint <= now);
        let every_ms = self.world.isr_check_interval_ms();
        let next_isr_check = if isr_due { now.plus_ms(every_ms) } else { broker.duties.next_isr_check };
        let next_checkpoint =
            if checkpoint_due { now.plus_ms(MARK_CHECKPOINT_INTERVAL_MS) } else { broker.duties.next_checkpoint };
        self.emit(EventKind::Broker(BrokerEvent::DutiesPlanned { broker: id, next_isr_check, next_checkpoint }));
        let unsettled = |acting: &Self| acting.world.maybe_unsettled(id).map(|view| view.id).collect();
        if isr_due {
            self.on_each_of(unsettled(self), |acting| acting.check_isr(id));
        }
        if checkpoint_due {
            self.on_each_of(unsettled(self), |acting| acting.checkpoint(id));
        }
    }

    /// Looks for replicas that have not been caught up for too long.
    pub(in crate::world) fn check_isr(&mut self, id: BrokerId) {
        let Some((leader, leading)) = self.view().leading(id) else { return };
        let before = self.view().partition_at(leader, leading);
        let mut after = before.clone();
        if after.shrink_isr(self.world.now_at(leader.node)).is_some() {
            self.settle(id, &before, &after);
        }
    }

    pub(in crate::world) fn checkpoint(&mut self, id: BrokerId) {
        let Some(broker) = self.view().broker(id) else { return };
        let to = broker.high_watermark;
        if broker.disk.checkpointed != to {
            self.emit(EventKind::Log(LogEvent::MarkCheckpointed { broker: id, to }));
        }
    }
}

impl crate::world::World {
    /// Like the rule, but with this cluster's heartbeat interval.
    pub(in crate::world) fn next_contact_ms(&self, contact: ControllerContact) -> i64 {
        let is_regular = matches!(contact, ControllerContact::Heard | ControllerContact::Failed);
        if is_regular { self.broker_heartbeat_ms() } else { next_contact_ms(contact) }
    }

    pub(in crate::world) fn isr_check_interval_ms(&self) -> i64 {
        i64::from(self.topic.lag_max_ms / 2).max(1)
    }

    /// Whom a broker tries when its controller turns it away or is gone: the next one in the list that it can connect
    /// to; none if all are gone.
    pub(in crate::world) fn next_controller(&self, id: BrokerId) -> Option<ControllerId> {
        let now = self.brokers.get(&id)?.duties.controller;
        let mut all = self.controllers.keys().copied().filter(|other| !self.is_down((*other).into()));
        let first = all.clone().next();
        all.find(|other| *other > now).or(first)
    }
}
