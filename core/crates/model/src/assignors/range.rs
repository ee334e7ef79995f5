//! `RangeAssignor`: each topic for itself, in runs of partitions, near the members where that costs no balance.

use crate::pairs::InOrder;
use std::collections::{BTreeMap, BTreeSet};

use super::{Group, Partition, racks_matter};

/// Of one topic, who still gets what.
struct Share<'a> {
    group: &'a Group,
    topic: usize,
    /// Those that read it, in order, each with how many it has got.
    members: Vec<(usize, usize)>,
    left: Vec<Partition>,
    /// So many for each.
    each: usize,
    /// So many members get one more.
    extra: usize,
    /// Some of its members are in a rack.
    knows_racks: bool,
    needs_racks: bool,
}

/// `near`: members are to have partitions in their racks. The broker's assignor does not look at racks.
pub(super) fn assign(group: &Group, near: bool) -> Vec<Vec<Partition>> {
    let mut of = vec![Vec::new(); group.members.len()];
    let mut shares: Vec<Share> = (0..group.topics.len()).map(|topic| Share::new(group, topic)).collect();
    if near && shares.iter().any(|share| share.needs_racks) {
        give_near(&mut shares, &mut of);
    }
    for share in &mut shares {
        share.give_runs(&mut of, |_, _| true);
    }
    of
}

/// Topics with the same members and as many partitions go together: whoever gets partition 3 of one gets it of all.
fn give_near(shares: &mut [Share], of: &mut [Vec<Partition>]) {
    let mut alike: BTreeMap<(Vec<usize>, usize), Vec<&mut Share>> = BTreeMap::new();
    for share in shares {
        let members = share.members.iter().map(|(at, _)| *at).collect();
        let partitions = if share.knows_racks { share.left.len() } else { 0 };
        alike.entry((members, partitions)).or_default().push(share);
    }
    for ((members, partitions), mut shares) in alike {
        match shares.as_mut_slice() {
            [share] if share.needs_racks => {
                let group = share.group;
                share.give_runs(of, |at, partition| is_near(group, at, partition));
            }
            [_] => {}
            together => give_together(&members, partitions, together, of),
        }
    }
}

fn give_together(members: &[usize], partitions: usize, shares: &mut [&mut Share], of: &mut [Vec<Partition>]) {
    for index in (0..).take(partitions) {
        let takes_all = |place: &usize| {
            let takes = |share: &&mut Share| {
                let partition = Partition { topic: share.topic, index };
                share.most(*place) > 0 && is_near(share.group, members[*place], partition)
            };
            shares.iter().all(takes)
        };
        let Some(place) = (0..members.len()).find(takes_all) else { continue };
        for share in shares.iter_mut() {
            let partition = Partition { topic: share.topic, index };
            share.give(place, &[partition], of);
        }
    }
}

/// Whoever is in no rack is near everything.
fn is_near(group: &Group, member: usize, partition: Partition) -> bool {
    let rack = group.members[member].rack.as_ref();
    rack.is_none_or(|rack| group.racks_of(partition).is_some_and(|racks| racks.contains(rack)))
}

impl<'a> Share<'a> {
    fn new(group: &'a Group, topic: usize) -> Self {
        let reads = |at: &usize| group.members[*at].topics.contains(&topic);
        let members: Vec<(usize, usize)> =
            group.members_by_instance().into_iter().filter(reads).map(|at| (at, 0)).collect();
        let left: Vec<Partition> = group.partitions_of(topic).collect();
        let each = left.len().checked_div(members.len()).unwrap_or(0);
        let extra = left.len().checked_rem(members.len()).unwrap_or(0);
        let racks: BTreeSet<&str> = members.iter().filter_map(|(at, _)| group.members[*at].rack.as_deref()).in_order();
        let of_partitions: Vec<&BTreeSet<String>> = group.topics[topic].racks.iter().collect();
        let (knows_racks, needs_racks) = (!racks.is_empty(), racks_matter(&racks, &of_partitions));
        Share { group, topic, members, left, each, extra, knows_racks, needs_racks }
    }

    /// How many more this member may get.
    fn most(&self, place: usize) -> usize {
        (self.each + usize::from(self.extra > 0)).saturating_sub(self.members[place].1)
    }

    fn give(&mut self, place: usize, partitions: &[Partition], of: &mut [Vec<Partition>]) {
        let (at, got) = &mut self.members[place];
        *got += partitions.len();
        of[*at].extend_from_slice(partitions);
        if *got > self.each {
            self.extra = self.extra.saturating_sub(1);
        }
        self.left.retain(|partition| !partitions.contains(partition));
    }

    /// Each member in order gets the first ones that it may have.
    fn give_runs(&mut self, of: &mut [Vec<Partition>], may_have: impl Fn(usize, Partition) -> bool) {
        for place in 0..self.members.len() {
            let (at, most) = (self.members[place].0, self.most(place));
            let run: Vec<Partition> =
                self.left.iter().copied().filter(|partition| may_have(at, *partition)).take(most).collect();
            if !run.is_empty() {
                self.give(place, &run, of);
            }
        }
    }
}
