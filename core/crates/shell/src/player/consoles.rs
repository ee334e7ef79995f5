//! Adds console producers and consumers to a cluster's picture. The world only knows them as connections.

use super::timeline::Timeline;
use crate::client_trace::{ClientState, Delivery};
use crate::shell::{SessionId, Shell, TABS_MAX};
use kafka_lab_model::ids::names::DYNAMIC;
use kafka_lab_model::ids::{ConsumerIndex, Endpoint, ProducerIndex, Tick};
use kafka_lab_sim::client::EXTERNAL_PRODUCER;
use kafka_lab_view::cluster::{
    Backlog, Client, ClusterFrame, ClusterState, Entity, Group, HOP_MS, Health, Node, Note, Transfer,
};
use std::rc::{Rc, Weak};

/// A tab's further background clients aren't drawn.
const CLIENTS_PER_TAB: u8 = 8;
const TRANSFERS_MAX: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq)]
struct Console {
    tab: u8,
    index: u8,
    state: Rc<ClientState>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Consoles {
    running: Timeline<Vec<Console>>,
    transfers: Timeline<Transfer>,
}

/// The tab in which a console client of the picture runs.
#[must_use]
pub fn tab_of(entity: Entity) -> Option<u8> {
    let (Entity::Producer(ProducerIndex(id)) | Entity::Member(ConsumerIndex(id))) = entity else { return None };
    entity.is_external().then(|| (id - DYNAMIC.start()) / CLIENTS_PER_TAB)
}

impl Console {
    fn endpoint(&self) -> Endpoint {
        let id = DYNAMIC.start() + self.tab * CLIENTS_PER_TAB + self.index;
        if self.state.is_producer { ProducerIndex(id).into() } else { ConsumerIndex(id).into() }
    }

    fn client(&self) -> Client {
        let ClientState { is_producer, is_joining, leaders, .. } = &*self.state;
        let suffix = if self.index > 0 { format!(".{}", self.index + 1) } else { String::new() };
        let note = if *is_joining { Note::Joining } else { Note::Assigned(leaders.keys().copied().collect()) };
        let node = Node {
            entity: self.endpoint().into(),
            name: format!("terminal {}{suffix}", self.tab + 1),
            health: Health::Up,
            notes: (!is_producer).then_some(note).into_iter().collect(),
            session: None,
        };
        Client {
            node,
            connections: leaders.clone().into_iter().collect(),
            backlog: Backlog::default(),
            queues: Vec::new(),
        }
    }

    /// Joins its group's card if there is one, or else the consumers without a card.
    fn add_consumer(&self, state: &mut ClusterState) {
        let name = self.state.group.as_ref().map(|group| format!("group {group}"));
        let find = |name| state.groups.iter().position(|group| group.node.as_ref().map(|node| &node.name) == name);
        let Some(index) = find(name.as_ref()).or_else(|| find(None)) else {
            return state.groups.push(Group { node: None, members: vec![self.client()], lag: Backlog::default() });
        };
        let group = &mut state.groups[index];
        group.members.push(self.client());
        if let Some(node) = &mut group.node {
            node.notes.retain_mut(|note| {
                let Note::Unread(count) = note else { return true };
                *count = count.saturating_sub(self.state.leaders.len());
                *count > 0
            });
        }
    }
}

impl Consoles {
    pub(super) fn sample(&mut self, shell: &Shell) {
        let (now, mut running) = (shell.now(), Vec::new());
        for (tab, terminal) in (0..TABS_MAX).filter_map(|tab| Some((tab, shell.terminal(SessionId::of_tab(tab))?))) {
            for (index, trace) in (0..CLIENTS_PER_TAB).zip(terminal.clients.borrow().iter().filter_map(Weak::upgrade)) {
                let console = Console { tab, index, state: Rc::clone(&trace.state.borrow()) };
                for Delivery { partition, broker, offsets, keys } in trace.deliveries.take().into_values() {
                    // The world numbers its transfers upwards, and first replays the hops to the leader and followers.
                    let (id, start) = (u64::MAX - self.transfers.len() as u64, now.plus_ms(2 * HOP_MS));
                    let (from, to) = (broker.into(), console.endpoint());
                    self.transfers
                        .push(now, Transfer { id, from, to, partition, offsets, keys, start, dropped: false });
                }
                running.push(console);
            }
        }
        if self.at(now) != running {
            self.running.push(now, running);
        }
    }

    pub(super) fn lengths(&self) -> [usize; 2] {
        [self.running.len(), self.transfers.len()]
    }

    pub(super) fn truncate(&mut self, [running, transfers]: [usize; 2]) {
        self.running.truncate(running);
        self.transfers.truncate(transfers);
    }

    pub(super) fn add_to(&self, frame: &mut ClusterFrame) {
        let (now, consoles, state) = (frame.now, self.at(frame.now), &mut frame.state);
        // A frame can reuse the state of an earlier one.
        if !state.clients().any(|client| client.node.entity.is_external()) {
            for console in consoles {
                if console.state.is_producer {
                    state.producers.push(console.client())
                } else {
                    console.add_consumer(state)
                }
            }
            // The world gives these ids to other connections.
            state.broken_links.retain(|link| [link.from, link.to].iter().all(|end| !Entity::from(*end).is_external()));
        }
        for transfer in frame.transfers.iter_mut().filter(|it| it.from == EXTERNAL_PRODUCER.into()) {
            let mut senders =
                consoles.iter().filter(|it| it.state.is_producer && it.state.leaders.contains_key(&transfer.partition));
            if let (Some(only), None) = (senders.next(), senders.next()) {
                transfer.from = only.endpoint();
            }
        }
        let is_up = |end: Endpoint| state.nodes().any(|node| node.entity == end.into() && node.health == Health::Up);
        let moving = self.transfers.until(now.plus_ms(-2 * HOP_MS)).take_while(|it| now < it.start.plus_ms(HOP_MS));
        frame.transfers.extend(moving.take(TRANSFERS_MAX).filter(|it| is_up(it.from)).cloned());
    }

    fn at(&self, now: Tick) -> &[Console] {
        self.running.until(now).next().map_or(&[], Vec::as_slice)
    }
}
