//! Plays a finished script on the cluster view, or two scripts side by side on one clock.
//!
//! A `schedule` maps playback time to simulated time, and each script's `track` turns that into a picture.

mod remote;
mod schedule;
#[cfg(test)]
mod tests;
mod track;
mod view;
#[path = "../../../content/cluster_player.rs"]
pub(crate) mod words;

pub use remote::CueCommand;
pub(crate) use track::{Playback, Snapshot};
pub use view::{ClusterPlayer, Counters};

use kafka_lab::command::Script;

/// A script and its heading, which may be empty if it plays alone.
#[derive(Clone, Debug)]
pub struct Side {
    title: String,
    script: Script,
}

impl Side {
    #[must_use]
    pub fn new(title: impl Into<String>, script: &Script) -> Self {
        Side { title: title.into(), script: script.clone() }
    }
}
