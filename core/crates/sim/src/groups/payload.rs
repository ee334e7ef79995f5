//! A classic member's metadata and assignment, which are opaque bytes to its coordinator.
//!
//! The released types hold them as strings. Bytes that a simulated consumer could have written become the text that it
//! uses, such as `t1-0 t1-1`, and all others become hexadecimal. Either way, they convert back exactly.

use super::said::{Subscription, listed, partitions};
use crate::ids::{Names, PartitionId, TopicName};
use crate::records::{Unread, Wire};

/// No topic name contains this. Alone, it stands for no bytes.
pub(super) const OPAQUE_PREFIX: &str = "#";

/// Of `ConsumerProtocolSubscription` and `ConsumerProtocolAssignment`.
const PROTOCOL_VERSION: i16 = 3;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Payload {
    Metadata,
    Assignment,
}

impl Payload {
    pub(crate) fn to_text(self, bytes: &[u8]) -> String {
        let readable = match self {
            Payload::Metadata => Subscription::from_bytes(bytes).map(|subscription| subscription.to_string()),
            Payload::Assignment => read_assignment(bytes).map(|(partitions, _)| listed(partitions)),
        };
        readable.filter(|text| self.to_bytes(text, &Names::default()) == bytes).unwrap_or_else(|| {
            let digits = bytes.iter().flat_map(|byte| [byte >> 4, byte & 15]);
            OPAQUE_PREFIX.chars().chain(digits.filter_map(|digit| char::from_digit(digit.into(), 16))).collect()
        })
    }

    pub(crate) fn to_bytes(self, text: &str, names: &Names) -> Vec<u8> {
        opaque_bytes(text).unwrap_or_else(|| match self {
            Payload::Metadata => Subscription::read(text).unwrap_or_default().encode(names),
            Payload::Assignment => {
                let mut bytes = Wire::default();
                write_partitions(bytes.short(PROTOCOL_VERSION), &partitions(text), names).int(-1);
                bytes.0
            }
        })
    }
}

/// An assignment that a coordinator has made, in the version of the member's subscription.
pub(super) fn in_version_of(metadata: &str, assignment: String) -> String {
    match opaque_bytes(metadata).as_deref() {
        // Bytes can't stand for a name that is yet to be resolved.
        Some(&[0, version, ..]) if i16::from(version) < PROTOCOL_VERSION && assignment.is_ascii() => {
            let mut bytes = Payload::Assignment.to_bytes(&assignment, &Names::default());
            bytes[1] = version;
            Payload::Assignment.to_text(&bytes)
        }
        _ => assignment,
    }
}

pub(super) fn opaque_bytes(text: &str) -> Option<Vec<u8>> {
    let pairs = text.strip_prefix(OPAQUE_PREFIX)?.as_bytes().chunks(2);
    pairs.map(|pair| u8::from_str_radix(str::from_utf8(pair).ok()?, 16).ok()).collect()
}

impl Subscription {
    /// `ConsumerProtocolSubscription`, version 3.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        self.encode(&Names::default())
    }

    fn encode(&self, names: &Names) -> Vec<u8> {
        let mut bytes = Wire::default();
        bytes.short(PROTOCOL_VERSION).list(&self.topics, |bytes, topic| _ = bytes.text(&names.resolve(topic)));
        // No user data, and no rack.
        write_partitions(bytes.int(-1), &self.owned, names).int(self.generation).short(-1);
        bytes.0
    }

    /// Reads any version.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Subscription> {
        let mut bytes = Unread(bytes);
        let version = bytes.short()?;
        let topics = bytes.list(|bytes| TopicName::handle(&bytes.text()?))?;
        skip_user_data(&mut bytes)?;
        let owned = if version >= 1 { read_partitions(&mut bytes)? } else { Vec::new() };
        Some(Subscription { topics, owned, generation: if version >= 2 { bytes.int()? } else { -1 } })
    }
}

/// The partitions in a `ConsumerProtocolAssignment`, and the length of its user data.
pub(super) fn read_assignment(bytes: &[u8]) -> Option<(Vec<PartitionId>, usize)> {
    let mut bytes = Unread(bytes);
    bytes.short()?;
    Some((read_partitions(&mut bytes)?, skip_user_data(&mut bytes)?))
}

fn skip_user_data(bytes: &mut Unread) -> Option<usize> {
    let length = usize::try_from(bytes.int()?).unwrap_or(0);
    bytes.0 = bytes.0.get(length..)?;
    Some(length)
}

/// By topic.
fn write_partitions<'a>(bytes: &'a mut Wire, partitions: &[PartitionId], names: &Names) -> &'a mut Wire {
    let by_topic: Vec<&[PartitionId]> = partitions.chunk_by(|one, next| one.topic == next.topic).collect();
    bytes.list(&by_topic, |bytes, of_topic| {
        bytes.text(&names.resolve(of_topic[0].topic));
        bytes.list(of_topic, |bytes, partition| {
            bytes.int(partition.index.into());
        });
    })
}

fn read_partitions(bytes: &mut Unread) -> Option<Vec<PartitionId>> {
    let by_topic = bytes.list(|bytes| {
        let topic = TopicName::handle(&bytes.text()?)?;
        bytes.list(|bytes| Some(PartitionId { topic, index: u16::try_from(bytes.int()?).ok()? }))
    })?;
    Some(by_topic.into_iter().flatten().collect())
}
