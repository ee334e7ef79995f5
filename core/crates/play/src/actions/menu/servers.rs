//! Menus for brokers, controllers and the whole cluster, and the faults that clients share with them.

use crate::actions::{Action, process};
use crate::cluster::misplaced_leaders;
use crate::command::Command;
use crate::ids::names::DYNAMIC;
use crate::ids::{BrokerId, ControllerId, Endpoint, NameKind, ProducerIndex, Rack};
use crate::world::{Process, World};

use super::{Item, Row, action, choice, duration, lines, row, speed, tiers, words};

pub(super) fn cluster(world: &World) -> Vec<Row> {
    let consumers = world.consumers.values().filter(|consumer| !crate::queries::is_removed(consumer));
    let consumers = consumers.map(|consumer| Endpoint::from(consumer.id));
    let processes = servers(world).chain(consumers).map(|at| restore(world, at));
    let producers = world.producers.values().filter(|producer| producer.ended && !producer.is_closed());
    let producers =
        producers.map(|producer| super::clients::start_producer(world, producer.id, producer.id, producer.settings));
    let disks = world.default_partition().brokers().filter(|broker| broker.disk.slow_ms > 0);
    let disks = disks.map(|broker| format!("slow-disk {} ms=0", broker.id));
    let links = world.network.cut.keys().map(|link| format!("heal {link}"));
    let store = world.features().filter(|it| !it.store.is_up).map(|_| "remote-store up".to_owned());
    let restore_all =
        action(words::RESTORE_ALL, lines(links.chain(store).chain(disks).chain(processes).chain(producers)));
    let (latency_ms, jitter_ms) = (world.network.latency_ms, world.network.jitter_ms);
    let latency = |ms| choice(duration(ms), ms == latency_ms, format!("network latency.ms={ms} jitter.ms={jitter_ms}"));
    let latencies = [0, 10, 100, 300].into_iter().filter(|ms| *ms > 0 || world.is_served());
    let rows = [row("", [restore_all, spread()]), elect_preferred(world), row(words::LATENCY, latencies.map(latency))];
    rows.into_iter().chain(racks(world).into_iter().map(|rack| zone(world, rack))).chain(tiers::store(world)).collect()
}

pub(super) fn new_broker(world: &World) -> Vec<Row> {
    let racks = racks(world);
    if racks.is_empty() {
        return vec![row("", [action(words::NEW_BROKER, "add-broker".to_owned())])];
    }
    vec![row(words::ZONE, racks.iter().map(|rack| action(rack, format!("add-broker rack={rack}"))))]
}

pub(super) fn broker(world: &World, id: BrokerId) -> Vec<Row> {
    let Some(broker) = world.default_partition().broker(id) else { return Vec::new() };
    let disk = |ms| choice(duration(ms), ms == broker.disk.slow_ms, format!("slow-disk {id} ms={ms}"));
    let others: Vec<_> = world
        .brokers
        .keys()
        .filter(|other| **other != id && world.process((**other).into()) == Process::Up)
        .map(ToString::to_string)
        .collect();
    let drain = format!("spread-replicas brokers={}", others.join(","));
    let drain = (!others.is_empty()).then(|| action(words::DRAIN, drain));
    let mut rows = vec![
        row("", process(world, id.into())),
        row(words::DISK, [0, 400, 3_000].map(disk)),
        network(world, id.into()),
    ];
    rows.extend(speed::broker(world, id));
    rows.extend(broker.node.rack.map(|rack| zone(world, rack)));
    rows.push(row(words::REPLICAS, [spread()].into_iter().chain(drain)));
    rows.push(tiers::new_replicas(world, id));
    rows.push(elect_preferred(world));
    rows.push(row("", [action(words::REMOVE, format!("remove-broker {id}"))]).with_note(words::REMOVAL_KEEPS_REPLICAS));
    rows
}

pub(super) fn controller(world: &World, id: ControllerId) -> Vec<Row> {
    vec![row("", process(world, id.into())), network(world, id.into())]
}

/// Leaves out what the process's state rules out, so that a menu can be shown before its items have been tried.
pub(super) fn process(world: &World, at: Endpoint) -> impl Iterator<Item = Item> {
    let state = world.process(at);
    let applies = move |action: &Action| match action.command() {
        Some(Command::Start { .. } | Command::Wipe { .. }) => matches!(state, Process::Down { .. }),
        Some(Command::Thaw { .. }) => state == Process::Frozen,
        Some(Command::Crash { .. }) => !matches!(state, Process::Down { .. }),
        _ => state == Process::Up,
    };
    process::lifecycle(at).into_iter().filter(applies).map(Item::from)
}

pub(super) fn network(world: &World, at: Endpoint) -> Row {
    let mut peers = process::peers(at, world);
    peers.extend(real_clients(world).filter(|_| matches!(at, Endpoint::Broker(_))));
    row(words::NETWORK, process::network(at, &peers, world).into_iter().map(Item::from))
}

pub(super) fn real_client(world: &World, at: Endpoint) -> Vec<Row> {
    let mut row = network(world, at);
    row.items.push(action(words::DISCONNECT, lines(world.brokers.keys().map(|id| format!("disconnect {at}-{id}")))));
    real_clients(world).any(|it| it == at).then_some(row).into_iter().collect()
}

/// Those whose id is one word of a script. Any other id could change the meaning of a line.
fn real_clients(world: &World) -> impl Iterator<Item = Endpoint> {
    let is_word = |name: &str| {
        let is_number = name.trim_start_matches(['k', 'p', 'c']).bytes().all(|it| it.is_ascii_digit());
        !is_number && name.len() <= 255 && name.bytes().all(|it| it.is_ascii_alphanumeric() || b"._-".contains(&it))
    };
    let clients = world.names().iter().filter(|(id, _)| id.kind == NameKind::Producer && DYNAMIC.contains(&id.index));
    clients.filter(move |(_, name)| world.is_served() && is_word(name)).map(|(id, _)| ProducerIndex(id.index).into())
}

pub(super) fn zone(world: &World, rack: Rack) -> Row {
    let brokers = || world.brokers.values().filter(|broker| broker.rack == Some(rack));
    let alive = brokers().filter(|broker| !matches!(broker.process, Process::Down { .. }));
    let lose = action(words::LOSE_ZONE, lines(alive.map(|broker| format!("crash {}", broker.id))));
    let restore = action(words::RESTORE_ZONE, lines(brokers().map(|broker| restore(world, broker.id.into()))));
    row(format!("{} {rack}", words::ZONE), [lose, restore])
}

fn elect_preferred(world: &World) -> Row {
    let script = lines(misplaced_leaders(world).map(|id| format!("elect preferred partition={id}")));
    row("", [action(words::ELECT_ALL_PREFERRED, script)]).with_note(words::AUTOMATIC_ELECTIONS)
}

fn spread() -> Item {
    action(words::SPREAD, "spread-replicas".to_owned())
}

pub(super) fn restore(world: &World, at: Endpoint) -> String {
    match world.process(at) {
        Process::Up => String::new(),
        Process::Frozen => format!("thaw {at}"),
        Process::Down { .. } => format!("start {at}"),
    }
}

fn servers(world: &World) -> impl Iterator<Item = Endpoint> {
    world.controllers.keys().map(|id| (*id).into()).chain(world.brokers.keys().map(|id| (*id).into()))
}

pub(super) fn racks(world: &World) -> Vec<Rack> {
    let racks = || world.brokers.values().filter_map(|broker| broker.rack);
    racks().enumerate().filter(|(index, rack)| racks().take(*index).all(|it| it != *rack)).map(|it| it.1).collect()
}
