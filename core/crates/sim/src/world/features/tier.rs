//! Copying segments to the remote store, the two retentions, and replicas that start from the local tail (Kafka:
//! `RemoteLogManager`, `TierStateMachine`).

use super::FetchResults;
use super::agenda::{Agenda, Task};
use crate::event::{EventKind, LogEvent, NetworkEvent};
use crate::features::{RemoteSegment, SegmentCopy, TierEvent};
use crate::ids::{BrokerId, Endpoint, MessageId, Offset, Tick};
use crate::rules::regular_check::next_check;
use crate::rules::retention::{Retention, SegmentFacts, Verdict, judge_segment, segments_to_delete};
use crate::rules::tiering::{LocalCleanup, local_cleanup, segment_to_copy};
use crate::state::{Broker, Fetched, Process, Withheld};
use crate::world::{Acting, BrokerView, FETCH_BACKOFF_MS, PartitionView, World};

/// Segments, oldest first, and the limits that apply to them.
struct Aging {
    segments: Vec<SegmentFacts>,
    by: Retention,
}

impl Aging {
    fn verdict(&self) -> Verdict {
        judge_segment(self.segments[0], self.segments.iter().map(|it| it.size_bytes).sum(), self.by)
    }

    /// How long until `has_work`, if only time passes.
    fn wait_ms(&self, has_work: impl Fn(Retention) -> bool) -> Option<i64> {
        let newest_ms = self.segments[0].largest_timestamp_ms;
        let too_old_ms = newest_ms.and_then(|ms| ms.checked_add(self.by.retention_ms)).filter(|ms| *ms < i64::MAX / 2);
        let mut times = [self.by.now_ms].into_iter().chain(too_old_ms.map(|ms| ms + 1));
        times.find(|&now_ms| has_work(Retention { now_ms, ..self.by })).map(|ms| ms - self.by.now_ms)
    }
}

impl<'a> PartitionView<'a> {
    fn remote_segments(self) -> impl DoubleEndedIterator<Item = RemoteSegment> {
        self.world.remote_log(self.id).into_iter().flat_map(|log| log.segments.iter().copied())
    }

    pub(super) fn remote_segment_with(self, offset: Offset) -> Option<RemoteSegment> {
        self.remote_segments().find(|segment| (segment.base..segment.end).contains(&offset))
    }

    /// The remote segments that are part of a replica's log. After an unclean election, some aren't.
    pub(in crate::world) fn remote_part(self, of: BrokerView<'a>) -> impl DoubleEndedIterator<Item = RemoteSegment> {
        self.remote_segments().filter(move |segment| {
            let last = of.replica.log.batches.get(&segment.end.plus(-1));
            last.is_some_and(|batch| batch.leader_epoch() == segment.last_epoch)
        })
    }

    pub(in crate::world) fn copied_end(self, of: BrokerView<'a>) -> Offset {
        self.remote_part(of).next_back().map_or(Offset::ZERO, |segment| segment.end).max(of.log.local_start())
    }

