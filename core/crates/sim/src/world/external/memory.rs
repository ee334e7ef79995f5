//! What clients are told at a served world's memory limit.

use crate::client::{ApiError, ApiKey, ApiResult, ErrorCode};
use crate::world::World;

/// Clients don't retry this error, so it reaches the application at once.
pub(super) fn memory_full() -> ApiError {
    ErrorCode::PolicyViolation
        .with_message("the lab's memory is full; delete records or topics, or restart it with a higher --max-memory")
}

impl World {
    /// Refuses the requests that would make a coordinator's log grow. A transaction can still end.
    pub(super) fn check_memory_reserve(&self, api: ApiKey) -> ApiResult<()> {
        let writes = matches!(
            api,
            ApiKey::OffsetCommit
                | ApiKey::TxnOffsetCommit
                | ApiKey::JoinGroup
                | ApiKey::ConsumerGroupHeartbeat
                | ApiKey::InitProducerId
                | ApiKey::AddPartitionsToTxn
                | ApiKey::AddOffsetsToTxn
                | ApiKey::Produce
        );
        if writes && self.is_memory_reserve_full() { Err(memory_full()) } else { Ok(()) }
    }
}
