//! Transactions that didn't end the way their producer intended.

use super::consumers::Consumers;
use super::finding::{Findings, Reason, Stamp};
use super::outputs::Outputs;
use super::{Cause, Client};
use crate::event::{ClusterEvent, Event, EventKind, NetworkEvent, ProducerEvent, TransactionEvent};
use crate::ids::{Endpoint, MessageId, MessageKind, PartitionId, ProducerId, ProducerIndex, Tick, TransactionalId};
use crate::transactions::{ProducerStep, TransactionError, TransactionMetadata, TransactionRequest, TransactionState};
use crate::world::{Body, Message};
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default)]
struct Transaction {
    metadata: Option<TransactionMetadata>,
    /// Who last began a transaction with this id, and when.
    begun: Option<(ProducerIndex, Stamp)>,
    /// When the first request to end the ongoing transaction was sent, and when it arrived.
    end_request: Option<(Stamp, Stamp)>,
    expired: Option<Reason>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Transactions {
    version: i8,
    pub outputs: Outputs,
    ids: BTreeMap<ProducerIndex, TransactionalId>,
    transactions: BTreeMap<TransactionalId, Transaction>,
    end_requests: BTreeMap<MessageId, Stamp>,
    warnings: Vec<(ProducerIndex, Reason)>,
    timeouts: Vec<Timeout>,
    /// Each `InitProducerId` that came from another producer than the last one with its id.
    owners: Vec<(TransactionalId, ProducerIndex, Stamp)>,
}

/// A transaction that its coordinator aborted.
#[derive(Clone, Debug)]
struct Timeout {
    id: TransactionalId,
    producer: ProducerIndex,
    reason: Reason,
    ms: i32,
    partitions: Vec<PartitionId>,
    /// When the next transaction with its id began.
    superseded: Option<Stamp>,
}

impl Transactions {
    pub(super) fn push(&mut self, event: &Event, consumers: &Consumers) {
        if let EventKind::Producer(
            producer,
            ProducerEvent::RecordAccumulated { .. }
            | ProducerEvent::ProducerTurned { .. }
            | ProducerEvent::ProducerEnded { .. },
        ) = event.kind
            && let Some(id) = self.ids.get(&producer)
        {
            self.outputs.push(event, producer, *id);
        }
        match &event.kind {
            EventKind::Cluster(ClusterEvent::ClusterStarted(settings)) => {
                self.version = settings.transaction_version.level()
            }
            EventKind::Producer(producer, ProducerEvent::ProducerAdded { settings }) => {
                self.ids.extend(settings.transactional_id.map(|id| (*producer, id)));
            }
            EventKind::Producer(producer, ProducerEvent::ProducerTurned { news: true, transacting }) => {
                match (transacting.step(), self.ids.get(producer)) {
                    (ProducerStep::InTransaction, Some(id)) => {
                        self.transactions.entry(*id).or_default().begun = Some((*producer, event.into()));
                        if let Some(timeout) = self.timeouts.iter_mut().rfind(|timeout| timeout.id == *id) {
                            timeout.superseded.get_or_insert(event.into());
                        }
                    }
                    (ProducerStep::FatalError(error), Some(id)) => {
                        let expired = self.transactions.get(id).and_then(|transaction| transaction.expired);
                        let expired = expired.filter(|_| error == TransactionError::InvalidProducerIdMapping);
                        self.warnings.push((*producer, expired.unwrap_or(Cause::FatalError(error).at(event))));
                    }
                    _ => {}
                }
            }
            EventKind::Network(NetworkEvent::MessageSent { message, .. }) if message.id.kind == MessageKind::EndTxn => {
                self.end_requests.insert(message.id, event.into());
            }
            EventKind::Network(NetworkEvent::MessageDelivered { message })
                if matches!(message.id.from, Endpoint::Producer(_)) =>
            {
                self.request_arrived(event, message);
            }
            EventKind::Transaction(TransactionEvent::TransactionalIdExpired { id, expiration_ms, .. }) => {
                let cause = Cause::TransactionalIdExpired { expiration_ms: *expiration_ms };
                self.transactions.entry(*id).or_default().expired = Some(cause.at(event));
            }
            EventKind::Producer(producer, ProducerEvent::CallTimedOut { max_block_ms, .. }) => {
                self.warnings.push((*producer, Cause::CallTimedOut { max_block_ms: *max_block_ms }.at(event)));
            }
            EventKind::Transaction(TransactionEvent::TransactionTurned { id, coordinated, .. }) => {
                self.state_changed(event, *id, coordinated.transaction.metadata(), consumers);
            }
            _ => {}
        }
    }

