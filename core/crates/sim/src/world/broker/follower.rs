//! What a follower does: it asks, cuts what its leader does not have, copies what it gets, and believes the mark as far
//! as it holds the records. Source: `AbstractFetcherThread`.

use crate::event::{EventKind, LogEvent, NetworkEvent, ReplicaEvent};
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageId, Tick};
use crate::rules::append::{Copy, copy_batch};
use crate::rules::high_watermark::{Learn, learn_high_watermark};
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::rules::out_of_range::{OutOfRange, out_of_range};
use crate::rules::truncation::{TruncationPoint, truncation_point};
use crate::world::producer::producers::refusal_of;
use crate::world::{
    Acting, Asked, Asking, Body, BrokerView, ErrorCode, FETCH_BACKOFF_MS, Fetched, Following, Part, PartitionView,
    Replica, Role, StoredBatch, World,
};
use std::sync::Arc;

/// `replica.fetch.max.bytes` in effect: the most records a follower gets in one answer.
const FETCH_RECORDS_MOST: u32 = 10_000;

impl World {
    pub(in crate::world) fn fetch_body(&self, replica: BrokerView<'_>, following: &Following) -> Body {
        let fences = self.topic.truncation_rule.fetch_names_epochs();
        Body::Fetch {
            offset: replica.log.log_end(),
            leader_epoch: fences.then_some(following.epoch),
            last_fetched: replica.latest_epoch().filter(|_| fences),
            broker_epoch: replica.node.duties.epoch.unwrap_or(-1),
            most_records: FETCH_RECORDS_MOST,
        }
    }

    /// What a broker has asked of this leader, for whichever partitions: one fetch goes there at a time.
    pub fn fetches_from(&self, id: BrokerId, leader: BrokerId) -> Option<Asked> {
        let asks = |replica: &Replica| match &replica.role {
            Role::Follower(following) => following.fetch.asked().filter(|_| following.leader == leader),
            Role::Leader(_) | Role::None => None,
        };
        let mut replicas = self.partitions.values().filter_map(|state| state.replicas.get(&id));
        if self.partitions.size() == 1 { None } else { replicas.find_map(asks) }
    }
}

impl Replica {
    /// The epoch of its latest record, as its cache has it.
    pub(in crate::world) fn latest_epoch(&self) -> Option<LeaderEpoch> {
        self.epochs.entries().last().map(|entry| entry.epoch)
    }
}

