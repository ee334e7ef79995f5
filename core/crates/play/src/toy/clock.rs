//! A toy's one clock. It is steady while anything drawn is on its way, and hurries through the time between.

use super::game::{Game, STEP_MS};
use super::simulation::Simulation;
use super::{Detail, Toy};
use crate::frame::{FlyingMessage, flying_by_partition};
use crate::ids::{Endpoint, MessageId, MessageKind};
use crate::world::{Body, CLEANING_MS, Message, World};

/// How long it takes to watch a hop, and a cleaning.
const HOP_MS: i64 = 250;
const SWEEP_MS: i64 = 2_000;

/// The messages that a toy draws.
pub(super) fn traffic(toy: &Toy, world: &World) -> Vec<MessageId> {
    let messages = world.network.on_the_way.values().map(|travel| &travel.message);
    messages.filter(|message| is_drawn(toy, message)).map(|message| message.id).collect()
}

fn is_drawn(toy: &Toy, message: &Message) -> bool {
    let is_replication = matches!((message.id.from, message.id.to), (Endpoint::Broker(_), Endpoint::Broker(_)));
    match message.id.kind {
        MessageKind::BrokerHeartbeat => return toy.shows(Detail::Heartbeats),
        MessageKind::FetchMetadataResponse => {
            return toy.shows(Detail::Heartbeats) && !message.routine && matches!(message.id.to, Endpoint::Broker(_));
        }
        _ => {}
    }
    message.parts().filter(|(partition, _)| !partition.topic.is_internal()).any(|(_, body)| match body {
        Body::Produce { .. } => true,
        Body::FetchResponse { answer: Ok(fetched), .. } if !fetched.batches.is_empty() => true,
        Body::ProduceResponse { .. } => toy.shows(Detail::Replies),
        _ => toy.shows(Detail::Fetches) && is_replication && !message.routine,
    })
}

impl Simulation {
    pub(super) fn latency_ms(&self) -> i64 {
        i64::from(self.world().network.latency_ms).max(1)
    }

    /// The most simulated milliseconds in a real second at which everything can be followed.
    fn pace_limit_ms(&self, toy: &Toy) -> Option<i64> {
        let travels = self.traffic.iter().filter_map(|id| self.world().network.on_the_way.get(id));
        // One that is overdue waits at a frozen machine.
        let is_moving = { travels }.any(|travel| travel.due > self.now());
        let is_sweeping =
            toy.shows(Detail::Sweep) && self.partition().brokers().any(|it| it.compaction.running.is_some());
        let hop = is_moving.then(|| self.latency_ms() * 1_000 / HOP_MS);
        hop.into_iter().chain(is_sweeping.then_some(CLEANING_MS * 1_000 / SWEEP_MS)).min()
    }
}

impl Game {
    /// What travels in the close-up.
    #[must_use]
    pub fn traffic(&self) -> Vec<FlyingMessage> {
        flying_by_partition(self.worlds[0].world(), &self.worlds[0].traffic)
    }

    /// The simulated time in milliseconds, with the part of one that is owed.
    #[must_use]
    pub fn clock_ms(&self) -> f64 {
        self.worlds[0].now().0 as f64 + (self.owed_us as f64 / self.real_us_per_ms() as f64).min(1.0)
    }

    fn real_us_per_ms(&self) -> i64 {
        let limits = self.worlds.iter().filter_map(|world| world.pace_limit_ms(&self.toy));
        1_000_000 / limits.fold(self.toy.pace_ms.into(), i64::min).max(1)
    }

    /// Plays as much as fits into this real time. Returns whether a message that is drawn has left or arrived.
    pub(super) fn run_clock(&mut self, real_ms: i64) -> bool {
        let traffic = |game: &Game| Vec::from_iter(game.worlds.iter().map(|world| world.traffic.clone()));
        let before = traffic(self);
        self.owed_us += real_ms * 1_000;
        while self.holding().is_none() && self.owed_us >= self.real_us_per_ms() {
            // The pace may change with anything that happens.
            let due = self.worlds.iter().filter_map(|world| Some(world.world().next_due_at()?.0 - world.now().0));
            let steady_ms = due.fold(STEP_MS - self.elapsed_ms % STEP_MS, i64::min).max(1);
            let cost_us = self.real_us_per_ms();
            let ms = steady_ms.min(self.owed_us / cost_us);
            self.owed_us -= ms * cost_us;
            self.play(ms);
        }
        if self.holding().is_some() {
            self.owed_us = 0;
        }
        before != traffic(self)
    }
}
