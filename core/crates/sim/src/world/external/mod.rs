//! Serves external clients: carries their requests, validates them, and passes them to the brokers' handlers.

mod admin;
mod connections;
mod dispatch;
mod errors;
mod faults;
mod fetch;
mod groups;
mod handles;
mod memory;
mod metadata;
mod offsets;
mod produce;
mod transactions;

use crate::client::ExternalInput;
use crate::event::{EventKind, Refusal};
use crate::ids::names::DYNAMIC;
use crate::ids::{Endpoint, PartitionId};
use crate::world::{Recording, World};

impl World {
    /// Whether an external client has ever connected.
    pub(super) fn has_external_clients(&self) -> bool {
        self.network.external.next_connection > 0
    }

    pub(super) fn is_external_client(&self, client: Endpoint) -> bool {
        self.has_external_clients() && matches!(client, Endpoint::Producer(id) if DYNAMIC.contains(&id.0))
    }

    pub(super) fn handle_external_input(&mut self, external: &ExternalInput, recording: &mut Recording) {
        self.act(PartitionId::FIRST, recording, |acting| {
            if let Err(error) = acting.submit(&external.0) {
                acting.emit(EventKind::Refused(Refusal::Connection(error)));
            }
            acting.end_step();
        });
    }
}
