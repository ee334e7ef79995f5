//! `advertised.listeners`: after bootstrapping, a client only connects to the addresses in the metadata.

use crate::event::{BrokerEvent, ClientEvent, EventKind, Refusal};
use crate::host::Address;
use crate::ids::{BrokerId, Endpoint};
use crate::world::{Acting, World};

impl World {
    /// The address that a broker advertises, if simulated clients can't reach it there.
    #[must_use]
    pub fn unreachable_address(&self, id: BrokerId) -> Option<Address> {
        self.brokers.get(&id)?.host.advertised.filter(|address| !address.leads_to(self.node_id(id)))
    }
}

impl Acting<'_> {
    pub(in crate::world) fn advertise(&mut self, broker: BrokerId, address: Address) -> Result<(), Refusal> {
        self.world.machine(broker.into())?;
        self.emit(EventKind::Broker(BrokerEvent::AddressConfigured { broker, address }));
        Ok(())
    }

    /// Whether the receiver's address works for the sender. If not, the failed attempt is recorded.
    pub(super) fn try_address(&mut self, client: Endpoint, to: Endpoint) -> bool {
        let (Endpoint::Producer(_) | Endpoint::Consumer(_), Endpoint::Broker(broker)) = (client, to) else {
            return true;
        };
        let Some(address) = self.world.unreachable_address(broker) else { return true };
        self.emit_then(EventKind::Client(ClientEvent::AddressUnreachable { client, broker, address }));
        false
    }

    pub(super) fn try_connect(&mut self, client: Endpoint, broker: BrokerId) -> bool {
        self.world.accepts_connections(broker) && self.try_address(client, broker.into())
    }
}
