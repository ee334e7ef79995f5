//! The active controller: it writes what becomes of brokers and partition into the metadata log, and answers once that
//! is committed. Source: `ClusterControlManager`, `ReplicationControlManager`, `BrokerHeartbeatManager`.

mod brokers;
mod deletion;
mod internal_topics;
mod quorum;
mod reassignment;
mod topics;

use super::partition_view::ControllerView;
use super::{
    Acting, Body, Controller, ControllerError, HeartbeatAnswer, METADATA_FETCH_WAIT_MS, MetadataFetched,
    MetadataWaiting, MetadataWants, PartitionView, Process, RegisteredBroker, Session, TopicSettings, World,
};
use crate::command::ElectionType;
use crate::event::{ControllerEvent, EventKind, Refusal};
use crate::ids::{BrokerId, BrokerSet, ControllerId, Endpoint, MessageId, Offset, PartitionId};
use crate::rules::alter_partition::Proposal;
use crate::rules::alter_partition_check::{AlterCheck, check_alter_partition};
use crate::rules::broker_registration::{BrokerRegistration, Registered, register_broker};
use crate::rules::broker_session::session;
use crate::rules::broker_state::{BrokerFacts, BrokerState, Heartbeat, NextBrokerState, next_broker_state};
use crate::rules::election::{Change, Elected, Election, Registration};
use crate::rules::partition_change::{Outcome, change_partition_to, elected};
use crate::rules::unasked_election::unasked_election;
use crate::seam::{Part, elect_leader_with};
use crate::state::{Known, MetadataRecord};
use std::sync::Arc;

impl World {
    /// The controller that leads the quorum, as far as it knows. One that lost its majority may think so too: this is
    /// the one with the latest epoch.
    #[must_use]
    pub fn active_controller(&self) -> Option<&Controller> {
        let active = self.controllers.values().filter(|controller| controller.is_active());
        active.filter(|controller| controller.process == Process::Up).max_by_key(|controller| controller.voter.epoch)
    }

    /// A partition as this controller has it.
    pub(super) fn registered(&self, id: ControllerId, partition: PartitionId) -> Option<&Registration> {
        Some(&self.partition(partition).controller(id)?.known.partition)
    }

    /// Whether a broker leads any partition, as this controller has it.
    fn leads_any(&self, controller: &Controller, broker: BrokerId) -> bool {
        let leads = |partition| self.registered(controller.id, partition).is_some_and(|at| at.leader == Some(broker));
        self.partitions().into_iter().any(leads)
    }

    /// A controller that leads the quorum, whether it has committed anything in its epoch or not.
    fn leads_quorum(&self, id: ControllerId) -> Option<&Controller> {
        let controller = self.controllers.get(&id).filter(|controller| controller.process == Process::Up)?;
        controller.voter.leading.is_some().then_some(controller)
    }
}

