//! The parameters of a fetch request.

use crate::ids::{LeaderEpoch, Offset};
use crate::state::Body;

/// A fetch, without who sent it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) struct FetchAsked {
    pub offset: Offset,
    pub leader_epoch: Option<LeaderEpoch>,
    pub last_fetched: Option<LeaderEpoch>,
    pub broker_epoch: i64,
    pub most_records: u32,
}

impl FetchAsked {
    /// What the fetch waits for if it is parked.
    pub(super) fn wants(self) -> crate::state::Wants {
        let FetchAsked { offset, most_records, leader_epoch, last_fetched, .. } = self;
        crate::state::Wants::Records { offset, most_records, leader_epoch, last_fetched }
    }

    pub(in crate::world) fn of(body: &Body) -> Option<FetchAsked> {
        let Body::Fetch { offset, leader_epoch, last_fetched, broker_epoch, most_records } = *body else { return None };
        Some(FetchAsked { offset, leader_epoch, last_fetched, broker_epoch, most_records })
    }
}
