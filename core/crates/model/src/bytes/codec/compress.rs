//! The gzip and LZ4 writers. Every build has them, because simulated producers compress.
//!
//! A run depends on their output, so it must be the same on every target. A test pins it.

use crc::{CRC_32_ISO_HDLC, Crc};
use twox_hash::XxHash32;

use super::super::attributes::Compression;

/// Magic, deflate, no flags, no time and an unknown operating system, as in Java's `GZIPOutputStream`.
const GZIP_HEADER: [u8; 10] = [0x1f, 0x8b, 0x08, 0, 0, 0, 0, 0, 0, 0xff];
/// zlib's default, and so Kafka's.
const GZIP_LEVEL: u8 = 6;
static GZIP_CRC: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);

pub(super) const LZ4_MAGIC: [u8; 4] = [0x04, 0x22, 0x4d, 0x18];
/// Version 1, with independent blocks of up to 64 KiB and no checksums (`Lz4BlockOutputStream`).
const LZ4_DESCRIPTOR: [u8; 2] = [0x60, 0x40];
/// The top bit of a block's length: the block did not shrink and is stored as it is.
pub(super) const LZ4_STORED: u32 = 0x8000_0000;
/// Just under 64 KiB. For longer inputs, `lz4_flex` uses a hash that depends on the target's pointer width.
const LZ4_BLOCK_BYTES: usize = u16::MAX as usize - 1;

/// Compresses a batch's encoded records. `None` unless the codec is gzip or LZ4.
#[must_use]
pub fn compress(compression: Compression, records: &[u8]) -> Option<Vec<u8>> {
    let mut out = Vec::new();
    match compression {
        Compression::Gzip => gzip(records, &mut out),
        Compression::Lz4 => lz4(records, &mut out),
        Compression::None | Compression::Snappy | Compression::Zstd => return None,
    }
    Some(out)
}

/// Writes one member. It doesn't use `flate2`, whose backend another crate's features could replace.
pub(super) fn gzip(bytes: &[u8], out: &mut Vec<u8>) {
    out.extend_from_slice(&GZIP_HEADER);
    out.extend_from_slice(&miniz_oxide::deflate::compress_to_vec(bytes, GZIP_LEVEL));
    out.extend_from_slice(&GZIP_CRC.checksum(bytes).to_le_bytes());
    out.extend_from_slice(&(bytes.len() as u32).to_le_bytes());
}

/// Writes one frame.
pub(super) fn lz4(bytes: &[u8], out: &mut Vec<u8>) {
    out.extend_from_slice(&LZ4_MAGIC);
    out.extend_from_slice(&LZ4_DESCRIPTOR);
    out.push(lz4_hash(&LZ4_DESCRIPTOR).to_be_bytes()[2]);
    for piece in bytes.chunks(LZ4_BLOCK_BYTES) {
        let packed = lz4_flex::block::compress(piece);
        let (block, stored) = if packed.len() < piece.len() { (packed.as_slice(), 0) } else { (piece, LZ4_STORED) };
        let size = u32::try_from(block.len()).unwrap_or(u32::MAX) | stored;
        out.extend_from_slice(&size.to_le_bytes());
        out.extend_from_slice(block);
    }
    // The end mark: a block of no bytes.
    out.extend_from_slice(&0_u32.to_le_bytes());
}

pub(super) fn lz4_hash(bytes: &[u8]) -> u32 {
    XxHash32::oneshot(0, bytes)
}

#[cfg(test)]
mod tests {
    use super::{Compression, compress};
    use std::fmt::Write;

    /// The block's size was measured in wasm. A compressor whose hash depends on the pointer width gives 2,180 here.
    #[test]
    fn an_lz4_block_is_as_large_as_in_the_browser() {
        let mut records = String::new();
        for index in 0..300 {
            write!(records, r#"{{"user":"u{}","amount":{}}}"#, index * 7 % 23, index * index % 997).unwrap();
        }
        let frame = compress(Compression::Lz4, records.as_bytes()).unwrap();
        // The block's size follows the magic number, the descriptor and its checksum.
        assert_eq!(frame[7..11], 2_185_u32.to_le_bytes());
    }
}
