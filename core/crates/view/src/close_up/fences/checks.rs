//! Finds the requests that arrived with an old number, and what the broker did with each.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use crate::event::{Event, EventKind};
use crate::ids::{Endpoint, MessageId, MessageKind, PartitionId, ProducerId, RecordId};
use crate::rules::fences::Fences;
use crate::world::{Body, StoredBatch, World};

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
            Fence::Sequence => "has it already",
            Fence::Epoch | Fence::Generation => "refused",
        }
    }
}

#[derive(Default)]
pub(super) struct Checks {
    /// By [`Fence`].
    pub latest: [Option<Check>; 3],
    /// A write that has yet to be retried: its sender, what was lost, and its label.
    pub lost: Option<(Endpoint, &'static str, String)>,
    /// Each producer's epoch and last sequence number in the log.
    stored: BTreeMap<ProducerId, (i64, Option<i64>)>,
    writer: Option<ProducerId>,
    last_write: String,
    generation: Option<i64>,
}

pub(super) fn key_of(stored: &StoredBatch) -> String {
    crate::close_up::text(stored.batch.records.first().and_then(|record| record.key.as_deref()))
}

impl Checks {
    pub(super) fn of(events: &[Arc<Event>], step_start: usize, output: PartitionId) -> Self {
        let mut checks = Checks::default();
        for (moment, event) in events.iter().enumerate() {
            match &event.kind {
                EventKind::GroupTurned { coordinated, .. } => checks.generation = Some(coordinated.epoch().into()),
                EventKind::BatchAppended { batch, .. } if event.partition == Some(output) => checks.append(batch),
                EventKind::MessageDelivered { message } if moment >= step_start => {
                    message.parts().for_each(|(partition, body)| checks.receive(message.id, partition == output, body));
                }
                EventKind::MessageSent { message, .. } => message.parts().for_each(|(_, body)| checks.send(body)),
                EventKind::MessageDropped { message } => checks.lose(message.id),
                _ => {}
            }
        }
        checks
    }

    /// The sequence number is the last writer's. The epoch is the first transactional id's, which ticks as soon as an
    /// instance gets a new one.
    pub(super) fn counter(&self, fence: Fence, world: &World) -> Option<i64> {
        let epochs =
            world.producers.values().filter_map(|it| Some((Reverse(it.settings.transactional_id?), it.had.epoch)));
        match fence {
            Fence::Sequence => self.stored.get(&self.writer?)?.1,
            Fence::Epoch => epochs.max().map(|(_, epoch)| epoch.0.into()),
            Fence::Generation => self.generation,
        }
        .filter(|number| *number >= 0)
    }

    fn append(&mut self, stored: &StoredBatch) {
        let batch = &stored.batch;
        let last =
            (!batch.attributes.is_control()).then(|| i64::from(batch.base_sequence) + batch.records.len() as i64 - 1);
        self.stored.insert(batch.producer_id, (batch.producer_epoch.0.into(), last));
        self.writer = Some(batch.producer_id);
        for check in self.latest.iter_mut().flatten() {
            check.has_passed |= check.record.is_some_and(|id| stored.names.contains(&id));
        }
    }

    fn receive(&mut self, request: MessageId, is_output: bool, body: &Body) {
        let check =
            |subject, sent, known, record| Some(Check { request, subject, sent, known, has_passed: false, record });
        match body {
            Body::Produce { batch: stored, .. } if is_output && stored.batch.producer_id != ProducerId::NONE => {
                let Some(&(known, last)) = self.stored.get(&stored.batch.producer_id) else { return };
                let (epoch, sequence) =
                    (i64::from(stored.batch.producer_epoch.0), i64::from(stored.batch.base_sequence));
                let record = stored.names.first().copied();
                if epoch < known {
                    self.latest[Fence::Epoch as usize] = check(key_of(stored), epoch, known, record);
                } else if let Some(last) = last.filter(|last| epoch == known && sequence <= *last) {
                    self.latest[Fence::Sequence as usize] = check(key_of(stored), sequence, last, record);
                }
            }
            Body::TxnOffsetCommit { said, .. } => {
                let numbers = said.who.as_ref().map(|who| i64::from(who.generation)).zip(self.generation);
                if let Some((sent, known)) = numbers.filter(|(sent, known)| (0..*known).contains(sent)) {
                    self.latest[Fence::Generation as usize] = check("offset".into(), sent, known, None);
                }
            }
            _ => {}
        }
    }

    fn send(&mut self, body: &Body) {
        match body {
            Body::Produce { batch, .. } => {
                (self.lost, self.last_write) =
                    (None, format!("{}, sequence {}", key_of(batch), batch.batch.base_sequence));
            }
            Body::TxnOffsetCommitResponse { request, answer: Ok(()) } => {
                self.latest.iter_mut().flatten().for_each(|check| check.has_passed |= check.request == *request);
            }
            _ => {}
        }
    }

    fn lose(&mut self, id: MessageId) {
        match id.kind {
            MessageKind::Produce => self.lost = Some((id.from, "request lost", self.last_write.clone())),
            MessageKind::ProduceResponse => self.lost = Some((id.to, "reply lost", self.last_write.clone())),
            _ => {}
        }
    }
}
