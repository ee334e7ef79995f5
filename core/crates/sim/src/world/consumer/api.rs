//! What a script can ask of a consumer, apart from polls and commits (Kafka: `KafkaConsumer`).

use crate::command::ConsumerSettings;
use crate::event::{ConsumerEvent, EventKind, Refusal};
use crate::groups::member::Member;
use crate::ids::{ConsumerIndex, Offset, PartitionId};
use crate::pairs::InOrder;
use crate::rules::fold::Program;
use crate::state::{CommitKind, PauseReason, Place};
use crate::world::{Acting, Process, World};

impl World {
    /// A consumer's state in each of its assigned partitions, in ascending order.
    pub fn places(&self, id: ConsumerIndex) -> impl Iterator<Item = (PartitionId, &Place)> {
        self.assigned_partitions(id).filter_map(move |partition| Some((partition, self.place(id, partition)?)))
    }

    /// In ascending order.
    pub fn assigned_partitions(&self, id: ConsumerIndex) -> impl Iterator<Item = PartitionId> {
        self.consumers.get(&id).into_iter().flat_map(|consumer| &consumer.subscription.assigned).copied()
    }

    pub(in crate::world) fn is_consumer_id_free(&self, id: ConsumerIndex) -> bool {
        !self.consumers.contains_key(&id) || self.is_down(id.into())
    }

    /// A frozen process will do: “Break my pipeline” sets a zombie's position while it can't heartbeat.
    fn require_process(&self, id: ConsumerIndex) -> Result<(), Refusal> {
        self.consumer(id)?;
        if self.is_down(id.into()) { Err(Refusal::NotRunning(id.into())) } else { Ok(()) }
    }

    /// The assignment, for a call that throws without one (`SubscriptionState.assignedState`).
    fn required_assignment(&self, id: ConsumerIndex) -> Result<Vec<PartitionId>, Refusal> {
        self.require_process(id)?;
        Some(self.assignment(id)).filter(|it| !it.is_empty()).ok_or(Refusal::NotAssigned(id, None))
    }

    pub(in crate::world) fn assignment(&self, id: ConsumerIndex) -> Vec<PartitionId> {
        self.consumers.get(&id).into_iter().flat_map(|consumer| &consumer.subscription.assigned).copied().collect()
    }
}

