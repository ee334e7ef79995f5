//! After launch, the topic has records in it, so a change to the design is a migration.

use super::{Knob, Part, Sizing};
use crate::rules::partition_for_key::partition_for_key;

/// This many values of a key are tried to find one that changes its partition.
pub(super) const VALUES_TRIED: u64 = 1_000;

/// What it takes to get from the launched design to the current one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Migration {
    /// No key changes its partition.
    InPlace,
    /// Invariant: not empty.
    MovesKeys(Vec<KeyMove>),
    /// Kafka can't do it, for this reason.
    Refused(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyMove {
    pub part: Part,
    pub knob: Knob,
    /// Without a full stop.
    pub says: String,
}

impl Migration {
    /// `launched` has the workload from before the surprise, so clients that came later have moved nothing.
    #[must_use]
    pub fn between(launched: &Sizing, now: &Sizing) -> Migration {
        let (old, new) = (&launched.design, &now.design);
        let (before, after) = (old.topic.partitions, new.topic.partitions);
        if after < before {
            return Migration::Refused(format!(
                "Kafka can't remove partitions, and this topic launched with {before}."
            ));
        }
        let changed = |knob: Knob| {
            let (from, to) = (old.label(Part::Producer, knob), new.label(Part::Producer, knob));
            let says =
                format!("Changing the {} from {from} to {to} sends new records to other partitions", knob.name());
            (from != to && after > 1).then_some(KeyMove { part: Part::Producer, knob, says })
        };
        let grown = now.key().and_then(|key| {
            (0..key.values?.min(VALUES_TRIED)).map(|number| key.value(number)).find_map(|value| {
                let [from, to] = [before, after].map(|count| partition_for_key(value.as_bytes(), count.into()));
                let (from, to) = from.zip(to).filter(|(from, to)| from != to)?;
                let says =
                    format!("Going from {before} to {after} partitions moves {value} from partition {from} to {to}");
                Some(KeyMove { part: Part::Topic, knob: Knob::Partitions, says })
            })
        });
        let rekeyed = changed(Knob::Key).filter(|_| launched.key().is_some_and(|key| key.values.is_some()));
        let rehashed = changed(Knob::Partitioner).filter(|_| launched.workload.librdkafka && now.key().is_some());
        let moves: Vec<_> = [grown, rekeyed, rehashed].into_iter().flatten().collect();
        if moves.is_empty() { Migration::InPlace } else { Migration::MovesKeys(moves) }
    }
}
