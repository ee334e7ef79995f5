//! A bounded list of timed values, which can be read as of any time and rolled back.

use kafka_lab_model::ids::Tick;
use std::collections::VecDeque;

pub(super) const VALUES_MAX: usize = 5_000;

#[derive(Clone, Debug)]
pub(super) struct Timeline<T> {
    values: VecDeque<(Tick, T)>,
    dropped: usize,
}

impl<T> Default for Timeline<T> {
    fn default() -> Self {
        Timeline { values: VecDeque::new(), dropped: 0 }
    }
}

impl<T> Timeline<T> {
    pub(super) fn push(&mut self, at: Tick, value: T) {
        if self.values.len() == VALUES_MAX {
            self.values.pop_front();
            self.dropped += 1;
        }
        self.values.push_back((at, value));
    }

    /// Includes the values that were dropped.
    pub(super) fn len(&self) -> usize {
        self.dropped + self.values.len()
    }

    pub(super) fn has_dropped(&self) -> bool {
        self.dropped > 0
    }

    pub(super) fn truncate(&mut self, len: usize) {
        self.dropped = self.dropped.min(len);
        self.values.truncate(len - self.dropped);
    }

    /// The values up to and including `now`, newest first.
    pub(super) fn until(&self, now: Tick) -> impl Iterator<Item = &T> {
        self.values.range(..self.values.partition_point(|(at, _)| *at <= now)).rev().map(|(_, value)| value)
    }
}
