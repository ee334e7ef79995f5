//! Prints a topic's settings as a script spells them.

use super::TopicChange;
use std::fmt;

/// What is set, each with a blank before it.
impl fmt::Display for TopicChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.min_in_sync.map_or(Ok(()), |to| write!(f, " min.insync.replicas={to}"))?;
        self.unclean_elections.map_or(Ok(()), |to| write!(f, " unclean.leader.election.enable={to}"))?;
        self.max_message_bytes.map_or(Ok(()), |bytes| write!(f, " max.message.bytes={bytes}"))?;
        write!(f, "{}{}{}", self.log, self.tiering, self.timestamps)
    }
}
