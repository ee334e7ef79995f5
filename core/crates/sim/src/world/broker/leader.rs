//! What the leader does with a request. Each handler is atomic: nothing happens in between.
//!
//! What it decides is in the rules, [`Partition`] first of all: a handler asks it what comes of the request, and tells
//! the difference as events.

use super::transaction_leader::First;
use crate::command::Acks;
use crate::event::{EventKind, LogEvent, ReplicaEvent, TransactionEvent};
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageId, MessageKind, Offset, PartitionId};
use crate::pairs::map_of;
use crate::rules::acknowledge::Answer;
use crate::rules::fencing::{Fencing, check_leader_epoch};
use crate::rules::high_watermark::Advance;
use crate::rules::isr::BrokerFacts;
use crate::rules::partition::Partition;
use crate::rules::producer_append::Verdict;
use crate::state::{Message, Produced};
use crate::transactions::MarkerError;
use crate::world::producer::producers::refusal_of;
use crate::world::{
    Acting, Body, Broker, BrokerView, ErrorCode, Leading, Part, PartitionState, PartitionView, Role, StoredBatch,
    Waiting, Wants, World,
};
use std::sync::Arc;

impl World {
    /// The partitions in which a request waits at a broker.
    pub(in crate::world) fn delayed_in(&self, id: BrokerId, request: MessageId) -> Vec<PartitionId> {
        let waits = |state: &PartitionState| match state.replicas.get(&id).map(|replica| &replica.role) {
            Some(Role::Leader(leading)) => leading.waiting.iter().any(|waiting| waiting.request == request),
            _ => false,
        };
        self.maybe_delaying(id, request).filter(|view| waits(view.state)).map(|view| view.id).collect()
    }

    /// What a broker's own clock shows.
    #[must_use]
    pub fn now_at(&self, broker: &Broker) -> i64 {
        self.tick.0.saturating_add(broker.clock_ahead_ms)
    }
}

/// A refusal by Kafka's name.
pub(in crate::world) fn error_of(fencing: Fencing) -> ErrorCode {
    match fencing {
        Fencing::UnknownLeaderEpoch => ErrorCode::UnknownLeaderEpoch,
        Fencing::FencedLeaderEpoch | Fencing::Pass => ErrorCode::FencedLeaderEpoch,
    }
}

