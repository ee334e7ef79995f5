//! What can keep one process from getting an answer from another.

use std::sync::Arc;

use kafka_lab_sim::client::ApiKey;
use kafka_lab_sim::features::{ArmedRule, FaultAction, FaultRule, InterceptionState};
use kafka_lab_sim::host::Address;

use crate::command::Link;
use crate::ids::{BrokerId, Endpoint};
use crate::world::{PartitionView, Process, World};

/// The end of a wait: something that a person can repair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Blocker {
    NotRunning(Endpoint, Process),
    /// If it isn't cut, it holds its messages back.
    LinkDown {
        link: Link,
        is_cut: bool,
    },
    /// Clients can't connect to the address that this broker advertises.
    Listener {
        broker: BrokerId,
        address: Address,
    },
    Rule(Arc<FaultRule>),
    SlowLink {
        link: Link,
        ms: u32,
    },
    SlowDisk {
        broker: BrokerId,
        ms: u32,
    },
}

impl Blocker {
    /// `None` if nothing gets past it.
    #[must_use]
    pub fn delay_ms(&self) -> Option<u32> {
        match self {
            Blocker::SlowLink { ms, .. } | Blocker::SlowDisk { ms, .. } => Some(*ms),
            Blocker::Rule(rule) if let FaultAction::Delay { ms } = rule.action => Some(ms),
            _ => None,
        }
    }
}

pub(crate) fn not_running(world: &World, node: impl Into<Endpoint>) -> Option<Blocker> {
    let node = node.into();
    let process = match node {
        Endpoint::Producer(id) if world.producers.get(&id)?.ended => Process::Down { clean: false },
        _ => world.process(node),
    };
    (process != Process::Up).then_some(Blocker::NotRunning(node, process))
}

/// The sender, the receiver, the link there and the link back, as far as they don't work.
pub(crate) fn between(
    world: &World,
    from: impl Into<Endpoint>,
    to: impl Into<Endpoint>,
) -> impl Iterator<Item = Blocker> {
    let link = Link { from: from.into(), to: to.into() };
    let link_down = |link: Link| {
        let is_cut = world.network.cut.contains_key(&link);
        (is_cut || world.network.held.contains_key(&link)).then_some(Blocker::LinkDown { link, is_cut })
    };
    [not_running(world, link.from), not_running(world, link.to), link_down(link), link_down(link.back())]
        .into_iter()
        .flatten()
}

pub fn fault_between(world: &World, from: impl Into<Endpoint>, to: impl Into<Endpoint>) -> Option<Blocker> {
    between(world, from, to).next()
}

/// What slows the way to a broker and back, and the disk that the answer waits for.
pub(super) fn delays(view: PartitionView<'_>, link: Link, disk: Option<BrokerId>) -> Vec<Blocker> {
    let network = &view.world.network;
    let slow_link = |link: Link| {
        let ms = *network.links.get(&link).filter(|ms| **ms > network.latency_ms)?;
        Some(Blocker::SlowLink { link, ms })
    };
    let slow_disk = disk.and_then(|broker| {
        let ms = view.broker(broker)?.disk.slow_ms;
        (ms > 0).then_some(Blocker::SlowDisk { broker, ms })
    });
    [slow_link(link), slow_link(link.back()), slow_disk].into_iter().flatten().collect()
}

/// Everything that a client's requests about this partition meet on their way to a broker.
pub(super) fn on_the_way(view: PartitionView<'_>, client: Endpoint, broker: BrokerId) -> Vec<Blocker> {
    let (world, link) = (view.world, Link { from: client, to: broker.into() });
    let mut all: Vec<_> = between(world, client, broker).collect();
    all.extend(world.unreachable_address(broker).map(|address| Blocker::Listener { broker, address }));
    all.extend(rule(view, link).map(Blocker::Rule));
    let writes = matches!(client, Endpoint::Producer(_));
    all.extend(delays(view, link, writes.then_some(broker)));
    all
}

/// The fault rule that has one of the client's requests now, or that fails every one.
fn rule(view: PartitionView<'_>, link: Link) -> Option<Arc<FaultRule>> {
    let faults = view.world.faults();
    let is_about_partition = |api: ApiKey| {
        let is_for_records = matches!(api, ApiKey::Produce | ApiKey::Fetch | ApiKey::ShareFetch | ApiKey::ListOffsets);
        is_for_records != view.id.topic.is_internal()
    };
    let taken = faults.interceptions.iter().find(|(request, taken)| {
        (request.from, request.to) == (link.from, link.to)
            && is_about_partition(taken.api)
            && matches!(taken.state, InterceptionState::Held | InterceptionState::DelayedUntil(_))
    });
    let failing = || faults.rules.iter().find(|armed| fails_every_request(view, link.from, armed));
    taken.map(|(_, taken)| &taken.rule).or_else(|| Some(&failing()?.rule)).cloned()
}

/// Between two attempts, no request shows this.
fn fails_every_request(view: PartitionView<'_>, client: Endpoint, armed: &ArmedRule) -> bool {
    let FaultRule { action, filter, nth, .. } = &*armed.rule;
    let api = if matches!(client, Endpoint::Producer(_)) { ApiKey::Produce } else { ApiKey::Fetch };
    matches!(action, FaultAction::Fail(_) | FaultAction::Disconnect)
        && nth.is_none()
        && (armed.fired > 0 && armed.skipped == 0)
        && !view.id.topic.is_internal()
        && filter.api.is_none_or(|wanted| wanted == api)
        && filter.topic.is_none_or(|topic| topic == view.id.topic)
        && filter.client_id.as_ref().is_none_or(|id| *id == view.world.names().resolve(client))
        && (filter.group.is_none() && filter.transactional_id.is_none())
}
