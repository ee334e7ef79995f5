//! Who in a consumer group reads which partitions: Kafka's assignors, those of the clients and those of the broker.
//!
//! Members and topics are walked in the order of their names. Kafka walks some of them in the order of hash codes, and
//! then its answer is another one that is as balanced.

mod range;
mod round_robin;
mod sticky;
mod uniform;

use crate::pairs::{InOrder, sort_by_key};
use std::collections::{BTreeMap, BTreeSet};

/// Partition `index` of the topic that is number `topic` by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Partition {
    pub topic: usize,
    pub index: u32,
}

/// What the members of a group read, and where it is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// By name; those that nobody subscribes to aside.
    pub topics: Vec<Topic>,
    /// By id.
    pub members: Vec<Member>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topic {
    pub name: String,
    /// For each partition the racks of its replicas.
    pub racks: Vec<BTreeSet<String>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Member {
    pub id: String,
    /// `group.instance.id`: it is a static member.
    pub instance: Option<String>,
    /// `client.rack`.
    pub rack: Option<String>,
    /// Numbers of topics, ascending.
    pub topics: Vec<usize>,
    /// What it says that it has. It may be wrong.
    pub owned: Vec<Partition>,
    /// Of the assignment that it has that from; −1 without one.
    pub generation: i32,
}

/// `partition.assignment.strategy` of the clients, `group.consumer.assignors` of the broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Assignor {
    Range,
    RoundRobin,
    Sticky,
    CooperativeSticky,
    ServerRange,
    ServerUniform,
}

impl Assignor {
    /// As Kafka names it in `JoinGroup`, or in `group.consumer.assignors`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Assignor::Range | Assignor::ServerRange => "range",
            Assignor::RoundRobin => "roundrobin",
            Assignor::Sticky => "sticky",
            Assignor::CooperativeSticky => "cooperative-sticky",
            Assignor::ServerUniform => "uniform",
        }
    }

    /// The client's assignor with this name.
    #[must_use]
    pub fn of_client(name: &str) -> Option<Assignor> {
        let all = [Assignor::Range, Assignor::RoundRobin, Assignor::Sticky, Assignor::CooperativeSticky];
        all.into_iter().find(|assignor| assignor.name() == name)
    }
}

/// For each member its partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    pub of: Vec<Vec<Partition>>,
    /// Partitions that go from one member to another, by their new owners, where the assignor keeps them. A cooperative
    /// one leaves them out: their old owners must let go of them first.
    pub moving: Option<BTreeMap<Partition, usize>>,
}

/// Members claimed partitions that do not exist, and it does not add up. Kafka throws an `IllegalStateException`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DoesNotAddUp;

/// Gives each member its partitions.
pub fn assign(assignor: Assignor, group: &Group) -> Result<Assignment, DoesNotAddUp> {
    let without_moves = |of| Ok(Assignment { of, moving: None });
    match assignor {
        Assignor::Range => without_moves(range::assign(group, true)),
        Assignor::ServerRange => without_moves(range::assign(group, false)),
        Assignor::RoundRobin => without_moves(round_robin::assign(group)),
        Assignor::Sticky => sticky::assign(group),
        Assignor::CooperativeSticky => sticky::assign_cooperatively(group),
        Assignor::ServerUniform => without_moves(uniform::assign(group)?),
    }
}

impl Group {
    /// Every partition, by topic and number.
    fn partitions(&self) -> impl Iterator<Item = Partition> + '_ {
        (0..self.topics.len()).flat_map(|topic| self.partitions_of(topic))
    }

    fn partitions_of(&self, topic: usize) -> impl Iterator<Item = Partition> + use<> {
        let count = u32::try_from(self.topics[topic].racks.len()).unwrap_or(u32::MAX);
        (0..count).map(move |index| Partition { topic, index })
    }

    /// The racks of a partition's replicas; none if there is no such partition.
    fn racks_of(&self, partition: Partition) -> Option<&BTreeSet<String>> {
        self.topics.get(partition.topic)?.racks.get(usize::try_from(partition.index).ok()?)
    }

    /// Static members first, by their instance ids, then the others by their own.
    fn members_by_instance(&self) -> Vec<usize> {
        let mut all: Vec<usize> = (0..self.members.len()).collect();
        sort_by_key(&mut all, |at| {
            let member = &self.members[*at];
            (member.instance.is_none(), member.instance.as_deref().unwrap_or(&member.id))
        });
        all
    }

    /// Whether all members read the same topics.
    fn has_one_subscription(&self) -> bool {
        self.members.windows(2).all(|pair| pair[0].topics == pair[1].topics)
    }
}

/// Whether members can have partitions near them: some are in racks with replicas, and not every partition has one in
/// each of these racks.
fn racks_matter(of_members: &BTreeSet<&str>, of_partitions: &[&BTreeSet<String>]) -> bool {
    let all: BTreeSet<&str> = of_partitions.iter().flat_map(|racks| racks.iter().map(String::as_str)).in_order();
    let in_all = |racks: &&BTreeSet<String>| racks.len() == all.len();
    !of_members.is_disjoint(&all) && !of_partitions.iter().all(in_all)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn group(partitions: usize, members: &[&[u32]]) -> Group {
        let topics = vec![Topic { name: "orders".to_owned(), racks: vec![BTreeSet::new(); partitions] }];
        let member = |(at, owned): (usize, &&[u32])| Member {
            id: format!("C{at}"),
            topics: vec![0],
            owned: owned.iter().map(|index| Partition { topic: 0, index: *index }).collect(),
            generation: 1,
            ..Member::default()
        };
        Group { topics, members: members.iter().enumerate().map(member).collect() }
    }

    fn given(assignor: Assignor, group: &Group) -> Vec<Vec<u32>> {
        let assigned = assign(assignor, group).expect("it adds up").of;
        let numbers = |partitions: Vec<Partition>| {
            let mut numbers: Vec<u32> = partitions.iter().map(|partition| partition.index).collect();
            sort_by_key(&mut numbers, |number| *number);
            numbers
        };
        assigned.into_iter().map(numbers).collect()
    }

    #[test]
    fn seven_partitions_for_three() {
        let fresh = group(7, &[&[], &[], &[]]);
        assert_eq!(given(Assignor::Range, &fresh), [vec![0, 1, 2], vec![3, 4], vec![5, 6]]);
        assert_eq!(given(Assignor::RoundRobin, &fresh), [vec![0, 3, 6], vec![1, 4], vec![2, 5]]);
        assert_eq!(given(Assignor::Sticky, &fresh), [vec![0, 3, 6], vec![1, 4], vec![2, 5]]);
        assert_eq!(given(Assignor::ServerUniform, &fresh), [vec![0, 1], vec![2, 3], vec![4, 5, 6]]);
    }

    #[test]
    fn who_joins_gets_what_others_can_spare() {
        let joined = group(6, &[&[0, 1, 2], &[3, 4, 5], &[]]);
        assert_eq!(given(Assignor::Range, &joined), [vec![0, 1], vec![2, 3], vec![4, 5]]);
        assert_eq!(given(Assignor::Sticky, &joined), [vec![0, 1], vec![3, 4], vec![2, 5]]);
        // First the others have to let go of it.
        assert_eq!(given(Assignor::CooperativeSticky, &joined), [vec![0, 1], vec![3, 4], vec![]]);
    }
}
