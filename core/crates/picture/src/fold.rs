//! The cluster view and the close-ups of a finished run.

use std::ops::Range;
use std::sync::Arc;

use crate::cleanup::Removals;
use crate::close_up::{CloseUp, Content, Focus, Kind};
use crate::cluster::{ClusterFrame, Fold};
use crate::ids::{PartitionId, Tick};
use crate::summary::Summary;
use crate::timeline::{Moment, Run, Walk};
use crate::world::World;

/// Rewinding folds at most this many events again.
const CHECKPOINT_EVENTS: usize = 4_000;

/// A finished run, folded up to a moment that can move in either direction.
#[derive(Debug)]
pub struct FoldedRun {
    run: Arc<Run>,
    walk: Walk,
    moment: Moment,
    fold: Fold,
    /// One for each multiple of [`CHECKPOINT_EVENTS`] that has been reached, including 0.
    checkpoints: Vec<Fold>,
}

impl FoldedRun {
    #[must_use]
    pub fn new(run: Arc<Run>) -> Self {
        FoldedRun::after(Fold::default(), run)
    }

    /// For a run that continues a live one. `earlier` has folded everything before its first event.
    #[must_use]
    pub fn after(earlier: Fold, run: Arc<Run>) -> Self {
        let walk = Walk::along(Arc::clone(&run));
        FoldedRun { run, walk, moment: 0, fold: earlier.clone(), checkpoints: vec![earlier] }
    }

    #[must_use]
    pub fn run(&self) -> &Arc<Run> {
        &self.run
    }

    /// Changes to another run, and keeps what it has folded of the events that the two share.
    pub fn follow(&mut self, run: &Arc<Run>) {
        if Arc::ptr_eq(run, &self.run) {
            return;
        }
        let shares = |moment: Moment| shares_events(run, &self.run, moment);
        let kept = (0..self.checkpoints.len()).take_while(|index| shares(index * CHECKPOINT_EVENTS)).count();
        self.checkpoints.truncate(kept);
        if !shares(self.moment) {
            (self.moment, self.fold) = ((kept - 1) * CHECKPOINT_EVENTS, self.checkpoints[kept - 1].clone());
        }
        (self.run, self.walk) = (Arc::clone(run), Walk::along(Arc::clone(run)));
    }

    /// Records move by the simulated clock, unless `playback_time` gives each event's index a time on another one.
    /// It must give the same times in every call.
    pub fn seek(&mut self, to: Moment, playback_time: impl Fn(usize) -> Option<Tick>) -> &World {
        let to = to.min(self.run.len());
        let nearest = (to / CHECKPOINT_EVENTS).min(self.checkpoints.len() - 1);
        if !(nearest * CHECKPOINT_EVENTS..=to).contains(&self.moment) {
            (self.moment, self.fold) = (nearest * CHECKPOINT_EVENTS, self.checkpoints[nearest].clone());
        }
        for event in &self.run.events()[self.moment..to] {
            if let Some(time) = playback_time(self.moment) {
                self.fold.activity.set_playback_time(time);
            }
            self.fold.push(event);
            self.moment += 1;
            if self.moment == self.checkpoints.len() * CHECKPOINT_EVENTS {
                self.checkpoints.push(self.fold.clone());
            }
        }
        self.walk.to(to)
    }

    /// `now` is the simulated time, which may be later than the last event.
    pub fn frame(&mut self, now: Tick, playback_time: Option<Tick>) -> ClusterFrame {
        if let Some(time) = playback_time {
            self.fold.activity.set_playback_time(time);
        }
        let frame = self.fold.frame(self.walk.to(self.moment), now);
        ClusterFrame { now: playback_time.unwrap_or(frame.now), ..frame }
    }

    /// The picture at the end of `step`. `now` is the simulated time during playback. At rest, no record is
    /// shown halfway.
    pub fn close_up(&mut self, focus: Focus, step: Range<Moment>, now: Option<Tick>) -> CloseUp {
        self.seek(step.end, |_| None);
        let history = (&self.run.events()[..self.moment], step.start);
        let mut close_up =
            CloseUp::new(focus, self.walk.to(self.moment), &self.fold, now.unwrap_or(Tick::ZERO), history);
        if let (Content::Zones(zones), None) = (&mut close_up.content, now) {
            zones.transfers.clear();
        }
        close_up
    }

    /// The world where it stands, and what has left its logs so far.
    pub fn logs(&mut self) -> (&World, &Removals) {
        (self.walk.to(self.moment), self.fold.summarizer.removals())
    }

    pub fn summary(&mut self) -> Summary {
        self.fold.summarizer.summary(self.walk.to(self.moment))
    }
}

/// Whether one run was resumed from the other, or both from a third, at this moment or later.
#[must_use]
pub fn shares_events(one: &Run, other: &Run, moment: Moment) -> bool {
    moment
        .checked_sub(1)
        .is_none_or(|last| one.event(last).zip(other.event(last)).is_some_and(|(a, b)| Arc::ptr_eq(a, b)))
}

impl CloseUp {
    /// A still picture of one moment.
    #[must_use]
    pub fn at(kind: Kind, run: &Arc<Run>, moment: Moment, partition: Option<PartitionId>) -> Self {
        FoldedRun::new(Arc::clone(run)).close_up(Focus { kind, partition, group: None }, 0..moment, None)
    }
}
