//! A listed cluster as a script for the live sandbox, with its own ids, placement, leaders, ISRs and settings.

mod sample;

use std::collections::BTreeSet;

use kafka_lab_model::ids::Rack;
use kafka_lab_sim::command::Script;
use serde::{Deserialize, Serialize};

use crate::assemble::Model;
use crate::design::{Knob, Part};
use crate::facts::Partition;
use crate::listed;
use sample::{Sample, SampledTopic};

const TOPICS_WITH_CLIENTS: usize = 3;
const TIERED: &str = "remote.storage.enable";

#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Rehearsal {
    /// The cluster is as it was listed when the script ends.
    pub script: String,
    /// Its size, and then how else it differs from the real cluster.
    pub notes: Vec<String>,
}

fn join(items: impl IntoIterator<Item = impl ToString>) -> String {
    let items: Vec<_> = items.into_iter().map(|item| item.to_string()).collect();
    if items.is_empty() { "none".to_owned() } else { items.join(",") }
}

fn distinct<'a>(ids: impl Iterator<Item = &'a u32>) -> Vec<u32> {
    let mut seen = BTreeSet::new();
    ids.copied().filter(|id| seen.insert(*id)).collect()
}

/// Includes those that a reassignment is adding, once they are in sync.
fn replicas(partition: &Partition) -> Vec<u32> {
    distinct(partition.replicas.iter().chain(&partition.isr).chain(&partition.leader))
}

impl Rehearsal {
    pub(crate) fn new(model: &Model) -> Option<Self> {
        let sample = Sample::new(model)?;
        let mut rehearsal = Rehearsal { script: "version 4\n".to_owned(), notes: sample.notes.clone() };
        rehearsal.add_cluster(model, &sample);
        let down: Vec<_> = sample.brokers.intersection(&model.down).collect();
        if !down.is_empty() {
            down.iter().for_each(|id| rehearsal.add_line(&format!("crash {id}\nfence {id}")));
            rehearsal.notes.push(format!("A broker that is in sync nowhere is taken to be down: {}.", listed(down)));
        }
        sample.topics.iter().for_each(|topic| rehearsal.add_topic(topic, &model.down));
        rehearsal.add_clients(&sample);
        rehearsal.add_note("The logs start empty. The controller and the placement of internal topics are the lab's.");
        rehearsal.add_note(
            "It runs as Kafka 4.3. Most broker settings, and topic settings that aren't in the input or aren't \
             simulated, have their defaults.",
        );
        Some(rehearsal)
    }

    fn add_line(&mut self, line: &str) {
        self.script.extend([line, "\n"]);
    }

    fn add_note(&mut self, note: &str) {
        if self.notes.iter().all(|other| other != note) {
            self.notes.push(note.to_owned());
        }
    }

