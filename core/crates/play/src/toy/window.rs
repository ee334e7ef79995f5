//! A toy's latest events, for the pictures, quantities and captions that read them.

use std::sync::Arc;

use crate::cluster::Fold;
use crate::event::{Event, EventKind, NetworkEvent};
use crate::fold::FoldedRun;
use crate::ideas::Cut;
use crate::ids::{MessageKind, Tick};
use crate::live::LiveCluster;
use crate::timeline::Run;
use crate::world::World;

/// How far back the pictures look.
pub(super) const WINDOW_MS: i64 = 30_000;
/// A chart of orders looks further.
const KEPT_MS: i64 = 75_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Window {
    /// Oldest first.
    events: Arc<Vec<Arc<Event>>>,
    now: Tick,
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
            Arc::make_mut(&mut self.events).push(Arc::clone(event));
        }
    }

    /// Follows the cluster's clock. Cuts are rare, so it goes back to one instead of keeping every world.
    pub(super) fn catch_up(&mut self, cluster: &LiveCluster) {
        for at in self.new_cuts.drain(..) {
            let mut earlier = cluster.clone();
            earlier.seek(at.plus_ms(-1));
            self.before_cuts.push((at, earlier.world().clone()));
        }
        self.now = cluster.now();
        let expired = self.events.partition_point(|event| event.tick < self.now.plus_ms(-KEPT_MS));
        if expired > 0 {
            Arc::make_mut(&mut self.events).drain(..expired);
        }
        self.before_cuts.retain(|(at, _)| *at >= self.now.plus_ms(-WINDOW_MS));
    }

    /// Those of the last [`WINDOW_MS`].
    pub(super) fn events(&self) -> &[Arc<Event>] {
        self.since(self.now.plus_ms(-WINDOW_MS))
    }

    pub(super) fn all(&self) -> &Arc<Vec<Arc<Event>>> {
        &self.events
    }

    pub(super) fn since(&self, start: Tick) -> &[Arc<Event>] {
        &self.events[self.events.partition_point(|event| event.tick < start)..]
    }

    pub(super) fn world_before(&self, cut: &Event) -> World {
        self.before_cuts.iter().find(|(at, _)| *at == cut.tick).expect("each cut has its world").1.clone()
    }
}

/// Everything that has happened since some moment, which an experiment's caption is made from.
#[derive(Clone, Debug)]
pub(super) struct Stretch {
    pub(super) began: Tick,
    world: World,
    fold: Fold,
    pub(super) events: Vec<Arc<Event>>,
}

impl Stretch {
    pub(super) fn begin(cluster: &LiveCluster) -> Stretch {
        Stretch {
            began: cluster.now(),
            world: cluster.world().clone(),
            fold: cluster.fold().clone(),
            events: Vec::new(),
        }
    }

    pub(super) fn folded(&self, cluster: &LiveCluster) -> FoldedRun {
        let run = Run::of_events(self.world.clone(), self.events.clone(), cluster.world().clone());
        FoldedRun::after(self.fold.clone(), Arc::new(run))
    }
}
