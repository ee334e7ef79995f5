//! The cluster's brokers, their racks, and whether it has eligible leader replicas.

use std::collections::{BTreeMap, BTreeSet};

use crate::audit::Topic;
use crate::audit::facts::{Facts, legal};
use crate::audit::note::{Notes, listed};
use crate::design::{BROKERS_MOST, Broker, Knob};
use crate::words::count;

pub(super) struct Brokers<'a> {
    ids: &'a BTreeSet<u32>,
    racks: BTreeMap<u32, String>,
    /// The racks to spread brokers over if the input has no ids at all.
    zones: Vec<String>,
}

impl<'a> Brokers<'a> {
    pub(super) fn new(facts: &'a Facts, notes: &mut Notes) -> Brokers<'a> {
        let (mut racks, mut zones) = (BTreeMap::new(), BTreeSet::new());
        for of in &facts.broker_settings {
            let Some(said) = of.settings.get("broker.rack").filter(|said| !said.value.is_empty()) else { continue };
            let rack = legal(&said.value);
            match of.id {
                _ if said.value.contains(['$', '{']) => notes.at(said.place, "Skipped a placeholder for a rack."),
                Some(id) => {
                    if racks.insert(id, rack.clone()).is_some_and(|before| before != rack) {
                        notes.at(said.place, format!("Broker {id} had a different rack earlier. The new one is used."));
                    }
                }
                None if facts.broker_ids.is_empty() => _ = zones.insert(rack),
                None => notes.at(said.place, "Skipped this rack, because no node.id says which broker is in it."),
            }
        }
        Brokers { ids: &facts.broker_ids, racks, zones: zones.into_iter().take(BROKERS_MOST.into()).collect() }
    }

    pub(super) fn add(&self, topic: &mut Topic) {
        let ids = self.ids_for(topic);
        let mut zones = self.zones.iter().cycle();
        let racks: Vec<_> = ids.into_iter().map(|id| (id, self.racks.get(&id).or(zones.next()))).collect();
        let without: Vec<u32> = racks.iter().filter(|(_, rack)| rack.is_none()).map(|(id, _)| *id).collect();
        let is_aware = without.is_empty();
        let zone = |rack: Option<&String>| rack.filter(|_| is_aware).map_or("A", String::as_str).to_owned();
        topic.design.cluster.brokers = racks.iter().map(|&(id, rack)| Broker { id, zone: zone(rack) }).collect();
        topic.design.cluster.rack_aware = is_aware;
        if !self.zones.is_empty() {
            topic.assumed.push(format!("The cluster is assumed to have no racks besides {}.", listed(&self.zones)));
            topic.guessed.push(Knob::Zones);
        } else if self.racks.is_empty() {
            topic.assumed.push("The input names no racks, so all brokers are assumed to be in one zone.".to_owned());
        } else if !is_aware {
            topic
                .assumed
                .push(format!("Some brokers have no known rack ({}), so one zone is assumed.", listed(without)));
        }
    }

    /// Those that the input names, but enough for the topic's replicas and no more than a design can have.
    fn ids_for(&self, topic: &mut Topic) -> BTreeSet<u32> {
        let most = usize::from(BROKERS_MOST);
        let mut ids: BTreeSet<u32> = self.ids.iter().copied().take(most).collect();
        if self.ids.len() > most {
            let used: BTreeSet<u32> = topic.design.topic.assignment.iter().flatten().copied().collect();
            if (1..=most).contains(&used.len()) {
                ids = used;
                topic.assumed.push("The cluster is large, so only this topic's brokers are shown.".to_owned());
            } else {
                topic.design.topic.assignment.clear();
                topic.assumed.push(format!("The canvas shows only {most} brokers, and places the replicas itself."));
            }
        }
        let needed = usize::from(topic.design.topic.replication_factor).max(self.zones.len());
        if ids.len() < needed {
            ids.extend((1..).filter(|id| !self.ids.contains(id)).take(needed - ids.len()));
            topic.assumed.push(format!("The cluster is assumed to have {}.", count(needed, "broker")));
        }
        ids
    }
}

pub(super) fn add_elr(topic: &mut Topic, facts: &Facts) {
    topic.design.cluster.elr = facts.elr.unwrap_or(!facts.hints_at_no_elr);
    if facts.elr.is_none() {
        let state = if facts.hints_at_no_elr { "off" } else { "on" };
        let check = "To be sure, add the output of kafka-features.sh describe.";
        topic.assumed.push(format!("Eligible leader replicas are assumed to be {state}. {check}"));
        topic.guessed.push(Knob::Elr);
    }
}
