//! How busy a group's busiest consumer is, in a consumer group or in a share group.

use super::Hop;
use crate::design::Group;
use crate::design::rate::Rate;
use crate::design::units::MILLION;
use crate::words::{count, counted};

/// The default of `group.share.partition.max.record.locks`.
const RECORD_LOCKS_MAX: u64 = 2_000;
/// The default of `group.share.max.size`.
const SHARE_MEMBERS_MAX: u64 = 200;

/// The busiest consumer at the peak, in records a second.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Demand {
    pub load: Rate,
    pub speed: Rate,
}

impl Demand {
    /// In millionths.
    pub(crate) fn utilisation(self) -> u64 {
        self.load.share_of(self.speed)
    }

    pub(crate) fn lag_growth(self) -> Rate {
        self.load.excess_over(self.speed)
    }

    pub(crate) fn falls_behind(self) -> bool {
        self.utilisation() > MILLION
    }
}

/// How a share group's consumers are spread over the partitions (Kafka: `SimpleAssignor`).
#[derive(Clone, Copy, Debug)]
pub(crate) struct Spread {
    /// Those that the coordinator admits.
    pub members: u64,
    /// To each partition.
    pub assigned: u64,
    /// How many of those can hold a full poll before the partition runs out of locks.
    pub working: u64,
}

impl Hop {
    /// By how much this group's busiest consumer falls behind at the peak.
    #[must_use]
    pub fn lag_growth(&self, group: &Group) -> Rate {
        self.demand(group).lag_growth()
    }

    pub(crate) fn demand(&self, group: &Group) -> Demand {
        let load = if self.design.features.is_share_group(group) {
            self.shared_load(group)
        } else {
            self.consumer_load(group)
        };
        Demand { load, speed: self.consumer_speed(group) }
    }

    /// Records a second for each of the group's consumers in the worst assignment, the busiest first.
    pub(crate) fn member_loads(&self, group: &Group) -> Vec<Rate> {
        let (mut shares, spread) = (self.shares.clone(), self.spread(group));
        shares.sort_unstable_by(|one, other| other.cmp(one));
        let is_shared = self.design.features.is_share_group(group);
        let members = if is_shared { spread.members as usize } else { group.consumers.max(1).into() };
        let mut loads: Vec<_> = if is_shared && spread.assigned > 1 {
            let each = |share: &u64| vec![self.at_peak(*share).scaled(1, spread.working); spread.working as usize];
            let mut loads: Vec<_> = shares.iter().flat_map(each).collect();
            // Some consumers have two partitions, and whoever is free takes the next record.
            let left_over: Rate = loads.split_off(members.min(loads.len())).into_iter().sum();
            loads.into_iter().map(|load| load + left_over.scaled(1, spread.members)).collect()
        } else {
            let (counts, mut shares) =
                ((0..members).map(|it| (shares.len() + members - 1 - it) / members), shares.iter());
            counts.map(|partitions| self.at_peak(shares.by_ref().take(partitions).sum())).collect()
        };
        let busiest = self.demand(group).load;
        loads.iter_mut().for_each(|load| *load = busiest.min(*load));
        loads[0] = busiest;
        loads.resize(group.consumers.max(1).into(), Rate::ZERO);
        loads
    }

    pub(crate) fn spread(&self, group: &Group) -> Spread {
        let members = u64::from(group.consumers).clamp(1, SHARE_MEMBERS_MAX);
        let assigned = members.div_ceil(self.shares.len() as u64);
        Spread { members, assigned, working: assigned.min(RECORD_LOCKS_MAX.div_ceil(group.max_poll_records.into())) }
    }

    /// Whoever is free takes the next record, so a set of partitions loads its consumers evenly. In the worst
    /// assignment, the consumers that have two partitions have both among the fullest.
    fn shared_load(&self, group: &Group) -> Rate {
        let Spread { members, assigned, working } = self.spread(group);
        if assigned == 1 {
            return self.consumer_load(&Group { consumers: members as u16, ..group.clone() });
        }
        let (mut shares, with_two) = (self.shares.clone(), assigned * self.shares.len() as u64 - members);
        shares.sort_unstable_by(|one, other| other.cmp(one));
        let loads = (2..=shares.len()).map(|partitions| {
            let assignments = partitions as u64 * assigned;
            self.at_peak(shares[..partitions].iter().sum()).scaled(1, assignments - with_two.min(assignments / 2))
        });
        loads.fold(self.at_peak(self.fullest()).scaled(1, working), Rate::max)
    }

    /// What limits a share group, in a sentence or two.
    pub(crate) fn spread_in_words(&self, group: &Group) -> String {
        let Spread { members, assigned, working } = self.spread(group);
        let spread = match assigned {
            1 => "A share group only shares a partition if it has more consumers than partitions.".to_owned(),
            _ if working < assigned => format!(
                "Each partition has {assigned} consumers, but its {} locks are used up by {}.",
                counted(RECORD_LOCKS_MAX),
                count(working, "full poll")
            ),
            _ => format!("Each partition is shared by {assigned} consumers, however busy it is."),
        };
        match members < group.consumers.into() {
            true => format!("By default, a share group admits {members} consumers. {spread}"),
            false => spread,
        }
    }
}
