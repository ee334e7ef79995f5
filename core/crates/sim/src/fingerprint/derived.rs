//! Fingerprints from `#[derive(Hash)]`, so that no field can be forgotten.
//!
//! The hasher widens `usize` and `isize` (lengths and discriminants) to 64 bits. It can't do that inside a slice, which
//! the standard library passes on as raw memory, so hashed types must not contain slices of either (`tests/hygiene`
//! checks this). The values may change with the compiler or the byte order: don't store them. Links, which are stored,
//! feed a [`Fingerprint`] directly.

use super::Fingerprint;
use std::hash::{Hash, Hasher};

impl Fingerprint {
    /// Feeds every field of `value`.
    pub fn value(&mut self, value: &impl Hash) {
        value.hash(&mut PortableHasher(self));
    }
}

struct PortableHasher<'a>(&'a mut Fingerprint);

impl Hasher for PortableHasher<'_> {
    fn finish(&self) -> u64 {
        self.0.finish()
    }

    fn write(&mut self, bytes: &[u8]) {
        self.0.bytes(bytes);
    }

    fn write_u8(&mut self, number: u8) {
        self.0.number(number);
    }

    fn write_u16(&mut self, number: u16) {
        self.0.number(number);
    }

    fn write_u32(&mut self, number: u32) {
        self.0.number(number);
    }

    fn write_u64(&mut self, number: u64) {
        self.0.word(number);
    }

    fn write_usize(&mut self, number: usize) {
        self.0.count(number);
    }

    fn write_isize(&mut self, number: isize) {
        self.0.number(number as i64);
    }
}
