//! A service that saves each record in its database, and the relay that empties its outbox.

use crate::application::{ApplicationRefusal, DatabaseEvent, DatabaseName, DatabaseRole, Relay, Row, SaveMode};
use crate::event::{ProducerEvent, Refusal};
use crate::ids::{ProducerIndex, Tick};
use crate::state::{Call, Producer, SendCall};
use crate::world::{Acting, World};

impl World {
    /// The producer that relays this database's outbox, whether or not it is running.
    #[must_use]
    pub fn relay_of(&self, database: DatabaseName) -> Option<&Producer> {
        self.producers.values().find(|it| it.relay().is_some_and(|(name, _)| name == database))
    }

    pub(in crate::world) fn relay_due(&self, producer: &Producer) -> Option<Tick> {
        let (database, relay) = producer.relay().filter(|_| producer.is_free())?;
        match relay.batch {
            Some(batch) => (batch.next < batch.end || !producer.accumulator.has_incomplete()).then_some(self.tick),
            None => {
                let (_, oldest) = self.databases().get(&database)?.outbox.first()?;
                Some(oldest.saved_at.max(relay.idle_since).plus_ms(relay.interval_ms.into()))
            }
        }
    }
}

impl Acting<'_> {
    fn emit_database(&mut self, id: ProducerIndex, database: DatabaseName, event: DatabaseEvent) {
        self.emit_producer(id, ProducerEvent::Database(database, event));
    }

    pub(in crate::world) fn use_database(
        &mut self,
        id: ProducerIndex,
        database: DatabaseName,
        role: DatabaseRole,
    ) -> Result<(), Refusal> {
        let (world, producer) = (&*self.world, self.world.producer(id)?);
        let relays = matches!(role, DatabaseRole::Relays(_));
        let changes_role =
            producer.database_role().is_some_and(|(name, _)| name != database || producer.relay().is_some() != relays);
        let refusal = match world.relay_of(database) {
            _ if producer.settings.transactional_id.is_some() => ApplicationRefusal::Transactional(id),
            _ if changes_role || world.handler_with(id).is_some() => ApplicationRefusal::ProducerInUse(id),
            _ if relays && !world.databases().contains_key(&database) => ApplicationRefusal::NoOutbox(database),
            Some(relay) if relays && relay.id != id => ApplicationRefusal::AlreadyRelayed(database, relay.id),
            _ => {
                self.emit_database(id, database, DatabaseEvent::RoleSet(role));
                return Ok(());
            }
        };
        Err(refusal.into())
    }

    /// Saves the call's next record, if its application does that. Returns whether it went to an outbox instead.
    pub(in crate::world) fn save_row(&mut self, id: ProducerIndex, call: &SendCall) -> bool {
        let Some(producer) = self.world.producers.get(&id).filter(|it| it.blocked_send().is_none()) else {
            return false;
        };
        let Some((database, DatabaseRole::Saves(mode))) = producer.database_role() else { return false };
        let origin = producer.current_record();
        // A `send()` that is about to block comes here twice.
        if self.world.databases().get(&database).is_some_and(|it| it.written_by.contains_key(&origin)) {
            return false;
        }
        let row = Row { origin, key: call.records.key(self.world.seed, origin), value: call.records.value(origin) };
        let outbox = (mode == SaveMode::Outbox).then_some(call.to);
        self.on(call.to.nominal_partition(), |acting| {
            acting.emit_database(id, database, DatabaseEvent::RowSaved { row, outbox })
        });
        outbox.is_some()
    }

    /// Handles [`World::relay_due`].
    pub(in crate::world) fn run_relay(&mut self, id: ProducerIndex) {
        let Some(producer) = self.world.producers.get(&id) else { return };
        let Some((database, relay)) = producer.relay() else { return };
        let outbox = self.world.databases().get(&database).map(|it| it.outbox.clone()).unwrap_or_default();
        let Some(batch) = relay.batch else {
            let end = outbox.keys().take(Relay::BATCH_ROWS_MAX).max().map_or(0, |last| last + 1);
            return self.emit_database(id, database, DatabaseEvent::OutboxPolled { end });
        };
        let Some((&number, next)) = outbox.range(batch.next..batch.end).next() else {
            let is_acknowledged = producer.given_up == batch.failures_before;
            let deleted = if is_acknowledged { outbox.range(..batch.end).count() } else { 0 };
            return self.emit_database(id, database, DatabaseEvent::RelayBatchEnded { deleted });
        };
        let (origin, record, earlier) = (next.row.origin, producer.current_record(), next.sent_as);
        self.on(next.to.nominal_partition(), |acting| {
            acting.emit_database(id, database, DatabaseEvent::RowRelayed { number, origin, record, earlier })
        });
        self.send_row(id, next.to, next.row.clone(), None);
        if number + 1 == batch.end {
            _ = self.call_producer(id, Call::Flush);
        }
    }
}
