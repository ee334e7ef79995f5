//! A new version of a program is rolled out to all members of a group.

use super::{Deployment, Lanes};
use crate::command::Membership;
use crate::ids::Tick;

/// How the members are restarted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Restarts {
    /// One after the other: the next one stops this long after the last one has started.
    OneByOne { pause_ms: i64 },
    /// All stop, and then all start.
    Together,
}

/// What is rolled out, and how.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rollout {
    pub members: u8,
    pub partitions: u16,
    pub settings: Membership,
    pub restarts: Restarts,
    /// How long a process takes from its end to its next start.
    pub down_ms: i64,
    /// Its processes are killed: they neither commit nor say that they leave.
    pub kills: bool,
    /// So long a program works before it polls again.
    pub works_ms: i64,
}

/// What came of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RolledOut {
    pub lanes: Lanes,
    /// The first member stops then.
    pub began: Tick,
    /// Every partition is read again, and nobody waits for anything.
    pub over: Tick,
    /// For how long partitions stood still, added up.
    pub stopped_ms: i64,
    /// How long members have read what was read again, added up over partitions.
    pub repeated_ms: i64,
    /// How often the group agreed on who gets what.
    pub rebalances: i32,
    /// Members that the group would not take back: it still had their names.
    pub refused: usize,
}

/// A group that has not settled by then never will.
const PATIENCE_MS: i64 = 3_600_000;

impl Rollout {
    /// Plays it, from a group that has settled to a group that has settled again.
    #[must_use]
    pub fn play(&self) -> RolledOut {
        let mut group = Deployment::new(self.partitions).working(self.works_ms);
        (0..self.members).for_each(|_| {
            group.add(self.settings);
        });
        settle(&mut group);
        let (began, before) = (group.now, group.epoch());
        let all = 0..usize::from(self.members);
        match self.restarts {
            Restarts::OneByOne { pause_ms } => all.for_each(|member| {
                self.end(&mut group, member);
                group.run_until(group.now.plus_ms(self.down_ms));
                group.start(member);
                group.run_until(group.now.plus_ms(pause_ms));
            }),
            Restarts::Together => {
                all.clone().for_each(|member| self.end(&mut group, member));
                group.run_until(group.now.plus_ms(self.down_ms));
                all.for_each(|member| group.start(member));
            }
        }
        settle(&mut group);
        let over = group.now;
        let stopped_ms = group.lanes().stopped_ms(began, over);
        let (rebalances, repeated_ms) = (group.epoch() - before, group.repeated_ms());
        let refused = group.refused();
        RolledOut { stopped_ms, repeated_ms, began, over, rebalances, refused, lanes: group.lanes().clone() }
    }

    fn end(&self, group: &mut Deployment, member: usize) {
        if self.kills { group.crash(member) } else { group.stop(member) }
    }
}

fn settle(group: &mut Deployment) {
    let until = group.now.plus_ms(PATIENCE_MS);
    while !group.is_settled() && group.now < until && group.step() {}
}
