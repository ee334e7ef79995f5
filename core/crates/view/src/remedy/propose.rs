//! The remedies for each cause, with values that follow from the run.

use super::case::Case;
use super::{Edit, Remedy, Selector, needed};
use crate::command::Command;
use crate::ids::TopicName;
use crate::summary::{Cause, Finding, Summary};
use crate::world::World;

/// The most promising first. `world` is the one that the summary describes.
#[must_use]
pub fn propose(finding: &Finding, summary: &Summary, world: &World) -> Vec<Remedy> {
    let (case, mut remedies) = (Case { finding, summary, world }, Vec::new());
    for cause in finding.blamed() {
        let by_setting = cause.blamed_settings().into_iter().filter_map(|setting| case.for_setting(cause, &setting));
        for remedy in case.for_cause(cause).into_iter().chain(by_setting) {
            if !remedy.edits.is_empty() && !remedies.contains(&remedy) {
                remedies.push(remedy);
            }
        }
    }
    remedies
}

impl Case<'_> {
    /// Remedies that take more than another value for a blamed setting.
    fn for_cause(self, cause: Cause) -> Option<Remedy> {
        use Cause::*;
        Some(match cause {
            CommittedShort { .. } | CommittedAhead => {
                let edits = self.members().map(|it| Edit::Set(Selector::CommitOffset(it.id), options!["offset"]));
                Remedy::new("Commit the consumer's position, which is the next offset to read", edits.collect())
            }
            PollIntervalExceeded { .. } => self.for_setting(cause, &cause.blamed_settings()[1])?,
            AwaitedSession { consumer, reads_other_topic: true, .. } => {
                let (topic, group) = (self.world.consumers.get(&consumer)?.topic(), self.group()?);
                let moved = Vec::from_iter(self.members().filter(|it| it.topic() == topic).map(|it| it.id));
                let options = options!["group", "group.id" = self.name(format!("{group}-{topic}"))];
                self.on("consumer", Selector::Consumer, &moved, options)
            }
            TransactionalIdShared { other } => {
                let options = options!["transactional.id" = self.name(other) + "-own"];
                self.on("producer", Selector::Producer, &[other], options).costing(
                    "Only do this for separate applications. A replacement must keep the id, to fence a zombie.",
                )
            }
            ProducerCrashed { linger_ms: ..=5 } => {
                let producer = *self.producers().first()?;
                let edit = Edit::Replace(Selector::Crash(producer.into()), Command::RemoveProducer { producer }.into());
                Remedy::new(self.name(format!("Close producer {producer} before its program ends")), vec![edit])
                    .costing("A program that really crashes has no chance to do that.")
            }
            DualWrite => {
                let id = *self.producers().first()?;
                let (database, _) = self.world.producers.get(&id)?.database_role()?;
                let script = format!("producer outbox-relay\nrelay outbox-relay database={database}");
                let relay = Remedy::new("Add a relay", vec![Edit::Append { after: Selector::Save(id), script }]);
                self.on("service", Selector::Save, &[id], options!["mode" = "outbox"]).and(relay)
            }
            CompressionGrows { linger_ms: None, .. } => self.on_producers(options!["compression.type" = "none"]),
            _ => return self.for_handler(cause).or_else(|| self.for_storage(cause)),
        })
    }

    fn for_handler(self, cause: Cause) -> Option<Remedy> {
        use Cause::*;
        let handler = self.handler()?;
        Some(match cause {
            OutputRepeated { .. } | CountedAgain { is_transactional: false, .. } => {
                let mut edits = Vec::from_iter(self.producers().into_iter().map(|id| {
                    let options =
                        options!["transactional.id" = self.name(id), "acks" = "all", "enable.idempotence", "retries"];
                    Edit::Set(Selector::Producer(id), options)
                }));
                // A count has to skip its own aborted changes when it restores them.
                if handler.operator.aggregate().is_some() {
                    edits.extend(self.on_consumers(options!["isolation.level" = "read_committed"]).edits);
                }
                Remedy::new("Give each handler's producer a transactional.id", edits)
                    .costing("Readers of the output need isolation.level=read_committed.")
            }
            BadRecordCrash { .. } | BadRecordRetried { .. } => self.on_handlers(needed([
                (handler.retries > 2, options!["retries" = 2]),
                (handler.producer.is_some(), options!["on.error", "dead.letter.topic" = "dead-letters"]),
                (handler.producer.is_none(), options!["on.error" = "skip"]),
            ])),
            TookDetour { .. } if handler.retry_topic.is_some() => {
                let consumers = self.world.consumers.values();
                let all = Vec::from_iter(consumers.filter_map(|it| it.handler()?.settings.retry_topic.map(|_| it.id)));
                self.on("handler", Selector::Process, &all, options!["retry.topic", "retry.attempts", "retries" = 100])
                    .costing("A retry in place holds up the records behind it.")
            }
            NotCopartitioned { left, right, .. } => self.copartition([left.topic, right.topic])?,
            _ => return None,
        })
    }

    /// `None` if they already have equally many partitions.
    fn copartition(self, topics: [TopicName; 2]) -> Option<Remedy> {
        let [left, right] = topics.map(|topic| self.world.partition_views().filter(|it| it.id.topic == topic).count());
        let remedy = (left != right).then(|| self.on_topics(topics, options!["partitions" = left.max(right)]))?;
        Some(remedy.costing("This creates the topics that way. Adding partitions later would move keys."))
    }
}
