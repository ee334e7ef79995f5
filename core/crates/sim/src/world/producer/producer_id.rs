//! Where producer ids come from, and when an idempotent producer bumps its epoch (Kafka: `RPCProducerIdManager`,
//! `TransactionManager`).
//!
//! A broker hands out ids from a block, which it requests from the controller when it first needs one. The lab sends
//! no messages for this, but it only succeeds if they could get through.

use crate::command::Link;
use crate::event::{EventKind, ProducerEvent};
use crate::ids::{BrokerId, Endpoint, ProducerEpoch, ProducerId, ProducerIdAndEpoch, ProducerIndex};
use crate::world::{Acting, Process, World};

impl World {
    /// Whether a request from `from` would be answered by `to`.
    pub(in crate::world) fn can_reach(&self, from: Endpoint, to: Endpoint) -> bool {
        let is_open = |link: Link| !self.network.cut.contains_key(&link) && !self.network.held.contains_key(&link);
        self.process(to) == Process::Up && is_open(Link { from, to }) && is_open(Link { from, to }.back())
    }

    /// Whether the broker has a block of ids, or the quorum could commit one for it.
    pub(in crate::world) fn can_issue_producer_id(&self, id: BrokerId) -> bool {
        let Some(broker) = self.brokers.get(&id).filter(|it| it.process == Process::Up && it.duties.caught_up) else {
            return false;
        };
        let can_allocate = |active: Endpoint| {
            let voters = self.controllers.keys().filter(|voter| self.can_reach(active, Endpoint::Controller(**voter)));
            self.can_reach(id.into(), active) && 2 * voters.count() > self.controllers.len()
        };
        broker.duties.has_producer_id_block
            || self.controllers.is_empty()
            || self.active_controller().is_some_and(|active| can_allocate(Endpoint::Controller(active.id)))
    }

    /// A producer without a `transactional.id` tries the brokers until one gives it an id.
    pub(in crate::world) fn producer_id_issuer(&self) -> Option<BrokerId> {
        self.brokers.keys().copied().find(|id| self.can_issue_producer_id(*id))
    }

    /// Records that this broker has issued the id, if it is a new one.
    pub(in crate::world) fn claim_producer_id(&mut self, issuer: BrokerId, id: ProducerId) {
        if id >= self.next_producer_id {
            self.next_producer_id = ProducerId(id.0 + 1);
            self.at_broker(issuer, |broker| broker.duties.has_producer_id_block = true);
        }
    }
}

impl Acting<'_> {
    /// Gets a new process its producer id, if it needs one.
    pub(in crate::world) fn init_producer_id(&mut self, id: ProducerIndex) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        if producer.settings.transactional_id.is_some() {
            self.init_transactions(id);
        } else if producer.needs_producer_id() {
            self.request_new_producer_id(id);
        }
    }

    fn request_new_producer_id(&mut self, id: ProducerIndex) {
        if self.world.producer_id_issuer().is_some() {
            let identity = ProducerIdAndEpoch { id: self.world.next_producer_id, epoch: ProducerEpoch(0) };
            self.emit(EventKind::Producer(id, ProducerEvent::ProducerIdAssigned { identity }));
        } else {
            self.emit_producer(id, ProducerEvent::ProducerIdUnavailable);
        }
    }

    /// Restarts this partition's sequences in a new epoch. A transactional producer gets its epochs by aborting.
    pub(super) fn bump_epoch(&mut self, id: ProducerIndex) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let current = producer.accumulator.identity();
        if current == ProducerIdAndEpoch::NONE || producer.transacting.is_some() {
            return;
        }
        match current.epoch.0.checked_add(1).map(ProducerEpoch) {
            Some(epoch) => {
                self.emit(EventKind::Producer(
                    id,
                    ProducerEvent::ProducerIdAssigned { identity: ProducerIdAndEpoch { epoch, ..current } },
                ));
            }
            None => self.request_new_producer_id(id),
        }
    }

    /// Once the partition has no drained batches, an expired one counts as a gap unless a later one was acknowledged
    /// (`maybeResolveSequences`).
    pub(super) fn resolve_sequences(&mut self, id: ProducerIndex) {
        let Some(accumulator) = self.world.producers.get(&id).map(|producer| &producer.accumulator) else { return };
        let is_settled = accumulator.deque(self.partition).is_none_or(|deque| deque.drained().next().is_none());
        if is_settled && accumulator.sequences(self.partition).is_unresolved() {
            self.bump_epoch(id);
        }
    }
}
