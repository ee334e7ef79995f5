//! The drills' judge. It watches a cluster in rounds, for as long as it is recovering, and then gives a verdict.

mod changes;
mod checks;
mod costs;
mod disks;
mod reading;
mod trials;

pub use changes::Change;
pub use trials::{Trial, Trials};

use crate::ids::{BrokerId, Tick};
use crate::live::LiveCluster;
use crate::world::World;
use checks::Evidence;
use reading::Reading;

const ROUND_MS: i64 = 30_000;
/// Long enough for a default session to expire, and for a clean round after that.
const PATIENCE_MS: i64 = 3 * ROUND_MS;
const WATCH_MS_MAX: i64 = 30 * 60_000;

/// What a drill allows or demands beyond the usual. Brokers and topics are named as in its script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default, deny_unknown_fields, rename_all = "kebab-case"))]
pub struct Terms {
    pub may_skip: usize,
    pub may_rekey: bool,
    pub may_trim: Option<String>,
    pub dead_broker: Option<String>,
    pub retire: Option<String>,
    pub restart_all: bool,
    pub no_downtime: bool,
}

impl Terms {
    /// A replacement with the same id is alive.
    #[must_use]
    pub fn is_dead(&self, world: &World, broker: BrokerId) -> bool {
        self.dead_broker == Some(broker.0.to_string())
            && world.brokers.get(&broker).is_none_or(|it| it.duties.start == 1)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub passed: bool,
    pub checks: Vec<Check>,
    /// The harm done since the call, whether or not it fails a check.
    pub costs: Vec<String>,
    pub changes: Vec<Change>,
    /// For the caller to fill in from [`Judge::trials`], if the fix has passed.
    pub trials: Vec<Trial>,
}

impl Verdict {
    #[must_use]
    pub fn has_warnings(&self) -> bool {
        self.trials.iter().any(|trial| trial.is_harmful)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    pub label: String,
    pub passed: bool,
    pub evidence: String,
}

/// While a clone of the cluster is before [`Judge::until`], advance it and call [`Judge::observe`].
#[derive(Clone, Debug)]
pub struct Judge {
    terms: Terms,
    call: Reading,
    /// From when the learner asked. Whatever comes later has only happened on the copy.
    checked: Reading,
    /// From the start of the current round.
    round: Reading,
    /// The lowest totals of [`Reading::backlogs`] so far, and when one of them last fell.
    lowest: [usize; 2],
    improved: Tick,
}

impl Judge {
    /// `call_ms` is when the learner was called.
    #[must_use]
    pub fn start(terms: &Terms, call_ms: u64, live: &LiveCluster) -> Self {
        // The learner's first command can have the same time as the call.
        let mut past = live.clone();
        past.seek(Tick(call_ms.cast_signed() - 1));
        let (call, round) = (Reading::of(&past), Reading::of(live));
        let lowest = backlogs(&call, &round);
        Judge { terms: terms.clone(), call, checked: round.clone(), round, lowest, improved: live.now() }
    }

    /// The end of the current round. Don't advance past it.
    #[must_use]
    pub fn until(&self) -> Tick {
        self.round.at.plus_ms(ROUND_MS)
    }

    /// At the end of a round, starts another if waiting could still change the verdict.
    pub fn observe(&mut self, live: &LiveCluster) {
        if live.now() < self.until() {
            return;
        }
        let now = Reading::of(live);
        for (lowest, backlog) in self.lowest.iter_mut().zip(backlogs(&self.call, &now)) {
            if backlog < *lowest {
                (*lowest, self.improved) = (backlog, now.at);
            }
        }
        if now.awaits_retention() {
            self.improved = now.at;
        }
        let deadline = self.improved.plus_ms(PATIENCE_MS).min(self.checked.at.plus_ms(WATCH_MS_MAX));
        if now.at < deadline && self.evidence(&now).is_undecided() {
            self.round = now;
        }
    }

    #[must_use]
    pub fn finish(&self, live: &LiveCluster) -> Verdict {
        let now = Reading::of(live);
        let evidence = self.evidence(&now);
        let mut checks = evidence.checks();
        if now.at < self.until() {
            let evidence = "The simulation reached its limit. Start the drill again.".to_owned();
            checks.push(Check { label: "The check didn't finish".to_owned(), passed: false, evidence });
        }
        let passed = checks.iter().all(|check| check.passed);
        // The copy of a cluster that has recovered becomes the real one.
        let costs = Evidence { checked: if passed { &now } else { &self.checked }, ..evidence }.costs();
        Verdict { passed, checks, costs, changes: changes::between(&self.call, &now), trials: Vec::new() }
    }

    /// Starts testing a fix that has passed against more trouble.
    #[must_use]
    pub fn trials(&self, live: &LiveCluster) -> Trials {
        Trials::new(&self.terms, &self.call, live)
    }

    fn evidence<'a>(&'a self, now: &'a Reading) -> Evidence<'a> {
        Evidence { terms: &self.terms, call: &self.call, checked: &self.checked, round: &self.round, now }
    }
}

fn backlogs(call: &Reading, now: &Reading) -> [usize; 2] {
    [0, 1].map(|kind| call.groups().map(|group| now.backlogs(group)[kind]).sum())
}
