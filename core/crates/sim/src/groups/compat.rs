//! The released ways to make a group, which have Kafka's default timings.

use super::{Coordinated, GroupRecord, GroupRequest, GroupTopics};
use crate::command::Timings;
use crate::ids::Tick;
use crate::records::TopicIds;

impl Coordinated {
    /// An empty group, of the protocol that the first request is in.
    #[must_use]
    pub fn for_first(request: &GroupRequest, now: Tick) -> Self {
        Coordinated::for_request(request, Timings::default(), now)
    }

    /// An empty group of the classic protocol.
    #[must_use]
    pub fn empty(now: Tick) -> Self {
        Coordinated::classic(Timings::default(), now)
    }

    /// A group as its last coordinators have written it; none if they have deleted it.
    #[must_use]
    pub fn of_records(records: Vec<GroupRecord>, topics: &GroupTopics, ids: &TopicIds, now: Tick) -> Option<Self> {
        Coordinated::load(records, topics, ids, Timings::default(), now)
    }
}
