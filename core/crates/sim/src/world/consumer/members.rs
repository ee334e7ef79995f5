//! Runs a consumer's [`Member`]: sends its requests, and applies its assignments to the subscription.

use crate::command::GroupProtocol;
use crate::event::{ConsumerEvent, EventKind};
use crate::groups::classic::Answer;
use crate::groups::member::{Act, Member, MemberTurn};
use crate::groups::{GroupAnswer, GroupRequest, GroupTopics, Who};
use crate::ids::{BrokerId, ConsumerIndex, GroupId, PartitionId, Tick};
use crate::rules::produce_retry::RETRY_BACKOFF_MS;
use crate::state::{Consumer, GroupMembership, TopicId};
use crate::world::{Acting, Body, PartitionView, Violation, World};
use std::collections::BTreeSet;
use std::sync::Arc;

impl Consumer {
    /// When the application next polls. A manual poll that has begun a rebalance lasts until its commit is done.
    fn member_polls_at(&self) -> Tick {
        let is_polling = self.member().is_some_and(Member::prepares);
        if is_polling { Tick::ZERO } else { self.next_poll_at().unwrap_or(Tick(i64::MAX)) }
    }
}

impl World {
    /// The group whose offsets a consumer commits.
    #[must_use]
    pub fn group_of(&self, id: ConsumerIndex) -> GroupId {
        self.consumers.get(&id).map_or(GroupId::Alone(id), Consumer::group)
    }

    pub(in crate::world) fn membership(&self, id: ConsumerIndex) -> Option<&GroupMembership> {
        self.consumers.get(&id)?.membership.as_deref()
    }

    /// The partition of `__consumer_offsets` that has a consumer's offsets, if there is such a topic.
    pub fn group_partition(&self, id: ConsumerIndex) -> Option<PartitionId> {
        self.partition_of_group(self.group_of(id))
    }

    /// `FindCoordinator`, without a message.
    pub(super) fn find_coordinator(&self, id: ConsumerIndex) -> Option<BrokerId> {
        self.coordinator(self.group_partition(id)?)
    }

    /// The member id and generation of a plain commit.
    pub(super) fn who_commits(&self, id: ConsumerIndex) -> Option<Arc<Who>> {
        let consumer = self.consumers.get(&id).filter(|consumer| consumer.settings.member.is_some())?;
        Some(Arc::new(consumer.member().map_or_else(|| Who { generation: -1, ..Who::default() }, Member::who)))
    }

    /// The member id and generation of a commit in a transaction.
    pub(crate) fn group_metadata(&self, id: ConsumerIndex) -> Option<Arc<Who>> {
        Some(Arc::new(self.membership(id)?.member.group_metadata().clone()))
    }

    /// The partition count of each topic.
    pub(in crate::world) fn topic_sizes(&self) -> GroupTopics {
        sizes(self.partitions_of_users().into_iter())
    }

    /// The same, according to a broker's metadata.
    pub(in crate::world) fn topics_known_to(&self, id: BrokerId) -> GroupTopics {
        let is_known = |partition: &PartitionView<'_>| {
            // Only a real client can subscribe to an internal topic.
            (self.is_served() || !partition.id.topic.is_internal())
                && partition.broker(id).is_some_and(|broker| broker.known.partition.is_known())
        };
        sizes(self.partition_views().filter(is_known).map(|partition| partition.id))
    }

    fn can_rebalance(&self, consumer: &Consumer) -> bool {
        let lacks_coordinator = consumer.coordinator_unknown && self.find_coordinator(consumer.id).is_none();
        !lacks_coordinator && !consumer.commits.blocks_rebalance()
    }

    /// When a member next rebalances, sends a heartbeat or misses its poll deadline.
    pub(in crate::world) fn member_due(&self, consumer: &Consumer) -> Option<Tick> {
        let member = &consumer.membership.as_ref().filter(|membership| membership.asked.is_none())?.member;
        let polls_at = consumer.member_polls_at();
        if self.can_rebalance(consumer) { member.due(polls_at) } else { member.heartbeat_due(polls_at) }
    }

    /// Whether the coordinator would accept this member's commit for a partition. False once it has left its group.
    pub(crate) fn may_commit(&self, id: ConsumerIndex, partition: PartitionId) -> bool {
        let who = self.membership(id).map(|at| at.member.who()).filter(|who| who.generation >= 0);
        let (GroupId::Named(group), Some(who)) = (self.group_of(id), who) else { return false };
        let coordinated = self.find_coordinator(id).and_then(|broker| self.coordinated(broker, group));
        coordinated.is_some_and(|group| (**group).clone().check_commit(&who, partition).is_ok())
    }
}

fn sizes(partitions: impl Iterator<Item = PartitionId>) -> GroupTopics {
    let mut sizes = GroupTopics::new();
    for partition in partitions {
        *sizes.entry(partition.topic).or_default() += 1;
    }
    sizes
}

