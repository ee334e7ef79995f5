//! The KRaft metadata quorum: elections and replication among controllers.

pub mod quorum_election;
pub mod quorum_fetch;
pub mod quorum_high_watermark;
pub mod quorum_resignation;
pub mod quorum_role;
#[cfg(test)]
mod quorum_story;
pub mod quorum_timer;
pub mod quorum_vote;
pub mod quorum_voter;
pub mod quorum_voting;
