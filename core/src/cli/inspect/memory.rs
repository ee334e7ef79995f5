//! Memory that a file is read into, again and again.

use std::io::{self, Read};
use std::sync::{Arc, Mutex, PoisonError};

use crate::bytes::Bytes;

/// Where what is read begins: some processors copy to any other place five times as slowly.
const ALIGNED_BYTES: usize = 64;

/// What was read last stands in it.
#[derive(Debug, Default)]
pub(super) struct Memory {
    all: Vec<u8>,
    begin: usize,
    read: usize,
}

impl Memory {
    /// Reads `length` bytes; fewer where the file ends.
    pub(super) fn fill(&mut self, length: usize, mut file: impl Read) -> io::Result<()> {
        self.read = 0;
        if self.all.len() < length + ALIGNED_BYTES {
            self.all.resize(length + ALIGNED_BYTES, 0);
        }
        self.begin = self.all.as_ptr().align_offset(ALIGNED_BYTES).min(ALIGNED_BYTES);
        let place = self.all.get_mut(self.begin..self.begin + length).unwrap_or_default();
        self.read = file.read(place)?;
        Ok(())
    }
}

impl AsRef<[u8]> for Memory {
    fn as_ref(&self) -> &[u8] {
        self.all.get(self.begin..self.begin + self.read).unwrap_or_default()
    }
}

/// Memory for several threads. What one of them has read comes back once nobody looks at it any more.
#[derive(Clone, Debug, Default)]
pub(super) struct Pool(Arc<Mutex<Vec<Memory>>>);

struct Lent {
    memory: Memory,
    pool: Pool,
}

impl Pool {
    /// Reads `length` bytes; fewer where the file ends.
    pub(super) fn read(&self, length: usize, file: impl Read) -> io::Result<Bytes> {
        let free = self.0.lock().unwrap_or_else(PoisonError::into_inner).pop();
        let mut memory = free.unwrap_or_default();
        memory.fill(length, file)?;
        Ok(Bytes::from_owner(Lent { memory, pool: self.clone() }))
    }
}

impl AsRef<[u8]> for Lent {
    fn as_ref(&self) -> &[u8] {
        self.memory.as_ref()
    }
}

impl Drop for Lent {
    fn drop(&mut self) {
        let memory = std::mem::take(&mut self.memory);
        self.pool.0.lock().unwrap_or_else(PoisonError::into_inner).push(memory);
    }
}
