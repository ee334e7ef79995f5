//! The settings of a topic, with their parsing, printing and reference rows.

mod aging;
pub(super) mod options;
pub(super) mod parse;
pub(crate) mod partition;
mod print;

use super::features::settings::{TierSettings, TimestampSettings};
pub use aging::{CleanupPolicy, LogChange, LogSettings};

/// The settings of the topic that replication goes by. Defaults are Kafka's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TopicSettings {
    /// `min.insync.replicas`.
    pub min_in_sync: u8,
    /// `unclean.leader.election.enable`.
    pub unclean_elections: bool,
}

impl Default for TopicSettings {
    fn default() -> Self {
        TopicSettings { min_in_sync: 1, unclean_elections: false }
    }
}

/// Settings of the topic that are set; the others stay as they are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TopicChange {
    /// `min.insync.replicas`.
    pub min_in_sync: Option<u8>,
    /// `unclean.leader.election.enable`.
    pub unclean_elections: Option<bool>,
    pub log: LogChange,
    /// `max.message.bytes`.
    pub max_message_bytes: Option<u32>,
    pub tiering: TierSettings,
    pub timestamps: TimestampSettings,
}

impl TopicChange {
    /// The part that the controller writes to the metadata log.
    pub(crate) fn in_metadata(self) -> Self {
        TopicChange { tiering: TierSettings::default(), timestamps: TimestampSettings::default(), ..self }
    }

    /// Sets this one.
    #[must_use]
    pub fn min_in_sync(to: u8) -> Self {
        TopicChange { min_in_sync: Some(to), ..TopicChange::default() }
    }

    /// Sets this one.
    #[must_use]
    pub fn unclean_elections(to: bool) -> Self {
        TopicChange { unclean_elections: Some(to), ..TopicChange::default() }
    }

    /// The settings afterwards.
    #[must_use]
    pub fn of(self, before: TopicSettings) -> TopicSettings {
        TopicSettings {
            min_in_sync: self.min_in_sync.unwrap_or(before.min_in_sync),
            unclean_elections: self.unclean_elections.unwrap_or(before.unclean_elections),
        }
    }
}

impl From<TopicSettings> for TopicChange {
    fn from(all: TopicSettings) -> Self {
        let (min_in_sync, unclean_elections) = (Some(all.min_in_sync), Some(all.unclean_elections));
        TopicChange { min_in_sync, unclean_elections, ..TopicChange::default() }
    }
}
