//! Sends a consumer's requests to partition leaders, and buffers their responses (Kafka: `Fetcher`).

use crate::event::{ConsumerEvent, EventKind, NetworkEvent};
use crate::ids::{BrokerId, ConsumerIndex, LeaderEpoch, MessageId, PartitionId};
use crate::state::{Consumer, FetchState, Place};
use crate::world::{Acting, Body, ErrorCode, Fetched, Message, Part, World};

/// Stands in for `max.partition.fetch.bytes`.
const MAX_FETCH_RECORDS: u32 = 10_000;

impl World {
    fn places_led_by(&self, id: ConsumerIndex, leader: BrokerId) -> impl Iterator<Item = (PartitionId, &Place)> {
        let partitions = self.consumers.get(&id).into_iter().flat_map(move |at| at.subscription.led_by(leader));
        partitions.filter_map(move |partition| Some((partition, self.place(id, partition)?)))
    }

    fn current_leader_epoch(&self, place: &Place) -> Option<LeaderEpoch> {
        self.topic.truncation_rule.fetch_names_epochs().then_some(place.leader.epoch)
    }

    pub(in crate::world) fn consumer_fetch_body(&self, place: &Place) -> Body {
        let (offset, leader_epoch) = (place.fetch_offset(), self.current_leader_epoch(place));
        Body::Fetch { offset, leader_epoch, last_fetched: None, broker_epoch: -1, most_records: MAX_FETCH_RECORDS }
    }

    /// The parts of the next request to a leader, and whether each is routine. Validation comes before fetching.
    fn next_request(&self, id: ConsumerIndex, leader: BrokerId) -> Vec<(Part, bool)> {
        let (mut validations, mut fetches) = (Vec::new(), Vec::new());
        let holds_records = self.consumers.get(&id).is_some_and(Consumer::holds_records);
        for (partition, place) in self.places_led_by(id, leader) {
            let state = if place.restore.is_some() { FetchState::Fetching } else { place.state() };
            match (state, place.position_epoch) {
                _ if holds_records && place.is_buffered() => {}
                (FetchState::AwaitValidation, Some(asked)) => {
                    let body = Body::OffsetForLeaderEpoch { leader_epoch: self.current_leader_epoch(place), asked };
                    validations.push((Part { partition, body }, false));
                }
                (FetchState::Fetching, _) => {
                    let body = self.consumer_fetch_body(place);
                    fetches.push((Part { partition, body }, place.last_asked == Some(place.fetch_offset())));
                }
                _ => {}
            }
        }
        if validations.is_empty() { fetches } else { validations }
    }
}

impl Acting<'_> {
    /// Sends this partition's leader or read replica one request for all that it serves, unless one is in flight.
    pub(in crate::world) fn send_to_leader(&mut self, id: ConsumerIndex) {
        let Some(leader) = self.choose_fetch_target(id) else { return };
        let may_send = |world: &World| {
            world.consumers.get(&id).is_some_and(|at| at.can_consume() && !at.fetcher.in_flight.contains_key(&leader))
        };
        if may_send(self.world) {
            let places = self.world.places_led_by(id, leader);
            let resets = places.filter(|(_, place)| place.awaits_reset());
            let resets: Vec<_> = resets.map(|(partition, _)| partition).collect();
            self.for_partitions(resets, |acting| acting.retry_reset(id));
        }
        if may_send(self.world) {
            self.send_parts(id.into(), leader.into(), self.world.next_request(id, leader));
        }
    }

    /// Buffers the records. They are only returned now if the application is waiting in `poll()`.
    pub(super) fn on_fetch_response(&mut self, id: ConsumerIndex, broker: BrokerId, message: &Message) {
        self.update_read_replicas(id, broker, message);
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        // A loop that finishes its work at this very moment has yet to rebalance and auto-commit.
        let is_between_polls = self.world.runs_by_itself()
            && consumer.next_poll_at() == Some(self.world.tick)
            && consumer.settings.work_ms > 0
            && consumer.fetcher.poll_capacity == 0;
        let capacity = if is_between_polls { 0 } else { self.world.poll_capacity(consumer) };
        for (partition, body) in message.parts() {
            let Body::FetchResponse { request, answer } = body else { continue };
            if let Some(restore) = self.world.place(id, partition).and_then(|place| place.restore_from(broker)) {
                if let Err(error) = self.on_changelog_fetched(id, restore, answer) {
                    self.on(partition, |acting| acting.on_fetch_error(id, *request, error));
                }
                continue;
            }
            let is_empty = answer.as_ref().is_ok_and(|fetched| fetched.batches.is_empty());
            if is_empty || !self.world.place(id, partition).is_some_and(|place| place.accepts_fetch_from(broker)) {
                continue;
            }
            self.on(partition, |acting| match answer {
                Ok(fetched) => acting.buffer_records(id, fetched),
                // The position can't move between polls. The next one gets the same error.
                Err(ErrorCode::OffsetOutOfRange) if capacity == 0 => {}
                Err(error) => acting.on_fetch_error(id, *request, *error),
            });
        }
        if self.world.consumers.get(&id).is_some_and(|consumer| consumer.stopped.is_none()) {
            self.collect_fetch(id, capacity);
        }
    }

    fn buffer_records(&mut self, id: ConsumerIndex, fetched: &Fetched) {
        let visible = fetched.batches.iter().filter(|batch| batch.is_for_reader(&fetched.aborted));
        let batches: Vec<_> = visible.cloned().collect();
        if !batches.is_empty() {
            self.emit(EventKind::Consumer(id, ConsumerEvent::RecordsFetched { batches }));
        }
    }

    /// Kafka: `FetchCollector.handleInitializeErrors`.
    fn on_fetch_error(&mut self, id: ConsumerIndex, request: MessageId, error: ErrorCode) {
        match error {
            ErrorCode::OffsetOutOfRange => self.on_out_of_range(id),
            // The broker's metadata is behind, not the consumer's.
            ErrorCode::UnknownLeaderEpoch => {
                self.emit(EventKind::Network(NetworkEvent::AskLater {
                    request,
                    until: Some(self.world.tick.plus_ms(1)),
                }));
            }
            _ => self.doubt_leader(id.into()),
        }
    }
}
