//! Follows each produce request from hop to hop, so that a late or failed write can name what it met on its way.

use std::collections::BTreeMap;
use std::ops::Range;

use kafka_lab_sim::event::{EventKind, LogEvent, NetworkEvent, ProcessEvent, ProducerEvent, ReplicaEvent};
use kafka_lab_sim::features::{FaultAction, FaultEvent};
use rpds::RedBlackTreeMapSync;

use super::cause::Awaited;
use super::faults::{Fault, FaultId, Faults, Holdup, Hop, length_ms, main_holdup};
use super::finding::{Origin, Stamp};
use super::replication::{Replication, fetch_path};
use super::{Cause, Summarizer, partition_of};
use crate::command::{Acks, Link};
use crate::event::Event;
use crate::ids::{
    BrokerId, Endpoint, EventId, MessageId, MessageKind, Offset, PartitionId, ProducerIndex, RecordId, Tick,
};
use crate::world::{Body, ErrorCode, Message};

/// How many holdups of finished attempts a queue keeps.
const HOLDUPS_MAX: usize = 32;

/// One batch in one request.
#[derive(Clone, Copy, Debug)]
struct Attempt {
    request: MessageId,
    broker: BrokerId,
    first: RecordId,
    needs_replication: bool,
    /// Since when its queue had nothing in flight.
    ready: Tick,
    sent: Tick,
    arrived: Option<Tick>,
    offset: Option<Offset>,
    answered: Option<Tick>,
    /// The rule that held or delayed it, and from when.
    intercepted: Option<(FaultId, Tick)>,
    /// What dropped it, its response or its connection, or answered it with an error.
    killed_by: Option<(FaultId, Tick)>,
}

/// One producer's writes to one partition. Those behind an attempt wait for whatever it waits for.
#[derive(Clone, Debug, Default)]
struct Queue {
    in_flight: Vec<Attempt>,
    last_finished: Tick,
    holdups: Vec<Holdup>,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Evidence {
    Fault(FaultId),
    Other(Origin),
}

#[derive(Clone, Debug, Default)]
pub(super) struct Attempts {
    queues: BTreeMap<ProducerIndex, BTreeMap<PartitionId, Queue>>,
    /// What led to each event that may decide a finding. It is only known at the time.
    pub evidence: RedBlackTreeMapSync<EventId, Vec<Evidence>>,
}

impl Attempts {
    fn update(&mut self, producer: Endpoint, is_meant: impl Fn(&Attempt) -> bool, change: impl FnMut(&mut Attempt)) {
        let Endpoint::Producer(id) = producer else { return };
        let queues = self.queues.get_mut(&id).into_iter().flat_map(BTreeMap::values_mut);
        queues.flat_map(|queue| &mut queue.in_flight).filter(|attempt| is_meant(attempt)).for_each(change);
    }

    fn queue(&mut self, producer: ProducerIndex, partition: PartitionId) -> &mut Queue {
        self.queues.entry(producer).or_default().entry(partition).or_default()
    }

    fn send(&mut self, message: &Message, sent: Tick) {
        let request @ MessageId { from: Endpoint::Producer(id), to: Endpoint::Broker(broker), .. } = message.id else {
            return;
        };
        for (partition, body) in message.parts() {
            let Body::Produce { batch, acks: acks @ (Acks::Leader | Acks::All), .. } = body else { continue };
            let (Some(&first), queue) = (batch.names.first(), self.queue(id, partition)) else { continue };
            let ready = if queue.in_flight.is_empty() { queue.last_finished } else { sent };
            // A batch that is split or discarded ends without an event of its own.
            queue.in_flight.retain(|attempt| attempt.first != first);
            queue.in_flight.push(Attempt {
                request,
                broker,
                first,
                needs_replication: *acks == Acks::All,
                ready,
                sent,
                arrived: None,
                offset: None,
                answered: None,
                intercepted: None,
                killed_by: None,
            });
        }
    }

    fn stored(&mut self, event: &Event, broker: BrokerId, records: &[RecordId], offset: Offset) {
        let Some(&first) = records.first() else { return };
        let queue = self.queues.get_mut(&first.producer).and_then(|queues| queues.get_mut(&partition_of(event)));
        let mut in_flight = queue.into_iter().flat_map(|queue| &mut queue.in_flight);
        if let Some(attempt) = in_flight.find(|attempt| (attempt.first, attempt.broker) == (first, broker)) {
            attempt.offset = Some(offset);
        }
    }

