//! Applies redirects and delayed fetches, and counts the bytes between zones.

use crate::client::Response;
use crate::event::{ConnectionEvent, ConnectionEventKind};
use crate::features::{FetchNote, ReturnCause, ZoneBytes, ZoneEvent};
use crate::ids::{Endpoint, MessageId, PartitionId, Rack};
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::state::{Body, Message, Withheld};
use crate::world::World;

impl World {
    pub(in crate::world) fn apply_zone(&mut self, partition: PartitionId, event: ZoneEvent) {
        match event {
            ZoneEvent::Redirected { request, replica, .. } => {
                self.withhold(partition, request, Withheld::PreferredReadReplica(replica));
            }
            ZoneEvent::ReplicaPreferred { consumer, replica } => {
                self.at_place(partition, consumer, |place| place.preferred = Some(replica));
            }
            ZoneEvent::ReturnedToLeader { consumer, why, .. } => {
                self.at_place(partition, consumer, |place| place.preferred = None);
                // The leader may well name the same replica again.
                if matches!(why, ReturnCause::Unreachable | ReturnCause::Error(_)) {
                    let until = self.tick.plus_ms(RETRY_BACKOFF_MS);
                    self.at_consumer(consumer, |it| it.fetcher.back_off(until));
                }
            }
        }
    }

    pub(super) fn apply_fetch_note(&mut self, partition: PartitionId, request: MessageId, note: &FetchNote) {
        match note {
            FetchNote::Delayed(fetch) => self.features_mut().delayed_fetches.insert_mut(request, fetch.clone()),
            FetchNote::Resumed => _ = self.features_mut().delayed_fetches.remove_mut(&request),
            FetchNote::FailedAgain(withheld) => self.withhold(partition, request, *withheld),
        }
    }

    pub(super) fn withhold(&mut self, partition: PartitionId, request: MessageId, withheld: Withheld) {
        self.features_mut().withheld.insert_mut((request.from, partition), (request, withheld));
    }

    /// The counters for traffic between these zones, if both are known.
    pub(super) fn zone_traffic(&mut self, from: Option<Rack>, to: Option<Rack>) -> Option<&mut ZoneBytes> {
        let (is_same_zone, state) = (from? == to?, self.features_mut());
        Some(if is_same_zone { &mut state.same_zone } else { &mut state.cross_zone })
    }

    pub(super) fn count_message(&mut self, message: &Message) {
        let sizes = message.parts().map(|(partition, body)| {
            let batches = match body {
                Body::Produce { batch, .. } => std::slice::from_ref(batch),
                Body::FetchResponse { answer: Ok(fetched), .. } if !partition.topic.is_internal() => &fetched.batches,
                _ => &[],
            };
            batches.iter().map(|batch| self.partition(partition).batch_size_bytes(batch)).sum::<u64>()
        });
        let (bytes, from, to) = (sizes.sum::<u64>(), message.id.from, message.id.to);
        if bytes > 0 {
            let zones = (self.zone_of(from), self.zone_of(to));
            match (self.zone_traffic(zones.0, zones.1), from, to) {
                (None, ..) => {}
                (Some(traffic), Endpoint::Broker(_), Endpoint::Broker(_)) => traffic.replication += bytes,
                (Some(traffic), Endpoint::Broker(_), _) => traffic.consume += bytes,
                (Some(traffic), ..) => traffic.produce += bytes,
            }
        }
    }

    /// An external consumer is taken to be in the rack that it names.
    pub(super) fn count_external_fetch(&mut self, event: &ConnectionEvent) {
        if let ConnectionEventKind::RequestCompleted { id, response: Some((_, envelope)) } = &event.kind
            && let Response::Fetch(partitions) = &*envelope.response
        {
            let batches = partitions.iter().flatten().flat_map(|it| &it.batches);
            let bytes: u64 = batches.map(|it| it.stored.size_bytes(it.compressed.as_ref())).sum();
            let (from, to) = (self.zone_of(id.to), self.request_fields(*id).fetch.rack);
            self.zone_traffic(from, to).into_iter().for_each(|it| it.consume += bytes);
        }
    }
}
