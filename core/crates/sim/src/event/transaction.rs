//! What a transaction coordinator does, and a leader that asks it.

use super::Subject;
use crate::ids::{BrokerId, MessageId, TransactionalId};
use crate::state::{CoordinatedTransaction, HeldBatch};
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum TransactionEvent {
    /// A transactional id is this at its coordinator from here on.
    TransactionTurned {
        broker: BrokerId,
        id: TransactionalId,
        /// Its state has changed, or its producer.
        news: bool,
        coordinated: Arc<CoordinatedTransaction>,
    },
    /// A leader has a batch of a transaction, and asks the coordinator before it appends it.
    BatchHeld { broker: BrokerId, held: Arc<HeldBatch> },
    /// The coordinator has answered, or can't.
    BatchReleased { broker: BrokerId, request: MessageId },
    TransactionalIdExpired { broker: BrokerId, id: TransactionalId, expiration_ms: u32 },
}

impl TransactionEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::TransactionTurned { id, .. } => vec![Subject::Transaction(*id)],
            Self::BatchHeld { broker, held } => {
                vec![Subject::Waiting(*broker), Subject::Message(held.produced.request)]
            }
            Self::BatchReleased { broker, request } => vec![Subject::Waiting(*broker), Subject::Message(*request)],
            Self::TransactionalIdExpired { id, .. } => vec![Subject::Transaction(*id)],
        }
    }
}
