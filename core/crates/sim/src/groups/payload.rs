//! A classic member's metadata and assignment, which are opaque bytes to its coordinator.
//!
//! Bytes that a simulated consumer could have written are kept decoded, and convert back exactly.

use super::said::Subscription;
use crate::ids::{Names, PartitionId, TopicName};
use crate::records::{Unread, Wire};

/// Of `ConsumerProtocolSubscription` and `ConsumerProtocolAssignment`.
const PROTOCOL_VERSION: i16 = 3;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MemberMetadata {
    Subscription(Subscription),
    Opaque(Vec<u8>),
}

impl Default for MemberMetadata {
    fn default() -> Self {
        MemberMetadata::Subscription(Subscription::default())
    }
}

impl MemberMetadata {
    pub(crate) fn from_bytes(bytes: &[u8]) -> Self {
        match Subscription::from_bytes(bytes) {
            Some(subscription) if subscription.to_bytes() == bytes => MemberMetadata::Subscription(subscription),
            _ => MemberMetadata::Opaque(bytes.to_vec()),
        }
    }

    #[must_use]
    pub fn to_bytes(&self, names: &Names) -> Vec<u8> {
        match self {
            MemberMetadata::Subscription(subscription) => subscription.encode(names),
            MemberMetadata::Opaque(bytes) => bytes.clone(),
        }
    }

    /// `None` if the member isn't a consumer.
    pub(crate) fn subscription(&self) -> Option<Subscription> {
        match self {
            MemberMetadata::Subscription(subscription) => Some(subscription.clone()),
            MemberMetadata::Opaque(bytes) => Subscription::from_bytes(bytes),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Assignment {
    Partitions(Vec<PartitionId>),
    Opaque(Vec<u8>),
}

impl Default for Assignment {
    fn default() -> Self {
        Assignment::Partitions(Vec::new())
    }
}

impl Assignment {
    pub(crate) fn from_bytes(bytes: &[u8]) -> Self {
        let decoded = read_assignment(bytes).map(|(partitions, _)| Assignment::Partitions(partitions));
        decoded
            .filter(|it| it.to_bytes(&Names::default()) == bytes)
            .unwrap_or_else(|| Assignment::Opaque(bytes.to_vec()))
    }

    /// An assignment that a coordinator has made, in the version of the member's subscription.
    pub(super) fn in_version_of(metadata: Option<&MemberMetadata>, partitions: Vec<PartitionId>) -> Self {
        // Bytes can't stand for a name that is yet to be resolved.
        let is_resolved = partitions.iter().all(|partition| partition.topic.to_string().is_ascii());
        let assignment = Assignment::Partitions(partitions);
        if let Some(MemberMetadata::Opaque(subscription)) = metadata
            && let [0, version, ..] = subscription[..]
            && i16::from(version) < PROTOCOL_VERSION
            && is_resolved
        {
            let mut bytes = assignment.to_bytes(&Names::default());
            bytes[1] = version;
            return Assignment::Opaque(bytes);
        }
        assignment
    }

    #[must_use]
    pub fn to_bytes(&self, names: &Names) -> Vec<u8> {
        match self {
            Assignment::Partitions(partitions) => {
                let mut bytes = Wire::default();
                write_partitions(bytes.short(PROTOCOL_VERSION), partitions, names).int(-1);
                bytes.0
            }
            Assignment::Opaque(bytes) => bytes.clone(),
        }
    }

    pub(super) fn partitions(&self) -> Vec<PartitionId> {
        match self {
            Assignment::Partitions(partitions) => partitions.clone(),
            Assignment::Opaque(bytes) => read_assignment(bytes).unwrap_or_default().0,
        }
    }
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
