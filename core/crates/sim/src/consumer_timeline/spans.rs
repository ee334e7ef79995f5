//! A value over time.

use crate::ids::{EventId, Tick};
use rpds::VectorSync;
use std::ops::Range;

/// A live world's list keeps at least this many past entries, and at most twice as many.
pub const SPANS_KEPT: usize = 1_024;

#[derive(Clone, Debug, PartialEq, Eq)]
struct Entry<T> {
    start: Tick,
    event: EventId,
    value: T,
}

/// Each value lasts until the next begins, so there are no gaps. The last entries may be planned for the future.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpanList<T>(VectorSync<Entry<T>>);

/// One value of a [`SpanList`], as far as it lies in the window that was asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimeSpan<T> {
    pub time: Range<Tick>,
    /// When it began, which may be before the window.
    pub since: Tick,
    /// The event that began or planned it.
    pub event: EventId,
    pub value: T,
}

impl<T> TimeSpan<T> {
    #[must_use]
    pub fn ms(&self) -> i64 {
        self.time.end.0 - self.time.start.0
    }

    /// The same time with another value.
    pub fn map<U>(&self, value: U) -> TimeSpan<U> {
        TimeSpan { time: self.time.clone(), since: self.since, event: self.event, value }
    }
}

impl<T> Default for SpanList<T> {
    fn default() -> Self {
        SpanList(VectorSync::new_sync())
    }
}

impl<T: Clone + PartialEq> SpanList<T> {
    /// Replaces whatever there is from `start` on. A value that stays the same isn't split.
    pub(crate) fn set(&mut self, start: Tick, event: EventId, value: T) {
        if self.0.last().is_some_and(|last| last.start <= start && last.value == value) {
            return;
        }
        self.truncate(start);
        if self.0.last().is_none_or(|last| last.value != value) {
            self.push(start, event, value);
        }
    }

    /// Drops the entries that begin at `start` or later.
    pub(crate) fn truncate(&mut self, start: Tick) {
        while self.0.last().is_some_and(|last| last.start >= start) {
            self.0.drop_last_mut();
        }
    }

    /// Adds an entry, even if that leaves the last one no time, or repeats its value.
    pub(crate) fn push(&mut self, start: Tick, event: EventId, value: T) {
        self.0.push_back_mut(Entry { start, event, value });
    }

    pub(crate) fn forget_oldest(&mut self, now: Tick) {
        if self.0.get(2 * SPANS_KEPT).is_some_and(|entry| entry.start <= now) {
            let first = self.count_before(now.plus_ms(1)) - SPANS_KEPT;
            self.0 = self.0.iter().skip(first).cloned().collect();
        }
    }

    fn count_before(&self, time: Tick) -> usize {
        let (mut low, mut high) = (0, self.0.len());
        while low < high {
            let middle = low.midpoint(high);
            if self.0[middle].start < time { low = middle + 1 } else { high = middle }
        }
        low
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.0.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    #[must_use]
    pub fn last(&self) -> Option<&T> {
        self.0.last().map(|entry| &entry.value)
    }

    /// The value at this time, from its start until then.
    #[must_use]
    pub fn at(&self, time: Tick) -> Option<TimeSpan<T>> {
        let Entry { start, event, value } = self.0.get(self.count_before(time.plus_ms(1)).checked_sub(1)?)?.clone();
        Some(TimeSpan { time: start..time, since: start, event, value })
    }

    /// Every entry that begins in the window or at its end, after the one that lasts into it. Some may take no time.
    pub fn entries(&self, window: Range<Tick>) -> impl DoubleEndedIterator<Item = TimeSpan<T>> {
        let indices = self.count_before(window.start).saturating_sub(1)..self.count_before(window.end.plus_ms(1));
        indices.map(move |index| {
            let Entry { start, event, value } = self.0[index].clone();
            let end = self.0.get(index + 1).map_or(window.end, |next| next.start.min(window.end));
            TimeSpan { time: start.max(window.start)..end, since: start, event, value }
        })
    }

    /// The values that take up the window, in order.
    pub fn spans(&self, window: Range<Tick>) -> impl DoubleEndedIterator<Item = TimeSpan<T>> {
        self.entries(window).filter(|span| span.ms() > 0)
    }
}