impl Acting<'_> {
    pub(in crate::world) fn on_member_timer(&mut self, id: ConsumerIndex) {
        if let Some(consumer) = self.world.consumers.get(&id) {
            self.run_member(id, consumer.member_polls_at());
        }
    }

    /// A rebalance needs a poll and a coordinator. With auto-commit, it starts with a commit.
    pub(super) fn run_member(&mut self, id: ConsumerIndex, polls_at: Tick) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let (Some(member), now) = (consumer.member(), self.world.tick) else { return };
        if member.rebalance_due(polls_at).is_none_or(|at| at > now) || !self.world.can_rebalance(consumer) {
            self.step_member(id, |member| member.run_heartbeat(now, polls_at));
        } else if self.world.find_coordinator(id).is_none() {
            self.report_missing_coordinator(id);
        } else if consumer.settings.auto_commit_ms.is_some() && member.has_to_prepare(now, polls_at) {
            self.update_member(id, |member| member.prepare(now));
            self.run_commits(id);
        } else {
            self.step_member(id, |member| member.act(now, polls_at));
        }
    }

    pub(super) fn report_missing_coordinator(&mut self, id: ConsumerIndex) {
        if self.world.consumers.get(&id).is_some_and(|consumer| !consumer.coordinator_unknown) {
            self.emit(EventKind::Consumer(id, ConsumerEvent::CoordinatorUnavailable));
        }
    }

    pub(super) fn on_group_response(&mut self, id: ConsumerIndex, answer: &GroupAnswer) {
        let now = self.world.tick;
        let is_join = matches!(answer, GroupAnswer::Classic(Answer::Joined(_)));
        let current = is_join.then(|| self.world.topic_sizes());
        let mut acts = self.record_member_step(id, |member| {
            if let (GroupAnswer::Classic(Answer::Joined(joined)), Some(current)) = (answer, current) {
                member.look_up_group_topics(joined, &current);
            }
            let topics = member.heard().clone();
            member.hear_answer(answer, &topics, now)
        });
        if let GroupAnswer::Classic(Answer::Joined(joined)) = answer
            && let [Act::Ask(GroupRequest::Sync { assignments, .. })] = acts.as_mut_slice()
            && !assignments.is_empty()
            && let Some(custom) = self.world.custom_assignments(id, joined)
        {
            *assignments = custom;
        }
        self.perform_member_acts(id, acts);
    }

    pub(super) fn on_group_request_failed(&mut self, id: ConsumerIndex) {
        let retry_at = self.world.tick.plus_ms(RETRY_BACKOFF_MS);
        self.update_member(id, |member| member.not_heard(retry_at));
    }

    /// A metadata response lists these partitions. Those that it omits are only dropped if they were deleted.
    pub(in crate::world) fn on_member_metadata(
        &mut self,
        id: ConsumerIndex,
        listed: impl Iterator<Item = PartitionId>,
    ) {
        let Some(known) = self.world.membership(id).map(|membership| membership.member.heard()) else { return };
        let mut topics = sizes(
            listed.filter(|partition| !partition.topic.is_internal() && !self.world.partition(*partition).is_deleted()),
        );
        for (topic, existing) in self.world.topic_sizes() {
            if let Some(known) = known.get(&topic) {
                let count = topics.entry(topic).or_default();
                *count = existing.min(*known).max(*count);
            }
        }
        self.update_member(id, |member| member.update_topics(topics));
    }

    pub(super) fn update_member(&mut self, id: ConsumerIndex, update: impl FnOnce(&mut Member)) {
        self.step_member(id, |member| {
            update(member);
            Vec::new()
        });
    }

    /// Steps a copy of the member, records its new state and carries out its actions.
    pub(super) fn step_member(&mut self, id: ConsumerIndex, step: impl FnOnce(&mut Member) -> Vec<Act>) {
        let acts = self.record_member_step(id, step);
        self.perform_member_acts(id, acts);
    }

    fn record_member_step(&mut self, id: ConsumerIndex, step: impl FnOnce(&mut Member) -> Vec<Act>) -> Vec<Act> {
        let Some(before) = self.world.membership(id).map(|membership| &membership.member) else { return Vec::new() };
        let mut member = before.clone();
        let acts = step(&mut member);
        if member != *before {
            let turn = MemberTurn::between(before, &member);
            self.emit_then(EventKind::Consumer(id, ConsumerEvent::MemberTurned { turn, member: Arc::new(member) }));
        }
        acts
    }

    fn perform_member_acts(&mut self, id: ConsumerIndex, acts: Vec<Act>) {
        for act in acts {
            match act {
                Act::Ask(request) => self.send_group_request(id, request),
                Act::Revoke(partitions) => self.revoke(id, partitions, false),
                Act::Lose(partitions) => self.revoke(id, partitions, true),
                Act::Assign(partitions) => self.init_positions(id, &partitions),
            }
        }
    }

    fn send_group_request(&mut self, id: ConsumerIndex, request: GroupRequest) {
        let GroupId::Named(group) = self.world.group_of(id) else { return };
        let Some(coordinator) = self.world.find_coordinator(id) else { return self.on_group_request_failed(id) };
        let routine = request.is_heartbeat();
        self.send(id.into(), coordinator.into(), Body::Group { group, said: Arc::new(request) }, routine);
    }

    fn revoke(&mut self, id: ConsumerIndex, partitions: BTreeSet<PartitionId>, lost: bool) {
        self.for_partitions(partitions, |acting| {
            _ = acting.emit(EventKind::Consumer(id, ConsumerEvent::PartitionRevoked { lost }))
        });
    }
}

impl PartitionView<'_> {
    /// At most one member of each group may both read this partition and commit for it.
    pub(in crate::world) fn check_owners(&self) -> Option<Violation> {
        let partition = self.id;
        let mut owners: Vec<(GroupId, ConsumerIndex)> = Vec::new();
        for consumer in self.consumers().filter(|at| at.assigned && self.world.may_commit(at.id, partition)) {
            // The consumer protocol assigns by topic id, so a member may still hold this partition's predecessor.
            let by_id = consumer.node.settings.member.is_some_and(|member| member.protocol == GroupProtocol::Consumer);
            if by_id && self.state.topic_id != TopicId::FIRST {
                continue;
            }
            let group = consumer.node.group();
            if let Some((_, left)) = owners.iter().find(|(other, _)| *other == group) {
                return Some(Violation::TwoOwners { left: *left, right: consumer.id, partition });
            }
            owners.push((group, consumer.id));
        }
        None
    }
}
