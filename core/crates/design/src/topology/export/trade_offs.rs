//! What a design's structure gives up, as questions with model answers. Each hop adds those about its settings.

use crate::application::WriteMode;
use crate::design::decision::answered_trade_offs;
use crate::design::units::time;
use crate::design::{Knob, Promise, TradeOff, Verdict};
use crate::topology::operation::Operation;
use crate::topology::{NodeId, NodeKind, System};

impl System {
    /// The three choices that hurt most, each with a model answer.
    #[must_use]
    pub fn trade_offs(&self, verdicts: &[(Promise, Verdict)]) -> Vec<(TradeOff, String)> {
        self.trade_offs_keeping(verdicts, &|_| false)
    }

    /// The same, but a question that is no longer asked stays if it has a saved answer.
    #[must_use]
    pub fn trade_offs_keeping(
        &self,
        verdicts: &[(Promise, Verdict)],
        is_answered: &dyn Fn(Knob) -> bool,
    ) -> Vec<(TradeOff, String)> {
        let hops = || self.hops().filter(|(topic, _)| !self.topology.holds_failures(NodeId::Topic(*topic)));
        let structural = self
            .boxes()
            .filter_map(|node| self.structural_trade_off(node, is_answered).or_else(|| self.feature_trade_off(node)));
        answered_trade_offs(
            self.load(),
            |sizing| hops().any(|(_, hop)| hop == sizing),
            verdicts,
            structural.map(|(knob, question, answer)| (answer.to_owned(), (99, knob, question))).collect(),
        )
    }

    fn feature_trade_off(&self, node: NodeId) -> Option<(Knob, String, &'static str)> {
        let name = self.name(node);
        Some(match node {
            NodeId::Worker(_) if self.topology.is_share_group(node) => (
                Knob::Consumers,
                format!(
                    "The {name} share group can finish two records with the same key in either order. Why is that safe?"
                ),
                "It is only safe if no record depends on an earlier one, and a repeat does no harm. Also watch for \
                 records that reach the delivery limit, because Kafka stops delivering them.",
            ),
            NodeId::Topic(_) if self.topology.local_retention_ms(node).is_some() && self.topology.is_reached(node) => (
                Knob::Retention,
                format!(
                    "If the remote store goes down, old records in {name} can't be read, and a disk fills in {}. Who \
                     notices first?",
                    time(self.load().store_outage_ms())
                ),
                "An alert on the bytes that are waiting to be copied should. Producers and consumers that keep up \
                 notice nothing until a disk is full, so leave room for the longest outage that you expect.",
            ),
            NodeId::Cluster if self.topology.follower_reads => (
                Knob::Zones,
                "A consumer that reads from a follower is only as current as that follower. How stale may it get?"
                    .to_owned(),
                "Normally it is milliseconds behind. But a slow follower holds up its consumers until they go back to \
                 the leader, which can take minutes. Leave client.rack unset for a reader that can't wait.",
            ),
            _ => return None,
        })
    }

    /// The knob only chooses the scene that the question belongs to.
    fn structural_trade_off(
        &self,
        node: NodeId,
        is_answered: &dyn Fn(Knob) -> bool,
    ) -> Option<(Knob, String, &'static str)> {
        let (name, input) = (self.name(node), self.topology.input(node)?);
        let forwards = self.topology.operation(node) == Some(Operation::Forward);
        Some(match (self.kind(node), node) {
            (NodeKind::DeadLetters, _) => (
                Knob::Commit,
                format!("A record in {name} is safe, but it hasn't been processed. Who notices, and what do they do?"),
                "Alert on every new dead letter, and give the topic an owner who repairs and resends it before it \
                 expires. By then, later records with the same key have overtaken it.",
            ),
            (NodeKind::RetryTopic, _) => (
                Knob::Key,
                format!("While a record waits in {name}, later ones with its key go ahead. Why is that safe?"),
                "It is only safe if no record depends on an earlier one, or if the receiver can tell which is newer. \
                 Otherwise, retry in place, and add consumers to make up for the waiting.",
            ),
            (NodeKind::Join, _) => (
                Knob::Partitions,
                format!(
                    "Both inputs of {name} must keep the same partitions and hash. Who could break that, and who \
                     would notice?"
                ),
                "Any team that adds partitions or changes its client library. Records then go unmatched without an \
                 error, so alert on how long they wait for a partner.",
            ),
            (NodeKind::Relay, _) => (
                Knob::Idempotence,
                "The outbox adds a table, a relay and a delay, and it can send a record twice. Why is that worth it?"
                    .to_owned(),
                "No transaction covers both the database and Kafka, so a dual write can lose a record without a \
                 trace. A reader can recognise a duplicate by its id, but can't recover a record that was never sent.",
            ),
            (NodeKind::Processor, _) if forwards || is_answered(Knob::Key) => (
                Knob::Key,
                format!("With {name}, each record is stored and replicated again. What would let you remove it?"),
                "A source that sends valid records, with the key that the readers need. Until then, a short \
                 retention on one of the two topics keeps the extra copy small.",
            ),
            (NodeKind::Database, _) if self.context.source_database() == Some(node) && input != NodeId::SOURCE => (
                Knob::Idempotence,
                format!("The source writes to Kafka first, so {name} is always a little behind. Who could notice?"),
                "Anyone who reads straight after writing. The database also can't reject a record any more, because \
                 other readers already have it. If either matters, use an outbox.",
            ),
            (NodeKind::Database, NodeId::Destination(index))
                if self.topology.destinations[index].write == WriteMode::WithOffset =>
            {
                (
                    Knob::Commit,
                    format!("You keep the offsets in {name}. Which duplicates can still get in?"),
                    "Any record that is in the topic twice, for example because the application sent it again after a \
                 restart. The copies have different offsets, so only an upsert by id catches them.",
                )
            }
            _ => return None,
        })
    }
}
