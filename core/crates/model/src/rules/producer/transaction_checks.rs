//! The broker settings that decide how closely transactions are watched.

/// The default of `transaction.abort.timed.out.transaction.cleanup.interval.ms`.
pub const TIMED_OUT_CHECK_MS: u32 = 10_000;

/// What brokers check about transactions, and how often. The defaults are Kafka's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TransactionChecks {
    /// `transaction.partition.verification.enable`. If it is off, a late batch of an old client can open a transaction
    /// that nobody ends (KIP-890).
    pub verifies_partitions: bool,
    /// `transaction.abort.timed.out.transaction.cleanup.interval.ms`.
    pub timed_out_check_ms: u32,
}

impl Default for TransactionChecks {
    fn default() -> Self {
        TransactionChecks { verifies_partitions: true, timed_out_check_ms: TIMED_OUT_CHECK_MS }
    }
}
