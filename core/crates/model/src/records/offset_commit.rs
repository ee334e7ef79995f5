//! A committed offset as a coordinator of 4.3.1 writes it: key version 1, value version 4.
//!
//! The tables next door can read and write it too. This is what a world writes, which has no use for the others.

use super::wire::Wire;
use crate::bytes::varint::read_uvarint;

/// Where a group goes on in a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffsetCommit {
    pub group: String,
    pub topic: String,
    pub partition: i32,
    /// The next offset to be read.
    pub offset: i64,
    pub leader_epoch: i32,
    /// What the consumer says about it, if anything.
    pub metadata: String,
    pub committed_ms: i64,
    /// Not known of a commit in a transaction.
    pub topic_id: Option<[u8; 16]>,
}

const KEY_VERSION: i16 = 1;
const VALUE_VERSION: i16 = 4;

impl OffsetCommit {
    #[must_use]
    pub fn key(&self) -> Vec<u8> {
        let mut key = KEY_VERSION.to_be_bytes().to_vec();
        for text in [&self.group, &self.topic] {
            key.extend(u16::try_from(text.len()).unwrap_or(u16::MAX).to_be_bytes());
            key.extend(text.as_bytes());
        }
        key.extend(self.partition.to_be_bytes());
        key
    }

    #[must_use]
    pub fn value(&self) -> Vec<u8> {
        let mut value = Wire::default();
        value.short(VALUE_VERSION).long(self.offset).int(self.leader_epoch);
        value.compact_text(Some(&self.metadata)).long(self.committed_ms);
        // The topic's id is a tagged field.
        value.tagged(self.topic_id.map(Vec::from));
        value.0
    }

    /// Group, topic and partition, if this is the key of such a record.
    #[must_use]
    pub fn read_key(key: &[u8]) -> Option<(String, String, i32)> {
        let mut key = Rest(key);
        if i16::from_be_bytes(key.take()?) != KEY_VERSION {
            return None;
        }
        Some((key.text()?, key.text()?, i32::from_be_bytes(key.take()?)))
    }

    /// What is committed, if these are such a record.
    #[must_use]
    pub fn read(key: &[u8], value: &[u8]) -> Option<OffsetCommit> {
        let (group, topic, partition) = OffsetCommit::read_key(key)?;
        let mut value = Rest(value);
        if i16::from_be_bytes(value.take()?) != VALUE_VERSION {
            return None;
        }
        let (offset, leader_epoch) = (i64::from_be_bytes(value.take()?), i32::from_be_bytes(value.take()?));
        let (length, read) = read_uvarint(value.0).ok()?;
        value.bytes(read)?;
        let metadata = String::from_utf8(value.bytes(usize::try_from(length.checked_sub(1)?).ok()?)?.to_vec()).ok()?;
        let committed_ms = i64::from_be_bytes(value.take()?);
        let topic_id = if value.take()? == [0] { None } else { value.bytes(2).and_then(|_| value.take()) };
        Some(OffsetCommit { group, topic, partition, offset, leader_epoch, metadata, committed_ms, topic_id })
    }
}

/// What was not read yet.
struct Rest<'a>(&'a [u8]);

impl<'a> Rest<'a> {
    fn bytes(&mut self, count: usize) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(count)?;
        self.0 = rest;
        Some(taken)
    }

    fn take<const N: usize>(&mut self) -> Option<[u8; N]> {
        self.bytes(N)?.try_into().ok()
    }

    fn text(&mut self) -> Option<String> {
        let len = u16::from_be_bytes(self.take()?);
        String::from_utf8(self.bytes(len.into())?.to_vec()).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::records::{InternalTopic, decode};

    #[test]
    fn the_tables_read_it_and_write_the_same() {
        let commit = OffsetCommit {
            group: "billing".to_owned(),
            topic: "orders".to_owned(),
            partition: 1,
            offset: 8,
            leader_epoch: 3,
            metadata: "note 1".to_owned(),
            committed_ms: 1_795_359_209_582,
            topic_id: Some(*b"sixteen letters."),
        };
        let (key, value) = (commit.key().into(), commit.value().into());
        let decoded = decode(InternalTopic::ConsumerOffsets, Some(&key), Some(&value));
        assert_eq!(decoded.problem(), None);
        assert_eq!(decoded.encode_key().map(bytes::Bytes::from), Some(key.clone()));
        assert_eq!(decoded.encode_value().map(bytes::Bytes::from), Some(value.clone()));
        assert_eq!(OffsetCommit::read(&key, &value), Some(commit));
        assert_eq!(OffsetCommit::read(&key, &key), None);
    }
}
