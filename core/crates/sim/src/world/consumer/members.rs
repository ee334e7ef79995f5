//! Consumers that are members of a group: what they do by themselves, and what they make of the coordinator's answers.
//! What a member decides is said in [`crate::groups::member`].

use crate::command::{ConsumerSettings, GroupProtocol, Polls};
use crate::event::{EventKind, Refusal};
use crate::groups::classic::GroupError;
use crate::groups::member::{Act, Member, MemberTurn, Step};
use crate::groups::{GroupAnswer, GroupTopics, Who};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupId, Offset, PartitionId, Tick};
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::state::GroupMembership;
use crate::world::{Acting, Body, ErrorCode, PartitionView, Process, World};
use std::collections::BTreeSet;
use std::sync::Arc;

impl World {
    /// Whose offsets a consumer commits.
    #[must_use]
    pub fn group_of(&self, id: ConsumerIndex) -> GroupId {
        self.consumers.get(&id).map_or(GroupId::Alone(id), crate::world::Consumer::group)
    }

    pub(in crate::world) fn membership(&self, id: ConsumerIndex) -> Option<&GroupMembership> {
        self.consumers.get(&id)?.membership.as_deref()
    }

    pub(in crate::world) fn at_membership(&mut self, id: ConsumerIndex, change: impl FnOnce(&mut GroupMembership)) {
        self.at_consumer(id, |at| {
            if let Some(membership) = &mut at.membership {
                change(Arc::make_mut(membership));
            }
        });
    }

    /// How many partitions each topic has.
    pub(in crate::world) fn topic_sizes(&self) -> GroupTopics {
        sizes(self.partitions().into_iter())
    }

    /// The same as a broker has heard of it.
    pub(in crate::world) fn topics_known_to(&self, id: BrokerId) -> GroupTopics {
        let is_known = |partition: &PartitionView<'_>| {
            partition.broker(id).is_some_and(|broker| broker.known.partition.is_known())
        };
        sizes(self.partition_views().filter(is_known).map(|partition| partition.id))
    }

    /// When a member's program polls next: it works on records until then, or waits to be told.
    fn free_at(&self, id: ConsumerIndex) -> Tick {
        let consumer = self.consumers.get(&id);
        let waits = self.membership(id).is_some_and(|at| at.member.prepares())
            && self.places(id).any(|(_, place)| place.commit.is_some());
        consumer.map_or(Tick::ZERO, |consumer| match consumer.settings.polls {
            _ if waits => Tick(i64::MAX),
            Polls::InALoop => consumer.busy_until,
            Polls::ByHand => Tick(i64::MAX),
        })
    }

    /// When a member does something by itself.
    pub(in crate::world) fn member_due(&self, id: ConsumerIndex) -> Option<Tick> {
        let membership = self.membership(id).filter(|at| at.process == Process::Up && at.asked.is_none())?;
        membership.member.due(self.free_at(id))
    }
}

fn sizes(partitions: impl Iterator<Item = PartitionId>) -> GroupTopics {
    let mut sizes = GroupTopics::new();
    let of_users = partitions.filter(|partition| !partition.topic.is_internal());
    of_users.for_each(|partition| *sizes.entry(partition.topic).or_default() += 1);
    sizes
}

