//! A toy's latest events, for the pictures that read them.

use std::sync::Arc;

use crate::event::{Event, EventKind, NetworkEvent};
use crate::ideas::Cut;
use crate::ids::{MessageKind, Tick};
use crate::live::LiveCluster;
use crate::world::World;

/// How far back it reaches.
pub(super) const WINDOW_MS: i64 = 30_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Window {
    /// Oldest first.
    events: Vec<Arc<Event>>,
    /// When a log was cut, and the world just before that.
    before_cuts: Vec<(Tick, World)>,
    /// The cuts that have no such world yet.
    new_cuts: Vec<Tick>,
}

impl Window {
    pub(super) fn push(&mut self, event: &Arc<Event>) {
        let is_routine = match &event.kind {
            EventKind::Routine(_) => true,
            EventKind::Network(
                NetworkEvent::MessageSent { message, .. } | NetworkEvent::MessageDelivered { message },
            ) => message.routine && message.id.kind != MessageKind::GroupHeartbeat,
            _ => false,
        };
        if !is_routine {
            self.new_cuts.extend(Cut::of(event).map(|_| event.tick));
            self.events.push(Arc::clone(event));
        }
    }

    /// Follows the cluster's clock. Cuts are rare, so it goes back to one instead of keeping every world.
    pub(super) fn catch_up(&mut self, cluster: &LiveCluster) {
        for at in self.new_cuts.drain(..) {
            let mut earlier = cluster.clone();
            earlier.seek(at.plus_ms(-1));
            self.before_cuts.push((at, earlier.world().clone()));
        }
        let start = cluster.now().plus_ms(-WINDOW_MS);
        self.events.drain(..self.events.partition_point(|event| event.tick < start));
        self.before_cuts.retain(|(at, _)| *at >= start);
    }

    pub(super) fn events(&self) -> &[Arc<Event>] {
        &self.events
    }

    pub(super) fn since(&self, start: Tick) -> &[Arc<Event>] {
        &self.events[self.events.partition_point(|event| event.tick < start)..]
    }

    pub(super) fn world_before(&self, cut: &Event) -> World {
        self.before_cuts.iter().find(|(at, _)| *at == cut.tick).expect("each cut has its world").1.clone()
    }
}
