//! What can be done to any process and to its links, in a lesson, a challenge or the sandbox.

use super::{Action, Kind, program, words};
use crate::command::{Command, Link};
use crate::ids::Endpoint;
use crate::words::endpoint_name;
use crate::world::World;

/// Every way to end, pause or resume it. The engine refuses those that don't apply now.
pub(super) fn lifecycle(at: Endpoint) -> Vec<Action> {
    let mut all = vec![
        (words::START, Command::Start { at }),
        (words::THAW, Command::Thaw { at }),
        (words::CRASH, Command::Crash { at, keep: None }),
        (words::FREEZE, Command::Freeze { at }),
    ];
    if let Endpoint::Broker(broker) = at {
        all.extend([(words::STOP, Command::Stop { broker }), (words::WIPE, Command::Wipe { broker })]);
    }
    all.into_iter().map(|(label, command)| Action::on(&endpoint_name(at), label, vec![command])).collect()
}

/// The processes that it can talk to.
pub(super) fn peers(of: Endpoint, world: &World) -> Vec<Endpoint> {
    let talks_to = |other: &Endpoint| match (of, *other) {
        (Endpoint::Broker(_), _) | (_, Endpoint::Broker(_)) => true,
        (own, other) => is_server(own) && is_server(other),
    };
    all(world).filter(|other| *other != of).filter(talks_to).collect()
}

pub(super) fn all(world: &World) -> impl Iterator<Item = Endpoint> {
    (world.producers.keys().copied().map(Endpoint::from))
        .chain(world.brokers.keys().copied().map(Endpoint::from))
        .chain(world.controllers.keys().copied().map(Endpoint::from))
        .chain(world.consumers.keys().copied().map(Endpoint::from))
}

pub(super) fn is_server(node: Endpoint) -> bool {
    matches!(node, Endpoint::Broker(_) | Endpoint::Controller(_))
}

/// Cuts it off from these peers, or reconnects it.
pub(super) fn network(at: Endpoint, peers: &[Endpoint], world: &World) -> Vec<Action> {
    let parts = program::parts(at, world);
    let cut_off = parts.iter().flat_map(|part| cuts(*part, peers.iter().copied(), world)).collect();
    let mut all = vec![(Kind::CutOff, words::CUT_OFF, cut_off)];
    if matches!(at, Endpoint::Broker(_)) {
        all.push((
            Kind::CutFromCluster,
            words::CUT_FROM_CLUSTER,
            cuts(at, peers.iter().copied().filter(|peer| is_server(*peer)), world),
        ));
    }
    let broken = world.network.cut.keys().filter(|link| parts.contains(&link.from) || parts.contains(&link.to));
    all.push((
        Kind::Reconnect,
        words::CONNECT,
        broken.map(|link| Command::Heal { link: *link, both_ways: false }).collect(),
    ));
    all.retain(|(.., commands)| !commands.is_empty());
    all.into_iter()
        .map(|(kind, label, commands)| Action::on(&endpoint_name(at), label, commands).of_kind(kind))
        .collect()
}

/// Cuts whichever directions still work.
pub(super) fn cuts(from: Endpoint, peers: impl Iterator<Item = Endpoint>, world: &World) -> Vec<Command> {
    let cut = |link: Link| {
        let mut whole = [link, link.back()].into_iter().filter(|link| !world.network.cut.contains_key(link));
        Some(Command::Cut { link: whole.next()?, both_ways: whole.next().is_some() })
    };
    peers.filter_map(|to| cut(Link { from, to })).collect()
}
