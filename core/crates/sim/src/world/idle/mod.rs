//! Skips idle time.
//!
//! A quiet cluster only runs loops: fetches, heartbeats, auto-commits. Once a loop has been seen to repeat, it is
//! postponed by a whole number of its periods, so that it resumes in the phase that it would have had anyway. Every
//! other timer keeps running. If one of them does real work, the attempt is rolled back and repeated with that time as
//! its end. So there is no list of deadlines to keep complete.

mod loops;
mod period;
mod watcher;

pub(super) use watcher::KnownPeriods;

use super::{Acting, World};
use crate::event::{EventKind, RoutineEvent};
use crate::ids::Tick;
use watcher::Watcher;

/// Shorter waits are always played in full.
pub const SKIPPING_WAIT_MS_MIN: u32 = 120_000;
/// The shortest stretch within a wait that is worth skipping.
const SKIP_MS_MIN: i64 = 30_000;
/// How long the cluster gets to settle after real work.
const SETTLE_MS: i64 = 3_000;

/// The same between the sends of sparse traffic, where it is paid for every record.
const TRAFFIC_SETTLE_MS: i64 = 100;

enum Attempt {
    Skipped,
    NothingRepeats,
    InterruptedAt(Tick),
}

impl World {
    /// A world that plays every heartbeat.
    #[must_use]
    pub fn without_skipping(mut self) -> Self {
        self.history.plays_idle_time = true;
        self
    }

    fn next_traffic_at(&self) -> Option<Tick> {
        let senders = self.producers.values().filter(|producer| !producer.ended && producer.traffic().is_some());
        senders.filter_map(|producer| self.application_due(producer)).min()
    }

    /// With jitter, no loop has a period. A fault rule has to see every request.
    pub(super) fn may_skip(&self, wait_ms: u32) -> bool {
        let is_periodic = self.runs_by_itself() && self.network.jitter_ms == 0 && self.faults().is_idle();
        is_periodic && wait_ms >= SKIPPING_WAIT_MS_MIN && !self.history.plays_idle_time
    }
}

impl Acting<'_> {
    /// Skips towards `until`, as far as the cluster stays quiet, in a single step. Returns when to try again.
    pub(super) fn skip_idle_time(&mut self, mut until: Tick, periods: &mut KnownPeriods) -> Tick {
        let next_send = self.world.next_traffic_at();
        until = next_send.map_or(until, |at| until.min(at.plus_ms(-1)));
        until = self.world.next_lease_end().map_or(until, |at| until.min(at));
        while until.0 - self.world.tick.0 >= SKIP_MS_MIN {
            let start = self.world.clone();
            let recorded = (self.recording.events.len(), self.recording.steps.len(), self.recording.snapshots.len());
            let (events, steps, snapshots) = recorded;
            let attempt = self.attempt_skip(Watcher::new(&start, next_send.map(|_| &mut *periods)), until);
            self.recording.steps.truncate(steps);
            if matches!(attempt, Attempt::Skipped) {
                self.end_step();
                break;
            }
            self.recording.events.truncate(events);
            self.recording.snapshots.truncate(snapshots);
            *self.world = start;
            let Attempt::InterruptedAt(tick) = attempt else { break };
            until = tick.plus_ms(-1);
        }
        until.plus_ms(if next_send.is_some() { TRAFFIC_SETTLE_MS } else { SETTLE_MS })
    }

    fn attempt_skip(&mut self, mut watcher: Watcher<'_>, until: Tick) -> Attempt {
        let mut attempt = Attempt::NothingRepeats;
        while let Some((tick, due, partition)) = self.next_due().filter(|(tick, ..)| *tick <= until)
            && !self.is_full()
        {
            let first = self.recording.events.len();
            self.happen(tick, due, partition);
            if !self.recording.events[first..].iter().all(|event| watcher.observe(event)) {
                return Attempt::InterruptedAt(tick);
            }
            // Until a tick is over, a loop may be between a response and its next request, with no clock to move.
            if self.next_due().is_some_and(|(next, ..)| next == tick) {
                continue;
            }
            for postponement in watcher.postponements(self.world, until) {
                self.trigger = self.recording.events.last().map(|event| event.id);
                self.emit(EventKind::Routine(RoutineEvent::Postponed(postponement)));
                attempt = Attempt::Skipped;
            }
        }
        attempt
    }
}
