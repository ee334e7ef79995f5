//! Limits the memory of all the messages that are being read, handled or written.

use std::sync::Arc;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

pub(crate) const POOL_BYTES: usize = 512 << 20;
/// Smaller messages aren't counted, so a client that fills the pool can't stop the others' heartbeats.
const UNCOUNTED_BYTES: usize = 64 << 10;

#[derive(Clone)]
pub(crate) struct MemoryPool(Arc<Semaphore>);

pub(crate) struct PoolExhausted;

/// One message's share of the pool, until it is dropped.
pub(crate) struct Reservation {
    _permit: OwnedSemaphorePermit,
}

impl MemoryPool {
    pub(crate) fn new() -> Self {
        MemoryPool(Arc::new(Semaphore::new(POOL_BYTES)))
    }

    /// Doesn't wait, because half-read requests could wait for each other forever.
    pub(crate) fn reserve(&self, bytes: usize) -> Result<Reservation, PoolExhausted> {
        let counted = u32::try_from(bytes.saturating_sub(UNCOUNTED_BYTES)).map_err(|_| PoolExhausted)?;
        Ok(Reservation { _permit: Arc::clone(&self.0).try_acquire_many_owned(counted).map_err(|_| PoolExhausted)? })
    }
}