    fn intercept(&mut self, request: MessageId, action: &FaultAction, rule: FaultId, now: Tick) {
        let is_meant = |attempt: &Attempt| match action {
            FaultAction::Disconnect => attempt.request.to == request.to,
            _ => attempt.request == request,
        };
        self.update(request.from, is_meant, |attempt| match action {
            FaultAction::Hold | FaultAction::Delay { .. } => attempt.intercepted = Some((rule, now)),
            FaultAction::Disconnect | FaultAction::Fail(_) => attempt.killed_by = Some((rule, now)),
            FaultAction::Pass | FaultAction::Run(_) => {}
        });
    }
}

impl Attempt {
    /// Where it has been until now.
    fn stages(&self, now: Tick) -> [Range<Tick>; 3] {
        let [arrived, answered] = [self.arrived, self.answered].map(|at| at.unwrap_or(now).min(now));
        [self.sent..arrived, arrived..answered, answered..now]
    }

    fn holdups(&self, partition: PartitionId, now: Tick, replication: &Replication, faults: &Faults) -> Vec<Holdup> {
        let (link, broker) = (Link { from: self.request.from, to: self.request.to }, Hop::Process(self.request.to));
        let mut holdups = replication.leader_holdups((link.from, partition), &(self.ready..self.sent), faults);
        holdups.extend(self.killed_by.map(|(fault, _)| Holdup { fault, span: self.ready..now }));
        let now = self.killed_by.map_or(now, |(_, at)| at);
        let [outbound, at_broker, inbound] = self.stages(now);
        holdups.extend(faults.holdups(&[Hop::Link(link), broker, Hop::Disk(self.broker)], &outbound, 1));
        holdups.extend(faults.holdups(&[broker], &at_broker, 1));
        if let Some(offset) = self.offset.filter(|_| self.needs_replication) {
            holdups.extend(replication.follower_holdups((partition, offset), &at_broker, faults));
        }
        holdups.extend(faults.holdups(&[Hop::Link(link.back())], &inbound, 1));
        if let Some((fault, since)) = self.intercepted {
            holdups.push(Holdup { fault, span: since..if since < outbound.end { outbound.end } else { now } });
        }
        holdups
    }

    /// Where it has spent the most time.
    fn awaited(&self, partition: PartitionId, now: Tick, replication: &Replication) -> Awaited {
        let [outbound, at_broker, inbound] = self.stages(now);
        let lacking = self.offset.filter(|_| self.needs_replication);
        let lacking = lacking.into_iter().flat_map(|offset| replication.lacking((partition, offset), &at_broker));
        let stages = [
            (self.ready..self.sent, Awaited::Sending),
            (outbound, Awaited::Request(self.broker)),
            (at_broker.clone(), Awaited::Response(self.broker)),
            (inbound, Awaited::Response(self.broker)),
        ];
        let stages = stages
            .into_iter()
            .chain(lacking.map(|([follower, _], _)| (at_broker.clone(), Awaited::Follower(follower))));
        stages.max_by_key(|(span, _)| length_ms(span)).map_or(Awaited::Sending, |(_, awaited)| awaited)
    }
}

impl Queue {
    fn keep(&mut self, holdup: Holdup) {
        let is_adjacent = |known: &&mut Holdup| known.fault == holdup.fault && known.span.end >= holdup.span.start;
        match self.holdups.iter_mut().rfind(is_adjacent) {
            Some(Holdup { span, .. }) => *span = span.start.min(holdup.span.start)..span.end.max(holdup.span.end),
            None => self.holdups.push(holdup),
        }
        self.holdups.drain(..self.holdups.len().saturating_sub(HOLDUPS_MAX));
    }
}

impl Summarizer {
    /// Must see an event after the pauses, and before the logs and the producers.
    pub(super) fn track_attempts(&mut self, event: &Event) {
        let (attempts, now) = (&mut self.attempts, event.tick);
        match &event.kind {
            EventKind::Network(NetworkEvent::MessageSent { message, .. }) => match message.id.kind {
                MessageKind::Produce => attempts.send(message, now),
                MessageKind::ProduceResponse => {
                    let request = message.body.request();
                    attempts.update(message.id.to, |it| Some(it.request) == request, |it| it.answered = Some(now));
                }
                _ => {}
            },
            EventKind::Network(NetworkEvent::MessageDelivered { message })
                if message.id.kind == MessageKind::Produce =>
            {
                attempts.update(message.id.from, |it| it.request == message.id, |it| it.arrived = Some(now));
            }
            EventKind::Network(NetworkEvent::MessageDropped { message })
                if matches!(message.id.kind, MessageKind::Produce | MessageKind::ProduceResponse)
                    && let Some(fault) =
                        self.faults.behind_drop(Link { from: message.id.from, to: message.id.to }, event) =>
            {
                let request = message.body.request().unwrap_or(message.id);
                attempts.update(
                    request.from,
                    |it| it.request == request,
                    |it| _ = it.killed_by.get_or_insert((fault, now)),
                );
                if message.parts().any(|(_, body)| matches!(body, Body::Produce { acks: Acks::None, .. })) {
                    attempts.evidence.insert_mut(event.id, vec![Evidence::Fault(fault)]);
                }
            }
            EventKind::Log(LogEvent::BatchAppended { broker, batch }) => {
                attempts.stored(event, *broker, &batch.names, batch.last_offset());
            }
            EventKind::Log(LogEvent::DuplicateFound { broker, records, base }) => {
                attempts.stored(event, *broker, records, *base)
            }
            EventKind::Process(
                ProcessEvent::Crashed { at: Endpoint::Broker(broker), .. } | ProcessEvent::Stopped { broker },
            ) => {
                let crash = self.faults.downtime((*broker).into()).map(|fault| (fault, now));
                let all = attempts.queues.values_mut().flat_map(BTreeMap::values_mut).flat_map(|it| &mut it.in_flight);
                for attempt in all.filter(|it| it.broker == *broker && it.arrived.is_some() && it.answered.is_none()) {
                    attempt.killed_by = attempt.killed_by.or(crash);
                }
            }
            EventKind::Producer(producer, outcome) => self.track_outcome(event, *producer, outcome),
            EventKind::Replica(ReplicaEvent::BecameLeader { broker, leading }) => {
                let faults = self.behind_uncopied(event, *broker, leading.epoch_start).unwrap_or_default();
                self.note_evidence(event, faults.into_iter().map(Evidence::Fault));
            }
            EventKind::Fault(FaultEvent::Fired { request, rule, .. })
                if let Some(id) = self.faults.find_active(|fault| fault == Fault::Rule((*rule.name).into())) =>
            {
                attempts.intercept(*request, &rule.action, id, now);
            }
            _ => {}
        }
    }