    fn working_leader(self) -> Option<BrokerView<'a>> {
        self.leader().map(|(leader, _)| leader).filter(|leader| leader.node.process == Process::Up)
    }

    fn next_copy(self, leader: BrokerView<'a>) -> Option<RemoteSegment> {
        self.world.tier_config(self.id.topic).filter(|config| !config.is_copy_disabled)?;
        let facts = leader.log.segments.facts(leader.log.log_end());
        let index = segment_to_copy(&facts, self.copied_end(leader), leader.last_stable_offset())?;
        let SegmentFacts { end, size_bytes, largest_timestamp_ms, .. } = facts[index];
        let (base, last) = (leader.log.segments.iter().nth(index)?.base, leader.log.batches.get(&end.plus(-1))?);
        Some(RemoteSegment { base, end, size_bytes, largest_timestamp_ms, last_epoch: last.leader_epoch() })
    }

    /// The remote segments, and then what is only local, which counts towards the size but never expires here.
    fn total_aging(self, leader: BrokerView<'a>) -> Aging {
        let copied_end = self.copied_end(leader);
        let size_bytes = leader.log.segments.iter().filter(|it| it.base >= copied_end).map(|it| it.size_bytes).sum();
        let local = SegmentFacts { end: Offset(i64::MAX), size_bytes, largest_timestamp_ms: None, is_active: true };
        let remote = self.remote_part(leader).map(|RemoteSegment { end, size_bytes, largest_timestamp_ms, .. }| {
            SegmentFacts { end, size_bytes, largest_timestamp_ms, is_active: false }
        });
        let by = World::retention(leader.replica, leader.known.log.unwrap_or_default(), self.world.now_at(leader.node));
        Aging { segments: remote.chain([local]).collect(), by }
    }

    /// Also returns the offset up to which segments may leave the disk.
    fn local_aging(self, broker: BrokerView<'a>) -> Option<(Aging, Offset)> {
        let config = self.world.tier_config(self.id.topic)?;
        let settings = config.local(broker.known.log.unwrap_or_default());
        let by = World::retention(broker.replica, settings, self.world.now_at(broker.node));
        let end = if config.is_copy_disabled { broker.log.log_end() } else { self.copied_end(broker) };
        Some((Aging { segments: broker.log.segments.facts(broker.log.log_end()), by }, end))
    }

    /// Where a new leader's log really starts, if its predecessor deleted remote segments without its knowing.
    fn missed_log_start(self, leader: BrokerView<'a>) -> Option<Offset> {
        let start = leader.log.log_start;
        (start < leader.log.local_start() && self.remote_segment_with(start).is_none()).then(|| {
            let later = self.remote_segments().map(|segment| segment.base).filter(|base| *base > start);
            later.fold(leader.log.local_start(), Offset::min)
        })
    }

    fn deletable_remote(self, leader: BrokerView<'a>) -> impl Iterator<Item = RemoteSegment> {
        let is_up = self.world.feature_state().store.is_up;
        self.remote_segments().filter(move |segment| is_up && segment.end <= leader.log.log_start)
    }

    /// Whether it has a task that doesn't wait for one of its brokers' periodic checks.
    pub(super) fn has_unscheduled_tier_task(self) -> bool {
        self.world.tier_config(self.id.topic).is_some()
            && (self.world.remote_log(self.id).is_some_and(|log| log.copying.is_some())
                || self.leader().is_some_and(|(leader, _)| self.missed_log_start(leader).is_some()))
    }

    fn plan_leader_tasks(self, agenda: &mut Agenda) {
        let (world, now, remote) = (self.world, agenda.now, self.world.remote_log(self.id));
        let copying = remote.and_then(|log| log.copying);
        agenda.offer(copying.map(|copy| copy.until), || Task::Copy(self.id));
        let Some(leader) = self.working_leader() else { return };
        agenda.offer(self.missed_log_start(leader).map(|_| now), || Task::ExpireRemote(self.id));
        let next_run = |from: Tick| world.next_tier_check(leader.node, from);
        if next_run(now) > agenda.horizon {
            return;
        }
        if copying.is_none() && (world.feature_state().store.is_up || remote.is_none_or(|log| !log.is_stalled)) {
            agenda.offer(self.next_copy(leader).map(|_| next_run(now)), || Task::Copy(self.id));
        }
        let (aging, has_garbage) = (self.total_aging(leader), self.deletable_remote(leader).next().is_some());
        let wait_ms = aging.wait_ms(|by| has_garbage || segments_to_delete(&aging.segments, by) > 0);
        agenda.offer(wait_ms.map(|ms| next_run(now.plus_ms(ms))), || Task::ExpireRemote(self.id));
    }
}

impl World {
    fn next_tier_check(&self, broker: &Broker, from: Tick) -> Tick {
        next_check(broker.duties.up_since, self.broker_features().task_interval_ms.into(), from)
    }

    pub(super) fn plan_tiering(&self, agenda: &mut Agenda) {
        let topics = &self.feature_state().tiered_topics;
        if topics.is_empty() || !self.runs_by_itself() {
            return;
        }
        let is_check_due = self.brokers.values().any(|broker| {
            self.next_tier_check(broker, self.tick).min(self.next_retention_check(broker, self.tick)) <= agenda.horizon
        });
        let candidates = if is_check_due { self.partitions().into() } else { self.active_partitions() };
        for view in candidates.iter().filter(|id| topics.contains_key(&id.topic)).map(|id| self.partition(*id)) {
            view.plan_leader_tasks(agenda);
            for node in self.brokers.values().filter(|it| it.process == Process::Up) {
                if self.next_retention_check(node, self.tick) <= agenda.horizon
                    && let Some((aging, end)) = view.broker(node.id).and_then(|broker| view.local_aging(broker))
                {
                    let wait_ms =
                        aging.wait_ms(|by| local_cleanup(&aging.segments, by, end) != LocalCleanup::default());
                    let at = wait_ms.map(|ms| self.next_retention_check(node, self.tick.plus_ms(ms)));
                    agenda.offer(at, || Task::LocalRetention(view.id, node.id));
                }
            }
        }
    }
}