impl ControllerView<'_> {
    /// Brokers that may lead and be in sync.
    fn live(&self) -> BrokerSet {
        self.image.brokers.iter().filter(|(_, known)| known.is_active()).map(|(id, _)| *id).collect()
    }

    fn state_of(&self, known: RegisteredBroker, may_stop_at: Option<Offset>) -> BrokerState {
        match may_stop_at {
            _ if known.fenced => BrokerState::Fenced,
            Some(end) => BrokerState::ControlledShutdown { until: end.plus(-1) },
            None => BrokerState::Unfenced,
        }
    }

    /// What decides of a broker beside what it says.
    fn facts_of(&self, known: RegisteredBroker, leads_partitions: bool) -> BrokerFacts {
        let live = self.live();
        let told = self.sessions.iter().filter(|(other, _)| live.contains(**other));
        BrokerFacts {
            registered_at: known.registered_at,
            leads_partitions,
            lowest_active_offset: told.map(|(_, session)| session.metadata_end.plus(-1)).min(),
        }
    }

    /// The record that takes a broker out of the ISR, and finds another leader if it led; none if it is not in it.
    fn removal(&self, broker: BrokerId, elr_enabled: bool) -> Option<MetadataRecord> {
        let partition = &self.known.partition;
        let mut change = self.change(without(&partition.isr, broker), elr_enabled);
        change.live = change.live.without(broker);
        let counts = partition.isr.contains(&broker) || partition.leader == Some(broker);
        if counts { self.record(&change) } else { None }
    }

    /// The record of an election, if it would change anything.
    fn election(
        &self,
        partition: &Registration,
        topic: TopicSettings,
        kind: ElectionType,
        elr_enabled: bool,
    ) -> Option<MetadataRecord> {
        let mut change = self.change_of(partition, topic, partition.isr.clone(), elr_enabled);
        change.election = match kind {
            ElectionType::Preferred => Election::Preferred,
            ElectionType::Unclean => Election::Unclean,
        };
        record_of(partition, &change, elected(partition, &change))
    }

    /// The record of a change, if there is one. A custom rule may choose the leader.
    fn record(&self, change: &Change) -> Option<MetadataRecord> {
        let partition = &self.known.partition;
        let elected = match self.view.is_custom(Part::ChooseLeader) {
            true => elect_leader_with(partition, change, |question| self.view.decide(self.id.into(), question)),
            false => elected(partition, change),
        };
        record_of(partition, change, elected)
    }

    /// What it elects by itself when it next looks at this partition.
    pub(super) fn unasked_election(&self, elr_enabled: bool) -> Option<MetadataRecord> {
        let (partition, topic) = (&self.known.partition, self.known.topic);
        let kind = unasked_election(partition, topic.unclean_elections)?;
        self.election(partition, topic, kind, elr_enabled)
    }

    /// The partition's change to this ISR, with the election that comes of it.
    fn change(&self, isr: Vec<BrokerId>, elr_enabled: bool) -> Change {
        self.change_of(&self.known.partition, self.known.topic, isr, elr_enabled)
    }

    fn change_of(
        &self,
        partition: &Registration,
        topic: TopicSettings,
        isr: Vec<BrokerId>,
        elr_enabled: bool,
    ) -> Change {
        let unclean = topic.unclean_elections;
        Change {
            election: if unclean { Election::Unclean } else { Election::Online },
            reassign: None,
            target_isr: isr,
            live: self.live(),
            unclean_shutdown: BrokerSet::default(),
            min_isr: partition.min_in_sync(topic.min_in_sync),
            elr_enabled,
            use_last_known_leader: elr_enabled,
            target_recovering: partition.recovering,
        }
    }
}

/// The record of a change, if there is one.
fn record_of(partition: &Registration, change: &Change, elected: Elected) -> Option<MetadataRecord> {
    match change_partition_to(partition, change, elected) {
        Outcome::Unchanged => None,
        Outcome::SameLeadership(partition) => Some(MetadataRecord::PartitionChange { partition, elected: None }),
        Outcome::NewLeaderEpoch(after) => {
            Some(MetadataRecord::PartitionChange { partition: after, elected: Some(elected) })
        }
    }
}

fn without(list: &[BrokerId], gone: BrokerId) -> Vec<BrokerId> {
    list.iter().copied().filter(|id| *id != gone).collect()
}

