//! A group's records in `__consumer_offsets`, as a cell's key and value.

use crate::groups::GroupRecord;
use crate::narration::count;
use crate::records::{About, ConsumerGroupRecord, GroupMetadata};
use crate::world::World;

/// Whether this is the key of a group's record, as opposed to a committed offset.
pub fn is_group_key(key: &[u8]) -> bool {
    GroupMetadata::read_key(key).is_some() || About::read_key(key).is_some()
}

/// The group or member that a record is about, and what it says. A tombstone has no value.
pub(super) fn texts(world: &World, key: &[u8], value: Option<&[u8]>) -> Option<(String, Option<String>)> {
    if !is_group_key(key) {
        return None;
    }
    let (group, record) = GroupRecord::read(key, value, &world.topic_ids())?;
    let record = match record {
        GroupRecord::Classic(metadata) => return Some((group, metadata.as_ref().map(classic))),
        GroupRecord::Consumer(record) => record,
    };
    let member = |id: &str| format!("{group}/{id}");
    Some(match record {
        ConsumerGroupRecord::Epoch { epoch, .. } => (group, Some(format!("epoch {epoch}"))),
        ConsumerGroupRecord::TargetEpoch { epoch, .. } => (group, Some(format!("assignment epoch {epoch}"))),
        ConsumerGroupRecord::Member { id, is } => {
            let topics = if is.topics.is_empty() { is.expression } else { is.topics.join(", ") };
            (member(&id), Some(format!("subscribes to {topics}")))
        }
        ConsumerGroupRecord::Target { id, partitions } => {
            (member(&id), Some(format!("should own {}", count(partitions.len(), "partition"))))
        }
        ConsumerGroupRecord::Current { id, is } => {
            (member(&id), Some(format!("owns {} in epoch {}", count(is.assigned.len(), "partition"), is.epoch)))
        }
        ConsumerGroupRecord::Gone(About::Member(id) | About::Target(id) | About::Current(id)) => (member(&id), None),
        ConsumerGroupRecord::Gone(_) => (group, None),
    })
}

fn classic(group: &GroupMetadata) -> String {
    let assignor = group.protocol.as_ref().map(|name| format!(", {name} assignor")).unwrap_or_default();
    format!("generation {}, {}{assignor}", group.generation, count(group.members.len(), "member"))
}