impl Acting<'_> {
    /// What a member has to do by now.
    pub(in crate::world) fn member_acts(&mut self, id: ConsumerIndex) {
        let (now, free_at) = (self.world.tick, self.world.free_at(id));
        if !self.commits_first(id, free_at) {
            self.turn_member(id, |member| member.act(now, free_at));
        }
    }

    /// What was read is committed before a partition may go to somebody else, if the consumer commits by itself.
    fn commits_first(&mut self, id: ConsumerIndex, free_at: Tick) -> bool {
        let (now, world) = (self.world.tick, &self.world);
        let commits = world.consumers.get(&id).is_some_and(|consumer| consumer.settings.auto_commit_ms.is_some());
        let has_to = commits && world.membership(id).is_some_and(|at| at.member.has_to_prepare(now, free_at));
        if has_to {
            self.turn_member(id, |member| {
                member.prepare(now);
                Vec::new()
            });
            self.commit(id);
        }
        has_to
    }

    /// `poll()`, by hand: whatever waits for one happens.
    pub(in crate::world) fn member_polls(&mut self, id: ConsumerIndex) {
        let now = self.world.tick;
        self.commits_first(id, now);
        self.turn_member(id, |member| member.act(now, now));
    }

    /// The coordinator's answer to a member that still waits for it.
    pub(in crate::world) fn member_told(&mut self, id: ConsumerIndex, answer: &GroupAnswer) {
        let now = self.world.tick;
        self.turn_member(id, |member| {
            let topics = member.heard().clone();
            member.hear_answer(answer, &topics, now)
        });
    }

    /// A broker has told it of these partitions, among others.
    pub(in crate::world) fn member_hears_of(
        &mut self,
        id: ConsumerIndex,
        partitions: impl Iterator<Item = PartitionId>,
    ) {
        let topics = sizes(partitions);
        self.turn_member(id, |member| {
            member.hear_of(&topics);
            Vec::new()
        });
    }

    /// It gets no answer.
    pub(in crate::world) fn member_not_heard(&mut self, id: ConsumerIndex) {
        let retry_at = self.world.tick.plus_ms(RETRY_BACKOFF_MS);
        self.turn_member(id, |member| {
            member.not_heard(retry_at);
            Vec::new()
        });
    }

    /// A commit was refused: the group has gone on without this member.
    pub(in crate::world) fn commit_refused(&mut self, id: ConsumerIndex, error: ErrorCode) {
        self.emit_then(EventKind::CommitRefused { consumer: id, error });
        let now = self.world.tick;
        let error = match error {
            ErrorCode::IllegalGeneration => GroupError::IllegalGeneration,
            ErrorCode::UnknownMemberId => GroupError::UnknownMemberId,
            ErrorCode::RebalanceInProgress => GroupError::RebalanceInProgress,
            ErrorCode::FencedInstanceId => GroupError::FencedInstanceId,
            // A commit by the consumer protocol is tried again with the newest epoch.
            _ => return,
        };
        self.turn_member(id, |member| member.commit_refused(error, now));
    }

    /// The member takes a step, and the world does what it wants done.
    fn turn_member(&mut self, id: ConsumerIndex, step: impl FnOnce(&mut Member) -> Vec<Act>) {
        let Some(membership) = self.world.membership(id) else { return };
        let before = &membership.member;
        let mut member = before.clone();
        let acts = step(&mut member);
        if member != *before {
            let turn = MemberTurn::between(before, &member);
            self.emit_then(EventKind::MemberTurned { consumer: id, turn, member: Arc::new(member) });
        }
        for act in acts {
            match act {
                Act::Ask(said) => self.ask_coordinator(id, said),
                Act::Revoke(partitions) => self.let_go(id, partitions, false),
                Act::Lose(partitions) => self.let_go(id, partitions, true),
                Act::Assign(partitions) => self.take_partitions(id, partitions),
            }
        }
    }

    fn ask_coordinator(&mut self, id: ConsumerIndex, said: crate::groups::GroupRequest) {
        let GroupId::Named(group) = self.world.group_of(id) else { return };
        let home = self.world.partition_of_group(GroupId::Named(group));
        match home.and_then(|home| self.world.coordinator(home)) {
            Some(broker) => {
                let routine = said.is_heartbeat();
                self.send(id.into(), Endpoint::Broker(broker), Body::Group { group, said: Arc::new(said) }, routine);
            }
            None => self.member_not_heard(id),
        }
    }

    fn let_go(&mut self, id: ConsumerIndex, partitions: BTreeSet<PartitionId>, lost: bool) {
        for partition in partitions {
            self.on(partition, |acting| acting.emit(EventKind::PartitionRevoked { consumer: id, lost }));
        }
    }

    /// The transaction that held it back is over.
    pub(in crate::world) fn begin_at_stable_offset(&mut self, id: ConsumerIndex) {
        self.take_partitions(id, [self.partition].into());
    }

    fn take_partitions(&mut self, id: ConsumerIndex, partitions: BTreeSet<PartitionId>) {
        for partition in partitions {
            self.on(partition, |acting| {
                let unstable = acting.world.is_unstable(id, acting.partition);
                let position = acting.view().restart_offset(id);
                let begins = position.unwrap_or(Offset::ZERO);
                acting.emit(EventKind::PartitionAssigned { consumer: id, position: begins, unstable });
                if position.is_none() {
                    let why = crate::world::NoOffset::NeverCommitted;
                    acting.emit(EventKind::ConsumerStopped { consumer: id, why });
                }
            });
        }
    }

    /// `KafkaConsumer.close`, and the end of its process.
    pub(in crate::world) fn close(&mut self, id: ConsumerIndex) -> Result<(), Refusal> {
        self.world.consumer(id)?;
        self.world.running(id.into())?;
        if self.world.membership(id).is_none() {
            return Err(Refusal::NoMember(id));
        }
        // While it still is a member, it commits what it has read, if it commits by itself.
        let commits = self.world.consumers.get(&id).is_some_and(|consumer| consumer.settings.auto_commit_ms.is_some());
        if commits && self.world.refuses_to_commit(id).is_none() {
            self.commit(id);
        }
        self.turn_member(id, Member::close);
        self.emit_then(EventKind::Crashed { at: id.into(), log_end: Offset::ZERO, lost_power: false });
        Ok(())
    }
}

