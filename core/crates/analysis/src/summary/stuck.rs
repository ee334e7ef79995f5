//! Records that wait while their client makes no progress. They are reported whether or not the reason is known.

use litemap::LiteMap;

use super::finding::{Findings, Reason, Stamp};
use super::group::{Backlog, Group};
use super::journeys::Obstacle;
use super::log::{fingerprint, ids};
use super::occupations::{explain_rebalance, is_working, pause_by_command, unfinished_work};
use super::overdue::{GRACE_MS, is_overdue, metadata};
use super::progress::Progress;
use super::{Cause, Client, FindingKind, GroupCause, Summarizer, WorkCause};
use crate::command::{Acks, Polls};
use crate::groups::GroupPhase;
use crate::groups::member::Step;
use crate::ids::{GroupId, PartitionId, ProducerIndex, TopicName};
use crate::state::BlockedOn;
use crate::waits::{Occupation, ReadWait, Shares, read_wait, retried_record};
use crate::world::{Asking, Consumer, ErrorCode, PartitionView, Process, Producer, REQUEST_TIMEOUT_MS, World};

/// A fetch that has had no response for this long has been lost.
const FETCH_OVERDUE_MS: i64 = 2_000;

impl Summarizer {
    pub(super) fn report_stuck_producers(
        &self,
        world: &World,
        backlogs: &LiteMap<(ProducerIndex, PartitionId), Backlog>,
        findings: &mut Findings,
    ) {
        for (&(id, partition), backlog) in backlogs {
            let (view, producer) = (world.partition(partition), world.producers.get(&id));
            let needs_replication = producer.is_none_or(|it| it.settings.acks == Acks::All);
            let lacks_id = producer.is_some_and(Producer::needs_producer_id) && world.active_controller().is_none();
            let reason = self
                .producers
                .id_unavailable
                .get(&id)
                .filter(|_| lacks_id)
                .map(|at| Cause::NoProducerId.at(*at))
                .or_else(|| self.partition_blocker(view, id.into(), needs_replication, backlog.since))
                .or_else(|| self.transaction_coordinator_blocker(world, producer?))
                .or_else(|| is_overdue(world, backlog.since).then(|| self.why_pending(view, id, backlog)));
            if let Some(reason) = reason {
                findings.add(FindingKind::Stuck, Client::Producer(id), reason, (partition, backlog.records));
            }
        }
        for producer in world.producers.values().filter(|producer| !producer.ended) {
            if let Some(reason) = self.transaction_coordinator_blocker(world, producer) {
                findings.entry(FindingKind::Stuck, Some(Client::Producer(producer.id)), reason);
            }
        }
    }

    fn transaction_coordinator_blocker(&self, world: &World, producer: &Producer) -> Option<Reason> {
        let home = world.partition_of_transaction(producer.settings.transactional_id?);
        self.coordinator_blocker(world, TopicName::TRANSACTIONS, home).or_else(|| {
            let coordinator = metadata(world.partition(home?))?.partition.leader?;
            self.faults_between(world, producer.id.into(), coordinator.into()).find(|it| is_overdue(world, it.at))
        })
    }

    fn why_pending(&self, partition: PartitionView<'_>, id: ProducerIndex, backlog: &Backlog) -> Reason {
        let Some(producer) = partition.producer(id) else { return Cause::Unexplained.at(backlog.since) };
        let (linger_ms, mut sends) = (producer.node.settings.linger_ms, self.producers.sends.values());
        let cause = match (
            sends.find(|it| it.created == backlog.since).and_then(|it| it.retry),
            producer.node.blocked_send(),
        ) {
            _ if metadata(partition).is_none() => Cause::TopicMissing(partition.id.topic),
            (Some((ErrorCode::MessageTooLarge, at)), _) => {
                return Cause::BatchTooLarge { max_bytes: self.cluster.max_message_bytes(partition.id.topic) }.at(at);
            }
            (Some((error, at)), _) => return Cause::Retrying(error).at(at),
            _ if producer.in_flight().next().is_some() => Cause::RequestUnanswered,
            (_, Some(blocked)) if matches!(blocked.on, BlockedOn::Metadata(_)) => Cause::RequestUnanswered,
            _ if producer.unsent_since().is_some_and(|at| partition.world.tick < at.plus_ms(linger_ms.into())) => {
                Cause::Lingering { linger_ms }
            }
            _ => self.awaited_by(id, partition.id, backlog.since.tick, partition.world.tick),
        };
        cause.at(backlog.since)
    }

