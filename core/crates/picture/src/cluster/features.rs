//! What share groups, tiered storage and follower reads change in a cluster's picture.

use std::collections::BTreeSet;

use kafka_lab_sim::features::{ShareConsumer, ShareProgress};

use super::{
    Backlog, Census, Client, ClusterState, Entity, Group, Health, KeyHash, LagCounter, Node, Note, RECORDS_MAX,
    ReplicaRole, ReplicaRow, Source, abbreviate, readable_replica, zone_label,
};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupIndex, PartitionId};
use crate::lag::ShareLag;
use crate::queries::{records_from, share_assignment};
use crate::world::World;

/// Leaves out the partitions that the group has finished.
fn open_share_lags(census: &Census, world: &World, group: &str) -> Vec<ShareLag> {
    let all = world.features().into_iter().flat_map(|it| &it.share_partitions);
    let open = all.filter(|((name, id), ShareProgress { window, .. })| {
        let has_more = census.entry(*id).is_some_and(|entry| window.start_offset() < entry.high_watermark);
        **name == *group && census.lists(*id) && (has_more || window.records().next().is_some())
    });
    open.map(|((_, id), progress)| ShareLag::new(world, *id, progress)).collect()
}

pub(super) fn share_lag(census: &Census, world: &World) -> i64 {
    let groups = world.features().into_iter().flat_map(|it| it.share_groups.keys());
    groups.flat_map(|group| open_share_lags(census, world, group)).map(|row| row.lag).sum()
}

pub(crate) fn annotate(source: Source<'_>, state: &mut ClusterState) {
    let world = source.world;
    for broker in &mut state.brokers {
        let Entity::Broker(id) = broker.node.entity else { continue };
        broker.replicas.iter_mut().for_each(|row| _ = annotate_replica(world, id, row));
    }
    let zone = |client: Endpoint| world.zone_of(client).map(|zone| Note::Detail(zone_label(zone)));
    for producer in &mut state.producers {
        let Entity::Producer(id) = producer.node.entity else { continue };
        producer.node.notes.extend(zone(id.into()));
    }
    let mut shared: Vec<(GroupIndex, Vec<Client>)> = Vec::new();
    for group in &mut state.groups {
        for mut member in std::mem::take(&mut group.members) {
            let Entity::Member(id) = member.node.entity else { continue };
            member.connections = read_sources(source, id);
            member.node.notes.extend(zone(id.into()));
            let Some((share, of)) = world.share_consumer(id).and_then(|it| Some((it, world.names().group(&it.group)?)))
            else {
                group.members.push(member);
                continue;
            };
            annotate_share_member(world, share, &mut member);
            match shared.iter_mut().find(|(other, _)| *other == of) {
                Some((_, members)) => members.push(member),
                None => shared.push((of, vec![member])),
            }
        }
    }
    state.groups.retain(|group| !group.members.is_empty());
    state.groups.extend(shared.into_iter().map(|(id, members)| share_group(source, id, members)));
}

/// [`read_source`] for each of a consumer's partitions.
fn read_sources(Source { world, census, .. }: Source<'_>, id: ConsumerIndex) -> Vec<(PartitionId, BrokerId)> {
    let share = world.share_consumer(id);
    let assigned = match share {
        Some(share) => BTreeSet::from_iter(share_assignment(world, share).iter().copied()),
        None => world.assigned_partitions(id).collect(),
    };
    let source = |at: PartitionId| {
        let entry = census.entry(at).filter(|_| census.lists(at))?;
        Some((at, if share.is_some() { entry.leader() } else { entry.fetch_target(id) }?))
    };
    assigned.into_iter().filter_map(source).collect()
}

fn annotate_replica(world: &World, broker: BrokerId, row: &mut ReplicaRow) -> Option<()> {
    world.tier_config(row.partition.topic)?;
    let local_start = world.partition(row.partition).broker(broker)?.log.local_start().0;
    row.tail.retain(|cell| cell.offset >= local_start);
    let note = match world.features()?.store.is_up {
        true => Note::Detail(format!("{} only remote", abbreviate(local_start - row.log_start))),
        false => Note::Finding("store is down".into()),
    };
    if row.role == ReplicaRole::Leader {
        row.notes.insert(row.notes.iter().take_while(|it| it.tone() != super::Tone::Quiet).count(), note);
    }
    Some(())
}

fn annotate_share_member(world: &World, share: &ShareConsumer, member: &mut Client) {
    for note in member.node.notes.iter_mut().filter(|note| matches!(note, Note::Assigned(_))) {
        *note = Note::Assigned(share_assignment(world, share).to_vec());
    }
    let held = || share.held.iter().filter(|(_, answer)| answer.is_none()).map(|(it, _)| it).chain(&share.buffer);
    let records = held().filter_map(|it| it.batch.batch.records.iter().find(|record| record.offset == it.offset));
    member.backlog.keys = records.take(RECORDS_MAX.into()).map(KeyHash::of).collect();
    member.backlog.records = held().count() as i64;
}

fn share_group(Source { world, census, .. }: Source<'_>, id: GroupIndex, members: Vec<Client>) -> Group {
    let (name, mut lag) = (world.names().resolve(id), Backlog { counter: LagCounter::Lag, ..Backlog::default() });
    let rows = open_share_lags(census, world, &name);
    for row in &rows {
        let (progress, view) = (world.share_progress(&name, row.partition), world.partition(row.partition));
        let Some((ShareProgress { window, .. }, (_, replica))) = progress.zip(readable_replica(view)) else { continue };
        let records = records_from(&replica.log, window.start_offset()).map(|(_, record)| record);
        let open = records.filter(|record| window.record(record.offset).is_none_or(|it| !it.is_finished()));
        lag.add(row.partition, row.lag, open.take_while(|record| record.offset < replica.high_watermark), 0);
    }
    let locked: i64 = rows.iter().map(|row| row.locked).sum();
    let notes = vec![Note::Detail("share group".into()), Note::Detail(format!("{locked} locked"))];
    let name = format!("group {name}");
    let node = Node { entity: Entity::Group(id), name, health: Health::Up, notes, session: None };
    Group { node: Some(node), members, lag }
}
