//! The programs around simulated clients: record handlers, the databases that they write, and outbox relays.
//!
//! None of this is part of Kafka. `kafka-lab` doesn't re-export this module.

mod database;
mod handler;
mod join;
mod service;

pub(crate) use database::RelayBatch;
pub use database::{
    Database, DatabaseEvent, DatabaseName, DatabaseRole, Destination, OutboxRow, Relay, Row, RowWrite, SaveMode,
    WriteMode,
};
pub use handler::{
    CommitMode, Exception, Handler, HandlerEvent, HandlerSettings, OnError, Phase, Rekey, RetryTopic, Task,
};
pub use join::JoinTables;
pub use service::Service;

use crate::ids::{ConsumerIndex, ProducerIndex};

/// Why `process`, `save` or `relay` can't be carried out.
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
    /// A join needs a topic other than the consumer's own.
    JoinsItself(ConsumerIndex),
    NoOutbox(DatabaseName),
    AlreadyRelayed(DatabaseName, ProducerIndex),
}
