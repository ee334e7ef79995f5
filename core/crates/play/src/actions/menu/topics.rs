//! Menus for topics and their partitions.

use crate::command::{CleanupPolicy, LogSettings};
use crate::ids::{Endpoint, PartitionId, TopicName};
use crate::world::World;

use super::{Row, action, choice, lines, row, words};

pub fn unused_topic_name(world: &World) -> Option<&'static str> {
    let taken = world.user_topics();
    words::TOPIC_NAMES.into_iter().find(|name| taken.iter().all(|topic| topic.as_str() != *name))
}

pub(super) fn new_topic(world: &World) -> Vec<Row> {
    let Some(name) = unused_topic_name(world) else { return Vec::new() };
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
    rows.extend(super::tiers::topic(world, topic));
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
    rows.extend(known.into_iter().flat_map(|known| cleanup(world, topic, known.log.unwrap_or_default())));
    rows
}

/// Kafka only cleans closed segments, so the quick policies also close one every five seconds.
fn cleanup(world: &World, topic: TopicName, current: LogSettings) -> [Row; 2] {
    let default = LogSettings::default();
    let set = |label, is_current, settings: &str| choice(label, is_current, format!("config {settings} topic={topic}"));
    let delete = |label, retention_ms, segment_ms| {
        let is_current = (current.cleanup, current.retention_ms) == (CleanupPolicy::Delete, retention_ms);
        set(label, is_current, &format!("cleanup.policy=delete retention.ms={retention_ms} segment.ms={segment_ms}"))
    };
    let compacts = current.cleanup == CleanupPolicy::Compact;
    let policies = [
        delete(words::KEEP_A_WEEK, default.retention_ms, default.segment_ms),
        delete(words::KEEP_BRIEFLY, 5_000, 5_000),
        set(words::COMPACT, compacts, "cleanup.policy=compact segment.ms=5000 min.cleanable.dirty.ratio=0.01"),
    ];
    let may_delete = !compacts && (current.retention_ms < default.retention_ms || current.retention_bytes >= 0);
    let partitions = world.partitions_of_users().into_iter().filter(|id| may_delete && id.topic == topic);
    let checks = partitions.filter_map(|id| Some(format!("check-retention {} partition={id}", world.leader_of(id)?.0)));
    [
        row(words::CLEANUP, policies).with_note(words::CLEANUP_NOTE),
        row("", [action(words::CHECK_RETENTION, lines(checks))]),
    ]
}
