//! All members read the same topics: each gets as many partitions as any other, or one more.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::racks::Racks;
use super::{Claims, without};
use crate::assignors::{Assignment, DoesNotAddUp, Group, Partition};
use crate::pairs::{sort_by, sort_by_key};

struct Dealing<'a> {
    racks: Racks<'a>,
    disputed: BTreeSet<Partition>,
    /// What members have to let go of, by them.
    released: BTreeMap<Partition, usize>,
    of: Vec<Vec<Partition>>,
    moving: BTreeMap<Partition, usize>,
    /// Each gets so many at least, and so many at most.
    least: usize,
    most: usize,
    /// So many members get more than the least, and so many have it by now.
    larger: usize,
    larger_now: usize,
    /// Members with less than the least.
    below: Vec<usize>,
    /// Members with just the least, one of whom may get one more.
    at_least: VecDeque<usize>,
}

pub(super) fn assign(group: &Group, claims: Claims) -> Result<Assignment, DoesNotAddUp> {
    let (partitions, members) = (group.partitions().count(), group.members.len());
    if members == 0 {
        return Ok(Assignment { of: Vec::new(), moving: Some(BTreeMap::new()) });
    }
    let mut dealing = Dealing {
        racks: Racks::new(group),
        disputed: claims.disputed,
        released: BTreeMap::new(),
        of: vec![Vec::new(); members],
        moving: BTreeMap::new(),
        least: partitions / members,
        most: partitions.div_ceil(members),
        larger: partitions % members,
        larger_now: 0,
        below: Vec::new(),
        at_least: VecDeque::new(),
    };
    for (member, claimed) in claims.of.into_iter().enumerate() {
        dealing.keep(member, claimed);
    }
    let mut kept: Vec<Partition> = dealing.of.iter().flatten().copied().collect();
    sort_by(&mut kept, Ord::cmp);
    let mut left = without(group.partitions(), &kept);
    dealing.racks.rarest_first(&mut left);
    if dealing.racks.matter {
        left.retain(|partition| !dealing.give_near(*partition));
    }
    dealing.give_in_turn(&left)?;
    dealing.check()?;
    Ok(Assignment { of: dealing.of, moving: Some(dealing.moving) })
}

impl Dealing<'_> {
    /// The member keeps what it may of what it had.
    fn keep(&mut self, member: usize, claimed: Vec<Partition>) {
        let (apart, mut had): (Vec<Partition>, Vec<Partition>) =
            claimed.into_iter().partition(|partition| self.racks.are_apart(member, *partition));
        self.released.extend(apart.into_iter().map(|partition| (partition, member)));
        had.retain(|partition| !self.disputed.contains(partition));
        sort_by_key(&mut had, |partition| (partition.index, partition.topic));
        if had.len() < self.least {
            self.below.push(member);
        } else if had.len() >= self.most && self.larger_now < self.larger {
            self.one_more_is_larger();
            self.release(member, &mut had, self.most);
        } else {
            self.release(member, &mut had, self.least);
            if self.larger_now < self.larger {
                self.at_least.push_back(member);
            }
        }
        self.of[member] = had;
    }

    fn release(&mut self, member: usize, had: &mut Vec<Partition>, keeps: usize) {
        let more = had.drain(keeps.min(had.len())..);
        self.released.extend(more.map(|partition| (partition, member)));
    }

    /// Once there are as many as there may be, nobody who has the least gets more.
    fn one_more_is_larger(&mut self) {
        self.larger_now += 1;
        if self.larger_now == self.larger {
            self.at_least.clear();
        }
    }

    /// Gives the partition to the next member in one of its racks, if one has room.
    fn give_near(&mut self, partition: Partition) -> bool {
        let near = |member: &usize| self.racks.are_together(*member, partition);
        if let Some(place) = self.below.iter().position(near) {
            // The next search begins behind this member.
            self.below.rotate_left(place);
            let member = self.below[0];
            let now = self.of[member].len() + 1;
            if now < self.least {
                self.below.rotate_left(1);
            } else {
                self.below.remove(0);
                if now < self.most && self.larger_now < self.larger {
                    self.at_least.push_back(member);
                }
            }
            self.give(partition, member);
            return true;
        }
        let Some(place) = self.at_least.iter().position(near) else { return false };
        let member = self.at_least[place];
        if self.of[member].len() + 1 == self.most {
            self.at_least.remove(place);
            self.one_more_is_larger();
        }
        self.give(partition, member);
        true
    }

    /// Members below the least get one each, again and again; then some get one more.
    fn give_in_turn(&mut self, partitions: &[Partition]) -> Result<(), DoesNotAddUp> {
        sort_by(&mut self.below, Ord::cmp);
        let mut turn = 0;
        for partition in partitions {
            let is_below = !self.below.is_empty();
            if turn >= self.below.len() {
                turn = 0;
            }
            let next = if is_below { self.below.get(turn).copied() } else { self.at_least.pop_front() };
            let member = next.ok_or(DoesNotAddUp)?;
            self.give(*partition, member);
            let now = self.of[member].len();
            if is_below && now == self.least {
                self.below.remove(turn);
                self.at_least.push_back(member);
            } else {
                turn += usize::from(is_below);
                self.larger_now += usize::from(now == self.most);
            }
        }
        Ok(())
    }

    fn give(&mut self, partition: Partition, member: usize) {
        self.of[member].push(partition);
        let was_anothers = self.released.get(&partition).is_some_and(|before| *before != member);
        if was_anothers || self.disputed.contains(&partition) {
            self.moving.insert(partition, member);
        }
    }

    fn check(&self) -> Result<(), DoesNotAddUp> {
        let has_least = |member: &usize| self.of[*member].len() == self.least;
        let adds_up = self.below.is_empty() || self.larger_now == self.larger && self.below.iter().all(has_least);
        if adds_up { Ok(()) } else { Err(DoesNotAddUp) }
    }
}
