//! A broker's page cache and its disk.
//!
//! It is much simpler than Linux's: it holds whole batches, evicts the least recently used, and doesn't read ahead.

use super::PageCacheSettings;
use crate::ids::{MessageId, Offset, PartitionId, Tick};
use crate::state::{ErrorCode, Fetched};
use rpds::RedBlackTreeMapSync as Map;
use std::sync::Arc;

/// A batch's partition and last offset.
pub type BatchKey = (PartitionId, Offset);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CachedBatch {
    pub size_bytes: u64,
    /// When the disk has read it. `None` if it has been here since it was written.
    pub loaded_at: Option<Tick>,
    last_use: u64,
}

/// One batch of a fetch response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct BatchRead {
    pub base: Offset,
    pub last: Offset,
    pub size_bytes: u64,
    pub is_hit: bool,
}

/// A fetch response that waits for the disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct HeldResponse {
    pub until: Tick,
    pub(crate) results: Arc<[(PartitionId, Result<Fetched, ErrorCode>)]>,
}

/// Invariant: between handlers, `used_bytes <= settings.capacity_bytes`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PageCache {
    pub settings: PageCacheSettings,
    pub batches: Map<BatchKey, CachedBatch>,
    pub used_bytes: u64,
    pub held: Map<MessageId, HeldResponse>,
    /// An index of `batches`, least recently used first.
    by_use: Map<u64, BatchKey>,
    /// When the disk will have finished the reads that it has been given.
    disk_free_at_us: i64,
}

impl PageCache {
    pub(crate) fn new(settings: PageCacheSettings) -> Self {
        let (batches, held, by_use) = Default::default();
        PageCache { settings, batches, used_bytes: 0, held, by_use, disk_free_at_us: 0 }
    }

    /// Adds or replaces a batch, as the most recently used.
    pub(crate) fn insert(&mut self, key: BatchKey, size_bytes: u64, loaded_at: Option<Tick>) {
        self.remove(key);
        let last_use = self.by_use.last().map_or(0, |(last, _)| last + 1);
        self.by_use.insert_mut(last_use, key);
        self.batches.insert_mut(key, CachedBatch { size_bytes, loaded_at, last_use });
        self.used_bytes += size_bytes;
    }

    pub(crate) fn remove(&mut self, key: BatchKey) {
        if let Some(batch) = self.batches.get(&key).copied() {
            self.batches.remove_mut(&key);
            self.by_use.remove_mut(&batch.last_use);
            self.used_bytes -= batch.size_bytes;
        }
    }

    /// A miss queues behind the disk's earlier reads. It takes its place in the cache at once, as a locked page does.
    pub(crate) fn read(&mut self, key: BatchKey, size_bytes: u64, now: Tick) {
        let loaded_at = self.batches.get(&key).map(|hit| hit.loaded_at).unwrap_or_else(|| {
            let takes_us = size_bytes.saturating_mul(1_000_000).div_ceil(self.settings.disk_bytes_per_second);
            self.disk_free_at_us = self.disk_free_at_us.max(now.0 * 1_000).saturating_add_unsigned(takes_us);
            Some(Tick(self.disk_free_at_us.saturating_add(999) / 1_000))
        });
        self.insert(key, size_bytes, loaded_at);
    }

    /// The batches that have to go for the rest to fit.
    pub(crate) fn overflow(&self) -> Vec<BatchKey> {
        let mut excess_bytes = self.used_bytes.saturating_sub(self.settings.capacity_bytes);
        let victims = self.by_use.values().take_while(|key| {
            let is_needed = excess_bytes > 0;
            excess_bytes = excess_bytes.saturating_sub(self.batches.get(key).map_or(0, |it| it.size_bytes));
            is_needed
        });
        victims.copied().collect()
    }
}
