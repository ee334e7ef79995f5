//! Whether a group's lag grew at any time in a run, however unevenly its records arrived.

use std::ops::Range;

use crate::ids::Tick;

/// Below this wait, a queue may be chance.
pub(super) const WAIT_MS_MIN: i64 = 2_000;
/// A shorter rise may be one burst.
const GROWTH_MS_MIN: i64 = 20_000;
/// The end of a wait that still lasts.
pub(super) const NOT_DONE: Tick = Tick(i64::MAX);

#[derive(Clone, Debug)]
pub(super) struct Growth {
    /// From the last time that nothing waited, to the peak.
    pub span: Range<Tick>,
    pub peak: usize,
    pub is_ongoing: bool,
}

/// The growth that still lasts, or else the largest. `waits` are those of single records, of at least [`WAIT_MS_MIN`].
pub(super) fn lag_growth(waits: impl Iterator<Item = Range<Tick>>, now: Tick) -> Option<Growth> {
    let mut changes: Vec<_> = waits.flat_map(|wait| [(wait.start, 1), (wait.end, -1)]).collect();
    changes.retain(|(at, _)| *at <= now);
    changes.sort_unstable();
    let (mut lag, mut series) = (0_usize, Vec::new());
    for same_time in changes.chunk_by(|one, other| one.0 == other.0) {
        lag = lag.saturating_add_signed(same_time.iter().map(|(_, change)| change).sum());
        series.push((same_time[0].0, lag));
    }
    let backlogs = series.split_inclusive(|(_, lag)| *lag == 0);
    backlogs.filter_map(|backlog| growth(backlog, now)).max_by_key(|growth| (growth.is_ongoing, growth.peak))
}

/// Bursts raise the peaks of a group that keeps up, too. So this compares the troughs in the thirds of the rise.
fn growth(backlog: &[(Tick, usize)], now: Tick) -> Option<Growth> {
    let (&(start, _), &(top, peak)) = (backlog.first()?, backlog.iter().max_by_key(|(_, lag)| *lag)?);
    let third_ms = Some(top.0 - start.0).filter(|ms| *ms >= GROWTH_MS_MIN)? / 3;
    let trough = |from: Tick| {
        let [first, last] = [from, from.plus_ms(third_ms)].map(|at| backlog.partition_point(|(since, _)| *since <= at));
        backlog[first - 1..last].iter().map(|(_, lag)| *lag).min()
    };
    let (middle, last) = (trough(start.plus_ms(third_ms))?, trough(start.plus_ms(2 * third_ms))?);
    let is_ongoing = backlog.last()?.1 >= last && now <= top.plus_ms(third_ms);
    (last > middle + 1 + middle / 10).then_some(Growth { span: start..top, peak, is_ongoing })
}
