//! Follows each write and each transactional offset to the broker that checks it, and back.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::close_up::text;
use crate::event::{ConsumerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent, ProcessEvent};
use crate::ids::{Endpoint, MessageId, MessageKind, PartitionId, ProducerId, RecordId, Tick, TopicName};
use crate::queries::is_abort_marker;
use crate::rules::fences::Fences;
use crate::world::{Body, StoredBatch};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fence {
    Sequence,
    Epoch,
    Generation,
}

impl Fence {
    pub const ALL: [Fence; 3] = [Fence::Sequence, Fence::Epoch, Fence::Generation];

    #[must_use]
    pub fn name(self) -> &'static str {
        ["sequence", "epoch", "generation"][self as usize]
    }

    pub(super) fn trouble(self) -> &'static str {
        ["the retry", "the zombie's write", "the late offset"][self as usize]
    }

    pub(crate) fn switch(self, all: &mut Fences) -> &mut bool {
        match self {
            Fence::Sequence => &mut all.sequence,
            Fence::Epoch => &mut all.producer_epoch,
            Fence::Generation => &mut all.generation,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    pub request: MessageId,
    /// The record's key, or "offset".
    pub subject: String,
    pub sent: i64,
    pub known: i64,
    pub has_passed: bool,
    record: Option<RecordId>,
}

impl Check {
    #[must_use]
    pub fn comparison(&self) -> String {
        format!("{} {} {}", self.sent, if self.sent == self.known { '=' } else { '<' }, self.known)
    }

    #[must_use]
    pub fn outcome(&self, fence: Fence) -> &'static str {
        match fence {
            _ if self.has_passed => "let through",
            Fence::Sequence => "duplicate",
            Fence::Epoch | Fence::Generation => "refused",
        }
    }
}

/// What a request carries, with the numbers that it is stamped with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cargo {
    Record { key: String, value: String, epoch: i64, sequence: i64 },
    Offset { offset: i64, generation: i64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Sent,
    Delayed,
    Lost,
    /// It is in front of the first fence.
    Arrived,
    Stopped(Fence),
    /// The broker has stored it, or has refused it for another reason.
    Handled,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub id: MessageId,
    pub cargo: Cargo,
    pub progress: Progress,
    /// Whether its reply is a success, and how far that has come.
    pub reply: Option<(bool, Progress)>,
    pub(super) sent_at: Tick,
    pub(super) producer: ProducerId,
    pub(super) record: Option<RecordId>,
}

impl Request {
    #[must_use]
    pub fn is_offset(&self) -> bool {
        matches!(self.cargo, Cargo::Offset { .. })
    }
}

/// An offset that waits for the end of its transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingOffset {
    pub producer: ProducerId,
    pub offset: i64,
    pub is_aborted: bool,
}

#[derive(Default)]
pub(super) struct Checks {
    /// By [`Fence`].
    pub latest: [Option<Check>; 3],
    /// Each producer's latest write and latest offset, oldest first.
    pub requests: Vec<Request>,
    pub pending: Option<PendingOffset>,
    /// The producer id that the output's leader looked up last.
    pub writer: Option<ProducerId>,
    pub has_seen_old_generation: bool,
    /// Each producer's epoch and last sequence number in the log.
    stored: BTreeMap<ProducerId, (i64, Option<i64>)>,
    generation: Option<i64>,
}

/// Whether the picture of the fences changes, so that the event needs time of its own.
#[must_use]
pub fn is_fence_event(event: &Event, output: PartitionId) -> bool {
    match &event.kind {
        EventKind::Network(
            NetworkEvent::MessageSent { message, .. }
            | NetworkEvent::MessageDelivered { message }
            | NetworkEvent::MessageDropped { message },
        ) => match message.id.kind {
            MessageKind::Produce => message.partition == output,
            MessageKind::ProduceResponse => {
                message.partition == output
                    && !matches!(event.kind, EventKind::Network(NetworkEvent::MessageDelivered { .. }))
            }
            MessageKind::TxnOffsetCommitResponse => matches!(
                (&event.kind, &message.body),
                (
                    EventKind::Network(NetworkEvent::MessageSent { .. }),
                    Body::TxnOffsetCommitResponse { answer: Err(_), .. }
                )
            ),
            kind => kind == MessageKind::TxnOffsetCommit,
        },
        EventKind::Log(LogEvent::BatchAppended { .. }) => event.partition.is_none_or(|it| !it.topic.is_internal()),
        EventKind::Log(LogEvent::DuplicateFound { .. })
        | EventKind::Process(ProcessEvent::Crashed { .. })
        | EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. }) => true,
        _ => false,
    }
}

