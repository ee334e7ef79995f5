//! What a coordinator keeps of the topics that a group reads, to see whether one has changed: a hash (KIP-1101; Kafka:
//! `Utils.computeTopicHash`, `Utils.computeGroupHash`).

use super::consumer_group::{TopicIds, TopicSizes};

/// The first byte says how a topic is hashed.
const VERSION: u8 = 0;

/// 0 without topics. Racks would be part of it, but no broker of a world has one.
pub(super) fn metadata_hash(topics: &TopicSizes, ids: &TopicIds) -> i64 {
    if topics.is_empty() {
        return 0;
    }
    let known = topics.iter().filter_map(|(name, partitions)| Some(topic_hash(name, *ids.get(name)?, *partitions)));
    let all: Vec<u8> = known.flat_map(u64::to_le_bytes).collect();
    xxh3(&all).cast_signed()
}

/// Numbers are little-endian, text is UTF-16 and followed by its length.
fn topic_hash(name: &str, id: [u8; 16], partitions: u32) -> u64 {
    let mut bytes = vec![VERSION];
    for half in id.as_chunks::<8>().0 {
        bytes.extend(half.iter().rev());
    }
    let units: Vec<u16> = name.encode_utf16().collect();
    bytes.extend(units.iter().flat_map(|unit| unit.to_le_bytes()));
    bytes.extend(u32::try_from(units.len()).unwrap_or(u32::MAX).to_le_bytes());
    bytes.extend(partitions.to_le_bytes());
    bytes.extend((0..partitions).flat_map(u32::to_le_bytes));
    xxh3(&bytes)
}

fn xxh3(bytes: &[u8]) -> u64 {
    twox_hash::XxHash3_64::oneshot(bytes)
}
