//! The links of a cluster as they are to be drawn: those between brokers, and any other on which something is amiss.

use super::{Frame, TapeId};
use crate::command::Link;
use crate::ids::{Endpoint, MessageKind};
use crate::waits::running_leader;
use crate::world::{PartitionView, World};

/// A link both ways.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wire {
    /// The direction from the end that comes first.
    pub link: Link,
    pub there: Direction,
    pub back: Direction,
}

/// One direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Direction {
    /// Everything is lost.
    pub cut: bool,
    /// Nothing is let through for now.
    pub held: bool,
    /// Its latency, if that isn't the network's.
    pub latency_ms: Option<u32>,
    /// The next message of this kind will be lost.
    pub loses_next: Option<MessageKind>,
}

impl Direction {
    /// Nothing is amiss.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        *self == Direction::default()
    }
}

/// Links between brokers in order, then the others on which something is amiss.
pub(super) fn wires(world: &World) -> Vec<Wire> {
    let ids = || world.brokers.keys().copied().map(Endpoint::Broker);
    let links = ids().flat_map(|from| ids().filter(move |to| from < *to).map(move |to| Link { from, to }));
    with_faulty(links.collect(), world)
}

/// Only the links on which something is amiss.
pub fn faulty_wires(world: &World) -> Vec<Wire> {
    with_faulty(Vec::new(), world)
}

fn with_faulty(mut links: Vec<Link>, world: &World) -> Vec<Wire> {
    let network = &world.network;
    let amiss = network.cut.keys().chain(network.held.keys()).chain(network.links.keys()).copied();
    let loses = network.drop_next.keys().map(|(_, from, to)| Link { from: *from, to: *to });
    for link in amiss.chain(loses) {
        let link = if link.to < link.from { link.back() } else { link };
        if !links.contains(&link) {
            links.push(link);
        }
    }
    links
        .into_iter()
        .map(|link| Wire { link, there: direction(world, link), back: direction(world, link.back()) })
        .collect()
}

pub(super) fn connections(view: PartitionView<'_>, frame: &Frame) -> Vec<Link> {
    let mut links = Vec::new();
    for tape in &frame.tapes {
        let partition = if let TapeId::Partition(partition) = tape.id { partition } else { view.id };
        let producers =
            view.world.producers.keys().filter(|_| !partition.topic.is_internal()).map(|id| Endpoint::from(*id));
        for from in producers.chain(tape.marks.iter().map(|mark| mark.consumer.into())) {
            let view = view.world.partition(partition);
            let mut leader = view.leader_known(from).and_then(|known| known.leader);
            // A consumer that has heard of an outage finds the leader again with its next metadata.
            if matches!(from, Endpoint::Consumer(_)) && view.leader_known(from).is_some() {
                leader = leader.or_else(|| running_leader(view));
            }
            let link = leader.map(|leader| Link { from, to: leader.into() }).filter(|link| !links.contains(link));
            links.extend(link);
        }
    }
    if let Some(active) = view.world.active_controller() {
        links.extend(view.world.brokers.keys().map(|id| Link { from: (*id).into(), to: active.id.into() }));
    }
    links
}

fn direction(world: &World, link: Link) -> Direction {
    let network = &world.network;
    let loses = network.drop_next.keys().find(|(_, from, to)| (*from, *to) == (link.from, link.to));
    Direction {
        cut: network.cut.contains_key(&link),
        held: network.held.contains_key(&link),
        latency_ms: network.links.get(&link).copied().filter(|ms| *ms != network.latency_ms),
        loses_next: loses.map(|(kind, _, _)| *kind),
    }
}