    pub(super) fn report_stuck_group(
        &self,
        world: &World,
        group: &Group,
        backlogs: &[Backlog],
        findings: &mut Findings,
    ) {
        let (members, client) = (live_members(world, group.id), Client::Group(group.id));
        for reason in members.iter().filter_map(|it| self.no_position(it).or_else(|| self.no_coordinator(world, it))) {
            findings.entry(FindingKind::Stuck, Some(client), reason);
        }
        // Nothing waits here, because every record has been processed. But none of that work is ever committed.
        for (partition, progress) in group.progress.iter().filter(|_| !members.is_empty()) {
            let livelock = progress.livelock.filter(|it| it.cause.is_missed_poll());
            if let Some(reason) = livelock.filter(|_| backlogs.iter().all(|it| it.partition != *partition)) {
                findings.add(FindingKind::Stuck, client, reason, (*partition, 0));
            }
        }
        let mut changed = Vec::new();
        for backlog in backlogs {
            let (view, progress) = (world.partition(backlog.partition), &group.progress[&backlog.partition]);
            let owners = members.iter().filter(|member| view.place(member.id).is_some_and(|place| place.assigned));
            // A member that has been removed takes the partition for its own until it polls.
            let owner = owners.min_by_key(|owner| (owner.process() != Process::Up, Some(owner.id) != progress.owner));
            let retrying = owner.and_then(|owner| self.retrying(world, owner, backlog.partition));
            if owner.is_none()
                && progress.livelock.is_none()
                && self.report_held_rebalance(world, group, backlog, findings)
            {
                continue;
            }
            let reason = match owner {
                _ if retrying.is_some() => progress.repeated_poll.map(|(_, missed_poll)| missed_poll).or(retrying),
                _ if progress.livelock.is_some() && !members.is_empty() => progress.livelock,
                Some(owner) => self.no_position(owner).or_else(|| self.why_unread(view, owner, progress, backlog)),
                None => members.iter().find_map(|member| self.no_coordinator(world, member)).or_else(|| {
                    let reason = || self.why_unowned(view, group.id, progress, backlog);
                    is_overdue(world, backlog.since).then(|| reason().unwrap_or(Cause::Unexplained.at(backlog.since)))
                }),
            };
            let blocker = self.journeys.blocker(fingerprint(Some(group.id)), backlog.partition, backlog.first);
            // A record only blocks until its retries are used up. It is the missed poll that brings it back.
            let blocker = blocker.filter(|_| !reason.is_some_and(|reason| reason.cause.is_missed_poll()));
            // One failure that wasn't about the record won't happen to the member that the group is waiting for.
            let awaits_member =
                reason.is_some_and(|it| matches!(it.cause, Cause::OwnerGone { .. } | Cause::Rebalancing));
            let is_lasting = |it: &Obstacle| match it.attempts {
                1 if awaits_member => it.is_about_record(),
                attempts => reason.is_some() || attempts > 1 && is_overdue(world, it.reason.at),
            };
            if let Some(blocker) = blocker.filter(|(_, obstacle)| is_lasting(obstacle)) {
                findings.add_blocked(client, blocker, backlog.records);
            } else if let Some(Reason { cause: Cause::Group(GroupCause::GroupIdChanged { to, .. }), .. }) = reason {
                changed
                    .extend(reason.map(|reason| (reason, backlog.partition, self.left_behind(progress, to, backlog))));
            } else if let Some(reason) = reason {
                findings.add(FindingKind::Stuck, client, reason, (backlog.partition, backlog.records));
            }
        }
        let is_harmless = changed.iter().all(|(.., (records, _))| *records == 0);
        for (reason, partition, (records, reset)) in
            changed.into_iter().filter(|(.., (records, _))| is_harmless || *records > 0)
        {
            let kind = if is_harmless { FindingKind::Note } else { FindingKind::Stuck };
            let finding = findings.about_group(kind, group.id, reason, [partition]);
            finding.records += records;
            finding.trace(reason, reset.filter(|_| !is_harmless).map(Into::into));
        }
    }

