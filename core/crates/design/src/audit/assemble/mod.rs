//! From facts to designs: what all topics share is worked out once, and then each topic is added to it.

mod brokers;
mod defaults;
mod groups;
mod health;
mod producer;
mod topic;

use std::collections::BTreeMap;

use super::Topic;
use super::facts::{Facts, Said, TopicFacts};
use super::note::{Notes, listed};
use crate::design::{Design, Knob, Part};
use crate::settings::SETTINGS;
use crate::words::count;

/// Each topic has its own copy of the brokers and groups, so this bounds the memory.
const TOPICS_MOST: usize = 20_000;

pub(super) fn topics(facts: &Facts, notes: &mut Notes) -> Vec<Topic> {
    let mut shared = Topic { design: Design::default(), assumed: Vec::new(), health: Vec::new(), guessed: Vec::new() };
    brokers::add_elr(&mut shared, facts);
    let mut internal = shared.clone();
    internal.design.producer = producer::of_internal_topics();
    producer::add(&mut shared, facts, notes);
    let defaults = defaults::of_brokers(facts, notes);
    let (brokers, groups) = (brokers::Brokers::new(facts, notes), groups::Groups::new(facts, notes));
    let undescribed = TopicFacts::default();
    let mut named: BTreeMap<&str, _> = facts.topics.iter().map(|(name, topic)| (name.as_str(), topic)).collect();
    let only_read: Vec<&str> = groups.topics().filter(|name| !named.contains_key(name)).collect();
    if named.is_empty() {
        named.extend(only_read.into_iter().map(|name| (name, &undescribed)));
    } else if !only_read.is_empty() {
        notes.general(format!("Groups also read {}, which the input doesn't describe.", listed(only_read)));
    }
    if named.len() > TOPICS_MOST {
        notes.general(format!("Only the first {} were read.", count(TOPICS_MOST, "topic")));
    }
    let example = TopicFacts {
        created: facts.has_broker_file.then(BTreeMap::new),
        configured: Some(facts.nameless.clone()).filter(|settings| !settings.is_empty()),
        ..TopicFacts::default()
    };
    if named.is_empty() && says_anything(facts) {
        shared.assumed.insert(0, "The input names no topic, so an example topic is shown.".to_owned());
        named.insert("example", &example);
    } else {
        for (name, said) in &facts.nameless {
            notes.at(said.place, format!("Skipped {name}, because it isn't clear which topic it belongs to."));
        }
    }
    let mut topics = Vec::new();
    for (name, of) in named.into_iter().take(TOPICS_MOST) {
        let mut topic = if is_internal(name) { internal.clone() } else { shared.clone() };
        name.clone_into(&mut topic.design.topic.name);
        topic::add(&mut topic, of, &defaults, groups.highest_partition(name), notes);
        brokers.add(&mut topic);
        groups.add(&mut topic);
        topic.health = health::of(of, &topic.design.topic);
        topics.push(topic);
    }
    topics.sort_by_key(|topic| is_internal(&topic.design.topic.name));
    sum_up_unmodelled(facts, notes);
    if topics.is_empty() {
        notes.general("No topic was found. Try the output of kafka-topics.sh --describe.".to_owned());
    }
    topics
}

fn says_anything(facts: &Facts) -> bool {
    let has_brokers = facts.has_broker_file || !facts.broker_ids.is_empty() || !facts.broker_settings.is_empty();
    let has_clients = !facts.producers.is_empty() || !facts.groups.is_empty();
    has_brokers || has_clients || facts.elr.is_some() || !facts.nameless.is_empty()
}

fn is_internal(name: &str) -> bool {
    ["__consumer_offsets", "__transaction_state", "__share_group_state"].contains(&name)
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
    notes.general(format!("The canvas doesn't model {}{names}.", count(facts.unmodelled.len(), "other setting")));
}

/// Sets a knob, or notes why it can't. Returns whether it did.
fn set(design: &mut Design, (part, knob): (Part, Knob), said: &Said, notes: &mut Notes) -> bool {
    let Err(expected) = design.set(part, knob, &said.value) else { return true };
    notes.at(said.place, format!("Skipped this value for {}. The canvas expects {expected}.", knob.name()));
    false
}
