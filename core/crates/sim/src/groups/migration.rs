//! A group that changes its protocol while its members are restarted one after the other
//! (`group.consumer.migration.policy`, which allows it both ways): what is handed over.

use super::classic::MemberProtocol;
use crate::groups::Assignment;

/// A group that goes on by the other protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Moved {
    /// The generation, which is an epoch from then on, or the other way round.
    pub(super) epoch: i32,
    /// All of them speak the classic protocol.
    pub(super) members: Vec<MovedMember>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct MovedMember {
    pub(super) id: String,
    pub(super) instance: Option<String>,
    pub(super) client: String,
    pub(super) rebalance_ms: i64,
    pub(super) classic: ClassicSide,
    /// As the classic protocol lists it.
    pub(super) assignment: Assignment,
}

/// What only the classic protocol knows of a member.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClassicSide {
    pub session_ms: i64,
    pub protocols: Vec<MemberProtocol>,
}
