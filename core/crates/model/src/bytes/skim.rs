//! Goes over the records of a batch without taking them apart: a log of a gigabyte has millions of them, and of most
//! nobody wants to know more than that they are sound.

use std::ops::Range;

use super::attributes::Compression;
use super::batch_header::{BatchHeader, HEADER_BYTES};

/// The most bytes that a number takes here. Of a varlong of ten bytes the reader itself knows what to make.
const VARINT_BYTES: u32 = 5;
const VARLONG_BYTES: u32 = 9;

/// What is seen of a record in passing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passing<'a> {
    /// As a reader is told it.
    pub timestamp_ms: i64,
    pub offset: i64,
    batch: &'a [u8],
    key: Option<Range<usize>>,
}

impl<'a> Passing<'a> {
    pub fn key(&self) -> Option<&'a [u8]> {
        self.batch.get(self.key.clone()?)
    }
}

/// Hands out each record; says how many there were. None as soon as anything is unusual: the batch is compressed, or a
/// record is not as it should be. Then [`super::Records`] says what it is, and what was handed out counts for nothing.
pub fn skim<'a>(header: &BatchHeader, batch: &'a [u8], mut see: impl FnMut(Passing<'a>)) -> Option<u32> {
    let count = u32::try_from(header.record_count).ok()?;
    if header.attributes.compression() != Ok(Compression::None) {
        return None;
    }
    let mut walk = Walk { bytes: batch, at: HEADER_BYTES };
    let mut least_delta = 0;
    for _ in 0..count {
        let length = walk.length()?;
        let end = walk.at + length;
        walk.at += 1;
        let timestamp_ms = header.base_timestamp_ms.wrapping_add(zigzag(walk.number(VARLONG_BYTES)?));
        let delta = walk.length()?;
        if delta < least_delta {
            return None;
        }
        least_delta = delta + 1;
        let key = walk.nullable()?;
        walk.nullable()?;
        for _ in 0..walk.length()? {
            let name = walk.length()?;
            walk.at += name;
            walk.nullable()?;
        }
        // The way leads forwards only: whatever went too far ends elsewhere.
        if walk.at != end {
            return None;
        }
        // The same place, but known earlier: the processor need not have read this record to begin with the next.
        walk.at = end;
        let offset = header.base_offset.0.wrapping_add(i64::try_from(delta).ok()?);
        let key = (!key.is_empty() || key.start > 0).then_some(key);
        see(Passing { timestamp_ms: header.read_timestamp_ms(timestamp_ms), offset, batch, key });
    }
    (walk.at == batch.len()).then_some(count)
}

/// A place in a batch. It may lie behind the end, where there is nothing to read.
struct Walk<'a> {
    bytes: &'a [u8],
    at: usize,
}

/// Where bytes stand that are null.
const NOWHERE: Range<usize> = 0..0;

impl Walk<'_> {
    #[inline]
    fn byte(&mut self) -> Option<u8> {
        let byte = self.bytes.get(self.at).copied();
        self.at += 1;
        byte
    }

    /// A number as it is written, its sign in the last bit. Most take one byte or two.
    #[inline]
    fn number(&mut self, most_bytes: u32) -> Option<u64> {
        let first = self.byte()?;
        if first < 0x80 {
            return Some(first.into());
        }
        let second = self.byte()?;
        let number = u64::from(first & 0x7f) | u64::from(second & 0x7f) << 7;
        if second < 0x80 {
            return Some(number);
        }
        let (number, at) = long_number(self.bytes, self.at, number, most_bytes)?;
        self.at = at;
        Some(number)
    }

    /// A number that can't be negative.
    #[inline]
    fn length(&mut self) -> Option<usize> {
        let number = self.number(VARINT_BYTES)?;
        if number & 1 == 0 { usize::try_from(number >> 1).ok() } else { None }
    }

    /// Where the bytes behind their length stand.
    #[inline]
    fn nullable(&mut self) -> Option<Range<usize>> {
        let number = self.number(VARINT_BYTES)?;
        if number & 1 != 0 {
            return (zigzag(number) == -1).then_some(NOWHERE);
        }
        let from = self.at;
        self.at += usize::try_from(number >> 1).ok()?;
        Some(from..self.at)
    }
}

/// The rest of a number that takes more than two bytes, and where it ends. It is given values, not the [`Walk`], which
/// the compiler keeps in registers as long as nobody else has its address.
#[cold]
fn long_number(bytes: &[u8], mut at: usize, mut number: u64, most_bytes: u32) -> Option<(u64, usize)> {
    for place in 2..most_bytes {
        let byte = bytes.get(at)?;
        at += 1;
        number |= u64::from(byte & 0x7f) << (7 * place);
        if *byte < 0x80 {
            let fits = most_bytes > VARINT_BYTES || u32::try_from(number).is_ok();
            return fits.then_some((number, at));
        }
    }
    None
}

fn zigzag(number: u64) -> i64 {
    (number >> 1).cast_signed() ^ -(number & 1).cast_signed()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bytes::Records;
    use crate::ids::Offset;
    use bytes::Bytes;

    /// Each batch of a real log, and each of them with one byte changed.
    #[test]
    fn it_sees_what_the_reader_reads_or_nothing() {
        let log = include_bytes!("../../testdata/plain.log");
        let mut at = 0;
        let (mut skimmed, mut refused) = (0, 0);
        while let Ok(header) = BatchHeader::decode(&log[at..]) {
            let size = header.size_bytes().unwrap();
            for changed in 0..=size - HEADER_BYTES {
                let mut batch = log[at..at + size].to_vec();
                if let Some(byte) = batch.get_mut(HEADER_BYTES + changed) {
                    *byte ^= 0x41;
                }
                let header = BatchHeader::decode(&batch).unwrap();
                let read: Result<Vec<_>, _> =
                    Records::new(&header, &Bytes::from(batch.clone())).and_then(|records| records.collect());
                let mut seen = Vec::new();
                let count = skim(&header, &batch, |record| {
                    seen.push((Offset(record.offset), record.timestamp_ms, record.key().map(<[u8]>::to_vec)));
                });
                match (count, read) {
                    (Some(count), Ok(read)) => {
                        let of = |r: crate::bytes::Record| (r.offset, r.timestamp_ms, r.key.map(|key| key.to_vec()));
                        assert_eq!((count as usize, seen), (read.len(), read.into_iter().map(of).collect()));
                        skimmed += 1;
                    }
                    (Some(_), Err(problem)) => panic!("{problem}"),
                    (None, _) => refused += 1,
                }
            }
            at += size;
        }
        assert!(skimmed > 100 && refused > 100, "{skimmed} and {refused}");
    }
}
