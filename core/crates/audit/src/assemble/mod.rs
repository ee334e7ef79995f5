//! From facts to designs: what all topics share is worked out once, and then each topic is added to it.

mod brokers;
mod defaults;
mod environment;
mod groups;
mod health;
mod inventory;
mod producer;
mod topic;

use std::collections::{BTreeMap, BTreeSet};

pub(crate) use environment::Environment;
pub(crate) use health::Listing;

use crate::design::{Design, Knob, Part};
use crate::facts::{BrokerSettings, Fact, Facts, Hazard, MIN_ISR, Pool};
use crate::note::{Notes, listed};
use crate::options::matches_glob;
use crate::settings::SETTINGS;
use crate::site::Site;
use crate::subject::{JUDGED, Kind, Subject};
use crate::words::count;
use crate::{Basis, Cluster, MAX_TOPICS, Message, Note, Options, Provider, Risk, Source, Topic, input};

/// Everything that is known about a cluster.
#[derive(Debug, Default)]
pub(crate) struct Model {
    pub subjects: Vec<Subject>,
    pub environment: Environment,
    /// Findings that the input shows directly, without a rule or a run.
    pub observed: Vec<Risk>,
    /// By topic.
    pub listings: BTreeMap<String, health::Listing>,
    /// The brokers that have replicas, but no sign of life.
    pub down: BTreeSet<u32>,
    pub hazards: BTreeSet<Hazard>,
    pub nodes: Vec<BrokerSettings>,
    pub pools: Vec<Pool>,
    pub zone_edits: Vec<(Site, &'static str)>,
    pub excluded: Vec<String>,
    pub unproved: Vec<String>,
    pub notes: Notes,
    pub files: Vec<String>,
}

impl Model {
    pub(crate) fn read(sources: &[Source], options: &Options) -> Model {
        let files: Vec<String> = sources.iter().map(|source| source.name.clone()).collect();
        let mut notes = Notes::default();
        let mut facts = input::facts(sources, &mut notes);
        let environment = Environment::new(&facts, options, &files, &mut notes);
        defaults::add_platform_defaults(&mut facts, &environment, options);
        sum_up_unmodelled(&facts, &mut notes);
        let mut model = Model { environment, notes, files, ..Model::default() };
        model.add_subjects(&facts, options);
        model.add_assumptions(&facts);
        let Facts { hazards, broker_settings: nodes, pools, zone_edits, .. } = facts;
        Model { hazards, nodes, pools, zone_edits, ..model }
    }

    fn add_subjects(&mut self, facts: &Facts, options: &Options) {
        let (has_elr, elr) = self.environment.elr(facts);
        let mut blank = Topic { design: Design::default(), assumed: vec![], health: vec![], guessed: vec![] };
        (blank.design.cluster.elr, blank.design.producer) = (has_elr, producer::of_internal_topics());
        if elr.basis == Basis::Assumed {
            let state = if has_elr { "on" } else { "off" };
            let check = "To be sure, add the output of kafka-features.sh describe.";
            blank.assumed.push(format!("Eligible leader replicas are assumed to be {state}. {check}"));
            blank.guessed.push(Knob::Elr);
        }
        let producers = producer::subjects(&blank, facts, options, self);
        let written = producer::with_weakest(&blank, &producers, facts);
        let Model { subjects, environment, notes, excluded, .. } = self;
        let elr = (environment.provider != Some(Provider::ConfluentCloud)).then_some(elr);
        let defaults = defaults::of_brokers(facts, environment, notes);
        let (brokers, groups) = (brokers::Brokers::new(facts, notes), groups::Groups::new(facts, notes));
        let (entries, mut health) = (inventory::list(facts, &groups, &defaults, notes), health::Health::new(facts));
        for (kind, label, of) in &entries {
            let is_named = matches!(kind, Kind::Topic | Kind::Internal);
            if is_named && options.exclude.iter().any(|pattern| matches_glob(pattern, label)) {
                excluded.push((*label).to_owned());
                continue;
            } else if subjects.len() == MAX_TOPICS {
                notes.unread(None, format!("Only the first {} were read.", count(MAX_TOPICS, "topic")));
                break;
            }
            let mut topic = if *kind == Kind::Internal { blank.clone() } else { written.clone() };
            (if is_named { label } else { "example" }).clone_into(&mut topic.design.topic.name);
            if !is_named {
                topic.assumed.insert(0, format!("This example topic shows the settings of {label}."));
            }
            let origins = elr.iter().cloned().collect();
            let mut subject = Subject::new(*kind, label, topic, origins);
            topic::add(&mut subject, of, &defaults, groups.highest_partition(label), notes);
            brokers.add(&mut subject);
            groups.add(&mut subject.topic);
            health.add(label, of, &mut subject);
            if *kind == Kind::Defaults && !facts.has_broker_file {
                subject.origins.retain(|origin| origin.basis == Basis::Stated && JUDGED.contains(&origin.knob));
            }
            subjects.push(subject);
        }
        excluded.dedup();
        for pattern in options.exclude.iter().filter(|it| !excluded.iter().any(|name| matches_glob(it, name))) {
            notes.general(format!("The exclusion {pattern} matches no topic."));
        }
        if subjects.iter().any(|subject| subject.origin(Knob::Elr).is_some()) {
            environment.assumptions.extend(blank.assumed);
        }
        subjects.extend(producers);
        self.observed = health.findings(&self.files);
        let replicas = health.listings.values().flat_map(|it| it.partitions.values()).flat_map(|it| &it.replicas);
        self.down =
            replicas.copied().filter(|id| !health.alive.contains(id) && !facts.live_brokers.contains(id)).collect();
        self.listings = health.listings;
    }

