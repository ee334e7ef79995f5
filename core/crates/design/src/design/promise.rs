//! What a design has to guarantee, and how that is judged.

use std::fmt;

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
    Ordered { by: KeyScope },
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
    Rebuild { by: KeyScope, hours: u16 },
    /// A consumer that was away for this long still learns what was deleted.
    Deletes { by: KeyScope, hours: u16 },
    /// While this group's consumers are restarted one by one, a partition stops no longer than this on average.
    Deploys { group: String, seconds: u16 },
    /// This group keeps its members when every record takes this long.
    SlowRecords { group: String, seconds: u16 },
    /// This processor counts each record once. A brief can't name a processor, so only a design promises it.
    #[serde(skip)]
    CountedOnce { processor: String },
    /// This processor counts a record that is this late. Likewise, only a design promises it.
    #[serde(skip)]
    CountsLate { processor: String, seconds: u16 },
}

/// The key that a promise is about, and where that is judged. A brief only gives the key.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(from = "String")]
pub struct KeyScope {
    pub key: String,
    /// Its heading. `None` for each destination that the key concerns.
    pub destination: Option<String>,
}

impl KeyScope {
    /// In a design's text, it stands between the key and the destination.
    pub(crate) const AT: &str = " at ";
}

impl From<String> for KeyScope {
    fn from(key: String) -> Self {
        KeyScope { key, destination: None }
    }
}

impl From<&str> for KeyScope {
    fn from(key: &str) -> Self {
        KeyScope::from(key.to_owned())
    }
}

impl fmt::Display for KeyScope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.destination {
            Some(heading) => write!(f, "{}{}{heading}", self.key, KeyScope::AT),
            None => f.write_str(&self.key),
        }
    }
}

impl Check {
    /// The key that it is about, if it is about one.
    pub(crate) fn scope(&self) -> Option<&KeyScope> {
        match self {
            Check::Ordered { by } | Check::Rebuild { by, .. } | Check::Deletes { by, .. } => Some(by),
            _ => None,
        }
    }

    pub(crate) fn scope_mut(&mut self) -> Option<&mut KeyScope> {
        match self {
            Check::Ordered { by } | Check::Rebuild { by, .. } | Check::Deletes { by, .. } => Some(by),
            _ => None,
        }
    }

    /// The group or the processor that it is about, if it is about one.
    pub(crate) fn group(&self) -> Option<&str> {
        match self {
            Check::AtLeastOnce { group }
            | Check::ExactlyOnce { group }
            | Check::Deploys { group, .. }
            | Check::SlowRecords { group, .. } => Some(group),
            Check::CountedOnce { processor } | Check::CountsLate { processor, .. } => Some(processor),
            _ => None,
        }
    }

    /// The heading of the box that it names.
    pub(crate) fn named_box(&self) -> Option<&str> {
        self.group().or_else(|| self.scope()?.destination.as_deref())
    }

    pub(crate) fn named_box_mut(&mut self) -> Option<&mut String> {
        match self {
            Check::AtLeastOnce { group }
            | Check::ExactlyOnce { group }
            | Check::Deploys { group, .. }
            | Check::SlowRecords { group, .. } => Some(group),
            Check::CountedOnce { processor } | Check::CountsLate { processor, .. } => Some(processor),
            _ => self.scope_mut()?.destination.as_mut(),
        }
    }
}
