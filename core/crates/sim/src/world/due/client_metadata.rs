//! When a client next requests metadata.

use super::{Due, Soonest};
use crate::ids::Endpoint;
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::state::BlockedOn;
use crate::world::{Asking, World};

impl World {
    pub(super) fn due_metadata(&self, client: Endpoint, soonest: &mut Soonest) {
        let Some(metadata) = self.client_metadata.get(&client) else { return };
        let refresh = metadata.refresh;
        let Some(allowed_at) = refresh.request.may_ask_at(self.tick) else {
            return soonest.offer_time_out(refresh.request.asked());
        };
        let blocked = match client {
            Endpoint::Producer(id) => self.producers.get(&id).and_then(|producer| producer.blocked_send()),
            _ => None,
        };
        let stale = metadata.first_stale();
        if stale.is_some() || blocked.is_some_and(|blocked| matches!(blocked.on, BlockedOn::Metadata(_))) {
            // If the last response helped with other partitions, no backoff is running.
            let at = if refresh.request == Asking::Idle {
                refresh.last_response.plus_ms(RETRY_BACKOFF_MS)
            } else {
                allowed_at
            };
            match stale {
                Some(stale) => soonest.offer_in(stale, at, Due::AskLeader(client)),
                None => soonest.offer(at, Due::RefreshMetadata(client)),
            }
        } else if self.metadata_moves() {
            let expires_at = refresh.last_response.plus_ms(self.metadata_max_age_ms(client));
            soonest.offer(allowed_at.max(expires_at), Due::RefreshMetadata(client));
        }
    }
}