impl Acting<'_> {
    /// Writes records about this partition.
    pub(super) fn write_metadata(&mut self, id: ControllerId, records: Vec<MetadataRecord>) {
        let current = self.partition;
        self.write_records(id, records.into_iter().map(|record| (current, record)).collect());
    }

    /// Writes records at the end of the metadata log. Alone, a controller is a majority: that commits them.
    pub(super) fn write_records(&mut self, id: ControllerId, records: Vec<(PartitionId, MetadataRecord)>) {
        for (partition, record) in records {
            let Some(controller) = self.world.leads_quorum(id) else { return };
            let (offset, epoch) = (controller.log_end(), controller.voter.epoch.0);
            let record = Arc::new(record);
            let appended =
                EventKind::Controller(ControllerEvent::MetadataAppended { controller: id, offset, epoch, record });
            self.on(partition, |acting| acting.emit_then(appended));
        }
        self.advance_metadata(id);
        self.serve_voters(id, false);
    }

    /// The record that a controller has for each partition, if it has one.
    pub(super) fn of_partitions(
        &self,
        id: ControllerId,
        record: impl Fn(PartitionId, ControllerView<'_>) -> Option<MetadataRecord>,
    ) -> Vec<(PartitionId, MetadataRecord)> {
        self.world
            .partition_views()
            .filter_map(|partition| Some((partition.id, record(partition.id, partition.active(id)?)?)))
            .collect()
    }

    /// Controllers that follow get what there is: something new in the log, or with `all` a higher mark.
    fn serve_voters(&mut self, id: ControllerId, all: bool) {
        let Some(controller) = self.world.leads_quorum(id) else { return };
        let end = controller.log_end();
        for waiting in controller.waiting.clone() {
            match waiting.wants {
                MetadataWants::Voter { offset, .. } if all || offset < end => {
                    self.answer_voter(id, waiting.request, offset);
                }
                _ => {}
            }
        }
    }

    /// Everything below `to` is committed: who waited for it is answered. With the first record of its epoch a
    /// controller becomes active.
    pub(super) fn commit_metadata(&mut self, id: ControllerId, to: Offset) {
        let Some(controller) = self.world.leads_quorum(id) else { return };
        let (was_active, from) = (controller.is_active(), controller.committed.min(to));
        self.emit_then(EventKind::Controller(ControllerEvent::MetadataCommitted { controller: id, to }));
        if !was_active {
            self.emit(EventKind::Controller(ControllerEvent::ControllerActivated { controller: id }));
        }
        self.commit_deletions(id, from..to);
        self.serve_voters(id, true);
        let Some(controller) = self.view().active(id) else { return };
        for MetadataWaiting { request, wants } in controller.waiting.clone() {
            match wants {
                MetadataWants::Commit { committed, answer } if committed <= to => {
                    self.answer(id, request, Arc::unwrap_or_clone(answer));
                }
                MetadataWants::Records { offset, .. } if offset < to => self.answer_metadata(id, request, offset),
                MetadataWants::Commit { .. } | MetadataWants::Records { .. } | MetadataWants::Voter { .. } => {}
            }
        }
        if !was_active {
            self.create_internal_topics(id);
        }
    }

    fn answer(&mut self, id: ControllerId, request: MessageId, body: Body) {
        let routine = match &body {
            Body::BrokerHeartbeatResponse { answer: Ok(answer), .. } => !answer.fenced && !answer.may_stop,
            Body::FetchMetadataResponse { answer: Ok(fetched), .. } => fetched.records.is_empty(),
            _ => false,
        };
        self.send(Endpoint::Controller(id), request.from, body, routine);
    }

    /// Answers now if everything written so far is committed, else when it is.
    fn answer_when_committed(&mut self, id: ControllerId, request: MessageId, answer: Body) {
        let Some(controller) = self.view().active(id) else { return };
        let end = controller.log_end();
        if controller.committed >= end {
            self.answer(id, request, answer);
        } else {
            let wants = MetadataWants::Commit { committed: end, answer: Arc::new(answer) };
            let waiting = MetadataWaiting { request, wants };
            self.emit(EventKind::Controller(ControllerEvent::MetadataRequestParked { controller: id, waiting }));
        }
    }

    fn answer_metadata(&mut self, id: ControllerId, request: MessageId, from: Offset) {
        let Some(controller) = self.world.controllers.get(&id) else { return };
        let committed = controller.committed;
        let records = controller.log.range(from..committed.max(from)).map(|(_, written)| written.clone());
        let answer = Ok(MetadataFetched { from, records: records.collect(), committed });
        self.answer(id, request, Body::FetchMetadataResponse { request, answer });
    }

    /// A request of a broker at a controller that may not lead the quorum.
    pub(super) fn arrived_at_controller(&mut self, id: ControllerId, request: MessageId, body: &Body) {
        let broker = match request.from {
            Endpoint::Broker(broker) => broker,
            Endpoint::Controller(other) => return self.arrived_from_controller(id, other, request, body),
            Endpoint::Producer(_) | Endpoint::Consumer(_) => return,
        };
        if self.view().active(id).is_none() {
            return self.turn_away_from_controller(id, request, body);
        }
        match body {
            Body::BrokerRegistration { start, clean } => self.broker_registers(id, request, broker, *start, *clean),
            Body::BrokerHeartbeat { broker_epoch, metadata_end, wants_to_stop } => {
                self.heartbeat_arrived(id, request, *broker_epoch, *metadata_end, *wants_to_stop);
            }
            Body::FetchMetadata { offset } => self.metadata_asked(id, request, *offset),
            Body::AlterPartition { proposal, broker_epochs, recovering } => {
                self.isr_asked(id, request, *proposal, broker_epochs, *recovering);
            }
            _ => {}
        }
    }

    /// A start of a broker asks for its registration. While the former start's session lives, its id is taken.
    fn broker_registers(&mut self, id: ControllerId, request: MessageId, broker: BrokerId, start: u32, clean: bool) {
        let Some(controller) = self.view().active(id) else { return };
        let known = controller.image.brokers.get(&broker).copied();
        let heard = controller.sessions.get(&broker).map(|session| session.heard);
        let session = session(heard, self.world.tick, self.world.broker_session_ms());
        let registered = known.map(|known| Registered { start: known.start, session });
        match (register_broker(registered, start), known) {
            (BrokerRegistration::Duplicate, _) => {
                let answer = Err(ControllerError::DuplicateBrokerRegistration);
                return self.answer(id, request, Body::BrokerRegistrationResponse { request, answer });
            }
            (BrokerRegistration::Amended, Some(known)) => {
                let answer = Ok(known.epoch);
                return self.answer_when_committed(id, request, Body::BrokerRegistrationResponse { request, answer });
            }
            (BrokerRegistration::New | BrokerRegistration::Amended, _) => {}
        }
        let epoch = controller.log_end().0;
        // Unclean: what it had not flushed may be gone, and it counts for nothing any more (KIP-966). Else, and without
        // ELR, it counts as one that was fenced: its old start may never have been (`handleBrokerShutdown`).
        let unclean = !clean && self.world.topic.elr;
        let mut records = self.of_partitions(id, |_, controller| {
            let partition = &controller.known.partition;
            let in_isr = partition.isr.contains(&broker) || partition.leader == Some(broker);
            let in_elr = unclean && partition.elr.contains(&broker);
            if !in_isr && !in_elr {
                return None;
            }
            let mut change = controller.change(without(&partition.isr, broker), self.world.topic.elr);
            change.live = change.live.without(broker);
            if unclean {
                change.unclean_shutdown = BrokerSet::default().with(broker);
            }
            controller.record(&change)
        });
        // Last, so that a controller that dies in between finds it undone.
        let rack = self.world.brokers.get(&broker).and_then(|at| at.rack);
        records.push((PartitionId::FIRST, MetadataRecord::RegisterBroker { broker, start, epoch, rack }));
        self.write_records(id, records);
        self.answer_when_committed(id, request, Body::BrokerRegistrationResponse { request, answer: Ok(epoch) });
    }

    fn hear_of(&mut self, id: ControllerId, broker: BrokerId, metadata_end: Offset, may_stop_at: Option<Offset>) {
        let session = Session { heard: self.world.tick, metadata_end, may_stop_at };
        self.emit(EventKind::Controller(ControllerEvent::HeartbeatNoted { controller: id, broker, session }));
    }

    fn heartbeat_arrived(
        &mut self,
        id: ControllerId,
        request: MessageId,
        epoch: i64,
        metadata_end: Offset,
        wants_to_stop: bool,
    ) {
        let (Some(controller), Endpoint::Broker(broker)) = (self.view().active(id), request.from) else { return };
        let Some(known) = controller.image.brokers.get(&broker).copied().filter(|known| known.epoch == epoch) else {
            let answer = Err(ControllerError::StaleBrokerEpoch);
            return self.answer(id, request, Body::BrokerHeartbeatResponse { request, answer });
        };
        let session = controller.sessions.get(&broker).filter(|_| !known.fenced);
        let may_stop_at = session.and_then(|session| session.may_stop_at);
        let facts = controller.facts_of(known, self.world.leads_any(controller.node, broker));
        let said =
            Heartbeat { metadata_offset: metadata_end.plus(-1), wants_fence: false, wants_shutdown: wants_to_stop };
        let next = next_broker_state(controller.state_of(known, may_stop_at), said, facts);
        self.hear_of(id, broker, metadata_end, may_stop_at);
        match next {
            NextBrokerState::Unfence => self.unfence(id, broker),
            NextBrokerState::BeginShutdown => {
                self.begin_shutdown(id, broker);
                let end = self.view().active(id).map(|controller| controller.log_end());
                self.hear_of(id, broker, metadata_end, end);
            }
            NextBrokerState::Fence => self.fence(id, broker),
            NextBrokerState::ShutDownNow if !known.fenced => self.fence(id, broker),
            NextBrokerState::ShutDownNow
            | NextBrokerState::NotCaughtUp { .. }
            | NextBrokerState::StaysFenced
            | NextBrokerState::StaysUnfenced
            | NextBrokerState::StillLeads
            | NextBrokerState::OthersAreBehind { .. } => {}
        }
        let Some(controller) = self.view().active(id) else { return };
        let fenced = controller.image.brokers.get(&broker).is_some_and(|known| known.fenced);
        let answer = Ok(HeartbeatAnswer { fenced, may_stop: next == NextBrokerState::ShutDownNow });
        self.answer_when_committed(id, request, Body::BrokerHeartbeatResponse { request, answer });
    }

    /// The broker has caught up with the metadata: it may lead, and partitions without a leader may want it.
    fn unfence(&mut self, id: ControllerId, broker: BrokerId) {
        let unfenced = MetadataRecord::BrokerRegistrationChange { broker, fenced: false, shutting_down: false };
        let led = self.of_partitions(id, |_, controller| {
            let partition = &controller.known.partition;
            let mut change = controller.change(partition.isr.clone(), self.world.topic.elr);
            change.live = change.live.with(broker);
            if partition.is_known() && partition.leader.is_none() { controller.record(&change) } else { None }
        });
        self.write_records(id, [(PartitionId::FIRST, unfenced)].into_iter().chain(led).collect());
        self.create_internal_topics(id);
    }

    fn begin_shutdown(&mut self, id: ControllerId, broker: BrokerId) {
        let stopping = MetadataRecord::BrokerRegistrationChange { broker, fenced: false, shutting_down: true };
        let removals = self.of_partitions(id, |_, controller| controller.removal(broker, self.world.topic.elr));
        self.write_records(id, [(PartitionId::FIRST, stopping)].into_iter().chain(removals).collect());
    }

    /// The broker counts as dead: its session is over, or an operator says so. It leaves every ISR first.
    pub(super) fn fence(&mut self, id: ControllerId, broker: BrokerId) {
        let fenced = MetadataRecord::BrokerRegistrationChange { broker, fenced: true, shutting_down: false };
        let removals = self.of_partitions(id, |_, controller| controller.removal(broker, self.world.topic.elr));
        self.write_records(id, removals.into_iter().chain([(PartitionId::FIRST, fenced)]).collect());
    }

    fn metadata_asked(&mut self, id: ControllerId, request: MessageId, offset: Offset) {
        let Some(controller) = self.view().active(id) else { return };
        if offset < controller.committed {
            return self.answer_metadata(id, request, offset);
        }
        let until = self.world.tick.plus_ms(METADATA_FETCH_WAIT_MS);
        let waiting = MetadataWaiting { request, wants: MetadataWants::Records { offset, until } };
        self.emit(EventKind::Controller(ControllerEvent::MetadataRequestParked { controller: id, waiting }));
    }

    /// A fetch of the metadata has waited long enough.
    pub(super) fn metadata_wait_over(&mut self, id: ControllerId, request: MessageId) {
        let Some(controller) = self.world.controllers.get(&id) else { return };
        let waiting = controller.waiting.iter().find(|waiting| waiting.request == request);
        match waiting.map(|waiting| waiting.wants.clone()) {
            Some(MetadataWants::Records { offset, .. }) => self.answer_metadata(id, request, offset),
            Some(MetadataWants::Voter { offset, .. }) => self.answer_voter(id, request, offset),
            Some(MetadataWants::Commit { .. }) | None => {}
        }
    }

    /// A leader asks for another ISR.
    fn isr_asked(
        &mut self,
        id: ControllerId,
        request: MessageId,
        mut proposal: Proposal,
        broker_epochs: &[(BrokerId, i64)],
        recovering: bool,
    ) {
        let (Some(controller), Endpoint::Broker(sender)) = (self.view().active(id), request.from) else { return };
        let partition = &controller.known.partition;
        // A start of a broker that the leader has not heard of may have less than the one that it means.
        let mut eligible = controller.live();
        for (broker, meant) in broker_epochs {
            if controller.image.brokers.get(broker).is_none_or(|known| known.epoch != *meant) {
                eligible = eligible.without(*broker);
            }
        }
        let mut answer = match self.view().check_topic_id(request) {
            Ok(()) => check_alter_partition(partition, sender, proposal, recovering, eligible),
            // A leader treats `UNKNOWN_TOPIC_ID` the same way: it waits for new metadata.
            Err(_) => AlterCheck::FencedLeaderEpoch,
        };
        let mut leader_epoch = partition.leader_epoch;
        if answer == AlterCheck::Accept {
            let mut change = controller.change(proposal.isr.iter().collect(), self.world.topic.elr);
            change.election = Election::Online;
            change.target_recovering = recovering;
            let record = controller.record(&change);
            if let Some(MetadataRecord::PartitionChange { partition: after, .. }) = &record {
                leader_epoch = after.leader_epoch;
                proposal.isr = after.isr.iter().copied().collect();
                if after.leader != Some(sender) {
                    answer = AlterCheck::NewLeaderElected;
                }
            }
            self.write_metadata(id, record.into_iter().collect());
        }
        let answer = Body::AlterPartitionResponse { request, proposal, answer, leader_epoch };
        self.answer_when_committed(id, request, answer);
    }

    /// `kafka-leader-election`.
    pub(super) fn elect(&mut self, kind: ElectionType) -> Result<(), Refusal> {
        let controller = self.view().managing_controller()?;
        let id = controller.id;
        if kind == ElectionType::Unclean && controller.known.partition.leader.is_some() {
            return Err(Refusal::NothingToElect);
        }
        let Known { partition, topic, .. } = controller.known;
        let record = controller.election(partition, *topic, kind, self.world.topic.elr);
        let record = record.ok_or(Refusal::NothingToElect)?;
        self.write_metadata(id, vec![record]);
        Ok(())
    }

    /// The controller looks at who leads, and elects who should.
    pub(super) fn elect_unasked(&mut self, id: ControllerId) {
        let record = self.view().active(id).and_then(|at| at.unasked_election(self.world.topic.elr));
        self.write_metadata(id, record.into_iter().collect());
    }
}

impl<'a> PartitionView<'a> {
    /// The active controller, for an admin request about this partition.
    fn managing_controller(&self) -> Result<ControllerView<'a>, Refusal> {
        self.world.active_controller().ok_or(Refusal::NoController)?;
        let missing =
            if self.id.index == 0 { Refusal::NoSuchTopic(self.id.topic) } else { Refusal::NoSuchPartition(self.id) };
        self.active_controller().filter(|controller| controller.known.partition.is_known()).ok_or(missing)
    }

    fn active(&self, id: ControllerId) -> Option<ControllerView<'a>> {
        self.controller(id).filter(|controller| controller.process == Process::Up && controller.is_active())
    }
}
