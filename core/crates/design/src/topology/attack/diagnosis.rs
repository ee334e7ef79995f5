//! Finds what is to blame for a broken promise, by attacking the design with each remedy.
//!
//! A box or a setting is to blame if one of its remedies removes the failure shown or improves the failing figure.
//! Hints and a learner's guesses follow the same rule.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use super::{Attack, AttackCache, Finding};
use crate::design::knob::NO_KEY;
use crate::design::{Check, Effect, Knob, Outcome};
use crate::topology::remedy::Remedy;
use crate::topology::{Edit, NodeId, Setting, System, Topology};

/// A broken promise.
#[derive(Clone, Debug)]
pub struct Case {
    pub system: Arc<System>,
    pub launched: Option<Arc<System>>,
    pub check: Check,
    pub finding: Finding,
}

/// A change that was tried, and helps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fix {
    pub at: NodeId,
    /// `None` if it changes the structure.
    pub setting: Option<Setting>,
    pub edits: Vec<Edit>,
    /// An imperative without a full stop.
    pub says: String,
    pub topology: Topology,
    pub effect: Effect,
    /// The harm that it brings about instead, if it trades one for another.
    pub opens: Option<String>,
}

/// Like an [`Attack`], it is driven in slices.
#[derive(Debug)]
pub struct Diagnosis {
    case: Case,
    /// The best remedy of the first round that has a helpful one wins. Ties go to the earlier remedy.
    rounds: VecDeque<VecDeque<Remedy>>,
    current: Option<(Remedy, Attack)>,
    best: Option<((u8, u64), Fix)>,
    /// One that loses records instead, so it is only shown if nothing else helps.
    last_resort: Option<Fix>,
}

impl Diagnosis {
    /// Tries one setting's values or, without one, everything that can be done about this box.
    #[must_use]
    pub fn guess(case: Case, node: NodeId, setting: Option<Setting>) -> Diagnosis {
        let mut remedies = case.remedies();
        remedies.retain(|it| it.blames.contains(&node) && (setting.is_none() || it.setting == setting));
        let (suspected, others) = remedies.into_iter().partition(|it| case.suspects(it));
        Diagnosis { case, rounds: [suspected, others].into(), current: None, best: None, last_resort: None }
    }

    /// Many changes help one promise at another's expense, so those that lead towards the nearest of the `solutions`
    /// are tried first.
    #[must_use]
    pub fn hint(case: Case, solutions: &[Topology]) -> Diagnosis {
        let now = features(&case.system.topology);
        let nearest =
            solutions.iter().map(features).min_by_key(|it| it.symmetric_difference(&now).count()).unwrap_or_default();
        let leads_there = |remedy: &&Remedy| match remedy.edits.last() {
            Some(Edit::Set(node, setting, value)) if remedy.setting.is_some() => {
                let node = if matches!(node, NodeId::Gateway | NodeId::Relay) { NodeId::SOURCE } else { *node };
                nearest.contains(&(case.system.topology.role(node), setting.name(), value.clone()))
            }
            _ => remedy.applied_to(&case.system).is_some_and(|it| {
                features(&it)
                    .difference(&now)
                    .filter(|(_, name, _)| [INPUT, Setting::Rekey.name()].contains(name))
                    .all(|it| nearest.contains(it))
            }),
        };
        let (suspected, others): (VecDeque<_>, VecDeque<_>) =
            case.remedies().into_iter().partition(|it| case.suspects(it));
        let guided = [&suspected, &others].map(|round| round.iter().filter(leads_there).cloned().collect());
        let pair = |one: &Remedy, other: &Remedy| Remedy {
            edits: [&one.edits[..], &other.edits].concat(),
            says: format!("{}. {} as well", one.says, other.says),
            ..one.clone()
        };
        let values = suspected.iter().filter(|it| it.setting.is_some());
        let pairs: Vec<_> = values.map(|one| others.iter().map(|other| pair(one, other)).collect()).collect();
        let rounds = guided.into_iter().chain([suspected, others]).chain(pairs).collect();
        Diagnosis { case, rounds, current: None, best: None, last_resort: None }
    }

    /// Returns `Some` when it is done, with the fix if there is one.
    pub fn work(&mut self, cache: &mut AttackCache) -> Option<Option<Fix>> {
        if let Some((_, attack)) = &mut self.current {
            let finding = attack.work(cache)?;
            let (Remedy { blames, setting, edits, says }, attack) = self.current.take()?;
            let effect =
                finding.effect_since(&self.case.finding).or(self.case.finding.is_gap().then_some(Effect::Closed));
            if let Some(effect) = effect.filter(Effect::helps) {
                let opens = finding.is_traded_for(&self.case.finding).then(|| finding.harm.clone());
                let topology = attack.system.topology.clone();
                let fix = Fix { at: blames[0], setting, edits, says, topology, effect, opens };
                let rank = match fix.effect {
                    Effect::Kept => return Some(Some(fix)),
                    Effect::Closed => (0, 0),
                    Effect::Changed { .. } => (1, finding.detail.figure()),
                };
                if fix.opens.is_some() && finding.loses_records() && !self.case.finding.loses_records() {
                    self.last_resort.get_or_insert(fix);
                } else if self.best.as_ref().is_none_or(|(best, _)| rank < *best) {
                    self.best = Some((rank, fix));
                }
            }
        }
        match self.rounds.front_mut().map(VecDeque::pop_front) {
            Some(Some(remedy)) => self.current = self.case.attack_with(remedy),
            Some(None) if self.best.is_none() => _ = self.rounds.pop_front(),
            _ => return Some(self.best.take().map(|(_, fix)| fix).or(self.last_resort.take())),
        }
        None
    }
}

