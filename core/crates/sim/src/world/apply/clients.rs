//! How consumers start.

use crate::command::ConsumerSettings;
use crate::ids::{ConsumerIndex, Offset, PartitionId, Tick};
use crate::state::{Consumer, LeaderKnown, Place};
use crate::world::World;
use litemap::LiteMap;

impl World {
    /// Once for each partition that it reads.
    #[cfg_attr(test, expect(deprecated, reason = "placeholders, until `copy_shown` fills them in"))]
    pub(super) fn add_consumer(
        &mut self,
        partition: PartitionId,
        id: ConsumerIndex,
        settings: ConsumerSettings,
        position: Offset,
    ) {
        if !self.consumers.contains_key(&id) {
            let place = Place::new(LeaderKnown::UNKNOWN);
            let (table, folded, read) = (LiteMap::new(), None, 0);
            let (busy_until, auto_committed, stopped) = (Tick::ZERO, self.tick, None);
            let membership = self.partition(partition).first_membership(id, settings);
            let consumer =
                Consumer { id, settings, place, table, folded, read, busy_until, auto_committed, stopped, membership };
            self.consumers.insert(id, consumer);
            self.for_each_partition(|world, partition| {
                world.partition_mut(partition).places.insert(id, Place::new(LeaderKnown::UNKNOWN));
            });
            self.reset_leader(partition, id.into());
            if settings.member.is_some() {
                return;
            }
        }
        self.reset_leader(partition, id.into());
        self.at_place(partition, id, |at| (at.assigned, at.position) = (true, position));
    }

    pub(super) fn restart_consumer(&mut self, partition: PartitionId, id: ConsumerIndex, position: Offset) {
        self.at_consumer(id, Consumer::start_anew);
        self.at_place(partition, id, |at| {
            at.move_to(position);
            (at.fetch, at.commit) = (None, None);
        });
    }
}
