//! Which members of a share group read which partitions (Kafka: `SimpleAssignor`).

/// The partitions of one of `members`, by index. Every partition gets the same number of members: the fewest that
/// leave none idle.
pub fn share_assignment(member: usize, members: usize, partitions: usize) -> impl Iterator<Item = usize> {
    let slots = members.div_ceil(partitions.max(1)) * partitions;
    let first_slot = |member: usize| (member * slots).div_ceil(members);
    (first_slot(member)..first_slot(member + 1)).map(move |slot| slot % partitions)
}
