//! What a coordinator takes from a simulated consumer's own state, because no request carries it.

use crate::command::Polls;
use crate::ids::{ConsumerIndex, Tick};
use crate::rules::offset_expiry::OffsetOwner;
use crate::state::Process;
use crate::world::World;

/// `max.poll.interval.ms`: a member that has not polled for so long is taken out of its group.
const MAX_POLL_INTERVAL_MS: i64 = 300_000;

impl World {
    /// Stands in for the heartbeats of a consumer without `group=`, which sends none. It has left its own group once
    /// no poll has returned records for `max.poll.interval.ms`.
    pub(in crate::world) fn implied_membership(&self, id: ConsumerIndex, committed: Tick) -> Option<OffsetOwner> {
        let consumer = self.consumers.get(&id)?;
        let polls = consumer.settings.polls == Polls::InALoop
            && consumer.stopped.is_none()
            && consumer.process() == Process::Up;
        Some(match (consumer.settings.assigned, polls) {
            (true, _) => OffsetOwner::Assigned,
            (false, true) => OffsetOwner::Group,
            (false, false) => {
                let polled = consumer.busy_until.max(committed);
                OffsetOwner::EmptyGroup { since: polled.plus_ms(MAX_POLL_INTERVAL_MS) }
            }
        })
    }
}
