//! Applies the rules to every subject, groups what they find, and proves each finding once.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::assemble::Model;
use crate::design::{IsrSnapshot, Verdict};
use crate::fix::Plan;
use crate::proof::Prover;
use crate::rehearsal::Rehearsal;
use crate::report::{self, FixAction, FixStep};
use crate::rules::{self, Rule, Violation};
use crate::subject::{JUDGED, Kind, Subject};
use crate::{Basis, Cluster, Message, Options, Proof, Report, Risk, Severity, Source, coverage, hazards, listed};

/// A setting that breaks a promise. [`Audit::report`] adds its severity, location and fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The topics where it breaks one, as indices into the cluster's. Promise and verdict are those of the first.
    pub topics: Vec<usize>,
    /// "min.insync.replicas=1".
    pub setting: String,
    pub promise: String,
    pub verdict: Verdict,
}

#[derive(Debug)]
struct Group {
    violation: Violation,
    severity: Severity,
    subjects: Vec<usize>,
    outcome: Option<(Verdict, Proof)>,
}

#[derive(Debug)]
pub struct Audit {
    model: Model,
    groups: Vec<Group>,
    proved: usize,
    prover: Option<Prover>,
}

impl Audit {
    /// Audits designs. They don't record what went unread, so prefer [`Audit::from_sources`].
    #[must_use]
    pub fn new(cluster: &Cluster) -> Audit {
        Audit::of(Model { subjects: cluster.topics.iter().map(Subject::of_topic).collect(), ..Model::default() })
    }

    /// Reads all sources as parts of one cluster, and judges it. [`Audit::work`] then adds the proofs.
    #[must_use]
    pub fn from_sources(sources: &[Source], options: &Options) -> Audit {
        Audit::of(Model::read(sources, options))
    }

    fn of(model: Model) -> Audit {
        let mut found = BTreeMap::<_, Vec<usize>>::new();
        for (index, subject) in model.subjects.iter().enumerate() {
            for violation in rules::violations(subject, &model.environment) {
                let severity = violation.severity(subject, &model.environment);
                found.entry((Reverse(severity), violation)).or_default().push(index);
            }
        }
        let group = |((Reverse(severity), violation), subjects)| Group { violation, severity, subjects, outcome: None };
        Audit { model, groups: found.into_iter().map(group).collect(), proved: 0, prover: None }
    }

    /// Records a file that couldn't be opened or decoded, which makes the audit incomplete.
    pub fn add_unreadable(&mut self, name: &str, reason: &str) {
        self.model.notes.unread(None, format!("{name}: {reason}"));
    }

    /// Works for a few milliseconds. Returns whether there is more to do.
    pub fn work(&mut self) -> bool {
        let Some(group) = self.groups.get_mut(self.proved) else { return false };
        if self.prover.is_none() {
            self.prover = Prover::new(
                group.violation.rule,
                &self.model.subjects[group.subjects[0]].topic.design,
                &self.model.environment.broker_ids,
            );
        }
        if let Some(prover) = &mut self.prover {
            let Some(verdict) = prover.work() else { return true };
            group.outcome = prover.proof(&verdict).map(|proof| (verdict, proof));
            if group.outcome.is_none() {
                let setting = &group.violation.setting;
                self.model.unproved.push(format!("The lab can't play a run for {setting}: “{}”", prover.promise));
            }
        }
        (self.prover, self.proved) = (None, self.proved + 1);
        true
    }

