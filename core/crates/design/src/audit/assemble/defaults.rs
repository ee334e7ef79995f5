//! What a topic inherits from the brokers (Kafka: `ServerTopicConfigSynonyms`, `DynamicBrokerConfig`).

use std::collections::BTreeMap;

use crate::audit::facts::{Facts, Level, Said, Settings};
use crate::audit::note::Notes;
use crate::design::{Design, Knob, Part};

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

/// Under a topic's names. Where brokers disagree, the riskiest value is used.
pub(super) fn of_brokers(facts: &Facts, notes: &mut Notes) -> Settings {
    let mut defaults = Settings::new();
    for (knob, names) in SYNONYMS {
        // For each broker, or for all: the rank of its strongest setting, and the values of that rank.
        let mut strongest: BTreeMap<Option<u32>, (Rank, Vec<Said>)> = BTreeMap::new();
        for (of, (rank, name)) in
            facts.broker_settings.iter().flat_map(|of| names.iter().rev().enumerate().map(move |name| (of, name)))
        {
            let said = of.settings.get(name).map(|said| in_topic_units(name, said));
            let is_valid = |said: &Said| super::set(&mut Design::default(), (Part::Topic, knob), said, notes);
            let Some(said) = said.filter(is_valid) else { continue };
            let rank = (rank, of.level);
            let best = strongest.entry(of.id).or_insert((rank, Vec::new()));
            if rank > best.0 {
                *best = (rank, vec![said]);
            } else if rank == best.0 {
                best.1.push(said);
            }
        }
        let for_all = strongest.remove(&None);
        strongest.retain(|_, (rank, _)| for_all.as_ref().is_none_or(|(shared, _)| *rank >= *shared));
        let for_others = for_all.filter(|_| strongest.len() < facts.broker_ids.len().max(1));
        let values: Vec<Said> = strongest.into_values().chain(for_others).flat_map(|(_, values)| values).collect();
        let Some(riskiest) = values.iter().min_by_key(|said| safety(&said.value)) else { continue };
        if values.iter().any(|said| said.value != riskiest.value) {
            let says = format!("The brokers disagree on {}. This value is the riskiest, so it is used.", knob.name());
            notes.at(riskiest.place, says);
        }
        defaults.insert(knob.name(), riskiest.clone());
    }
    defaults
}

fn in_topic_units(name: &str, said: &Said) -> Said {
    let value = match (name.strip_prefix("log.retention."), said.value.parse::<i64>()) {
        (Some(_), Ok(..0)) => "-1".to_owned(),
        (Some("hours"), Ok(hours)) => hours.saturating_mul(3_600_000).to_string(),
        (Some("minutes"), Ok(minutes)) => minutes.saturating_mul(60_000).to_string(),
        _ => said.value.to_ascii_lowercase(),
    };
    Said { value, place: said.place }
}

/// Small numbers, unclean elections and deletion are the risks.
fn safety(value: &str) -> u64 {
    if value == "true" || value.contains("delete") { 0 } else { value.parse().unwrap_or(u64::MAX) }
}