    /// The options that this line of a script can take, each after a space.
    fn options<'a>(&mut self, line: &str, options: impl IntoIterator<Item = (&'a str, String)>) -> String {
        let mut text = String::new();
        for (name, value) in options {
            let option = format!(" {name}={value:?}");
            if Script::parse(&format!("version 4\n{line}{text}{option}")).problems.is_empty() {
                text += &option;
            } else {
                self.add_note(&format!("A value of {name} that the lab can't use was replaced by the default."));
            }
        }
        text
    }

    fn add_cluster(&mut self, model: &Model, sample: &Sample<'_>) {
        let size = sample.brokers.len();
        if !sample.brokers.iter().copied().eq((1..).take(size)) {
            self.add_line(&format!("node-ids {}", join(&sample.brokers)));
        }
        let mut options = vec![("elr", sample.topics[0].subject.topic.design.cluster.elr.to_string())];
        let design_of = |label| model.subjects.iter().find(|it| it.label == label).map(|it| &it.topic.design.topic);
        let [offsets, transactions] = ["__consumer_offsets", "__transaction_state"].map(design_of);
        for (name, topic) in
            [("offsets.topic.replication.factor", offsets), ("transaction.state.log.replication.factor", transactions)]
        {
            options.push((name, size.min(topic.map_or(3, |it| it.replication_factor.into())).to_string()));
        }
        options.extend(offsets.map(|it| ("min.insync.replicas", it.min_in_sync.to_string())));
        options.extend(transactions.map(|it| ("transaction.state.log.min.isr", it.min_in_sync.to_string())));
        for name in ["auto.create.topics.enable", "default.replication.factor", "num.partitions"] {
            let stated = model.nodes.iter().filter_map(|node| Some((node.level, node.settings.get(name)?)));
            options.extend(stated.max_by_key(|(level, _)| *level).map(|(_, fact)| (name, fact.value.clone())));
        }
        let is_tiered = sample.topics.iter().any(|it| it.listing.unjudged.contains_key(TIERED));
        options.extend(is_tiered.then(|| ("remote.log.storage.system.enable", "true".to_owned())));
        options.extend(self.racks(sample).map(|racks| ("racks", racks)));
        let line = format!("cluster brokers={size}");
        let options = self.options(&line, options);
        self.add_line(&(line + &options));
    }

    fn racks(&mut self, sample: &Sample<'_>) -> Option<String> {
        let clusters = sample.topics.iter().map(|it| &it.subject.topic.design.cluster).filter(|it| it.rack_aware);
        let zone = |id: &u32| Some(&clusters.clone().flat_map(|it| &it.brokers).find(|it| it.id == *id)?.zone);
        let zones: Vec<_> = sample.brokers.iter().map(zone).collect::<Option<_>>()?;
        if zones.iter().all(|zone| Rack::read(zone).is_some()) {
            return Some(join(zones));
        }
        let letters: Vec<_> = BTreeSet::from_iter(&zones).into_iter().zip('a'..).collect();
        let legend: Vec<_> = letters.iter().map(|(zone, letter)| format!("{letter} is {zone}")).collect();
        self.add_note(&format!("Zone {}.", legend.join(", ")));
        Some(join(zones.iter().filter_map(|zone| Some(letters.iter().find(|it| it.0 == zone)?.1))))
    }

    fn add_topic(&mut self, SampledTopic { subject, listing, numbers }: &SampledTopic<'_>, down: &BTreeSet<u32>) {
        let knobs = Part::Topic.knobs().iter().filter(|it| !matches!(it, Knob::Partitions | Knob::ReplicationFactor));
        let judged = knobs.map(|knob| (knob.name(), subject.topic.design.get(Part::Topic, *knob)));
        let is_of_tiers = |(name, _): &(&str, String)| name.starts_with("remote.") || name.starts_with("local.");
        let (of_tiers, others): (Vec<_>, Vec<_>) = listing.unjudged.clone().into_iter().partition(is_of_tiers);
        let mut settings = self.options("config", judged.chain(others));
        for (index, partition) in numbers.iter().map(|number| &listing.partitions[number]).enumerate() {
            let (replicas, leader) = (replicas(partition), partition.leader.filter(|id| !down.contains(id)));
            let isr = distinct(partition.isr.iter().chain(&leader).filter(|id| leader.is_none() || !down.contains(id)));
            let is_outside = |id: &&u32| replicas.contains(id) && !isr.contains(id);
            let [elr, last_known] =
                [&partition.elr, &partition.last_known_elr].map(|ids| join(distinct(ids.iter().filter(is_outside))));
            if leader.is_some() && replicas.iter().filter(is_outside).any(|id| !down.contains(id)) {
                self.add_note("A replica that is out of sync stays that way until you restart its broker.");
            }
            if partition.is_moving {
                self.add_note("Reassignments don't continue, and new replicas that aren't in sync yet are left out.");
            }
            self.add_line(&format!(
                "partition {}-{index} replicas={} isr={} leader={} elr={elr} last.known.elr={last_known}{}",
                subject.label,
                join(&replicas),
                join(&isr),
                join(leader),
                std::mem::take(&mut settings)
            ));
        }
        if listing.unjudged.contains_key(TIERED) {
            let settings = self.options("config", of_tiers);
            self.add_line(&format!("config topic={}{settings}", subject.label));
        }
    }

    fn add_clients(&mut self, sample: &Sample<'_>) {
        let subjects = || sample.topics.iter().take(TOPICS_WITH_CLIENTS).map(|topic| topic.subject);
        self.add_line("wait 200");
        for (number, subject) in (1..).zip(subjects()) {
            let settings =
                [Knob::Acks, Knob::Idempotence].map(|it| (it.name(), subject.topic.design.get(Part::Producer, it)));
            let (topic, settings) = (&subject.label, self.options("producer p1", settings));
            self.add_line(&format!(
                "producer writer-{number}{settings}\ntraffic writer-{number} rate=5 keys=1000 topic={topic}\n\
                 consumer reader-{number} group.id=app-{number} topic={topic} auto.offset.reset=earliest"
            ));
        }
        self.add_line("wait 4800");
        let topics = listed(subjects().map(|subject| &subject.label));
        self.add_note(&format!("The clients are made up. They write and read 5 records a second in {topics}."));
    }
}
