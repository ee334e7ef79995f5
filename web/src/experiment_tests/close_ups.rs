//! Reads from the world what the optional lessons' close-ups have to show. Each check names the part that differs.

use std::sync::Arc;

use kafka_lab_model::bytes::BatchHeader;
use kafka_lab_model::ids::{BrokerId, Endpoint, Offset, PartitionId};
use kafka_lab_picture::close_up::{Batches, Body, Cache, CacheState, Counts, Fate, Route, Shelf, Tail, Tiers, Zones};
use kafka_lab_picture::cluster::{Entity, Health, KeyHash, READ_WINDOW_MS, Target};
use kafka_lab_sim::application::Outcome;
use kafka_lab_sim::command::Link;
use kafka_lab_sim::event::{ConsumerEvent, EventKind, NetworkEvent};
use kafka_lab_sim::features::CacheEvent;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::{self, PartitionView, Process, ReplicaLog, StoredBatch};

use super::work::Work;

type Check = Result<(), String>;

fn same<T: PartialEq + std::fmt::Debug>(part: &str, drawn: T, actual: T) -> Check {
    let both = [drawn, actual];
    if both[0] == both[1] { Ok(()) } else { Err(format!("{part}: drawn as {:?}, but is {:?}", both[0], both[1])) }
}

/// Whose box it is. A broker's or a consumer's also has to show whether that is running.
fn owner(body: &Body, view: PartitionView<'_>) -> Result<Endpoint, String> {
    let id = match body.target {
        Target::Entity(Entity::Broker(id)) => Endpoint::Broker(id),
        Target::Entity(Entity::Member(id)) => Endpoint::Consumer(id),
        Target::Entity(Entity::Producer(id)) => return Ok(Endpoint::Producer(id)),
        _ => return Err(format!("owner: {} is no process", body.name)),
    };
    let is_up = view.world.process(id) == Process::Up;
    let is_wrong =
        if is_up { matches!(body.health, Health::Crashed | Health::Frozen) } else { body.health == Health::Up };
    same("wrong health", is_wrong, false).map(|()| id)
}

/// What is left of a replica that was taken from its broker doesn't count.
fn log_on(view: PartitionView<'_>, broker: BrokerId) -> Option<&ReplicaLog> {
    let latest = view.state.known.values().map(|it| &it.partition).max_by_key(|it| it.partition_epoch)?;
    view.state.replicas.get(&broker).filter(|_| latest.replicas.contains(&broker)).map(|it| &it.log)
}

/// The leader's. A log is still there while its brokers are down.
fn main_log(view: PartitionView<'_>) -> Option<&ReplicaLog> {
    let furthest = view.state.replicas.values().max_by_key(|it| it.high_watermark);
    view.leader().map(|(it, _)| it.replica).or(furthest).map(|it| &it.log)
}

fn batches_in(log: Option<&ReplicaLog>) -> impl Iterator<Item = &Arc<StoredBatch>> {
    log.into_iter().flat_map(ReplicaLog::batches)
}

fn keys(log: Option<&ReplicaLog>, is_wanted: impl Fn(i64) -> bool) -> Vec<(i64, Option<KeyHash>)> {
    let records = batches_in(log).flat_map(|it| &it.batch.records).filter(|it| is_wanted(it.offset.0));
    records.map(|it| (it.offset.0, it.key.as_deref().map(KeyHash::new))).collect()
}

fn position(view: PartitionView<'_>, client: Endpoint) -> Option<i64> {
    let Endpoint::Consumer(id) = client else { return None };
    view.place(id).filter(|it| it.assigned && !super::programs::is_down(view.world, client)).map(|it| it.position.0)
}

/// Each batch that a producer has sent to the partition, with the time.
fn sent(run: &Run, partition: PartitionId) -> Vec<(Endpoint, i64, &Arc<StoredBatch>)> {
    let mut all = Vec::new();
    for event in run.events() {
        let EventKind::Network(NetworkEvent::MessageSent { message, .. }) = &event.kind else { continue };
        all.extend(message.parts().filter_map(|(id, body)| match body {
            world::Body::Produce { batch, .. } if id == partition => Some((message.id.from, event.tick.0, batch)),
            _ => None,
        }));
    }
    all
}

