//! Times as people read them.

use crate::ids::Tick;

/// "500 ms", "44 s", "2 min", "26 h", "3 days".
#[must_use]
pub fn duration(ms: i64) -> String {
    match ms {
        172_800_000.. => format!("{} days", tenths(ms, 86_400_000)),
        7_200_000.. => format!("{} h", tenths(ms, 3_600_000)),
        120_000.. if ms % 60_000 == 0 => format!("{} min", ms / 60_000),
        10_000.. => format!("{} s", ms / 1_000),
        1_000.. if ms % 1_000 == 0 => format!("{} s", ms / 1_000),
        1_000.. => format!("{}.{} s", ms / 1_000, ms % 1_000 / 100),
        _ => format!("{ms} ms"),
    }
}

/// A moment as clocks show it: "1.240 s", after some hours "1 d 04:30".
#[must_use]
pub fn clock(tick: Tick) -> String {
    const HOURS_FROM_MS: i64 = 7_200_000;
    if tick.0 >= HOURS_FROM_MS {
        let minutes = tick.0 / 60_000;
        return format!("{} d {:02}:{:02}", minutes / 1_440, minutes / 60 % 24, minutes % 60);
    }
    format!("{}.{:03} s", tick.0.div_euclid(1_000), tick.0.rem_euclid(1_000))
}

/// "3", "2.7".
fn tenths(ms: i64, unit_ms: i64) -> String {
    match (ms / unit_ms, ms % unit_ms * 10 / unit_ms) {
        (whole, 0) => whole.to_string(),
        (whole, tenth) => format!("{whole}.{tenth}"),
    }
}
