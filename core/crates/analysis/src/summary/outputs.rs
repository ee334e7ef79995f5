//! The output that transactions have discarded.
//!
//! A script doesn't say which input led to which output. So a transaction's inputs are all that its group had polled
//! and not yet committed, and its output counts as redone once the same key and value are sent again.

use litemap::LiteMap;
use rpds::{ListSync, RedBlackTreeMapSync, RedBlackTreeSetSync};

use super::finding::{Reason, Stamp};
use super::log::fingerprint;
use super::progress::{Delivery, Repeats};
use super::{Cause, partition_of};
use crate::event::{Event, EventKind, ProducerEvent};
use crate::ids::{ProducerIndex, TransactionalId};
use crate::transactions::ProducerStep;

#[derive(Clone, Debug)]
struct OpenTransaction {
    producer: ProducerIndex,
    is_committing: bool,
    outputs: ListSync<(u64, Stamp)>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Outputs {
    open: LiteMap<TransactionalId, OpenTransaction>,
    /// When each id was first used. What was committed before that is no input of its transactions.
    first_used: LiteMap<TransactionalId, Stamp>,
    /// Since the count of skipped records last looked.
    pub has_new_discards: bool,
    /// By the time of the send: whose output it was, and when it was discarded.
    discarded: RedBlackTreeMapSync<Stamp, (TransactionalId, Stamp)>,
    discarded_by_content: RedBlackTreeSetSync<(u64, Stamp)>,
}

impl Outputs {
    /// Takes an event of a transactional producer.
    pub(super) fn push(&mut self, event: &Event, producer: ProducerIndex, id: TransactionalId) {
        if !self.first_used.contains_key(&id) {
            self.first_used.insert(id, event.into());
        }
        let step = match &event.kind {
            EventKind::Producer(_, ProducerEvent::ProducerTurned { transacting, .. }) => Some(transacting.step()),
            _ => None,
        };
        let Some(open) = self.open.get_mut(&id).filter(|open| open.producer == producer) else {
            if step == Some(ProducerStep::InTransaction)
                && matches!(event.kind, EventKind::Producer(_, ProducerEvent::ProducerTurned { news: true, .. }))
            {
                self.end(id, event.into());
                self.open.insert(id, OpenTransaction { producer, is_committing: false, outputs: ListSync::default() });
            }
            return;
        };
        match (&event.kind, step) {
            (EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }), _) => {
                let output = (fingerprint((partition_of(event).topic, &record.key, &record.value)), event.into());
                open.outputs.push_front_mut(output);
                let earlier = self.discarded_by_content.range(..output).next_back().copied();
                if let Some(redone) = earlier.filter(|(content, _)| *content == output.0) {
                    self.discarded_by_content.remove_mut(&redone);
                    self.discarded.remove_mut(&redone.1);
                }
            }
            (_, Some(ProducerStep::InTransaction)) => {}
            (_, Some(ProducerStep::Committing)) => open.is_committing = true,
            (_, step) => {
                open.is_committing &= matches!(step, None | Some(ProducerStep::Ready));
                self.end(id, event.into());
            }
        }
    }

    fn end(&mut self, id: TransactionalId, at: Stamp) {
        for output in self.open.remove(&id).iter().filter(|open| !open.is_committing).flat_map(|open| &open.outputs) {
            self.discarded.insert_mut(output.1, (id, at));
            self.discarded_by_content.insert_mut(*output);
            self.has_new_discards = true;
        }
    }

    /// The abort that discarded the result of a record's last poll.
    pub(super) fn discarded_result(&self, ids: &[TransactionalId], delivery: &Delivery) -> Option<Reason> {
        let (consumer, polled) = delivery.polled.filter(|_| !ids.is_empty() && !delivery.has_earlier_result)?;
        let mut later =
            self.discarded.range(polled..).take_while(|(sent, _)| delivery.claimed.is_none_or(|at| **sent < at));
        let is_input =
            |id| delivery.first_commit.is_none_or(|at| self.first_used.get(id).is_some_and(|used| *used < at));
        let (_, (_, aborted)) = later.find(|(_, (id, _))| ids.contains(id) && is_input(id))?;
        Some(match delivery.first_commit.filter(|at| at < aborted) {
            Some(at) => Cause::CommittedOutsideTransaction { consumer, auto_commit: delivery.auto_commits }.at(at),
            None => Cause::AbortedWithoutRewind { consumer }.at(*aborted),
        })
    }

    /// Whether a transaction has committed a result of this record.
    pub(super) fn has_result(&self, ids: &[TransactionalId], delivery: &Delivery) -> bool {
        delivery.committed != Repeats::Never && self.discarded_result(ids, delivery).is_none()
    }
}
