//! Consumers' fetches that a leader can't serve from its own disk: those that it redirects, those at a follower, and
//! those for the remote store (Kafka: `ReplicaManager.readFromLog`, `DelayedRemoteFetch`).

use super::Fetches;
use super::agenda::{Agenda, Task};
use crate::event::EventKind;
use crate::features::{DelayedFetch, FetchNote, Note, TierEvent, ZoneEvent};
use crate::ids::{BrokerId, Endpoint, MessageId, Offset, PartitionId};
use crate::rules::read_replica::{ReadCandidate, preferred_read_replica};
use crate::state::{ErrorCode, Fetched, Process, Withheld};
use crate::world::broker::read::{LogReadResult, PartitionData};
use crate::world::{Acting, PartitionView, World};

impl PartitionView<'_> {
    fn select_replica(self, id: BrokerId, request: MessageId, offset: Offset) -> Option<BrokerId> {
        let rack = self.world.request_fields(request).fetch.rack.filter(|_| self.world.has_rack_aware_selector())?;
        let (leader, leading) = self.leading(id).filter(|(leader, _)| offset >= leader.log.log_start)?;
        let followers = leading.followers.iter().map(|(&broker, known)| ReadCandidate {
            broker,
            rack: leader.node.image.brokers.get(&broker).filter(|it| !it.fenced).and_then(|it| it.rack),
            is_in_sync: leading.isr.committed.contains(broker),
            log_end: known.log_end,
            caught_up_ms: self.follower_state(id, broker).and_then(|known| known.caught_up_ms),
        });
        preferred_read_replica(rack, leader.node.rack, followers, offset)
    }

    /// Whether this broker would have to read the offset from the remote store.
    pub(in crate::world) fn is_remote(self, id: BrokerId, offset: Offset) -> bool {
        self.world.tier_config(self.id.topic).is_some()
            && self.broker(id).is_some_and(|it| (it.log.log_start..it.log.local_start()).contains(&offset))
    }
}

impl World {
    /// What the broker has decided for this request, and will put in its response.
    pub(in crate::world) fn withheld(&self, request: MessageId, partition: PartitionId) -> Option<Withheld> {
        let (of, withheld) = self.features()?.withheld.get(&(request.from, partition))?;
        (*of == request).then_some(*withheld)
    }

    fn read_all(&self, request: MessageId, fetch: &DelayedFetch) -> Vec<(PartitionId, Offset, LogReadResult)> {
        let params = self.fetch_params(request);
        let reads = fetch.partitions.iter().filter_map(|&(partition, wants)| {
            let (view, data) = (self.partition(partition), PartitionData::of_delayed(wants)?);
            let read = view.check_topic_id(request).map(|()| view.read(fetch.broker, request.from, &params, data));
            Some((partition, data.offset, read.unwrap_or_else(LogReadResult::error)))
        });
        reads.collect()
    }

    fn is_satisfied(&self, request: MessageId, fetch: &DelayedFetch) -> bool {
        let reads = self.read_all(request, fetch);
        let bytes: u64 = reads.iter().map(|(.., read)| read.available_bytes).sum();
        reads.iter().any(|(.., read)| read.is_final()) || bytes >= self.fetch_params(request).min_bytes
    }

    pub(super) fn plan_delayed_fetches(&self, agenda: &mut Agenda) {
        for (&request, fetch) in &self.feature_state().delayed_fetches {
            if self.process(request.to) == Process::Up {
                let is_ready = fetch.remote_reads.is_empty() && self.is_satisfied(request, fetch);
                agenda.offer(Some(if is_ready { self.tick } else { fetch.until }), || Task::AnswerFetch(request));
            }
        }
    }
}