pub(super) fn tiers(tiers: &Tiers, view: PartitionView<'_>) -> Check {
    let drawn = |shelf: &Shelf| Vec::from_iter(shelf.segments.iter().flat_map(|it| it.records.clone()));
    same("disks", tiers.brokers.len(), view.world.brokers.len())?;
    for (shelf, id) in tiers.brokers.iter().zip(view.world.brokers.keys()) {
        same("disk's owner", owner(&shelf.body, view)?, Endpoint::Broker(*id))?;
        let log = log_on(view, *id);
        let start = log.map_or(0, |it| it.local_start().0).max(tiers.ruler.start);
        same("disk", drawn(shelf), keys(log, |at| at >= start))?;
    }
    same("store", tiers.store.is_some(), view.world.tier_config(view.id.topic).is_some())?;
    if let Some(store) = &tiers.store {
        let remote = view.world.remote_log(view.id);
        let copied = || remote.into_iter().flat_map(|it| &it.segments).copied();
        let is_copied = |at| copied().any(|it| (it.base.0..it.end.0).contains(&at)) && at >= tiers.ruler.start;
        let finished = store.segments.iter().filter(|it| !it.is_open).flat_map(|it| it.records.clone());
        same("store's records", Vec::from_iter(finished), keys(main_log(view), is_copied))?;
        same("store's health", Some(store.body.health == Health::Up), view.world.features().map(|it| it.store.is_up))?;
    }
    tiers.readers.iter().try_for_each(|it| same("position", it.position, position(view, owner(&it.body, view)?)))
}

pub(super) fn zones(zones: &Zones, view: PartitionView<'_>) -> Check {
    let (world, residents) = (view.world, zones.zones.iter().flat_map(|it| std::iter::repeat(it).zip(&it.residents)));
    let mut logs = 0;
    for (zone, resident) in residents {
        same("zone", zone.rack, world.zone_of(owner(&resident.body, view)?))?;
        let Some(Tail { first, records, mark }) = &resident.tail else { continue };
        if let Endpoint::Broker(id) = resident.id {
            same("tail", records, &keys(log_on(view, id), |at| at >= *first))?;
            same("high watermark", Some(*mark), view.state.replicas.get(&id).map(|it| it.high_watermark.0))?;
            logs += 1;
        } else {
            same("position", Some(*mark), position(view, resident.id))?;
            let is_read = |at| (*first..*mark).contains(&at);
            same(
                "records read",
                view.state.replicas.values().any(|it| keys(Some(&it.log), is_read) == *records),
                true,
            )?;
        }
    }
    same("tails", logs, world.brokers.keys().filter_map(|id| log_on(view, *id)).count())?;
    for flow in &zones.flows {
        let (Link { from, to }, network) = (flow.link, &world.network);
        let is_open = |link| !network.cut.contains_key(&link) && !network.held.contains_key(&link);
        let works = is_open(flow.link)
            && is_open(flow.link.back())
            && [from, to].map(|it| world.process(it)) == [Process::Up; 2];
        same("broken wire", flow.is_broken, !works)?;
        same("crossing", flow.crosses, world.zone_of(from).and_then(|zone| Some(zone != world.zone_of(to)?)))?;
        if let Endpoint::Consumer(id) = to
            && let Some(source) = view.place(id).and_then(|it| it.fetch_target())
        {
            same("source", from, source.into())?;
        }
    }
    same("meters", zones.crossed, world.features().map(|it| it.cross_zone).unwrap_or_default())
}

