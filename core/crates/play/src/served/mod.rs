//! What can be said about a cluster that serves real clients, from its brokers' side alone.

pub mod recording;
mod refetches;
mod report;
mod status;
#[cfg(test)]
mod tests;
mod traffic;
mod warnings;

pub use self::refetches::{OffsetSet, Refetched};
pub use self::report::{GroupOffset, Leader, Report};
pub use self::status::{BrokerStatus, GroupStatus, MemberStatus, TransactionStatus};
use self::traffic::Traffic;
pub use self::traffic::{ClientTotals, LastResponse, Requests};
pub use self::warnings::warnings;
use crate::event::Event;
use crate::ids::Tick;
use crate::summary::ledger::Ledger;
pub use crate::summary::ledger::{Loss, RecordExcerpt};

/// A fold over a served run's events. Its size follows that of the logs, not the length of the run.
#[derive(Debug)]
pub struct Observer {
    started: Tick,
    ledger: Ledger,
    traffic: Traffic,
}

impl Observer {
    #[must_use]
    pub fn new(started: Tick) -> Self {
        Observer { started, ledger: Ledger::new(), traffic: Traffic::default() }
    }

    pub fn push(&mut self, event: &Event) {
        self.ledger.push(event, |record| self.traffic.writer_of(record));
        self.traffic.push(event, &mut self.ledger);
    }
}