/// Finds the promises that a design keeps, and that a fix would break. Like an [`Attack`], it is driven in slices.
#[derive(Debug)]
pub struct SideEffects {
    /// With the fix, and without it.
    systems: [Arc<System>; 2],
    launched: Option<Arc<System>>,
    checks: Vec<Check>,
    /// How many checks are done.
    done: usize,
    /// With the index of its system.
    current: Option<(usize, Attack)>,
    broken: Vec<usize>,
}

impl SideEffects {
    #[must_use]
    pub fn new(case: &Case, fix: &Fix, checks: Vec<Check>) -> SideEffects {
        let systems = [Arc::new(case.system.with_topology(fix.topology.clone())), Arc::clone(&case.system)];
        SideEffects { systems, launched: case.launched.clone(), checks, done: 0, current: None, broken: Vec::new() }
    }

    /// Returns the indices of those checks once it is done.
    pub fn work(&mut self, cache: &mut AttackCache) -> Option<Vec<usize>> {
        let Some(check) = self.checks.get(self.done) else { return Some(self.broken.clone()) };
        let attack = |side: usize| (side, Attack::new(Arc::clone(&self.systems[side]), check, self.launched.clone()));
        let (side, current) = self.current.get_or_insert_with(|| attack(0));
        let (side, outcome) = (*side, current.work(cache)?.verdict.outcome);
        self.current = (side == 0 && matches!(outcome, Outcome::Broken(..))).then(|| attack(1));
        self.broken.extend((side == 1 && outcome == Outcome::Kept).then_some(self.done));
        self.done += usize::from(self.current.is_none());
        None
    }
}

/// Finds out whether a change that doesn't help yet is needed once other failures have been fixed.
#[derive(Debug)]
pub struct MaskedCause {
    /// With the fixes so far.
    case: Case,
    blamed: (NodeId, Option<Setting>),
    solutions: Vec<Topology>,
    fixes_left: u8,
    step: Step,
}

#[derive(Debug)]
enum Step {
    Fixing(Diagnosis),
    Attacking(Attack),
    Guessing(Diagnosis),
}

impl MaskedCause {
    #[must_use]
    pub fn new(case: Case, node: NodeId, setting: Option<Setting>, solutions: Vec<Topology>) -> MaskedCause {
        let step = Step::Fixing(Diagnosis::hint(case.clone(), &solutions));
        MaskedCause { case, blamed: (node, setting), solutions, fixes_left: 3, step }
    }

    /// Returns the answer once there is one.
    pub fn work(&mut self, cache: &mut AttackCache) -> Option<bool> {
        self.step = match &mut self.step {
            Step::Fixing(diagnosis) => {
                // A change of structure may move the blamed box.
                let Some(fix) = diagnosis.work(cache)?.filter(|it| it.effect != Effect::Kept && it.setting.is_some())
                else {
                    return Some(false);
                };
                self.case.system = Arc::new(self.case.system.with_topology(fix.topology));
                self.fixes_left -= 1;
                Step::Attacking(Attack::new(
                    Arc::clone(&self.case.system),
                    &self.case.check,
                    self.case.launched.clone(),
                ))
            }
            Step::Attacking(attack) => {
                self.case.finding = attack.work(cache)?;
                Step::Guessing(Diagnosis::guess(self.case.clone(), self.blamed.0, self.blamed.1))
            }
            Step::Guessing(diagnosis) => match diagnosis.work(cache)? {
                None if self.fixes_left > 0 => Step::Fixing(Diagnosis::hint(self.case.clone(), &self.solutions)),
                fix => return Some(fix.is_some()),
            },
        };
        None
    }
}

impl Case {
    fn remedies(&self) -> Vec<Remedy> {
        if let Some(gap) = self.system.gap() {
            return vec![self.system.completion(gap.at)];
        }
        self.system.remedies().into_iter().filter(|it| !self.spoils_a_join(it)).collect()
    }

    /// A join needs a key, and a load that only falls because the join stops matching is no improvement.
    fn spoils_a_join(&self, remedy: &Remedy) -> bool {
        let [Edit::Set(node, setting @ (Setting::Knob(Knob::Key) | Setting::Rekey), value)] = &remedy.edits[..] else {
            return false;
        };
        let topology = &self.system.topology;
        let inputs = topology.node_ids().filter(|it| topology.is_join(*it)).flat_map(|it| topology.inputs(it));
        let is_about_load = matches!(self.check, Check::KeepsUp | Check::Fits | Check::Budget { .. });
        (is_about_load || *setting != Setting::Rekey && value == NO_KEY)
            && inputs.filter_map(NodeId::topic).any(|topic| topology.key_owners(topic).contains(node))
    }

    fn suspects(&self, remedy: &Remedy) -> bool {
        self.finding.suspect.is_some_and(|(node, setting)| {
            remedy.blames.contains(&node)
                && (remedy.setting == setting || remedy.setting.is_none() && node == NodeId::SOURCE)
        })
    }

    fn attack_with(&self, remedy: Remedy) -> Option<(Remedy, Attack)> {
        let system = Arc::new(self.system.with_topology(remedy.applied_to(&self.system)?));
        Some((remedy, Attack::new(system, &self.check, self.launched.clone())))
    }
}

const INPUT: &str = "input";

/// Each box's input and settings, by its role, so that designs with other names can be compared.
fn features(topology: &Topology) -> BTreeSet<(String, &'static str, String)> {
    let of_node = |node| {
        let settings = topology.all_settings(node).into_iter().map(move |it| (it.name(), topology.get(node, it)));
        let input = topology.inputs(node).map(|it| (INPUT, topology.role(it)));
        settings.chain(input).map(move |(name, value)| (topology.role(node), name, value))
    };
    topology.node_ids().chain([NodeId::Cluster]).flat_map(of_node).collect()
}
