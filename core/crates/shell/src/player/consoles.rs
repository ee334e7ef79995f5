//! Adds console producers and consumers to a cluster's picture. The world only knows them as connections.

use super::timeline::Timeline;
use crate::shell::{SessionId, Shell, TABS_MAX};
use kafka_lab_model::ids::names::DYNAMIC;
use kafka_lab_model::ids::{ConsumerIndex, Endpoint, ProducerIndex, Tick};
use kafka_lab_picture::cluster::{ClusterFrame, ClusterState, Entity, HOP_MS, Health, Transfer};
use kafka_lab_picture::external::ClientState;
use kafka_lab_sim::client::EXTERNAL_PRODUCER;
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

    fn add_to(&self, state: &mut ClusterState) {
        let suffix = if self.index > 0 { format!(".{}", self.index + 1) } else { String::new() };
        let card = self.state.card(self.endpoint().into(), format!("terminal {}{suffix}", self.tab + 1));
        self.state.add_card(card, state);
    }
}

impl Consoles {
    pub(super) fn sample(&mut self, shell: &Shell) {
        let (now, mut running) = (shell.now(), Vec::new());
        for (tab, terminal) in (0..TABS_MAX).filter_map(|tab| Some((tab, shell.terminal(SessionId::of_tab(tab))?))) {
            for (index, trace) in (0..CLIENTS_PER_TAB).zip(terminal.clients.borrow().iter().filter_map(Weak::upgrade)) {
                let console = Console { tab, index, state: Rc::clone(&trace.state.borrow()) };
                for delivery in trace.deliveries.take().into_values() {
                    let transfer = delivery.into_transfer(self.transfers.len() as u64, console.endpoint(), now);
                    self.transfers.push(now, transfer);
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
            consoles.iter().for_each(|console| console.add_to(state));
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
