//! Time as a place: runs that can be sought, forked and compared.

mod difference;
mod live;
mod pair;
pub(crate) mod run;

pub use difference::{Difference, differences, first_difference};
pub use live::LiveRun;
pub use pair::{Pair, Side, Sides, Step};
pub use run::{EVENTS_MOST, Executed, Limit, Moment, Run, Walk};

use crate::command::{Command, Script};
use crate::world::World;
use std::sync::Arc;

/// A branch of a timeline; 0 is the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BranchId(pub u32);

/// A run and where it parted from another.
#[derive(Clone, Debug)]
pub struct Branch {
    pub run: Arc<Run>,
    /// The branch it was forked from, and the moment.
    pub parent: Option<(BranchId, Moment)>,
}

/// A tree of runs. Nothing in it is ever changed: acting makes a new branch.
#[derive(Clone, Debug)]
pub struct Timeline {
    /// Never empty.
    branches: Vec<Branch>,
}

impl Timeline {
    #[must_use]
    pub fn new(script: &Script) -> Self {
        Timeline::of_runs(Arc::new(Run::play(script)), None)
    }

    /// A timeline of runs that were already played: the trunk, and optionally branch 1 with its fork point.
    #[must_use]
    pub fn of_runs(trunk: Arc<Run>, fork: Option<(Arc<Run>, Moment)>) -> Self {
        let fork = fork.map(|(run, moment)| Branch { run, parent: Some((Timeline::TRUNK, moment)) });
        Timeline { branches: [Branch { run: trunk, parent: None }].into_iter().chain(fork).collect() }
    }

    /// The run that everything was forked from.
    pub const TRUNK: BranchId = BranchId(0);

    /// The branch, or the trunk if there is no such branch.
    #[must_use]
    pub fn branch(&self, id: BranchId) -> &Branch {
        let index = usize::try_from(id.0).unwrap_or(0);
        self.branches.get(index).or(self.branches.first()).expect("a timeline is never empty")
    }

    #[must_use]
    pub fn run(&self, id: BranchId) -> &Arc<Run> {
        &self.branch(id).run
    }

    #[must_use]
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Adds a branch that is like `from` up to the end of the handler at `moment`, then has these commands, and then
    /// whatever was still to come. Returns the branch, and the moment at which the commands begin.
    pub fn fork(&mut self, from: BranchId, moment: Moment, commands: &[Command]) -> (BranchId, Moment) {
        let parent = Arc::clone(self.run(from));
        let (script, parted) = parent.forked_script(moment, commands);
        let run = Arc::new(parent.play_fork(&script));
        let id = BranchId(u32::try_from(self.branches.len()).unwrap_or(u32::MAX));
        self.branches.push(Branch { run, parent: Some((from, parted)) });
        (id, parted)
    }

    /// Adds a branch for a script that leaves the run of `from` at this moment.
    pub fn branch_off(&mut self, from: BranchId, moment: Moment, script: &Script) -> BranchId {
        self.add_resumed(from, moment, Arc::new(self.run(from).resume(script)))
    }

    /// Adds a run that was resumed from another branch's at this moment.
    pub fn add_resumed(&mut self, from: BranchId, moment: Moment, run: Arc<Run>) -> BranchId {
        let id = BranchId(u32::try_from(self.branches.len()).unwrap_or(u32::MAX));
        self.branches.push(Branch { run, parent: Some((from, moment)) });
        id
    }

    /// Adds a run that comes from no other branch.
    pub fn add_run(&mut self, run: Arc<Run>) -> BranchId {
        let id = BranchId(u32::try_from(self.branches.len()).unwrap_or(u32::MAX));
        self.branches.push(Branch { run, parent: None });
        id
    }

    /// Plays a script as a new branch. It parted from its `parent` at that moment, or where the shorter run ends.
    pub fn add_script(&mut self, script: &Script, parent: Option<(BranchId, Moment)>) -> BranchId {
        let origin = self.run(parent.map_or(Timeline::TRUNK, |(from, _)| from));
        let run = Run::play_in(World::new(script.seed).with_rules_of(origin.end()), script, EVENTS_MOST);
        let parent = parent.map(|(from, moment)| (from, moment.min(origin.len()).min(run.len())));
        let id = self.add_run(Arc::new(run));
        if let Some(branch) = self.branches.last_mut() {
            branch.parent = parent;
        }
        id
    }

    /// Where two branches first differ, by subject.
    #[must_use]
    pub fn first_difference(&self, left: BranchId, right: BranchId) -> Option<Difference> {
        first_difference(self.run(left), self.run(right))
    }
}
