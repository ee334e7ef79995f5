//! A fetch for several partitions. It is answered as soon as one of them has something to return.

use super::fetch_request::FetchAsked;
use crate::event::{EventKind, RoutineEvent};
use crate::ids::{BrokerId, Endpoint, MessageId, PartitionId};
use crate::world::{Acting, FETCH_WAIT_MS, Part, PartitionView};

/// From this many partitions on, a fetch's routine work is one event instead of one per partition.
const BULK_PARTITIONS_MIN: usize = 4;

impl Acting<'_> {
    pub(in crate::world) fn fetch_parts(&mut self, id: BrokerId, request: MessageId, parts: &[Part]) {
        let fetches = parts.iter().filter_map(|part| Some((part.partition, FetchAsked::of(&part.body)?)));
        let fetches: Vec<(PartitionId, FetchAsked)> = fetches.collect();
        let in_bulk = fetches.len() >= BULK_PARTITIONS_MIN;

        let unchanged = fetches.iter().map(|(partition, fetch)| {
            let view = self.world.partition(*partition);
            let is_repeat = in_bulk && view.repeats_last_fetch(id, request.from, fetch);
            is_repeat.then(|| view.empty_response(id, request.from, *fetch)).flatten()
        });
        let unchanged: Vec<_> = unchanged.collect();
        let partitions = fetches.iter().zip(&unchanged).filter(|(_, empty)| empty.is_some());
        let partitions: Vec<_> = partitions.map(|((partition, _), _)| *partition).collect();
        if let (Endpoint::Broker(follower), false) = (request.from, partitions.is_empty()) {
            self.emit(EventKind::Routine(RoutineEvent::FollowerSeen { leader: id, follower, partitions }));
        }

        let (mut responses, mut has_news) = (Vec::with_capacity(fetches.len()), false);
        for ((partition, fetch), empty) in fetches.iter().zip(unchanged) {
            let (response, is_news) = match empty {
                Some(empty) => (Ok(empty), false),
                None => self.on(*partition, |acting| acting.take_fetch(id, request, *fetch)),
            };
            has_news |= is_news;
            responses.push((*partition, response));
        }

        let parked = fetches.iter().map(|(partition, fetch)| (*partition, fetch.wants()));
        if has_news {
            self.send_fetch_answers(id, request, responses);
        } else if in_bulk {
            let (until, partitions) = (self.world.tick.plus_ms(FETCH_WAIT_MS), parked.collect());
            self.emit(EventKind::Routine(RoutineEvent::FetchParked { broker: id, request, until, partitions }));
        } else {
            for (partition, wants) in parked {
                self.on(partition, |acting| acting.park(id, request, wants, FETCH_WAIT_MS));
            }
        }
    }
}

impl PartitionView<'_> {
    /// Whether an in-sync follower fetches at the end of a fully committed log again. That changes only its timestamps.
    fn repeats_last_fetch(self, leader: BrokerId, from: Endpoint, fetch: &FetchAsked) -> bool {
        let (Endpoint::Broker(follower), Some((leader, leading))) = (from, self.leading(leader)) else { return false };
        let known = leading.followers.get(&follower).and_then(|known| known.log_end.zip(known.broker_epoch));
        known == Some((fetch.offset, fetch.broker_epoch))
            && leading.isr.committed.contains(follower)
            && leader.high_watermark == fetch.offset
            && leader.log.log_end() == fetch.offset
    }
}
