//! Who is near which partition, if that can matter.

use crate::pairs::{InOrder, sort_by_key};
use std::collections::BTreeSet;

use crate::assignors::{Group, Partition, racks_matter};

pub(super) struct Racks<'a> {
    group: &'a Group,
    /// Some partitions are near some members and not near others.
    pub(super) matter: bool,
    /// Some members are in racks.
    are_known: bool,
}

impl<'a> Racks<'a> {
    pub(super) fn new(group: &'a Group) -> Self {
        let of_members: BTreeSet<&str> = group.members.iter().filter_map(|member| member.rack.as_deref()).in_order();
        let of_partitions: Vec<&BTreeSet<String>> = group.topics.iter().flat_map(|topic| &topic.racks).collect();
        Racks { group, matter: racks_matter(&of_members, &of_partitions), are_known: !of_members.is_empty() }
    }

    /// The member's rack, where it matters.
    fn rack_of(&self, member: usize) -> Option<&String> {
        self.group.members[member].rack.as_ref().filter(|_| self.matter)
    }

    /// The member is in a rack without a replica.
    pub(super) fn are_apart(&self, member: usize, partition: Partition) -> bool {
        self.rack_of(member).is_some() && !self.are_together(member, partition)
    }

    /// The member is in a rack with a replica.
    pub(super) fn are_together(&self, member: usize, partition: Partition) -> bool {
        let racks = self.group.racks_of(partition);
        self.rack_of(member).zip(racks).is_some_and(|(rack, racks)| racks.contains(rack))
    }

    /// Those first that are near the fewest members.
    pub(super) fn rarest_first(&self, partitions: &mut [Partition]) {
        if !self.are_known {
            return;
        }
        sort_by_key(partitions, |partition| {
            let racks = self.group.racks_of(*partition);
            let is_near = |rack: &&String| racks.is_some_and(|racks| racks.contains(*rack));
            self.group.members.iter().filter_map(|member| member.rack.as_ref()).filter(is_near).count()
        });
    }
}