impl Acting<'_> {
    /// Asks the leader for what comes after its own log end, or first where its last epoch ended.
    pub(in crate::world) fn follower_fetch(&mut self, id: BrokerId) {
        let Some((broker, following)) = self.view().following(id) else { return };
        let to = Endpoint::Broker(following.leader);
        let fences = self.world.topic.truncation_rule.fetch_names_epochs();
        let leader_epoch = fences.then_some(following.epoch);
        if let Some(asked) = following.asks_end_of {
            self.send(Endpoint::Broker(id), to, Body::OffsetForLeaderEpoch { leader_epoch, asked }, false);
            return;
        }
        let parts = self.view().fetches_of(broker, following.leader);
        self.send_parts(Endpoint::Broker(id), to, parts);
    }

    /// The leader's answer: records at the offsets that they have, and the mark; or where the two logs part.
    pub(in crate::world) fn fetched_by_follower(
        &mut self,
        id: BrokerId,
        request: MessageId,
        answer: &Result<Fetched, ErrorCode>,
    ) {
        if answer.as_ref().is_ok_and(|fetched| self.rebuild_replica(id, request, fetched)) {
            return;
        }
        let asked = self.view().following(id).and_then(|(_, following)| following.last_asked);
        let fetched = match answer {
            Ok(fetched) => fetched,
            Err(ErrorCode::OffsetOutOfRange) => return self.find_leaders_log(id, request),
            Err(error) => return self.fetch_refused(request, *error),
        };
        if let Some((epoch, end)) = fetched.diverging {
            self.cut_to_answer(id, LeaderAnswer::Ends { epoch, end });
            return;
        }
        let log_end = |acting: &Acting<'_>| acting.view().broker(id).map(|broker| broker.log.log_end());
        // What lies between the log end and the first batch was compacted away, unless something else was asked for.
        let mut continues = asked == log_end(self);
        let mut wrote = false;
        for batch in &fetched.batches {
            let Some(broker) = self.view().broker(id) else { return };
            // After `delete-records`, a log can start inside a batch, which an empty follower takes whole (Kafka:
            // `Partition.appendRecordsToFollowerOrFutureReplica`).
            let starts_over = broker.log.log_start == broker.log.log_end();
            let fails = match copy_batch(broker.log.log_end(), batch.base_offset(), batch.last_offset()) {
                Copy::Overlaps if !starts_over => true,
                Copy::WouldLeaveAHole if !continues => false,
                Copy::Append | Copy::WouldLeaveAHole | Copy::Overlaps => {
                    (continues, wrote) = (true, true);
                    self.append_copy(id, batch).is_err()
                }
                Copy::HaveIt => false,
            };
            if fails {
                // The partition has failed here; only another leadership lets it be tried again.
                self.emit(EventKind::Network(NetworkEvent::AskLater { request, until: None }));
                return;
            }
        }
        self.learn_marks(id, fetched);
        let slow_ms = self.view().broker(id).map_or(0, |broker| broker.disk.slow_ms);
        let may_throttle = wrote && self.world.has_external_clients();
        let pause_ms = if may_throttle { slow_ms.max(self.view().throttle_ms(id, fetched)) } else { slow_ms };
        if wrote && pause_ms > 0 {
            let until = self.world.tick.plus_ms(i64::from(pause_ms));
            self.emit(EventKind::Network(NetworkEvent::AskLater { request, until: Some(until) }));
        }
    }

    /// Appends a batch at the offsets that its leader gave it.
    pub(in crate::world) fn append_copy(&mut self, id: BrokerId, batch: &Arc<StoredBatch>) -> Result<(), ErrorCode> {
        let refusal = self.view().broker(id).and_then(|broker| refusal_of(broker.judge_copy(batch)));
        refusal.map_or(Ok(()), Err)?;
        self.check_disk_space(id)?;
        self.roll_for(id, batch);
        self.emit(EventKind::Log(LogEvent::BatchCopied { broker: id, batch: Arc::clone(batch) }));
        self.evict_overflow(id);
        Ok(())
    }

    fn learn_marks(&mut self, id: BrokerId, fetched: &Fetched) {
        let Some(broker) = self.view().broker(id) else { return };
        let (from, to) = (broker.log.log_start, fetched.log_start.min(broker.log.log_end()));
        let from_mark = broker.high_watermark;
        match learn_high_watermark(from_mark, fetched.high_watermark, broker.log.log_start, broker.log.log_end()) {
            Learn::Take(to) | Learn::UpToLogEnd(to) => {
                self.emit(EventKind::Replica(ReplicaEvent::HighWatermarkLearned { broker: id, from: from_mark, to }));
            }
            Learn::Same => {}
        }
        if to > from {
            self.emit(EventKind::Log(LogEvent::LogStartMoved { broker: id, from, to }));
        }
    }

    /// A fetch came back with an error: who is behind waits to be told, everybody else asks again a little later.
    fn fetch_refused(&mut self, request: MessageId, error: ErrorCode) {
        let later = self.world.tick.plus_ms(FETCH_BACKOFF_MS);
        let until = match error {
            ErrorCode::FencedLeaderEpoch => None,
            _ => Some(later),
        };
        self.emit(EventKind::Network(NetworkEvent::AskLater { request, until }));
    }

    /// What it asked for is not in the leader's log, which begins or ends elsewhere. Where is looked up without a
    /// message.
    fn find_leaders_log(&mut self, id: BrokerId, request: MessageId) {
        let Some((broker, following)) = self.view().following(id) else { return };
        let Some((leader, _)) = self.view().leading(following.leader) else {
            return self.fetch_refused(request, ErrorCode::OffsetOutOfRange);
        };
        let (from, start) = (broker.log.log_end(), broker.log.log_start);
        match out_of_range(from, leader.log.log_start, leader.log.log_end()) {
            OutOfRange::CutTo(to) => self.cut_log(id, TruncationPoint::LeaderEnd(to)),
            OutOfRange::StartOverAt(to) => {
                self.emit(EventKind::Log(LogEvent::LogStartMoved { broker: id, from: start, to }));
            }
            OutOfRange::FetchAgain => self.fetch_refused(request, ErrorCode::OffsetOutOfRange),
        }
    }

    /// The leader has said where an epoch ended in its log (KIP-101, KIP-279).
    pub(in crate::world) fn epoch_end_told(
        &mut self,
        id: BrokerId,
        request: MessageId,
        answer: Result<LeaderAnswer, ErrorCode>,
    ) {
        match answer {
            Ok(answer) => self.cut_to_answer(id, answer),
            Err(error) => self.fetch_refused(request, error),
        }
    }

    /// Cuts what the leader does not have. Where only an older epoch is known to both, the next question is about that.
    fn cut_to_answer(&mut self, id: BrokerId, answer: LeaderAnswer) {
        let Some((broker, following)) = self.view().following(id) else { return };
        let asked = following.asks_end_of;
        let (log_end, mark) = (broker.log.log_end(), broker.high_watermark);
        let point = truncation_point(broker.epochs.entries(), log_end, mark, Some(answer));
        let custom = match answer {
            LeaderAnswer::Ends { epoch, end } => self.view().custom_truncation(id, Some((epoch, end)), point.offset()),
            LeaderAnswer::EndsAt(_) | LeaderAnswer::Undefined => None,
        };
        self.cut_log(id, custom.unwrap_or(point));
        if asked.is_some() {
            let again = matches!(point, TruncationPoint::AskAgain(_));
            let ask_next = self.view().broker(id).and_then(|broker| broker.latest_epoch()).filter(|_| again);
            self.emit(EventKind::Replica(ReplicaEvent::EpochEndTold { broker: id, ask_next }));
        }
    }

    /// Drops what lies at the truncation point and above: records, and an epoch that began there without any.
    pub(in crate::world) fn cut_log(&mut self, id: BrokerId, point: TruncationPoint) {
        let Some(broker) = self.view().broker(id) else { return };
        let from = broker.log.log_end();
        let to = broker.log.end_if_cut(point.offset().max(broker.log.log_start));
        let empty_epoch = broker.epochs.entries().last().is_some_and(|latest| latest.start >= to);
        if to < from || empty_epoch {
            self.emit(EventKind::Log(LogEvent::LogTruncated { broker: id, from, to, point }));
        }
    }
}

