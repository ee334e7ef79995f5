//! Folds a run's events into what a cluster's picture needs besides the world.

use super::byte_flow::ByteFlow;
use super::{Activity, ClusterFrame, ProcessLogs};
use crate::event::Event;
use crate::ids::Tick;
use crate::summary::Summarizer;
use crate::world::World;

#[derive(Clone, Debug, Default)]
pub struct Fold {
    pub activity: Activity,
    pub summarizer: Summarizer,
    pub logs: ProcessLogs,
    pub bytes: ByteFlow,
}

impl Fold {
    pub fn push(&mut self, event: &Event) {
        self.activity.push(event);
        self.summarizer.push(event);
        self.bytes.push(event);
        self.logs.push(event, &self.summarizer);
    }

    pub fn danger(&self, world: &World) -> Option<String> {
        super::caption::danger(world, &self.activity.census.updated(world))
    }

    pub fn frame(&self, world: &World, now: Tick) -> ClusterFrame {
        ClusterFrame::new(world, &self.activity, &self.summarizer, now)
    }
}
