//! Applies the events of controllers.

use crate::event::ControllerEvent;
use crate::ids::{Offset, PartitionId};
use crate::state::Known;
use crate::world::World;
use std::sync::Arc;

impl World {
    pub(super) fn apply_controller_event(&mut self, partition: PartitionId, event: &ControllerEvent) {
        match event {
            ControllerEvent::MetadataAppended { controller, offset, epoch, record } => {
                self.note_premises(partition, record);
                self.write_metadata(partition, *controller, *offset, *epoch, record);
                self.at_controller(*controller, |at| at.voter.wrote(offset.plus(1)));
            }
            ControllerEvent::MetadataCopied { controller, offset, epoch, record } => {
                self.write_metadata(partition, *controller, *offset, *epoch, record);
            }
            ControllerEvent::MetadataTruncated { controller, to, .. } => {
                self.at_controller(*controller, |at| at.cut(*to));
                // What the rest of the log comes to is worked out anew.
                self.for_each_partition(|world, partition| {
                    let log = world.controllers.get(controller).into_iter().flat_map(|at| at.log.values());
                    let known = Known::of(log, partition);
                    world.at_known(partition, (*controller).into(), |at| *at = known);
                });
            }
            ControllerEvent::MetadataCommitted { controller, to } => self.at_controller(*controller, |at| {
                at.committed = *to;
                at.voter.committed(*to);
            }),
            ControllerEvent::MetadataMarkLearned { controller, to } => {
                self.at_controller(*controller, |at| at.committed = *to);
            }
            ControllerEvent::QuorumTurned { controller, voter, .. } => {
                self.at_controller(*controller, |at| at.turn(voter))
            }
            ControllerEvent::ControllerActivated { controller } => {
                let now = self.tick;
                self.at_controller(*controller, |at| at.begin_sessions(now, Offset::ZERO));
            }
            ControllerEvent::MetadataRequestParked { controller, waiting } => {
                self.at_controller(*controller, |at| at.waiting.push(waiting.clone()));
            }
            ControllerEvent::HeartbeatNoted { controller, broker, session } => self.at_controller(*controller, |at| {
                at.sessions.insert(*broker, *session);
            }),
            ControllerEvent::TopicDeleted { controller, topic, next_id } => {
                Arc::make_mut(&mut self.topic.config).stalled_replicas.retain(|(id, _)| id.topic != *topic);
                self.retire_topic(*controller, *topic, *next_id);
            }
            ControllerEvent::ElectionNotNeeded { .. } => {}
        }
    }
}