    /// How many steps are done, and how many there are.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.proved, self.groups.len())
    }

    /// What was read, as designs for the canvas.
    #[must_use]
    pub fn cluster(&self) -> Cluster {
        self.model.cluster()
    }

    /// The listed ISRs of a topic, if any of its replicas is out of sync.
    #[must_use]
    pub fn isr_snapshot(&self, topic: &str) -> Option<IsrSnapshot> {
        self.model.listings.get(topic)?.snapshot.clone()
    }

    /// The cluster as a script, if the input lists any of its partitions.
    #[must_use]
    pub fn rehearsal(&self) -> Option<Rehearsal> {
        Rehearsal::new(&self.model)
    }

    /// The findings that have been proved so far, worst first.
    #[must_use]
    pub fn findings(&self) -> Vec<Finding> {
        let shown: Vec<usize> = self.model.shown().map(|(index, _)| index).collect();
        let finding = |Group { violation, subjects, outcome, .. }: &Group| {
            let (mut verdict, proof) = outcome.clone()?;
            if violation.is_assumed {
                verdict.says += " This setting is a guess, so check it.";
            }
            let topics = subjects.iter().filter_map(|index| shown.binary_search(index).ok()).collect();
            Some(Finding { topics, setting: violation.setting.clone(), promise: proof.promise, verdict })
        };
        self.groups.iter().filter_map(finding).collect()
    }

    /// A sentence for each finding whose run is beyond the simulator's limits.
    #[must_use]
    pub fn unjudged(&self) -> Vec<String> {
        self.model.unproved.clone()
    }

    #[must_use]
    pub fn report(&self) -> Report {
        let Model { subjects, files, notes, observed, environment, excluded, .. } = &self.model;
        let mut findings: Vec<Risk> = self.groups.iter().map(|it| self.risk(it)).chain(observed.clone()).collect();
        findings.extend(hazards::findings(&self.model));
        findings.sort_by_key(|risk| Reverse(risk.severity));
        let mut facts = Vec::new();
        for subject in subjects {
            let origins = JUDGED.iter().filter_map(|knob| subject.origin(*knob));
            facts.extend(origins.map(|origin| subject.evidence(origin, files)));
        }
        let general = |text: String| Message { location: None, text };
        let (mut unread, mut notes) = notes.messages(files);
        notes.extend(self.unjudged().into_iter().map(general));
        if unread.is_empty() && subjects.is_empty() && files.is_empty() {
            unread.push(general("There is no input. Add the output of kafka-topics.sh --describe.".to_owned()));
        }
        let checks = coverage::checks(&self.model, &findings, unread.is_empty());
        let gaps = coverage::gaps(&checks);
        let topics: BTreeSet<_> = subjects.iter().filter(|it| it.is_named()).map(|it| &it.label).collect();
        let (context, assumptions, excluded) = (environment.context.clone(), self.assumptions(), excluded.clone());
        Report {
            version: 1,
            headline: String::new(),
            unread,
            findings,
            context,
            assumptions,
            notes,
            excluded,
            facts,
            checks,
        }
        .with_headline(topics.len(), &gaps)
    }

    fn assumptions(&self) -> Vec<String> {
        let mut assumed = BTreeMap::<String, Vec<&str>>::new();
        for subject in &self.model.subjects {
            for origin in subject.origins.iter().filter(|it| it.basis == Basis::Assumed && JUDGED.contains(&it.knob)) {
                let value = subject.evidence(origin, &[]).value.unwrap_or_default();
                assumed.entry(format!("{}={value}", origin.name)).or_default().push(&subject.label);
            }
        }
        let sentence = |(setting, labels)| format!("{setting} is assumed for {}.", listed(distinct(labels)));
        assumed.into_iter().map(sentence).chain(self.model.environment.assumptions.clone()).collect()
    }

    fn risk(&self, Group { violation, severity, subjects, outcome }: &Group) -> Risk {
        let Violation { rule, is_assumed, setting } = violation;
        let subjects = || subjects.iter().map(|index| &self.model.subjects[*index]);
        let guidance = rule.guidance();
        let mut evidence = Vec::new();
        for subject in subjects() {
            let origins = rule.knobs().iter().filter_map(|knob| subject.origin(*knob));
            evidence.extend(origins.map(|origin| subject.evidence(origin, &self.model.files)));
        }
        let mut plan = Plan::new(&self.model);
        subjects().for_each(|subject| plan.fix(*rule, subject));
        let mut fix_steps = plan.finish();
        let mut title = format!("{setting} in {}", listed(distinct(subjects().map(|it| it.label.as_str()))));
        if *is_assumed {
            title.insert_str(0, "unconfirmed: ");
            let how = match rule {
                Rule::WritesRefused => "give the Kafka version",
                Rule::NoElr => "add the output of kafka-features.sh describe",
                Rule::WeakAcks | Rule::NoIdempotence => "audit the settings that the producer logs",
                _ => "add the brokers' configuration",
            };
            fix_steps.insert(0, FixStep::new(FixAction::Manual, format!("To confirm this finding, {how}.")));
        }
        let mut consequence = guidance.consequence.to_owned();
        if matches!(rule, Rule::SingleReplica | Rule::TooFewBrokers | Rule::WritesRefused | Rule::NoSpareReplica) {
            consequence.extend(distinct(subjects().filter_map(dependents)));
        }
        Risk {
            rule: guidance.id.to_owned(),
            severity: *severity,
            assumed: *is_assumed,
            title,
            topics: distinct(subjects().filter(|it| it.is_named()).map(|it| &it.label)).cloned().collect(),
            evidence,
            consequence,
            fix: report::paragraph(&fix_steps),
            fix_steps,
            cost: guidance.cost.to_owned(),
            proof: outcome.as_ref().map(|(_, proof)| proof.clone()),
        }
    }
}

fn dependents(subject: &Subject) -> Option<&'static str> {
    match (subject.kind, subject.label.as_str()) {
        (Kind::Internal, "__consumer_offsets") => Some(" Consumer groups stop without __consumer_offsets."),
        (Kind::Internal, "__transaction_state") => Some(" Transactions stop without __transaction_state."),
        _ => None,
    }
}

fn distinct<T: Ord + Copy>(items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let mut seen = BTreeSet::new();
    items.into_iter().filter(move |item| seen.insert(*item))
}
