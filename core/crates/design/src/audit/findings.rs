//! Attacks every topic of a cluster, the weightiest promise first, and collects the settings that are to blame.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::note::listed;
use super::{Cluster, Topic};
use crate::command::Acks;
use crate::design::{Attack, Brief, Check, Design, Knob, Outage, Outcome, Part, Sizing, Verdict, Workload};
use crate::words::count;

/// So many topics whose verdict is already known are dealt with in one call.
const TOPICS_A_CALL: usize = 100;

/// A setting that breaks a promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The topics where it breaks one, by their places in the cluster. Promise and verdict are those of the first.
    pub topics: Vec<usize>,
    /// "min.insync.replicas=1".
    pub setting: String,
    pub promise: String,
    pub verdict: Verdict,
}

/// One promise, put to every topic.
#[derive(Debug)]
struct Round {
    promise: String,
    check: Check,
    /// A verdict only blames the worst setting. To expose this one, the round first corrects those that are worse.
    suspect: Option<Knob>,
}

#[derive(Debug)]
pub struct Audit {
    topics: Vec<Topic>,
    workload: Workload,
    rounds: Vec<Round>,
    /// How many pairs of a round and a topic are done.
    done: usize,
    attack: Option<Attack>,
    /// By all that a verdict depends on.
    verdicts: BTreeMap<String, Verdict>,
    findings: Vec<(Knob, Finding)>,
    unjudged: BTreeSet<String>,
}

impl Audit {
    #[must_use]
    pub fn new(cluster: &Cluster) -> Audit {
        let brief = Brief::parse(Brief::OWN).expect("the tests read this brief");
        let mut workload = brief.workload(false);
        // No promise here depends on the load, and hashing all keys takes time.
        workload.keys.iter_mut().for_each(|key| key.values = Some(100));
        Audit {
            topics: cluster.topics.clone(),
            workload,
            rounds: rounds(&brief),
            done: 0,
            attack: None,
            verdicts: BTreeMap::new(),
            findings: Vec::new(),
            unjudged: BTreeSet::new(),
        }
    }

    /// Works for a few milliseconds. Returns whether there is more to do.
    pub fn work(&mut self) -> bool {
        for _ in 0..TOPICS_A_CALL {
            let round = self.done.checked_div(self.topics.len()).and_then(|round| self.rounds.get(round));
            let Some(round) = round else { return false };
            let place = self.done % self.topics.len();
            if let Some(design) = round.target(&self.topics[place].design) {
                let question = question(&design, &round.check);
                let Some(verdict) = self.verdicts.get(&question) else {
                    let start = || Attack::new(&Sizing::new(design, self.workload.clone()), &round.check);
                    if let Some(verdict) = self.attack.get_or_insert_with(start).work() {
                        self.verdicts.insert(question, verdict);
                        self.attack = None;
                    }
                    return true;
                };
                if verdict.outcome == Outcome::Unknown {
                    self.unjudged.insert(format!("Not checked for every topic: “{}” {}", round.promise, verdict.says));
                } else if let Some((knob, new)) = round.finding(place, &self.topics[place], &design, verdict) {
                    match self.findings.iter_mut().find(|(_, finding)| finding.setting == new.setting) {
                        Some((_, finding)) => finding.topics.push(place),
                        None => self.findings.push((knob, new)),
                    }
                }
            }
            self.done += 1;
        }
        true
    }

    /// How many steps are done, and how many there are.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.done, self.rounds.len() * self.topics.len())
    }

    /// What has been found so far, worst first.
    #[must_use]
    pub fn findings(&self) -> Vec<Finding> {
        let finished = |(knob, finding): &(Knob, Finding)| {
            let (mut finding, mut seen) = (finding.clone(), BTreeSet::new());
            finding.topics.retain(|place| seen.insert(*place));
            let guessed = seen.iter().filter(|place| self.topics[**place].guessed.contains(knob)).count();
            if guessed > 0 {
                let some =
                    if guessed < seen.len() { format!(" for {}", count(guessed, "topic")) } else { String::new() };
                finding.verdict.says += &format!(" This setting is a guess{some}, so check it.");
            }
            finding
        };
        self.findings.iter().map(finished).collect()
    }

    /// A sentence for each promise that an attack couldn't decide.
    #[must_use]
    pub fn unjudged(&self) -> Vec<String> {
        self.unjudged.iter().cloned().collect()
    }
}

