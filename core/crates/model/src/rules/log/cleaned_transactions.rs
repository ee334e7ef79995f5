//! What the cleaner learns of transactions while it goes through a log (Kafka: `CleanedTransactionMetadata`).
//!
//! Records of an aborted transaction go at once: nobody may read them as committed. The marker has to stay until a
//! cleaning has met nothing of its transaction any more, or a reader could take what is left for committed.

use std::collections::VecDeque;

use litemap::LiteMap;

use crate::ids::{Offset, ProducerId};
use crate::rules::last_stable_offset::AbortedTxn;

/// The transactions that are open where the cleaner reads.
#[derive(Clone, Debug, Default)]
pub struct CleanedTransactions {
    /// Of which data has been met.
    committed: LiteMap<ProducerId, ()>,
    /// Each with whether data of it has been met.
    aborted: LiteMap<ProducerId, (AbortedTxn, bool)>,
    /// Aborted ones that begin further on, in the order of their first offsets.
    to_come: VecDeque<AbortedTxn>,
}

/// What a batch of records is to its transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataFate {
    /// It was not part of a transaction, or of one that committed.
    Committed,
    /// Its records can go.
    Aborted,
}

/// What the first record of a control batch says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkerKind {
    Abort,
    Commit,
    /// It is no transaction marker.
    Other,
    /// An earlier cleaning has taken the record out.
    Emptied,
}

/// Whether a marker is still needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkerFate {
    /// Data of its transaction is still in the log.
    Needed,
    /// The same, and the transaction index has to name the transaction.
    NeededByIndex(AbortedTxn),
    /// Nothing of its transaction is left.
    Spent,
}

/// Whether a marker stays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkerRetention {
    Needed,
    /// It is spent. From now on readers have `delete.retention.ms` to get past it.
    BeginsToWait,
    /// That time is not over.
    Waits,
    Expired,
}

/// Judges a marker. A spent one gets a delete horizon, as a tombstone does, and goes when that has passed.
#[must_use]
pub fn judge_marker(fate: MarkerFate, delete_horizon_ms: Option<i64>, now_ms: i64) -> MarkerRetention {
    match (fate, delete_horizon_ms) {
        (MarkerFate::Needed | MarkerFate::NeededByIndex(_), _) => MarkerRetention::Needed,
        (MarkerFate::Spent, None) => MarkerRetention::BeginsToWait,
        (MarkerFate::Spent, Some(horizon_ms)) if now_ms < horizon_ms => MarkerRetention::Waits,
        (MarkerFate::Spent, Some(_)) => MarkerRetention::Expired,
    }
}

impl CleanedTransactions {
    /// Takes what the transaction indexes say of the next segment. What reaches over several segments may come again.
    pub fn expect(&mut self, aborted: impl IntoIterator<Item = AbortedTxn>) {
        for aborted in aborted {
            let place = self.to_come.partition_point(|other| other.first_offset < aborted.first_offset);
            if self.to_come.get(place).is_none_or(|other| other.first_offset != aborted.first_offset) {
                self.to_come.insert(place, aborted);
            }
        }
    }

    /// Notes a batch of records that ends at `last`.
    pub fn data(&mut self, producer: ProducerId, transactional: bool, last: Offset) -> DataFate {
        self.begin_up_to(last);
        if !transactional {
            return DataFate::Committed;
        }
        if let Some((_, is_met)) = self.aborted.get_mut(&producer) {
            *is_met = true;
            DataFate::Aborted
        } else {
            self.committed.insert(producer, ());
            DataFate::Committed
        }
    }

    /// Notes a control batch that ends at `last`: with a marker the producer's transaction is over.
    pub fn marker(&mut self, producer: ProducerId, kind: MarkerKind, last: Offset) -> MarkerFate {
        self.begin_up_to(last);
        match kind {
            MarkerKind::Abort => match self.aborted.remove(&producer) {
                Some((aborted, true)) => MarkerFate::NeededByIndex(aborted),
                _ => MarkerFate::Spent,
            },
            MarkerKind::Commit if self.committed.remove(&producer).is_none() => MarkerFate::Spent,
            MarkerKind::Commit | MarkerKind::Other => MarkerFate::Needed,
            MarkerKind::Emptied => MarkerFate::Spent,
        }
    }

    fn begin_up_to(&mut self, last: Offset) {
        while let Some(begun) = self.to_come.pop_front_if(|aborted| aborted.first_offset <= last) {
            if !self.aborted.contains_key(&begun.producer) {
                self.aborted.insert(begun.producer, (begun, false));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ONE: ProducerId = ProducerId(1);

    fn aborted(first: i64, last: i64) -> AbortedTxn {
        AbortedTxn {
            producer: ONE,
            first_offset: Offset(first),
            last_offset: Offset(last),
            last_stable_offset: Offset(last + 1),
        }
    }

    #[test]
    fn a_marker_is_needed_while_data_is_met() {
        let mut seen = CleanedTransactions::default();
        seen.expect([aborted(2, 4)]);
        assert_eq!(seen.data(ONE, true, Offset(1)), DataFate::Committed);
        assert_eq!(seen.marker(ONE, MarkerKind::Commit, Offset(1)), MarkerFate::Needed);
        assert_eq!(seen.data(ONE, true, Offset(3)), DataFate::Aborted);
        // The next segment's indexes name it again.
        seen.expect([aborted(2, 4)]);
        assert_eq!(seen.data(ProducerId(2), false, Offset(3)), DataFate::Committed);
        assert_eq!(seen.marker(ONE, MarkerKind::Abort, Offset(4)), MarkerFate::NeededByIndex(aborted(2, 4)));
        assert_eq!(seen.data(ONE, true, Offset(5)), DataFate::Committed, "the next transaction is another one");
    }

    #[test]
    fn a_spent_marker_waits_for_readers() {
        let judge = |horizon_ms| judge_marker(MarkerFate::Spent, horizon_ms, 500);
        assert_eq!(judge(None), MarkerRetention::BeginsToWait);
        assert_eq!(judge(Some(501)), MarkerRetention::Waits);
        assert_eq!(judge(Some(500)), MarkerRetention::Expired);
        assert_eq!(judge_marker(MarkerFate::Needed, Some(500), 500), MarkerRetention::Needed);
    }

    #[test]
    fn a_marker_without_data_is_spent() {
        let mut seen = CleanedTransactions::default();
        seen.expect([aborted(2, 4)]);
        assert_eq!(seen.marker(ONE, MarkerKind::Abort, Offset(4)), MarkerFate::Spent);
        assert_eq!(seen.marker(ONE, MarkerKind::Commit, Offset(5)), MarkerFate::Spent);
        assert_eq!(seen.marker(ONE, MarkerKind::Emptied, Offset(6)), MarkerFate::Spent);
        assert_eq!(seen.marker(ONE, MarkerKind::Other, Offset(7)), MarkerFate::Needed);
    }
}
