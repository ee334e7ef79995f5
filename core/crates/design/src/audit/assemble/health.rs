//! What is wrong with a topic's partitions right now. Each is named once, under the worst that applies to it.

use crate::audit::facts::{Partition, TopicFacts};
use crate::audit::note::listed;
use crate::design::Topic;

pub(super) fn of(facts: &TopicFacts, topic: &Topic) -> Vec<String> {
    const STATES: [&str; 4] = [
        "offline, with no leader",
        "below min.insync.replicas, so writes with acks=all are refused",
        "under-replicated",
        "being reassigned",
    ];
    let state = |partition: &Partition| {
        let Partition { has_leader, replicas, in_sync, is_moving, .. } = partition;
        let needed = replicas.len().min(topic.min_in_sync.into());
        [!has_leader, *in_sync < needed, *in_sync < replicas.len(), *is_moving].iter().position(|applies| *applies)
    };
    let sentence = |(place, words)| {
        let in_state = facts.partitions.iter().filter(|(_, partition)| state(partition) == Some(place));
        match in_state.map(|(number, _)| number).collect::<Vec<_>>().as_slice() {
            [] => None,
            [one] => Some(format!("Partition {one} is {words}.")),
            several => Some(format!("Partitions {} are {words}.", listed(several))),
        }
    };
    STATES.into_iter().enumerate().filter_map(sentence).collect()
}
