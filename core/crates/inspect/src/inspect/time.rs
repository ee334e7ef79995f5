//! A record's time as people write it: ISO 8601 in UTC, or the milliseconds themselves.

use jiff::Timestamp;
use jiff::civil::Time;
use jiff::fmt::temporal::Pieces;
use jiff::tz::Offset;

/// The Gregorian calendar repeats every 400 years.
const CYCLE_MS: i64 = 146_097 * 86_400_000;

/// `2026-01-01T00:00:00.000Z`; a time that is too far away for that as milliseconds.
#[must_use]
pub fn iso_time(time_ms: i64) -> String {
    iso(time_ms).unwrap_or_else(|| format!("{time_ms} ms"))
}

/// The same as people say it; of a time that is too far away the year.
#[must_use]
pub fn time_words(time_ms: i64) -> String {
    iso(time_ms).unwrap_or_else(|| format!("the year {} ({time_ms} ms)", year(time_ms)))
}

/// Reads milliseconds since 1970, or a date with or without a time: `2026-01-01`, `2026-01-01T10:30`,
/// `2026-01-01 10:30:05.250Z`. Without an offset it is in UTC.
#[must_use]
pub fn read_time(text: &str) -> Option<i64> {
    let text = text.trim();
    if let Ok(ms) = text.parse() {
        return Some(ms);
    }
    // A zone's name can't be looked up, and mustn't be taken for UTC.
    let pieces = Pieces::parse(text).ok().filter(|pieces| pieces.time_zone_annotation().is_none())?;
    let civil = pieces.date().to_datetime(pieces.time().unwrap_or(Time::midnight()));
    Some(pieces.to_numeric_offset().unwrap_or(Offset::UTC).to_timestamp(civil).ok()?.as_millisecond())
}

fn iso(time_ms: i64) -> Option<String> {
    let time = Timestamp::from_millisecond(time_ms).ok().filter(|_| year(time_ms) >= 0)?;
    Some(format!("{time:.3}"))
}

/// Also beyond the year 9999, where `jiff` ends.
fn year(time_ms: i64) -> i64 {
    let in_first_cycle = Timestamp::from_millisecond(time_ms.rem_euclid(CYCLE_MS)).unwrap_or_default();
    i64::from(Offset::UTC.to_datetime(in_first_cycle).year()) + 400 * time_ms.div_euclid(CYCLE_MS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_written_and_read() {
        for (ms, text) in [
            (0, "1970-01-01T00:00:00.000Z"),
            (1_767_225_600_000, "2026-01-01T00:00:00.000Z"),
            (951_782_399_999, "2000-02-28T23:59:59.999Z"),
            (951_782_400_000, "2000-02-29T00:00:00.000Z"),
            (-1, "1969-12-31T23:59:59.999Z"),
        ] {
            assert_eq!(iso_time(ms), text);
            assert_eq!(read_time(text), Some(ms));
        }
        assert_eq!(read_time("2026-01-01"), Some(1_767_225_600_000));
        assert_eq!(read_time(" 2026-01-01 00:01 "), Some(1_767_225_660_000));
        assert_eq!(read_time("1767225600000"), Some(1_767_225_600_000));
        assert_eq!(read_time("2026-01-01T01:00+01:00"), Some(1_767_225_600_000));
        assert_eq!(time_words(1_767_225_600_000_000), "the year 57971 (1767225600000000 ms)");
        assert_eq!(iso_time(i64::MAX), format!("{} ms", i64::MAX));
    }

    #[test]
    fn what_is_no_time_is_none() {
        for text in
            ["", "yesterday", "2026-02-30", "2026-1-1", "2026-01-01T25:00", "2026-01-01T1", "2026-01-01T00:00:00.x"]
        {
            assert_eq!(read_time(text), None, "{text}");
        }
        assert_eq!(read_time("2026-01-01T10:30[Europe/Paris]"), None);
    }
}
