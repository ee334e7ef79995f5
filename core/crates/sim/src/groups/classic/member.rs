//! A member, and what it says of itself when it joins.

use super::Request;
use crate::groups::{Assignment, MemberMetadata};
use crate::ids::Tick;

/// A way of assigning partitions that a member knows, and what it says under it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MemberProtocol {
    pub name: String,
    pub metadata: MemberMetadata,
}

/// `JoinGroup`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct JoinRequest {
    /// Empty: it has no id yet.
    pub member: String,
    pub instance: Option<String>,
    /// `client.id`.
    pub client: String,
    pub session_ms: i64,
    pub rebalance_ms: i64,
    pub protocol_type: String,
    /// The ones that it would rather have first.
    pub protocols: Vec<MemberProtocol>,
    /// It comes again with the id that it is given (KIP-394). Old clients join at once.
    pub comes_again: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Member {
    pub(super) instance: Option<String>,
    pub(super) client: String,
    pub(super) session_ms: i64,
    pub(super) rebalance_ms: i64,
    pub(super) protocols: Vec<MemberProtocol>,
    pub(super) assignment: Assignment,
    /// Its join that waits for the end of the round.
    pub(super) joins: Option<Request>,
    /// Its sync that waits for the leader's.
    pub(super) syncs: Option<Request>,
    pub(super) has_synced: bool,
    /// It has not been part of a generation yet.
    pub(super) is_new: bool,
    /// None: its session was over while it waited, and begins anew with the answer.
    pub(super) expires: Option<Tick>,
}

impl Member {
    pub(super) fn of(request: &JoinRequest, joins: Option<Request>, expires: Tick) -> Member {
        Member {
            instance: request.instance.clone(),
            client: request.client.clone(),
            session_ms: request.session_ms,
            rebalance_ms: request.rebalance_ms,
            protocols: request.protocols.clone(),
            assignment: Assignment::default(),
            joins,
            syncs: None,
            has_synced: false,
            is_new: true,
            expires: Some(expires),
        }
    }

    /// It joins once more.
    pub(super) fn update(&mut self, request: &JoinRequest, joins: Request) {
        (self.session_ms, self.rebalance_ms) = (request.session_ms, request.rebalance_ms);
        self.protocols.clone_from(&request.protocols);
        self.joins = Some(joins);
    }

    pub(super) fn waits(&self) -> bool {
        self.joins.is_some() || self.syncs.is_some()
    }
}
