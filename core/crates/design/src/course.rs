//! The course's briefs, which links name by their slugs.

macro_rules! briefs {
    ($($number:literal $slug:literal)*) => {
        &[$(($slug, include_str!(concat!("../briefs/", $number, "-", $slug, ".toml")))),*]
    };
}

/// Each slug and source, in order of difficulty.
pub const BRIEFS: &[(&str, &str)] = briefs! {
    "01" "first-system"
    "02" "jobs"
    "03" "audit-trail"
    "04" "notifications"
    "05" "payments"
    "06" "clicks"
    "07" "order-matching"
    "08" "standby-region"
    "09" "bad-records"
    "10" "database-changes"
    "11" "ad-billing"
    "12" "outbox"
    "13" "security-events"
    "14" "observability"
    "15" "hot-key"
    "16" "busy-team"
    "17" "bank-audit"
    "18" "zoned-clicks"
    "19" "flaky-mail"
    "20" "paid-orders"
    "21" "clicks-per-minute"
};

/// What an embed or a link means if it names no brief.
pub const RELEASED_DEFAULT: &str = "payments";
