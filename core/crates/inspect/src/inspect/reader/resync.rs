//! Finds the next batch behind bytes that are none. Only a batch's length tells where the next one begins, so what
//! comes behind a damage has to be looked for: a header that fits this file, and a CRC that is right.

use std::ops::Range;

use bytes::{Buf, BytesMut};

use super::framer::Framer;
use super::inspector::SEGMENT_OFFSETS;
use crate::bytes::{BatchHeader, HEADER_BYTES, MAGIC, MAGIC_AT};
use crate::ids::Offset;

/// A longer batch is not looked for: what looks like one has to be held whole.
const BATCH_BYTES_MAX: usize = 16 << 20;
/// CRCs are computed over this many times the file's bytes, at most.
const CRC_TIMES_MAX: u64 = 4;

/// The search for a batch, from a place on.
#[derive(Clone, Debug)]
pub(super) struct Resync {
    /// Where `held` begins in the file.
    at: u64,
    held: BytesMut,
    file_bytes: u64,
    /// Offsets of this file are not below.
    least: Offset,
    crc_bytes: u64,
}

/// What came of the bytes so far.
#[derive(Clone, Debug)]
pub(super) enum Found {
    /// More must be fed first.
    Hungry,
    /// Reading goes on there.
    Batch(Framer),
    Nothing,
}

impl Resync {
    pub(super) fn new(at: u64, file_bytes: u64, least: Offset) -> Resync {
        Resync { at: at.min(file_bytes), held: BytesMut::new(), file_bytes, least, crc_bytes: 0 }
    }

    pub(super) fn at(&self) -> u64 {
        self.at
    }

    /// The bytes that must be fed next, at most `most` of them.
    pub(super) fn wants(&self, most: u64) -> Range<u64> {
        let start = self.at.saturating_add(self.held.len() as u64);
        start..start.saturating_add(most).min(self.file_bytes)
    }

    pub(super) fn feed(&mut self, bytes: &[u8]) -> Found {
        self.held.extend_from_slice(bytes);
        loop {
            let Some((behind, size)) = self.candidate() else {
                let passed = self.held.len().saturating_sub(HEADER_BYTES - 1);
                self.pass(passed);
                let is_over = self.at.saturating_add(HEADER_BYTES as u64) > self.file_bytes;
                return if is_over { Found::Nothing } else { Found::Hungry };
            };
            self.pass(behind);
            let Some(batch) = self.held.get(..size) else { return Found::Hungry };
            self.crc_bytes += size as u64;
            if BatchHeader::decode(batch).is_ok_and(|header| header.check(batch).is_ok()) {
                let mut framer = Framer::new(self.at, self.file_bytes);
                framer.feed(&std::mem::take(&mut self.held));
                return Found::Batch(framer);
            }
            if self.crc_bytes > self.file_bytes.saturating_mul(CRC_TIMES_MAX) {
                return Found::Nothing;
            }
            self.pass(1);
        }
    }

    fn pass(&mut self, bytes: usize) {
        self.held.advance(bytes.min(self.held.len()));
        self.at += bytes as u64;
    }

    /// The first place that could be a batch's header, and how long that batch would be.
    fn candidate(&self) -> Option<(usize, usize)> {
        let last = self.held.len().checked_sub(HEADER_BYTES)?;
        let magics = self.held.get(MAGIC_AT..=last + MAGIC_AT)?;
        let places = magics.iter().enumerate().filter(|(_, magic)| i8::from_be_bytes([**magic]) == MAGIC);
        places.map(|(place, _)| place).find_map(|place| {
            let header = BatchHeader::decode(self.held.get(place..)?).ok()?;
            let size = header.size_bytes().ok().filter(|size| *size <= BATCH_BYTES_MAX)?;
            let left = self.file_bytes.saturating_sub(self.at + place as u64);
            let above = header.base_offset.0.checked_sub(self.least.0)?;
            let fits = (0..=SEGMENT_OFFSETS).contains(&above)
                && size as u64 <= left
                && header.last_offset_delta >= 0
                && header.record_count >= 0;
            fits.then_some((place, size))
        })
    }
}
