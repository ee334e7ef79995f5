//! What the optional features promise, checked against a second account that is kept from the events alone.

use crate::command::Command;
use crate::event::{Event, EventKind, LogEvent, NetworkEvent, ReplicaEvent};
use crate::features::{
    ArchiveReason, CacheEvent, InFlightRecord, RecordChange, RecordState, ShareCause, ShareEvent, TierEvent, ZoneEvent,
};
use crate::ids::{BrokerId, Endpoint, MessageId, Offset, PartitionId};
use crate::world::{Body, Message, PartitionView, World};
use std::collections::BTreeMap;

type Outcome = Result<(), &'static str>;

fn ensure(holds: bool, promise: &'static str) -> Outcome {
    holds.then_some(()).ok_or(promise)
}

/// For a run with one share group.
#[derive(Default)]
pub(super) struct Invariants {
    records: BTreeMap<(PartitionId, Offset), InFlightRecord>,
    start_offsets: BTreeMap<PartitionId, Offset>,
    /// The highest that any leader has had.
    high_watermarks: BTreeMap<PartitionId, Offset>,
    /// The highest that retention or an operator has set.
    log_starts: BTreeMap<PartitionId, Offset>,
    /// The current command is `delete-records`.
    is_deleting: bool,
    /// The last fetch that waited for the disk. Its response shows the log as it was before.
    released: Option<MessageId>,
    pub reached: super::Reached,
}

fn raise(offsets: &mut BTreeMap<PartitionId, Offset>, partition: PartitionId, to: Offset) {
    let offset = offsets.entry(partition).or_default();
    *offset = to.max(*offset);
}

impl Invariants {
    fn reach(&mut self, what: &'static str) {
        *self.reached.entry(what).or_default() += 1;
    }

    fn is_committed(&self, partition: PartitionId, end: Offset) -> bool {
        self.high_watermarks.get(&partition).is_some_and(|mark| end <= *mark)
    }

    fn log_start(&self, partition: PartitionId) -> Offset {
        self.log_starts.get(&partition).copied().unwrap_or_default()
    }

