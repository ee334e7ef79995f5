//! Reads and writes at a broker that has a page cache. Internal topics bypass it.

use super::FetchResults;
use super::agenda::{Agenda, Task};
use crate::event::{EventKind, LogEvent, Refusal, Subject};
use crate::features::{BatchRead, CacheEvent, HeldResponse, PageCacheSettings};
use crate::ids::{BrokerId, MessageId, Offset, PartitionId, Tick};
use crate::state::{Fetched, Process};
use crate::world::{Acting, World};
use litemap::LiteMap;

impl World {
    pub(super) fn plan_disk_reads(&self, agenda: &mut Agenda) {
        for (&broker, cache) in &self.feature_state().page_caches {
            for (&request, response) in cache.held.iter().filter(|_| self.process(broker.into()) == Process::Up) {
                agenda.offer(Some(response.until), || Task::ReleaseResponse(broker, request));
            }
        }
    }

    /// Ends each partition's records with their first segment, as Kafka does (`LocalLog.read`). Without a page cache,
    /// a fetch can span segments, because its size costs nothing.
    pub(in crate::world) fn limit_to_one_segment(&self, broker: BrokerId, results: &mut FetchResults) {
        if self.page_cache(broker).is_none() {
            return;
        }
        for (partition, result) in results {
            if let (Ok(Fetched { batches, .. }), Some(replica)) = (result, self.replica(broker, *partition))
                && let Some(first) = batches.first().map(|batch| batch.last_offset())
                && let Some(next) = replica.log.segments.iter().find(|segment| segment.base > first)
            {
                batches.retain(|batch| batch.base_offset() < next.base);
            }
        }
    }
}

impl Acting<'_> {
    fn emit_cache(&mut self, broker: BrokerId, event: CacheEvent) {
        self.emit_then(EventKind::Cache(broker, event));
    }

    pub(in crate::world) fn configure_page_cache(
        &mut self,
        broker: BrokerId,
        settings: PageCacheSettings,
    ) -> Result<(), Refusal> {
        self.world.machine(broker.into())?;
        if self.world.page_cache(broker).is_none() {
            self.on_each(|acting| acting.write_back(broker, Offset(i64::MAX)));
        }
        self.emit_cache(broker, CacheEvent::Configured(settings));
        self.evict_overflow(broker);
        Ok(())
    }

    /// Flushes this partition up to an offset, unless that is already on the disk.
    fn write_back(&mut self, broker: BrokerId, to: Offset) {
        let Some(replica) = self.view().broker(broker) else { return };
        let to = to.min(replica.log.log_end());
        if replica.disk.flushed < to {
            self.emit(EventKind::Log(LogEvent::Flushed { broker, to }));
        }
    }

    /// Must follow everything that adds to a page cache.
    pub(in crate::world) fn evict_overflow(&mut self, broker: BrokerId) {
        let Some(cache) = self.world.page_cache(broker) else { return };
        let mut victims: LiteMap<PartitionId, Vec<Offset>> = LiteMap::new();
        for (partition, last) in cache.overflow() {
            victims.entry(partition).or_default().push(last);
        }
        let trigger = self.trigger;
        for (partition, batches) in victims {
            self.on(partition, |acting| {
                acting.write_back(broker, batches.iter().max().map_or(Offset::ZERO, |last| last.plus(1)));
                acting.emit_cache(broker, CacheEvent::Evicted { batches });
            });
            self.trigger = trigger;
        }
    }

    /// Reads a response's batches through the cache. Returns whether the response has to wait for the disk.
    pub(in crate::world) fn read_through_cache(
        &mut self,
        broker: BrokerId,
        request: MessageId,
        results: &FetchResults,
    ) -> bool {
        if self.world.page_cache(broker).is_none() {
            return false;
        }
        let mut until = self.world.tick;
        for (partition, result) in results.iter().filter(|(partition, _)| !partition.topic.is_internal()) {
            if let Ok(fetched) = result {
                let ready_at = self.on(*partition, |acting| acting.read_batches(broker, request, fetched));
                until = until.max(ready_at.unwrap_or(until));
            }
        }
        self.evict_overflow(broker);
        let must_wait = until > self.world.tick;
        if must_wait {
            let response = HeldResponse { until, results: results.into() };
            self.emit_cache(broker, CacheEvent::ResponseHeld { request, response });
        }
        must_wait
    }

    /// Returns when the disk will have read the last of them, if it reads any. That may be for another fetch.
    fn read_batches(&mut self, broker: BrokerId, request: MessageId, fetched: &Fetched) -> Option<Tick> {
        let (partition, cache) = (self.partition, self.world.page_cache(broker)?);
        let log = &self.world.replica(broker, partition)?.log;
        let local = fetched.batches.iter().filter(|batch| batch.last_offset() >= log.local_start());
        let reads = local.map(|batch| BatchRead {
            base: batch.base_offset(),
            last: batch.last_offset(),
            size_bytes: log.size_bytes(batch),
            is_hit: cache.batches.contains_key(&(partition, batch.last_offset())),
        });
        let batches = Some(reads.collect::<Vec<_>>()).filter(|batches| !batches.is_empty())?;
        self.emit_cache(broker, CacheEvent::Read { client: request.from, batches: batches.clone() });
        let cache = self.world.page_cache(broker)?;
        batches.iter().filter_map(|batch| cache.batches.get(&(partition, batch.last))?.loaded_at).max()
    }

    pub(super) fn release_response(&mut self, broker: BrokerId, request: MessageId) {
        let Some(response) = self.world.page_cache(broker).and_then(|it| it.held.get(&request)).cloned() else {
            return;
        };
        self.trigger = self.view().last_touch(Subject::Message(request)).or(self.trigger);
        self.emit_cache(broker, CacheEvent::ResponseReleased { request });
        self.send_fetch_results(broker, request, response.results.to_vec());
    }
}
