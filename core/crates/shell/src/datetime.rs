//! Dates in the tools' logs and arguments. The lab's time zone is UTC.

use kafka_lab_model::ids::Tick;
use regex_lite::Regex;

const DAY_MS: i64 = 86_400_000;

/// The days from 1970 to the first of a month. Years start in March here, so that a leap day comes last.
fn days_before(year: i64, month: i64) -> i64 {
    let (year, month) = if month <= 2 { (year - 1, month + 9) } else { (year, month - 3) };
    year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 - 719_468
}

/// `2026-01-01 00:00:00,000`.
pub(crate) fn format(time: Tick) -> String {
    let (days, ms) = (time.0 / DAY_MS, time.0 % DAY_MS);
    let year = (1970..=1970 + days / 365).rfind(|year| days_before(*year, 1) <= days).unwrap_or(1970);
    let month = (1..=12).rfind(|month| days_before(year, *month) <= days).unwrap_or(1);
    let (day, hour, minute, second) =
        (days - days_before(year, month) + 1, ms / 3_600_000, ms / 60_000 % 60, ms / 1_000 % 60);
    format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02},{:03}", ms % 1_000)
}

/// `2026-01-01T00:00:00.000`, with an optional zone.
pub(crate) fn parse(text: &str) -> Option<Tick> {
    let pattern = r"^(\d{4})-(0\d|1[0-2])-([0-3]\d)T([0-2]\d):([0-5]\d):([0-5]\d)\.(\d{1,3})";
    let found = Regex::new(&format!(r"{pattern}(?:Z|([+-])(\d\d):?(\d\d)?)?$")).ok()?.captures(text)?;
    let field = |index| found.get(index).and_then(|it| it.as_str().parse::<i64>().ok()).unwrap_or(0);
    let sign = if found.get(8).is_some_and(|it| it.as_str() == "-") { -1 } else { 1 };
    let minutes = field(4) * 60 + field(5) - sign * (field(9) * 60 + field(10));
    Some(Tick(
        (days_before(field(1), field(2)) + field(3) - 1) * DAY_MS + minutes * 60_000 + field(6) * 1_000 + field(7),
    ))
}
