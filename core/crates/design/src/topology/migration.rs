//! After launch, the topics have records in them, so a change to the design is a migration.

use super::{NodeId, System};
use crate::design::attack::order::VALUES_TRIED;
use crate::design::{Hop, Knob, Part};
use crate::rules::partition_for_key::partition_for_key;

impl System {
    /// Why the launched design can't be turned into this one, if it can't.
    #[must_use]
    pub fn migration_refusal(&self, launched: &System) -> Option<String> {
        launched
            .topology
            .topics
            .iter()
            .find_map(|old| {
                let (name, partitions) = (&old.name, old.partitions);
                match self.topology.topics.iter().find(|new| new.name == *name) {
                    None => Some(format!(
                        "Topic {name} is in production. Kafka can't rename it, and deleting it would lose its \
                     records."
                    )),
                    Some(new) if new.partitions < partitions => {
                        Some(format!("Kafka can't remove partitions, and {name} launched with {partitions}."))
                    }
                    Some(_) => None,
                }
            })
            .or_else(|| {
                let [old, new] = [launched.first_hop()?, self.first_hop()?].map(|hop| &hop.design.topic.name);
                (old != new).then(|| {
                    format!(
                        "The source launched with topic {old}. Moving it to another needs a cutover, which the canvas \
                     doesn't model."
                    )
                })
            })
    }

    /// The first worker on this route that has no offsets in a launched topic, and so reads it from the start.
    pub(super) fn new_reader(&self, launched: &System, route: &[NodeId]) -> Option<usize> {
        let steps = route.windows(2).filter_map(|pair| Some((self.hop(pair[0].topic()?)?, pair[1].worker()?)));
        let mut new = steps.filter(|(hop, worker)| {
            let group = &self.topology.workers[*worker].group;
            // A share group and a consumer group don't inherit each other's progress.
            let is_shared = self.topology.is_share_group(NodeId::Worker(*worker));
            let changed_type = launched.sizings.iter().any(|it| it.design.features.is_share_group(group)) != is_shared;
            launched.same_hop(hop).is_some_and(|old| changed_type || old.design.group_named(&group.name).is_none())
        });
        new.next().map(|(_, worker)| worker)
    }

    pub(super) fn same_hop(&self, hop: &Hop) -> Option<&Hop> {
        self.sizings.iter().find(|it| it.design.topic.name == hop.design.topic.name)
    }
}

/// A change that sends a key's new records to another partition.
pub(super) struct KeyMove {
    pub part: Part,
    pub knob: Knob,
    /// Without a full stop.
    pub says: String,
}

impl KeyMove {
    /// `launched` has the workload from before the surprise, so clients that came later have moved nothing.
    pub(super) fn between(launched: &Hop, now: &Hop) -> Vec<KeyMove> {
        let (old, new) = (&launched.design, &now.design);
        let (before, after) = (old.topic.partitions, new.topic.partitions);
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
        [grown, rekeyed, rehashed].into_iter().flatten().collect()
    }
}
