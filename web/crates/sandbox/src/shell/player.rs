//! Gives a simulation its terminals.

use std::hint::black_box;

use kafka_lab_model::ids::Tick;
use kafka_lab_model::seam::SharedRules;
use kafka_lab_picture::cluster::ClusterFrame;
use kafka_lab_play::live::LiveCluster;
use kafka_lab_shell::Policy;
use kafka_lab_shell::player::{Action, Journal, Player};
use send_wrapper::SendWrapper;

use crate::simulation::{Simulation, Terminals};

struct Loaded(SendWrapper<Player>);

/// Without `black_box`, the compiler may call the trait's only implementation directly, from the sandbox's chunk.
fn erase(player: Player) -> Box<dyn Terminals> {
    black_box::<Box<dyn Terminals>>(Box::new(Loaded(SendWrapper::new(player))))
}

pub(crate) fn attach(live: &mut LiveCluster) -> Box<dyn Terminals> {
    erase(Player::attach(live))
}

pub(crate) fn open_journal(document: &str, rules: Option<SharedRules>) -> Option<Simulation> {
    Player::open(document, rules).map(|(player, live)| Simulation { live, terminals: Some(erase(player)) })
}

impl Terminals for Loaded {
    fn player(&self) -> &Player {
        &self.0
    }

    fn document(&self) -> String {
        self.0.journal().to_string()
    }

    fn restrict(&mut self, policy: Policy) {
        self.0.restrict(policy);
    }

    fn add_consoles(&self, frame: &mut ClusterFrame) {
        self.0.add_consoles(frame);
    }

    fn seek(&mut self, live: &mut LiveCluster, to: Tick) {
        self.0.seek(live, to);
    }

    fn insert(&mut self, live: &mut LiveCluster, action: Action) {
        self.0.insert(live, action);
    }

    fn revert_to(&mut self, live: &mut LiveCluster, document: &str) -> Option<()> {
        Journal::parse(document).map(|journal| self.0.revert_to(live, journal))
    }

    fn fork(&self, clone: &mut LiveCluster) -> Box<dyn Terminals> {
        erase(self.0.fork(clone))
    }
}
