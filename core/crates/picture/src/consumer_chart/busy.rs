//! When a member's work kept it from polling, for the lanes that show who reads a partition.

use std::ops::Range;

use kafka_lab_sim::consumer_timeline::ConsumerActivity;

use crate::ids::{ConsumerIndex, Tick};
use crate::world::World;

/// Work that keeps a member from polling for this long is drawn.
const BUSY_MS: i64 = 1_000;
const END_OF_TIME: Tick = Tick(i64::MAX - 1);

/// Those that reach into the window, each from its own start. The window ends now. Work that is planned to take long
/// counts at once.
pub(crate) fn busy_periods(world: &World, id: ConsumerIndex, window: Range<Tick>) -> Vec<Range<Tick>> {
    let Some(timeline) = world.timeline(id) else { return Vec::new() };
    let (now, mut periods) = (window.end, Vec::<Range<Tick>>::new());
    for gap in timeline.poll_gaps(window.start..END_OF_TIME) {
        let earlier = periods.len();
        for span in timeline.poll_loop.spans(gap.since..gap.time.end) {
            if span.value.record().is_none() && span.value != ConsumerActivity::Writing {
                continue;
            }
            let end = if span.time.end == END_OF_TIME { now.max(span.time.start) } else { span.time.end };
            match periods[earlier..].last_mut() {
                Some(last) if last.end == span.time.start => last.end = end,
                _ => periods.push(span.time.start..end),
            }
        }
    }
    periods.retain(|period| period.end.0 - period.start.0 >= BUSY_MS && period.end > window.start);
    periods.into_iter().filter(|period| period.start <= now).map(|period| period.start..period.end.min(now)).collect()
}