impl Acting<'_> {
    /// Returns whether the fetch is one of these.
    pub(in crate::world) fn handle_consumer_fetch(
        &mut self,
        broker: BrokerId,
        request: MessageId,
        fetches: &Fetches,
    ) -> bool {
        let (world, client) = (&*self.world, request.from);
        if world.features().is_none() || matches!(client, Endpoint::Broker(_)) {
            return false;
        }
        let (mut redirects, mut remote_reads) = (Vec::new(), Vec::new());
        let mut is_at_follower = world.omits_follower_reads(request);
        for &(partition, PartitionData { offset, .. }) in fetches {
            let view = world.partition(partition);
            is_at_follower |= world.has_rack_aware_selector() && view.following(broker).is_some();
            match view.select_replica(broker, request, offset) {
                Some(replica) => redirects.push((partition, replica)),
                None if view.is_remote(broker, offset) => remote_reads.push((partition, offset)),
                None => {}
            }
        }
        if redirects.is_empty() && remote_reads.is_empty() && !is_at_follower {
            return false;
        }
        let wait_ms = match remote_reads.is_empty() {
            true => world.fetch_params(request).max_wait_ms,
            false => world.feature_state().store.latency_ms.min(world.broker_features().remote_fetch_wait_ms).into(),
        };
        let partitions = fetches.iter().map(|(partition, data)| (*partition, data.delayed())).collect();
        let (since, until) = (world.tick, world.tick.plus_ms(wait_ms));
        let fetch = DelayedFetch { broker, since, until, remote_reads, partitions };
        let is_ready = fetch.remote_reads.is_empty() && (!redirects.is_empty() || world.is_satisfied(request, &fetch));
        for (partition, replica) in redirects {
            let event = EventKind::Zone(ZoneEvent::Redirected { leader: broker, request, replica });
            self.on(partition, |acting| acting.emit_then(event));
        }
        if is_ready {
            self.answer_fetch(request, &fetch);
        } else {
            self.emit_note(Note::Fetch(broker, request, FetchNote::Delayed(fetch)));
        }
        true
    }

    /// A failure that repeats the last one is only noted.
    pub(super) fn fail_fetch(&mut self, broker: BrokerId, request: MessageId, withheld: Withheld, event: TierEvent) {
        match self.world.feature_state().withheld.get(&(request.from, self.partition)) {
            Some((_, last)) if *last == withheld => {
                self.emit_note(Note::Fetch(broker, request, FetchNote::FailedAgain(withheld)));
            }
            _ => self.emit_tier(event),
        }
    }

    pub(super) fn answer_delayed_fetch(&mut self, request: MessageId) {
        let Some(fetch) = self.world.feature_state().delayed_fetches.get(&request).cloned() else { return };
        self.trigger = self.view().last_touch(crate::event::Subject::Message(request)).or(self.trigger);
        self.emit_note(Note::Fetch(fetch.broker, request, FetchNote::Resumed));
        self.answer_fetch(request, &fetch);
    }

    fn answer_fetch(&mut self, request: MessageId, fetch: &DelayedFetch) {
        let mut results = Vec::new();
        for (partition, offset, read) in self.world.read_all(request, fetch) {
            let is_withheld = self.world.withheld(request, partition).is_some()
                || self.world.partition(partition).is_remote(fetch.broker, offset);
            let result = match read.result {
                Ok(fetched) if fetch.remote_reads.contains(&(partition, offset)) => {
                    self.on(partition, |acting| acting.read_remote(request, fetch, offset, fetched))
                }
                Ok(fetched) if is_withheld => Ok(Fetched { batches: Vec::new(), ..fetched }),
                result => result,
            };
            let withheld = self.world.withheld(request, partition);
            results.push((partition, result.map(|fetched| Fetched { withheld, ..fetched })));
        }
        self.send_fetch_response(fetch.broker, request, results);
    }

    /// A read returns at most the rest of one segment.
    fn read_remote(
        &mut self,
        request: MessageId,
        fetch: &DelayedFetch,
        offset: Offset,
        mut fetched: Fetched,
    ) -> Result<Fetched, ErrorCode> {
        let (broker, client, store) = (fetch.broker, request.from, self.world.feature_state().store);
        let segment = self.view().remote_segment_with(offset).ok_or(ErrorCode::OffsetOutOfRange)?;
        fetched.batches.retain(|batch| batch.base_offset() < segment.end);
        if !store.is_up || store.latency_ms > self.world.broker_features().remote_fetch_wait_ms {
            let event = TierEvent::RemoteReadFailed { broker, request, offset, is_store_down: !store.is_up };
            self.fail_fetch(broker, request, Withheld::of_failed_read(!store.is_up), event);
            fetched.batches.clear();
        } else if let Some(last) = fetched.batches.last() {
            let (to, took_ms) = (last.next_offset(), self.world.tick.0 - fetch.since.0);
            self.emit_tier(TierEvent::RemoteRead { broker, client, from: offset, to, took_ms });
        }
        Ok(fetched)
    }
}
