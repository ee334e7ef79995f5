//! What a topic inherits from the brokers (Kafka: `ServerTopicConfigSynonyms`, `DynamicBrokerConfig`).

use std::collections::BTreeMap;

use super::Environment;
use super::inventory::INTERNAL;
use crate::design::{Design, Knob, Part};
use crate::facts::{BrokerSettings, CONTROLLER_REPLICAS, DEFAULT_REPLICAS, Fact, Facts, Level, Settings};
use crate::note::{Notes, Place};
use crate::platform::Platform;
use crate::subject::JUDGED;
use crate::{Basis, Options, Provider, Version};

/// A broker's names for each knob. The first that is set counts, at whatever level.
const SYNONYMS: [(Knob, &[&str]); 7] = [
    (Knob::Partitions, &["num.partitions"]),
    (Knob::ReplicationFactor, &["default.replication.factor"]),
    (Knob::MinInSync, &["min.insync.replicas"]),
    (Knob::UncleanElections, &["unclean.leader.election.enable"]),
    (Knob::Cleanup, &["log.cleanup.policy"]),
    (Knob::Retention, &["log.retention.ms", "log.retention.minutes", "log.retention.hours"]),
    (Knob::DeleteRetention, &["log.cleaner.delete.retention.ms"]),
];

/// That of a setting's name among its synonyms, and then its level. The greater one counts.
type Rank = (usize, Level);

/// Fills in what each complete broker configuration leaves out.
pub(super) fn add_platform_defaults(facts: &mut Facts, environment: &Environment, options: &Options) {
    let managed = match environment.provider {
        Some(Provider::Msk) => Some(Platform::Msk { zones: Some(3), unclean_elections: Some(true) }),
        Some(Provider::ConfluentCloud) => Some(Platform::ConfluentCloud),
        _ => None,
    };
    let defaults = |platform: Platform, place| {
        let defaults = platform.defaults(environment.version);
        defaults.map(move |(name, value)| (name, Fact::default_of(platform.remark(), value, place)))
    };
    for broker in &mut facts.broker_settings {
        let Some((found, place)) = broker.platform else { continue };
        let platform = match (options.provider, found) {
            (None, _) | (Some(Provider::Msk), Platform::Msk { .. }) => found,
            (Some(_), _) => managed.unwrap_or(Platform::Apache),
        };
        defaults(platform, place).for_each(|(name, fact)| _ = broker.settings.entry(name).or_insert(fact));
    }
    if let Some(platform) = managed.filter(|_| facts.broker_settings.iter().all(|it| it.platform.is_none())) {
        // An MSK cluster may have a custom configuration that the input lacks.
        let has_file =
            options.provider.is_some() && facts.broker_settings.iter().any(|broker| broker.level == Level::File);
        let is_known = has_file || platform == Platform::ConfluentCloud;
        facts.has_broker_file |= has_file;
        let defaults = defaults(platform, facts.provider.map_or(Place::NONE, |(_, place)| place));
        let settings = defaults.map(|(name, fact)| (name, if is_known { fact } else { fact.assumed() })).collect();
        facts.broker_settings.push(BrokerSettings {
            is_controller: false,
            id: None,
            level: Level::Default,
            platform: None,
            settings,
        });
    }
}

/// Under a topic's names, except for the settings of internal topics.
pub(super) fn of_brokers(facts: &Facts, environment: &Environment, notes: &mut Notes) -> Settings {
    let mut defaults = Settings::default();
    for (knob, names) in SYNONYMS {
        defaults.extend(effective(facts, knob, names, notes).map(|fact| (knob.name(), fact)));
    }
    if let Some(fact) = effective(facts, Knob::ReplicationFactor, &[CONTROLLER_REPLICAS], notes) {
        // In 4.3, a broker that doesn't set it leaves the choice to the controller (`AutoTopicCreationManager`).
        let defers = environment.is_before(Version(4, 3)) == Some(false);
        if defers
            && facts
                .broker_settings
                .iter()
                .filter_map(|it| it.settings.get(DEFAULT_REPLICAS))
                .all(|it| it.basis != Basis::Stated)
        {
            defaults.insert(Knob::ReplicationFactor.name(), fact.clone());
        }
        defaults.insert(CONTROLLER_REPLICAS, fact);
    }
    for (_, replicas, min_isr) in INTERNAL {
        for (knob, name) in [(Knob::ReplicationFactor, replicas), (Knob::MinInSync, min_isr)] {
            defaults.extend(effective(facts, knob, &[name], notes).map(|fact| (name, fact)));
        }
    }
    defaults
}

/// Where brokers disagree, the riskiest value is used.
fn effective(facts: &Facts, knob: Knob, names: &[&'static str], notes: &mut Notes) -> Option<Fact> {
    // For each broker, or for all: the rank of its strongest setting, and the values of that rank.
    let mut strongest: BTreeMap<Option<u32>, (Rank, Vec<Fact>)> = BTreeMap::new();
    for broker in &facts.broker_settings {
        for (priority, name) in names.iter().rev().enumerate() {
            let Some(fact) = broker.settings.get(name).map(|fact| in_topic_units(name, fact)) else { continue };
            let rank = (priority, broker.level);
            let best = strongest.entry(broker.id).or_insert((rank, Vec::new()));
            if rank > best.0 {
                *best = (rank, vec![fact]);
            } else if rank == best.0 {
                best.1.push(fact);
            }
        }
    }
    let shared = strongest.remove(&None);
    strongest.retain(|_, (rank, _)| shared.as_ref().is_none_or(|(shared, _)| *rank >= *shared));
    let overriding = |shared: &Rank| strongest.values().filter(|(rank, _)| rank > shared).count();
    let shared = shared.filter(|(rank, _)| overriding(rank) < facts.broker_ids.len().max(1));
    let values = strongest.into_values().chain(shared).flat_map(|(_, values)| values);
    let (valid, invalid): (Vec<_>, Vec<_>) =
        values.partition(|fact| super::set(&mut Design::default(), (Part::Topic, knob), fact, notes));
    let Some(riskiest) = valid.iter().min_by_key(|fact| (safety(knob, &fact.value), fact.basis)) else {
        return invalid.into_iter().next().filter(|_| JUDGED.contains(&knob));
    };
    if valid.iter().any(|fact| fact.value != riskiest.value) {
        let says = format!("The brokers disagree on {}. This value is the riskiest, so it is used.", names[0]);
        notes.at(riskiest.place, says);
    }
    Some(Fact { broker_setting: Some(names[0]), ..riskiest.clone() })
}

fn in_topic_units(name: &str, fact: &Fact) -> Fact {
    let value = match (name.strip_prefix("log.retention."), fact.value.parse::<i64>()) {
        (Some(_), Ok(..0)) => "-1".to_owned(),
        (Some("hours"), Ok(hours)) => hours.saturating_mul(3_600_000).to_string(),
        (Some("minutes"), Ok(minutes)) => minutes.saturating_mul(60_000).to_string(),
        _ => fact.value.to_ascii_lowercase(),
    };
    Fact { value, ..fact.clone() }.named(name)
}

/// Small numbers, unclean elections and deletion are the risks. So is a minimum ISR above 2, which stops writes sooner.
fn safety(knob: Knob, value: &str) -> u64 {
    match value {
        "2" if knob == Knob::MinInSync => u64::MAX,
        _ if value == "true" || value.contains("delete") => 0,
        _ => value.parse().unwrap_or(u64::MAX),
    }
}
