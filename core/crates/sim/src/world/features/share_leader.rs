//! What a partition's leader does for share groups, whoever their members are (Kafka: `SharePartitionManager`).

use super::agenda::{Agenda, Task};
use crate::client::{ApiResult, ErrorCode};
use crate::command::OffsetReset;
use crate::features::{
    AcknowledgeType, Delivery, FetchSize, GroupName, Note, RecordChange, SessionKey, SessionNote, ShareCause,
    ShareEvent, ShareGroup, SharePartition, ShareProgress, ShareSession, TierEvent,
};
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, Offset, PartitionId, Tick};
use crate::rules::list_offsets::Asked;
use crate::rules::share_partition::{AcknowledgeError, Acquisition, Changes};
use crate::state::{Body, IsolationLevel, Message, Process, StoredBatch};
use crate::world::{Acting, PartitionView, World};
use std::sync::Arc;

/// What a fetch got from one partition.
pub(in crate::world) struct Acquired {
    pub partition: PartitionId,
    pub records: Vec<Delivery>,
    /// The batches that hold them, which are sent whole.
    pub batches: Vec<Arc<StoredBatch>>,
    pub size_bytes: u64,
}

impl<'a> PartitionView<'a> {
    /// The share coordinator fences every leader but the newest.
    pub(in crate::world) fn share_leader(self) -> Option<(BrokerId, LeaderEpoch)> {
        self.leader().map(|(leader, leading)| (leader.id, leading.epoch))
    }

    pub(in crate::world) fn is_share_leader(self, broker: BrokerId) -> bool {
        self.share_leader().is_some_and(|(leader, _)| leader == broker)
    }

    fn loaded(self, group: &str) -> Option<(BrokerId, &'a SharePartition)> {
        let progress = self.world.share_progress(group, self.id)?;
        Some((progress.leader?.0, &progress.window))
    }

    /// Whether its leader has changed, or has no session of the group left.
    fn must_unload(self, group: &str, progress: &ShareProgress) -> bool {
        let mut sessions = self.world.feature_state().share_sessions.keys();
        progress.leader.is_some_and(|(broker, _)| {
            progress.leader != self.share_leader() || !sessions.any(|key| key.broker == broker && *key.group == *group)
        })
    }

    /// Whether the group has nothing to load, deliver, expire or unload here, and no session to open.
    pub(super) fn is_drained_by(self, name: &GroupName, group: &ShareGroup) -> bool {
        let mut readers = group.members.iter().filter(|member| member.assignment.binary_search(&self.id).is_ok());
        let Some((broker, window)) = self.loaded(name) else { return readers.next().is_none() };
        let mut sessions = readers.map(|it| SessionKey { broker, group: name.clone(), member: it.id.clone() });
        window.next_expiry().is_none()
            && self
                .broker(broker)
                .is_some_and(|it| window.next_fetch_offset() >= it.high_watermark.max(it.log.log_start))
            && self.world.share_progress(name, self.id).is_some_and(|progress| !self.must_unload(name, progress))
            && sessions.all(|key| self.world.feature_state().share_sessions.contains_key(&key))
    }

    /// The persisted state, or else a new one. `None` while the leader can't tell where that starts.
    pub(super) fn window_to_load(self, group: &str) -> Option<SharePartition> {
        if let Some(saved) = self.world.share_progress(group, self.id).filter(|it| it.window.checkpoint().is_some()) {
            return Some(saved.window.clone());
        }
        let (leader, leading) = self.leader()?;
        let list = |spec| Some(leader.list_offset(leading, spec, IsolationLevel::ReadUncommitted).ok()??.offset);
        let start = match self.world.share_config(group).offset_reset {
            OffsetReset::Earliest => list(Asked::Earliest),
            OffsetReset::Latest | OffsetReset::None => list(Asked::Latest),
            OffsetReset::ByDuration(ms) => list(Asked::AtOrAfter(self.world.tick.0.saturating_sub_unsigned(ms))),
        };
        start.map(SharePartition::new)
    }

    /// The batches that the group can read, from its next fetch offset.
    fn share_batches(self, group: &str) -> Option<impl Iterator<Item = &'a Arc<StoredBatch>> + use<'a>> {
        let (broker, window) = self.loaded(group)?;
        let (leader, from) = (self.broker(broker)?.replica, window.next_fetch_offset());
        let config = (from < leader.high_watermark).then(|| self.world.share_config(group))?;
        let mut end = if config.reads_committed { leader.last_stable_offset() } else { leader.high_watermark };
        if self.is_remote(broker, from) {
            end = end.min(self.remote_segment_with(from).filter(|_| self.world.feature_state().store.is_up)?.end);
        }
        let batches = leader.log.batches_from(from).take_while(move |batch| batch.next_offset() <= end);
        (!window.is_full(config.limits)).then_some(batches)
    }