impl Checks {
    pub(super) fn of(events: &[Arc<Event>], step_start: usize, output: PartitionId) -> Self {
        let mut checks = Checks::default();
        for (moment, event) in events.iter().enumerate() {
            match &event.kind {
                EventKind::Group(GroupEvent::GroupTurned { coordinated, .. }) => {
                    let generation = coordinated.epoch().into();
                    // A check against an earlier generation would contradict the counter beside it.
                    checks.latest[Fence::Generation as usize].take_if(|check| check.known != generation);
                    checks.generation = Some(generation);
                }
                EventKind::Log(LogEvent::BatchAppended { batch, .. }) if event.partition == Some(output) => {
                    checks.append(batch)
                }
                EventKind::Log(LogEvent::BatchAppended { batch, .. })
                    if event.partition.is_some_and(|it| it.topic == TopicName::OFFSETS) =>
                {
                    checks.settle_offset(batch)
                }
                EventKind::Network(NetworkEvent::MessageSent { message, .. }) => {
                    message
                        .parts()
                        .for_each(|(partition, body)| checks.send((message.id, event.tick), partition == output, body));
                }
                EventKind::Network(NetworkEvent::MessageDelivered { message }) => {
                    message.parts().for_each(|(partition, body)| checks.receive(message.id, partition == output, body));
                }
                EventKind::Network(NetworkEvent::MessageDropped { message }) => {
                    message.parts().for_each(|(_, body)| checks.advance(message.id, body, Progress::Lost));
                }
                _ => {}
            }
            if moment + 1 == step_start {
                checks.latest = Default::default();
                checks.requests.retain(|it| it.reply.is_none());
            }
        }
        checks
    }

    /// What the broker that checks this fence knows. The sequence number and the epoch are those of `writer`.
    pub(super) fn counter(&self, fence: Fence) -> Option<i64> {
        match fence {
            Fence::Sequence => self.stored.get(&self.writer?)?.1,
            Fence::Epoch => self.epoch_of(self.writer?),
            Fence::Generation => self.generation,
        }
        .filter(|number| *number >= 0)
    }

    /// The latest that the output's log has.
    pub(super) fn epoch_of(&self, producer: ProducerId) -> Option<i64> {
        Some(self.stored.get(&producer)?.0)
    }

    fn append(&mut self, stored: &StoredBatch) {
        let batch = &stored.batch;
        let last =
            (!batch.attributes.is_control()).then(|| i64::from(batch.base_sequence) + batch.records.len() as i64 - 1);
        self.stored.insert(batch.producer_id, (batch.producer_epoch.0.into(), last));
        self.writer = Some(batch.producer_id);
        let has = |record: Option<RecordId>| last.is_some() && record.is_some_and(|id| stored.names.contains(&id));
        self.latest.iter_mut().flatten().for_each(|check| check.has_passed |= has(check.record));
        self.requests.iter_mut().filter(|it| has(it.record)).for_each(|it| it.progress = Progress::Handled);
    }

    fn settle_offset(&mut self, stored: &StoredBatch) {
        let is_own =
            |it: &PendingOffset| stored.batch.attributes.is_control() && it.producer == stored.batch.producer_id;
        if let Some(pending) = self.pending.filter(is_own) {
            self.pending = is_abort_marker(stored).then_some(PendingOffset { is_aborted: true, ..pending });
        }
    }

