//! Which messages between members and their coordinator are worth a look. The others only prepare these, or say that
//! somebody is alive.

use super::classic::{Answer, GroupError};
use super::{GroupAnswer, GroupRequest};

impl GroupRequest {
    /// Whether somebody comes or goes by it, or says who gets what.
    #[must_use]
    pub fn is_news(&self) -> bool {
        match self {
            // The first one only asks for a member id.
            GroupRequest::Join(join) => !join.member.is_empty() || join.instance.is_some(),
            GroupRequest::Sync { assignments, .. } => !assignments.is_empty(),
            GroupRequest::Leave(_) => true,
            GroupRequest::Heartbeat(_) => false,
            GroupRequest::Consumer(beat) => beat.epoch <= 0,
        }
    }
}

impl GroupAnswer {
    /// Whether a member gets partitions by it, or has to do something.
    #[must_use]
    pub fn is_news(&self) -> bool {
        match self {
            GroupAnswer::Classic(Answer::Joined(_)) => false,
            GroupAnswer::Classic(Answer::Refused { error, .. }) => *error != GroupError::MemberIdRequired,
            GroupAnswer::Classic(Answer::Synced { .. }) | GroupAnswer::NotCoordinator | GroupAnswer::Unavailable(_) => {
                true
            }
            GroupAnswer::Heard(_) | GroupAnswer::Consumer(_) => !self.is_no_news(),
        }
    }
}
