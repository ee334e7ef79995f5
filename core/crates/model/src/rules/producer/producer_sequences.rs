//! How an idempotent producer numbers its batches of a partition (Kafka: `TransactionManager`, `TxnPartitionEntry`,
//! KIP-98, KIP-360).
//!
//! The leader takes the batches in the order of their numbers and no other. A batch that fails goes again with the
//! number that it has, so whoever gets it twice can tell. Where a number is missing for good, the producer begins a new
//! epoch and counts from 0.

use crate::bytes::sequence_after;
use crate::ids::ProducerIdAndEpoch;

/// What a producer keeps for one partition. One that isn't idempotent has no producer id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sequences {
    pub producer: ProducerIdAndEpoch,
    /// Whose numbers these are. An older epoch goes on until nothing of it is under way.
    pub numbered: ProducerIdAndEpoch,
    /// The number of the next record to be sent.
    pub next: i32,
    /// The last one that a leader has confirmed; −1 if there is none.
    pub confirmed: i32,
    /// A batch was given up that is in the log, or isn't: the number after it.
    pub unresolved: Option<i32>,
    /// What was under way when this epoch began has been numbered anew, up to here.
    pub renumbered: i32,
}

/// What a producer does about `OUT_OF_ORDER_SEQUENCE_NUMBER`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutOfOrder {
    /// The batch came before its turn.
    SendAgain,
    /// It was its turn, so the leader lacks something that it once had: it goes again in a new epoch.
    BeginEpoch,
}

impl Default for Sequences {
    fn default() -> Self {
        Sequences::of(ProducerIdAndEpoch::NONE)
    }
}

impl Sequences {
    /// Nothing has been sent yet.
    #[must_use]
    pub fn of(producer: ProducerIdAndEpoch) -> Self {
        Sequences { producer, numbered: producer, next: 0, confirmed: -1, unresolved: None, renumbered: 0 }
    }

    #[must_use]
    pub fn is_idempotent(&self) -> bool {
        self.producer != ProducerIdAndEpoch::NONE
    }

    /// The number of the next batch.
    #[must_use]
    pub fn first_of_next(&self) -> i32 {
        if self.numbered == self.producer { self.next } else { 0 }
    }

    /// Whether a new batch may go, or has to wait for what is `under_way`.
    #[must_use]
    pub fn may_send_next(&self, under_way: bool) -> bool {
        !under_way || self.numbered == self.producer && !self.is_unresolved()
    }

    /// A new batch has gone, with this number at its end.
    pub fn sent(&mut self, last: i32) {
        if self.numbered != self.producer {
            *self = Sequences::of(self.producer);
        }
        self.next = sequence_after(last, 1);
    }

    /// A batch with this number at its end is in the log.
    pub fn confirm(&mut self, last: i32) {
        self.confirmed = self.confirmed.max(last);
    }

    /// A batch that had failed before is given up.
    pub fn give_up(&mut self, last: i32) {
        let after = sequence_after(last, 1);
        self.unresolved = Some(self.unresolved.map_or(after, |known| known.max(after)));
    }

    fn is_next(&self, sequence: i32) -> bool {
        sequence_after(self.confirmed, 1) == sequence
    }

    /// A batch was given up, and nobody knows what has become of it. If later ones are confirmed, it must be there.
    #[must_use]
    pub fn is_unresolved(&self) -> bool {
        self.unresolved.is_some() && !self.is_next(self.next)
    }

    /// The leader says that something before this batch is missing.
    #[must_use]
    pub fn out_of_order(&self, first: i32) -> OutOfOrder {
        let came_early = first < self.renumbered || !self.is_next(first);
        match (self.is_unresolved(), came_early) {
            (false, true) => OutOfOrder::SendAgain,
            (true, _) if self.unresolved != Some(first) => OutOfOrder::SendAgain,
            _ => OutOfOrder::BeginEpoch,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{ProducerEpoch, ProducerId};

    fn producer(epoch: i16) -> ProducerIdAndEpoch {
        ProducerIdAndEpoch { id: ProducerId(7), epoch: ProducerEpoch(epoch) }
    }

    /// Three batches of two records, of which the first so many are confirmed.
    fn sent(confirmed: i32) -> Sequences {
        let mut sequences = Sequences::of(producer(0));
        [1, 3, 5].into_iter().for_each(|last| sequences.sent(last));
        (1..=confirmed).for_each(|batch| sequences.confirm(2 * batch - 1));
        sequences
    }

    #[test]
    fn numbers_go_on_and_begin_again_after_the_greatest() {
        assert_eq!((Sequences::of(producer(0)).first_of_next(), sent(0).first_of_next()), (0, 6));
        let mut last = sent(3);
        last.sent(i32::MAX);
        assert_eq!(last.first_of_next(), 0);
        assert!(!Sequences::default().is_idempotent() && last.is_idempotent());
    }

    #[test]
    fn a_batch_before_its_turn_goes_again_and_a_gap_begins_an_epoch() {
        assert_eq!([sent(1).out_of_order(4), sent(1).out_of_order(2)], [OutOfOrder::SendAgain, OutOfOrder::BeginEpoch]);
        let renumbered = Sequences { renumbered: 6, ..sent(1) };
        assert_eq!(renumbered.out_of_order(2), OutOfOrder::SendAgain, "its number is new, the answer is about the old");
    }

    #[test]
    fn what_was_given_up_is_there_if_something_later_is() {
        let mut sequences = sent(1);
        sequences.give_up(3);
        assert!(sequences.is_unresolved() && !sequences.may_send_next(true) && sequences.may_send_next(false));
        assert_eq!(
            [sequences.out_of_order(4), sequences.out_of_order(6)],
            [OutOfOrder::BeginEpoch, OutOfOrder::SendAgain]
        );
        sequences.confirm(5);
        assert!(!sequences.is_unresolved() && sequences.may_send_next(true));
    }

    #[test]
    fn a_new_epoch_waits_until_nothing_of_the_old_one_is_under_way() {
        let mut sequences = Sequences { producer: producer(1), ..sent(1) };
        assert_eq!([sequences.may_send_next(true), sequences.may_send_next(false)], [false, true]);
        assert_eq!(sequences.first_of_next(), 0);
        sequences.sent(0);
        assert_eq!((sequences.numbered, sequences.next, sequences.confirmed), (producer(1), 1, -1));
    }
}