    /// The first failure of a record that has been holding up this partition for long.
    fn retrying(&self, world: &World, owner: &Consumer, partition: PartitionId) -> Option<Reason> {
        let record = retried_record(owner, partition)?;
        let (_, obstacle) = self.journeys.blocker(fingerprint(Some(owner.group())), record.partition, record.offset)?;
        Some(obstacle.reason).filter(|reason| is_overdue(world, reason.at))
    }

    /// Returns whether a partition has had no owner for long, because a rebalance is waiting for a member's poll.
    fn report_held_rebalance(&self, world: &World, group: &Group, backlog: &Backlog, findings: &mut Findings) -> bool {
        let window = world.tick.plus_ms(-GRACE_MS)..world.tick;
        let ReadWait::Rebalance(share) = read_wait(world, group.id, backlog.partition, &window) else { return false };
        let GroupId::Named(id) = group.id else { return false };
        let is_rebalancing = matches!(world.group_state(id), Some((GroupPhase::PreparingRebalance, _)));
        if share.occupation == Occupation::Silence || !is_rebalancing || !is_overdue(world, backlog.since) {
            return false;
        }
        let since =
            world.timeline(share.consumer).and_then(|it| it.polls.at(world.tick)).map_or(window.start, |gap| gap.since);
        let whole = Shares::of(world, share.consumer, since..world.tick).largest().unwrap_or(share);
        let mut reasons = explain_rebalance(world, &whole, backlog.partition.topic, &(since..world.tick));
        reasons.retain(|reason| !matches!(reason.cause, Cause::Work(WorkCause::AwaitedMember { .. })));
        let Some(at) = reasons.first().map(|reason| reason.at) else { return false };
        let reason = WorkCause::AwaitedMember { consumer: whole.consumer, is_ongoing: true }.at(at);
        let finding = findings.about_group(FindingKind::Stuck, group.id, reason, [backlog.partition]);
        finding.records += backlog.records;
        finding.trace(reason, reasons.into_iter().map(Into::into));
        true
    }

    /// How much of a backlog its consumer won't process in its new group either, and the reset that passed it.
    fn left_behind(&self, old: &Progress, new: GroupId, backlog: &Backlog) -> (usize, Option<Reason>) {
        let new = self.consumers.groups.get(&new).and_then(|it| it.progress.get(&backlog.partition));
        let Some(new) = new else { return (backlog.records, None) };
        let log = self.cluster.log(backlog.partition);
        let passed = log.entries.range(ids(backlog.first..new.frontier)).filter(|(id, _)| {
            let is_taken =
                |by: &Progress| by.deliveries.get(*id).is_some_and(|it| it.done_at.is_some() || it.in_progress > 0);
            log.cleanup(id).is_none() && !log.is_aborted(id) && !is_taken(old) && !is_taken(new)
        });
        (passed.count(), new.initial_reset.filter(|(start, _)| backlog.first < *start).map(|(_, reason)| reason))
    }

    fn no_position(&self, consumer: &Consumer) -> Option<Reason> {
        Some(Cause::NoPosition(consumer.stopped?).at(self.consumers.applications.get(&consumer.id)?.stopped))
    }

    fn no_coordinator(&self, world: &World, consumer: &Consumer) -> Option<Reason> {
        consumer.settings.member.filter(|_| consumer.process() == Process::Up)?;
        let (home, started) =
            (world.group_partition(consumer.id), self.consumers.applications.get(&consumer.id)?.started);
        self.coordinator_blocker(world, TopicName::OFFSETS, home).or_else(|| {
            let coordinator = metadata(world.partition(home?))?.partition.leader?;
            self.faults_between(world, consumer.id.into(), coordinator.into())
                .find(|it| is_overdue(world, it.at.max(started)))
        })
    }