    fn request_arrived(&mut self, event: &Event, message: &Message) {
        if let (Body::Transaction { id, .. }, MessageKind::InitProducerId, Endpoint::Producer(producer)) =
            (&message.body, message.id.kind, message.id.from)
            && self.owners.iter().rfind(|owner| owner.0 == *id).is_none_or(|owner| owner.1 != producer)
        {
            self.owners.push((*id, producer, event.into()));
        }
        if let Body::Transaction { id, said } = &message.body
            && let TransactionRequest::EndTxn(end) = **said
            && let Some(sent) = self.end_requests.remove(&message.id)
            && let Some(Transaction { metadata: Some(metadata), end_request, .. }) = self.transactions.get_mut(id)
            && (metadata.state, metadata.producer) == (TransactionState::Ongoing, end.producer)
        {
            end_request.get_or_insert((sent, event.into()));
        }
    }

    fn state_changed(&mut self, event: &Event, id: TransactionalId, now: &TransactionMetadata, consumers: &Consumers) {
        let transaction = self.transactions.entry(id).or_default();
        let before = transaction.metadata.replace(now.clone()).map(|before| before.state);
        if before != Some(TransactionState::Ongoing) || now.state == TransactionState::Ongoing {
            return;
        }
        let Some((producer, begun)) = transaction.begun else { return };
        let is_overdue = now.started.is_some_and(|started| started.plus_ms(now.timeout_ms.into()) < now.updated);
        let reason = match transaction.end_request.take() {
            Some((sent, arrived)) if sent < begun => Cause::DelayedEndTxn { version: self.version }.at(arrived),
            None if is_overdue && now.state == TransactionState::PrepareAbort => {
                let (timeout_ms, partitions) = (now.timeout_ms, now.partitions.iter().copied().collect());
                let mut working = consumers.applications.values().filter(|application| application.is_working());
                let reason = match working
                    .find(|owner| owner.handler.as_ref().is_some_and(|(handler, _)| handler.producer == Some(producer)))
                {
                    Some(owner) => Cause::WorkOutlastsTransaction { consumer: owner.id, timeout_ms }.at(event),
                    None => Cause::TransactionTimeout { timeout_ms }.at(event),
                };
                self.timeouts.push(Timeout { id, producer, reason, ms: timeout_ms, partitions, superseded: None });
                reason
            }
            _ => return,
        };
        self.warnings.push((producer, reason));
    }

    /// The timeout of this producer's transaction, if its coordinator will write a marker to this partition.
    pub(super) fn timeout_ms(&self, producer: ProducerId, partition: PartitionId) -> Option<i32> {
        let mut all = self.transactions.values().filter_map(|transaction| transaction.metadata.as_ref());
        all.find(|known| known.producer.id == producer && known.partitions.contains(&partition))
            .map(|known| known.timeout_ms)
    }

    /// The timeout of the transaction that a producer was in at that time.
    pub(super) fn timeout_before(&self, producer: ProducerIndex, at: Stamp) -> Option<Reason> {
        let timeout = self.timeouts.iter().rfind(|timeout| timeout.producer == producer && timeout.reason.at < at)?;
        timeout.superseded.is_none_or(|next| at < next).then_some(timeout.reason)
    }

    /// When another producer had taken this one's id over.
    pub(super) fn takeover_before(&self, producer: ProducerIndex, at: Stamp) -> Option<Reason> {
        let own = self.ids.get(&producer)?;
        let &(_, other, since) = self.owners.iter().rfind(|(id, _, since)| id == own && *since < at)?;
        (other != producer).then(|| Cause::TransactionalIdShared { other }.at(since))
    }

    /// The length of a timeout that has ended a transaction in this partition since then.
    pub(super) fn timeout_since(&self, partition: PartitionId, since: Tick) -> Option<i32> {
        let timeout = self.timeouts.iter().rfind(|timeout| timeout.partitions.contains(&partition))?;
        (timeout.reason.at.tick >= since).then_some(timeout.ms)
    }

    pub(super) fn report(&self, findings: &mut Findings) {
        for (producer, reason) in &self.warnings {
            findings.warn(Some(Client::Producer(*producer)), *reason, None);
        }
    }
}
