//! Applies a page cache's events, and keeps it in step with its broker's logs.

use crate::event::{BrokerEvent, EventKind, LogEvent, ProcessEvent};
use crate::features::{CacheEvent, PageCache, TierEvent};
use crate::ids::{BrokerId, Endpoint, PartitionId};
use crate::world::World;

impl World {
    fn at_page_cache(&mut self, broker: BrokerId, change: impl FnOnce(&mut PageCache)) {
        if let Some(cache) = self.features_mut().page_caches.get_mut(&broker) {
            change(cache);
        }
    }

    pub(in crate::world) fn apply_cache(&mut self, partition: PartitionId, broker: BrokerId, event: &CacheEvent) {
        let now = self.tick;
        match event {
            CacheEvent::Configured(settings) => {
                let mut cache = self.page_cache(broker).cloned().unwrap_or_else(|| PageCache::new(*settings));
                cache.settings = *settings;
                self.features_mut().page_caches.insert_mut(broker, cache);
            }
            CacheEvent::Read { batches, .. } => self.at_page_cache(broker, |cache| {
                batches.iter().for_each(|batch| cache.read((partition, batch.last), batch.size_bytes, now));
            }),
            CacheEvent::Evicted { batches } => {
                self.at_page_cache(broker, |cache| batches.iter().for_each(|last| cache.remove((partition, *last))));
            }
            CacheEvent::ResponseHeld { request, response } => {
                self.at_page_cache(broker, |cache| cache.held.insert_mut(*request, response.clone()));
                // Its records are chosen, so the next append mustn't answer it again.
                for (partition, _) in response.results.iter() {
                    self.at_leader(*partition, broker, |at| at.waiting.retain(|it| it.request != *request));
                }
            }
            CacheEvent::ResponseReleased { request } => {
                self.at_page_cache(broker, |cache| _ = cache.held.remove_mut(request));
            }
        }
    }

    /// Runs after an event has been applied.
    pub(in crate::world) fn update_page_cache(&mut self, partition: PartitionId, kind: &EventKind) {
        if self.features().is_none_or(|it| it.page_caches.is_empty()) {
            return;
        }
        match *kind {
            EventKind::Log(
                LogEvent::BatchAppended { broker, ref batch } | LogEvent::BatchCopied { broker, ref batch },
            ) => {
                if let Some(replica) = self.replica(broker, partition).filter(|_| !partition.topic.is_internal()) {
                    let size_bytes = replica.log.size_bytes(batch);
                    self.at_page_cache(broker, |it| it.insert((partition, batch.last_offset()), size_bytes, None));
                }
            }
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Broker(broker), lost_power: true, .. })
            | EventKind::Broker(BrokerEvent::DiskWiped { broker }) => {
                self.at_page_cache(broker, |it| *it = PageCache::new(it.settings))
            }
            // The cache belongs to the operating system, and outlives the process.
            EventKind::Process(
                ProcessEvent::Crashed { at: Endpoint::Broker(broker), .. } | ProcessEvent::Stopped { broker },
            ) => {
                self.at_page_cache(broker, |cache| cache.held = Default::default());
            }
            EventKind::Log(
                LogEvent::LogTruncated { broker, .. }
                | LogEvent::LogStartMoved { broker, .. }
                | LogEvent::SegmentsDeleted { broker, .. }
                | LogEvent::LogCleaned { broker, .. }
                | LogEvent::ReplicaDeleted { broker },
            )
            | EventKind::Tier(TierEvent::LocalDeleted { broker, .. } | TierEvent::ReplicaRebuilt { broker, .. }) => {
                self.drop_stale_batches(partition, broker)
            }
            _ => {}
        }
    }

    /// Drops the cached batches that have been deleted or rewritten.
    fn drop_stale_batches(&mut self, partition: PartitionId, broker: BrokerId) {
        let Some(cache) = self.page_cache(broker) else { return };
        let log = self.replica(broker, partition).map(|replica| &replica.log);
        let size_on_disk = |last| {
            let log = log.filter(|log| last >= log.local_start())?;
            log.batches.get(&last).map(|batch| log.size_bytes(batch))
        };
        let stale = cache
            .batches
            .iter()
            .filter(|((of, last), it)| *of == partition && size_on_disk(*last) != Some(it.size_bytes));
        let stale: Vec<_> = stale.map(|(key, _)| *key).collect();
        self.at_page_cache(broker, |cache| stale.into_iter().for_each(|key| cache.remove(key)));
    }
}
