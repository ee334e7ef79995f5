//! Menus for topics and their partitions.

use kafka_lab::ids::{Endpoint, PartitionId};
use kafka_lab::world::World;

use super::{Row, action, choice, row, words};

pub(super) fn new_topic(world: &World) -> Vec<Row> {
    let taken = world.user_topics();
    let name = words::TOPIC_NAMES.into_iter().find(|name| taken.iter().all(|topic| topic.as_str() != *name));
    let Some(name) = name else { return Vec::new() };
    let replicas = world.brokers.len().min(3);
    let create = |count| action(count, format!("topic {name} partitions={count} replication.factor={replicas}"));
    vec![row(words::PARTITIONS, [1, 2, 3, 6, 12].map(create))]
}

pub(super) fn partition(world: &World, id: PartitionId) -> Vec<Row> {
    let (topic, partitions) = (id.topic, world.partitions_of_users());
    if !partitions.contains(&id) {
        return Vec::new();
    }
    let count = partitions.iter().filter(|other| other.topic == topic).count();
    let crash = world.leader_of(id).map(|(leader, _)| action(words::CRASH_LEADER, format!("crash {leader}")));
    let elections = [(words::ELECT_PREFERRED, "preferred"), (words::ELECT_UNCLEAN, "unclean")]
        .map(|(label, kind)| action(label, format!("elect {kind} partition={id}")));
    let grow = action(words::ADD_PARTITION, format!("topic {topic} partitions={}", count + 1));
    let delete = action(words::DELETE_TOPIC, format!("delete-topic {topic}"));
    let mut rows = vec![
        row("", crash.into_iter().chain(elections)),
        row(format!("{} {topic}", words::TOPIC), [grow, delete]).with_note(words::NO_SHRINKING),
    ];
    let setting = |name: &str, current: String, values: &[&str]| {
        let set = |value: &&str| choice(value, *value == current, format!("config {name}={value} topic={topic}"));
        row(name, values.iter().map(set))
    };
    let known =
        world.active_controller().and_then(|active| world.partition(id).state.known.get(&Endpoint::from(active.id)));
    if let Some(settings) = known.map(|known| known.topic) {
        rows.push(setting("min.insync.replicas", settings.min_in_sync.to_string(), &["1", "2", "3"]));
        let unclean = settings.unclean_elections.to_string();
        rows.push(setting("unclean.leader.election.enable", unclean, &["false", "true"]));
    }
    rows
}
