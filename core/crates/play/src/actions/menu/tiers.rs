//! Menus for the remote store and for tiered topics.

use super::{Row, action, choice, duration, lines, row, words};
use crate::ids::{BrokerId, ConsumerIndex, PartitionId, TopicName};
use crate::world::World;

pub(super) fn store(world: &World) -> Vec<Row> {
    if !world.has_remote_storage() {
        return Vec::new();
    }
    let store = world.features().map(|it| it.store).unwrap_or_default();
    let state = |(label, word, is_up)| choice(label, is_up == store.is_up, format!("remote-store {word}"));
    let latency = |ms| choice(duration(ms), ms == store.latency_ms, format!("remote-store up latency.ms={ms}"));
    let mut rows = vec![row(words::REMOTE_STORE, [(words::UP, "up", true), (words::DOWN, "down", false)].map(state))];
    let latencies = row(words::STORE_LATENCY, [100, 400, 2_000].map(latency)).with_note(words::STORE_LATENCY_NOTE);
    rows.extend(store.is_up.then_some(latencies));
    rows
}

pub(super) fn topic(world: &World, topic: TopicName) -> Vec<Row> {
    let config = |settings: &str| format!("config {settings} topic={topic}");
    let Some(current) = world.tier_config(topic) else {
        let enable = config("remote.storage.enable=true local.retention.ms=5000 segment.ms=5000");
        return Vec::from_iter(world.has_remote_storage().then(|| row("", [action(words::ENABLE_TIERS, enable)])));
    };
    let keep = |(label, ms): (String, i64)| {
        choice(label, ms == current.local_retention_ms, config(&format!("local.retention.ms={ms}")))
    };
    let times = [5_000, 20_000].map(|ms| (duration(ms), ms.into())).into_iter().chain([(words::AS_TOTAL.into(), -2)]);
    vec![row("local.retention.ms", times.map(keep))]
}

/// Adds a broker to the replicas of one of the first few tiered partitions that it lacks.
pub(super) fn new_replicas(world: &World, broker: BrokerId) -> Row {
    let add = |id: PartitionId| {
        world.tier_config(id.topic)?;
        let replicas = &crate::cluster::metadata(world.partition(id))?.partition.replicas;
        let all: Vec<_> = replicas.iter().chain([&broker]).map(ToString::to_string).collect();
        (!replicas.contains(&broker)).then(|| action(id, format!("reassign {} partition={id}", all.join(","))))
    };
    row(words::ADD_REPLICA, world.partitions_of_users().into_iter().filter_map(add).take(6))
}

/// Sends a consumer back to the records that only the store or the disk has.
pub(super) fn replay(world: &World, id: ConsumerIndex) -> Row {
    let seeks = world.places(id).filter_map(|(partition, _)| {
        let is_costly = world.tier_config(partition.topic).is_some() || crate::queries::has_page_cache(world);
        let log = &world.leader_of(partition).filter(|_| is_costly)?.1.log;
        Some(format!("seek {id} offset={} partition={partition}", log.log_start))
    });
    row("", [action(words::REPLAY, lines(seeks))])
}
