//! What a coordinator writes of a group of either protocol.

use crate::ids::TopicName;
use crate::records::{About, ConsumerGroupRecord, GroupMetadata, TopicIds};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum GroupRecord {
    /// None when the group is deleted.
    Classic(Option<GroupMetadata>),
    Consumer(ConsumerGroupRecord),
}

impl GroupRecord {
    /// Whether answers wait until it is committed. A new group is written aside.
    #[must_use]
    pub fn is_awaited(&self) -> bool {
        !matches!(self, GroupRecord::Classic(Some(group)) if group.generation == 0)
    }

    /// Converts the topics that a member subscribes to, between their names in the log and their handles.
    pub(crate) fn map_topics(mut self, convert: &dyn Fn(&str) -> String) -> Self {
        if let GroupRecord::Consumer(ConsumerGroupRecord::Member { is, .. }) = &mut self {
            is.topics.iter_mut().for_each(|topic| *topic = convert(topic));
        }
        self
    }

    /// Key and value.
    #[must_use]
    pub fn to_bytes(&self, group: &str, ids: &TopicIds) -> (Vec<u8>, Option<Vec<u8>>) {
        match self {
            GroupRecord::Classic(metadata) => (GroupMetadata::key(group), metadata.as_ref().map(GroupMetadata::value)),
            GroupRecord::Consumer(record) => record.to_bytes(group, ids),
        }
    }

    /// The group and its record, if these are such a one.
    #[must_use]
    pub fn read(key: &[u8], value: Option<&[u8]>, ids: &TopicIds) -> Option<(String, GroupRecord)> {
        if let Some(group) = GroupMetadata::read_key(key) {
            let metadata = match value {
                Some(value) => Some(GroupMetadata::read(value)?),
                None => None,
            };
            return Some((group, GroupRecord::Classic(metadata)));
        }
        let (group, about) = About::read_key(key)?;
        Some((group, GroupRecord::Consumer(ConsumerGroupRecord::read(about, value, ids)?)))
    }
}

/// A member may subscribe to an invalid name, which then matches no topic.
pub(crate) fn topic_handle(name: &str) -> String {
    TopicName::handle(name).map_or_else(|| name.to_owned(), |handle| handle.to_string())
}
