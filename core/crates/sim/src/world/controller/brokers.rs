//! Adding and removing brokers. As in Kafka, neither moves any replica.

use crate::event::{BrokerEvent, EventKind, Refusal};
use crate::ids::{BrokerId, PartitionId, Rack};
use crate::world::{Acting, MetadataRecord, Process, World};

impl World {
    /// The last start that registered with this id. A new machine counts on from there, so that a controller can
    /// tell it from its predecessor.
    fn last_registered_start(&self, id: BrokerId) -> u32 {
        let log = self.controllers.values().flat_map(|controller| controller.log.values());
        let starts = log.filter_map(|written| match *written.record {
            MetadataRecord::RegisterBroker { broker, start, .. } if broker == id => Some(start),
            _ => None,
        });
        starts.max().unwrap_or(0)
    }
}

impl Acting<'_> {
    /// Starts a broker with an empty disk. By default, it gets the lowest id that has never been used, if any.
    pub(in crate::world) fn add_broker(&mut self, id: Option<BrokerId>, rack: Option<Rack>) -> Result<(), Refusal> {
        let world = &*self.world;
        if world.controllers.is_empty() {
            return Err(Refusal::NoController);
        }
        let ids = || world.topic.config.broker.ids();
        let free = ids().filter(|id| !world.brokers.contains_key(id));
        let broker = id.or_else(|| free.min_by_key(|id| world.last_registered_start(*id) > 0));
        let broker = broker.filter(|id| ids().any(|other| other == *id)).ok_or(Refusal::TooManyBrokers)?;
        if world.brokers.contains_key(&broker) {
            return Err(Refusal::BrokerExists(broker));
        }
        let starts = world.last_registered_start(broker);
        self.emit_then(EventKind::Broker(BrokerEvent::BrokerAdded { broker, rack, starts }));
        self.start(broker.into())
    }

    /// Stops a broker for good and runs `kafka-cluster unregister` (`ReplicationControlManager.unregisterBroker`).
    pub(in crate::world) fn remove_broker(&mut self, broker: BrokerId) -> Result<(), Refusal> {
        let controller = self.world.active_controller().ok_or(Refusal::NoController)?;
        let (id, is_registered) = (controller.id, controller.image.brokers.contains_key(&broker));
        // A removed broker can still be registered, if the controller failed before committing the removal.
        if !is_registered {
            self.world.machine(broker.into())?;
        }
        if self.world.brokers.keys().all(|other| *other == broker) {
            return Err(Refusal::LastBroker(broker));
        }
        match self.world.process(broker.into()) {
            Process::Up => self.stop_cleanly(broker),
            Process::Frozen => self.crash(broker.into(), None)?,
            Process::Down { .. } => {}
        }
        if is_registered {
            let mut records = self.of_partitions(id, |_, controller| controller.removal(broker, self.world.topic.elr));
            records.push((PartitionId::FIRST, MetadataRecord::UnregisterBroker { broker }));
            self.write_records(id, records);
        }
        let partitions = self.world.partition_views().filter_map(|view| self.world.registered(id, view.id));
        let assigned: Vec<_> = partitions.filter(|partition| partition.replicas.contains(&broker)).collect();
        let offline = assigned.iter().filter(|partition| partition.leader.is_none()).count();
        self.emit(EventKind::Broker(BrokerEvent::BrokerRemoved { broker, replicas: assigned.len(), offline }));
        Ok(())
    }
}
