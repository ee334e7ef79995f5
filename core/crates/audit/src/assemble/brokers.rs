//! The cluster's brokers and their racks.

use std::collections::{BTreeMap, BTreeSet};

use crate::design::{BROKERS_MOST, Broker, Knob};
use crate::facts::{Facts, legal};
use crate::note::{Notes, Place, listed};
use crate::subject::{Origin, Subject};
use crate::words::count;
use crate::{Basis, Topic};

pub(super) struct Brokers<'a> {
    ids: &'a BTreeSet<u32>,
    racks: BTreeMap<u32, String>,
    /// The racks to spread brokers over if the input has no ids at all.
    zones: Vec<String>,
    /// Where the racks are given, if they are all there.
    place: Option<Place>,
    deployed: usize,
}

impl<'a> Brokers<'a> {
    pub(super) fn new(facts: &'a Facts, notes: &mut Notes) -> Brokers<'a> {
        let (mut racks, mut zones) = (BTreeMap::new(), BTreeSet::new());
        for of in &facts.broker_settings {
            let Some(fact) = of.settings.get("broker.rack").filter(|fact| !fact.value.is_empty()) else { continue };
            let rack = legal(&fact.value);
            match of.id {
                _ if fact.value.contains(['$', '{']) => notes.at(fact.place, "Skipped a placeholder for a rack."),
                Some(id) => {
                    if racks.insert(id, rack.clone()).is_some_and(|before| before != rack) {
                        notes.at(fact.place, format!("Broker {id} had a different rack earlier. The new one is used."));
                    }
                }
                None if facts.broker_ids.is_empty() => _ = zones.insert(rack),
                None => notes.at(fact.place, "Skipped this rack, because no node.id says which broker is in it."),
            }
        }
        let mut place =
            facts.broker_settings.iter().find_map(|it| Some(it.id.and(it.settings.get("broker.rack"))?.place));
        if let Some((count, given)) = facts.zones.filter(|_| facts.broker_ids.is_empty()) {
            (zones, place) = (('A'..='Z').take(count).map(String::from).collect(), Some(given));
        }
        let zones = zones.into_iter().take(BROKERS_MOST.into()).collect();
        Brokers { ids: &facts.broker_ids, racks, zones, place, deployed: facts.deployed_brokers() }
    }

    pub(super) fn add(&self, Subject { topic, origins, .. }: &mut Subject) {
        let ids = self.ids_for(topic);
        let mut zones = self.zones.iter().cycle();
        let racks: Vec<_> = ids.into_iter().map(|id| (id, self.racks.get(&id).or(zones.next()))).collect();
        let without: Vec<u32> = racks.iter().filter(|(_, rack)| rack.is_none()).map(|(id, _)| *id).collect();
        let is_aware = without.is_empty();
        let zone = |rack: Option<&String>| rack.filter(|_| is_aware).map_or("A", String::as_str).to_owned();
        topic.design.cluster.brokers = racks.iter().map(|&(id, rack)| Broker { id, zone: zone(rack) }).collect();
        topic.design.cluster.rack_aware = is_aware;
        if is_aware && self.place.is_some() {
            origins.push(Origin::new(Knob::Zones, Basis::Stated, self.place));
        } else if !self.zones.is_empty() {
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
        let needed =
            usize::from(topic.design.topic.replication_factor).max(self.zones.len()).max(self.deployed.min(most));
        if ids.len() < needed {
            ids.extend((1..).filter(|id| !self.ids.contains(id)).take(needed - ids.len()));
            topic.assumed.push(format!("The cluster is assumed to have {}.", count(needed, "broker")));
        }
        ids
    }
}
