//! Transactions: their coordinator's side, and what a partition's leader asks of it (KIP-98, KIP-360, KIP-890). All are
//! values: requests, answers and time go in, and what is to be done comes out.

mod at_leader;
mod ending;
mod group_offsets;
mod metadata;
mod producer;
mod record;
mod said;
mod transaction;

pub use crate::ids::ProducerIdAndEpoch;
pub use at_leader::{BeforeAppend, TransactionSupport, before_append, told_to_producer};
pub use group_offsets::{CommittedOffset, GroupOffsets};
pub use metadata::{TransactionMetadata, TransactionState};
pub use producer::{AfterAnswer, ProducerStep, TransactionalProducer};
pub use said::{EndTxn, InitProducerId, TransactionAnswer, TransactionError, TransactionRequest, TransactionVersion};
pub use transaction::{Act, MarkerError, ProducerIds, Transaction, TransactionCoordinator, TxnMarker};