impl Acting<'_> {
    /// Acts on each of these partitions, with the same trigger.
    pub(in crate::world) fn for_partitions(
        &mut self,
        partitions: impl IntoIterator<Item = PartitionId>,
        mut act: impl FnMut(&mut Acting<'_>),
    ) {
        let trigger = self.trigger;
        for partition in partitions {
            self.on(partition, &mut act);
            self.trigger = trigger;
        }
    }

    pub(in crate::world) fn add_consumer(
        &mut self,
        id: ConsumerIndex,
        settings: ConsumerSettings,
    ) -> Result<(), Refusal> {
        if !self.world.is_consumer_id_free(id) {
            return Err(Refusal::ConsumerExists(id));
        }
        let topic = self.partition.topic;
        let is_missing = !self.world.has_topic(topic) || self.world.infers_topics && self.view().is_deleted();
        if settings.member.is_some() {
            if !self.world.has_offsets_topic() {
                return Err(Refusal::NoCoordinator);
            }
            self.emit(EventKind::Consumer(id, ConsumerEvent::ConsumerAdded { settings, position: Offset::ZERO }));
            if settings.assigned {
                self.init_positions(id, &[self.partition].into_iter().in_order());
            }
        } else if is_missing {
            self.emit(EventKind::Consumer(id, ConsumerEvent::Created(Box::new(settings))));
        } else if settings.assigned {
            self.start_reading(id, settings);
        } else {
            let mut partitions: Vec<_> = self.world.partitions_of(self.partition.topic).collect();
            // If the topic has been deleted, the consumer waits for its first partition to come back.
            partitions.retain(|partition| partition.index == 0 || !self.world.partition(*partition).is_deleted());
            self.for_partitions(partitions, |acting| acting.start_reading(id, settings));
        }
        if is_missing {
            self.emit(EventKind::Consumer(id, ConsumerEvent::AwaitsTopic(topic)));
        }
        self.start_handler_producer(id);
        Ok(())
    }

    pub(in crate::world) fn seek_all(&mut self, id: ConsumerIndex, to: Offset) -> Result<(), Refusal> {
        self.world
            .required_assignment(id)?
            .into_iter()
            .try_for_each(|partition| self.on(partition, |acting| acting.seek(id, to)))
    }

    pub(in crate::world) fn seek(&mut self, id: ConsumerIndex, to: Offset) -> Result<(), Refusal> {
        self.world.require_process(id)?;
        let place = self.view().place(id).filter(|place| place.assigned);
        let from = place.ok_or(Refusal::NotAssigned(id, Some(self.partition)))?.position;
        self.emit(EventKind::Consumer(id, ConsumerEvent::PositionSought { from, to }));
        Ok(())
    }

    /// The `pause` command, or without a reason `resume`. Without a partition, it applies to all that are assigned.
    pub(in crate::world) fn pause_or_resume(
        &mut self,
        id: ConsumerIndex,
        partition: Option<PartitionId>,
        reason: Option<PauseReason>,
    ) -> Result<(), Refusal> {
        self.world.running(id.into())?;
        let mut partitions = self.world.required_assignment(id)?;
        partitions.retain(|assigned| partition.is_none_or(|only| only == *assigned));
        if partitions.is_empty() {
            return Err(Refusal::NotAssigned(id, partition));
        }
        self.for_partitions(partitions, |acting| acting.set_paused(id, reason));
        Ok(())
    }

    /// Pauses this partition, or without a reason resumes it.
    pub(in crate::world) fn set_paused(&mut self, id: ConsumerIndex, reason: Option<PauseReason>) {
        let event = match (self.view().place(id).and_then(|place| place.paused), reason) {
            (before, Some(reason)) if before != Some(reason) => ConsumerEvent::Paused(reason),
            (Some(before), None) => ConsumerEvent::Resumed(before),
            _ => return,
        };
        self.emit_then(EventKind::Consumer(id, event));
    }

    pub(in crate::world) fn set_work_time(&mut self, id: ConsumerIndex, ms: u32) -> Result<(), Refusal> {
        self.world.consumer(id)?;
        self.emit(EventKind::Consumer(id, ConsumerEvent::WorkTimeSet { ms }));
        Ok(())
    }

    pub(in crate::world) fn supervise(&mut self, id: ConsumerIndex, delay_ms: u32) -> Result<(), Refusal> {
        self.world.consumer(id)?;
        self.emit(EventKind::Consumer(id, ConsumerEvent::Supervised { delay_ms }));
        Ok(())
    }

    pub(in crate::world) fn deploy(&mut self, id: ConsumerIndex, program: Program) -> Result<(), Refusal> {
        self.for_partitions(self.world.required_assignment(id)?, |acting| {
            let to = acting.view().leader().map_or(Offset::ZERO, |(leader, _)| leader.log.log_start);
            acting.emit(EventKind::Consumer(id, ConsumerEvent::ProgramDeployed { program, to }));
        });
        Ok(())
    }

    /// Kills the process and starts a new one. If that can resume at once, the story shows only the restart.
    pub(in crate::world) fn restart(&mut self, id: ConsumerIndex) -> Result<(), Refusal> {
        let consumer = self.world.consumer(id)?;
        let is_plain =
            consumer.membership.is_none() && consumer.handler().is_none() && self.world.share_consumer(id).is_none();
        if is_plain && consumer.process() == Process::Up && self.world.can_resume(consumer) {
            self.resume_reading(id);
            return Ok(());
        }
        if !self.world.is_down(id.into()) {
            self.crash(id.into(), None)?;
        }
        self.start(id.into())
    }

    /// Auto-commits, leaves the group and ends the process. It only waits for commits that can't be sent yet.
    pub(in crate::world) fn close(&mut self, id: ConsumerIndex) -> Result<(), Refusal> {
        if self.world.consumer(id)?.restart_at().is_some() {
            self.emit(EventKind::Consumer(id, ConsumerEvent::Closed));
            return Ok(());
        }
        self.world.running(id.into())?;
        if self.defer_close(id) {
            return Ok(());
        }
        let consumer = self.world.consumer(id)?;
        if consumer.settings.auto_commit_ms.is_some() && consumer.local_commit_error().is_none() {
            self.commit_positions(id, CommitKind::OnClose);
        }
        if self.world.consumer(id)?.commits.pending.iter().any(|commit| commit.in_flight().is_none()) {
            self.emit(EventKind::Consumer(id, ConsumerEvent::Closing));
        } else {
            self.finish_close(id);
        }
        Ok(())
    }

    pub(super) fn maybe_finish_close(&mut self, id: ConsumerIndex) {
        if self.world.consumers.get(&id).is_some_and(|consumer| consumer.commits.pending.is_empty()) {
            self.interrupt_close(id);
        }
    }

    /// Ends a `close()` that is waiting, if there is one.
    pub(in crate::world) fn interrupt_close(&mut self, id: ConsumerIndex) {
        if self.world.consumers.get(&id).is_some_and(|at| at.is_closing && at.process() == Process::Up) {
            self.finish_close(id);
        }
    }

    fn finish_close(&mut self, id: ConsumerIndex) {
        if let Some(handlers) = self.world.feature_handlers() {
            (handlers.close_share_consumer)(self, id);
        }
        self.step_member(id, Member::close);
        self.emit_then(EventKind::Consumer(id, ConsumerEvent::Closed));
        self.end_handler_producer(id, true);
    }
}