fn rounds(brief: &Brief) -> Vec<Round> {
    let round = |promise: &str, check, suspect| Round { promise: promise.to_owned(), check, suspect };
    let mut rounds = Vec::new();
    for promise in brief.promises(false) {
        rounds.push((promise.weight, round(&promise.says, promise.check.clone(), None)));
        if promise.check == (Check::Durable { failures: 2 }) {
            let three = "An acknowledged record survives any three failures.";
            let zone = "Records can be written and read while one zone is down.";
            let more = [
                round(&promise.says, promise.check, Some(Knob::MinInSync)),
                round(zone, Check::Available { down: Outage::Zone }, None),
                round(three, Check::Durable { failures: 3 }, Some(Knob::UncleanElections)),
            ];
            rounds.extend(more.map(|round| (promise.weight, round)));
        }
    }
    rounds.sort_by_key(|(weight, _)| Reverse(*weight));
    rounds.into_iter().map(|(_, round)| round).collect()
}

impl Round {
    /// The design to attack, if this round applies to the topic.
    fn target(&self, design: &Design) -> Option<Design> {
        let applies = match (self.suspect, &self.check) {
            (Some(Knob::UncleanElections), _) => design.topic.unclean_elections && design.topic.replication_factor > 1,
            (Some(_), _) => design.producer.acks != Acks::All && design.topic.min_in_sync == 1,
            (None, Check::Available { down: Outage::Zone }) => design.cluster.rack_aware,
            (None, _) => true,
        };
        let mut design = applies.then(|| design.clone())?;
        if self.suspect.is_some() {
            design.producer.acks = Acks::All;
        }
        if self.suspect == Some(Knob::UncleanElections) {
            design.topic.min_in_sync = design.topic.min_in_sync.max(2);
            design.topic.replication_factor = design.topic.replication_factor.max(3);
            design.cluster.elr = true;
        }
        Some(design)
    }

    fn finding(&self, place: usize, topic: &Topic, target: &Design, verdict: &Verdict) -> Option<(Knob, Finding)> {
        let Outcome::Broken(part, knob) = verdict.outcome else { return None };
        let setting_of = |part: Part, knob: Knob| format!("{}={}", knob.name(), target.get(part, knob));
        let setting = match knob {
            _ if self.suspect.is_some_and(|suspect| suspect != knob) => return None,
            // The brokers have racks, but the replicas weren't placed by them.
            Knob::RackAware => "replica-assignment".to_owned(),
            _ => setting_of(part, knob),
        };
        let mut verdict = verdict.clone();
        if topic.design != *target {
            let corrected = topic.design.differences(target).into_iter().map(|it| setting_of(it.part, it.knob));
            verdict.says += &format!(" This happens even with {}.", listed(corrected));
        }
        Some((knob, Finding { topics: vec![place], setting, promise: self.promise.clone(), verdict }))
    }
}

/// All that the outcome of an attack depends on, so that topics which agree in it share one.
fn question(design: &Design, check: &Check) -> String {
    let Design { producer, topic, cluster, .. } = design;
    let copies = (producer.acks, topic.replication_factor, topic.min_in_sync, topic.unclean_elections, cluster.elr);
    match check {
        Check::Ordered { .. } | Check::StoredOnce => format!("{check:?} {producer:?}"),
        Check::Available { down: Outage::Zone } => {
            let zones: BTreeMap<_, _> = cluster.brokers.iter().map(|broker| (broker.id, &broker.zone)).collect();
            let outside = |ids: &[u32], id| ids.iter().filter(|other| zones.get(other) != zones.get(id)).count();
            let left = topic.assignment.iter().flat_map(|ids| ids.iter().map(|id| outside(ids, id))).min();
            format!("{check:?} {copies:?} {left:?} {}", cluster.zones().len())
        }
        _ => format!("{check:?} {copies:?}"),
    }
}