impl Acting<'_> {
    /// Ends the copy in progress, if there is one, and starts the next.
    pub(super) fn copy_segments(&mut self) {
        let store = self.world.feature_state().store;
        let copying = self.world.remote_log(self.partition).and_then(|log| log.copying);
        if let Some(SegmentCopy { broker, segment, .. }) = copying {
            if !store.is_up || self.view().working_leader().is_none_or(|leader| leader.id != broker) {
                return self.emit_tier(TierEvent::CopyFailed { broker, segment, is_store_down: !store.is_up });
            }
            self.emit_tier(TierEvent::Copied { broker, segment });
        }
        let Some(leader) = self.view().working_leader() else { return };
        let (broker, Some(segment)) = (leader.id, self.view().next_copy(leader)) else { return };
        if store.is_up {
            self.emit_tier(TierEvent::CopyStarted { broker, segment });
        } else {
            self.emit_tier(TierEvent::CopyFailed { broker, segment, is_store_down: true });
        }
    }

    /// The log start offset moves first, even while the store is down.
    pub(super) fn expire_remote_segments(&mut self) {
        let view = self.view();
        let Some(leader) = view.working_leader() else { return };
        let (broker, from, aging) = (leader.id, leader.log.log_start, view.total_aging(leader));
        if let Some(to) = view.missed_log_start(leader) {
            return self.emit_then(EventKind::Log(LogEvent::LogStartMoved { broker, from, to }));
        }
        let expired = &aging.segments[..segments_to_delete(&aging.segments, aging.by)];
        if let Some(last) = expired.last() {
            let files = view.remote_part(leader).take(expired.len()).map(|segment| segment.base).collect();
            self.emit_then(EventKind::Log(LogEvent::SegmentsDeleted {
                broker,
                files,
                to: last.end,
                why: aging.verdict(),
            }));
        }
        let view = self.view();
        let segments: Vec<_> = view.broker(broker).into_iter().flat_map(|it| view.deletable_remote(it)).collect();
        if !segments.is_empty() {
            self.emit_tier(TierEvent::RemoteDeleted { broker, segments });
        }
    }

    /// Returns whether the topic is tiered.
    pub(in crate::world) fn check_local_retention(&mut self, broker: BrokerId) -> bool {
        let view = self.view();
        let Some(replica) = view.broker(broker) else { return false };
        let Some((aging, end)) = view.local_aging(replica) else { return false };
        let (cleanup, base, why) =
            (local_cleanup(&aging.segments, aging.by, end), replica.log.log_end(), aging.verdict());
        if let Some(&SegmentFacts { end: to, .. }) = aging.segments[..cleanup.deleted].last() {
            let files: Vec<_> = replica.log.segments.iter().take(cleanup.deleted).map(|it| it.base).collect();
            if to > view.copied_end(replica) {
                self.emit_then(EventKind::Log(LogEvent::SegmentsDeleted { broker, files: files.clone(), to, why }));
            }
            self.emit_tier(TierEvent::LocalDeleted { broker, files, to, by_size: why == Verdict::TooLarge });
        }
        if cleanup.rolls {
            self.emit_tier(TierEvent::Rolled { broker, base });
        }
        true
    }

    /// A leader never reads the remote store for a follower.
    pub(in crate::world) fn withhold_remote(
        &mut self,
        leader: BrokerId,
        request: MessageId,
        results: &mut FetchResults,
    ) {
        let Endpoint::Broker(follower) = request.from else { return };
        for (partition, result) in results {
            if let Ok(fetched) = result
                && let Some(first) = fetched.batches.first()
                && self.world.partition(*partition).is_remote(leader, first.last_offset())
            {
                fetched.batches.clear();
                fetched.withheld = Some(Withheld::OffsetMovedToTieredStorage);
                let is_store_down = !self.world.feature_state().store.is_up;
                let event = TierEvent::OffsetMoved { leader, follower, request, is_store_down };
                self.on(*partition, |acting| {
                    acting.fail_fetch(leader, request, Withheld::OffsetMovedToTieredStorage, event)
                });
            }
        }
    }

    /// Returns whether the response was `OFFSET_MOVED_TO_TIERED_STORAGE`.
    pub(in crate::world) fn rebuild_replica(
        &mut self,
        broker: BrokerId,
        request: MessageId,
        fetched: &Fetched,
    ) -> bool {
        let (Some(Withheld::OffsetMovedToTieredStorage), Endpoint::Broker(leader)) = (fetched.withheld, request.to)
        else {
            return false;
        };
        let (view, store, mut pause_ms) = (self.view(), self.world.feature_state().store, FETCH_BACKOFF_MS);
        if let Some((follower, following)) = view.following(broker).filter(|_| store.is_up)
            && let Ok((source, _)) = view.leader_in_epoch(leader, Some(following.epoch))
            && view.is_remote(leader, follower.log.log_end())
        {
            let (from, to) = (follower.log.log_end(), source.log.local_start());
            self.emit_tier(TierEvent::ReplicaRebuilt { broker, leader, from, to });
            pause_ms = store.latency_ms.into();
        }
        self.emit(EventKind::Network(NetworkEvent::AskLater {
            request,
            until: Some(self.world.tick.plus_ms(pause_ms)),
        }));
        true
    }
}
