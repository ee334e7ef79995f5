//! The single thread that calls a producer. While a `send()` blocks it, its later calls wait.

use crate::application::Destination;
use crate::command::{Rate, RecordTemplate, TransactionStep};
use crate::ids::{RecordId, Tick};
use crate::state::{Transacting, TransactionAsk, TxnOffsets};
use crate::transactions::ProducerStep;
use rpds::QueueSync;
use std::sync::Arc;

/// One or more calls of `send()`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SendCall {
    pub to: Destination,
    pub records: Arc<RecordTemplate>,
    pub count: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    Send(SendCall),
    Flush,
    Close,
    Transaction(TransactionStep),
    SendOffsets(Arc<TxnOffsets>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct BlockedSend {
    pub record: RecordId,
    pub on: BlockedOn,
    /// When `max.block.ms` runs out.
    pub until: Tick,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BlockedOn {
    Metadata(Destination),
    Memory { bytes: u32 },
}

/// A transactional call that waits for a coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BlockingCall {
    InitTransactions,
    SendOffsets,
    Commit,
    Abort,
}

impl Transacting {
    pub(crate) fn blocking_call(&self) -> Option<BlockingCall> {
        match self.step() {
            ProducerStep::Initializing if self.client.identity().epoch.0 < 0 => Some(BlockingCall::InitTransactions),
            // An epoch bump is the last part of an abort.
            ProducerStep::Initializing | ProducerStep::Aborting => Some(BlockingCall::Abort),
            ProducerStep::Committing => Some(BlockingCall::Commit),
            _ => {
                let has_offsets = self.requests.iter().any(|request| matches!(request, TransactionAsk::Offsets(_)));
                has_offsets.then_some(BlockingCall::SendOffsets)
            }
        }
    }
}

/// Evenly spaced sends. Those that fall in a pause are skipped, not made up for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Traffic {
    pub to: Destination,
    pub records: Arc<RecordTemplate>,
    /// Never 0.
    pub rate: Rate,
    pub started: Tick,
    pub(crate) last_sent: Tick,
}

impl Traffic {
    /// A rate in thousandths is the number of records in this time.
    const PERIOD_MS: u128 = 1_000_000;

    fn scheduled_by(&self, at: Tick) -> u128 {
        u128::try_from(at.0 - self.started.0).unwrap_or(0) * u128::from(self.rate.thousandths) / Self::PERIOD_MS
    }

    pub(crate) fn next_send_at(&self, now: Tick) -> Tick {
        let next = self.scheduled_by(self.last_sent.max(now.plus_ms(-1))) + 1;
        let elapsed_ms = (next * Self::PERIOD_MS).div_ceil(self.rate.thousandths.into());
        self.started.plus_ms(i64::try_from(elapsed_ms).unwrap_or(i64::MAX))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Application {
    /// The calls that haven't finished, in order.
    pub calls: QueueSync<Call>,
    /// How many sends of the first call have returned.
    pub sends_done: u32,
    pub blocked: Option<BlockedSend>,
    /// When `max.block.ms` runs out for the current [`BlockingCall`].
    pub call_deadline: Option<Tick>,
    pub traffic: Option<Traffic>,
    pub close_called: bool,
}

impl Application {
    pub(crate) fn close(&mut self) {
        (self.traffic, self.close_called) = (None, true);
    }

    pub(crate) fn pop_call(&mut self) {
        self.calls.dequeue_mut();
        self.sends_done = 0;
    }

    /// A `send()` of the first call has returned.
    pub(crate) fn finish_send(&mut self) {
        self.blocked = None;
        self.sends_done += 1;
        if matches!(self.calls.peek(), Some(Call::Send(send)) if send.count <= self.sends_done) {
            self.pop_call();
        }
    }

    /// Queues the sends that the traffic has scheduled for this millisecond.
    pub(crate) fn queue_traffic(&mut self, now: Tick) {
        let Some(traffic) = &mut self.traffic else { return };
        let count = u32::try_from(traffic.scheduled_by(now) - traffic.scheduled_by(now.plus_ms(-1))).unwrap_or(1);
        traffic.last_sent = now;
        self.calls.enqueue_mut(Call::Send(SendCall { to: traffic.to, records: Arc::clone(&traffic.records), count }));
    }
}