/// What is waited for until then; without a time, for new metadata.
pub(in crate::world) fn back_off(until: Option<Tick>) -> Asking {
    until.map_or(Asking::AwaitsMetadata, |until| Asking::BackOff { until })
}

impl<'a> PartitionView<'a> {
    /// The broker, and what it keeps as a follower, if it is one.
    #[must_use]
    pub fn following(&self, id: BrokerId) -> Option<(BrokerView<'a>, &'a Following)> {
        let broker = self.broker(id)?;
        match &broker.replica.role {
            Role::Follower(following) => Some((broker, following)),
            Role::Leader(_) | Role::None => None,
        }
    }

    /// What a broker asks a leader for: what comes after its log end, in each partition that it follows there.
    fn fetches_of(&self, broker: BrokerView<'_>, leader: BrokerId) -> Vec<(Part, bool)> {
        let of_replica = |view @ PartitionView { id: partition, state, .. }: PartitionView<'_>| {
            let replica = state.replicas.get(&broker.id)?;
            let Role::Follower(following) = &replica.role else { return None };
            let is_ready = following.fetch == Asking::Idle
                && following.asks_end_of.is_none()
                && !state.sessions.omitted_by.contains(broker.id);
            if following.leader != leader || !(is_ready || partition == self.id) {
                return None;
            }
            let body = self.world.fetch_body(view.broker(broker.id)?, following);
            Some((Part { partition, body }, following.last_asked == Some(replica.log.log_end())))
        };
        let fetchers = self.world.fetchers();
        self.world
            .maybe_fetchable(broker.id, leader, self.id)
            .filter(|view| fetchers.of(view.id) == fetchers.of(self.id))
            .filter_map(of_replica)
            .collect()
    }
}
