//! What any process can show: its health, its links and its session. Controllers show little else.

use super::{Countdown, Health, Node, Note, Source, controller_label};
use crate::command::{Link, Schedule};
use crate::ids::{Endpoint, Tick};

impl Source<'_> {
    pub fn node(self, endpoint: Endpoint) -> Node {
        let health = Health::of(self.world, endpoint);
        let mut notes = Vec::new();
        if health == Health::Up {
            let blocked = self.blocked_links().filter(|link| link.from == endpoint);
            let peers: Vec<_> = blocked.map(|link| self.peer_name(link.to)).collect();
            notes.extend((!peers.is_empty()).then_some(Note::Unreachable(peers)));
            let network = &self.world.network;
            let slowest = network.links.iter().filter(|(link, _)| link.from == endpoint).map(|(_, ms)| *ms).max();
            notes.extend(slowest.filter(|ms| *ms > network.latency_ms).map(Note::SlowLink));
        } else {
            notes.push(Note::Health(health));
        }
        Node { entity: endpoint.into(), name: self.name(endpoint), health, notes, session: None }
    }

    pub(super) fn name(self, endpoint: Endpoint) -> String {
        match endpoint {
            Endpoint::Broker(id) => format!("broker {}", self.world.names().resolve(id)),
            _ => self.world.names().resolve(endpoint),
        }
    }

    fn peer_name(self, peer: Endpoint) -> String {
        match peer {
            Endpoint::Controller(_) => controller_label(&self.name(peer), self.world.controllers.len()),
            _ => self.name(peer),
        }
    }

    /// A session's countdown, if the process isn't running or its heartbeat is overdue.
    pub(super) fn countdown(self, health: Health, session: (Tick, i64), heartbeat_ms: i64) -> Option<Countdown> {
        const GRACE_MS: i64 = 500;
        let (expires, timeout_ms) = session;
        let remaining_ms = ((expires.0 - self.now.0).max(0) + 99) / 100 * 100;
        let is_silent = health != Health::Up || timeout_ms - remaining_ms > heartbeat_ms + GRACE_MS;
        // Under manual scheduling, nobody sends heartbeats unasked and no session expires by itself.
        (is_silent && self.world.schedule != Schedule::ByHand)
            .then_some(Countdown { remaining_ms, timeout_ms: timeout_ms.max(remaining_ms) })
    }

    pub(super) fn controllers(self) -> Vec<Node> {
        let active = self.world.active_controller().map(|controller| controller.id);
        let nodes = self.world.controllers.keys().map(|id| {
            let mut node = self.node((*id).into());
            if node.health == Health::Up {
                node.notes.insert(0, if active == Some(*id) { Note::Active } else { Note::Standby });
            }
            node
        });
        nodes.collect()
    }

    pub(super) fn broken_links(self) -> Vec<Link> {
        let mut links = Vec::new();
        for link in self.blocked_links() {
            if !links.contains(&link.back()) {
                links.push(link);
            }
        }
        links
    }

    fn blocked_links(self) -> impl Iterator<Item = Link> {
        let network = &self.world.network;
        network.cut.keys().chain(network.held.keys().filter(|link| !network.cut.contains_key(*link))).copied()
    }
}
