//! What a design has to guarantee, and how that is judged.

use serde::Deserialize;

use super::placement::Outage;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Promise {
    /// Its name in the messages to a host page.
    pub id: String,
    pub says: String,
    /// How many points it is worth.
    pub weight: u8,
    pub check: Check,
}

/// How a promise is judged.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", rename_all_fields = "kebab-case")]
pub enum Check {
    /// No acknowledged record is lost with so many failures, power cuts included.
    Durable { failures: u8 },
    /// Every partition can be written and read in this outage.
    Available { down: Outage },
    /// Records with one value of this key are read in the order in which they were sent.
    Ordered { by: String },
    /// A retry doesn't put a record in the log twice.
    StoredOnce,
    /// This group skips no record when a consumer crashes.
    AtLeastOnce { group: String },
    /// Each record has one effect in this group's sink.
    ExactlyOnce { group: String },
    /// No group falls behind at the peak.
    KeepsUp,
    /// No broker's disk or network is full.
    Fits,
    /// The peak fits with one broker lost, and its replacement has caught up in this time.
    Recovers { hours: u16 },
    /// A write is acknowledged in this time.
    Latency { ms: u32 },
    /// It costs no more than this a month.
    Budget { dollars: u32 },
    /// A consumer that was away for this long still gets every record.
    Replay { hours: u16 },
    /// A new consumer finds the last value for this key, even if it is this old.
    Rebuild { by: String, hours: u16 },
    /// A consumer that was away for this long still learns what was deleted.
    Deletes { by: String, hours: u16 },
    /// While this group's consumers are restarted one by one, a partition stops no longer than this on average.
    Deploys { group: String, seconds: u16 },
    /// This group keeps its members when every record takes this long.
    SlowRecords { group: String, seconds: u16 },
}

impl Check {
    /// The key that it is about, if it is about one.
    pub(crate) fn key_mut(&mut self) -> Option<&mut String> {
        match self {
            Check::Ordered { by } | Check::Rebuild { by, .. } | Check::Deletes { by, .. } => Some(by),
            _ => None,
        }
    }

    /// The group that it is about, if it is about one.
    pub(crate) fn group(&self) -> Option<&str> {
        match self {
            Check::AtLeastOnce { group }
            | Check::ExactlyOnce { group }
            | Check::Deploys { group, .. }
            | Check::SlowRecords { group, .. } => Some(group),
            _ => None,
        }
    }
}
