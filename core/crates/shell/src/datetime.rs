//! Dates in the tools' logs and arguments. The lab's time zone is UTC.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use kafka_lab_model::ids::Tick;
use regex_lite::Regex;

/// `2026-01-01T00:00:00.000Z`.
pub(crate) fn format_iso(time: Tick) -> String {
    format!("{:.3}", Timestamp::from_millisecond(time.0).unwrap_or(Timestamp::MAX))
}

/// `2026-01-01 00:00:00,000`.
pub(crate) fn format(time: Tick) -> String {
    format_iso(time).trim_end_matches('Z').replace('T', " ").replace('.', ",")
}

/// `2026-01-01T00:00:00.000`, with an optional zone. This is Java's `SimpleDateFormat`, not ISO 8601: `.5` is five
/// milliseconds, and a day or an hour that is too large carries over.
pub(crate) fn parse(text: &str) -> Option<Tick> {
    let pattern = r"^(\d{4})-(0\d|1[0-2])-([0-3]\d)T([0-2]\d):([0-5]\d):([0-5]\d)\.(\d{1,3})";
    let found = Regex::new(&format!(r"{pattern}(?:Z|([+-])(\d\d):?(\d\d)?)?$")).ok()?.captures(text)?;
    let field = |index| found.get(index).and_then(|it| it.as_str().parse::<i64>().ok()).unwrap_or(0);
    let month = DateTime::new(field(1).try_into().ok()?, field(2).try_into().ok()?, 1, 0, 0, 0, 0).ok()?;
    let month_ms = Offset::UTC.to_timestamp(month).ok()?.as_millisecond();
    let sign = if found.get(8).is_some_and(|it| it.as_str() == "-") { -1 } else { 1 };
    let minutes = ((field(3) - 1) * 24 + field(4)) * 60 + field(5) - sign * (field(9) * 60 + field(10));
    Some(Tick(month_ms + minutes * 60_000 + field(6) * 1_000 + field(7)))
}