    fn track_outcome(&mut self, event: &Event, producer: ProducerIndex, outcome: &ProducerEvent) {
        match outcome {
            ProducerEvent::Acknowledged { records, .. } => self.finish_attempt(event, records, None),
            ProducerEvent::SendWillBeRetried { again, error, .. } => {
                self.finish_attempt(event, &again.batch.names, Some(*error));
            }
            ProducerEvent::SendFailed { records, error, .. } => self.finish_attempt(event, records, Some(*error)),
            ProducerEvent::ProducerEnded { .. } => {
                let evidence = self
                    .producers
                    .pending(producer)
                    .find_map(|send| self.behind_write(producer, send.partition, send.created, event.tick));
                self.note_evidence(event, evidence);
                self.attempts.queues.remove(&producer);
            }
            _ => {}
        }
    }

    fn note_evidence(&mut self, event: &Event, evidence: impl IntoIterator<Item = Evidence>) {
        let evidence: Vec<_> = evidence.into_iter().collect();
        if !evidence.is_empty() {
            self.attempts.evidence.insert_mut(event.id, evidence);
        }
    }

    fn finish_attempt(&mut self, event: &Event, records: &[RecordId], error: Option<ErrorCode>) {
        let (Some(&first), partition, now) = (records.first(), partition_of(event), event.tick) else { return };
        if let Some(error) = error {
            let evidence = self.behind_error(event, first, error);
            self.note_evidence(event, evidence);
        }
        let queue = self.attempts.queue(first.producer, partition);
        let Some(attempt) = queue.in_flight.extract_if(.., |attempt| attempt.first == first).next() else { return };
        queue.last_finished = now;
        // A broker's own error says why the attempt failed, however slowly that arrived.
        let was_refused = error.is_some_and(|error| !is_silence(error)) && attempt.killed_by.is_none();
        if !self.faults.is_empty() && !was_refused {
            let holdups = attempt.holdups(partition, now, &self.replication, &self.faults).into_iter();
            let matters = |holdup: &Holdup| 10 * length_ms(&holdup.span) >= now.0 - attempt.sent.0;
            holdups.filter(matters).for_each(|holdup| queue.keep(holdup));
        }
    }

