//! Pacing: long waits are compressed, and events that are too close together to follow are spread out.

use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::HOP_MS;

/// Gaps up to this long play in real time. Each doubling beyond that adds `DOUBLING_MS`.
const REAL_TIME_MS: i64 = 1_000;
const DOUBLING_MS: i64 = 500;
const GAP_MS_MAX: i64 = 3_000;
/// If all gaps together would take longer than this, they are sped up evenly.
const GAPS_BUDGET_MS: i64 = 20_000;
/// Time for the last records to reach the leader, the followers and the consumers.
const TAIL_MS: i64 = 3 * HOP_MS;

/// A point that can be compared between runs. Under manual scheduling, a whole run may share one tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Position {
    pub tick: Tick,
    /// How many beats this tick has had.
    pub beats: u32,
}

/// Something that the viewer needs time to take in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Beat {
    Record,
    Change,
    Cue,
}

impl Beat {
    /// The shortest time until the next beat, in a run that has `count` of this kind.
    fn hold_ms(self, count: i64) -> i64 {
        match self {
            Beat::Record => HOP_MS.min(8_000 / count),
            Beat::Change => 1_400.min(12_000 / count),
            Beat::Cue => 1_800,
        }
    }
}

/// Playback times and their positions, both ascending. Never empty.
pub(super) struct Schedule(Vec<(i64, Position)>);

impl Schedule {
    /// `beats` are in order, between `start` and `end`.
    pub(super) fn new(start: Tick, beats: &[(Position, Beat)], end: Tick) -> Self {
        let mut stops = vec![(Position { tick: start, beats: 0 }, Beat::Record)];
        stops.extend(beats);
        stops.push((Position { tick: end, beats: u32::MAX }, Beat::Record));
        let mut counts = [0; 3];
        stops.iter().for_each(|(_, beat)| counts[*beat as usize] += 1);
        let gap_ms = |pair: &[(Position, Beat)]| compress(pair[1].0.tick.0 - pair[0].0.tick.0);
        let gaps_ms = stops.windows(2).map(gap_ms).sum::<i64>().max(GAPS_BUDGET_MS);
        let (mut keyframes, mut ms) = (vec![(0, stops[0].0)], 0);
        for pair in stops.windows(2) {
            let beat = pair[0].1;
            ms += (gap_ms(pair) * GAPS_BUDGET_MS / gaps_ms).max(beat.hold_ms(counts[beat as usize])).max(1);
            keyframes.push((ms, pair[1].0));
        }
        Schedule(keyframes)
    }

    pub(super) fn duration_ms(&self) -> i64 {
        self.0.last().map_or(0, |(ms, _)| *ms) + TAIL_MS
    }

    pub(super) fn position_at(&self, ms: i64) -> Position {
        let next = self.0.partition_point(|(at, _)| *at <= ms).max(1);
        let (from_ms, from) = self.0[next - 1];
        let Some((to_ms, to)) = self.0.get(next) else { return from };
        let tick = from.tick.plus_ms((to.tick.0 - from.tick.0) * (ms - from_ms) / (to_ms - from_ms));
        from.max(Position { tick, beats: 0 })
    }

    /// The inverse of [`Schedule::position_at`], rounded down.
    pub(super) fn time_of(&self, position: Position) -> i64 {
        let next = self.0.partition_point(|(_, at)| *at <= position).max(1);
        let (from_ms, from) = self.0[next - 1];
        let Some((to_ms, to)) = self.0.get(next) else { return from_ms };
        from_ms + (to_ms - from_ms) * (position.tick.0 - from.tick.0) / (to.tick.0 - from.tick.0).max(1)
    }
}

fn compress(gap_ms: i64) -> i64 {
    let doublings = (gap_ms / REAL_TIME_MS).checked_ilog2();
    doublings.map_or(gap_ms, |doublings| (REAL_TIME_MS + i64::from(doublings) * DOUBLING_MS).min(GAP_MS_MAX))
}
