//! The programs around simulated clients: record handlers, the databases that they write, and outbox relays.
//!
//! None of this is part of Kafka. `kafka-lab` doesn't re-export this module.

mod database;
mod handler;
mod handler_event;
mod operator;
mod pool;
mod service;

pub(crate) use database::RelayBatch;
pub use database::{
    Database, DatabaseEvent, DatabaseName, DatabaseRole, Destination, OutboxRow, Relay, Row, RowWrite, SaveMode,
    WriteMode,
};
pub use handler::{Backoff, CommitMode, Handler, HandlerSettings, OnError, Phase, Rekey, RetryTopic, RetryWait, Task};
pub use handler_event::{Exception, Failure, HandlerEvent};
pub use operator::{
    Aggregate, Emit, Entry, Function, Operator, Outcome, Output, Predicate, Store, StoreChange, StoreKey, Windows,
};
pub(crate) use operator::{Context, Effects, StoreFull};
pub use pool::{Attempt, CommitOffsetRule, Job, Pool, PoolSettings, WorkOrder};
pub use service::{Call, CallEffect, CallError, Outage, OutageKind, Served, Service, ServiceState};

use crate::ids::{ConsumerIndex, ProducerIndex, TopicName};

/// Why `process`, `service`, `save` or `relay` can't be carried out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ApplicationRefusal {
    /// Its handler hasn't finished the last poll's records.
    Busy(ConsumerIndex),
    /// The producer belongs to another handler, or already saves or relays.
    ProducerInUse(ProducerIndex),
    /// `save` and `relay` need a producer without a `transactional.id`.
    Transactional(ProducerIndex),
    /// A transaction commits the offsets itself.
    CommitsOutsideTransaction(ProducerIndex),
    /// Only a member of a consumer group can read several topics.
    NeedsGroup(ConsumerIndex),
    /// An operator's table, changelog or repartition topic can't be the consumer's own.
    JoinsItself(ConsumerIndex),
    /// A store belongs to the partitions of one topic, which rules out share consumers and `topic=*`.
    NeedsOwnPartitions(ConsumerIndex),
    /// It would restore counts that were aborted.
    NeedsReadCommitted(ConsumerIndex),
    /// This consumer of another group writes the changelog.
    ChangelogInUse(TopicName, ConsumerIndex),
    /// A changelog needs as many partitions as its input.
    ChangelogSize {
        topic: TopicName,
        found: u16,
        partitions: u16,
    },
    /// The size of the changelog is unknown, because this topic doesn't exist.
    NoInput(TopicName),
    NoOutbox(DatabaseName),
    AlreadyRelayed(DatabaseName, ProducerIndex),
    /// No handler calls it.
    NoSuchService(DatabaseName),
    /// A share consumer has no partitions to pause, and no offsets for its workers to commit.
    ShareCannotPause(ConsumerIndex),
    /// One transaction can't hold the work of several threads.
    TransactionalWorkers(ProducerIndex),
}
