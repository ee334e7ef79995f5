//! `RoundRobinAssignor`: partition after partition to member after member.

use super::{Group, Partition};

/// Who does not read the topic is passed over.
pub(super) fn assign(group: &Group) -> Vec<Vec<Partition>> {
    let mut of = vec![Vec::new(); group.members.len()];
    let order = group.members_by_instance();
    let mut next = order.iter().copied().cycle().peekable();
    for partition in group.partitions() {
        let reads = |at: &usize| group.members[*at].topics.contains(&partition.topic);
        if !order.iter().any(reads) {
            continue;
        }
        if let Some(at) = next.by_ref().find(reads) {
            of[at].push(partition);
        }
    }
    of
}
