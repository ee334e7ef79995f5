//! Members read different topics: partitions are moved, one by one, as long as that makes the members more equal.

use crate::pairs::{InOrder, sort_by_key};
use std::collections::{BTreeMap, BTreeSet};

use super::racks::Racks;
use super::without;
use crate::assignors::{Group, Partition};

/// Every partition's holder among those that read its topic.
struct Balancing<'a> {
    group: &'a Group,
    racks: Racks<'a>,
    /// Who reads each topic.
    readers: Vec<Vec<usize>>,
    of: Vec<Vec<Partition>>,
    holders: BTreeMap<Partition, usize>,
    /// Members who may gain or lose something, those with the fewest partitions first.
    order: BTreeSet<(usize, usize)>,
    /// Who had a partition before its last holder.
    before: BTreeMap<Partition, usize>,
    moves: Moves,
}

pub(super) fn assign(group: &Group, claims: Vec<Vec<Partition>>) -> Vec<Vec<Partition>> {
    let reads = |topic: usize| (0..claims.len()).filter(move |at| group.members[*at].topics.contains(&topic));
    let readers: Vec<Vec<usize>> = (0..group.topics.len()).map(|topic| reads(topic).collect()).collect();
    let mut balancing = Balancing {
        group,
        racks: Racks::new(group),
        readers,
        of: claims,
        holders: BTreeMap::new(),
        order: BTreeSet::new(),
        before: before(group),
        moves: Moves::default(),
    };
    let lets_go = balancing.drop_what_is_not_read();
    let mut all = balancing.by_readers();
    let kept: BTreeSet<Partition> = balancing.of.iter().flatten().copied().in_order();
    let mut in_order: Vec<Partition> = kept.iter().copied().collect();
    sort_by_key(&mut in_order, |partition| (balancing.readers[partition.topic].len(), *partition));
    let mut new = without(all.iter().copied(), &in_order);
    balancing.order = (0..balancing.of.len()).map(|at| (balancing.of[at].len(), at)).in_order();
    let begins = balancing.order.last().is_some_and(|(most, _)| *most == 0);
    balancing.give_out(&new);

    // What can't move takes no part in what follows.
    let can_move = |partition: &Partition| balancing.readers[partition.topic].len() > 1;
    all.retain(can_move);
    new.retain(can_move);
    let fixed: Vec<usize> = (0..balancing.of.len()).filter(|at| !balancing.takes_part(*at)).collect();
    balancing.order.retain(|(_, at)| !fixed.contains(at));
    let unbalanced = balancing.of.clone();
    if !lets_go {
        balancing.move_while_it_helps(&new);
    }
    let has_moved = balancing.move_while_it_helps(&all);
    if !begins && has_moved && balancing.imbalance(&balancing.of) >= balancing.imbalance(&unbalanced) {
        return unbalanced;
    }
    balancing.of
}

/// Who had each partition in an older generation than the newest.
fn before(group: &Group) -> BTreeMap<Partition, usize> {
    let newest = group.members.iter().map(|member| member.generation).max().unwrap_or(-1);
    let mut before: BTreeMap<Partition, usize> = BTreeMap::new();
    for (at, member) in group.members.iter().enumerate().filter(|(_, member)| member.generation < newest) {
        for partition in &member.owned {
            let last = before.entry(*partition).or_insert(at);
            if member.generation > group.members[*last].generation {
                *last = at;
            }
        }
    }
    before
}