    fn add_assumptions(&mut self, facts: &Facts) {
        let has = |kind| self.subjects.iter().any(|subject| subject.kind == kind);
        if !has(Kind::Topic) && !facts.has_broker_file {
            return;
        }
        let controller_lacks_min_isr = self.environment.is_before(crate::Version(4, 0)) != Some(true)
            && facts.broker_settings.iter().any(|node| node.is_controller)
            && !facts.broker_settings.iter().any(|node| node.is_controller && node.settings.contains_key(MIN_ISR));
        let lacks_state = facts.topics.values().all(|topic| topic.partitions.is_empty());
        let lacks_internal = !has(Kind::Internal) && !self.excluded.iter().any(|name| is_internal(name));
        let gaps = [
            (!has(Kind::Producer), producer::ASSUMED),
            (lacks_internal, "Kafka's internal topics aren't in the input, so they weren't checked."),
            (
                controller_lacks_min_isr,
                "The brokers' min.insync.replicas is assumed to apply. Enabling eligible leader replicas makes the \
                 controller's value the cluster's default, so set it on the controllers too.",
            ),
            (lacks_state, "The input doesn't show the running cluster, which is assumed to match it."),
        ];
        self.environment.assumptions.extend(gaps.iter().filter(|(applies, _)| *applies).map(|it| it.1.to_owned()));
    }

    /// The subjects that the canvas can show, with their indices. An example stands in if no topic is named.
    pub(crate) fn shown(&self) -> impl Iterator<Item = (usize, &Subject)> {
        let is_example = |index: usize, subject: &Subject| index == 0 && subject.kind != Kind::Producer;
        self.subjects.iter().enumerate().filter(move |(index, it)| it.is_named() || is_example(*index, it))
    }

    pub(crate) fn cluster(&self) -> Cluster {
        let topics: Vec<Topic> = self.shown().map(|(_, subject)| subject.topic.clone()).collect();
        let (unread, others) = self.notes.messages(&self.files);
        let note = |Message { location, text }| Note { place: location.map(|it| (it.file, it.line)), says: text };
        let mut notes: Vec<Note> = unread.into_iter().chain(others).map(note).collect();
        if topics.is_empty() {
            let says = "No topic was found. Try the output of kafka-topics.sh --describe.".to_owned();
            notes.push(Note { place: None, says });
        }
        Cluster { topics, notes }
    }
}

fn is_internal(name: &str) -> bool {
    inventory::INTERNAL.iter().any(|(internal, ..)| *internal == name)
}

/// Only names from Kafka's own table are shown: any other may be a piece of a secret.
fn sum_up_unmodelled(facts: &Facts, notes: &mut Notes) {
    let known = facts.unmodelled.iter().filter(|name| SETTINGS.iter().any(|setting| setting.name == *name));
    // The producer's is a knob.
    let whose =
        |name: &String| if name == "compression.type" { format!("the broker-side {name}") } else { name.clone() };
    let examples: Vec<_> = known.take(3).map(whose).collect();
    let names = match examples.len() {
        _ if facts.unmodelled.is_empty() => return,
        0 => String::new(),
        all if all == facts.unmodelled.len() => format!(": {}", listed(examples)),
        _ => format!(", such as {}", listed(examples)),
    };
    notes.general(format!("The audit doesn't check {}{names}.", count(facts.unmodelled.len(), "other setting")));
}

/// Sets a knob, or notes why it can't. Returns whether it did.
fn set(design: &mut Design, (part, knob): (Part, Knob), fact: &Fact, notes: &mut Notes) -> bool {
    let Err(expected) = design.set(part, knob, &fact.value) else { return true };
    let name = fact.name.as_deref().unwrap_or(knob.name());
    let says = if fact.value.contains(['$', '{', '%', '@']) {
        format!("The value of {name} is unknown, because it depends on something outside the input. Fill it in.")
    } else {
        format!("Skipped this value for {name}. Expected {expected}.")
    };
    if JUDGED.contains(&knob) {
        notes.unread(fact.place, says);
    } else {
        notes.at(fact.place, says);
    }
    false
}
