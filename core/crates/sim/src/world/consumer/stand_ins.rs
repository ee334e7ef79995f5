//! Two things that released runs and events need from a simulated consumer, although no request carries them.

use crate::command::Polls;
use crate::event::{EventKind, GroupEvent};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupId, Offset, Tick};
use crate::rules::offset_expiry::OffsetOwner;
use crate::state::Process;
use crate::world::{PartitionView, World};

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

impl PartitionView<'_> {
    /// The event for a group's commit. It names the simulated consumer that sent it, or for a transaction's commit,
    /// which has no `sender`, the member that owns the partition. Both events change the same state.
    pub(in crate::world) fn commit_event(
        self,
        broker: BrokerId,
        group: GroupId,
        offset: Offset,
        sender: Option<Endpoint>,
    ) -> EventKind {
        let members = || self.world.consumers.values().filter(|it| it.group() == group).map(|it| it.id);
        let consumer = match sender {
            Some(sender) => members().find(|id| sender == Endpoint::Consumer(*id)),
            None => members().find(|id| self.world.may_commit(*id, self.id)).or_else(|| members().next()),
        };
        match consumer {
            Some(consumer) => EventKind::Group(GroupEvent::OffsetCommitted { broker, consumer, offset }),
            None => EventKind::Group(GroupEvent::GroupOffsetCommitted { broker, group, offset }),
        }
    }
}
