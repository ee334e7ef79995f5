//! What a design survives, where it stops, order and duplicates: at once, by Kafka's rules. Attacks find out the same
//! by trying, and a test compares the two.

use super::{Basis, Figure, Reading, Sizing};
use crate::command::Acks;
use crate::design::model::{Commit, Group, Partitioner};
use crate::design::placement::Outage;
use crate::design::units::count;

impl Sizing {
    /// The fewest copies that a record has when its producer takes it as sent.
    #[must_use]
    pub fn copies_at_least(&self) -> u8 {
        match self.design.producer.acks {
            Acks::None => 0,
            Acks::Leader => 1,
            Acks::All => self.design.topic.needs_in_sync(),
        }
    }

    /// How many brokers can be down while every partition is written and read.
    #[must_use]
    pub fn brokers_to_spare(&self) -> u8 {
        self.design.topic.replication_factor - self.design.topic.needs_in_sync()
    }

    /// Whether every partition is written and read while any one zone is down.
    #[must_use]
    pub fn can_spare_a_zone(&self) -> bool {
        let hit = self.placement.worst(&self.design, Outage::Zone);
        hit.is_some_and(|hit| hit.left() >= self.design.topic.needs_in_sync().into())
    }

    /// With acks=0 a producer hears of no failure, so it never retries.
    #[must_use]
    pub fn retries_duplicate(&self) -> bool {
        !self.design.producer.idempotence && self.design.producer.acks != Acks::None
    }

    #[must_use]
    pub fn retries_reorder(&self) -> bool {
        self.retries_duplicate() && self.design.producer.max_in_flight > 1
    }

    pub(in crate::design) fn hashes_differ(&self) -> bool {
        self.workload.librdkafka && self.design.producer.partitioner == Partitioner::Crc32
    }

    /// How often a record takes effect in this group's sink.
    #[must_use]
    pub fn delivery(&self, group: &Group) -> &'static str {
        let is_repeated = self.retries_duplicate() && !self.ignores_repeats(group);
        match group.commit {
            Commit::BeforeWork if is_repeated => "may skip or repeat",
            Commit::BeforeWork => "at most once",
            _ if self.ignores_repeats(group) || (self.is_atomic(group) && !is_repeated) => "exactly once",
            _ => "at least once",
        }
    }

    pub(super) fn guarantees(&self) -> [Figure; 4] {
        let figure = |name: &str, normal, degraded, how: String| Figure {
            name: name.to_owned(),
            normal,
            degraded,
            how,
            basis: Basis::Rule,
        };
        let (topic, spare) = (&self.design.topic, self.brokers_to_spare());
        let (copies, needed) = (count(topic.replication_factor, "copy"), topic.needs_in_sync());
        let survives = match (spare, self.can_spare_a_zone()) {
            (0, _) => Reading::bad("no broker"),
            (_, true) => Reading::fine(format!("{} or a zone", count(spare, "broker"))),
            (_, false) => Reading::fine(format!("{}, no zone", count(spare, "broker"))),
        };
        let then = match spare {
            0 => Reading::bad("stopped"),
            1 => Reading::fine("no more"),
            _ => Reading::fine(format!("{} more", spare - 1)),
        };
        let order = match self.key().filter(|key| key.values.is_some()) {
            _ if self.retries_reorder() => "lost on a retry".to_owned(),
            _ if topic.partitions == 1 => "the whole topic".to_owned(),
            Some(_) if self.hashes_differ() => "lost across clients".to_owned(),
            Some(key) => format!("per {}", key.name),
            None => "none".to_owned(),
        };
        [
            figure(
                "Can do without",
                survives,
                Some(then),
                format!(
                    "Each partition has {copies} and needs {needed} in sync. With fewer, acks=all is refused and \
                     consumers get nothing new. For zones, each partition's replicas were counted. The controllers \
                     are assumed to keep their majority."
                ),
            ),
            figure(
                "Copies when acknowledged",
                Reading::fine(format!("at least {}", self.copies_at_least())),
                None,
                "With acks=all, a record is on at least min.insync.replicas brokers. With acks=1 it may only be on \
                 the leader, and with acks=0 nowhere. It is lost if all of those copies are."
                    .to_owned(),
            ),
            figure(
                "Order",
                Reading::fine(order),
                None,
                "Only a partition has an order, so records stay in order if they have the same key and all producers \
                 hash it the same way. Without idempotence, a retry can land after a later record, unless only one \
                 request is in flight."
                    .to_owned(),
            ),
            figure(
                "Duplicates in the log",
                Reading::fine(if self.retries_duplicate() { "on a retry" } else { "none from retries" }),
                None,
                "When a reply is lost, the producer sends the batch again, and only idempotence lets the broker \
                 recognise it. Consumers can also repeat work after a crash; each sink in the picture says what it \
                 gets."
                    .to_owned(),
            ),
        ]
    }
}
