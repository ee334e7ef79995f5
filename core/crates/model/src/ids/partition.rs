//! Topics and their partitions.

use std::cmp::Ordering;
use std::fmt;
use tinystr::{TinyAsciiStr, tinystr};
use twox_hash::XxHash3_64;

/// A topic's name. Kafka allows 249 characters; beyond 32, this is a handle for an entry in a world's names.
///
/// A world compares names hundreds of times in a step, so they are plain bytes, padded with zeros. A `TinyAsciiStr` is
/// compared one letter at a time.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct TopicName([u8; 32]);

impl TopicName {
    /// The topic that a cluster comes with.
    pub const FIRST: TopicName = TopicName::of(tinystr!(32, "t1"));

    /// Where Kafka keeps committed offsets.
    pub const OFFSETS: TopicName = TopicName::of(tinystr!(32, "__consumer_offsets"));

    /// Where transactions' coordinators keep what they have decided.
    pub const TRANSACTIONS: TopicName = TopicName::of(tinystr!(32, "__transaction_state"));

    pub(super) const INLINE_MAX: usize = 32;

    const fn of(name: TinyAsciiStr<32>) -> TopicName {
        TopicName(*name.all_bytes())
    }

    /// Kafka's own, to which no user writes.
    #[must_use]
    pub fn is_internal(&self) -> bool {
        [TopicName::OFFSETS, TopicName::TRANSACTIONS].contains(self)
    }

    /// Letters, digits, `.`, `_` and `-`, as Kafka has it (`Topic.validate`).
    #[must_use]
    pub fn read(text: &str) -> Option<TopicName> {
        let is_name = !["", ".", ".."].contains(&text) && text.bytes().all(is_legal);
        TinyAsciiStr::try_from_str(text).ok().filter(|_| is_name).map(TopicName::of)
    }

    /// How much of a long name its handle keeps, before two dots and the hash.
    pub(super) const HANDLE_PREFIX_LEN: usize = 14;

    /// Accepts every name that Kafka does. A long one becomes its start and its hash, which `Names::resolve` expands.
    #[must_use]
    pub fn handle(name: &str) -> Option<TopicName> {
        if name.len() <= Self::INLINE_MAX {
            return TopicName::read(name);
        }
        let start = name.get(..Self::HANDLE_PREFIX_LEN).filter(|_| name.len() <= 249 && name.bytes().all(is_legal))?;
        TopicName::read(&format!("{start}..{:016x}", XxHash3_64::oneshot(name.as_bytes())))
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        let letters = self.0.split(|byte| *byte == 0).next().unwrap_or_default();
        str::from_utf8(letters).unwrap_or_default()
    }
}

fn is_legal(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"._-".contains(&byte)
}

/// The order of the texts, eight letters at a time.
impl Ord for TopicName {
    fn cmp(&self, other: &Self) -> Ordering {
        // Most comparisons are between partitions of one topic.
        if self == other {
            return Ordering::Equal;
        }
        for (ours, theirs) in self.0.as_chunks().0.iter().zip(other.0.as_chunks().0) {
            let (ours, theirs) = (u64::from_be_bytes(*ours), u64::from_be_bytes(*theirs));
            if ours != theirs {
                return ours.cmp(&theirs);
            }
        }
        Ordering::Equal
    }
}

impl PartialOrd for TopicName {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Debug for TopicName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("TopicName").field(&self.as_str()).finish()
    }
}

impl fmt::Display for TopicName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_str().fmt(f)
    }
}

/// One of a topic's logs: `orders-0` is the first partition of the topic orders.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct PartitionId {
    pub topic: TopicName,
    /// 0 for the first, as in Kafka.
    pub index: u16,
}

impl PartitionId {
    /// The one that every cluster has.
    pub const FIRST: PartitionId = PartitionId { topic: TopicName::FIRST, index: 0 };
}

impl fmt::Display for PartitionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.index)
    }
}

#[cfg(test)]
mod tests {
    use super::TopicName;

    #[test]
    fn names_are_ordered_as_their_texts() {
        let names = ["ab", "ba", "a", "Z", "__consumer_offsets", "__consumer_offset", "orders.eu", "orders.ea"];
        for (left, right) in names.into_iter().flat_map(|left| names.map(|right| (left, right))) {
            assert_eq!(TopicName::read(left).cmp(&TopicName::read(right)), left.cmp(right), "{left} {right}");
        }
    }

    #[test]
    fn names_are_kafkas() {
        let longest = "a".repeat(32);
        for name in ["t1", "orders.eu_west-1", "__consumer_offsets", longest.as_str()] {
            assert_eq!(TopicName::read(name).map(|topic| topic.to_string()).as_deref(), Some(name));
        }
        let too_long = "a".repeat(33);
        for name in ["", ".", "..", "two words", "größe", "a/b", too_long.as_str()] {
            assert_eq!(TopicName::read(name), None, "{name}");
        }
    }
}
