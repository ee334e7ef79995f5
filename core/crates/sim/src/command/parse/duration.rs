//! Times with units: `500ms`, `1.5s`, `10m`, `2h`, `7d`.

const UNITS: [(&str, i64); 5] = [("d", 86_400_000), ("h", 3_600_000), ("m", 60_000), ("s", 1_000), ("ms", 1)];

/// A number without a unit is in milliseconds. Fractions of a millisecond are rejected.
pub(crate) fn parse_ms(text: &str) -> Option<i64> {
    let Some(at) = text.find(|c: char| c.is_ascii_alphabetic()) else { return text.parse().ok() };
    let (number, unit) = text.split_at(at);
    let (_, unit_ms) = UNITS.iter().find(|(name, _)| *name == unit)?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let digits = [whole, fraction].concat();
    if !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let scaled = digits.parse::<i64>().ok()?.checked_mul(*unit_ms)?;
    let scale = 10_i64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    (scaled % scale == 0).then_some(scaled / scale)
}

/// Spells a time in the largest unit that divides it.
#[must_use]
pub fn format_ms(ms: i64) -> String {
    match UNITS.iter().find(|(_, unit_ms)| ms > 0 && ms % unit_ms == 0) {
        Some((unit, unit_ms)) => format!("{}{unit}", ms / unit_ms),
        None => ms.to_string(),
    }
}

/// The unit that a setting's name ends in, if it is a time.
pub(super) fn unit_ms(name: &str) -> Option<i64> {
    match name.rsplit('.').next()? {
        "ms" => Some(1),
        "seconds" => Some(1_000),
        "minutes" => Some(60_000),
        "hours" => Some(3_600_000),
        _ => None,
    }
}

/// A whole number of this unit, written as a plain number or as a time.
pub(super) fn parse_in(unit_ms: i64, text: &str) -> Option<i64> {
    text.parse().ok().or_else(|| parse_ms(text).filter(|ms| ms % unit_ms == 0).map(|ms| ms / unit_ms))
}
