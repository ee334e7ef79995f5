//! All members read the same topics: `UniformHomogeneousAssignmentBuilder`.

use crate::pairs::{InOrder, sort_by};
use std::collections::BTreeSet;

use crate::assignors::{DoesNotAddUp, Group, Partition};

/// Each keeps what it may. What is free then goes to the members in runs.
pub(super) fn assign(group: &Group) -> Result<Vec<Vec<Partition>>, DoesNotAddUp> {
    let members = group.members.len();
    let Some(first) = group.members.first() else { return Ok(Vec::new()) };
    let of_topics = || first.topics.iter().flat_map(|topic| group.partitions_of(*topic));
    let owned: BTreeSet<Partition> = group.members.iter().flat_map(|member| &member.owned).copied().in_order();
    let mut free: Vec<Partition> = of_topics().filter(|partition| !owned.contains(partition)).collect();
    let (least, mut extra) = (of_topics().count() / members, of_topics().count() % members);
    let (mut of, mut room) = (Vec::new(), Vec::new());
    for (at, member) in group.members.iter().enumerate() {
        let mut has: Vec<Partition> =
            member.owned.iter().filter(|partition| first.topics.contains(&partition.topic)).copied().collect();
        sort_by(&mut has, Ord::cmp);
        let mut may_have = least + usize::from(extra > 0);
        free.extend(has.drain(may_have.min(has.len())..));
        let mut takes_extra = extra > 0;
        // Whoever has no use for one more leaves it to those who come after, as long as there are enough of them.
        if takes_extra && has.len() < may_have && members - at > extra {
            may_have -= 1;
            takes_extra = false;
        }
        extra -= usize::from(takes_extra);
        room.push(may_have - has.len());
        of.push(has);
    }
    let mut free = free.into_iter();
    for (has, room) in of.iter_mut().zip(room) {
        has.extend(free.by_ref().take(room));
    }
    if free.next().is_some() { Err(DoesNotAddUp) } else { Ok(of) }
}