impl World {
    /// Who commits, as a member says it.
    pub(crate) fn who_commits(&self, id: ConsumerIndex) -> Option<Arc<Who>> {
        Some(Arc::new(self.membership(id)?.member.who()))
    }
}

impl World {
    /// Why a client does not even ask its coordinator to commit. By the classic protocol it has to be a member, and its
    /// group stable, as far as it knows (Kafka: `ConsumerCoordinator.generationIfStable`).
    pub(in crate::world) fn refuses_to_commit(&self, id: ConsumerIndex) -> Option<ErrorCode> {
        let member = &self.membership(id)?.member;
        match member.step {
            _ if member.settings.protocol == GroupProtocol::Consumer => None,
            Step::Member => None,
            Step::Joining | Step::Syncing => Some(ErrorCode::RebalanceInProgress),
            Step::Outside | Step::Ended => Some(ErrorCode::UnknownMemberId),
        }
    }

    /// Whether this member would be let commit for a partition. One that has left is none: what it commits to an empty
    /// group counts as anybody's.
    pub(crate) fn may_commit(&self, id: ConsumerIndex, partition: PartitionId) -> bool {
        let membership = self.membership(id).filter(|at| at.member.who().generation >= 0);
        let (GroupId::Named(group), Some(membership)) = (self.group_of(id), membership) else { return false };
        let coordinator = self.partition_of_group(GroupId::Named(group)).and_then(|home| self.coordinator(home));
        let coordinated = coordinator.and_then(|id| self.coordinated(id, group)).map(|known| (**known).clone());
        coordinated.is_some_and(|mut known| known.check_commit(&membership.member.who(), partition).is_ok())
    }
}

impl PartitionView<'_> {
    /// What the group of this consumer has committed in this partition.
    #[must_use]
    pub fn committed(&self, id: ConsumerIndex) -> Option<Offset> {
        self.state.committed.get(&self.world.group_of(id)).copied()
    }

    /// A member that has just started.
    pub(in crate::world) fn first_membership(
        &self,
        id: ConsumerIndex,
        of: ConsumerSettings,
    ) -> Option<Arc<GroupMembership>> {
        let mut member = Member::new(of.member?, self.id.topic, self.world.names.resolve(id), self.world.tick)
            .with_names(&self.world.names);
        member.hear_of(&self.world.topic_sizes());
        Some(Arc::new(GroupMembership { process: Process::Up, member, asked: None }))
    }

    /// Whoever reads this partition, and would be let commit, is the only one of its group.
    pub(in crate::world) fn check_owners(&self) -> Option<crate::world::Violation> {
        let partition = self.id;
        let mut owners: Vec<(GroupId, ConsumerIndex)> = Vec::new();
        for consumer in self.consumers().filter(|consumer| consumer.assigned) {
            if !self.world.may_commit(consumer.id, partition) {
                continue;
            }
            match owners.iter().find(|(of, _)| *of == consumer.node.group()) {
                Some((_, left)) => {
                    return Some(crate::world::Violation::TwoOwners { left: *left, right: consumer.id, partition });
                }
                None => owners.push((consumer.node.group(), consumer.id)),
            }
        }
        None
    }
}