impl Acting<'_> {
    /// `is_guarded`: the transaction's coordinator has agreed, and no marker has arrived since it was asked.
    pub(in crate::world) fn append_and_answer(&mut self, id: BrokerId, produced: &Produced, is_guarded: bool) {
        let Produced { request, acks, timeout_ms, .. } = *produced;
        let checked = produced.offsets.as_deref().map_or(Ok(()), |said| self.check_txn_commit(id, request, said));
        match checked.and_then(|()| self.take_guarded_batch(id, &produced.batch, acks, is_guarded)) {
            Err(error) if acks == Acks::None => self.close_after_error(id, produced, error),
            Err(error) => self.answer_produce(id, request, acks, Err(error)),
            Ok((base, answer)) => {
                match answer {
                    Answer::Never => {}
                    Answer::Now | Answer::Committed => self.answer_produce(id, request, acks, Ok(base)),
                    Answer::WaitFor(mark) => {
                        self.park(id, request, Wants::HighWatermark { base, mark }, timeout_ms.into());
                    }
                }
                self.serve_waiting_fetches(id);
            }
        }
    }

    /// `Produce`. It is answered once every partition has a result.
    pub(super) fn handle_produce(&mut self, id: BrokerId, message: &Message) {
        let fields = message.fields();
        let request = message.id;
        let (mut answers, mut waits, mut written, mut is_held) = (Vec::new(), Vec::new(), Vec::new(), false);
        for (partition, body) in message.parts() {
            let Body::Produce { batch, acks, timeout_ms } = body else { continue };
            let produced = Produced {
                request,
                batch: Arc::clone(batch),
                acks: *acks,
                timeout_ms: *timeout_ms,
                transaction: fields.transaction,
                offsets: None,
            };
            let first = match self.world.partition(partition).check_topic_id_in(request, || fields) {
                Ok(()) => self.on(partition, |acting| acting.ask_first(id, &produced)),
                Err(error) => First::Refuse(error),
            };
            let taken = match first {
                First::Append => self.on(partition, |acting| acting.take_batch(id, batch, *acks)),
                First::Refuse(error) => Err(error),
                First::Waits => {
                    is_held = true;
                    continue;
                }
            };
            written.extend(taken.is_ok().then_some(partition));
            match taken {
                Ok((_, Answer::Never)) => {}
                Ok((base, Answer::WaitFor(mark))) => {
                    waits.push((partition, Wants::HighWatermark { base, mark }, i64::from(*timeout_ms)));
                }
                Ok((base, Answer::Now | Answer::Committed)) => answers.push((partition, Ok(base))),
                Err(error) if *acks != Acks::None => answers.push((partition, Err(error))),
                Err(error) => self.on(partition, |acting| acting.close_after_error(id, &produced, error)),
            }
        }
        if waits.is_empty() && !is_held {
            self.send_produce_answers(id, request, answers);
        } else {
            for (partition, answer) in answers {
                self.on(partition, |acting| {
                    acting.emit(EventKind::Replica(ReplicaEvent::PartAnswered { broker: id, request, answer }))
                });
            }
            for (partition, wants, for_ms) in waits {
                self.on(partition, |acting| acting.park(id, request, wants, for_ms));
            }
        }
        for partition in written {
            self.on(partition, |acting| acting.serve_waiting_fetches(id));
        }
    }

    /// Writes a batch, if this broker leads and may; says where, and when its producer is answered.
    pub(in crate::world) fn take_batch(
        &mut self,
        id: BrokerId,
        sent: &Arc<StoredBatch>,
        acks: Acks,
    ) -> Result<(Offset, Answer), ErrorCode> {
        self.take_guarded_batch(id, sent, acks, false)
    }

    fn take_guarded_batch(
        &mut self,
        id: BrokerId,
        sent: &Arc<StoredBatch>,
        acks: Acks,
        is_guarded: bool,
    ) -> Result<(Offset, Answer), ErrorCode> {
        let (leader, leading) = self.view().leading(id).ok_or(ErrorCode::NotLeaderOrFollower)?;
        let blind = self.world.in_current_epoch(leader, sent);
        let sent = blind.as_ref().unwrap_or(sent);
        let records = i64::try_from(sent.names.len()).unwrap_or(i64::MAX);
        let before = self.view().partition_at(leader, leading);
        let mut after = before.clone();
        after.log_end = after.log_end.plus(leader.log.skipped_offsets);
        let admitted = self.view().custom_admission(id, sent, acks);
        // A custom rule replaces the check of `min.insync.replicas`, which acks=1 skips.
        let appended = after.append(admitted.map_or(acks, |_| Acks::Leader), records, self.world.now_at(leader.node));
        let (Ok(base), None | Some(true)) = (appended, admitted) else {
            self.report_if_below_min_isr(id);
            return Err(ErrorCode::NotEnoughReplicas);
        };
        // A client's batch. What coordinators write, markers included, isn't checked.
        let is_checked = !self.partition.topic.is_internal() && !sent.batch.attributes.is_control();
        if is_checked && self.view().batch_size_bytes(sent) > self.view().max_message_bytes(id).into() {
            return Err(ErrorCode::MessageTooLarge);
        }
        let is_compacted = leader.known.log.is_some_and(|settings| settings.cleanup.compacts());
        let lacks_key = is_compacted && sent.batch.records.iter().any(|record| record.key.is_none());
        if lacks_key || self.view().has_invalid_external_records(leader, sent) {
            return Err(ErrorCode::InvalidRecord);
        }
        let judged = self.world.judge_producer(leader, sent, is_guarded);
        let judged = self.view().custom_verdict(leader, sent, judged).unwrap_or(judged);
        if let Verdict::Duplicate(cached) = judged {
            let (base, records) = (cached.first_offset, sent.names.clone());
            self.emit(EventKind::Log(LogEvent::DuplicateFound { broker: id, records, base }));
            return Ok((base, self.acknowledgement(id, acks, cached.last_offset, admitted.is_some())?));
        }
        refusal_of(judged).map_or(Ok(()), Err)?;
        self.check_memory(sent)?;
        let batch = Arc::new(self.view().with_append_time(id, sent.placed(base, leading.epoch)));
        let last = batch.last_offset();
        self.check_disk_space(id)?;
        self.roll_for(id, &batch);
        self.emit_then(EventKind::Log(LogEvent::BatchAppended { broker: id, batch }));
        self.evict_overflow(id);
        self.settle(id, &before, &after);
        Ok((base, self.acknowledgement(id, acks, last, admitted.is_some())?))
    }

    /// Tells as events how a leader's view of its partition has changed, and serves who waited for it.
    pub(in crate::world) fn settle(&mut self, id: BrokerId, before: &Partition, after: &Partition) {
        let arrived = self.trigger;
        let mut has_progressed = after.log_end != before.log_end;
        for (follower, known) in &after.followers {
            let (leader, follower, known) = (id, *follower, *known);
            match before.followers.get(&follower) {
                Some(same) if *same == known => {}
                Some(was) if was.log_end == known.log_end => {
                    self.emit(EventKind::Replica(ReplicaEvent::FollowerSeen { leader, follower, known }));
                }
                _ => {
                    has_progressed = true;
                    let log_end = known.log_end.unwrap_or(Offset::ZERO);
                    self.emit_then(EventKind::Replica(ReplicaEvent::FollowerNoted {
                        leader,
                        follower,
                        log_end,
                        known,
                    }));
                }
            }
        }
        let trigger = self.trigger;
        if let Some(isr) = after.isr.in_flight.filter(|_| before.isr.in_flight.is_none()) {
            self.emit_then(EventKind::Replica(ReplicaEvent::IsrProposed { broker: id, isr }));
            self.ask_for_isr(id);
            self.trigger = trigger;
        }
        if has_progressed {
            self.update_high_watermark(id, after.high_watermark);
        }
        self.trigger = arrived;
    }

    pub(in crate::world) fn park(&mut self, broker: BrokerId, request: MessageId, wants: Wants, for_ms: i64) {
        let until = self.world.tick.plus_ms(for_ms);
        self.emit(EventKind::Replica(ReplicaEvent::RequestParked {
            broker,
            waiting: Waiting { request, wants, until },
        }));
    }

    /// A waiting request's time is up: an empty answer, or an error.
    pub(in crate::world) fn wait_over(&mut self, id: BrokerId, request: MessageId) {
        if self.retry_held_batch(id, request) {
            return;
        }
        let Some((_, leading)) = self.view().leading(id) else { return };
        let Some(waiting) = leading.waiting.iter().find(|waiting| waiting.request == request) else { return };
        match self.view().read_delayed(id, request) {
            Some(read) => self.complete_fetch(id, request, read.result),
            None if request.kind == MessageKind::WriteTxnMarkers => self.marker_timed_out(id, request),
            None => {
                if waiting.wants == Wants::Coordinator {
                    self.emit(EventKind::Transaction(TransactionEvent::BatchReleased { broker: id, request }));
                }
                self.answer_produce(id, request, Acks::All, Err(ErrorCode::RequestTimedOut));
            }
        }
    }

    /// The leadership ends: whoever waits here is told to look elsewhere. A fetch names the epoch that is over.
    pub(in crate::world) fn turn_away(&mut self, id: BrokerId) {
        self.turn_members_away(id);
        self.turn_producers_away(id);
        let Some((_, leading)) = self.view().leading(id) else { return };
        for waiting in leading.waiting.clone() {
            match waiting.wants {
                Wants::Records { leader_epoch, .. } => {
                    self.complete_fetch(id, waiting.request, Err(self.view().refusal(id, leader_epoch)));
                }
                Wants::HighWatermark { .. } | Wants::Coordinator => {
                    self.answer_produce(id, waiting.request, Acks::All, Err(ErrorCode::NotLeaderOrFollower));
                }
            }
        }
    }

    /// Of a request that has other parts, the answer is kept until the last of them has one.
    pub(in crate::world) fn answer_produce(
        &mut self,
        id: BrokerId,
        request: MessageId,
        acks: Acks,
        answer: Result<Offset, ErrorCode>,
    ) {
        if acks == Acks::None {
            return;
        }
        if request.kind == MessageKind::OffsetCommit {
            return self.complete_offset_commit(id, request, answer);
        }
        if request.kind.is_of_group() {
            return self.group_written(id, request, answer.map(|_| ()));
        }
        if request.kind == MessageKind::WriteTxnMarkers {
            return self.marker_written(id, request, answer.map(|_| ()).map_err(|_| MarkerError::Retriable));
        }
        if request.kind == MessageKind::TxnOffsetCommit {
            let body = Body::TxnOffsetCommitResponse { request, answer: answer.map(|_| ()) };
            return self.send(id.into(), request.from, body, false);
        }
        let current = self.partition;
        if !self.view().waits_elsewhere(id, request).is_empty() {
            self.emit(EventKind::Replica(ReplicaEvent::PartAnswered { broker: id, request, answer }));
            return;
        }
        let known = self.world.brokers.get(&id).map_or(&[][..], |broker| &broker.answered);
        let of_it = known.iter().filter(|part| part.request == request).map(|part| (part.partition, part.answer));
        let mut answers: Vec<(PartitionId, Result<Offset, ErrorCode>)> = of_it.collect();
        answers.insert(answers.partition_point(|(other, _)| *other < current), (current, answer));
        self.send_produce_answers(id, request, answers);
    }

    fn send_produce_answers(
        &mut self,
        id: BrokerId,
        request: MessageId,
        answers: Vec<(PartitionId, Result<Offset, ErrorCode>)>,
    ) {
        let part = |(partition, answer)| (Part { partition, body: Body::ProduceResponse { request, answer } }, false);
        self.send_parts(Endpoint::Broker(id), request.from, answers.into_iter().map(part).collect());
    }
}

