//! Forgets idle transactional ids (`TransactionStateManager.removeExpiredTransactionalIds`).

use crate::command::Acks;
use crate::event::{EventKind, TransactionEvent};
use crate::ids::{BrokerId, Tick, TransactionalId};
use crate::rules::regular_check::next_check;
use crate::state::CoordinatedTransaction;
use crate::transactions::{TransactionMetadata, TransactionState};
use crate::world::{Acting, Broker, World};
use std::sync::Arc;

impl World {
    /// The next check at which this coordinator expires an id, among the ticks that are still `of_interest`.
    pub(in crate::world) fn transaction_expiry_due(
        &self,
        broker: &Broker,
        of_interest: impl Fn(Tick) -> bool,
    ) -> Option<(Tick, TransactionalId)> {
        let config = &self.topic.config.broker;
        let check = |from| next_check(broker.duties.up_since, config.transactional_id_check_ms.into(), from);
        let due = |(id, coordinated): (&TransactionalId, &Arc<CoordinatedTransaction>)| {
            let TransactionMetadata { state, updated, .. } = *coordinated.transaction.metadata();
            if coordinated.transaction.is_busy() || !(state == TransactionState::Empty || state.is_complete()) {
                return None;
            }
            let at = check(updated.plus_ms(config.transactional_id_expiration_ms.into()).max(self.tick));
            (of_interest(at) && self.writes(broker.id, self.partition_of_transaction(*id)?).0).then_some((at, *id))
        };
        broker.transactions.iter().filter_map(due).min()
    }
}

impl Acting<'_> {
    pub(in crate::world) fn expire_transactional_id(&mut self, broker: BrokerId, id: TransactionalId) {
        let Some(partition) = self.world.partition_of_transaction(id) else { return };
        let expiration_ms = self.world.topic.config.broker.transactional_id_expiration_ms;
        let tombstone = (TransactionMetadata::key(&self.world.names.resolve(id)), None);
        let batch = Arc::new(self.world.written([tombstone].into_iter()));
        self.emit_then(EventKind::Transaction(TransactionEvent::TransactionalIdExpired { broker, id, expiration_ms }));
        self.on(partition, |acting| {
            if acting.take_batch(broker, &batch, Acks::All).is_ok() {
                acting.serve_waiting_fetches(broker);
            }
        });
    }
}
