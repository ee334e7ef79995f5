//! The calls that an application makes (Kafka: `KafkaProducer`).

use crate::command::ProducerSettings;
use crate::event::{EventKind, Refusal};
use crate::ids::ProducerIndex;
use crate::world::Acting;

impl Acting<'_> {
    pub(in crate::world) fn add_producer(
        &mut self,
        id: ProducerIndex,
        settings: ProducerSettings,
    ) -> Result<(), Refusal> {
        if self.world.producers.get(&id).is_some_and(|there| !there.ended) {
            return Err(Refusal::ProducerExists(id));
        }
        if let Some(transactional_id) = settings.transactional_id
            && self.world.partition_of_transaction(transactional_id).is_none()
        {
            return Err(Refusal::NoTransactions);
        }
        self.emit(EventKind::ProducerAdded { producer: id, settings });
        self.ask_for_producer_id(id);
        Ok(())
    }

    pub(in crate::world) fn flush(&mut self, id: ProducerIndex) -> Result<(), Refusal> {
        self.world.producer(id)?;
        self.emit_then(EventKind::FlushAsked { producer: id });
        self.on_each(|acting| acting.send_if_ready(id));
        Ok(())
    }

    /// What a producer has sent arrives all the same; the answers find nobody.
    pub(in crate::world) fn end_program(&mut self, producer: ProducerIndex) -> Result<(), Refusal> {
        self.world.producer(producer)?;
        let open = self.world.queues(producer).flat_map(|queue| &queue.open);
        let unsent = open.map(|send| send.name).collect();
        self.emit(EventKind::ProducerEnded { producer, unsent });
        Ok(())
    }

    pub(in crate::world) fn send_record(
        &mut self,
        id: ProducerIndex,
        partition: Option<u16>,
        key: Option<String>,
        value: Option<String>,
    ) -> Result<(), Refusal> {
        self.world.producer(id)?;
        self.world.may_send(id)?;
        match partition {
            Some(_) => self.send_here(id, key, value),
            None => self.send_to_topic(id, key, value),
        }
        Ok(())
    }
}