impl<'a> PartitionView<'a> {
    /// The broker, and what it keeps as a leader, if it takes itself for one.
    #[must_use]
    pub fn leading(&self, id: BrokerId) -> Option<(BrokerView<'a>, &'a Leading)> {
        let broker = self.broker(id)?;
        match &broker.replica.role {
            Role::Leader(leading) => Some((broker, leading)),
            Role::Follower(_) | Role::None => None,
        }
    }

    /// The partition as its leader knows it, for the rules.
    #[must_use]
    pub fn partition_at(&self, leader: BrokerView<'_>, leading: &Leading) -> Partition {
        let facts = leader.node.image.brokers.iter().map(|(id, registered)| {
            let facts = BrokerFacts {
                fenced: registered.fenced,
                shutting_down: registered.shutting_down,
                epoch: registered.epoch,
            };
            (*id, facts)
        });
        Partition {
            followers: leading.followers.clone(),
            brokers: map_of(facts),
            isr: leading.isr,
            log_end: leader.log.log_end(),
            high_watermark: leader.high_watermark,
            leader_epoch: leading.epoch,
            partition_epoch: leading.partition_epoch,
            epoch_start: leading.epoch_start,
            min_in_sync: leader.known.min_in_sync(),
            lag_max_ms: i64::from(self.world.topic.lag_max_ms),
            commit_rule: self.world.topic.commit_rule,
        }
    }