pub(super) fn batches(batches: &Batches, view: PartitionView<'_>, run: &Run) -> Check {
    let (stored, sent) = (Vec::from_iter(batches_in(main_log(view))), sent(run, view.id));
    for sender in &batches.senders {
        let id = owner(&sender.body, view)?;
        let own = || stored.iter().filter(|it| Endpoint::Producer(it.names[0].producer) == id);
        let sizes = Vec::from_iter(own().map(|it| view.encode_batch(it).len() as u64));
        same("offsets", &sender.offsets, &own().map(|it| it.base_offset().0..it.last_offset().0 + 1).collect())?;
        same("bytes", sender.total.bytes, sizes.iter().sum())?;
        same("sizes", Vec::from_iter(sender.batches.iter().map(|it| it.bytes)), sizes)?;
        let requests = sent.iter().filter(|(from, ..)| *from == id);
        let waits = Vec::from_iter(
            requests.flat_map(|(_, at, it)| it.batch.records.iter().map(move |it| at - it.timestamp_ms)),
        );
        same("wait", sender.mean_wait_ms, waits.iter().sum::<i64>() / waits.len().max(1) as i64)?;
    }
    let open = stored.iter().filter(|it| !view.world.producers[&it.names[0].producer].is_closed());
    same("batches", batches.senders.iter().map(|it| it.batches.len()).sum(), open.count())
}

pub(super) fn route(route: &Route, view: PartitionView<'_>, run: &Run) -> Check {
    let newest = sent(run, view.id).pop().map(|(.., batch)| batch);
    let is_newest = |it: &&Arc<StoredBatch>| newest.is_some_and(|newest| newest.names == it.names);
    same("hops", route.hops.len() >= view.state.replicas.len(), true)?;
    for hop in &route.hops {
        let copy = match owner(&hop.body, view)? {
            Endpoint::Broker(id) => batches_in(log_on(view, id)).find(is_newest),
            client if super::programs::is_down(view.world, client) => None,
            Endpoint::Consumer(id) => run.events().iter().find_map(|event| match &event.kind {
                EventKind::Consumer(consumer, ConsumerEvent::RecordsFetched { batches }) if *consumer == id => {
                    batches.iter().find(is_newest)
                }
                _ => None,
            }),
            _ => newest,
        };
        let stamp = copy.map(|it| {
            let bytes = view.encode_batch(it);
            (it.base_offset().0, it.leader_epoch().0, BatchHeader::decode(&bytes).unwrap().crc, bytes.len() as u64)
        });
        same(&hop.body.name, hop.batch.map(|it| (it.base_offset, it.leader_epoch, it.crc, it.size_bytes)), stamp)?;
    }
    let host = route.leader.map(|index| owner(&route.hops[index].body, view)).transpose()?;
    let Some(Endpoint::Broker(host)) = host else { return Err("leader: there is none".into()) };
    same("leader", host, view.leader().map_or(host, |(leader, _)| leader.id))?;
    let bases = Vec::from_iter(batches_in(log_on(view, host)).map(|it| it.base_offset().0));
    same("log", &route.log[..], &bases[bases.len().saturating_sub(Route::LOG_SLOTS)..])
}