    /// `world` is the one after the event's step.
    pub(super) fn check(&mut self, world: &World, event: &Event) -> Outcome {
        let view = || world.partition(event.partition.unwrap_or(PartitionId::FIRST));
        match &event.kind {
            EventKind::Commanded(it) => self.is_deleting = matches!(it.unscoped(), Command::DeleteRecords { .. }),
            EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { to, .. }) => {
                raise(&mut self.high_watermarks, view().id, *to)
            }
            EventKind::Log(LogEvent::LogStartMoved { to, .. } | LogEvent::SegmentsDeleted { to, .. }) => {
                let is_requested =
                    matches!(event.kind, EventKind::Log(LogEvent::SegmentsDeleted { .. })) || self.is_deleting;
                ensure(is_requested || *to <= self.log_start(view().id), "a failover deletes nothing")?;
                raise(&mut self.log_starts, view().id, *to);
            }
            EventKind::Network(NetworkEvent::MessageSent { message, .. })
                if message.body.request() != self.released =>
            {
                self.check_response(world, message)?;
            }
            EventKind::Cache(broker, event) => self.check_cache(view(), *broker, event)?,
            EventKind::Share(group, event) => self.check_share(view(), group, event)?,
            EventKind::Tier(event) => self.check_tier(view(), event)?,
            &EventKind::Zone(ZoneEvent::Redirected { leader, request, replica }) => {
                let client = request.from;
                let is_in_sync = view().leading(leader).is_some_and(|(_, it)| it.isr.committed.contains(replica));
                let is_near = |broker: Endpoint| world.zone_of(broker) == world.zone_of(client);
                ensure(is_in_sync && is_near(replica.into()), "a read replica is in sync and in the client's rack")?;
                ensure(!is_near(leader.into()), "a leader serves its own rack")?;
            }
            EventKind::Zone(ZoneEvent::ReturnedToLeader { .. }) => self.reach("returns to the leader"),
            _ => {}
        }
        Ok(())
    }

    fn check_cache(&mut self, view: PartitionView<'_>, broker: BrokerId, event: &CacheEvent) -> Outcome {
        let (Some(cache), Some(replica)) = (view.world.page_cache(broker), view.broker(broker)) else { return Ok(()) };
        let used_bytes: u64 = cache.batches.values().map(|batch| batch.size_bytes).sum();
        ensure(used_bytes == cache.used_bytes && used_bytes <= cache.settings.capacity_bytes, "a page cache fits")?;
        let mut cached = cache.batches.keys().filter(|(partition, _)| *partition == view.id);
        ensure(
            cached.all(|(_, last)| replica.log.batches.contains_key(last)),
            "a page cache only has what its log has",
        )?;
        match event {
            CacheEvent::Evicted { batches } => {
                ensure(batches.iter().all(|last| *last < replica.disk.flushed), "an evicted batch is on the disk")?;
            }
            CacheEvent::ResponseReleased { request } => {
                self.released = Some(*request);
                self.reach("waits for the disk");
            }
            _ => {}
        }
        Ok(())
    }

    fn check_response(&mut self, world: &World, message: &Message) -> Outcome {
        for (partition, body) in message.parts() {
            if let (Body::FetchResponse { answer: Ok(fetched), .. }, Endpoint::Broker(id)) = (body, message.id.from)
                && let Some((first, last)) = fetched.batches.first().zip(fetched.batches.last())
                && let Some(replica) = world.partition(partition).broker(id)
            {
                let is_local = first.next_offset() > replica.log.local_start();
                if let Endpoint::Broker(_) = message.id.to {
                    ensure(is_local, "followers only copy the local tail")?;
                    continue;
                }
                ensure(is_local || world.features().is_some_and(|it| it.store.is_up), "a remote read needs the store")?;
                ensure(last.next_offset() <= replica.high_watermark, "a replica serves up to its own high watermark")?;
                ensure(self.is_committed(partition, last.next_offset()), "consumers only get committed records")?;
                if world.leads(id, partition).is_none() {
                    self.reach("reads from followers");
                }
            }
        }
        Ok(())
    }

    fn check_tier(&mut self, view: PartitionView<'_>, event: &TierEvent) -> Outcome {
        match *event {
            TierEvent::Copied { segment, .. } => {
                self.reach("segments copied");
                ensure(view.world.features().is_some_and(|it| it.store.is_up), "a copy needs the store")?;
                ensure(self.is_committed(view.id, segment.end), "only committed records are copied")?;
            }
            TierEvent::LocalDeleted { .. } => self.reach("local deletions"),
            TierEvent::RemoteDeleted { .. } => self.reach("remote deletions"),
            TierEvent::RemoteRead { .. } => self.reach("remote reads"),
            TierEvent::ReplicaRebuilt { .. } => self.reach("replicas rebuilt"),
            _ => return Ok(()),
        }
        let mut stored_end = self.log_start(view.id);
        for segment in view.world.remote_log(view.id).into_iter().flat_map(|log| &log.segments) {
            if segment.base <= stored_end {
                stored_end = stored_end.max(segment.end);
            }
        }
        ensure(view.brokers().all(|it| it.log.local_start() <= stored_end), "what has left a disk is in the store")
    }

    fn check_share(&mut self, view: PartitionView<'_>, group: &str, event: &ShareEvent) -> Outcome {
        let start = match *event {
            ShareEvent::Loaded { start_offset, is_reset: true, .. } => {
                let is_delivered = |it: &InFlightRecord| it.state == RecordState::Acknowledged;
                ensure(!self.records.iter().any(|(key, it)| key.0 == view.id && is_delivered(it)), "state survives")?;
                self.records.retain(|(partition, _), _| *partition != view.id);
                self.start_offsets.insert(view.id, start_offset);
                start_offset
            }
            ShareEvent::Loaded { start_offset, .. } => start_offset,
            ShareEvent::RecordsChanged { ref cause, ref records, ref window, .. } => {
                let start_offset = window.start_offset();
                records.iter().try_for_each(|change| self.check_transition(view, group, cause, change))?;
                start_offset
            }
            _ => return Ok(()),
        };
        let before = self.start_offsets.insert(view.id, start).unwrap_or(start);
        ensure(before <= start, "the start offset never goes back")?;
        let is_finished =
            |offset| self.records.get(&(view.id, Offset(offset))).is_some_and(InFlightRecord::is_finished);
        ensure((before.max(self.log_start(view.id)).0..start.0).all(is_finished), "no record is passed over")
    }

    fn check_transition(
        &mut self,
        view: PartitionView<'_>,
        group: &str,
        cause: &ShareCause,
        change: &RecordChange,
    ) -> Outcome {
        let (RecordChange { offset, after, .. }, limits) = (change, view.world.share_config(group).limits);
        let before = self.records.insert((view.id, *offset), after.clone()).unwrap_or(InFlightRecord::NEW);
        let added = i32::from(after.delivery_count) - i32::from(before.delivery_count);
        ensure(!before.is_finished(), "a finished record stays finished")?;
        match cause {
            ShareCause::Acquired(_) => {
                self.reach(if after.delivery_count > 1 { "redeliveries" } else { "first deliveries" });
                ensure(before.state == RecordState::Available, "a record has one holder at a time")?;
                ensure(added == i32::from(after.lock().is_some()), "each delivery counts once")?;
                ensure(self.is_committed(view.id, offset.plus(1)), "only committed records are delivered")
            }
            ShareCause::Acknowledged(member) | ShareCause::LockExpired(member) | ShareCause::SessionClosed(member) => {
                let (_, until) =
                    before.lock().filter(|(holder, _)| *holder == member).ok_or("only a holder's lock ends")?;
                if let ShareCause::LockExpired(_) = cause {
                    self.reach("expired locks");
                    ensure(until <= view.world.tick, "a lock lasts for its whole duration")?;
                }
                let is_spent = after.delivery_count >= limits.delivery_count_limit;
                if after.state == RecordState::Archived(ArchiveReason::DeliveryLimit) {
                    self.reach("records at the limit");
                    ensure(is_spent, "a record gets all of its attempts")?;
                }
                ensure(added == 0 && !(is_spent && after.state == RecordState::Available), "the limit holds")
            }
            ShareCause::Unloaded => {
                self.reach("locks lost in failovers");
                ensure(before.lock().is_some() && added == -1, "a failover only forgets deliveries in progress")
            }
            ShareCause::LogStartMoved { .. } => {
                ensure(*offset < self.log_start(view.id), "only deleted records are skipped")
            }
        }
    }
}
