//! Which topics there are to judge: those that the input shows, and those that its brokers will create.

use std::borrow::Cow;

use super::groups::Groups;
use crate::facts::{CONTROLLER_REPLICAS, Fact, Facts, Settings, TopicFacts, same_values};
use crate::note::{Notes, listed};
use crate::subject::{JUDGED, Kind};

/// Each internal topic, with the broker settings for its replication factor and its minimum ISR.
pub(super) const INTERNAL: [(&str, &str, &str); 3] = [
    ("__consumer_offsets", "offsets.topic.replication.factor", ""),
    ("__transaction_state", "transaction.state.log.replication.factor", "transaction.state.log.min.isr"),
    (
        "__share_group_state",
        "share.coordinator.state.topic.replication.factor",
        "share.coordinator.state.topic.min.isr",
    ),
];

pub(super) type Entry<'a> = (Kind, &'a str, Cow<'a, TopicFacts>);

fn created<'a>(settings: Settings) -> Cow<'a, TopicFacts> {
    Cow::Owned(TopicFacts { created: Some(settings), ..TopicFacts::default() })
}

pub(super) fn list<'a>(
    facts: &'a Facts,
    groups: &Groups<'a>,
    defaults: &Settings,
    notes: &mut Notes,
) -> Vec<Entry<'a>> {
    let kind = |name| if super::is_internal(name) { Kind::Internal } else { Kind::Topic };
    let mut entries = Vec::new();
    for (name, topic) in &facts.topics {
        entries.push((kind(name), name.as_str(), Cow::Borrowed(topic)));
        // A declaration that differs from the running topic will be applied, or is meant for another environment.
        let differs = |declared: &&Settings| match (&topic.described, &topic.created) {
            (Some(live), _) => JUDGED.iter().any(|knob| {
                let [declared, live] = [declared, live].map(|it| it.get(knob.name()).map(|fact| &fact.value));
                declared.is_some() && declared != live
            }),
            (None, first) => first.as_ref().is_some_and(|first| !same_values(first, declared)),
        };
        entries
            .extend(topic.declared.iter().filter(differs).map(|it| (kind(name), name.as_str(), created(it.clone()))));
    }
    let only_read: Vec<&str> = groups.topics().filter(|name| !facts.topics.contains_key(*name)).collect();
    if entries.is_empty() {
        entries.extend(only_read.into_iter().map(|name| (kind(name), name, Cow::default())));
    } else if !only_read.is_empty() {
        notes.general(format!("Groups also read {}, which the input doesn't describe.", listed(only_read)));
    }
    entries.extend(facts.unnamed.iter().map(|(label, it)| (Kind::Unnamed, label.as_str(), created(it.clone()))));
    if defaults.contains_key(CONTROLLER_REPLICAS) {
        entries.push((
            Kind::Unnamed,
            "topics that Streams or an admin client creates without a factor",
            Cow::default(),
        ));
    }
    let has_brokers = facts.has_broker_file || !facts.broker_ids.is_empty() || !facts.broker_settings.is_empty();
    let says_anything = has_brokers || !facts.producers.is_empty() || !facts.groups.is_empty() || facts.elr.is_some();
    if facts.has_broker_file || !defaults.is_empty() || (entries.is_empty() && says_anything) {
        entries.push((Kind::Defaults, "new topics", Cow::default()));
    }
    for (name, replicas, min_isr) in INTERNAL.into_iter().filter(|(name, ..)| !facts.topics.contains_key(*name)) {
        let Some(place) = defaults.get(replicas).or(defaults.get(min_isr)).map(|fact| fact.place) else { continue };
        let setting = |name: &'static str, default| {
            defaults.get(name).cloned().unwrap_or_else(|| Fact {
                broker_setting: Some(name),
                ..Fact::new(default, place).assumed().named(name)
            })
        };
        let fixed = |value| Fact::default_of("fixed by Kafka", value, place);
        let mut settings = Settings::from_iter([("replication.factor", setting(replicas, "3"))]);
        if !min_isr.is_empty() {
            settings.insert("min.insync.replicas", setting(min_isr, "2"));
        }
        if name == "__transaction_state" {
            settings.insert("unclean.leader.election.enable", fixed("false"));
        }
        if name != "__share_group_state" {
            settings.insert("cleanup.policy", fixed("compact"));
        }
        entries.push((Kind::Internal, name, created(settings)));
    }
    entries.sort_by_key(|(kind, ..)| *kind);
    entries
}
