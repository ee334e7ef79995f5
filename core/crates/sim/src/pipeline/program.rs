//! The program: it reads an order, sends the result and its own committed offset in one transaction, and goes on. After
//! an error that can be aborted it begins again where its group has committed.

use crate::command::{Command, TransactionStep};
use crate::ids::{ConsumerIndex, Offset, PartitionId, ProducerIndex, RecordId, TopicName};
use crate::transactions::ProducerStep;
use crate::world::{Replica, World};

/// One instance of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Program {
    pub producer: ProducerIndex,
    pub consumer: ConsumerIndex,
    pub orders: i64,
    /// The order that it processes next; none before it knows where to begin.
    pub next: Option<i64>,
    /// In which generation of its group it learned that. After a rebalance it looks where the group is.
    pub generation: i32,
    /// It works on that one.
    pub is_working: bool,
}

/// The partition with the orders.
pub(super) const ORDERS: PartitionId = PartitionId::FIRST;

/// The topic with the results.
pub(super) fn results() -> PartitionId {
    PartitionId { topic: TopicName::read("results").unwrap_or(TopicName::FIRST), index: 0 }
}

/// The results that count, for those who read committed records: each with the order that it is about.
pub(super) fn results_of(world: &World) -> Vec<(i64, RecordId)> {
    let order = |key: &[u8]| std::str::from_utf8(key).ok()?.parse().ok();
    let log = world.leader_of(results()).map(|(_, log)| log);
    let seen = log.into_iter().flat_map(Replica::committed_records);
    seen.filter_map(|(record, name)| Some((order(record.key.as_deref()?)?, name))).collect()
}

impl Program {
    /// The instance of this number, which has so many orders to process.
    pub(super) fn new(number: u8, orders: i64) -> Program {
        let (producer, consumer) = (ProducerIndex(number), ConsumerIndex(number));
        Program { producer, consumer, orders, next: None, generation: -1, is_working: false }
    }

    /// Where its producer is in its transaction.
    pub(super) fn step(&self, world: &World) -> Option<ProducerStep> {
        world.producers.get(&self.producer)?.transacting.as_ref().map(|at| at.step())
    }

    /// Where its group has committed, once no open transaction can change that. Who has lost the partition learns that
    /// now, and ends.
    fn begins_at(&self, world: &World) -> Option<i64> {
        let reads = world.may_commit(self.consumer, ORDERS) && !world.is_unstable(self.consumer, ORDERS);
        reads.then(|| world.default_partition().committed(self.consumer).unwrap_or(Offset::ZERO).0)
    }

    /// What it does next, and what it is then; none if it waits, or has ended.
    pub(super) fn works(mut self, world: &World, fails: bool) -> Option<(Vec<Command>, Program)> {
        let producer = self.producer;
        let step = |step| Command::Transaction { producer, step };
        match self.step(world)? {
            // A poll returns no orders once its consumer has given up the partition. A zombie hasn't noticed yet.
            ProducerStep::Ready if world.places(self.consumer).any(|(partition, _)| partition == ORDERS) => {
                let generation = world.group_metadata(self.consumer).map_or(-1, |who| who.generation);
                let next = match self.next.filter(|_| generation == self.generation) {
                    Some(next) if self.is_working => next + 1,
                    Some(next) => next,
                    None => self.begins_at(world)?,
                };
                if next >= self.orders {
                    return None;
                }
                (self.next, self.is_working, self.generation) = (Some(next), !fails, generation);
                let (key, value) = (Some(next.to_string()), Some("done".to_owned()));
                let send = Command::Send { producer, key, value };
                let seek = Command::Seek { consumer: self.consumer, offset: Offset(next + 1) };
                let end = step(if fails { TransactionStep::Abort } else { TransactionStep::Commit });
                Some((
                    vec![
                        step(TransactionStep::Begin),
                        seek,
                        send.on(results().topic),
                        Command::SendOffsets { producer, consumer: self.consumer },
                        end,
                    ],
                    self,
                ))
            }
            ProducerStep::AbortableError(_) => {
                (self.next, self.is_working) = (None, false);
                Some((vec![step(TransactionStep::Abort)], self))
            }
            _ => None,
        }
    }
}
