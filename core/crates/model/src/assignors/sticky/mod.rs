//! `StickyAssignor` and `CooperativeStickyAssignor`: balanced, and as few partitions as possible change hands.

mod equal;
mod mixed;
mod racks;

use crate::pairs::InOrder;
use std::collections::{BTreeMap, BTreeSet};

use super::{Assignment, DoesNotAddUp, Group, Partition};

/// What members may keep of what they claim.
struct Claims {
    of: Vec<Vec<Partition>>,
    /// Two members of one generation claim it, so neither keeps it.
    disputed: BTreeSet<Partition>,
}

pub(super) fn assign(group: &Group) -> Result<Assignment, DoesNotAddUp> {
    let claims = Claims::of(group);
    if group.has_one_subscription() {
        equal::assign(group, claims)
    } else {
        Ok(Assignment { of: mixed::assign(group, claims.of), moving: None })
    }
}

/// What moves is given to nobody yet: its old owner reads on until it has let go, and the next round gives it away.
pub(super) fn assign_cooperatively(group: &Group) -> Result<Assignment, DoesNotAddUp> {
    let Assignment { mut of, moving } = assign(group)?;
    let moves = moving.clone().unwrap_or_else(|| moves_between(group, &of));
    for (partition, member) in moves {
        if let Some(place) = of[member].iter().position(|has| *has == partition) {
            of[member].remove(place);
        }
    }
    Ok(Assignment { of, moving })
}

/// Partitions that one member gets and another has to let go of.
fn moves_between(group: &Group, of: &[Vec<Partition>]) -> BTreeMap<Partition, usize> {
    let each = || group.members.iter().zip(of).enumerate();
    let taken: BTreeSet<Partition> = each()
        .flat_map(|(_, (member, gets))| member.owned.iter().filter(|partition| !gets.contains(partition)).copied())
        .in_order();
    let given = each().flat_map(|(at, (member, gets))| {
        gets.iter().filter(|partition| !member.owned.contains(partition)).map(move |partition| (*partition, at))
    });
    given.filter(|(partition, _)| taken.contains(partition)).in_order()
}

impl Claims {
    /// Of two claims the one of the later generation counts.
    fn of(group: &Group) -> Claims {
        let (mut of, mut disputed) = (vec![Vec::new(); group.members.len()], BTreeSet::new());
        let mut holders: BTreeMap<Partition, usize> = BTreeMap::new();
        for (at, member) in group.members.iter().enumerate() {
            for partition in &member.owned {
                let Some(other) = holders.get(partition).copied() else {
                    of[at].push(*partition);
                    holders.insert(*partition, at);
                    continue;
                };
                let later = member.generation.cmp(&group.members[other].generation);
                if later.is_lt() {
                    continue;
                }
                of[other].retain(|has| has != partition);
                holders.insert(*partition, at);
                if later.is_gt() {
                    of[at].push(*partition);
                } else {
                    disputed.insert(*partition);
                }
            }
        }
        Claims { of, disputed }
    }
}

/// Those of `all` that are not in `taken`; both are in one order. One that is taken and not in `all` hides the rest of
/// `taken`, as in Kafka.
fn without(all: impl Iterator<Item = Partition>, taken: &[Partition]) -> Vec<Partition> {
    let mut taken = taken.iter().peekable();
    all.filter(|partition| taken.next_if_eq(&partition).is_none()).collect()
}