    fn send(&mut self, (id, sent_at): (MessageId, Tick), is_output: bool, body: &Body) {
        match body {
            Body::ProduceResponse { request, answer } => self.answer(*request, answer.is_ok()),
            Body::TxnOffsetCommitResponse { request, answer } => self.answer(*request, answer.is_ok()),
            _ => {}
        }
        let Some((cargo, producer, record)) = contents(body, is_output) else { return };
        let new = Request { id, cargo, progress: Progress::Sent, reply: None, sent_at, producer, record };
        // One that a fence has stopped stays there until the lane is needed again.
        self.requests.retain(|it| it.is_offset() != new.is_offset() || it.id.from != id.from && it.reply.is_none());
        self.requests.push(new);
        self.pending = self.pending.filter(|it| !it.is_aborted);
    }

    fn answer(&mut self, id: MessageId, is_ok: bool) {
        if let Some(check) = self.latest[Fence::Generation as usize].as_mut().filter(|it| it.request == id) {
            check.has_passed = is_ok;
        }
        let stops =
            |fence: &Fence| self.latest[*fence as usize].as_ref().is_some_and(|it| it.request == id && !it.has_passed);
        let progress = Fence::ALL.into_iter().find(stops).map_or(Progress::Handled, Progress::Stopped);
        let Some(request) = self.requests.iter_mut().find(|it| it.id == id) else { return };
        (request.progress, request.reply) = (progress, Some((is_ok, Progress::Sent)));
        if let (Cargo::Offset { offset, .. }, true) = (&request.cargo, is_ok) {
            self.pending = Some(PendingOffset { producer: request.producer, offset: *offset, is_aborted: false });
        }
    }

    /// Moves a request on, or the reply to one.
    fn advance(&mut self, id: MessageId, body: &Body, progress: Progress) {
        for it in &mut self.requests {
            match body {
                Body::ProduceResponse { request, .. } | Body::TxnOffsetCommitResponse { request, .. }
                    if *request == it.id =>
                {
                    it.reply = it.reply.map(|(is_ok, _)| (is_ok, progress));
                }
                _ if it.id == id => it.progress = progress,
                _ => {}
            }
        }
    }

    fn receive(&mut self, request: MessageId, is_output: bool, body: &Body) {
        self.advance(request, body, Progress::Arrived);
        let Some((cargo, producer, record)) = contents(body, is_output) else { return };
        let old = match cargo {
            Cargo::Record { key, epoch, sequence, .. } => {
                self.writer = Some(producer);
                match self.stored.get(&producer).filter(|_| producer != ProducerId::NONE) {
                    Some(&(known, _)) if epoch < known => Some((Fence::Epoch, key, epoch, known)),
                    Some(&(known, Some(last))) if epoch == known && sequence <= last => {
                        Some((Fence::Sequence, key, sequence, last))
                    }
                    _ => None,
                }
            }
            Cargo::Offset { generation, .. } => {
                let newer = self.generation.filter(|known| (0..*known).contains(&generation));
                newer.map(|known| (Fence::Generation, "offset".into(), generation, known))
            }
        };
        if let Some((fence, subject, sent, known)) = old {
            self.has_seen_old_generation |= fence == Fence::Generation;
            self.latest[fence as usize] = Some(Check { request, subject, sent, known, has_passed: false, record });
        }
    }

    pub(super) fn requests_of(&self, sender: Endpoint) -> impl Iterator<Item = &Request> {
        self.requests.iter().filter(move |it| it.id.from == sender)
    }
}

/// A batch is represented by its first record.
fn contents(body: &Body, is_output: bool) -> Option<(Cargo, ProducerId, Option<RecordId>)> {
    match body {
        Body::Produce { batch: stored, .. } if is_output => {
            let (batch, record) = (&stored.batch, stored.batch.records.first()?);
            let (key, value) = (text(record.key.as_deref()), text(record.value.as_deref()));
            let (epoch, sequence) = (batch.producer_epoch.0.into(), batch.base_sequence.into());
            Some((Cargo::Record { key, value, epoch, sequence }, batch.producer_id, stored.names.first().copied()))
        }
        Body::TxnOffsetCommit { said, .. } => {
            let generation = said.who.as_ref().map_or(-1, |who| who.generation.into());
            Some((Cargo::Offset { offset: said.offsets.first()?.1.0, generation }, said.producer.id, None))
        }
        _ => None,
    }
}
