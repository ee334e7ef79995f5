//! Applies the events that stand for routine work in bulk.

use crate::event::RoutineEvent;
use crate::state::{Role, Waiting};
use crate::world::World;

impl World {
    pub(super) fn apply_routine(&mut self, event: &RoutineEvent) {
        match event {
            RoutineEvent::Postponed(postponement) => self.postpone(postponement),
            RoutineEvent::FollowerSeen { leader, follower, partitions } => {
                for partition in partitions {
                    self.at_replica_now(*partition, *leader, |replica, now_ms| {
                        if let Role::Leader(leading) = &mut replica.role
                            && let Some(known) = leading.followers.get_mut(follower)
                            && let Some((end, broker_epoch)) = known.log_end.zip(known.broker_epoch)
                        {
                            *known = known.after_fetch(end, end, now_ms, broker_epoch);
                        }
                    });
                }
            }
            RoutineEvent::FetchParked { broker, request, until, partitions } => {
                for (partition, wants) in partitions {
                    let waiting = Waiting { request: *request, wants: *wants, until: *until };
                    self.at_leader(*partition, *broker, |leading| leading.waiting.push(waiting));
                }
            }
        }
    }
}
