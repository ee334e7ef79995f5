//! Menus for where a client runs, and for whether a consumer tells the brokers.

use super::servers::racks;
use super::settings::start_with;
use super::{Row, choice, row, words};
use crate::bytes::Compression;
use crate::ids::{Endpoint, Rack};
use crate::queries::has_zoned_clients;
use crate::world::{Process, World};

/// The options of a client's line that its settings don't hold, each after a space.
#[must_use]
pub fn options(world: &World, client: Endpoint) -> String {
    let Some(options) = world.features().and_then(|it| it.clients.get(&client)) else { return String::new() };
    let codec = if let Endpoint::Producer(id) = client { world.compression_of(id) } else { Compression::None };
    let options = [
        (codec != Compression::None).then(|| format!(" compression.type={}", codec.name())),
        options.rack.map(|rack| format!(" client.rack={rack}")),
        options.zone.map(|zone| format!(" zone={zone}")),
        options.metadata_max_age_ms.map(|ms| format!(" metadata.max.age.ms={ms}")),
        options.slow.as_ref().map(|(text, ms)| format!(" slow.on={text} slow.ms={ms}")),
    ];
    options.into_iter().flatten().collect()
}

pub(super) fn client(world: &World, client: Endpoint) -> Vec<Row> {
    if world.process(client) != Process::Up || !(world.has_rack_aware_selector() || has_zoned_clients(world)) {
        return Vec::new();
    }
    let (zone, rack) = (world.zone_of(client), world.features().and_then(|it| it.clients.get(&client)?.rack));
    let restart = |zone: Option<Rack>, rack: Option<Rack>| {
        let [zone, rack] = [&zone, &rack].map(|it| it.as_ref().map_or("", Rack::as_str));
        let start = start_with(world, client, &[("zone", zone), ("client.rack", rack)]);
        match client {
            Endpoint::Producer(id) => format!("flush {id}\ncrash {id}\n{start}"),
            _ => format!("close {client}\nwait 500\n{start}"),
        }
    };
    let moves = racks(world).into_iter().map(|to| choice(to, zone == Some(to), restart(Some(to), rack.map(|_| to))));
    let mut rows = vec![row(words::RUNS_IN, moves)];
    if matches!(client, Endpoint::Consumer(id) if world.share_consumer(id).is_none()) {
        let set =
            |to: Option<Rack>| choice(to.as_ref().map_or(words::NOT_SET, Rack::as_str), to == rack, restart(zone, to));
        rows.insert(0, row(words::CLIENT_RACK, [None].into_iter().chain(racks(world).into_iter().map(Some)).map(set)));
    }
    rows
}