    /// The rule of the high watermark, asked with what this leader knows.
    #[must_use]
    pub fn decide_high_watermark(&self, leader: BrokerView<'_>, leading: &Leading) -> Advance {
        self.partition_at(leader, leading).decide_high_watermark(self.world.now_at(leader.node))
    }

    /// The log ends of the replicas that the mark waits for, the leader's own first.
    pub(super) fn ends_that_count(&self, leader: BrokerView<'_>, leading: &Leading) -> Vec<(BrokerId, Offset)> {
        let partition = self.partition_at(leader, leading);
        let known = partition.known_replicas(self.world.now_at(leader.node));
        let followers = known.filter(|replica| replica.counts);
        let ends = followers.filter_map(|replica| Some((replica.broker, replica.log_end?)));
        [(leader.id, leader.log.log_end())].into_iter().chain(ends).collect()
    }

    /// The broker, if it leads in the epoch that a request names (`Partition.localLogWithEpochOrThrow`).
    pub(in crate::world) fn leader_in_epoch(
        &self,
        id: BrokerId,
        epoch: Option<LeaderEpoch>,
    ) -> Result<(BrokerView<'a>, &'a Leading), ErrorCode> {
        let (leader, leading) = self.leading(id).ok_or_else(|| self.refusal(id, epoch))?;
        match check_leader_epoch(epoch, leading.epoch) {
            Fencing::Pass => Ok((leader, leading)),
            fencing => Err(error_of(fencing)),
        }
    }

    /// What a request gets that only a leader answers, at a broker that leads no more or never did. The epochs are
    /// compared first (`Partition.getLocalLog`); a broker without a replica knows of none.
    pub(in crate::world) fn refusal(&self, id: BrokerId, known: Option<LeaderEpoch>) -> ErrorCode {
        let registered = self.broker(id).map(|broker| &broker.known.partition);
        let current = registered.filter(|at| at.replicas.contains(&id)).map(|at| at.leader_epoch);
        match current.map_or(Fencing::Pass, |current| check_leader_epoch(known, current)) {
            Fencing::Pass => ErrorCode::NotLeaderOrFollower,
            refused => error_of(refused),
        }
    }

    /// The other partitions in which a request waits at a broker.
    pub(super) fn waits_elsewhere(&self, id: BrokerId, request: MessageId) -> Vec<PartitionId> {
        self.world.delayed_in(id, request).into_iter().filter(|other| *other != self.id).collect()
    }
}
