//! A calculated figure in parts, against the limit that a promise sets.

use super::Sizing;
use crate::design::Check;
use crate::design::units::{dollars, time};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gauge {
    pub name: &'static str,
    pub parts: [(&'static str, u64); 3],
    pub limit: u64,
    is_money: bool,
}

impl Gauge {
    /// `None` unless the check limits cost or write latency.
    #[must_use]
    pub fn of(sizing: &Sizing, check: &Check) -> Option<Gauge> {
        match *check {
            Check::Budget { dollars } => {
                let [brokers, consumers, transfer] = sizing.costs();
                let parts = [("brokers", brokers), ("consumers", consumers), ("zone traffic", transfer)];
                Some(Gauge { name: "Monthly cost", parts, limit: dollars.into(), is_money: true })
            }
            Check::Latency { ms } => {
                let replicas = sizing.design.topic.replication_factor;
                let trip = if sizing.hops(replicas) > 2 { "replication" } else { "round trip" };
                let parts = [
                    ("batch", sizing.batch_wait_ms()),
                    ("queue", sizing.queue_ms(replicas)),
                    (trip, sizing.round_trip_ms(replicas)),
                ];
                Some(Gauge { name: "Write latency", parts, limit: ms.into(), is_money: false })
            }
            _ => None,
        }
    }

    #[must_use]
    pub fn total(&self) -> u64 {
        self.parts.iter().map(|(_, amount)| amount).sum()
    }

    /// An amount in this gauge's unit.
    #[must_use]
    pub fn format(&self, amount: u64) -> String {
        if self.is_money { dollars(amount) } else { time(amount) }
    }
}