    /// `None` also if an earlier event has the evidence for this error.
    fn behind_error(&self, event: &Event, first: RecordId, error: ErrorCode) -> Option<Evidence> {
        let (producer, partition, now) = (first.producer, partition_of(event), event.tick);
        let (queues, send) = (self.attempts.queues.get(&producer), self.producers.sends.get(&first));
        if matches!(event.kind, EventKind::Producer(_, ProducerEvent::SendWillBeRetried { .. }))
            && send?.retry.is_some_and(|it| it.0 == error)
        {
            return None;
        }
        match error {
            ErrorCode::DeliveryTimeout | ErrorCode::ExpiredUnsent => {
                return self.behind_write(producer, partition, send?.created, now);
            }
            // The record has no partition yet, but it waited for those that filled the buffer.
            ErrorCode::BufferExhausted => {
                let mut pending = self.producers.pending(producer).filter(|send| send.accumulated);
                return pending.find_map(|it| self.behind_write(producer, it.partition, it.created, now));
            }
            _ => {}
        }
        let attempt = queues?.get(&partition)?.in_flight.iter().find(|attempt| attempt.first == first)?;
        let fault = match attempt.killed_by {
            Some((fault, _)) => fault,
            None if is_silence(error) => self.held_up_by(producer, partition, &(attempt.sent..now))?,
            None if error == ErrorCode::NotLeaderOrFollower => {
                self.replication.at(partition, event.into())?.behind_removal(attempt.broker)?
            }
            None => return None,
        };
        Some(Evidence::Fault(fault))
    }

    /// What has kept a record waiting since it was sent.
    pub(super) fn behind_write(
        &self,
        producer: ProducerIndex,
        partition: PartitionId,
        since: Stamp,
        now: Tick,
    ) -> Option<Evidence> {
        let (wait, settings) = (since.tick..now, self.producers.settings_of(RecordId { producer, count: u32::MAX }));
        let outage = self.replication.outage(partition, &wait, settings.acks == Acks::All).map(Evidence::Other);
        outage.or_else(|| self.held_up_by(producer, partition, &wait).map(Evidence::Fault))
    }

    fn held_up_by(&self, producer: ProducerIndex, partition: PartitionId, wait: &Range<Tick>) -> Option<FaultId> {
        let queue = self.attempts.queues.get(&producer).and_then(|queues| queues.get(&partition));
        let Queue { in_flight, last_finished, mut holdups } = queue.cloned().unwrap_or_default();
        if in_flight.is_empty() {
            let unsent = last_finished.max(wait.start)..wait.end;
            holdups.extend(self.replication.leader_holdups((producer.into(), partition), &unsent, &self.faults));
        }
        holdups
            .extend(in_flight.iter().flat_map(|it| it.holdups(partition, wait.end, &self.replication, &self.faults)));
        main_holdup(holdups, wait)
    }

    /// What a producer has mostly been waiting for, whatever the reason.
    pub(super) fn awaited_by(&self, producer: ProducerIndex, partition: PartitionId, since: Tick, now: Tick) -> Cause {
        let queue = self.attempts.queues.get(&producer).and_then(|queues| queues.get(&partition));
        let oldest = queue.and_then(|queue| queue.in_flight.first()).map(|it| Attempt { ready: since, ..*it });
        Cause::Awaited(oldest.map_or(Awaited::Sending, |attempt| attempt.awaited(partition, now, &self.replication)))
    }

    /// If a new leader lacks records: why it hadn't copied them, and why the old one had to go.
    fn behind_uncopied(&self, event: &Event, leader: BrokerId, log_end: Offset) -> Option<Vec<FaultId>> {
        let (partition, log) = (partition_of(event), self.cluster.log(partition_of(event)));
        let (old, written) = (log.leader?.1, log.written_at(log_end)?);
        let removal = self.replication.at(partition, event.into())?.behind_removal(old);
        let gone = removal.map(|id| self.faults.origin(id).tick).filter(|gone| *gone >= written.tick);
        let wait = written.tick..gone.unwrap_or(event.tick);
        let mut holdups = self.faults.holdups(&fetch_path(leader, old), &wait, 1);
        holdups.retain(|holdup| holdup.span.start == wait.start);
        Some(main_holdup(holdups, &wait).into_iter().chain(removal).collect())
    }
}

/// Whether the error only says that something didn't happen in time.
fn is_silence(error: ErrorCode) -> bool {
    matches!(error, ErrorCode::RequestTimedOut | ErrorCode::NetworkException | ErrorCode::DeliveryTimeout)
}
