//! What the optional features do next. Like all timers, this is derived from the state.

use crate::features::{GroupName, MemberId, Note, SessionKey};
use crate::ids::{BrokerId, ConsumerIndex, MessageId, PartitionId, Tick};
use crate::world::{Acting, World};

pub(super) enum Task {
    Unload(GroupName, PartitionId),
    CloseSession(SessionKey),
    ExpireLocks(GroupName, PartitionId),
    AnswerShareFetch(SessionKey),
    Rebalance(GroupName),
    Heartbeat(ConsumerIndex),
    MissHeartbeat(GroupName, MemberId),
    ExpireMember(GroupName, MemberId),
    Poll(ConsumerIndex),
    Renew(ConsumerIndex),
    ShareFetch(ConsumerIndex, BrokerId),
    AnswerFetch(MessageId),
    ReleaseResponse(BrokerId, MessageId),
    Copy(PartitionId),
    ExpireRemote(PartitionId),
    LocalRetention(PartitionId, BrokerId),
}

/// The earliest task. Within a tick, the first that was offered wins, and fetches come last, oldest first.
pub(super) struct Agenda {
    pub now: Tick,
    /// Something else happens by then, so later tasks needn't be worked out.
    pub horizon: Tick,
    next: Option<((Tick, Option<Tick>), Task)>,
}

impl Agenda {
    pub(super) fn offer(&mut self, at: Option<Tick>, task: impl FnOnce() -> Task) {
        self.offer_fetch(at, None, task);
    }

    pub(super) fn offer_fetch(&mut self, at: Option<Tick>, since: Option<Tick>, task: impl FnOnce() -> Task) {
        if let Some(rank) = at.map(|at| (at.max(self.now), since))
            && self.next.as_ref().is_none_or(|(first, _)| rank < *first)
        {
            self.next = Some((rank, task()));
        }
    }
}

impl World {
    /// It may overlook what is due after `horizon`.
    pub(in crate::world) fn next_task_at(&self, horizon: Tick) -> Option<Tick> {
        if horizon < self.tick {
            return None;
        }
        self.next_task(horizon).map(|(at, _)| at)
    }

    fn next_task(&self, horizon: Tick) -> Option<(Tick, Task)> {
        if let Some(task) = self.share_cleanup() {
            return Some((self.tick, task));
        }
        let mut agenda = Agenda { now: self.tick, horizon, next: None };
        self.plan_share_leaders(&mut agenda);
        self.plan_share_groups(&mut agenda);
        self.plan_share_consumers(&mut agenda);
        self.plan_tiering(&mut agenda);
        self.plan_delayed_fetches(&mut agenda);
        self.plan_disk_reads(&mut agenda);
        agenda.next.map(|((at, _), task)| (at, task))
    }
}

impl Acting<'_> {
    pub(in crate::world) fn run_next_task(&mut self) {
        if let Some((_, task)) = self.world.next_task(self.world.tick) {
            self.run_task(task);
        }
    }

    /// Ends the sessions and locks whose process or leadership has ended.
    pub(in crate::world) fn clean_up_shares(&mut self) {
        while let Some(task) = self.world.share_cleanup() {
            self.run_task(task);
        }
    }

    fn run_task(&mut self, task: Task) {
        match task {
            Task::Unload(group, partition) => self.on(partition, |acting| acting.unload_share_partition(&group)),
            Task::CloseSession(key) => self.close_share_session(&key),
            Task::ExpireLocks(group, partition) => self.on(partition, |acting| acting.expire_locks(&group)),
            Task::AnswerShareFetch(key) => self.answer_share_fetch(&key),
            Task::Rebalance(group) => self.emit_note(Note::Rebalanced(group)),
            Task::Heartbeat(id) => self.send_share_heartbeat(id),
            Task::MissHeartbeat(group, member) => self.miss_share_heartbeat(&group, &member),
            Task::ExpireMember(group, member) => self.leave_share_group(&group, &member, true),
            Task::Poll(id) => self.continue_share_poll(id),
            Task::Renew(id) => self.renew_locks(id),
            Task::ShareFetch(id, broker) => self.serve_share_consumer(id, broker),
            Task::AnswerFetch(request) => self.answer_delayed_fetch(request),
            Task::ReleaseResponse(broker, request) => self.release_response(broker, request),
            Task::Copy(partition) => self.on(partition, |acting| acting.copy_segments()),
            Task::ExpireRemote(partition) => self.on(partition, |acting| acting.expire_remote_segments()),
            Task::LocalRetention(partition, id) => _ = self.on(partition, |acting| acting.check_local_retention(id)),
        }
    }
}