pub(super) fn cache(cache: &Cache, view: PartitionView<'_>, run: &Run) -> Check {
    let Endpoint::Broker(id) = owner(&cache.broker, view)? else { return Err("broker: there is none".into()) };
    let leader = view.broker(id).filter(|_| log_on(view, id).is_some()).ok_or("broker: it has no replica")?;
    same("broker", id, view.leader().map_or(id, |(leader, _)| leader.id))?;
    let end = if view.leader().is_some() { leader.high_watermark } else { leader.log.log_end() };
    let (all, pages) = (Vec::from_iter(leader.log.batches()), view.world.page_cache(leader.id));
    same("columns", cache.columns.len(), all.len().min(240))?;
    let shown = &all[all.len() - cache.columns.len()..];
    for (column, batch) in cache.columns.iter().zip(shown) {
        let page = pages.and_then(|it| it.batches.get(&(view.id, batch.last_offset())));
        let was_loaded = (column.state != CacheState::Absent).then_some(column.state != CacheState::Written);
        same("column", (column.base, was_loaded), (batch.base_offset().0, page.map(|it| it.loaded_at.is_some())))?;
        same("flushed", column.is_flushed, batch.last_offset() < leader.disk.flushed)?;
    }
    let recent = run.events().iter().rev().take_while(|it| it.tick.plus_ms(READ_WINDOW_MS) > view.world.tick);
    for reader in &cache.readers {
        let id = owner(&reader.body, view)?;
        let at = position(view, id);
        same("lag", reader.lag, at.map(|at| (end.0 - at).max(0)))?;
        same("position", reader.column, at.map(|at| shown.iter().filter(|it| it.last_offset().0 < at).count()))?;
        let mut bytes = [0, 0];
        for event in recent.clone() {
            if let EventKind::Cache(_, CacheEvent::Read { client, batches }) = &event.kind
                && *client == id
            {
                batches.iter().for_each(|it| bytes[usize::from(it.is_hit)] += it.size_bytes);
            }
        }
        same("reads", [reader.recent.disk, reader.recent.memory], bytes)?;
    }
    Ok(())
}

/// The offsets and values of a partition's last dozen records.
fn values(view: PartitionView<'_>) -> Vec<(i64, String)> {
    let log = main_log(view);
    let records = batches_in(log).flat_map(|it| &it.batch.records);
    let newest = records.filter(|it| log.is_some_and(|log| it.offset.0 + 12 >= log.log_end().0));
    newest
        .map(|it| (it.offset.0, String::from_utf8_lossy(it.value.as_deref().unwrap_or_default()).into_owned()))
        .collect()
}

pub(super) fn counts(counts: &Counts, view: PartitionView<'_>, run: &Run) -> Check {
    let (world, offsets) = (view.world, values(view).into_iter().map(|(offset, _)| offset));
    same("inputs", Vec::from_iter(counts.inputs.iter().map(|it| it.offset)), offsets.collect())?;
    for (id, drawn) in
        counts.changelog_partition.zip(Some(counts.changelog.clone())).into_iter().chain(counts.results.clone())
    {
        same(
            "totals sent",
            Vec::from_iter(drawn.into_iter().map(|it| (it.offset, it.value))),
            values(world.partition(id)),
        )?;
    }
    let counter = world.consumers.values().find(|it| it.topic() == view.id.topic && it.handler().is_some());
    same("counter", counts.counter.as_ref().map(|it| owner(it, view)).transpose()?, counter.map(|it| it.id.into()))?;
    let (Some(counter), work) = (counter, Work::until(run, run.len(), world)) else { return Ok(()) };
    same("committed", counts.committed, view.state.committed.get(&counter.group()).map(|it| it.0))?;
    for input in &counts.inputs {
        let at = Offset(input.offset);
        let entry = (counter.group(), view.id, at, batches_in(main_log(view)).find_map(|it| it.name_at(at)).unwrap());
        let fate = match work.outcomes.get(&entry) {
            Some(Outcome::Counted { .. }) if work.repeated.contains(&entry) => Fate::CountedTwice,
            Some(Outcome::Counted { .. }) => Fate::Counted,
            Some(Outcome::Late { .. }) => Fate::Dropped,
            _ => Fate::Waiting,
        };
        same("fate", (at, input.fate), (at, fate))?;
    }
    let store = counter.handler().and_then(|it| it.stores.get(&view.id));
    for total in counts.totals.iter().filter(|it| !it.is_closed) {
        let own = store.into_iter().flat_map(|it| &it.entries).filter(|(key, _)| match counts.clock {
            Some(clock) => key.window.map(|it| it.0) == Some(total.id as i64 * i64::from(clock.windows.size_ms)),
            None => key.key == total.label,
        });
        same("total", total.value, own.map(|(_, it)| it.total()).reduce(|sum, it| sum + it))?;
    }
    counts.clock.map_or(Ok(()), |it| same("stream time", it.stream_time, store.and_then(|it| it.stream_time)))
}