    /// When a fetch that has waited at the leader `since` then has something to do, if nothing else changes.
    pub(super) fn share_fetch_due(self, group: &str, since: Tick) -> Option<Tick> {
        let Some((broker, window)) = self.loaded(group) else { return self.window_to_load(group).map(|_| since) };
        if window.next_fetch_offset() < self.broker(broker)?.log.log_start {
            return Some(since);
        }
        self.share_batches(group)?.next()?;
        let is_remote = self.is_remote(broker, window.next_fetch_offset());
        Some(since.plus_ms(if is_remote { self.world.feature_state().store.latency_ms.into() } else { 0 }))
    }

    /// When such a fetch fails instead, because its records are in a remote store that is down (Kafka:
    /// `DelayedShareFetch`).
    pub(in crate::world) fn share_fetch_fails(self, group: &str, since: Tick) -> Option<Tick> {
        let ((broker, window), store) = (self.loaded(group)?, self.world.feature_state().store);
        let fails = !store.is_up
            && self.is_remote(broker, window.next_fetch_offset())
            && !window.is_full(self.world.share_config(group).limits);
        fails.then(|| since.plus_ms(store.latency_ms.into()))
    }
}

impl World {
    fn has_session_ended(&self, key: &SessionKey, session: &ShareSession) -> bool {
        let is_connected = match key.member.client {
            Endpoint::Consumer(id) => self.share_consumer(id).is_some_and(|it| it.member == key.member),
            _ => session.connection.is_some_and(|id| self.network.external.open.contains_key(&id)),
        };
        self.is_down(key.broker.into()) || !is_connected && self.can_reach(key.member.client, key.broker.into())
    }

    /// By group, and then by partition.
    fn active_shares(&self) -> impl Iterator<Item = (&GroupName, PartitionId, &ShareProgress)> {
        self.feature_state().share_groups.keys().flat_map(move |group| {
            let partitions = self.active_partitions().into_owned().into_iter();
            partitions.filter_map(move |id| Some((group, id, self.share_progress(group, id)?)))
        })
    }

    pub(super) fn share_cleanup(&self) -> Option<Task> {
        let state = self.feature_state();
        let unloaded = self.active_shares().find(|(group, id, it)| self.partition(*id).must_unload(group, it));
        unloaded.map(|(group, partition, _)| Task::Unload(group.clone(), partition)).or_else(|| {
            let ended = state.share_sessions.iter().find(|(key, session)| self.has_session_ended(key, session));
            ended.map(|(key, _)| Task::CloseSession(key.clone()))
        })
    }

    pub(super) fn plan_share_leaders(&self, agenda: &mut Agenda) {
        let is_up = |broker: BrokerId| self.process(broker.into()) == Process::Up;
        for (group, partition, progress) in self.active_shares() {
            let at = progress.window.next_expiry().filter(|_| progress.leader.is_some_and(|(id, _)| is_up(id)));
            agenda.offer(at, || Task::ExpireLocks(group.clone(), partition));
        }
        for (key, session) in &self.feature_state().share_sessions {
            let Some(fetch) = session.waiting.as_ref().filter(|_| is_up(key.broker)) else { continue };
            let times = fetch.partitions.iter().filter_map(|(_, id)| match self.partition(*id) {
                view if self.can_share(key, *id).is_ok() => view
                    .share_fetch_due(&key.group, fetch.since)
                    .or_else(|| view.share_fetch_fails(&key.group, fetch.since)),
                _ => Some(self.tick),
            });
            let at = times.fold(fetch.until, Tick::min);
            agenda.offer_fetch(Some(at), Some(fetch.since), || Task::AnswerShareFetch(key.clone()));
        }
    }

    /// Whether the session's broker leads the partition, and the group has been assigned it.
    pub(in crate::world) fn can_share(&self, key: &SessionKey, partition: PartitionId) -> Result<(), ErrorCode> {
        match self.feature_state().share_groups.get(&key.group) {
            _ if !self.partition(partition).is_share_leader(key.broker) => Err(ErrorCode::NotLeaderOrFollower),
            Some(group) if group.partitions.contains(&partition) => Ok(()),
            _ => Err(ErrorCode::UnknownTopicOrPartition),
        }
    }
}