    /// `None` if the partition's owner is only lagging.
    fn why_unread(
        &self,
        partition: PartitionView<'_>,
        owner: &Consumer,
        progress: &Progress,
        backlog: &Backlog,
    ) -> Option<Reason> {
        let (world, place, application) =
            (partition.world, partition.place(owner.id)?, self.consumers.applications.get(&owner.id)?);
        if let Some(reason) = pause_by_command(world, owner.id, partition.id) {
            return Some(reason).filter(|reason| is_overdue(world, reason.at.max(backlog.since)));
        }
        let is_held_up = !application.has_workers() || place.paused.is_some();
        if let Some(hung) = unfinished_work(world, owner.id).into_iter().find(|work| work.is_hung && is_held_up) {
            return Some(hung.reason);
        }
        let timeline = world.timeline(owner.id)?;
        let doing_since = timeline.poll_loop.at(world.tick)?.since.max(progress.worked_until);
        let is_busy = is_working(timeline, world.tick) && !(application.has_workers() && owner.is_handling());
        if is_busy || owner.process() == Process::Up && place.paused.is_some() {
            return None;
        }
        if owner.is_handling() && owner.process() == Process::Up {
            let cause = Cause::AwaitingOutput { consumer: owner.id };
            let is_blocked = is_overdue(world, Stamp { tick: doing_since, ..backlog.since });
            let commit_failure = || self.no_coordinator(world, owner).or(application.commit_failure);
            return is_blocked.then(|| commit_failure().unwrap_or(cause.at(backlog.since)));
        }
        let needs_replication = partition.leader().is_some_and(|(leader, _)| backlog.first >= leader.high_watermark);
        let transaction = self
            .open_transaction(partition)
            .filter(|(offset, _)| owner.settings.reads_committed && *offset <= backlog.first);
        let obstacle = self.partition_blocker(partition, owner.id.into(), needs_replication, backlog.since);
        let since = backlog.since.max(application.assigned);
        if obstacle.is_some() || transaction.is_some() || !is_overdue(world, since) {
            return obstacle.or(transaction.map(|(_, reason)| reason));
        }
        let is_unanswered = |leader| match owner.fetch_status(leader) {
            Asking::Asked(it) => it.give_up.plus_ms(FETCH_OVERDUE_MS - REQUEST_TIMEOUT_MS) <= world.tick,
            _ => false,
        };
        let is_committing =
            owner.membership.as_ref().is_some_and(|it| it.member.prepares()) || owner.closes_by().is_some();
        let aborted = progress.deliveries.range(ids(backlog.first..place.position)).next().and_then(|(_, delivery)| {
            self.transactions
                .outputs
                .discarded_result(&self.consumers.groups.get(&owner.group())?.transactional_ids, delivery)
        });
        let known = self
            .process_fault(owner.id.into())
            .or_else(|| self.awaited_state(world, owner, partition.id, since))
            .or(aborted)
            .or_else(|| self.remote_blocker(partition, backlog.first))
            .or_else(|| self.follower_blocker(partition, owner, backlog, since))
            .or_else(|| {
                self.no_coordinator(world, owner)
                    .or(application.commit_failure)
                    .filter(|_| is_committing || place.unstable)
            })
            .or(progress.rewritten.filter(|_| backlog.first < place.position).map(|(_, reason)| reason));
        known.or_else(|| {
            Some(
                match () {
                    () if place.unstable => Cause::UnstableOffset,
                    () if owner.settings.polls == Polls::ByHand => Cause::NotPolling { consumer: owner.id },
                    () if place.leader.leader.is_some_and(is_unanswered) => Cause::RequestUnanswered,
                    () if place.leader.leader != partition.leader().map(|(leader, _)| leader.id) => {
                        Cause::StaleMetadata
                    }
                    () if needs_replication => Cause::NotYetReplicated,
                    // It has just finished its last poll's records.
                    () if world.tick < doing_since.plus_ms(FETCH_OVERDUE_MS) => return None,
                    () => Cause::Unexplained,
                }
                .at(since),
            )
        })
    }

