//! Members read different topics: `UniformHeterogeneousAssignmentBuilder`.

use std::collections::{BTreeMap, BTreeSet};

use crate::assignors::{Group, Partition};
use crate::pairs::{sort_by, sort_by_key};

/// After so many rounds over all topics it is taken as it is.
const ROUNDS_MOST: usize = 16;

struct Target<'a> {
    group: &'a Group,
    /// Who reads each topic.
    readers: Vec<Vec<usize>>,
    holders: BTreeMap<Partition, usize>,
    /// How many partitions each member has.
    counts: Vec<usize>,
}

/// Each keeps what it still reads. The rest goes to those with the fewest, and then topics are evened out.
pub(super) fn assign(group: &Group) -> Vec<Vec<Partition>> {
    let members = 0..group.members.len();
    let reads = |topic: usize| members.clone().filter(move |at| group.members[*at].topics.contains(&topic));
    let readers = (0..group.topics.len()).map(|topic| reads(topic).collect()).collect();
    let mut target = Target { group, readers, holders: BTreeMap::new(), counts: vec![0; group.members.len()] };
    for (at, member) in group.members.iter().enumerate() {
        for partition in member.owned.iter().filter(|partition| member.topics.contains(&partition.topic)) {
            target.give(*partition, at);
        }
    }
    let topics: Vec<usize> = (0..group.topics.len()).filter(|topic| !target.readers[*topic].is_empty()).collect();
    for topic in target.fullest_first(topics.clone()) {
        let free: Vec<Partition> =
            group.partitions_of(topic).filter(|partition| !target.holders.contains_key(partition)).collect();
        let mut line = Line::of(&target.readers[topic], &target.counts);
        for partition in free {
            let to = line.next_fewest(&target.counts);
            target.give(partition, to);
        }
    }
    let shared = topics.into_iter().filter(|topic| target.readers[*topic].len() > 1).collect();
    target.even_out(shared);
    let mut of = vec![Vec::new(); group.members.len()];
    for (partition, holder) in target.holders {
        of[holder].push(partition);
    }
    of
}

impl Target<'_> {
    fn give(&mut self, partition: Partition, to: usize) {
        self.counts[to] += 1;
        if let Some(before) = self.holders.insert(partition, to) {
            self.counts[before] -= 1;
        }
    }

    /// By partitions a reader, then those with the fewest readers.
    fn fullest_first(&self, mut topics: Vec<usize>) -> Vec<usize> {
        let size = |topic: usize| (self.group.topics[topic].racks.len(), self.readers[topic].len());
        sort_by(&mut topics, |one, other| {
            let ((partitions, readers), (others, other_readers)) = (size(*one), size(*other));
            let fuller = (others * readers).cmp(&(partitions * other_readers));
            fuller.then(readers.cmp(&other_readers)).then(one.cmp(other))
        });
        topics
    }

    /// Topic after topic, until none has changed since it was last looked at.
    fn even_out(&mut self, topics: Vec<usize>) {
        let topics = self.fullest_first(topics);
        let mut last = None;
        for _ in 0..ROUNDS_MOST {
            for topic in &topics {
                if last == Some(*topic) {
                    return;
                }
                if self.even_out_topic(*topic) || last.is_none() {
                    last = Some(*topic);
                }
            }
        }
    }

    /// Moves partitions from the readers with the most to those with the fewest. Whether any has moved.
    fn even_out_topic(&mut self, topic: usize) -> bool {
        let mut line = Line::of(&self.readers[topic], &self.counts);
        if line.is_even() {
            return false;
        }
        let mut had: BTreeMap<usize, BTreeSet<Partition>> = BTreeMap::new();
        for partition in self.group.partitions_of(topic) {
            if let Some(holder) = self.holders.get(&partition) {
                had.entry(*holder).or_default().insert(partition);
            }
        }
        let mut has_moved = false;
        while let Some(from) = line.next_most(&self.counts) {
            let Some(partition) = had.get_mut(&from).and_then(BTreeSet::pop_last) else {
                line.set_aside();
                continue;
            };
            let to = line.next_fewest(&self.counts);
            if line.is_even() {
                break;
            }
            self.give(partition, to);
            has_moved = true;
        }
        has_moved
    }
}

/// The readers of a topic in a line, those with the fewest partitions first. From its front members gain one each in
/// turn, from its back they lose one each; when a turn is over, those with as many now take part in the next.
struct Line {
    members: Vec<usize>,
    /// Below this, members gain.
    gaining: usize,
    next_gains: usize,
    /// What those who gain have before their turn.
    fewest: usize,
    /// From here on up to `losing_to`, members lose.
    losing: usize,
    losing_to: usize,
    /// The place behind the next one that loses.
    next_loses: usize,
    most: usize,
    has_begun: bool,
}

impl Line {
    fn of(readers: &[usize], counts: &[usize]) -> Line {
        let mut members = readers.to_vec();
        sort_by_key(&mut members, |at| (counts[*at], *at));
        let (end, count) = (members.len(), |at: Option<&usize>| at.map_or(0, |at| counts[*at]));
        let (fewest, most) = (count(members.first()), count(members.last()));
        Line {
            members,
            gaining: 0,
            next_gains: 0,
            fewest,
            losing: end,
            losing_to: end,
            next_loses: end,
            most,
            has_begun: false,
        }
    }

    fn next_fewest(&mut self, counts: &[usize]) -> usize {
        if self.next_gains >= self.gaining {
            self.fewest += usize::from(self.has_begun);
            self.has_begun = true;
            while self.members.get(self.gaining).is_some_and(|at| counts[*at] == self.fewest) {
                self.gaining += 1;
            }
            self.next_gains = 0;
        }
        self.next_gains += 1;
        self.members[self.next_gains - 1]
    }

    /// None when nobody is left who could lose one.
    fn next_most(&mut self, counts: &[usize]) -> Option<usize> {
        if self.next_loses <= self.losing {
            if self.losing_to <= self.losing && self.losing > 0 {
                self.most = counts[self.members[self.losing - 1]];
            } else {
                self.most = self.most.saturating_sub(1);
            }
            while self.losing > 0 && counts[self.members[self.losing - 1]] == self.most {
                self.losing -= 1;
            }
            self.next_loses = self.losing_to;
        }
        self.next_loses = self.next_loses.checked_sub(1)?;
        self.members.get(self.next_loses).copied()
    }

    /// The last one that was to lose has nothing of the topic.
    fn set_aside(&mut self) {
        self.losing_to -= 1;
        self.members.swap(self.next_loses, self.losing_to);
    }

    /// Another move would make nobody more equal.
    fn is_even(&self) -> bool {
        self.most <= self.fewest + 1
    }
}
