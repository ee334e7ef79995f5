//! A calculated figure in parts, against the limit that a promise sets.

use super::{ClusterLoad, Hop};
use crate::design::units::{dollars, time};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gauge {
    pub name: &'static str,
    pub parts: Vec<(&'static str, u64)>,
    pub limit: u64,
    is_money: bool,
}

impl Gauge {
    pub(crate) fn cost(load: ClusterLoad<'_>, limit: u32) -> Gauge {
        let [brokers, consumers, transfer] = load.costs();
        let transfer = transfer + load.read_cost().unwrap_or(0);
        let mut parts = vec![("brokers", brokers), ("consumers", consumers), ("zone traffic", transfer)];
        parts.extend(load.store_cost().map(|cost| ("remote store", cost)));
        Gauge { name: "Monthly cost", parts, limit: limit.into(), is_money: true }
    }

    /// One write to each of these topics, after `queued_ms` in an outbox.
    pub(crate) fn latency(topics: &[&Hop], queued_ms: u64, limit_ms: u32) -> Gauge {
        let sum = |part: fn(&Hop, u8) -> u64| -> u64 {
            topics.iter().map(|it| part(it, it.design.topic.replication_factor)).sum()
        };
        let replicates = topics.iter().any(|it| it.hops(it.design.topic.replication_factor) > 2);
        let parts = vec![
            ("batch", sum(|topic, _| topic.batch_wait_ms())),
            ("queue", queued_ms + sum(Hop::queue_ms)),
            (if replicates { "replication" } else { "round trip" }, sum(Hop::round_trip_ms)),
        ];
        Gauge { name: "Write latency", parts, limit: limit_ms.into(), is_money: false }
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