    /// What keeps a record from a consumer that reads from a follower.
    fn follower_blocker(
        &self,
        partition: PartitionView<'_>,
        owner: &Consumer,
        backlog: &Backlog,
        since: Stamp,
    ) -> Option<Reason> {
        let broker = partition.place(owner.id)?.read_replica()?.broker;
        let unknown = partition.broker(broker)?.high_watermark..partition.leader()?.0.high_watermark;
        let behind = unknown.contains(&backlog.first).then(|| Cause::ReadReplicaBehind { broker }.at(since));
        self.faults_between(partition.world, owner.id.into(), broker.into()).next().or(behind)
    }

    fn why_unowned(
        &self,
        partition: PartitionView<'_>,
        group: GroupId,
        progress: &Progress,
        backlog: &Backlog,
    ) -> Option<Reason> {
        let (world, topic) = (partition.world, partition.id.topic);
        let subscribes = |it: &&Consumer| it.subscribes_to(topic);
        let subscribers = || world.consumers.values().filter(|it| it.group() == group).filter(subscribes);
        let is_active = |it: &&Consumer| {
            it.process() == Process::Up
                && !it.settings.assigned
                && it.membership.as_ref().is_none_or(|it| it.member.step != Step::Ended)
        };
        let phase = if let GroupId::Named(id) = group { world.group_state(id).map(|(phase, _)| phase) } else { None };
        let applications = || subscribers().filter_map(|it| self.consumers.applications.get(&it.id));
        let Some(active) = subscribers().find(is_active) else {
            let is_external = subscribers().next().is_none()
                && progress.owner.is_none()
                && phase.is_some_and(|it| it != GroupPhase::Empty);
            let closed = applications().map(|it| it.stopped).max().unwrap_or(backlog.since);
            let moved =
                progress.owner.and_then(|id| self.consumers.applications.get(&id)).filter(|it| it.group() != group);
            return applications()
                .find_map(|it| it.fatal_error)
                .or_else(|| subscribers().find_map(|it| self.process_fault(it.id.into())))
                .or(moved.map(|it| GroupCause::GroupIdChanged { consumer: it.id, to: it.group() }.at(it.group_set)))
                .or((!is_external).then(|| Cause::NoConsumer.at(closed)));
        };
        let is_known = |it: &Consumer| {
            it.membership.as_ref().is_some_and(|it| it.member.heard().get(&topic) > Some(&partition.id.index))
        };
        let last_owner =
            progress.owner.and_then(|id| self.consumers.applications.get(&id)?.why_unassigned(partition.id));
        self.awaited_member(world, group).or_else(|| match phase {
            _ if subscribers().filter(is_active).all(|it| it.settings.polls == Polls::ByHand) => {
                Some(Cause::NotPolling { consumer: active.id }.at(backlog.since))
            }
            Some(GroupPhase::PreparingRebalance | GroupPhase::CompletingRebalance | GroupPhase::Reconciling) => {
                Some(Cause::Rebalancing.at(last_owner.map_or(backlog.since, |reason| reason.at)))
            }
            _ if !subscribers().filter(is_active).all(is_known) => Some(Cause::StaleMetadata.at(backlog.since)),
            _ => (phase != Some(GroupPhase::Stable)).then_some(Cause::Rebalancing.at(last_owner?.at)),
        })
    }

    /// A member that went silent without leaving, and whose session hasn't run out.
    fn awaited_member(&self, world: &World, group: GroupId) -> Option<Reason> {
        let members = self.consumers.applications.values().filter(|it| it.group() == group);
        members.filter_map(|it| it.awaited_until()).find(|(until, _)| world.tick < *until).map(|(_, reason)| reason)
    }
}

/// A group's consumers that haven't crashed or closed.
pub(super) fn live_members(world: &World, group: GroupId) -> Vec<&Consumer> {
    world.consumers.values().filter(|it| it.group() == group && !matches!(it.process(), Process::Down { .. })).collect()
}
