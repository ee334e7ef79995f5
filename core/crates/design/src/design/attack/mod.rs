//! "Attack it": each promise is judged by a search, by runs of a world, or by a formula, and its verdict says which.
//!
//! A world can't carry a real workload. So a run has the design's settings, but only the partition that is hit hardest
//! and a few records.

mod aging;
mod capacity;
mod consumers;
mod diagnosis;
mod finding;
mod order;
mod outage;
mod replay;
mod searches;
mod trial;

use super::brief::Check;
use super::knob::{Knob, Part};
use super::migration::Migration;
use super::sizing::Sizing;
pub use diagnosis::{Case, Change, Diagnosis, Fix};
use finding::Failure;
pub use finding::{Effect, Finding};
pub use replay::Replay;
use searches::{Search, SearchKey};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Kept,
    /// With the setting that is the first suspect. Changing it alone may not help.
    Broken(Part, Knob),
    /// The design is beyond what the attack can handle.
    Unknown,
}

impl Outcome {
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Outcome::Kept => "kept",
            Outcome::Broken(..) => "broken",
            Outcome::Unknown => "unknown",
        }
    }
}

/// What came of an attack on one promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub outcome: Outcome,
    /// Why it broke, or what was tried in vain and within which limits.
    pub says: String,
    /// The run that breaks it, if a world can show it. It is worth watching from its `mark show`.
    pub script: Option<String>,
    /// What happens in that run, a sentence for each step.
    pub steps: Vec<String>,
    /// The brokers that are down when it breaks, by their place in the design.
    pub down: Vec<usize>,
}

impl Verdict {
    #[must_use]
    pub fn is_kept(&self) -> bool {
        self.outcome == Outcome::Kept
    }
}

/// An attack on one promise. Searches take a while, so the caller gives it time in slices.
#[derive(Debug)]
pub struct Attack(Work);

#[derive(Debug)]
enum Work {
    Searching(Box<Search>),
    Done(Finding),
}

impl Attack {
    #[must_use]
    pub fn new(sizing: &Sizing, check: &Check) -> Attack {
        Attack::since_launch(sizing, check, None)
    }

    /// Also judges the migration from the launched design, if there is one.
    #[doc(hidden)]
    #[must_use]
    pub fn since_launch(sizing: &Sizing, check: &Check, launched: Option<&Sizing>) -> Attack {
        let moves = match launched.map_or(Migration::InPlace, |launched| Migration::between(launched, sizing)) {
            Migration::InPlace => Vec::new(),
            Migration::MovesKeys(moves) => moves,
            Migration::Refused(why) => return Attack(Work::Done(Finding::unknown(&why))),
        };
        let Some(place) = check.group().map_or(Some(0), |name| sizing.design.group_named(name)) else {
            return Attack(Work::Done(Finding::unknown("This design doesn't have that group.")));
        };
        Attack(Work::Done(match check {
            Check::Durable { failures } => return Attack(searches::for_a_loss(&sizing.design, *failures)),
            Check::ExactlyOnce { .. } => return Attack(consumers::exactly_once(sizing, place)),
            Check::Available { down } => outage::available(sizing, *down),
            Check::Ordered { by } => order::ordered(sizing, by, &moves),
            Check::StoredOnce => order::stored_once(sizing),
            Check::AtLeastOnce { .. } => consumers::at_least_once(sizing, place),
            Check::Deploys { seconds, .. } => consumers::deploys(sizing, place, *seconds),
            Check::SlowRecords { seconds, .. } => consumers::slow_records(sizing, place, *seconds),
            Check::KeepsUp => capacity::keeps_up(sizing),
            Check::Fits => capacity::fits(sizing),
            Check::Recovers { hours } => capacity::recovers(sizing, *hours),
            Check::Latency { ms } => capacity::latency(sizing, *ms),
            Check::Budget { dollars } => capacity::budget(sizing, *dollars),
            Check::Replay { hours } => aging::replay(sizing, *hours),
            Check::Rebuild { by, hours } => aging::rebuild(sizing, by, *hours),
            Check::Deletes { by, hours } => aging::deletes(sizing, by, *hours),
        }))
    }

    /// Works for a few milliseconds. Returns the verdict once there is one.
    pub fn work(&mut self) -> Option<Verdict> {
        self.find().map(|finding| finding.verdict)
    }

    fn find(&mut self) -> Option<Finding> {
        match &mut self.0 {
            Work::Searching(search) => search.work(),
            Work::Done(finding) => Some(finding.clone()),
        }
    }

    /// How many states its search has seen so far.
    #[must_use]
    pub fn states(&self) -> usize {
        match &self.0 {
            Work::Searching(search) => search.states(),
            Work::Done(_) => 0,
        }
    }

    /// Works until it has a verdict.
    #[must_use]
    pub fn finish(mut self) -> Verdict {
        loop {
            if let Some(verdict) = self.work() {
                return verdict;
            }
        }
    }
}

/// The searches that have been finished. One takes seconds, and most knobs make no difference to it.
#[derive(Debug, Default)]
pub struct SearchCache(Vec<(SearchKey, Finding)>);

impl SearchCache {
    /// As [`Attack::work`], without doing the same search twice.
    pub fn work(&mut self, attack: &mut Attack) -> Option<Verdict> {
        self.find(attack).map(|finding| finding.verdict)
    }

    /// The same, with the failures behind the verdict.
    #[doc(hidden)]
    pub fn find(&mut self, attack: &mut Attack) -> Option<Finding> {
        let Work::Searching(search) = &mut attack.0 else { return attack.find() };
        let key = search.key();
        if let Some((_, finding)) = self.0.iter().find(|(known, _)| *known == key) {
            return Some(finding.clone());
        }
        search.work().inspect(|finding| self.0.push((key, finding.clone())))
    }
}

impl Check {
    /// The part of a design where the harm shows when this check fails. The cause may be elsewhere.
    #[doc(hidden)]
    #[must_use]
    pub fn shows_at(&self, sizing: &Sizing) -> Part {
        let named = self.group().and_then(|name| sizing.design.group_named(name));
        let reader = match self {
            Check::Latency { .. } => return Part::Producer,
            Check::Durable { .. }
            | Check::Available { .. }
            | Check::Fits
            | Check::Recovers { .. }
            | Check::Budget { .. } => return Part::Cluster,
            Check::StoredOnce | Check::Replay { .. } | Check::Rebuild { .. } | Check::Deletes { .. } => None,
            Check::Ordered { .. } => sizing.design.groups.first().map(|_| Part::Group(0)),
            Check::KeepsUp => capacity::busiest_group(sizing).map(Part::Group),
            Check::Deploys { .. } | Check::SlowRecords { .. } => named.map(Part::Group),
            Check::AtLeastOnce { .. } | Check::ExactlyOnce { .. } => named.map(Part::Sink),
        };
        reader.unwrap_or(Part::Topic)
    }
}