impl Balancing<'_> {
    /// Members let go of what they don't read any more, or have no replica near them of. Whether any does.
    fn drop_what_is_not_read(&mut self) -> bool {
        let mut lets_go = false;
        for (at, has) in self.of.iter_mut().enumerate() {
            has.retain(|partition| {
                let readers = &self.readers[partition.topic];
                let keeps = readers.contains(&at) && !self.racks.are_apart(at, *partition);
                lets_go |= !keeps && !readers.is_empty();
                keeps
            });
            self.holders.extend(has.iter().map(|partition| (*partition, at)));
        }
        lets_go
    }

    /// Partitions of the topics with the fewest readers first.
    fn by_readers(&self) -> Vec<Partition> {
        let mut topics: Vec<usize> = (0..self.readers.len()).collect();
        sort_by_key(&mut topics, |topic| (self.readers[*topic].len(), *topic));
        topics.into_iter().flat_map(|topic| self.group.partitions_of(topic)).collect()
    }

    /// Each goes to the reader with the fewest partitions, if possible near it.
    fn give_out(&mut self, partitions: &[Partition]) {
        let mut left = partitions.to_vec();
        if self.racks.matter {
            left.retain(|partition| !self.give(*partition, true));
        }
        for partition in left {
            self.give(partition, false);
        }
    }

    fn give(&mut self, partition: Partition, near: bool) -> bool {
        let may_have =
            |at: usize| self.readers[partition.topic].contains(&at) && !(near && self.racks.are_apart(at, partition));
        let Some((count, at)) = self.order.iter().copied().find(|(_, at)| may_have(*at)) else { return false };
        self.order.remove(&(count, at));
        self.of[at].push(partition);
        self.holders.insert(partition, at);
        self.order.insert((count + 1, at));
        true
    }

    /// How many partitions the member could have.
    fn most(&self, at: usize) -> usize {
        self.group.members[at].topics.iter().map(|topic| self.group.topics[*topic].racks.len()).sum()
    }

    /// The member can get more, or lose some.
    fn takes_part(&self, at: usize) -> bool {
        self.of[at].len() < self.most(at) || self.of[at].iter().any(|partition| self.readers[partition.topic].len() > 1)
    }

    /// No move would make two members more equal.
    fn is_balanced(&self) -> bool {
        let (Some((fewest, _)), Some((most, _))) = (self.order.first(), self.order.last()) else { return true };
        if fewest + 1 >= *most {
            return true;
        }
        let can_gain = |(count, at): &(usize, usize)| {
            let topics = self.group.members[*at].topics.iter();
            let partitions = topics.flat_map(|topic| self.group.partitions_of(*topic));
            let others = partitions.filter_map(|partition| self.holders.get(&partition)).filter(|holder| *holder != at);
            *count < self.most(*at) && others.into_iter().any(|holder| count + 1 < self.of[*holder].len())
        };
        !self.order.iter().any(can_gain)
    }

    /// Goes through the partitions until none moves. Whether any has.
    fn move_while_it_helps(&mut self, partitions: &[Partition]) -> bool {
        let mut has_moved = false;
        loop {
            let mut moves = false;
            for partition in partitions {
                if self.is_balanced() {
                    break;
                }
                moves |= self.consider(*partition);
            }
            has_moved |= moves;
            if !moves {
                return has_moved;
            }
        }
    }

    /// Moves the partition if its holder has at least two more than another reader.
    fn consider(&mut self, partition: Partition) -> bool {
        let Some(holder) = self.holders.get(&partition).copied() else { return false };
        let has_more_than = |at: usize| self.of[holder].len() > self.of[at].len() + 1;
        if let Some(before) = self.before.get(&partition).copied().filter(|at| has_more_than(*at)) {
            self.move_to(partition, before);
            return true;
        }
        if !self.readers[partition.topic].iter().any(|at| has_more_than(*at)) {
            return false;
        }
        let reads = |(_, at): &&(usize, usize)| self.readers[partition.topic].contains(at);
        let Some((_, to)) = self.order.iter().find(reads).copied() else { return false };
        self.move_to(partition, to);
        true
    }

    /// If another partition of the topic has gone the other way, that one goes back instead.
    fn move_to(&mut self, partition: Partition, to: usize) {
        let Some(from) = self.holders.get(&partition).copied() else { return };
        let partition = self.moves.back(partition, from, to).unwrap_or(partition);
        let Some(from) = self.holders.insert(partition, to) else { return };
        for at in [from, to] {
            self.order.remove(&(self.of[at].len(), at));
        }
        self.moves.note(partition, from, to);
        self.of[from].retain(|has| *has != partition);
        self.of[to].push(partition);
        for at in [from, to] {
            self.order.insert((self.of[at].len(), at));
        }
    }

    /// The differences between all pairs of members that take part.
    fn imbalance(&self, of: &[Vec<Partition>]) -> usize {
        let counts: Vec<usize> = self.order.iter().map(|(_, at)| of[*at].len()).collect();
        let to_others = |(place, one): (usize, &usize)| -> usize {
            counts[place + 1..].iter().map(|other| one.abs_diff(*other)).sum()
        };
        counts.iter().enumerate().map(to_others).sum()
    }
}

/// From whom to whom partitions have moved so far.
#[derive(Default)]
struct Moves(BTreeMap<Partition, (usize, usize)>);

impl Moves {
    fn note(&mut self, partition: Partition, from: usize, to: usize) {
        let first = self.0.remove(&partition).map_or(from, |(first, _)| first);
        if first != to {
            self.0.insert(partition, (first, to));
        }
    }

    /// A partition of the same topic that has moved from `to` to where this one comes from.
    fn back(&self, partition: Partition, from: usize, to: usize) -> Option<Partition> {
        let from = self.0.get(&partition).map_or(from, |(first, _)| *first);
        let of_topic = self.0.iter().filter(|(other, _)| other.topic == partition.topic);
        of_topic.into_iter().find(|(_, pair)| **pair == (to, from)).map(|(other, _)| *other)
    }
}
