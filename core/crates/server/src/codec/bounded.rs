//! Decodes a message without believing its lengths.
//!
//! `kafka-protocol` allocates up to one array element for each byte left, so 100 MB could ask for 10 GB. It reads
//! through a buffer of ours, though. That buffer can't tell which numbers are arrays' lengths, so it caps all
//! candidates at a length that can't be read to the end. An impossible array then fails after a small allocation.

use super::CodecError;
use bytes::{Buf, Bytes, TryGetError};
use kafka_protocol::protocol::Decodable;
use kafka_protocol::protocol::buf::{ByteBuf, NotEnoughBytesError};
use std::ops::Range;

/// Three times as many as in a fetch for all the partitions that a cluster can have.
pub(super) const FIELDS_MAX: usize = 120_000;

/// Takes a message off the front of `bytes`, and also returns how many fields it had.
pub(super) fn decode<T: Decodable>(bytes: &mut Bytes, version: i16) -> Result<(T, usize), CodecError> {
    let pass = |is_trial| {
        let mut buf = BoundedBuf { bytes: bytes.clone(), is_trial, fields: 0, excess: 0, varint_rest: 0 };
        match T::decode(&mut buf, version) {
            Ok(message) => Ok((message, buf)),
            Err(_) if buf.fields >= FIELDS_MAX => Err(CodecError::TooManyFields),
            Err(_) => Err(CodecError::Malformed("its bytes don't match its API and version")),
        }
    };
    pass(true)?;
    let (message, rest) = pass(false)?;
    *bytes = rest.bytes;
    Ok((message, rest.fields))
}

struct BoundedBuf {
    bytes: Bytes,
    /// Capping 32-bit numbers spoils those that aren't lengths, so only a trial does it. A varint is never a value.
    is_trial: bool,
    fields: usize,
    /// What was taken off the last number. It is added back if that turns out to be the length of some bytes.
    excess: u32,
    /// The bits of a capped varint that haven't been handed out.
    varint_rest: u32,
}

impl BoundedBuf {
    /// An array's element takes at least a byte and a field. Known tags are below 127, and keep their meaning.
    fn cap(&mut self, number: u32) -> u32 {
        let capped = number.min(self.bytes.len().min(FIELDS_MAX) as u32 + 127);
        self.excess = number - capped;
        capped
    }

    fn read_field<const N: usize>(&mut self) -> Result<[u8; N], TryGetError> {
        let mut field = [0; N];
        self.try_copy_to_slice(&mut field).map(|()| field)
    }

    fn read_varint(&mut self) -> Result<u32, TryGetError> {
        let mut number = 0;
        for shift in (0..32).step_by(7) {
            let [byte] = self.read_field()?;
            number |= u32::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                break;
            }
        }
        Ok(number)
    }
}

impl Buf for BoundedBuf {
    fn remaining(&self) -> usize {
        self.chunk().len()
    }

    fn chunk(&self) -> &[u8] {
        if self.fields < FIELDS_MAX { &self.bytes } else { &[] }
    }

    fn advance(&mut self, count: usize) {
        self.bytes.advance(count);
        (self.fields, self.excess) = (self.fields + 1, 0);
    }

    fn try_get_i32(&mut self) -> Result<i32, TryGetError> {
        let number = i32::from_be_bytes(self.read_field()?);
        Ok(if self.is_trial && number > 0 { self.cap(number.cast_unsigned()).cast_signed() } else { number })
    }

    /// The library reads varints this way, and booleans, which are varints of one byte.
    fn try_get_u8(&mut self) -> Result<u8, TryGetError> {
        if self.varint_rest == 0 {
            self.varint_rest = self.read_varint().map(|number| self.cap(number))?;
        }
        let low_bits = (self.varint_rest & 0x7f) as u8;
        self.varint_rest >>= 7;
        Ok(if self.varint_rest == 0 { low_bits } else { low_bits | 0x80 })
    }
}

impl ByteBuf for BoundedBuf {
    fn peek_bytes(&mut self, range: Range<usize>) -> Bytes {
        self.bytes.slice(range)
    }

    fn get_bytes(&mut self, size: usize) -> Bytes {
        self.bytes.split_to(size)
    }

    fn try_get_bytes(&mut self, size: usize) -> Result<Bytes, NotEnoughBytesError> {
        self.bytes.try_get_bytes(size.saturating_add(std::mem::take(&mut self.excess) as usize))
    }
}
