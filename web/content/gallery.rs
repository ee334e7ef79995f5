//! The gallery of figures. Other people's pages link to these figures' stills, so a step that is listed here stays.

/// Each lesson's best steps.
pub(super) const FIGURES: [(&str, &[&str]); 18] = [
    ("01", &["second", "cluster"]),
    ("01a", &["more"]),
    ("02", &["two-readers", "fold"]),
    ("02a", &["crash", "files"]),
    ("03", &["key", "hot"]),
    ("04", &["pull", "slow"]),
    ("04a", &["silent"]),
    ("05", &["acks", "unclean"]),
    ("05a", &["clean", "delete"]),
    ("06", &["two-histories", "stamp"]),
    ("07", &["eager", "cooperative"]),
    ("08", &["sequence", "transaction"]),
    ("failing-work", &["pause", "key"]),
    ("share-groups", &["locks"]),
    ("tiered-storage", &["copy"]),
    ("follower-reads", &["redirect"]),
    ("why-fast", &["batch"]),
    ("streams-and-tables", &["table"]),
];

pub(super) const COPY: &str = "Copy HTML";
pub(super) const SHOW: &str = "Show the HTML";
pub(super) const HTML: &str = "HTML";