impl Acting<'_> {
    /// Runs one of the rule's operations on a loaded partition, and emits what it changed.
    fn change_window(
        &mut self,
        group: &GroupName,
        cause: ShareCause,
        operation: impl FnOnce(&mut SharePartition) -> Changes,
    ) -> Changes {
        let Some((broker, window)) = self.view().loaded(group) else { return Vec::new() };
        let mut window = window.clone();
        let changes = operation(&mut window);
        if changes.is_empty() && !matches!(cause, ShareCause::Unloaded | ShareCause::LogStartMoved { .. }) {
            return changes;
        }
        let name =
            |offset| self.world.replica(broker, self.partition)?.log.batches_from(offset).next()?.name_at(offset);
        let records =
            changes.iter().cloned().map(|(offset, after)| RecordChange { offset, record: name(offset), after });
        self.emit_share(group, ShareEvent::RecordsChanged { broker, cause, records: records.collect(), window });
        changes
    }

    fn load_share_partition(&mut self, group: &GroupName) -> Option<()> {
        let (window, (broker, epoch)) = (self.view().window_to_load(group)?, self.view().share_leader()?);
        let (start_offset, is_reset) = (window.start_offset(), window.checkpoint().is_none());
        self.emit_share(group, ShareEvent::Loaded { broker, epoch, start_offset, is_reset });
        Some(())
    }

    pub(super) fn unload_share_partition(&mut self, group: &GroupName) {
        self.change_window(group, ShareCause::Unloaded, SharePartition::unload);
    }

    /// One member's at a time.
    pub(super) fn expire_locks(&mut self, group: &GroupName) {
        let (now, limits) = (self.world.tick, self.world.share_config(group).limits);
        let Some((_, window)) = self.view().loaded(group) else { return };
        let expired = window.records().filter_map(|(_, record)| record.lock()).find(|(_, until)| *until <= now);
        let Some(member) = expired.map(|(holder, _)| holder.clone()) else { return };
        self.change_window(group, ShareCause::LockExpired(member.clone()), |window| {
            window.release(limits, |holder, until| *holder == member && until <= now)
        });
    }

    pub(in crate::world) fn store_share_session(&mut self, key: &SessionKey, session: ShareSession) {
        self.emit_note(Note::Session(key.clone(), SessionNote::Stored(session)));
    }

    pub(in crate::world) fn close_share_session(&mut self, key: &SessionKey) {
        let limits = self.world.share_config(&key.group).limits;
        for ((group, partition), progress) in &self.world.feature_state().share_partitions.clone() {
            if *group == key.group && progress.leader.is_some_and(|(broker, _)| broker == key.broker) {
                let release = |window: &mut SharePartition| window.release(limits, |holder, _| *holder == key.member);
                let cause = ShareCause::SessionClosed(key.member.clone());
                self.on(*partition, |acting| acting.change_window(group, cause, release));
            }
        }
        self.emit_note(Note::Session(key.clone(), SessionNote::Closed));
    }

    /// Acquires from each partition in turn, until the fetch is full. The session's broker must lead them.
    pub(in crate::world) fn share_fetch(
        &mut self,
        key: &SessionKey,
        partitions: &[PartitionId],
        mut size: FetchSize,
        since: Tick,
    ) -> Vec<Acquired> {
        let mut all = Vec::new();
        for &partition in partitions {
            if let Some(acquired) = self.on(partition, |acting| acting.acquire(key, size, since)) {
                size.max_records = size.max_records.saturating_sub(acquired.records.len() as u32);
                size.max_bytes = size.max_bytes.saturating_sub(acquired.size_bytes);
                all.push(acquired);
            }
        }
        all
    }

    fn acquire(&mut self, key: &SessionKey, size: FetchSize, since: Tick) -> Option<Acquired> {
        let (&SessionKey { broker, ref group, ref member }, partition, now) = (key, self.partition, self.world.tick);
        if self.view().loaded(group).is_none() {
            self.load_share_partition(group)?;
        }
        let (log_start, (_, window)) = (self.view().broker(broker)?.log.log_start, self.view().loaded(group)?);
        if window.next_fetch_offset() < log_start {
            self.change_window(group, ShareCause::LogStartMoved { from: window.start_offset() }, |it| {
                it.skip_to(log_start)
            });
        }
        let (view, config) = (self.view(), self.world.share_config(group));
        view.share_fetch_due(group, since).filter(|at| *at <= now && size.max_records > 0 && size.max_bytes > 0)?;
        let (log, (_, window)) = (&view.broker(broker)?.replica.log, view.loaded(group)?);
        let (from, enough) = (window.next_fetch_offset(), window.end_offset().plus(size.max_records.into()));
        let (mut read, mut bytes) = (Vec::new(), 0);
        for batch in view.share_batches(group)? {
            bytes += log.size_bytes(batch);
            if !read.is_empty() && (bytes > size.max_bytes || batch.base_offset() >= enough) {
                break;
            }
            read.push(Arc::clone(batch));
        }
        let to = read.last()?.next_offset();
        let aborted = if config.reads_committed { log.aborted(from, to) } else { Vec::new() };
        let visible = read.iter().filter(|batch| batch.is_for_reader(&aborted)).flat_map(|it| &it.batch.records);
        let visible = &visible.map(|record| record.offset).collect::<Vec<_>>();
        let batches = &read.iter().map(|batch| batch.base_offset()..batch.next_offset()).collect::<Vec<_>>();
        if view.is_remote(broker, from) {
            let took_ms = self.world.feature_state().store.latency_ms.into();
            self.emit_tier(TierEvent::RemoteRead { broker, client: member.client, from, to, took_ms });
        }
        let waiting = self.world.feature_state().share_sessions.get(key).and_then(|it| it.waiting.as_ref());
        let released = waiting.and_then(|it| it.released.iter().find(|(id, _)| *id == partition));
        let unsaved = &released.map(|(_, offsets)| offsets.clone()).unwrap_or_default();
        let fetch =
            Acquisition { member, mode: size.mode, max_records: size.max_records, batches, visible, unsaved, now };
        let changes =
            self.change_window(group, ShareCause::Acquired(member.clone()), |it| it.acquire(fetch, config.limits));
        let records = changes.into_iter().filter(|(_, it)| it.lock().is_some()).filter_map(|(offset, it)| {
            let batch = Arc::clone(read.get(read.partition_point(|batch| batch.next_offset() <= offset))?);
            let (record, delivery_count) = (batch.name_at(offset)?, it.delivery_count);
            Some(Delivery { partition, offset, record, delivery_count, broker, batch })
        });
        let records: Vec<_> = records.collect();
        let mut batches: Vec<_> = records.iter().map(|it| Arc::clone(&it.batch)).collect();
        batches.dedup_by_key(|batch| batch.base_offset());
        let size_bytes = batches.iter().map(|batch| self.view().batch_size_bytes(batch)).sum();
        (!records.is_empty()).then_some(Acquired { partition, records, batches, size_bytes })
    }

    pub(in crate::world) fn answer_acknowledgement(&mut self, broker: BrokerId, message: &Message) {
        let Body::ShareAcknowledge { group, member, records } = &message.body else { return };
        let key = SessionKey { broker, group: group.clone(), member: member.clone() };
        let offsets: Vec<_> = records.iter().map(|(delivery, kind)| (delivery.offset, *kind)).collect();
        let answer = self.share_acknowledge(&key, &offsets).map_err(|failure| failure.error);
        self.send(
            broker.into(),
            message.id.from,
            Body::ShareAcknowledgeResponse { request: message.id, answer },
            false,
        );
    }

    pub(in crate::world) fn share_acknowledge(
        &mut self,
        key: &SessionKey,
        acknowledgements: &[(Offset, AcknowledgeType)],
    ) -> ApiResult<()> {
        // Even a former leader only knows that it doesn't have the partition in memory.
        self.view()
            .loaded(&key.group)
            .filter(|(leader, _)| *leader == key.broker)
            .ok_or(ErrorCode::UnknownTopicOrPartition)?;
        self.world.feature_state().share_sessions.get(key).ok_or(ErrorCode::ShareSessionNotFound)?;

        let (limits, now, mut result) = (self.world.share_config(&key.group).limits, self.world.tick, Ok(()));
        self.change_window(&key.group, ShareCause::Acknowledged(key.member.clone()), |window| {
            let changes = window.acknowledge(&key.member, acknowledgements, limits, now);
            changes.inspect_err(|error| result = Err(*error)).unwrap_or_default()
        });
        let invalid = |message| ErrorCode::InvalidRecordState.with_message(message);
        result.map_err(|error| match error {
            AcknowledgeError::NotAcquired => invalid("The offset cannot be acknowledged. The offset is not acquired."),
            AcknowledgeError::OtherHolder => invalid("Member is not the owner of offset"),
            AcknowledgeError::RenewalDisabled => invalid("Renewing acquisition locks is not enabled for the group."),
            AcknowledgeError::PastTheEnd => ErrorCode::InvalidRequest.into(),
        })
    }
}
